/**
 * The time that all clients of the same servers share, and the versions drawn from it.
 *
 * The servers' clocks count, not this machine's: `TIME` of each server says how far it is ahead of this client's monotonic clock, and
 * all clients use the median of these. So a client whose date is wrong by an hour works like the others.
 *
 * Versions are a hybrid logical clock (Kulkarni et al., "Logical Physical Clocks", OPODIS 2014): the shared time, or one step
 * past the newest version that was seen, whichever is later.
 */

import type { Clock } from '@mtaio/core'
import { LONG_AGO } from '@mtaio/core/engine'
import { RESERVED_MS } from '../format/plan.js'
import { counterOf, MAX_COUNTER, makeVersion, timeOf, type Version } from '../format/version.js'

/** After so long any new measurement replaces the last one, ms: clients measure once a minute. */
const MEASUREMENT_LIFE = 50_000
/** How far versions can be ahead of the shared time, ms: a `clear` goes past those that markers have reserved, with a margin. */
export const MAX_LEAD = RESERVED_MS + 100

/** The latest time that a version can carry, for the sake of servers' scripts. */
const MAX_TIME = 2 ** 47 - 1

/** Differences below this change nothing, ms: a client's own time is to run evenly. */
const TOLERANCE = 25

interface Measurement {
  readonly offset: number
  readonly at: number
  /** How long the answer took, ms: the offset may be wrong by half of it. */
  readonly trip: number
}

export class ClusterClock {
  /** How far the shared time is ahead of the monotonic clock, ms. */
  #offset: number
  readonly #measurements = new Map<string, Measurement>()
  #time = 0
  #counter = 0
  /** No version is drawn with an earlier time, ms on the monotonic clock. */
  #notBefore = LONG_AGO

  /**
   * @param clock - the monotonic one: entries expire also while the event loop is blocked
   * @param wallNow - this machine's date, ms since the epoch, which is used until a server has answered
   * @param writer - 32 random bits that tell this client's versions from others'
   * @param life - how long a measurement counts, ms: forever where tests move `clock` by hand
   */
  constructor(
    readonly clock: Pick<Clock, 'now'>,
    wallNow: () => number,
    readonly writer: number,
    private readonly life = MEASUREMENT_LIFE,
  ) {
    this.#offset = wallNow() - clock.now()
  }

  /** ms since the epoch. */
  now(): number {
    return this.clock.now() + this.#offset
  }

  /**
   * @param nodeTime - the server's date, ms since the epoch
   * @param sentAt - when the question was sent, ms on the monotonic clock
   */
  measured(server: string, serverTime: number, sentAt: number): void {
    const at = this.clock.now()
    const trip = at - sentAt
    const known = this.#measurements.get(server)
    // A clock that tests move by hand is compared only once.
    const isMoved = this.life === Number.POSITIVE_INFINITY
    if (known !== undefined && at - known.at <= this.life && (isMoved || trip > known.trip)) return
    const isFirst = this.#measurements.size === 0
    this.#measurements.set(server, { offset: serverTime - (sentAt + at) / 2, at, trip })
    const offsets = [...this.#measurements.values()].map(({ offset }) => offset).sort((a, b) => a - b)
    // The lower one of two in the middle: clients that know the same servers agree.
    const median = offsets[(offsets.length - 1) >> 1]!
    if (isFirst || Math.abs(median - this.#offset) > TOLERANCE) this.#offset = median
  }

  /** Leaves out the clock of a server that was removed, from the next measurement on. */
  forget(server: string): void {
    this.#measurements.delete(server)
  }

  /** Whether the time of a server is known. */
  get isKnown(): boolean {
    return this.#measurements.size > 0
  }

  /** A version newer than all that this client has drawn or seen. */
  nextVersion(): Version {
    const now = this.clock.now()
    return now < this.#notBefore ? this.#draw(this.#notBefore + this.#offset, 1) : this.#draw(now + this.#offset, 0)
  }

  /**
   * @param earliest - ms since the epoch
   * @param firstCounter - 1 for a time that is ahead, so that the counter 0 marks a version as drawn at its own time
   */
  #draw(earliest: number, firstCounter: number): Version {
    const time = Math.floor(earliest)
    if (time > this.#time && time <= MAX_TIME) {
      this.#time = time
      this.#counter = firstCounter
    } else if (this.#counter < MAX_COUNTER) this.#counter++
    else {
      this.#time++
      this.#counter = 1
    }
    return makeVersion(this.#time, this.#counter, this.writer)
  }

  /**
   * A version `ahead` ms ahead of the shared time and past all that was seen: for an invalidation that has to be newer than entries
   * of other clients which this one has not seen.
   */
  versionAhead(ahead: number): Version {
    return this.#draw(this.now() + ahead, 1)
  }

  /** The same before a server has told its time. The result gives the version once one has; this client's later versions are newer. */
  versionAheadOnceKnown(ahead: number): () => Version {
    const at = this.clock.now() + ahead
    this.#notBefore = Math.max(this.#notBefore, at + 1)
    return () => makeVersion(Math.floor(at + this.#offset), MAX_COUNTER, this.writer)
  }

  /** The shared time at `at` on the monotonic clock, ms since the epoch. */
  timeAt(at: number): number {
    return at + this.#offset
  }

  /** Draws only newer versions from now on. @param at - where the version stands in `bytes` */
  observe(bytes: Uint8Array, at = 0): void {
    const time = timeOf(bytes, at)
    if (time < this.#time || time >= MAX_TIME) return
    const counter = counterOf(bytes, at)
    if (time === this.#time && counter <= this.#counter) return
    this.#time = time
    this.#counter = counter
  }
}
