/** Classifies test files by their contents, so that nobody has to maintain a list. */
import { readdirSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { fileURLToPath } from 'node:url'

const root = fileURLToPath(new URL('../../', import.meta.url))

/** Signs that a quick test has more cases in the deep run, which is also the only one that installs SWC. */
const HAS_DEEP_CASES = /fast-check|random-cases|deep-repeats|hasSwc/
const MEASURES_GARBAGE = /WeakRef|memoryUsage|expose[-_]gc|\/retention\.js/

/** Signs that a test file changes its process, or depends on what earlier files have left in it. */
const NEEDS_OWN_PROCESS = [
  /vi\.(mock|doMock|stubEnv)\(|globalThis|reflect-metadata|node:test/,
  /process\.(env|chdir|on|once)\b/,
  // An old release shares global state with the current code.
  /oldBuild\(/,
  // Garbage of other files would count.
  MEASURES_GARBAGE,
]

/** Signs that a test file needs a fresh copy of the sources. */
const NEEDS_FRESH_SOURCES = [
  /resetModules|vi\.stubGlobal\(/,
  // Each copy emits a kind of warning only once.
  /emitWarning|(console|process), 'warn/,
  // This helper registers its cleanup when it's imported.
  /core-process\.js/,
]

/** Matches the deep tests that start first, each in its own process, because they're slow or track async contexts. */
const STARTS_FIRST = /scope|\/runtimes\/|\/packaging\/|sqlite\/drivers/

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
 * Importing the sources costs more than most tests do, so files run one after another in the same process where they can.
 *
 * @param {string} [folder] limits the search to a folder, given relative to the root and with a trailing slash
 * @returns {Record<'isolated' | 'reloaded' | 'shared' | 'deep' | 'deep-isolated' | 'deep-shared', string[]>} the files of Vitest's projects
 */
export function filesByProject(folder = '') {
  const files = { isolated: [], reloaded: [], shared: [], deep: [], 'deep-isolated': [], 'deep-shared': [] }
  for (const path of sourcesIn(folder).filter((each) => each.endsWith('.test.ts'))) {
    const text = textOf(path)
    const kind = isolationOf(text)
    if (!path.endsWith('.deep.test.ts')) files[kind].push(path)
    else if (STARTS_FIRST.test(path) || MEASURES_GARBAGE.test(text)) files.deep.push(path)
    // These tests lock files and fill disks, and take so long that sharing a process would save little.
    else if (/sqlite/i.test(path + text)) files['deep-isolated'].push(path)
    else files[kind === 'shared' ? 'deep-shared' : 'deep-isolated'].push(path)
  }
  return files
}

/**
 * @param {string} text a test file's source
 * @returns {'isolated' | 'reloaded' | 'shared'}
 */
function isolationOf(text) {
  if (NEEDS_OWN_PROCESS.some((sign) => sign.test(text))) return 'isolated'
  return NEEDS_FRESH_SOURCES.some((sign) => sign.test(text)) ? 'reloaded' : 'shared'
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
