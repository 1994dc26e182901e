/** Loads the packages in the way that the program's first argument names: `import`, `require` or `both`. */
import { createRequire } from 'node:module'

const require = createRequire(import.meta.url)
const way = process.argv[2]

/** The program's other arguments. */
export const args = process.argv.slice(3)

/**
 * With `both`, the caches are from the ES modules, and what the program takes from core is from the CommonJS build.
 *
 * @param {string} specifier
 * @returns {Promise<Record<string, unknown>>}
 */
export async function load(specifier) {
  const isRequired = way === 'require' || (way === 'both' && specifier.startsWith('@mtaio/core'))
  return isRequired ? require(specifier) : import(specifier)
}
