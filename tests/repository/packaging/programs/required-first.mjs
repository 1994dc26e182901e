/**
 * Requires each entry as the first of its process. Prints as JSON what it has loaded, and the exports that are at fault.
 * An argument may list several entries with commas; the last one is examined.
 */
import { statSync } from 'node:fs'
import { createRequire } from 'node:module'
import { pathToFileURL } from 'node:url'

const require = createRequire(import.meta.url)

/** @returns {string[]} */
const loadedFiles = () => Object.keys(require.cache).filter((path) => path.includes('@mtaio'))

const report = {}
for (const argument of process.argv.slice(2)) {
  for (const path of loadedFiles()) delete require.cache[path]
  const specifiers = argument.split(',')
  const entry = specifiers.map((specifier) => require(specifier)).at(-1)
  const files = loadedFiles()
  const names = Object.keys(entry)
  const imported = await import(pathToFileURL(require.resolve(specifiers.at(-1))))
  // A circle shows in any file that passes a name on.
  const allExports = files.flatMap((path) => Object.entries(require.cache[path].exports))
  report[argument] = {
    bytes: files.reduce((sum, path) => sum + statSync(path).size, 0),
    faults: {
      undefined: allExports.flatMap(([name, value]) => (value === undefined ? name : [])),
      irreplaceable: names.filter((name) => !Object.getOwnPropertyDescriptor(entry, name).writable),
      notImportable: names.filter((name) => !(name in imported)),
    },
  }
}
console.log(JSON.stringify(report))
