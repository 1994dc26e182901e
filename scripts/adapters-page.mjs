/**
 * `node scripts/adapters-page.mjs` regenerates the table in the adapters' README. It measures how much each adapter
 * adds to a bundle, and which tests it passes on each kind of cache.
 */
import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { addedBytes } from './lib/bundle.mjs'
import { commandLine } from './lib/command-line.mjs'
import { install, prepare, root } from './lib/run.mjs'

const PAGE = join(root, 'packages/core/src/integrations/adapters/README.md')
const BEGIN = '<!-- measured: scripts/adapters-page.mjs -->'
const END = '<!-- end of what was measured -->'

/** The module, what it exports, and the tests: a file, and how its groups begin. Published suites stand first. */
const ADAPTERS = [
  ['Keyv', 'keyv', 'KeyvStore', ['frameworks/keyv', 'over'], ['adapters/own-stores', 'Keyv']],
  ['unstorage', 'unstorage', 'cacheDriver', undefined, ['adapters/own-stores', 'unstorage']],
  ['undici', 'http', 'HttpCacheStore', undefined, ['adapters/own-stores', 'undici']],
  ['Web Cache API', 'http', 'WebCacheStorage', undefined, ['adapters/own-stores', "the web's caches"]],
  ['express-session', 'express-session', 'SessionStore', undefined, ['adapters/own-stores', 'express-session']],
  ['express-rate-limit', 'rate-limit', 'RateLimitStore', undefined, ['adapters/own-stores', 'express-rate-limit']],
  ['@nestjs/throttler', 'rate-limit', 'NestThrottlerStorage', undefined, ['frameworks/nest-cache', 'a NestJS']],
  [
    'Next.js',
    'next',
    'createCacheHandler, createUseCacheHandler',
    undefined,
    ['frameworks/next', 'Next.js servers over'],
  ],
]

await prepare('./packages/*')
await install('tests/integrations/frameworks')
const tests = runTests()
const rows = []
for (const [library, module, names, published, own] of ADAPTERS) {
  const kilobytes = ((await addedBytes(`@mtaio/core/${module}`, names)) / 1000).toFixed(1)
  rows.push([library, `\`${module}.ts\``, `\`${names}\``, `${kilobytes} kB`, resultsOf(published), resultsOf(own)])
}
const table = [
  ['Library', 'Entry file', 'Export', 'Added bundle size', 'Published tests', 'Our tests'],
  ['---', '---', '---', '---:', '---', '---'],
  ...rows,
].map((cells) => `| ${cells.join(' | ')} |`)
const page = readFileSync(PAGE, 'utf8')
const [begin, end] = [page.indexOf(BEGIN), page.indexOf(END)]
if (begin < 0 || end < begin) throw new Error(`${PAGE} lacks its marks, ${BEGIN} and ${END}`)
writeFileSync(PAGE, `${page.slice(0, begin)}${BEGIN}\n\n${table.join('\n')}\n\n${page.slice(end)}`)
execFileSync(...commandLine('biome', ['format', '--write', PAGE]), { cwd: root, stdio: 'ignore' })
console.log(table.join('\n'))

/** Returns the results of each test, with its file and the names of its groups. */
function runTests() {
  const folder = mkdtempSync(join(tmpdir(), 'mtaio-adapters-'))
  const output = join(folder, 'results.json')
  const files = [...new Set(ADAPTERS.flatMap(([, , , ...suites]) => suites.flatMap((suite) => suite?.[0] ?? [])))]
  const args = [
    'run',
    ...files.map((file) => `tests/integrations/${file}.`),
    '--reporter=json',
    `--outputFile=${output}`,
  ]
  try {
    execFileSync(...commandLine('vitest', args), { cwd: root, stdio: 'ignore' })
  } catch {
    // Some failed: the table says how many.
  }
  const { testResults } = JSON.parse(readFileSync(output, 'utf8'))
  rmSync(folder, { recursive: true })
  return testResults.flatMap(({ name, assertionResults }) =>
    assertionResults.map(({ ancestorTitles, status }) => ({ file: name, group: ancestorTitles[0] ?? '', status })),
  )
}

/** Returns how many tests of a suite passed and failed, over a local cache and over a shared one. */
function resultsOf(suite) {
  if (!suite) return 'none'
  const [file, group] = suite
  const ofSuite = tests.filter((test) => test.file.includes(file) && test.group.startsWith(group))
  const isLocal = ({ group }) => group.includes('TTLCache')
  return [ofSuite.filter(isLocal), ofSuite.filter((test) => !isLocal(test))]
    .map((found) => {
      const passed = found.filter(({ status }) => status === 'passed').length
      return `${passed} of ${found.length}`
    })
    .join(', ')
}
