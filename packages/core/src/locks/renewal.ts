/** Renews a lock while the `withLock` callback runs, and notifies the holder if the lock may be lost. */
import { CacheLockError } from '@mtaio/exceptions'
import type { CancelTimer, Clock } from '../async/clock.js'
import { isPromise } from '../input/predicates.js'
import type { Lock } from './lock.js'

/**
 * A holder trusts its lock for only this fraction of the TTL, so that it's notified before another caller can acquire
 * the lock.
 */
const VALID_FRACTION = 0.9
/** A renewal after a third of the TTL leaves time for several more attempts. */
const RENEWALS_PER_TTL = 3
const RETRIES_PER_TTL = 10
/**
 * The maximum time between renewals, in ms. Even long TTLs need frequent renewals, because that's how a removed lock is
 * detected.
 */
const MAX_RENEWAL_INTERVAL = 10_000

/**
 * Returns the time until which the holder can rely on the lock.
 *
 * @param sentAt - When the request that acquired or renewed the lock started.
 */
export function validUntil(lock: Lock, sentAt: number): number {
  return sentAt + lock.ttl * VALID_FRACTION
}

export class Renewal {
  #validUntil = 0
  #isStopped = false
  /** The error from the last renewal, if it failed. */
  #failure: unknown
  #cancelRenewal: CancelTimer | undefined
  #cancelExpiry: CancelTimer | undefined

  constructor(
    private readonly lock: Lock,
    private readonly clock: Required<Clock>,
    acquiredAt: number,
    private readonly onLost: (error: CacheLockError) => void,
  ) {
    this.#heldSince(acquiredAt)
  }

  stop(): void {
    this.#isStopped = true
    this.#cancelRenewal?.()
    this.#cancelExpiry?.()
  }

  #heldSince(sentAt: number): void {
    this.#failure = undefined
    this.#validUntil = validUntil(this.lock, sentAt)
    this.#cancelExpiry?.()
    // Expiration needs its own timer, because a renewal may still be waiting for a response when the lock expires.
    this.#cancelExpiry = this.#at(this.#validUntil, () => this.#expire())
    this.#renewAfter(sentAt, RENEWALS_PER_TTL)
  }

  #renewAfter(start: number, attemptsPerTtl: number): void {
    const interval = Math.min(this.lock.ttl / attemptsPerTtl, MAX_RENEWAL_INTERVAL)
    this.#cancelRenewal = this.#at(start + interval, () => void this.#renew())
  }

  async #renew(): Promise<void> {
    const sentAt = this.clock.now()
    if (sentAt >= this.#validUntil) return this.#expire()
    try {
      const renewing = this.lock.renew()
      // Renew local locks synchronously, so that they survive when a test advances its clock by many TTLs in one step.
      const isHeld = isPromise(renewing) ? await renewing : renewing
      if (this.#isStopped) return
      if (isHeld) this.#heldSince(sentAt)
      else this.#lose('the lock was removed by clear(), eviction, or data loss on a server: stop the work')
    } catch (error) {
      this.#failure = error
      if (!this.#isStopped) this.#renewAfter(this.clock.now(), RETRIES_PER_TTL)
    }
  }

  #expire(): void {
    this.#lose(
      `the lock was not renewed within its ttl of ${this.lock.ttl} ms: raise ttl if the cache or this process can stall that long`,
    )
  }

  #lose(message: string): void {
    this.stop()
    this.onLost(new CacheLockError(message, { code: 'LOCK_LOST', key: this.lock.key, cause: this.#failure }))
  }

  #at(time: number, fire: () => void): CancelTimer {
    return this.clock.setTimer(fire, Math.max(0, time - this.clock.now()))
  }
}
