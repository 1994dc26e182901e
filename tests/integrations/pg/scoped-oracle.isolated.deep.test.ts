/**
 * Two processes read through `cachedDriver` beside racing writes and troubles, and `history.ts` judges the age of each answer.
 *
 * Each row is a counter that one writer raises, so an answer shows which commits it lacks. `oracle.isolated.deep.test.ts` has the many
 * shapes of queries. `MTAIO_SEED` decides what is drawn, but not its timing. `MTAIO_CASES` scales the cycles.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { type Cache, TTLCache } from '@mtaio/core'
import { INTERNALS, internalsOf, type SharedInternals } from '@mtaio/core/engine'
import type { QueryStats } from '@mtaio/core/pg'
import { postgresSetup } from '@mtaio/core/postgres'
import { describe, expect, it, onTestFinished } from 'vitest'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { cases } from '#kit/random-cases.js'
import { seededRandom } from '../../../packages/policies/src/testing/seeded-random.js'
import { KINDS, sharedCaches } from '../adapters/shared-cache.js'
import { type Database, HAS_POSTGRES, usePostgres } from '../postgres/database.js'
import { type Counter, History } from './history.js'
import { type Draw, pick, range } from './oracle-workload.js'
import { openScoped } from './scoped-pool.js'

const SEED = Number(process.env.MTAIO_SEED ?? 1)
const CYCLES = cases(1)
const CACHE_KINDS = KINDS.includes('Redis') ? [...KINDS, 'a near cache'] : KINDS
/**
 * In ms. On a busy machine a poll takes much of an interval, and few answers are old. The trial is then repeated with the
 * next interval, until the trials together have enough answers.
 */
const INTERVALS = [100, 250, 600, 250, 250, 600]
/** Each process has more readers than its pool has connections. */
const [READERS, CONNECTIONS] = [5, 2]
const WRITES_PER_ROUND = 4
/** A stale result lacks a commit that preceded its call. Only such results test the staleness bound. */
const ENOUGH = { hits: 500, oldAnswers: 50, olderThanHalfTheBound: 5, waitsOutside: 50 }

/** Migrations give `drafts` its triggers, and take them away. The other tables always have them. */
const TABLES = ['users', 'posts', 'plans', 'drafts']
const FOLLOWED = { users: [], posts: [], plans: [] }
/** Each table has a row for each writer. Two of them are the processes, and the last one has plain pg. */
const WRITERS = 3
const SCHEMA = `
  ${TABLES.map(
    (table) => `
      create table ${table} (name text primary key, n integer);
      insert into ${table} values ${range(WRITERS).map((writer) => `('${table} ${writer}', 0)`)};`,
  ).join('')}
  create view pages as select * from users union all select * from posts;
  create function put(target regclass, name text, n integer) returns void language plpgsql as $$
    begin execute format('update %s set n = $2 where name = $1', target) using name, n; end $$;`
const QUERIES = [
  ...TABLES.map((table) => `select * from ${table}`),
  'select * from pages',
  'select * from plans where n >= 0 and exists (select from users)',
]
const PRUNE = `update mtaio.state set pruned_below = pg_current_xact_id();
  delete from mtaio.changes where xid < pg_current_xact_id()`

type Process = ReturnType<typeof openScoped> & { readonly id: number; readonly readPool: any; readonly roomyPool: any }

/** Polls and loads reach the database by different ways, so that either can overtake the other. */
interface Network {
  readonly polls: FaultProxy
  readonly loads: FaultProxy
}

class Trial {
  /** Counts the reads outside of scopes that had to wait for a connection. */
  waitsOutside = 0
  /** Counts the SELECTs that `getStats` has to count. */
  cacheableSelects = 0
  #lastValue = 0
  #hasDraftTriggers = false
  #isPaused = false
  #syncs = false

  constructor(
    private readonly database: Database,
    private readonly processes: readonly Process[],
    private readonly network: Network,
    private readonly history: History,
    private readonly interval: number,
    private readonly draw: Draw,
  ) {}

