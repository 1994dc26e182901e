/** A `cachedDriver` pool on a test's database, with helpers that show how it served a query. */
import { TTLCache } from '@mtaio/core'
import { type CachedDriverOptions, cachedDriver } from '@mtaio/core/pg'
import { onTestFinished } from 'vitest'
import { type Database, eventually } from '../postgres/database.js'
import { outcomeBetween, pg } from './cached-pool.js'

export interface ScopedSetup {
  readonly options?: CachedDriverOptions
  /** Options of the pool. By default it has one connection, as the role `app`. */
  readonly pool?: object
  readonly module?: any
}

/** The default timeout is long enough for polls and cache lookups on a busy machine. */
export function openScoped(database: Pick<Database, 'url'>, setup: ScopedSetup = {}) {
  const { options, module = pg } = setup
  const cache = options?.cache ?? new TTLCache()
  const errors: any[] = []
  cache.on('error', (error) => errors.push(error))

  /** The SQL that the pools have sent to the server, and the SQL that the polling connection has sent. */
  const [sent, polled]: [string[], string[]] = [[], []]
  let clients = 0
  class Client extends module.Client {
    constructor(config: unknown) {
      super(config)
      const texts = new.target === Client ? polled : sent
      if (texts === polled) clients++
      const { connection } = this as any
      const { query, parse } = connection
      connection.query = (text: string) => texts.push(text) && query.call(connection, text)
      connection.parse = (message: any) => texts.push(message.text) && parse.call(connection, message)
    }
  }
  const scoped = cachedDriver<any>(
    { ...module, Client },
    { connectionString: database.url, timeout: '30s', ...options, cache },
  )
  onTestFinished(() => scoped.close())
  const { driver, cached, getStats } = scoped

  const openPool = (more?: object) => {
    const pool = new driver.Pool({ connectionString: database.url, max: 1, idleTimeoutMillis: 0, ...more })
    // Tests cut connections and stop servers.
    pool.on('error', () => {})
    onTestFinished(() => void pool.end())
    return pool
  }
  const pool = openPool(setup.pool)

  /** Runs queries, and returns `'hit'`, `'miss'` or the reasons of their bypasses. */
  async function outcomeOf(run: () => Promise<unknown>): Promise<string> {
    const before = getStats()
    await run()
    return outcomeBetween(before, getStats())
  }
  /** Returns the first column of the first row. It opens no scope. */
  const value = async (text: string, values?: unknown[]): Promise<any> =>
    Object.values((await pool.query(text, values)).rows[0] ?? {})[0]
  /** Like `value`, but in its own `cached()` scope. */
  const read = (text: string, values?: unknown[]) => cached(() => value(text, values))

  return {
    ...scoped,
    cache,
    errors,
    sent,
    polled,
    /** Returns the number of attempts to open a polling connection. */
    clients: () => clients,
    pool,
    openPool,
    outcomeOf,
    value,
    read,
    /** Repeats a query, each time in a scope of its own, until it has this outcome. */
    warm: (text: string, values?: unknown[], outcome = 'hit') =>
      eventually(() => outcomeOf(() => read(text, values))).toBe(outcome),
  }
}
