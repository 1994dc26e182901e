/**
 * Decides how long requests fail while only an unreachable replica can confirm their sessions.
 *
 * Reporting such a session as missing is safe only after deleting it, or it would return after a logout. Deleting it
 * immediately would log visitors out in every hurried restart, but an error blocks even the login page. So requests fail
 * for `WAIT`, counted from the first failure in any process.
 *
 * A process may live for one request, so the count is a *countdown* entry per unreachable server, on the replicas that
 * are up. Its TTL tells its age without comparing clocks.
 */
import { CacheError } from '@mtaio/exceptions'
import type { Cache } from '../../../api/cache.js'
import { TTLCache } from '../../../local/ttl-cache.js'
import { withFailover } from '../../failover.js'
import { originalsFor } from '../namespace.js'

/** In seconds. */
const WAIT = 30
/**
 * A countdown expires about this many seconds after its last use, so that a later outage gets a full wait. It ends sooner
 * if its replica restarts, or if a session that it was used for is found again.
 */
const LIFETIME = 600

export class ConfirmationWait {
  readonly #cache: Cache
  #opened: Cache<true> | undefined
  /** The unreachable server of each session that this process is waiting for. */
  readonly #awaited = new TTLCache<string>({ maxSize: 1000, defaultTtl: LIFETIME }).sync

  constructor(cache: Cache) {
    this.#cache = cache
  }

  /** Most caches never need the namespace. */
  get #countdowns(): Cache<true> {
    this.#opened ??= withFailover(originalsFor<true, object, never>(this.#cache, 'session-outages', {}, []))
    return this.#opened
  }

  /** Returns whether to give up on a session whose read has failed with `error`. */
  async isOver(id: string, error: unknown): Promise<boolean> {
    // Without a server, the error means that the cache is switching to another list of servers.
    const server = isUnconfirmed(error) ? error.node : undefined
    if (server === undefined) return false
    this.#awaited.set(id, server)
    try {
      const timeLeft = await this.#countdowns.ttl(server)
      if (timeLeft === undefined) await this.#countdowns.set(server, true, LIFETIME)
      if (timeLeft === undefined || timeLeft > LIFETIME - WAIT) return false
      // Keep the countdown at its end, so that it doesn't expire and start again during a long outage.
      await this.#countdowns.set(server, true, LIFETIME - WAIT)
      return true
    } catch {
      // The read's own error says more, and the next request tries again.
      return false
    }
  }

  /** Call this when a session is found. If it was being waited for, its server is back. */
  noteFound(id: string): void {
    const server = this.#awaited.take(id)
    // If the deletion fails, the countdown expires instead.
    if (server !== undefined) this.#countdowns.delete(server).catch(() => {})
  }
}

export function isUnconfirmed(error: unknown): error is CacheError {
  return error instanceof CacheError && error.code === 'UNCONFIRMED'
}
