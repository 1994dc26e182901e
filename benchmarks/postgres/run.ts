/**
 * `npm run bench -- postgres` compares stale reads with two ORMs' caches, and measures the cost of `followPostgres`.
 */
import { readFileSync } from 'node:fs'
import { benchmarkCommand, hasDefaultOptions } from '../measure/command-line.js'
import { saveResult } from '../measure/result-file.js'
import { command, startPostgres, startRedisServer } from '../test-support.js'
import { CONTENDERS } from './contenders.js'
import { measureBacklog, measureFollower, measureHitRate, measureWriters } from './costs.js'
import { createTables, openPool, PEERS } from './database.js'
import { type Backlog, type PostgresResults, postgresParagraphs, type Staleness, type WriterRounds } from './results.js'
import { measureStaleness } from './staleness.js'

const FULL = { writes: 40, requests: 20_000, rounds: 5, seconds: 2, follower: 10, backlogs: [10_000, 50_000, 100_000] }
const QUICK = { writes: 6, requests: 3000, rounds: 1, seconds: 1, follower: 3, backlogs: [10_000] }
/** ms */
const FLUSH_DELAYS = [0, 5]

const { quick } = benchmarkCommand('postgres', 'Measures caches of PostgreSQL rows: stale reads, hits and costs.')
  .option('--quick', 'fewer writes and one short round', false)
  .parse()
  .opts<{ quick: boolean }>()
const size = quick ? QUICK : FULL

const postgres = await startPostgres({ settings: { fsync: 'on' } })
const redis = await startRedisServer()
await createTables(postgres)

const staleness: Record<string, Staleness> = {}
const otherProgram = openPool(postgres)
for (const [name, open] of Object.entries(CONTENDERS)) {
  console.error(`${name} …`)
  await command(redis, 'FLUSHALL')
  const application = await open({ postgres, redisPort: redis.port })
  staleness[name] = await measureStaleness(application, otherProgram, size.writes)
  await application.close()
}
await otherProgram.end()

console.error('hit rate, the CPU time of a follower, writers and backlogs …')
const hitRate = {
  row: await measureHitRate(postgres, 'row', size.requests),
  table: await measureHitRate(postgres, 'table', size.requests),
}
const { idle, busy } = await measureFollower(postgres, size.follower)
const writers: WriterRounds[] = []
for (const delay of FLUSH_DELAYS) writers.push(await measureWriters(postgres, delay, size.rounds, size.seconds))
const backlogs: Backlog[] = []
for (const statements of size.backlogs) backlogs.push(await measureBacklog(postgres, statements))

const results: PostgresResults = { staleness, hitRate, writers, idle, busy, backlogs }
console.log(`\n${postgresParagraphs(results).join('\n\n')}`)
const { dependencies } = JSON.parse(readFileSync(new URL('package.json', PEERS), 'utf8'))
const peers = ['pg', 'typeorm', 'prisma', 'prisma-extension-redis'].map((name) => [name, dependencies[name]])
const [version] = (await postgres.psql('show server_version')).split(' ')
saveResult('postgres', results, {
  isComplete: hasDefaultOptions(),
  versions: { PostgreSQL: version, ...Object.fromEntries(peers) },
})
await Promise.all([postgres.stop(), redis.stop()])
