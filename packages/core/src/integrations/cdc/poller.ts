/**
 * Schedules polls and tracks the lag, which is how far the cache may be behind the database.
 *
 * While the lag exceeds `maxLag`, this process treats entries from the followed tables as stale. It doesn't delete
 * them, and it keeps caching loaded values. The poll that catches up invalidates only the entries that changed in the
 * meantime, and the rest are served again.
 *
 * When processes share a cache, the last one to store the cursor keeps polling. The others only read the cursor, and
 * take over if it hasn't been updated for two intervals. Concurrent polls are safe, but they would use up a stalled
 * database's connections, so processes take over one at a time until the lag approaches `maxLag`.
 */

import { CacheClosedError, CacheError } from '@mtaio/exceptions'
import { runDetached } from '#runtime'
import { type CancelTimer, setBackgroundTimer, systemClock } from '../../async/clock.js'
import { FOREVER } from '../../input/duration.js'
import { isError } from '../../input/realms.js'
import { internalsOf } from '../../interop/internals.js'
import { lagOf } from './cursor.js'
import { type Guarded, type GuardHandle, register } from './guard.js'
import type { Invalidator, InvalidatorDependencies, StepOptions } from './invalidator.js'
import type { LoadLimit } from './load-limit.js'
import { Pruner } from './pruner.js'
import type { Dialect } from './source.js'
import { keepingAlive } from './waiting.js'

/** A follower's current lag, and its counters since it started. */
export interface FollowerStats {
  /**
   * How far the cache may be behind the database, in seconds. Entries affected by older commits have been invalidated.
   * It's `Infinity` until the first poll succeeds.
   */
  readonly lag: number
  /**
   * The number of polls run by this process. With a shared cache, background polls are skipped while another process is
   * polling.
   */
  readonly polls: number
  /** The number of tags that this process has invalidated. */
  readonly invalidations: number
  /**
   * The number of times the follower had no usable position in the change log, and so invalidated all entries tagged
   * with its tables.
   */
  readonly resets: number
}

/** The `interval` and `maxLag` options, in milliseconds. */
export interface Timing {
  readonly interval: number
  readonly maxLag: number
}

/** How often background polls check for schema changes, in milliseconds. The check costs more than the poll itself. */
const CATALOG_INTERVAL = 1000
/**
 * How long `sync` waits before checking that the cache is responding, in milliseconds. Most calls finish sooner and
 * avoid the extra read.
 */
const SYNC_PROBE_DELAY = 100
const PRUNE_INTERVAL = 10_000
/** Another process takes over once the shared cursor is this many intervals old. */
const OVERDUE_INTERVALS = 2
/**
 * If no process has polled for this many times `maxLag`, entries tagged with the followed tables are expired in the
 * shared cache itself. This protects processes that have no follower and so can't detect the lag. The factor is large
 * enough that a brief overload doesn't expire anything.
 */
const SHARED_EXPIRY_LAGS = 6

export class Poller implements Guarded {
  isClosed = false
  /** The entries affected by all commits before this time have been invalidated. */
  #currentAsOf = -FOREVER
  /** When to expire the followed tables' entries in a shared cache, if the follower is still lagging by then. */
  #sharedExpiryAt = FOREVER
  #catalogDueAt = 0
  readonly #pruner: Pruner
  /**
   * The error from the latest failed startup or background poll, cleared when a poll succeeds. If the application's own
   * `sync()` call fails, it rejects without setting this field.
   */
  #failure: unknown
  /** Whether the lag exceeds `maxLag`, so that entries from the followed tables are treated as stale. */
  #isLagging = false
  /** Resolves when the last queued task has ended, and never rejects. Tasks run one after another. */
  #queue: Promise<unknown> = Promise.resolve()
  /**
   * The queued `sync` poll that hasn't started yet. Later callers can share it, because it will see their commits too.
   */
  #nextSync: Promise<void> | undefined
  #isPolling = false
  #isReadingCursor = false
  /** The period that this process last tried to claim, while the shared cursor is overdue. */
  #triedPeriod: number | undefined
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

