/** `npm run bench -- postgres/queries` compares cached queries with plain pg and TypeORM's cache. It needs Linux. */
import { readFileSync } from 'node:fs'
import { benchmarkCommand, hasDefaultOptions, someOf } from '../measure/command-line.js'
import { saveResult } from '../measure/result-file.js'
import { startPostgres } from '../test-support.js'
import { PEERS } from './database.js'
import { measureMemory } from './queries/memory.js'
import { callTable, memorySummary, type QueryResults, quietTable, shopTable } from './queries/results.js'
import { measureShop } from './queries/shop.js'
import { measureCalls } from './queries/single-calls.js'

/**
 * `texts` is the number of distinct SQL strings to send. It exceeds the limits in `shape.ts` and
 * `cacheability-analyzer.ts`, in `packages/core/src/integrations/query-cache`.
 */
const FULL = {
  shop: {
    busy: { rate: 100, cycles: 12 },
    lighter: [
      { rate: 20, cycles: 6 },
      { rate: 2, cycles: 3 },
    ],
    idleSeconds: 30,
  },
  rounds: 40,
  texts: 12_000,
}
const QUICK = {
  shop: { busy: { rate: 100, cycles: 1 }, lighter: [{ rate: 20, cycles: 1 }], idleSeconds: 4 },
  rounds: 10,
  texts: 1000,
}
const PARTS = ['shop', 'calls', 'memory'] as const

const { quick, parts } = benchmarkCommand(
  'postgres/queries',
  'Measures query caching: a shop workload, individual queries, and memory usage.',
)
  .option('--quick', 'a short run, with too few distinct queries to reach the memory limits', false)
  .option('--parts <names>', `one or more of ${PARTS.join(', ')}`, someOf(PARTS), [...PARTS])
  .parse()
  .opts<{ quick: boolean; parts: (typeof PARTS)[number][] }>()
const size = quick ? QUICK : FULL

const postgres = await startPostgres()
const results: Partial<QueryResults> = {}
if (parts.includes('shop')) {
  results.shop = await measureShop(postgres, size.shop)
  console.log(`${shopTable(results.shop)}\n\n${quietTable(results.shop)}\n`)
}
if (parts.includes('calls')) {
  results.calls = await measureCalls(postgres, size.rounds)
  console.log(`${callTable(results.calls)}\n`)
}
if (parts.includes('memory')) {
  results.memory = await measureMemory(postgres, size.texts)
  console.log(memorySummary(results.memory))
}

const { pg, typeorm } = JSON.parse(readFileSync(new URL('package.json', PEERS), 'utf8')).dependencies
const [version] = (await postgres.psql('show server_version')).split(' ')
saveResult('postgres/queries', results, {
  isComplete: hasDefaultOptions(),
  versions: { PostgreSQL: version, pg, typeorm },
})
await postgres.stop()
if (hasDefaultOptions()) await import('../page/run.js')
