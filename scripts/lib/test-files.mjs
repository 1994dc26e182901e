/** Sorts the test files by what their text shows, so that no list of them has to be kept. */
import { readdirSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { fileURLToPath } from 'node:url'

const root = fileURLToPath(new URL('../../', import.meta.url))

const DRAWS_CASES = /fast-check|random-cases/

/** Signs that a test file changes its process, or depends on what earlier files have left in it. */
const NEEDS_OWN_PROCESS = [
  /resetModules|vi\.(mock|doMock|stubGlobal|stubEnv)\(|globalThis|reflect-metadata|node:test/,
  /process\.(env|chdir|on|once)\b/,
  // A warning of each kind is emitted once per process.
  /emitWarning|'warn(ing)?'/,
  // Garbage of other files would count.
  /WeakRef|memoryUsage|expose[-_]gc/,
  // The first starts another Node, and the second registers its cleanup when it is imported.
  /needsSqlite|core-process\.js/,
]

/** @returns {string[]} the deep test files, and the quick ones that draw more random cases in the deep run */
export function filesOfDeepRun() {
  const paths = sourcesIn('')
  const helpers = paths
    .filter((path) => /\/(test-support|kit)\//.test(path) && DRAWS_CASES.test(textOf(path)))
    .map((path) => `/${basename(path, '.ts')}.js`)
  /** @type {(text: string) => boolean} */
  const drawsCases = (text) => DRAWS_CASES.test(text) || helpers.some((helper) => text.includes(helper))
  return paths.filter(
    (path) => path.endsWith('.deep.test.ts') || (path.endsWith('.test.ts') && drawsCases(textOf(path))),
  )
}

/**
 * Importing the sources costs more than most tests do, so these files run one after another in the same process.
 *
 * @returns {string[]} the quick test files that need no process of their own
 */
export function filesWithoutIsolation() {
  return sourcesIn('').filter((path) => {
    if (!path.endsWith('.test.ts') || path.endsWith('.deep.test.ts')) return false
    const text = textOf(path)
    return !NEEDS_OWN_PROCESS.some((sign) => sign.test(text))
  })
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
