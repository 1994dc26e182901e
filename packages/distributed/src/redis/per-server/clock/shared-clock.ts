/**
 * Provides a *shared time* that all clients of the same servers agree on, and generates record versions from it.
 *
 * The shared time comes from the servers, so a client works even if its own wall clock is off by an hour. Each server's
 * `TIME` gives an offset from this client's monotonic clock, and the client uses the median offset.
 *
 * The monotonic clock stops while a machine is suspended. If the wall clock jumps ahead of it, the shared time is
 * therefore *in doubt* until a server reports its time again.
 *
 * Versions are a hybrid logical clock (Kulkarni et al., "Logical Physical Clocks", OPODIS 2014): the shared time, or
 * one step past the newest version seen so far, whichever is later.
 */

import type { Clock } from '@mtaio/core'
import { LONG_AGO } from '@mtaio/core/engine'
import { RESERVED_MS } from '../../format/script-arguments.js'
import {
  counterOf,
  FUTURE_DATED,
  MAX_COUNTER,
  makeVersion,
  newest,
  timeOf,
  type Version,
} from '../../format/version.js'
import { type ClockJump, ClockJumpDetector, MIN_JUMP } from './clock-jumps.js'

/**
 * After this many ms, a server's clock offset is replaced even by a slightly less precise measurement. Clients measure
 * once a minute.
 */
const MEASUREMENT_LIFE = 50_000
/**
 * How far a version's timestamp can be ahead of the servers' time, in ms. A namespace tracks an upper bound on its
 * records' versions, which is set `RESERVED_MS` into the future so that it rarely needs updating. A `clear` must use a
 * version above that bound. The extra 100 ms is a safety margin.
 */
export const MAX_LEAD = RESERVED_MS + 100

/** The largest version timestamp that the server-side scripts can handle. */
const MAX_TIME = 2 ** 47 - 1

/** Offset corrections up to this many ms are ignored, so that measurement noise doesn't make the clock jump. */
const TOLERANCE = 25
/**
 * How far apart two clients' estimates of the servers' time can be, in ms. Each may be off by `TOLERANCE`, plus half of
 * a measurement's round trip. A measurement is repeated if that trip takes over 50 ms.
 */
export const MAX_DISAGREEMENT = 100

interface Measurement {
  readonly offset: number
  readonly at: number
  /** The round-trip time, in ms. The offset may be off by up to half of it. */
  readonly trip: number
}

export class SharedClock {
  /** How far the servers' time is ahead of the monotonic clock, in ms. */
  #offset: number
  readonly #measurements = new Map<string, Measurement>()
  #wasMeasured = false
  readonly #jumps: ClockJumpDetector | undefined
  /** All wall clock jumps since a server last reported its time, merged into one. */
  #doubt: ClockJump | undefined
  /** The last wall clock jump that proved to be a machine suspend, with the offset that applied before it. */
  #suspend: (ClockJump & { readonly offset: number }) | undefined
  #time = 0
  #counter = 0
  /** The earliest time that new versions may have, in ms on the monotonic clock. */
  #notBefore = LONG_AGO

  /**
   * @param clock - the machine's monotonic clock, because entries must expire even while the event loop is blocked
   * @param wallNow - this machine's wall clock, in ms since the epoch, which is used until a server responds
   * @param clientId - 32 random bits that distinguish this client's versions from those of other clients
   * @param life - how long a measurement stays valid, in ms; `Infinity` in tests that advance `clock` manually
   */
  constructor(
    readonly clock: Pick<Clock, 'now'>,
    private readonly wallNow: () => number,
    readonly clientId: number,
    private readonly life = MEASUREMENT_LIFE,
  ) {
    this.#offset = wallNow() - clock.now()
    // Skip suspend detection for a manual test clock, which constantly falls behind the wall clock.
    if (life < Number.POSITIVE_INFINITY)
      this.#jumps = new ClockJumpDetector(clock, wallNow, (jump) => this.#beginDoubt(jump))
  }

  /** Returns the estimated time on the servers, in ms since the epoch. */
  now(): number {
    return this.clock.now() + this.#offset
  }

  /**
   * Returns the current time for comparisons with a user's `Date`, in ms since the epoch.
   *
   * It differs from `now` only after the wall clock has jumped forward, until a server reports its time. The machine
   * may have been suspended, so the jump is added. The addition never takes the result past the wall clock, in case the
   * jump only corrected a slow clock.
   */
  date(): number {
    const now = this.#look() + this.#offset
    return this.#doubt === undefined ? now : Math.max(now, Math.min(now + this.#doubt.length, this.wallNow()))
  }

  /**
   * Returns the monotonic time plus any time that the machine may have spent suspended, in ms. Use it to measure the
   * age of cached state.
   */
  elapsed(): number {
    return this.#look() + (this.#jumps?.total ?? 0)
  }

  /**
   * The sum of all forward wall clock jumps, in ms. If it grows while a TIME command is in flight, the machine may have
   * been suspended, so the reply may be outdated.
   */
  get jumpTotal(): number {
    this.#look()
    return this.#jumps?.total ?? 0
  }

  /** Whether the machine may have been suspended since a server last reported its time. */
  get isInDoubt(): boolean {
    this.#look()
    return this.wasInDoubt
  }

  /** Like `isInDoubt`, but as of the latest check. Right after `elapsed`, it saves reading both clocks again. */
  get wasInDoubt(): boolean {
    return this.#doubt !== undefined
  }

  /** Whether the machine is known to have been suspended since `time`, which is an earlier result of `now`. */
  wasSuspendedSince(time: number): boolean {
    return this.#suspend !== undefined && time <= this.#suspend.before + this.#suspend.offset
  }

