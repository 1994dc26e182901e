/**
 * Random queries on pools of `ReadClient`, beside random writes and DDL, with the database as the oracle.
 *
 * In each round, writers commit and roll back while the followers poll and the pools read. Then, after `sync()`, each role must get
 * the database's answer or error in each schema, and most reads must be hits until the next round.
 *
 * `MTAIO_SEED` decides the statements, but not their timing, so a failure prints those of its round. `MTAIO_CASES` scales the cycles.
 */
import { type Cache, TTLCache } from '@mtaio/core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { drawnCases } from '#kit/random-cases.js'
import {
  findPostgresMajor,
  type PostgresServer,
  requirePostgresMajor,
  startPostgres,
} from '#kit/servers/postgres-server.js'
import { seededRandom } from '../../../packages/policies/src/testing/seeded-random.js'
import { KINDS, sharedCaches } from '../adapters/shared-cache.js'
import { type Database, HAS_POSTGRES, openDatabase } from '../postgres/database.js'
import { type Cached, NOT_ANALYSED, openCached } from './cached-pool.js'
import {
  CREATE_ROLES,
  catalogChanges,
  type Draw,
  drawQueries,
  pick,
  type Query,
  ROLES,
  range,
  rowChange,
  SCHEMAS,
  schemaOf,
  TABLES,
  WHOLE_RELATIONS,
} from './oracle-workload.js'

const SEED = Number(process.env.MTAIO_SEED ?? 1)
const SERVERS = [
  { name: 'PostgreSQL', isInstalled: HAS_POSTGRES, programs: undefined },
  { name: 'PostgreSQL 18', isInstalled: requirePostgresMajor(18), programs: findPostgresMajor(18) },
]
const CACHE_KINDS = KINDS.includes('Redis') ? [...KINDS, 'a near cache'] : KINDS
/**
 * The trials on each server. A cycle has one for each kind of cache. Each trial has a database and queries of its own. Its
 * followers are new, too, so the limit on analyses does not slow it down.
 */
const TRIALS = drawnCases(CACHE_KINDS.length, CACHE_KINDS.length)
const SESSIONS = ROLES.flatMap((role) => SCHEMAS.map((schema) => ({ role, schema })))
const WRITERS = 3
/** Analyses run in the background, so a round repeats its reads until they finish, up to this many times. */
const MAX_PASSES = 100
/** Random writes may fail on a deadlock, a duplicate key, a detached partition, or a renamed column. */
const COLLISIONS = ['40P01', '23505', '23502', '23514', '42P10']

/** The rows or the error code of each query in each session. */
type Answers = Record<string, string>

interface Pool {
  query(text: string, values: unknown[]): Promise<any>
}

class Trial {
  /** The statements of this round. */
  readonly #statements: string[] = []
  /** Counts the reads that the database would answer with rows, once the shapes of a round are analysed. */
  readonly settled = { reads: 0, hits: 0 }
  /** Counts hits among the first reads after `sync()`, which are the ones that could be stale. */
  hitsAfterSync = 0

  constructor(
    private readonly database: Database,
    private readonly plainPools: readonly Pool[],
    private readonly cachedPools: readonly Pool[],
    private readonly processes: readonly Cached[],
    private readonly queries: readonly Query[],
    private readonly draw: Draw,
  ) {}

