/**
 * Decides when to poll, knows the lag, and keeps followed entries from being served while that is above `maxLag`.
 *
 * Of the processes that share a cache, the one that stored the cursor last goes on polling. The others only read the cursor, and take
 * over when it has not moved for two intervals. Two that poll at once repeat work and do no harm, so there is no lock.
 */
import { CacheClosedError, CacheError } from '@mtaio/exceptions'
import { runDetached } from '#runtime'
import type { Cache } from '../cache.js'
import { type CancelTimer, setBackgroundTimer, systemClock, withTimeout } from '../clock.js'
import { FOREVER } from '../duration.js'
import { type Guarded, register } from './guard.js'
import type { Invalidator, InvalidatorDependencies } from './invalidator.js'
import { changedTags } from './tags.js'

/** Counters since `followPostgres`, and the lag. */
export interface PostgresStats {
  /** Seconds. All that was committed longer ago has been invalidated. `Infinity` before the first poll has succeeded. */
  readonly lag: number
  /** Polls by this process. It makes none while another process polls for a shared cache. */
  readonly polls: number
  /** Tags that this process has invalidated. */
  readonly invalidations: number
  /** How often it had lost its place in the log, and invalidated all followed entries. */
  readonly resets: number
}

/** In ms. */
export interface Timing {
  readonly interval: number
  readonly maxLag: number
}

/** How often a timed poll compares the catalog, ms. That costs more than the poll itself. */
const CATALOG_INTERVAL = 1000
const PRUNE_INTERVAL = 10_000
const PRUNE_ROWS = 10_000

export class Poller implements Guarded {
  isClosed = false
  /** All that was committed before this time has been invalidated. */
  #currentAsOf = -FOREVER
  #expiredAt = -FOREVER
  #catalogDueAt = 0
  #pruneDueAt = 0
  /** Why the latest poll has failed, if it has. */
  #failure: unknown
  #isLagReported = false
  /** Steps run one after another. This is the end of the last one, and never rejects. */
  #queue: Promise<unknown> = Promise.resolve()
  /** The step of `sync` that has not begun yet. Later callers share it. */
  #nextSync: Promise<void> | undefined
  #isPolling = false
  #cancelTick: CancelTimer | undefined
  #unregister: (() => void) | undefined

  constructor(
    private readonly invalidator: Invalidator,
    private readonly dependencies: InvalidatorDependencies,
    private readonly timing: Timing,
  ) {}

  /** Resolves after the first poll. If that fails, the failure is reported and followed entries are expired. */
  async start(): Promise<void> {
    await this.sync().catch((error: unknown) => this.#failed(error))
    const { namespace, tables } = this.dependencies
    this.#unregister = register(
      namespace,
      tables.map(({ name }) => name),
      this,
    )
    runDetached(() => this.#protect())
    this.#cancelTick = setBackgroundTimer(this.#tick, this.timing.interval)
  }

  sync(): Promise<void> {
    this.#nextSync ??= this.#enqueue(async () => {
      this.#nextSync = undefined
      await this.#step(true)
      await this.dependencies.cursors.catchUp()
    })
    // Unlike the timed polls, a caller who waits keeps the process alive.
    return withTimeout(systemClock, this.#nextSync, FOREVER, () => undefined)
  }

  isCurrent(table: string): boolean {
    return !this.#isLagging() && this.invalidator.catalog.get(table)?.problem === undefined
  }

