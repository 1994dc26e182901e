/**
 * Stops `getOrSet` from keeping a congested link full.
 *
 * Normally, its read times out after a quarter of the timeout. The loader then starts, and if that's slow too, the call
 * reads again. This gets past a dead connection. But a congested server sends both replies, so a link that's normally
 * half full would never catch up.
 *
 * Once congestion has made a call read twice, later calls therefore read once, with the whole timeout. They still start
 * their loaders after a quarter of it, and the *late read* stays in flight in place of the second one. This costs extra
 * timers and promises, and notices a dead connection later, so it ends soon after the server has caught up.
 */
import type { Clock } from '@mtaio/core'
import { CacheConnectionError, CacheTimeoutError } from '@mtaio/exceptions'
import { aboutMs, LIMIT_ADVICE } from '../../store/timeouts.js'
import { SharedTimers } from './shared-timers.js'

/** How long a store counts as congested after the last sign of it, in milliseconds. */
const CONGESTED_FOR = 2000

interface HitOrMiss {
  readonly hit: unknown
}

/** Reads a key. It must call `onReply` before decoding, because slow decompression or validation isn't congestion. */
export type Read<Found> = (onReply?: () => void) => Promise<Found>

/** A read that a call has continued without. */
export interface FailedRead<Found> {
  readonly error: unknown
  /** The read that replaces any further ones during congestion. It's removed once a new read would be more useful. */
  late?: Promise<Found> | undefined
  /**
   * Set once the call has a second read or a late read. A late read that has `'timed out'` replaces further reads only
   * while the congestion lasts.
   */
  secondChance?: 'taken' | 'timed out'
}

/** One client's view of whether its store is congested. */
export class Congestion {
  /** The timeout that revealed the congestion, or `undefined` if it's over. */
  #cause: CacheTimeoutError | undefined
  #endsAt = 0
  readonly #timers: SharedTimers

  constructor(
    private readonly clock: Required<Clock>,
    private readonly storeName: () => string,
  ) {
    this.#timers = new SharedTimers(clock)
  }

  get isActive(): boolean {
    if (this.#cause !== undefined && this.clock.now() >= this.#endsAt) this.#cause = undefined
    return this.#cause !== undefined
  }

  /** Returns the read that a call must use instead of a new one, if there is one. */
  lateReadOf<Found>(failed: FailedRead<Found> | undefined): Promise<Found> | undefined {
    return failed?.secondChance === 'timed out' && !this.isActive ? undefined : failed?.late
  }

  /** Gives a failed read its second chance: returns the call's late read if it has one, and otherwise reads again. */
  retry<Found extends HitOrMiss>(read: Read<Found>, failed: FailedRead<Found> | undefined): Promise<Found> {
    // Only the first retry is a sign of congestion. The next one follows a failed load, possibly long after the error.
    if (failed === undefined || failed.secondChance !== undefined) return this.lateReadOf(failed) ?? read()
    failed.secondChance = 'taken'
    const cause = timeoutIn(failed.error)
    // A user's own client can't tell congestion from an outage, but a reply shows that the server was only slow.
    const reading = read(() => cause && this.#extend(cause))
    if (cause?.code === 'CONGESTED') {
      this.#extend(cause)
      this.#keepInFlight(reading, failed, cause)
    }
    return reading
  }

  /** Returns the result of `read`, or of `onFailure` if the read fails or gets no reply within `maxWait` ms. */
  readOnce<Found extends HitOrMiss>(
    read: Read<Found>,
    maxWait: number,
    onFailure: (failed: FailedRead<Found>) => Found,
  ): Promise<Found> {
    const cause = this.#cause!
    let cancel: () => void
    const reading = read(() => cancel())
    return new Promise<Found>((resolve, reject: (failed: FailedRead<Found>) => void) => {
      cancel = this.#timers.set(() => {
        const failed: FailedRead<Found> = { error: this.#lateError(maxWait, cause), secondChance: 'taken' }
        this.#keepInFlight(reading, failed, cause)
        reject(failed)
      }, maxWait)
      reading.finally(cancel).then(resolve, (error: unknown) => reject({ error }))
    }).catch(onFailure)
  }

  #lateError(waited: number, cause: CacheTimeoutError): CacheTimeoutError {
    const text = `a read has waited ${aboutMs(waited)} for ${this.storeName()}: check its CPU and bandwidth, or use \`compression\`; ${LIMIT_ADVICE}`
    return new CacheTimeoutError(text, { cause })
  }

  #keepInFlight<Found extends HitOrMiss>(
    late: Promise<Found>,
    failed: FailedRead<Found>,
    cause: CacheTimeoutError,
  ): void {
    failed.late = late
    // After a miss or an outage, a load that fails later reads again, because the store may have the value by then.
    const settled = (isStillCongested: boolean): void => {
      if (isStillCongested) this.#extend(cause)
      else failed.late = undefined
    }
    late.then(
      ({ hit }) => settled(hit !== undefined),
      (error: unknown) => {
        const hasTimedOut = timeoutIn(error)?.code === 'CONGESTED'
        if (hasTimedOut) failed.secondChance = 'timed out'
        settled(hasTimedOut)
      },
    )
  }

  #extend(cause: CacheTimeoutError): void {
    this.#cause = cause
    this.#endsAt = this.clock.now() + CONGESTED_FOR
  }
}

/**
 * Returns the cause if a read timed out on the key's only server. Replicas don't count: a read may wait for the
 * slowest one until its deadline, so a later deadline would delay the others' answers.
 */
function timeoutIn(error: unknown): CacheTimeoutError | undefined {
  const cause = error instanceof CacheConnectionError && error.node !== undefined ? error.cause : undefined
  return cause instanceof CacheTimeoutError ? cause : undefined
}