  /**
   * Starts polling, and resolves after the first poll. If that poll fails, the error is reported and entries tagged
   * with the followed tables are treated as stale.
   */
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
      await this.#step({ comparesCatalog: true, isSync: true })
      await this.dependencies.cursors.catchUp()
    })
    return keepingAlive(this.#unlessCacheFails(this.#nextSync))
  }

  get dialect(): Dialect {
    return this.dependencies.dialect
  }

  isRecorded(table: string): boolean {
    return this.invalidator.catalog.get(table)?.problem === undefined
  }

  /**
   * Starts or stops treating the followed tables' entries as stale when the lag crosses `maxLag`, and reports an error
   * when it starts. This also runs before every lookup that may load, because a process that was blocked or frozen can
   * receive a request before its timers fire.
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

  /** Stops polling and waits for any in-flight poll to finish. */
  async close(): Promise<void> {
    if (!this.isClosed) {
      this.isClosed = true
      this.#cancelTick?.()
      this.#guard?.unregister()
      this.loadLimit.lift()
      // Clear the lagging flag only after `invalidator.close()` has deleted a local cache's entries. An in-flight poll
      // may hang, and stale entries must not be served as fresh in the meantime.
      void this.#enqueue(() => this.invalidator.close().finally(() => this.#guard?.setLagging(false)))
    }
    await keepingAlive(this.#queue)
  }

  /** Runs once per interval, even while a poll hangs. */
  readonly #tick = (): void => {
    if (internalsOf(this.dependencies.cache).isClosed) return void this.close()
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

  /** Runs one background poll, unless another process is already polling for the shared cache. */
  async #poll(): Promise<void> {
    const began = systemClock.now()
    if (!(await this.#shouldPoll())) return this.loadLimit.endPoll()
    await this.#step({ comparesCatalog: began >= this.#catalogDueAt, hasReadCursor: true })
    // If the lag is still too high, the response was slow. Poll again immediately, because stale entries cause extra
    // loads.
    if (this.#isLagging) await this.#step({ comparesCatalog: false })
    this.#pruner.pruneIfDue()
  }

  /**
   * Reads the shared cursor, and lowers the lag by the progress that another process has made. Returns the cursor's
   * age, or `undefined` if there's no usable cursor from another process.
   */
  async #readCursorOfOther(): Promise<number | undefined> {
    const began = systemClock.now()
    const cursor = await this.invalidator.cursorOfOther()
    if (cursor === undefined) return undefined
    this.#advanceTo(began - lagOf(cursor))
    if (cursor.age < OVERDUE_INTERVALS * this.timing.interval) this.#failure = undefined
    return cursor.age
  }

  /** Returns `false` if another process is polling, or has just claimed an overdue poll. */
  async #shouldPoll(): Promise<boolean> {
    const age = await this.#readCursorOfOther()
    const overdueAfter = OVERDUE_INTERVALS * this.timing.interval
    if (age === undefined || age < overdueAfter) {
      this.#triedPeriod = undefined
      return age === undefined
    }
    const timeLeft = -this.excessLag()
    // Skip the claim if waiting for its holder could exceed `maxLag`. A process whose polls fail skips it too, so that
    // it can't keep a healthy one from taking over.
    if (timeLeft < overdueAfter || this.#failure !== undefined) return true
    // One more process takes over each time the age doubles, which makes five within the default `maxLag`.
    const period = overdueAfter * 2 ** Math.floor(Math.log2(age / overdueAfter))
    if (period === this.#triedPeriod) return false
    this.#triedPeriod = period
    return this.#claim(period, timeLeft / 2)
  }

  /** Claims an overdue poll. A claim only saves work, so it counts as granted if it fails or times out. */
  #claim(period: number, timeout: number): Promise<boolean> {
    return new Promise((resolve) => {
      const cancelTimeout = setBackgroundTimer(() => resolve(true), timeout)
      this.invalidator
        .claimPoll(period)
        .finally(cancelTimeout)
        .then(resolve, () => resolve(true))
    })
  }

  /**
   * Reads the shared cursor while this process's poll is still running. If that poll hangs, another process takes over,
   * and its progress keeps this process from lagging.
   */
  #readCursorMeanwhile(): void {
    if (this.#isReadingCursor) return
    this.#isReadingCursor = true
    this.#readCursorOfOther()
      // If the cache is down, the regular poll fails too, and reports the error.
      .catch(() => undefined)
      .finally(() => {
        this.#isReadingCursor = false
      })
  }

  /**
   * Waits for a `sync` poll, but rejects early if a test read from the cache fails. Otherwise, an unresponsive cache
   * would make the caller wait for two timeouts: one for the in-flight poll, and one for its own.
   */
  #unlessCacheFails(step: Promise<void>): Promise<void> {
    return new Promise((resolve, reject) => {
      const cancelProbe = setBackgroundTimer(() => this.invalidator.cursorOfOther().catch(reject), SYNC_PROBE_DELAY)
      step.finally(cancelProbe).then(resolve, reject)
    })
  }

  /**
   * Polls and invalidates once (see `Invalidator.step`). On success, the cache is up to date as of the start of this
   * call.
   */
  async #step(options: StepOptions): Promise<void> {
    const began = systemClock.now()
    try {
      await this.invalidator.step(options)
      if (options.comparesCatalog) this.#catalogDueAt = began + CATALOG_INTERVAL
      this.#failure = undefined
      this.#advanceTo(began)
    } finally {
      this.loadLimit.endPoll()
    }
  }

  /**
   * Expires the shared entries that depend on followed tables, except for tables that another process has polled
   * recently. This repeats for as long as polling is behind the database, because loads keep caching new entries.
   */
  #expireShared(): void {
    const { maxLag } = this.timing
    const limit = SHARED_EXPIRY_LAGS * maxLag
    // Slow polls still invalidate entries, so they only have to stay within the same bound.
    if (this.excessLag() < limit) return
    const next = this.#nextSharedExpiry()
    this.#sharedExpiryAt = next
    this.invalidator.expireUnpolled(limit).then(
      (lagOfOthers) => {
        // The other processes may have stopped polling too, so check again when their lag would reach the bound.
        this.#sharedExpiryAt = Math.min(this.#sharedExpiryAt, next + maxLag - lagOfOthers)
      },
      // It's safe to ignore a failure: an unreachable cache can't serve entries, and once it recovers, invalidation
      // resumes from the stored cursor.
      () => undefined,
    )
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
   * Records a failed poll, and reports only the first in a series of failures. If the server rejects the follower after
   * an outage, that's reported too, because only that error explains what to fix.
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
