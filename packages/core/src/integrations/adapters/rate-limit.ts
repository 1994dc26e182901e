/** `@mtaio/core/rate-limit`: stores for `express-rate-limit` and `@nestjs/throttler`. Servers that share a cache share their limits. */
import { CacheConfigError } from '@mtaio/exceptions'
import type { Cache } from '../../api/cache.js'
import { checkFunction } from '../../input/checks.js'
import { valid } from '../../input/invalid.js'
import { internalsOf } from '../../interop/internals.js'
import { TTLCache } from '../../local/ttl-cache.js'
import { withFailover } from '../failover.js'
import { digestOf } from './digest.js'
import { isOutage, type Report, reportTo } from './failures.js'
import { lifetime, originalsFor } from './namespace.js'
import { PendingWrites } from './pending-writes.js'

/** Options for {@link RateLimitStore}. */
export interface RateLimitStoreOptions {
  /** A key prefix that no other limiter on the same cache uses, such as `'login:'`. */
  prefix: string
}

/**
 * A store for `express-rate-limit` that counts requests in the cache's `rate-limit` namespace. Each client gets a fixed
 * window that starts with its first request.
 *
 * Cache errors are passed to the limiter, whose `passOnStoreError` option decides whether to allow the request.
 *
 * @example
 * import { rateLimit } from 'express-rate-limit'
 * const store = new RateLimitStore(cache, { prefix: 'api:' }) // each limiter needs its own prefix
 * const limiter = rateLimit({ windowMs: 60_000, limit: 100, store })
 */
export class RateLimitStore {
  /** Tells `express-rate-limit` that the counters are shared with other instances of the store. */
  readonly localKeys = false
  /** The prefix of this limiter's counter keys. */
  readonly prefix: string
  readonly #counts: Cache<number>
  /** In-flight decrements. `express-rate-limit` doesn't await them, so the client's next request has to. */
  readonly #decrements = new PendingWrites()
  readonly #report: Report
  #windowMs = 60_000

