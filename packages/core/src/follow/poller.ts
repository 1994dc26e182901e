/**
 * Decides when to poll, and knows the lag.
 *
 * While the lag is above `maxLag`, this process treats the followed entries as stale. It removes nothing, and goes on storing loads:
 * the poll that catches up invalidates exactly what has changed meanwhile, and the other entries are served again.
 *
 * Of the processes that share a cache, the one that stored the cursor last goes on polling. The others only read the cursor, and take
 * over when it has not moved for two intervals. Two that poll at once repeat work and do no harm, so there is no lock.
 */
import { CacheClosedError, CacheError } from '@mtaio/exceptions'
import { runDetached } from '#runtime'
import { type CancelTimer, setBackgroundTimer, systemClock, withTimeout } from '../async/clock.js'
import { FOREVER } from '../input/duration.js'
import { isError } from '../input/realms.js'
import { describeCache } from '../interop/description.js'
import { type Guarded, type GuardHandle, register } from './guard.js'
import type { Invalidator, InvalidatorDependencies } from './invalidator.js'
import type { LoadLimit } from './load-limit.js'
import { Pruner } from './pruner.js'
import type { Dialect } from './source.js'

/** Counters since the start, and the lag. */
export interface FollowerStats {
  /** Seconds. All that was committed longer ago has been invalidated. `Infinity` before the first poll has succeeded. */
  readonly lag: number
  /** Polls by this process. It makes none while another process polls for a shared cache. */
  readonly polls: number
  /** Tags that this process has invalidated. */
  readonly invalidations: number
  /** How often the follower has lost its place in the log, and invalidated all followed entries. */
  readonly resets: number
}

/** The options `interval` and `maxLag`, in ms. */
export interface Timing {
  readonly interval: number
  readonly maxLag: number
}

/** How often a background poll checks the catalog for changed tables, ms. The check costs more than the poll itself. */
const CATALOG_INTERVAL = 1000
/** A `sync` that has waited this long checks whether the cache answers, ms. Most calls end sooner, and cost no extra read. */
const SYNC_PROBE_DELAY = 100
const PRUNE_INTERVAL = 10_000
/**
 * If no process has polled for 6 × `maxLag`, the followed entries of a shared cache are expired for all processes. That
 * protects processes which use the cache without a follower, and so cannot know of the lag. The factor is large enough
 * that a brief overload expires nothing.
 */
const SHARED_EXPIRY_LAGS = 6

export class Poller implements Guarded {
  isClosed = false
  /** All that was committed before this time has been invalidated. */
  #currentAsOf = -FOREVER
  /** When the followed entries of a shared cache are expired, if the lag lasts until then. */
  #sharedExpiryAt = FOREVER
  #catalogDueAt = 0
  readonly #pruner: Pruner
  /**
   * The error of the latest failed poll at the start or on the timer, until a poll succeeds. A `sync()` of the
   * application only rejects, and does not set this.
   */
  #failure: unknown
  /** Whether the followed entries count as stale. */
  #isLagging = false
  /** Resolves when the last queued task has ended, and never rejects. Tasks run one after another. */
  #queue: Promise<unknown> = Promise.resolve()
  /** The step of `sync` that has not begun yet. Later callers share it. */
  #nextSync: Promise<void> | undefined
  #isPolling = false
  #isReadingCursor = false
  #cancelTick: CancelTimer | undefined
  #guard: GuardHandle | undefined

  constructor(
    private readonly invalidator: Invalidator,
    private readonly dependencies: InvalidatorDependencies,
    private readonly timing: Timing,
    readonly loadLimit: LoadLimit,
  ) {
    const { source, namespace } = dependencies
    this.#pruner = new Pruner(source, PRUNE_INTERVAL, (error) => this.isClosed || namespace.reportError(error))
  }

  /** Resolves after the first poll. If that fails, the failure is reported and followed entries count as stale. */
  async start(): Promise<void> {
    await this.sync().catch((error: unknown) => this.#failed(error))
    const { namespace, tables } = this.dependencies
    this.#guard = register(
      namespace,
      tables.map(({ name }) => name),
      this,
    )
    this.checkLag()
    this.#cancelTick = setBackgroundTimer(this.#tick, this.timing.interval)
  }