  readonly rounds: Record<string, () => Promise<unknown>> = {
    'no trouble': () => this.#writeAll(),
    'slow polls': () => this.#writeWithDelay(this.network.polls),
    'slow loads': () => this.#writeWithDelay(this.network.loads),
    'calls of sync()': async () => {
      this.#syncs = true
      await this.#writeAll()
      this.#syncs = false
    },
    'a frozen process': async () => {
      for (const _ of range(2)) {
        await this.#writeAll(1)
        Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 2 * this.interval)
      }
      await this.#writeAll(1)
    },
    'a pause': () => this.#writeInPause(),
    'a pruned log': () => this.#writeInPause(PRUNE),
  }

  /** All readers read until the round has ended. */
  async readDuring(round: () => Promise<unknown>): Promise<void> {
    let isOver = false
    const repeat = async (read: (draw: Draw) => Promise<unknown>) => {
      const draw = this.#fork()
      while (!isOver) {
        if (!this.#isPaused) await read(draw)
        await sleep(draw(this.interval / 5))
      }
    }
    const readers = this.processes.flatMap((process) => [
      ...range(READERS).map(() => repeat((draw) => this.#request(process, draw))),
      // These wait for no connection, so they go on while slow loads and writes occupy the other pool.
      ...QUERIES.map((text) => repeat(() => this.#watch(process, text))),
    ])
    await Promise.all([...readers, round().finally(() => (isOver = true))])
  }

  /** Gives `drafts` its triggers or takes them away, and writes until the processes have had to notice that. */
  async migrate(): Promise<void> {
    await this.database.query(
      this.#hasDraftTriggers ? "select mtaio.unfollow('drafts')" : postgresSetup({ drafts: [] }),
    )
    this.#hasDraftTriggers = !this.#hasDraftTriggers
    const end = performance.now() + this.history.boundOfDdl + 2 * this.interval
    await this.#write(WRITERS - 1, 'drafts', this.draw)
    while (performance.now() < end) await this.#writeAll(1)
  }

  /** Each actor draws from a generator of its own, so that its choices do not depend on the timing. */
  #fork(): Draw {
    return seededRandom(this.draw(2 ** 31))
  }

  #watch({ id, roomyPool, cached }: Process, text: string): Promise<void> {
    this.cacheableSelects++
    return cached(() =>
      this.history.read({ process: id, way: 'in a scope', mayBeOld: true }, () => roomyPool.query(text)),
    )
  }

  async #request(process: Process, draw: Draw): Promise<void> {
    const { id, pool, readPool, cached, uncached } = process
    const text = pick(draw, QUERIES)
    const mayBeOld = (way: string, from = pool) => {
      this.cacheableSelects++
      return this.history.read({ process: id, way, mayBeOld: true }, () => from.query(text))
    }
    const current = (way: string) => this.history.read({ process: id, way, mayBeOld: false }, () => pool.query(text))
    const outside = () => {
      if (pool.waitingCount > 0) this.waitsOutside++
      return current('outside of scopes')
    }
    if (this.#syncs && draw(10) === 0) await this.history.sync(id, process.sync)
    await pick(draw, [
      () => cached(() => mayBeOld('in a scope')),
      // This scope is still open when its first read gives the connection to a caller that waits.
      () => cached(() => mayBeOld('in a scope').then(() => mayBeOld('in a scope'))),
      () => cached(() => Promise.all([mayBeOld('in a scope'), uncached(() => current('in uncached'))])),
      () => mayBeOld('by ReadClient', readPool),
      outside,
      outside,
    ])()
  }

  /** The writers leave each table alone for some polls, or no entry would get old. */
  #writeAll(count = WRITES_PER_ROUND): Promise<unknown> {
    const write = async (writer: number, draw: Draw) => {
      // A process cannot know of its own write to a table that it does not follow yet.
      const tables = writer < this.processes.length ? Object.keys(FOLLOWED) : TABLES
      for (const _ of range(count)) {
        await sleep(draw(4 * this.interval))
        await this.#write(writer, pick(draw, tables), draw)
      }
    }
    return Promise.all(range(WRITERS).map((writer) => write(writer, this.#fork())))
  }

  async #writeWithDelay(proxy: FaultProxy): Promise<void> {
    proxy.delay = this.interval / 2 + this.draw(this.interval)
    await this.#writeAll()
    proxy.delay = 0
  }

  /** Without reads there are no polls, so `sql` finds changes in the log that no process has seen. */
  async #writeInPause(sql?: string): Promise<void> {
    this.#isPaused = true
    await sleep(this.interval)
    for (const table of TABLES) await this.#write(WRITERS - 1, table, this.draw)
    if (sql !== undefined) await this.database.query(sql)
    await sleep(2 * this.interval)
    this.#isPaused = false
    await this.#writeAll(1)
  }

  async #write(writer: number, table: string, draw: Draw): Promise<void> {
    const counter: Counter = { name: `${table} ${writer}`, n: ++this.#lastValue }
    const update = `update ${table} set n = ${counter.n} where name = '${counter.name}'`
    // Such a transaction may begin before a poll and another writer's commit, and end after them.
    const slowUpdate = `${update}; select pg_sleep(${draw(this.interval) / 1000})`
    const { history } = this
    const process = this.processes[writer]
    if (process === undefined) {
      await this.database.query(pick(draw, [update, slowUpdate]))
      return history.commit(counter, { isLogged: table !== 'drafts' || this.#hasDraftTriggers })
    }
    const { id, pool, cached } = process
    const inTransaction = async () => {
      const client = await pool.connect()
      for (const text of ['begin', slowUpdate, 'commit']) await client.query(text)
      client.release()
    }
    const named = async (write: () => Promise<unknown>) => {
      await write()
      history.commit(counter, { knownTo: id })
    }
    // The text of a call hides its table from the process, but the scope must still see the write.
    const byFunction = async () => {
      await pool.query('select put($1, $2, $3)', [table, counter.name, counter.n])
      history.commit(counter)
      this.cacheableSelects += 2
      const reader = { process: id, way: 'after a write of its scope', mayBeOld: false }
      await history.read(reader, () => pool.query(`select * from ${table}`))
    }
    await pick(draw, [() => named(() => pool.query(update)), () => named(inTransaction), () => cached(byFunction)])()
  }
}

const postgres = usePostgres()
const shared = sharedCaches()

/** Returns the cache of each process. */
async function openCaches(kind: string, history: History): Promise<Cache[]> {
  if (kind === 'TTLCache') return [new TTLCache(), new TTLCache()]
  const caches = await shared.open('Redis', { nearCache: kind === 'a near cache' })
  for (const cache of caches) timeCursorWrites(cache, history)
  return caches
}

/** The follower keeps its cursor in a namespace, where it stores it with `set`, and renews it with `touch`. */
function timeCursorWrites(cache: Cache, history: History): void {
  const namespace = cache.namespace.bind(cache)
  cache.namespace = (name: string) => {
    const cursors: any = namespace(name)
    const set = cursors.set.bind(cursors)
    cursors.set = (...args: unknown[]) => history.writeCursor(() => set(...args))
    const internals = internalsOf(cursors) as SharedInternals
    const readRenewable = async (key: string, isUse: boolean) => {
      const read = await internals.updates().readRenewable(key, isUse)
      const touch = read?.touch.bind(read)
      return read && Object.assign(read, { touch: (ttl: number) => history.writeCursor(() => touch!(ttl)) })
    }
    Object.defineProperty(cursors, INTERNALS, { value: { ...internals, updates: () => ({ readRenewable }) } })
    return cursors
  }
}

async function openProxy(database: Database): Promise<[FaultProxy, url: string]> {
  const url = new URL(database.url)
  const proxy = await FaultProxy.open(Number(url.port))
  onTestFinished(() => proxy.close())
  url.port = String(proxy.port)
  return [proxy, url.href]
}

/** Runs a trial, expects no violations, and returns the counts that show how meaningful it was. */
async function runTrial(kind: string, interval: number, draw: Draw): Promise<Record<string, number>> {
  const database = await postgres.open(SCHEMA, FOLLOWED)
  const [[polls, pollsUrl], [loads, url]] = [await openProxy(database), await openProxy(database)]
  const history = new History(1.5 * interval)
  const processes = (await openCaches(kind, history)).map((cache, id): Process => {
    const options = { cache, connectionString: pollsUrl, interval: `${interval}ms`, ttl: '1h' } as const
    const scoped = openScoped({ url }, { options, pool: { max: CONNECTIONS } })
    const readPool = scoped.openPool({ Client: scoped.ReadClient })
    return { ...scoped, id, readPool, roomyPool: scoped.openPool({ max: QUERIES.length }) }
  })
  const sumOf = (count: (stats: QueryStats) => number) =>
    processes.reduce((sum, each) => sum + count(each.getStats()), 0)
  const countSelects = () => sumOf(({ hits, misses, bypasses }) => hits + misses + bypasses)
  await Promise.all(processes.map(({ warm }) => warm(QUERIES[0]!)))
  const selectsBefore = countSelects()

  const trial = new Trial(database, processes, { polls, loads }, history, interval, draw)
  const rounds = Object.entries(trial.rounds)
  const order: typeof rounds = [['a table gains triggers', () => trial.migrate()]]
  for (const round of rounds) order.splice(draw(order.length + 1), 0, round)
  order.push(['a table loses its triggers', () => trial.migrate()])
  for (const [name, round] of order) {
    history.round = name
    await trial.readDuring(round)
  }
  await Promise.all(processes.map(({ close }) => close()))

  expect.soft(history.faults().slice(0, 10), `seed ${SEED}`).toEqual([])
  expect(countSelects() - selectsBefore, 'the SELECTs that went the way of the cache').toBe(trial.cacheableSelects)
  expect(processes.flatMap(({ errors }) => errors)).toEqual([])
  return { hits: sumOf(({ hits }) => hits), waitsOutside: trial.waitsOutside, ...history.countOldAnswers() }
}

describe.runIf(HAS_POSTGRES)('cachedDriver under racing writes and failures', () => {
  const runs = CACHE_KINDS.flatMap((kind) => range(CYCLES).map((cycle) => [kind, cycle] as const))
  it.each(runs)('hits are at most 1.5 poll intervals stale and other reads fresh (%s, run %i)', async (kind, cycle) => {
    const draw = seededRandom(SEED * 1_000_003 + cycle * 100 + CACHE_KINDS.indexOf(kind))
    let shortfalls = Object.entries(ENOUGH)
    for (const interval of INTERVALS) {
      const counts = await runTrial(kind, interval, draw)
      shortfalls = shortfalls.flatMap(([name, needed]): typeof shortfalls =>
        counts[name]! < needed ? [[name, needed - counts[name]!]] : [],
      )
      if (shortfalls.length === 0) break
    }
    expect(shortfalls).toEqual([])
  })
})