  /**
   * Creates a store that keeps counters in the `rate-limit` namespace of `cache`.
   *
   * @throws `CacheConfigError` if `prefix` is missing, or an option is unknown or invalid.
   */
  constructor(cache: Cache, options: RateLimitStoreOptions) {
    this.#counts = originalsFor(cache, 'rate-limit', options === undefined ? {} : options, ['prefix'])
    if (options?.prefix === undefined) {
      throw new CacheConfigError(
        "RateLimitStore needs a prefix that no other limiter uses, or they would share their counts: pass one such as { prefix: 'login:' }",
      )
    }
    const { namespace } = internalsOf(this.#counts)
    this.#report = reportTo((error) => namespace.reportError(error), 'RateLimitStore')
    this.prefix = valid(typeof options.prefix === 'string', 'prefix', 'a string', options.prefix)
  }

  /** Sets the window length in milliseconds. `express-rate-limit` calls this for you. */
  init({ windowMs }: { windowMs: number }): void {
    this.#windowMs = valid(!Number.isNaN(Number(windowMs)), 'windowMs', 'a number of milliseconds', windowMs)
  }

  /** Returns a client's request count and reset time, or `undefined` if it has no active window. */
  async get(key: string) {
    const entry = await withFailover(this.#counts).getEntry(await counterKey(this.prefix, key))
    return entry && infoOf(entry)
  }

  /** Counts a request, and returns the client's new request count and reset time. */
  async increment(key: string) {
    await this.#decrements.of(key)
    const { value, ttl } = await this.#add(key, 1)
    // Report at least 1, because a concurrent `decrement` can briefly make the counter negative before correcting it.
    return infoOf({ value: Math.max(value, 1), ttl })
  }

  /**
   * Subtracts one request from a client's count. A failure emits the cache's `'error'` event instead of rejecting,
   * because `express-rate-limit` 8.7.0 and earlier would leave the rejection unhandled.
   */
  decrement(key: string): Promise<void> {
    return this.#decrements.add(key, this.#giveBack(key).catch(this.#report))
  }

  /** Resets a client's request count. */
  async resetKey(key: string): Promise<void> {
    await this.#counts.delete(await counterKey(this.prefix, key))
  }

  /** Resets every counter whose key starts with this store's `prefix`. */
  async resetAll(): Promise<void> {
    await (this.prefix ? this.#counts.deleteByPrefix(this.prefix) : this.#counts.clear())
  }

  async #giveBack(key: string): Promise<void> {
    // The request's window may have ended. A negative count would allow extra requests in the next window.
    if (((await this.get(key))?.totalHits ?? 0) <= 0) return
    // Undo the decrement if the count still went negative. The window can end, or another decrement can run, after the
    // check above.
    if ((await this.#add(key, -1)).value < 0) await this.#add(key, 1)
  }

  async #add(key: string, by: number): Promise<Count> {
    return addTo(this.#counts, await counterKey(this.prefix, key), by, this.#windowMs)
  }
}

/** Converts a counter to the format that `express-rate-limit` expects. */
const infoOf = ({ value, ttl }: Count) => ({
  totalHits: value,
  resetTime: new Date(Date.now() + ttl * 1000),
})

/** Options for {@link NestThrottlerStorage}. */
export interface NestThrottlerOptions {
  /** Called when a cache operation fails. If it throws, the request fails instead of being counted in this process. */
  onError?: ((error: unknown) => void) | undefined
}

/** The result that `@nestjs/throttler` expects. Times are in seconds. */
interface ThrottlerRecord {
  totalHits: number
  timeToExpire: number
  isBlocked: boolean
  timeToBlockExpire: number
}

/**
 * The counter value that marks a client as blocked. It exceeds any limit, but can still be incremented without losing
 * precision.
 */
const BLOCKED = 2 ** 48

/** The memory limit for a throttler's in-process counters, in bytes. It holds about 100,000 of Nest's default keys. */
const MAX_LOCAL_BYTES = 32 * 2 ** 20
/** The memory that an in-process counter takes, excluding its key. */
const COUNTER_BYTES = 180

/**
 * A storage provider for `@nestjs/throttler` that counts requests in the cache's `throttler` namespace. While the cache
 * is down or full, each process counts requests on its own, and keeps the blocks that it has seen. Any other error,
 * such as a wrong password, fails the request.
 *
 * @example
 * const storage = new NestThrottlerStorage(cache)
 * // Pass these options to ThrottlerModule.forRoot().
 * const options = { throttlers: [{ ttl: 60_000, limit: 100 }], storage }
 */
export class NestThrottlerStorage {
  readonly #counts: Cache<number>
  readonly #onError: ((error: unknown) => void) | undefined
  /** The blocks that this process has seen, and its counts of the requests that the cache failed to count. */
  readonly #local = new TTLCache<number>({
    maxWeight: MAX_LOCAL_BYTES,
    weigher: (_count, key) => COUNTER_BYTES + 2 * key.length,
  })

  /**
   * Creates a storage provider that keeps counters in the `throttler` namespace of `cache`.
   *
   * @throws `CacheConfigError` if an option is unknown or invalid.
   */
  constructor(cache: Cache, options: NestThrottlerOptions = {}) {
    this.#counts = originalsFor(cache, 'throttler', options, ['onError'])
    this.#onError = checkFunction(options.onError, 'onError')
  }

  /**
   * Counts a request and reports whether the client is blocked. As the throttler requires, `ttl` and `blockDuration`
   * are in milliseconds, but the returned times are in seconds.
   */
  async increment(
    key: string,
    ttl: number,
    limit: number,
    blockDuration: number,
    throttlerName: string,
  ): Promise<ThrottlerRecord> {
    const name = await counterKey(`${throttlerName}:`, key)
    // With a zero-length window, treat every request as the client's first. A limit of 0 still rejects it.
    const first = { value: 1, ttl: Math.max(ttl, 0) / 1000 }
    const isCounted = ttl > 0 || (limit < 1 && blockDuration > 0)
    const shared = isCounted ? await this.#unlessDown(this.#count(name, ttl)) : first
    const count = shared ?? (await addTo(this.#local, name, 1, ttl))
    const timeToExpire = Math.ceil(count.ttl)
    // Match Nest's built-in storage, which rounds a fractional limit down if `blockDuration` is positive, and up
    // otherwise.
    const allowed = blockDuration > 0 ? Math.floor(limit) : Math.ceil(limit)
    if (count.value <= allowed) {
      // The cache overrules a block that this process remembers, because an operator may have lifted it.
      if (shared && (this.#local.sync.peek(name) ?? 0) > allowed) this.#local.sync.delete(name)
      return { totalHits: count.value, timeToExpire, isBlocked: false, timeToBlockExpire: 0 }
    }

    const beginsBlock = count.value < BLOCKED && blockDuration > 0
    if (beginsBlock) {
      // Use `set` rather than `touch`, because the counter may expire before the command arrives. After the block,
      // counting restarts at 1.
      this.#local.sync.set(name, BLOCKED, lifetime(blockDuration))
      if (shared) await this.#unlessDown(this.#counts.set(name, BLOCKED, lifetime(blockDuration)))
    } else if (shared) this.#local.sync.set(name, shared.value, lifetime(shared.ttl * 1000))
    return {
      // Match Nest's own storage, which doesn't count rejected requests.
      totalHits: Math.max(allowed, 0) + 1,
      timeToExpire,
      isBlocked: true,
      timeToBlockExpire: beginsBlock ? Math.ceil(blockDuration / 1000) : timeToExpire,
    }
  }

  /**
   * Counts a request in the cache, unless the client is still blocked. With `encryption`, the server can't increment a
   * block, so processes that kept trying would conflict until they timed out.
   */
  async #count(name: string, windowMs: number): Promise<Count> {
    if ((this.#local.sync.peek(name) ?? 0) >= BLOCKED) {
      const entry = await withFailover(this.#counts).getEntry(name)
      if (entry !== undefined && entry.value >= BLOCKED) return entry
    }
    return addTo(this.#counts, name, 1, windowMs)
  }

  /** Returns `undefined` during an outage. */
  async #unlessDown<R>(call: Promise<R>): Promise<R | undefined> {
    try {
      return await call
    } catch (error) {
      await this.#onError?.(error)
      if (isOutage(error)) return undefined
      throw error
    }
  }
}

/** The number of requests in a window, and the seconds until the window ends. */
interface Count {
  value: number
  ttl: number
}

function addTo(counts: Cache<number>, key: string, by: number, windowMs: number): Promise<Count> {
  return withFailover(counts).increment(key, by, { ttl: lifetime(Math.max(windowMs, 1)).ttl, entry: true })
}

/** The longest key, in UTF-16 code units, that always fits within the cache's 64 KiB key limit. */
const MAX_KEY_LENGTH = 21_845

/**
 * Returns a client's counter key, hashed if the cache would reject it. Clients often control their key (a user name,
 * for example), so an invalid one could otherwise bypass a limiter that allows requests on errors.
 */
async function counterKey(prefix: string, client: string): Promise<string> {
  const key = prefix + client
  const isStorable = key !== '' && key.length <= MAX_KEY_LENGTH && !/\p{Surrogate}/u.test(key)
  return isStorable ? key : `${prefix}sha256:${await digestOf(JSON.stringify(key))}`
}