  /** A process that was blocked or frozen may get a request before its timers run. */
  checkLag(): void {
    if (!this.#isLagReported && this.#isLagging()) runDetached(() => this.#protect())
  }

  stats(): PostgresStats {
    return Object.freeze({ lag: this.#lag() / 1000, ...this.invalidator.counts })
  }

  /** Stops polling, and waits for the step under way. */
  async close(): Promise<void> {
    if (!this.isClosed) {
      this.isClosed = true
      this.#cancelTick?.()
      this.#unregister?.()
      void this.#enqueue(() => this.invalidator.close())
    }
    await withTimeout(systemClock, this.#queue, FOREVER, () => undefined)
  }

  /** Also runs while a poll hangs. */
  readonly #tick = (): void => {
    if (isClosed(this.dependencies.cache)) return void this.close()
    this.#cancelTick = setBackgroundTimer(this.#tick, this.timing.interval)
    this.#protect()
    if (this.#isPolling) return
    this.#isPolling = true
    this.#enqueue(() => this.#poll())
      .catch((error: unknown) => this.#failed(error))
      .finally(() => {
        this.#isPolling = false
      })
  }

  async #poll(): Promise<void> {
    const began = systemClock.now()
    const lag = await this.invalidator.lagOfOther(2 * this.timing.interval)
    if (lag !== undefined) return this.#succeeded(began - lag)
    await this.#step(began >= this.#catalogDueAt)
    if (began >= this.#pruneDueAt) void this.#prune()
  }

  async #step(comparesCatalog: boolean): Promise<void> {
    const began = systemClock.now()
    await this.invalidator.step(comparesCatalog)
    if (comparesCatalog) this.#catalogDueAt = began + CATALOG_INTERVAL
    this.#succeeded(began)
  }

  /** Runs beside the polls, which must not wait for it. Never rejects. */
  async #prune(): Promise<void> {
    const { queries, namespace } = this.dependencies
    this.#pruneDueAt = systemClock.now() + PRUNE_INTERVAL
    try {
      if ((await queries.prune(PRUNE_ROWS)) >= PRUNE_ROWS) this.#pruneDueAt = 0
    } catch (error) {
      if (!this.isClosed) namespace.reportError(error)
    }
  }

  /** Expires the followed entries while the lag is too long. Loads store no more of them, but `set` does, so this is repeated after each `maxLag`. */
  #protect(): void {
    const { dependencies, timing } = this
    const isLagging = this.#isLagging()
    const hasBegunToLag = isLagging && !this.#isLagReported
    this.#isLagReported = isLagging
    if (hasBegunToLag || (isLagging && systemClock.now() >= this.#expiredAt + timing.maxLag)) {
      this.#expiredAt = systemClock.now()
      const tags = dependencies.tables.flatMap(({ name }) => changedTags(name, null))
      // A shared cache that cannot be reached drops its near copies at once, and queues the rest.
      dependencies.cache.expireByTag(tags).catch(() => undefined)
    }
    if (hasBegunToLag) dependencies.namespace.reportError(this.#lagError())
  }

  #lagError(): CacheError {
    const why = this.#failure instanceof Error ? `: ${this.#failure.message}` : ''
    const text = `no poll has succeeded within maxLag (${this.timing.maxLag} ms), so followed entries count as expired`
    return new CacheError(text + why, { code: 'POSTGRES_LAG', cause: this.#failure })
  }

  #succeeded(asOf: number): void {
    this.#currentAsOf = Math.max(this.#currentAsOf, asOf)
    this.#failure = undefined
    this.#isLagReported &&= this.#isLagging()
  }

  /** Reports the first of a run of failures. */
  #failed(error: unknown): void {
    if (this.isClosed || error instanceof CacheClosedError) return
    if (this.#failure === undefined) this.dependencies.namespace.reportError(error)
    this.#failure = error
  }

  #isLagging(): boolean {
    return this.#lag() > this.timing.maxLag
  }

  #lag(): number {
    return systemClock.now() - this.#currentAsOf
  }

  /** Leaves the caller's `AsyncLocalStorage`: inside `aroundTransaction`, invalidations would wait, and an ORM may use its transaction. */
  #enqueue(work: () => Promise<void>): Promise<void> {
    const done = runDetached(() => this.#queue.then(work))
    this.#queue = done.catch(() => undefined)
    return done
  }
}

function isClosed(cache: Cache): boolean {
  try {
    cache.getStats()
    return false
  } catch (error) {
    return error instanceof CacheClosedError
  }
}