  sync(): Promise<void> {
    this.#nextSync ??= this.#enqueue(async () => {
      this.#nextSync = undefined
      await this.#step(true)
      await this.dependencies.cursors.catchUp()
    })
    // Unlike the timed polls, a caller who waits keeps the process alive.
    return withTimeout(systemClock, this.#unlessCacheFails(this.#nextSync), FOREVER, () => undefined)
  }

  get dialect(): Dialect {
    return this.dependencies.dialect
  }

  isRecorded(table: string): boolean {
    return this.invalidator.catalog.get(table)?.problem === undefined
  }

  /**
   * Tells the guard when the lag has crossed `maxLag`, and reports the start of such a lag. The guard calls this before
   * each lookup that may load, because a process that was blocked or frozen may get a request before its timers run.
   */
  checkLag(): void {
    const isLagging = this.excessLag() > 0
    if (isLagging === this.#isLagging || this.#guard === undefined || this.isClosed) return
    this.#isLagging = isLagging
    this.#guard.setLagging(isLagging)
    this.#sharedExpiryAt = isLagging && this.dependencies.cursors.isShared ? this.#nextSharedExpiry() : FOREVER
    if (isLagging) runDetached(() => this.dependencies.namespace.reportError(this.#lagError()))
  }

  excessLag(): number {
    return this.#lag() - this.timing.maxLag
  }

  stats(): FollowerStats {
    return Object.freeze({ lag: this.#lag() / 1000, ...this.invalidator.counts })
  }

  /** Stops polling, and waits for the step under way. */
  async close(): Promise<void> {
    if (!this.isClosed) {
      this.isClosed = true
      this.#cancelTick?.()
      this.#guard?.unregister()
      this.loadLimit.lift()
      // End the lag only after `invalidator.close()` has removed a local cache's entries. The step under way may hang,
      // and entries that count as stale must stay so until then.
      void this.#enqueue(() => this.invalidator.close().finally(() => this.#guard?.setLagging(false)))
    }
    await withTimeout(systemClock, this.#queue, FOREVER, () => undefined)
  }

  /** Runs once per interval, even while a poll hangs. */
  readonly #tick = (): void => {
    if (describeCache(this.dependencies.cache)?.isClosed) return void this.close()
    this.#cancelTick = setBackgroundTimer(this.#tick, this.timing.interval)
    this.checkLag()
    if (systemClock.now() >= this.#sharedExpiryAt) this.#expireShared()
    if (this.#isPolling) return this.#readCursorMeanwhile()
    this.#isPolling = true
    this.#enqueue(() => this.#poll())
      .catch((error: unknown) => this.#failed(error))
      .finally(() => {
        this.#isPolling = false
      })
  }

  /** Does the work of one tick: runs a step, unless another process is polling for the shared cache. */
  async #poll(): Promise<void> {
    const began = systemClock.now()
    if (await this.#isPolledByOther()) return this.loadLimit.endPoll()
    await this.#step(began >= this.#catalogDueAt, true)
    // If the lag is still too high, the answer came late. Poll again at once, because stale entries cause loads.
    if (this.#isLagging) await this.#step(false)
    this.#pruner.pruneIfDue()
  }

  /**
   * Reads the shared cursor, and lowers the lag by the progress that another process has made. Returns whether that
   * process is still polling.
   */
  async #isPolledByOther(): Promise<boolean> {
    const began = systemClock.now()
    const cursor = await this.invalidator.cursorOfOther()
    if (cursor === undefined) return false
    this.#advanceTo(began - cursor.age - cursor.took)
    const isPolling = cursor.age < 2 * this.timing.interval
    if (isPolling) this.#failure = undefined
    return isPolling
  }

  /**
   * Reads the shared cursor while this process's poll is still running. If that poll hangs, another process takes over,
   * and its progress keeps this process from lagging.
   */
  #readCursorMeanwhile(): void {
    if (this.#isReadingCursor) return
    this.#isReadingCursor = true
    this.#isPolledByOther()
      // If the cache is down, the regular poll fails too, and reports the error.
      .catch(() => undefined)
      .finally(() => {
        this.#isReadingCursor = false
      })
  }

  /**
   * Waits for the step of `sync`, but rejects if a probing read of the cache fails meanwhile. If the cache hangs, the
   * caller would otherwise wait for two timeouts: first in the step under way, and then in the caller's own step.
   */
  #unlessCacheFails(step: Promise<void>): Promise<void> {
    return new Promise((resolve, reject) => {
      const cancelProbe = setBackgroundTimer(() => this.invalidator.cursorOfOther().catch(reject), SYNC_PROBE_DELAY)
      step.finally(cancelProbe).then(resolve, reject)
    })
  }

  /**
   * Runs `Invalidator.step`, which explains the parameters. If it succeeds, the lag counts from the start of the step.
   */
  async #step(comparesCatalog: boolean, hasReadCursor = false): Promise<void> {
    const began = systemClock.now()
    try {
      await this.invalidator.step(comparesCatalog, hasReadCursor)
      if (comparesCatalog) this.#catalogDueAt = began + CATALOG_INTERVAL
      this.#failure = undefined
      this.#advanceTo(began)
    } finally {
      this.loadLimit.endPoll()
    }
  }

  /** Expires the followed entries for all processes. This is repeated while the lag lasts, because loads go on storing entries. */
  #expireShared(): void {
    this.#sharedExpiryAt = this.#nextSharedExpiry()
    // A failure is ignored: an unreachable cache serves no entries, and once it is back, the cursor says what to
    // invalidate.
    this.invalidator.expireUnpolled(SHARED_EXPIRY_LAGS * this.timing.maxLag).catch(() => undefined)
  }

  #nextSharedExpiry(): number {
    return systemClock.now() + SHARED_EXPIRY_LAGS * this.timing.maxLag
  }

  #lagError(): CacheError {
    const why = isError(this.#failure) ? `: ${this.#failure.message}` : ''
    const text = `no poll has succeeded within maxLag (${this.timing.maxLag} ms), so followed entries count as stale`
    return new CacheError(text + why, { code: this.dialect.lagCode, cause: this.#failure })
  }

  #advanceTo(asOf: number): void {
    this.#currentAsOf = Math.max(this.#currentAsOf, asOf)
    if (this.#isLagging) this.checkLag()
  }

  /**
   * Records a failed poll, and reports the first of consecutive failures. A refusal by the server is also reported if
   * it follows an outage, because only the refusal's error says what to correct.
   */
  #failed(error: unknown): void {
    if (this.isClosed || error instanceof CacheClosedError) return
    const isNewRefusal = this.dialect.isRefusal?.(error) && !this.dialect.isRefusal(this.#failure)
    if (this.#failure === undefined || isNewRefusal) this.dependencies.namespace.reportError(error)
    this.#failure = error
  }

  #lag(): number {
    return systemClock.now() - this.#currentAsOf
  }

  /**
   * Runs `work` after all queued tasks, outside the caller's `AsyncLocalStorage` context. Inside `aroundTransaction`,
   * invalidations would wait for the transaction, and an ORM might run the poll in that transaction.
   */
  #enqueue(work: () => Promise<void>): Promise<void> {
    const done = runDetached(() => this.#queue.then(work))
    this.#queue = done.catch(() => undefined)
    return done
  }
}