  /**
   * Records a server's TIME reply and updates the clock offset.
   *
   * @param serverTime - the server's time, in ms since the epoch
   * @param sentAt - when TIME was sent, in ms on the monotonic clock
   */
  measured(server: string, serverTime: number, sentAt: number): void {
    const at = this.clock.now()
    const trip = at - sentAt
    const known = this.#measurements.get(server)
    // A manual test clock is synchronized only once per server.
    const isManual = this.life === Number.POSITIVE_INFINITY
    const offset = serverTime - (sentAt + at) / 2
    // A less precise measurement still counts if it contradicts the known one, as after a failover to another machine.
    const addsNothing = known !== undefined && trip > known.trip && Math.abs(offset - known.offset) <= trip + TOLERANCE
    if (known !== undefined && at - known.at <= this.life && (isManual || addsNothing)) return
    if (known !== undefined && isOnlyBlurred(known, offset, trip)) return
    const isFirst = this.#measurements.size === 0 && (this.#doubt === undefined || !this.#wasMeasured)
    this.#measurements.set(server, { offset, at, trip })
    const offsets = [...this.#measurements.values()].map(({ offset }) => offset).sort((a, b) => a - b)
    // With an even number of servers, take the lower median, so that clients of the same servers agree.
    const median = offsets[(offsets.length - 1) >> 1]!
    this.#endDoubt(!isFirst && median - this.#offset > (MIN_JUMP + trip) / 2)
    this.#wasMeasured = true
    if (isFirst || Math.abs(median - this.#offset) > TOLERANCE) this.#offset = median
  }

  /** Falls back to this machine's wall clock after a possible suspend. Called when a server rejects TIME. */
  trustDate(): void {
    if (this.#doubt === undefined) return
    const offset = this.date() - this.clock.now()
    const hasMoved = offset - this.#offset > MIN_JUMP / 2
    this.#endDoubt(hasMoved)
    if (hasMoved) this.#offset = offset
  }

  #look(): number {
    return this.#jumps?.look() ?? this.clock.now()
  }

  #beginDoubt({ length, after, before }: ClockJump): void {
    this.#doubt = { length: length + (this.#doubt?.length ?? 0), after: this.#doubt?.after ?? after, before }
    this.#measurements.clear()
  }

  #endDoubt(wasSuspended: boolean): void {
    if (this.#doubt !== undefined && wasSuspended) this.#suspend = { ...this.#doubt, offset: this.#offset }
    this.#doubt = undefined
  }

  /** Excludes a removed server from the median, starting with the next measurement. */
  forget(server: string): void {
    this.#measurements.delete(server)
  }

  /** Whether at least one server has reported its time since the last possible suspend. */
  get isKnown(): boolean {
    return !this.isInDoubt && this.#measurements.size > 0
  }

  /** Returns a version that's newer than any this client has generated or seen. */
  nextVersion(): Version {
    const now = this.clock.now()
    return now < this.#notBefore
      ? this.#draw(this.#notBefore + this.#offset, FUTURE_DATED)
      : this.#draw(now + this.#offset, 0)
  }

  /**
   * Generates the next version: a timestamp, plus a counter that orders versions within one millisecond.
   *
   * @param earliest - the minimum timestamp, in ms since the epoch
   * @param firstCounter - the counter's starting value: `FUTURE_DATED` if `earliest` is in the future, or else 0
   */
  #draw(earliest: number, firstCounter: number): Version {
    const time = Math.floor(earliest)
    if (time > this.#time && time <= MAX_TIME) {
      this.#time = time
      this.#counter = firstCounter
    } else if (this.#counter < MAX_COUNTER) this.#counter++
    else {
      this.#time++
      this.#counter = FUTURE_DATED
    }
    return makeVersion(this.#time, this.#counter, this.clientId)
  }

  /**
   * Returns a version that's at least `ahead` ms in the future and newer than any seen so far. An invalidation needs
   * this to cover other clients' entries that this client hasn't seen.
   */
  versionAhead(ahead: number): Version {
    return this.#draw(this.now() + ahead, FUTURE_DATED)
  }

  /**
   * Like `versionAhead`, for use while the servers' time is unknown. Call the returned function once it's known.
   * Versions that this client generates later are newer.
   */
  versionAheadOnceKnown(ahead: number): () => Version {
    const at = this.clock.now() + ahead
    this.#notBefore = Math.max(this.#notBefore, at + 1)
    // A clock jump doesn't undo the versions that this client has used, which may be further ahead. Without TIME,
    // though, any failed invalidation puts them ten seconds ahead, and the result would cover others' later writes.
    const used = this.#wasMeasured ? this.#draw(0, FUTURE_DATED) : undefined
    return () => newest(used, makeVersion(Math.floor(at + this.#offset), MAX_COUNTER, this.clientId))!
  }

  /** Converts a monotonic clock reading to the servers' time, in ms since the epoch. */
  timeAt(at: number): number {
    const suspend = this.#suspend
    return at + (suspend !== undefined && at <= suspend.after ? suspend.offset : this.#offset)
  }

  /** Ensures that future versions are newer than the one at offset `at` in `bytes`. */
  observe(bytes: Uint8Array, at = 0): void {
    const time = timeOf(bytes, at)
    if (time < this.#time || time >= MAX_TIME) return
    const counter = counterOf(bytes, at)
    if (time === this.#time && counter <= this.#counter) return
    this.#time = time
    this.#counter = counter
  }
}

/**
 * Whether a new measurement is much less precise than the known one, and its error alone could explain the difference.
 * If our event loop was blocked during the round trip, the offset is off by half of the block, however long.
 */
function isOnlyBlurred(known: Measurement, offset: number, trip: number): boolean {
  return trip > known.trip + 2 * TOLERANCE && Math.abs(offset - known.offset) <= (trip + known.trip) / 2 + TOLERANCE
}
