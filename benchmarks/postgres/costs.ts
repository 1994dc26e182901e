/** Measures `followPostgres`: the hit rate, commit throughput, the follower's CPU time, and the cost of a backlog. */
import { readFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { TTLCache } from '@mtaio/core'
import { followPostgres, postgresSetup } from '@mtaio/core/postgres'
import { seededRandom } from '../measure/random.js'
import { zipfSequence } from '../measure/zipf.js'
import type { PostgresServer } from '../test-support.js'
import { countOf, follow, openPool, pgbench, ROWS, updateScript } from './database.js'
import { type Backlog, COMMITS_PER_SECOND, FOLLOWED_TABLES, WRITERS, type WriterRounds } from './results.js'

/** A polling interval so long that only `sync()` triggers a poll. */
const NO_POLLS = '1h'

/** One in 100 requests is a write, followed by `sync()`. Reads follow Zipf's law, and writes are spread evenly. */
export async function measureHitRate(
  server: PostgresServer,
  tagsBy: 'row' | 'table',
  requests: number,
): Promise<number> {
  const [cache, pool, random] = [new TTLCache<number>(), openPool(server), seededRandom(1)]
  const db = await follow(cache, pool, NO_POLLS)
  for (const id of zipfSequence(ROWS, 0.99, requests, random)) {
    if (random() % 100 === 0) {
      await pool.query('update counters set count = count + 1 where id = $1', [random() % ROWS])
      await db.sync()
    } else {
      const tags = tagsBy === 'row' ? db.rows('counters', { id }) : db.table('counters')
      await cache.getOrSet(String(id), () => countOf(pool, id), { tags })
    }
  }
  await db.close()
  await pool.end()
  return cache.getStats().hitRate
}

/**
 * Measures commits per second for single-row updates, alternating between a plain table and a followed one.
 *
 * @param flushDelay - ms to add to each write-ahead log flush, to simulate a network disk or a synchronous standby
 */
export async function measureWriters(
  server: PostgresServer,
  flushDelay: number,
  rounds: number,
  seconds: number,
): Promise<WriterRounds> {
  const env = { ...process.env, PGOPTIONS: `-c commit_delay=${flushDelay * 1000} -c commit_siblings=0` }
  const commitsPerSecond = (table: string): Promise<number> =>
    pgbench(server, ['-M', 'extended', '-c', `${WRITERS}`, '-T', `${seconds}`], updateScript(table), env)
  const result = { flushDelay, plain: [] as number[], followed: [] as number[] }
  const pool = openPool(server)
  for (let round = 0; round < rounds; round++) {
    result.plain.push(await commitsPerSecond('plain_counters'))
    const db = await follow(new TTLCache(), pool)
    result.followed.push(await commitsPerSecond('counters'))
    await db.close()
  }
  await pool.end()
  return result
}

/**
 * Returns the fraction of a core that the follower's connection uses on the server, both when idle and while other
 * clients commit single-row updates to its tables. It needs Linux's `/proc`.
 */
export async function measureFollower(
  server: PostgresServer,
  seconds: number,
): Promise<{ idle: number; busy: number }> {
  const names = Array.from({ length: FOLLOWED_TABLES }, (_, index) => `followed_${index}`)
  const tables = Object.fromEntries(names.map((name) => [name, ['id']]))
  const create = (name: string) => `create table ${name} as select id, 0 as count from generate_series(0, 99) id;`
  await server.psql(names.map(create).join('') + postgresSetup(tables))
  const pool = openPool(server, 1)
  const db = await followPostgres(new TTLCache(), { tables, query: (text, values) => pool.query(text, values) })
  const [{ pid }] = (await pool.query('select pg_backend_pid() as pid')).rows
  const cpuSeconds = () => Number(readFileSync(`/proc/${pid}/schedstat`, 'utf8').split(' ')[0]) / 1e9
  const cpuFractionDuring = async (work: (seconds: number) => Promise<unknown>): Promise<number> => {
    // Warm up first, because PostgreSQL plans a function's queries during its first calls.
    await work(1)
    const [before, began] = [cpuSeconds(), performance.now()]
    await work(seconds)
    return (cpuSeconds() - before) / ((performance.now() - began) / 1000)
  }
  const script = `\\set table random(0, ${FOLLOWED_TABLES - 1})\n\\set id random(0, 99)
    update followed_:table set count = count + 1 where id = :id;`
  const idle = await cpuFractionDuring((time) => sleep(time * 1000))
  const busy = await cpuFractionDuring((time) =>
    pgbench(server, ['-R', `${COMMITS_PER_SECOND}`, '-T', `${time}`], script),
  )
  await db.close()
  await pool.end()
  return { idle, busy }
}

/** Inserts `statements` rows, one per statement, without polling. Then measures how the follower catches up. */
export async function measureBacklog(server: PostgresServer, statements: number): Promise<Backlog> {
  const pool = openPool(server, 1)
  const db = await follow(new TTLCache(), pool, NO_POLLS)
  await server.psql(`do $$ begin
    for id in ${ROWS} .. ${ROWS + statements - 1} loop insert into counters values (id, 0); end loop; end $$`)
  const tagsBefore = db.getStats().invalidations
  globalThis.gc?.()
  const [heapBefore, began] = [process.memoryUsage().heapUsed, performance.now()]
  await db.sync()
  const [ms, heapBytes] = [performance.now() - began, process.memoryUsage().heapUsed - heapBefore]
  const tags = db.getStats().invalidations - tagsBefore
  await db.close()
  await pool.query(`delete from counters where id >= ${ROWS}`)
  await pool.end()
  return { statements, ms, heapBytes, tags }
}
