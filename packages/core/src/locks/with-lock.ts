/** `withLock`: one call from its first attempt to the release. `lock.ts` stores the lock, and `renewal.ts` keeps it. */
import { CacheConfigError, CacheLockError } from '@mtaio/exceptions'
import type { Cache, Duration } from '../cache.js'
import { checkKey, checkOptions, isPromise, neededFunction, type OptionChecks, valid } from '../checks.js'
import { type Clock, onAbort, systemClock, withTimeout } from '../clock.js'
import { FOREVER, parseDurationOrZero } from '../duration.js'
import { findNamespace } from '../freshness/namespaces.js'
import type { CacheNamespace, LoadTarget } from '../loading/target.js'
import type { LocalEntries } from '../local/local-entries.js'
import type { MaybePromise } from '../maybe-promise.js'
import { openOriginals } from '../originals.js'
import { LocalLock, type Lock, SharedLock } from './lock.js'
import { Renewal, validUntil } from './renewal.js'
import { Waiter, wakeNext } from './waiter.js'

export interface LockOptions {
  /**
   * How long a holder that has died blocks the others. The lock is renewed while the function runs, so this does not limit the
   * function.
   *
   * @defaultValue 30
   */
  ttl?: Duration | undefined
  /**
   * How long the call waits for other holders before it rejects with the code `LOCKED`. With 0 it tries once.
   *
   * @defaultValue 10
   */
  timeout?: Duration | undefined
  /** Ends the wait with the signal's reason. Once the function runs, it aborts the function's `signal`. */
  signal?: AbortSignal | undefined
}

/** What the function of `withLock` receives. */
export interface LockContext {
  /** Aborts with a `CacheLockError` of the code `LOCK_LOST` if the lock was removed or not renewed in time, and with the caller's signal. */
  readonly signal: AbortSignal
}

/** Times in ms. */
interface CheckedLockOptions extends Record<keyof LockOptions, unknown> {
  readonly ttl: number
  readonly timeout: number
  readonly signal: AbortSignal | undefined
}

const DEFAULTS: CheckedLockOptions = { ttl: 30_000, timeout: 10_000, signal: undefined }
const CHECKS: OptionChecks<CheckedLockOptions> = {
  ttl(value: Duration, name: string): number {
    const ms = parseDurationOrZero(value, name)
    valid(ms > 0 && ms < FOREVER, name, "a finite time above 0, such as '30s'", value)
    return ms
  },
  timeout: (value: Duration, name: string) => parseDurationOrZero(value, name, true),
  signal: (value: AbortSignal, name: string) =>
    valid(typeof value?.addEventListener === 'function', name, 'an AbortSignal', value),
}

/**
 * Runs a function while it holds the lock `key`, and returns its result or throws its error. One caller holds a lock at a time,
 * among all clients of the cache. The lock is not reentrant, and is apart from the entry with the same key.
 *
 * A lock can be lost while the function runs, which aborts the function's `signal`. So it avoids double work, and does not replace
 * the constraints of a database. A failure to free the lock is an `'error'` event.
 *
 * @throws CacheLockError with the code `LOCKED` after `timeout`, or the error of a cache that fails. The function has then not run
 * @example
 * const report = await withLock(cache, 'report:7', ({ signal }) => build(signal), { ttl: '30s', timeout: '10s' })
 */
export async function withLock<R>(
  cache: Cache,
  key: string,
  work: (context: LockContext) => R,
  options: LockOptions = {},
): Promise<Awaited<R>> {
  valid(typeof cache?.namespace === 'function', 'the first argument of withLock', 'a cache', cache)
  checkKey(key)
  neededFunction(work, 'the third argument of withLock')
  const checked = checkOptions(options, DEFAULTS, CHECKS, 'withLock')
  const target: Partial<LoadTarget<unknown>> | undefined = findNamespace(cache)
  if (target?.isDisabled) {
    throw new CacheConfigError('a cache with enabled: false holds no locks: give withLock a cache that is enabled')
  }
  return await new LockCall(cache, key, checked).run(work)
}

class LockCall {
  readonly #locks: Cache<string>
  /** `undefined` for a cache of the user's own. */
  readonly #namespace: CacheNamespace<unknown> | undefined
  readonly #clock: Required<Clock>
  readonly #lock: Lock
  /** The latest attempt to acquire the lock. */
  #attempt: MaybePromise<boolean> = false

  constructor(
    private readonly cache: Cache,
    private readonly key: string,
    private readonly options: CheckedLockOptions,
  ) {
    this.#locks = openOriginals<string>(cache, 'lock')
    const namespace = findNamespace(this.#locks)
    this.#namespace = namespace
    this.#clock = namespace?.clock ?? systemClock
    this.#lock = namespace?.view
      ? new LocalLock(namespace.view as LocalEntries<unknown>, key, options.ttl)
      : new SharedLock(this.#locks, key, options.ttl)
  }

  async run<R>(work: (context: LockContext) => R): Promise<Awaited<R>> {
    const acquiredAt = await this.#acquire()
    const { signal } = this.options
    const controller = new AbortController()
    const renewal = new Renewal(this.#lock, this.#clock, acquiredAt, (error) => controller.abort(error))
    const stopListening = signal && onAbort(signal, () => controller.abort(signal.reason))
    try {
      signal?.throwIfAborted()
      return await work({ signal: controller.signal })
    } finally {
      stopListening?.()
      renewal.stop()
      await this.#release().catch((error: unknown) => this.#namespace?.reportError(error))
    }
  }

  /** Returns when the successful attempt began. */
  async #acquire(): Promise<number> {
    const { timeout, signal } = this.options
    const clock = this.#clock
    const deadline = clock.now() + timeout
    const waiter = new Waiter(this.#namespace ?? this.cache, this.key, clock)
    try {
      if (timeout > 0 && !waiter.mayPoll()) await waiter.pause(timeout, signal)
      for (;;) {
        const sentAt = clock.now()
        const isAcquired = await this.#tryOnce()
        if (isAcquired && clock.now() < validUntil(this.#lock, sentAt)) return sentAt
        if (clock.now() >= deadline) throw isAcquired ? this.#tooSlowError() : this.#lockedError()
        await waiter.pause(deadline - clock.now(), signal)
      }
    } catch (error) {
      // An attempt that was aborted, or whose answer was lost, may have stored the lock. The caller has its error already.
      void Promise.allSettled([this.#attempt])
        .then(() => this.#release())
        .catch(() => undefined)
      throw error
    } finally {
      waiter.leave()
    }
  }

  #tryOnce(): MaybePromise<boolean> {
    const { signal } = this.options
    signal?.throwIfAborted()
    this.#attempt = this.#lock.acquire()
    if (!signal || !isPromise(this.#attempt)) return this.#attempt
    // The cache's own timeout bounds the attempt.
    return withTimeout(this.#clock, this.#attempt, FOREVER, () => undefined, signal)
  }

  async #release(): Promise<void> {
    try {
      await this.#lock.release()
    } finally {
      wakeNext(this.#namespace ?? this.cache, this.key)
      await this.#locks.close()
    }
  }

  #lockedError(): CacheLockError {
    const text = `another caller holds the lock after a wait of ${this.options.timeout} ms: try again later, or raise timeout`
    return new CacheLockError(text, { key: this.key })
  }

  #tooSlowError(): CacheLockError {
    const text = `acquiring the lock took up its ttl of ${this.options.ttl} ms: raise ttl`
    return new CacheLockError(text, { key: this.key, code: 'LOCK_LOST' })
  }
}
