/** Finds the test files of the deep run, so that nobody has to maintain a list. */
import { readdirSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { fileURLToPath } from 'node:url'

const root = fileURLToPath(new URL('../../', import.meta.url))

/** Signs that a quick test has more cases in the deep run, which is also the only one that installs SWC. */
const HAS_DEEP_CASES = /fast-check|random-cases|deep-repeats|hasSwc/

/** @returns {string[]} the deep test files, and the quick ones that have more random cases or repeats in the deep run */
export function filesOfDeepRun() {
  const paths = sourcesIn('')
  const helpers = paths
    .filter((path) => /\/(test-support|kit)\//.test(path) && HAS_DEEP_CASES.test(textOf(path)))
    .map((path) => `/${basename(path, '.ts')}.js`)
  /** @type {(text: string) => boolean} */
  const hasDeepCases = (text) => HAS_DEEP_CASES.test(text) || helpers.some((helper) => text.includes(helper))
  return paths.filter(
    (path) => path.endsWith('.deep.test.ts') || (path.endsWith('.test.ts') && hasDeepCases(textOf(path))),
  )
}

/** @returns {string[]} */
export function deepTestFiles() {
  return sourcesIn('').filter((path) => path.endsWith('.deep.test.ts'))
}

/**
 * Does not ask git, because the quick tests also run in a copy without it.
 *
 * @param {string} folder from the root, with a slash at its end
 * @returns {string[]} the paths of its TypeScript files, at any depth
 */
function sourcesIn(folder) {
  return readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = folder + entry.name
    if (!entry.isDirectory()) return path.endsWith('.ts') ? [path] : []
    return /^(\.|node_modules$|dist$)/.test(entry.name) ? [] : sourcesIn(`${path}/`)
  })
}

/**
 * @param {string} path
 * @returns {string}
 */
function textOf(path) {
  return readFileSync(join(root, path), 'utf8')
}
