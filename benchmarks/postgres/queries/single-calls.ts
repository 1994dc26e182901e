/** Measures the time and round trips of a primary key query: as a cache hit, bypassing the cache, and with plain pg. */
import { TTLCache } from '@mtaio/core'
import type Pg from 'pg'
import { seededRandom, shuffled } from '../../measure/random.js'
import { spreadOf } from '../../measure/ratios.js'
import { type PostgresServer, startRedisServer, until } from '../../test-support.js'
import { createCatalogue, selectById } from './catalogue.js'
import {
  type Connections,
  onRedis,
  openPool,
  plainConnections,
  readOnlyConnections,
  scopedConnections,
} from './connections.js'
import type { CallFigures, CallName } from './results.js'

/** The number of rows that a caller reads per turn, once each. */
const ROWS = 100
const WARM_UP_ROUNDS = 15
/**
 * The fraction of calls that must hit or bypass as expected. On a busy machine, a few lookups time out, which doesn't
 * affect the median.
 */
const MIN_EXPECTED_FRACTION = 0.9

type Send = (pool: Pg.Pool, id: number) => Promise<unknown>

const [FOLLOWED, NOT_FOLLOWED] = [selectById('products', '$1'), selectById('drafts', '$1')]
const followedRow: Send = (pool, id) => pool.query(FOLLOWED, [id])
const otherRow: Send = (pool, id) => pool.query(NOT_FOLLOWED, [id])
/** An increasing `LIMIT` makes every SQL string unique, so the client has to tokenize each one. */
let limit = 0
const otherRowInText: Send = (pool, id) => pool.query(`${selectById('drafts', id)} LIMIT ${++limit}`)

export async function measureCalls(server: PostgresServer, rounds: number): Promise<Record<CallName, CallFigures>> {
  const url = await createCatalogue(server, 'single_calls', true)
  const [nearServer, onlyServer] = await Promise.all([startRedisServer(), startRedisServer()])
  const plain = plainConnections()
  const inMemory = readOnlyConnections(url, new TTLCache())
  const near = readOnlyConnections(url, onRedis(nearServer.port, true))
  const remote = readOnlyConnections(url, onRedis(onlyServer.port, false))
  const scoped = scopedConnections(url, new TTLCache())
  const scopedRow: Send = (pool, id) => scoped.cached(() => followedRow(pool, id))
  const outsideThenHit: Send = (pool, id) => otherRow(pool, id).then(() => scopedRow(pool, id))
  const plainWithParameter = new Caller(url, plain, followedRow)
  const plainInText = new Caller(url, plain, otherRowInText)
  const callers: Record<CallName, readonly [caller: Caller, baseline: Caller]> = {
    plain: [plainWithParameter, plainWithParameter],
    memory: [new Caller(url, inMemory, followedRow, 'hits'), plainWithParameter],
    near: [new Caller(url, near, followedRow, 'hits'), plainWithParameter],
    redis: [new Caller(url, remote, followedRow, 'hits'), plainWithParameter],
    bypass: [new Caller(url, inMemory, otherRow, 'bypasses'), plainWithParameter],
    plainInText: [plainInText, plainInText],
    bypassInText: [new Caller(url, inMemory, otherRowInText, 'bypasses'), plainInText],
    scoped: [new Caller(url, scoped, scopedRow, 'hits'), plainWithParameter],
    outside: [new Caller(url, scoped, followedRow), plainWithParameter],
    outsideInText: [new Caller(url, scoped, otherRowInText), plainInText],
    outsideThenHit: [new Caller(url, scoped, outsideThenHit, 'hits'), plainWithParameter],
  }
  const all = Object.values(callers).map(([caller]) => caller)
  for (const caller of all) await caller.awaitAnalysis()
  const random = seededRandom(1)
  for (let round = -WARM_UP_ROUNDS; round < rounds; round++) {
    for (const caller of shuffled(all, random)) await caller.takeTurn(round >= 0)
  }
  const figures = Object.entries(callers).map(([name, [caller, baseline]]) => [
    name,
    caller.figuresRelativeTo(baseline),
  ])
  await Promise.all(all.map((caller) => caller.pool.end()))
  await Promise.all([inMemory, near, remote, scoped].map((connections) => connections.close()))
  await Promise.all([nearServer.stop(), onlyServer.stop()])
  return Object.fromEntries(figures)
}

class Caller {
  readonly pool: Pg.Pool
  /** The median time of a call in each round, ms. */
  readonly #times: number[] = []
  #roundTrips = 0
  #asExpected = 0

  /** @param expected - the `getStats()` counter that each call should increment */
  constructor(
    url: string,
    private readonly connections: Connections,
    private readonly send: Send,
    private readonly expected?: 'hits' | 'bypasses',
  ) {
    this.pool = openPool(url, connections)
  }

  /**
   * Waits until the query has been analyzed, because until then it bypasses the cache for an unrelated reason. This
   * also uses the connection in a scope, which is the worst case for later queries outside of a scope.
   */
  async awaitAnalysis(): Promise<void> {
    const { getStats } = this.connections
    if (getStats === undefined) return
    const countDecided = (): number => getStats().hits + (getStats().reasons['drafts is not followed'] ?? 0)
    const before = countDecided()
    await until(async () => {
      await this.connections.cached(() => this.send(this.pool, 0))
      return countDecided() > before
    })
  }

  async takeTurn(isMeasured: boolean): Promise<void> {
    const [tripsBefore, expectedBefore] = [this.connections.roundTrips.readers, this.#countExpected()]
    const times: number[] = []
    for (let id = 0; id < ROWS; id++) {
      const began = performance.now()
      await this.send(this.pool, id)
      times.push(performance.now() - began)
    }
    if (!isMeasured) return
    this.#times.push(spreadOf(times)!.median)
    this.#roundTrips += this.connections.roundTrips.readers - tripsBefore
    this.#asExpected += this.#countExpected() - expectedBefore
  }

  /** @throws Error if the calls were not of the expected kind */
  figuresRelativeTo(baseline: Caller): CallFigures {
    const calls = this.#times.length * ROWS
    if (this.expected !== undefined && this.#asExpected < MIN_EXPECTED_FRACTION * calls) {
      const stats = JSON.stringify(this.connections.getStats!())
      throw new Error(`only ${this.#asExpected} of ${calls} calls were ${this.expected}: ${stats}`)
    }
    const ratio = spreadOf(this.#times.map((ms, round) => ms / baseline.#times[round]))!
    return { ms: spreadOf(this.#times)!.median, ratio, calls, roundTrips: this.#roundTrips }
  }

  #countExpected(): number {
    return this.expected === undefined ? 0 : this.connections.getStats!()[this.expected]
  }
}
