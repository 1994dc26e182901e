/** A `ReadClient` pool on a test's database, with helpers that show how it served a query. */
import { createRequire } from 'node:module'
import { type Cache, TTLCache } from '@mtaio/core'
import { type CachedDriverOptions, cachedDriver, type QueryStats } from '@mtaio/core/pg'
import { onTestFinished } from 'vitest'
import { BY_SYNC, type Database, eventually } from '../postgres/database.js'
import { PollingObserver } from './polling-observer.js'

export const pg = createRequire(import.meta.url)('pg')

export const NOT_ANALYSED = 'it is not analysed yet'

export interface Setup {
  readonly cache?: Cache
  readonly options?: CachedDriverOptions
  /** Runs before each query of the polling connection, and can delay it or make it fail. */
  readonly beforePoll?: (text: string, values: string[]) => unknown
  /** Options of the pool. By default it has one connection, as the role `app`. */
  readonly pool?: object
  readonly driver?: any
}

/** By default, only `sync()` polls, and the cache timeout is long enough for a busy machine. */
export async function openCached(database: Database, setup: Setup = {}) {
  const { cache = new TTLCache(), options, beforePoll, driver: module = pg } = setup
  const errors: any[] = []
  cache.on('error', (error) => errors.push(error))
  const polls = new PollingObserver(module.Client, beforePoll)
  const {
    driver,
    ReadClient: Client,
    getStats,
    ...follower
  } = cachedDriver<any>(
    { ...module, Client: polls.Client },
    { connectionString: database.url, timeout: '30s', ...BY_SYNC, ...options, cache },
  )
  onTestFinished(follower.close)

  /** Unlike the driver's own `sync()`, this also waits for the poll, so that a test needn't repeat its next query. */
  async function sync(): Promise<void> {
    await polls.untilIdle()
    await follower.sync()
    // Any SELECT starts the poll. This one isn't analyzed, and its client never connects.
    new Client().query('select 1; select 2', () => {})
    await polls.untilIdle()
  }
  await sync()

  /** The texts that the cached connections have sent to the server. */
  const sent: string[] = []
  const openPool = (more?: object) => {
    const pool = new driver.Pool({ connectionString: database.url, Client, max: 1, idleTimeoutMillis: 0, ...more })
    // Tests cut connections and stop servers.
    pool.on('error', () => {})
    pool.on('connect', ({ connection }: any) => {
      const { query, parse } = connection
      connection.query = (text: string) => sent.push(text) && query.call(connection, text)
      connection.parse = (message: any) => sent.push(message.text) && parse.call(connection, message)
    })
    onTestFinished(() => void pool.end())
    return pool
  }
  const pool = openPool(setup.pool)

  /** Runs one query, and returns `'hit'`, `'miss'` or the reason of its bypass. */
  async function outcomeOf(run: () => Promise<unknown>): Promise<string> {
    const before = getStats()
    await run()
    return outcomeBetween(before, getStats())
  }

  /** Repeats a query until its shape is analyzed and its result is stored. Returns `'hit'` or the lasting bypass reason. */
  async function settle(run: () => Promise<unknown>): Promise<string> {
    let outcome = ''
    // pg rejects a failed query before its connection is ready again, so the next query may find the connection busy.
    const isPassing = async () => {
      outcome = await outcomeOf(run)
      return [NOT_ANALYSED, 'miss', 'its connection is busy', 'it is not prepared on its connection yet'].includes(
        outcome,
      )
    }
    await eventually(isPassing).toBe(false)
    return outcome
  }

  return {
    cache,
    errors,
    db: { sync, close: follower.close },
    polls,
    Client,
    getStats,
    pool,
    openPool,
    /** Opens a pool of the same driver without the cache. */
    openPlain: (more?: object) => openPool({ Client: module.Client, ...more }).removeAllListeners('connect'),
    sent,
    outcomeOf,
    settle,
    /** Returns the first column of the first row. */
    value: async (text: string, values?: unknown[]): Promise<any> =>
      Object.values((await pool.query(text, values)).rows[0] ?? {})[0],
    /** Calls `settle` for a SQL query on the pool. */
    warm: (text: string, values?: unknown[]) => settle(() => pool.query(text, values)),
    /** Takes the pool's connection until the test ends. */
    async connect(from = pool) {
      const client = await from.connect()
      client.on('error', () => {})
      onTestFinished(() => client.release(true))
      return client
    },
  }
}

/** Returns whichever of `'hit'`, `'miss'`, and the bypass reasons have a higher count in `after`. */
export function outcomeBetween(before: QueryStats, after: QueryStats): string {
  const reasons = Object.keys(after.reasons).filter((reason) => after.reasons[reason] !== before.reasons[reason])
  return [
    ...(after.hits > before.hits ? ['hit'] : []),
    ...(after.misses > before.misses ? ['miss'] : []),
    ...reasons,
  ].join()
}

export type Cached = Awaited<ReturnType<typeof openCached>>

export const NAME = 'select name from users where id = 1'
export const RENAME = "update users set name = 'Augusta' where id = 1"
