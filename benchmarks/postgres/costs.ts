/** What following gains and costs: hits, the writers' commits, an idle follower's CPU time, and a backlog. */
import { execFile } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { promisify } from 'node:util'
import { TTLCache } from '@mtaio/core'
import { followPostgres, postgresSetup } from '@mtaio/core/postgres'
import { seededRandom } from '../measure/random.js'
import { zipfSequence } from '../measure/zipf.js'
import { findPostgres, type PostgresServer } from '../test-support.js'
import { countOf, follow, openPool, ROWS } from './database.js'
import { type Backlog, IDLE_TABLES, WRITERS, type WriterRounds } from './results.js'

/** So that only `sync()` polls. */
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
 * Commits per second of one-row updates, without triggers and with triggers and a follower, by turns.
 *
 * @param flushDelay - added to each flush of the write-ahead log, as by a network disk or a synchronous standby, ms
 */
export async function measureWriters(
  server: PostgresServer,
  flushDelay: number,
  rounds: number,
  seconds: number,
): Promise<WriterRounds> {
  const env = { ...process.env, PGOPTIONS: `-c commit_delay=${flushDelay * 1000} -c commit_siblings=0` }
  const commitsPerSecond = async (table: string): Promise<number> => {
    const args = ['-n', '-M', 'extended', '-c', `${WRITERS}`, '-T', `${seconds}`, '-f', '-', server.url()]
    const running = promisify(execFile)(join(findPostgres()!, 'pgbench'), args, { env })
    running.child.stdin!.end(`\\set id random(0, ${ROWS - 1})\nupdate ${table} set count = count + 1 where id = :id;\n`)
    return Number(/tps = ([\d.]+)/.exec((await running).stdout)![1])
  }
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

/** Returns the share of a core that the connection of an idle follower takes on the server. It needs Linux's `/proc`. */
export async function measureIdle(server: PostgresServer, seconds: number): Promise<number> {
  const names = Array.from({ length: IDLE_TABLES }, (_, index) => `idle_${index}`)
  const tables = Object.fromEntries(names.map((name) => [name, ['id']]))
  await server.psql(names.map((name) => `create table ${name} (id integer);`).join('') + postgresSetup(tables))
  const pool = openPool(server, 1)
  const db = await followPostgres(new TTLCache(), { tables, query: (text, values) => pool.query(text, values) })
  const [{ pid }] = (await pool.query('select pg_backend_pid() as pid')).rows
  const cpuSeconds = () => Number(readFileSync(`/proc/${pid}/schedstat`, 'utf8').split(' ')[0]) / 1e9
  // The first calls of a function plan its queries anew.
  await sleep(1000)
  const before = cpuSeconds()
  await sleep(seconds * 1000)
  const share = (cpuSeconds() - before) / seconds
  await db.close()
  await pool.end()
  return share
}

/** Lets a follower miss so many statements, each on another row, and then catch up. */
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