  /**
   * Each round writes to only one table. If a join lacked that table's tag, a write to a second table would invalidate
   * the join and hide the bug.
   */
  async write(table: string, ddl?: string): Promise<void> {
    // Each writer has its own random number generator, so that its statements don't depend on timing.
    const writers = range(WRITERS).map(() => this.#transact(table, seededRandom(this.draw(2 ** 31))))
    const event = Promise.all([...writers, ddl && this.#changeCatalog(ddl)])
    let isOver = false
    const read = async () => {
      while (!isOver) await Promise.all([this.#sync(), this.#ask(this.cachedPools)])
    }
    await Promise.all([read(), event.finally(() => (isOver = true))])
  }

  async compare(round: string): Promise<void> {
    const context = [`seed ${SEED}, ${round}`, ...this.#statements.splice(0)].join('\n')
    await this.#sync()
    const expected = await this.#ask(this.plainPools)
    const readAll = async () => {
      const before = this.#counts()
      expect(await this.#ask(this.cachedPools), context).toEqual(expected)
      const after = this.#counts()
      return { hits: after.hits - before.hits, isSettled: after.unsettled === before.unsettled }
    }
    let last = await readAll()
    this.hitsAfterSync += last.hits
    for (let pass = 1; !last.isSettled && pass < MAX_PASSES; pass++) last = await readAll()
    this.settled.hits += last.hits
    this.settled.reads += Object.values(expected).filter((answer) => !answer.startsWith('error')).length
  }

  #sync(): Promise<unknown> {
    return Promise.all(this.processes.map(({ db }) => db.sync()))
  }

  /** Unsettled reads are misses and reads that aren't analyzed yet. They may become hits when repeated. */
  #counts(): { hits: number; unsettled: number } {
    const counts = { hits: 0, unsettled: 0 }
    for (const { hits, misses, reasons } of this.processes.map(({ getStats }) => getStats())) {
      counts.hits += hits
      counts.unsettled += misses + (reasons[NOT_ANALYSED] ?? 0)
    }
    return counts
  }

  async #ask(pools: readonly Pool[]): Promise<Answers> {
    const asking = SESSIONS.flatMap(({ role, schema }, index) =>
      this.queries.map(async (query, number) => [
        `${role} in ${schema}, query ${number}: ${query.text} ${JSON.stringify(query.values)}`,
        await answerOf(pools[index]!, query),
      ]),
    )
    return Object.fromEntries(await Promise.all(asking))
  }

  async #transact(table: string, draw: Draw): Promise<void> {
    for (const _ of range(2)) {
      // Statements sent in one query string run as one transaction, unless one of them ends it.
      const sql = `${rowChange(draw, table)}; select pg_sleep(${draw(10) / 1000})${draw(4) === 0 ? '; rollback' : ''}`
      this.#statements.push(sql)
      await this.database.query(sql).catch((error) => {
        if (!COLLISIONS.includes(error.code)) throw error
      })
    }
  }

  /** Retries DDL that failed on a deadlock. It has to succeed, because the next round undoes it. */
  async #changeCatalog(sql: string): Promise<void> {
    this.#statements.push(sql.slice(0, 300))
    const attempt = () => this.database.query(sql).then(ignore, (error) => error)
    let failure = await attempt()
    while (failure?.code === '40P01') failure = await attempt()
    if (failure) throw failure
  }
}

function ignore(): void {}

/** Few of the queries have an order, so the rows are sorted. */
async function answerOf(pool: Pool, { text, values }: Query): Promise<string> {
  try {
    const { fields, rowCount, rows } = await pool.query(text, values)
    const columns = fields.map((field: any) => `${field.name} ${field.dataTypeID} ${field.tableID}.${field.columnID}`)
    return `${columns}: ${rowCount} rows ${rows.map((row: unknown) => JSON.stringify(row)).sort()}`
  } catch (error) {
    if (Object(error).severity === undefined) throw error
    return `error ${Object(error).code}`
  }
}

const shared = sharedCaches()

/** Returns the cache of each process. */
async function openCaches(kind: string): Promise<Cache[]> {
  return kind === 'TTLCache' ? [new TTLCache()] : shared.open('Redis', { nearCache: kind === 'a near cache' })
}

describe.each(SERVERS)('on $name', ({ isInstalled, programs }) => {
  describe.runIf(isInstalled)('after random writes, DDL, and sync()', () => {
    let server: PostgresServer
    beforeAll(async () => {
      server = await startPostgres({ programs, settings: { deadlock_timeout: '50ms', jit: 'off' } })
      await server.psql(CREATE_ROLES)
    })
    afterAll(() => server?.stop())

    // Each server starts with a different kind of cache, so that even a third of the trials covers two kinds and their
    // catalog changes.
    const firstKind = programs ? 1 : 0
    const runs = TRIALS.map((trial): [kind: string, cycle: number] => [
      CACHE_KINDS[(firstKind + trial) % CACHE_KINDS.length]!,
      Math.floor(trial / CACHE_KINDS.length),
    ])
    it.each(runs)('cached queries match the database and most are hits, in %s, cycle %i', async (kind, cycle) => {
      const kindIndex = CACHE_KINDS.indexOf(kind)
      const draw = seededRandom(SEED * 1_000_003 + cycle * 100 + kindIndex * 10 + (programs ? 1 : 0))
      const database = await openDatabase(server, schemaOf(draw), TABLES)
      const sessions = SESSIONS.map(({ role, schema }) => ({
        connectionString: server.url(database.name, role),
        options: `-c search_path=${schema},common`,
      }))
      const processes: Cached[] = []
      for (const cache of await openCaches(kind)) {
        processes.push(await openCached(database, { cache, options: { interval: '100ms', ttl: '1h' } }))
      }
      // Where two processes share a cache, each serves one schema, and only one of them polls.
      const cachedPools = sessions.map((session, index) => processes[index % processes.length]!.openPool(session))
      const plainPools = sessions.map(processes[0]!.openPlain)
      const queries = [...WHOLE_RELATIONS, ...drawQueries(draw)]
      const trial = new Trial(database, plainPools, cachedPools, processes, queries, draw)

      await trial.compare('the start')
      const tables = Object.keys(TABLES)
      for (const table of tables) {
        await trial.write(table)
        await trial.compare(`writes to ${table}`)
      }
      // The catalog changes are divided among the kinds of cache, because each change causes all shapes to be
      // reanalyzed.
      const changes = catalogChanges(draw).filter(
        (_, index) => (index + SEED + cycle) % CACHE_KINDS.length === kindIndex,
      )
      for (const ddl of changes.flat()) {
        await trial.write(pick(draw, tables), ddl)
        await trial.compare('a change of the catalog')
      }

      expect(trial.settled.hits / trial.settled.reads).toBeGreaterThan(0.8)
      expect(trial.hitsAfterSync / trial.settled.reads).toBeGreaterThan(0.2)
      expect(processes.flatMap(({ errors }) => errors)).toEqual([])
    })
  })
})
