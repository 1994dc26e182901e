/**
 * `npm run bench -- start` measures the CPU time from import to first read, which a serverless function pays on every
 * cold start.
 */
import { execFileSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { benchmarkCommand, hasDefaultOptions, positiveInteger } from '../measure/command-line.js'
import { nodeBinary } from '../measure/node-binary.js'
import { spreadOf } from '../measure/ratios.js'
import { saveResult } from '../measure/result-file.js'
import { startRedisServer } from '../test-support.js'
import { type StartRow, startTable } from './results.js'

interface Program {
  readonly package: string
  /**
   * Code that stores `'value'` and reads it into `answer`. It can use `library` (the package) and the server's `port`.
   */
  readonly code: string
}

interface Contest {
  readonly title: string
  readonly ours: Program
  readonly peer: Program
}

const STORE_AND_READ = "await cache.set('key', 'value'); const answer = await cache.get('key')"
const CONTESTS: readonly Contest[] = [
  {
    title: 'in memory',
    ours: { package: '@mtaio/core', code: `const cache = new library.TTLCache({ maxSize: 1000 }); ${STORE_AND_READ}` },
    peer: {
      package: 'lru-cache',
      code: `const cache = new library.LRUCache({ max: 1000, ttl: 300_000 }); ${STORE_AND_READ}`,
    },
  },
  {
    title: 'on Redis',
    ours: {
      package: '@mtaio/distributed',
      code: `const cache = library.createCache('redis://127.0.0.1:' + port); ${STORE_AND_READ}`,
    },
    peer: { package: 'ioredis', code: `const cache = new library.Redis(port, '127.0.0.1'); ${STORE_AND_READ}` },
  },
]

const options = benchmarkCommand('start', 'Measures the CPU time from the import to the first result.')
  .option('--rounds <n>', 'how many processes each contender starts', positiveInteger, 21)
  .option('--node <version>', 'uses another Node.js version')
  .parse()
  .opts<{ readonly rounds: number; readonly node?: string }>()
const node = options.node === undefined ? process.execPath : nodeBinary(options.node)

const server = await startRedisServer()
try {
  const rows = CONTESTS.flatMap((contest) => [measure(contest, 'import'), measure(contest, 'require')])
  const results = { rounds: options.rounds, rows }
  const versions = { Node: execFileSync(node, ['-p', 'process.versions.node'], { encoding: 'utf8' }).trim() }
  console.log(`\n${startTable(results, versions.Node)}\n`)
  saveResult('start', results, { isComplete: hasDefaultOptions(), packages: ['lru-cache', 'ioredis'], versions })
} finally {
  await server.kill()
}

function measure({ title, ours, peer }: Contest, loader: StartRow['loader']): StartRow {
  const rounds = Array.from({ length: options.rounds }, () => [cpuTimeOf(ours, loader), cpuTimeOf(peer, loader)])
  const median = (of: (round: number[]) => number): number => spreadOf(rounds.map(of))!.median
  return {
    title,
    loader,
    peer: peer.package,
    ms: median(([ms]) => ms),
    peerMs: median(([, peerMs]) => peerMs),
  }
}

/** Runs the program in a new process, and returns its CPU time in ms, excluding the startup of Node.js itself. */
function cpuTimeOf(program: Program, loader: StartRow['loader']): number {
  const source = `(async (port) => {
    const before = process.cpuUsage()
    const library = await ${loader}('${program.package}')
    ${program.code}
    const { user, system } = process.cpuUsage(before)
    if (answer !== 'value') throw new Error('the answer is wrong')
    process.stdout.write(String((user + system) / 1000), () => process.exit())
  })(${server.port})`
  // Write the program next to this file, so that it can resolve the installed packages.
  const file = fileURLToPath(new URL(loader === 'import' ? 'program.mjs' : 'program.cjs', import.meta.url))
  writeFileSync(file, source)
  const env = { ...process.env, NODE_OPTIONS: '', NODE_COMPILE_CACHE: '', NODE_ENV: 'production' }
  return Number(execFileSync(node, [file], { env, encoding: 'utf8' }))
}
