/**
 * `npm test`: the types of the sources, lint and the quick tests, side by side, from a fresh clone on. They run over the
 * sources and need no build. `npm test -- FILTER…` runs only the tests whose paths match.
 *
 * `npm run test:deep`: what that leaves out. The build, the `*.deep.test.ts` files, and all random cases of the other tests.
 *
 * Both end with the line `N passed, N failed, N skipped`; each check counts as one, like each test.
 */
import { accessSync, constants, existsSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { build, install, isInstalled, run } from './lib/run.mjs'
import { filesOfDeepRun } from './lib/test-files.mjs'
import { runTests } from './lib/tests.mjs'

const isDeep = process.argv[2] === '--deep'
const filters = process.argv.slice(isDeep ? 3 : 2)
const began = performance.now()
const total = { passed: 0, failed: 0, skipped: 0 }
const failures = []

if (isInstalled() || (await check('install', install))) {
  sayWhatIsMissing()
  if (isDeep) await runDeepTests()
  else if (filters.length > 0) await tests()
  else await runQuickTests()
}
for (const failure of failures) console.log(`\n${failure}`)
console.log(`\nafter ${seconds(began)}:\n${total.passed} passed, ${total.failed} failed, ${total.skipped} skipped`)
process.exitCode = total.failed > 0 ? 1 : 0

function runQuickTests() {
  return Promise.all([
    check('types', () => types('tsconfig.sources.json')),
    check('types of the dashboard', () => types('packages/distributed/page/tsconfig.json')),
    check('lint', () => run('biome', ['check', '--error-on-warnings', '.'])),
    tests(),
  ])
}

/** Some deep tests look at the packages as they are published, so these are built first. */
async function runDeepTests() {
  process.env.MTAIO_CASES ??= '1'
  if (!(await check('build', () => build('./packages/*')))) return
  if (filters.length === 0) {
    await Promise.all([
      check('types of tests, examples and benchmarks', () => types('tsconfig.json')),
      check('unused code', () => run('knip', [])),
      check('5,000 simulated histories', () => run('node', ['simulation/run.mjs', '--seeds', '5000'])),
    ])
    await check('the demo', () => run('node', ['scripts/example.mjs', 'demo']))
  }
  // Frameworks are no part of the workspace: working on it does not need them.
  await check('install the frameworks', () => install('--dir', 'tests/frameworks', '--ignore-workspace'))
  await tests()
}

/** Much faster from the second time on: the compiler keeps what it found. */
function types(project) {
  const found = `node_modules/.cache/${project.replaceAll('/', '-')}.tsbuildinfo`
  return run('tsc', ['--noEmit', '--incremental', '--tsBuildInfoFile', found, '-p', project])
}

async function check(name, work) {
  const began = performance.now()
  const { ok, output } = await work()
  add(ok ? { passed: 1, failed: 0 } : { passed: 0, failed: 1 })
  if (!ok) failures.push(`--- ${name} ---\n${output.trim()}`)
  console.log(`${ok ? 'ok  ' : 'FAIL'} ${name} (${seconds(began)})`)
  return ok
}

async function tests() {
  const files = isDeep && filters.length === 0 ? filesOfDeepRun() : filters
  // A filter may name a deep test.
  add(await runTests(files, { isDeep: isDeep || filters.some((filter) => filter.includes('deep')) }))
}

function add({ passed, failed, skipped = 0 }) {
  total.passed += passed
  total.failed += failed
  total.skipped += skipped
}

/** Tests against a program that is not installed are skipped; where `CI` is set, they fail. */
function sayWhatIsMissing() {
  const folders = process.env.PATH.split(delimiter)
  const has = (name) => folders.some((folder) => isExecutable(join(folder, name)))
  if (!process.env.MTAIO_REDIS_SERVER && !has('redis-server') && !has('valkey-server')) {
    console.log('NOT RUN: tests against real servers, as neither redis-server nor valkey-server is installed')
  }
  if (isDeep && !process.env.MTAIO_CHROMIUM && !has('chromium') && !has('chromium-browser')) {
    console.log('NOT RUN: tests in a browser, as chromium is not installed')
  }
  if (isDeep && !process.env.MTAIO_POSTGRES_BIN && !has('initdb') && !existsSync('/usr/lib/postgresql')) {
    console.log('NOT RUN: tests against PostgreSQL, as it is not installed')
  }
}

function isExecutable(path) {
  try {
    accessSync(path, constants.X_OK)
    return true
  } catch {
    return false
  }
}

function seconds(since) {
  return `${((performance.now() - since) / 1000).toFixed(1)} s`
}
