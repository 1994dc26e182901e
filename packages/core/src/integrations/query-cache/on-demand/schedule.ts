/**
 * Decides whether a read starts a poll, waits for one, or can use the cache immediately. It has no timers and does no
 * I/O.
 *
 * A hit requires a poll that *started* at most 1.5 intervals before the read, because a poll sees everything that
 * committed before it started. The first read after one interval starts the next poll, so reads don't wait under steady
 * traffic.
 */
import { systemClock } from '../../../async/clock.js'
import { FOREVER, LONG_AGO } from '../../../input/duration.js'
import { CHECK_INTERVAL } from '../analysis/query-follower.js'

const MAX_AGE_IN_INTERVALS = 1.5
/**
 * A process that relies on another process's polls waits slightly longer than one interval, so that they don't both
 * poll at the same time.
 */
const OTHERS_TURN_IN_INTERVALS = 1.25
/** The minimum and maximum delay after a failed poll, in milliseconds. */
const RETRY_PAUSE = { least: 1000, most: 60_000 }
/**
 * How many milliseconds the wall clock can drift from the monotonic clock between readings before it counts as a clock
 * jump.
 */
const MAX_CLOCK_STEP = 20

/** A poll that has begun. */
export interface Attempt {
  readonly began: number
  /** Whether this poll must also check the catalog. */
  readonly checksCatalog: boolean
  /** When the poll is expected to finish, based on the previous poll's duration. */
  readonly expectedEnd: number
  /**
   * The number of `outdate` calls before this poll started. If the count has since grown, the poll is too old to allow
   * cache hits. A timestamp wouldn't work, because tests may freeze the clock.
   */
  readonly epoch: number
}

export class Schedule {
  #epoch = 0
  /** The cache reflects every write that committed before this time. */
  #currentAsOf = LONG_AGO
  #pollDueAt = LONG_AGO
  #checkDueAt = LONG_AGO
  /** How long the latest poll took, in milliseconds. */
  #duration = 0
  /** How many polls have failed in a row. */
  #failures = 0
  #lastReading = { now: LONG_AGO, offset: 0 }

  /** @param timeout - How long a read can wait for a poll, in milliseconds. */
  constructor(
    private readonly interval: number,
    private readonly timeout: number,
  ) {}

  /**
   * Returns the monotonic time, and marks all polls as outdated if the clock jumped. The monotonic clock stops while a
   * machine is suspended, and moves backward when a test restores real timers.
   */
  now(): number {
    const now = systemClock.now()
    const offset = Date.now() - now
    const last = this.#lastReading
    if (now < last.now || Math.abs(offset - last.offset) > MAX_CLOCK_STEP) this.outdate()
    this.#lastReading = { now, offset }
    return now
  }

  /** Prevents cache hits until a poll that starts after this call has finished and checked the catalog. */
  outdate(): void {
    this.#epoch++
    this.#currentAsOf = this.#pollDueAt = this.#checkDueAt = LONG_AGO
  }

  isPollDue(): boolean {
    return this.now() >= this.#pollDueAt
  }

  isCheckDue(): boolean {
    return this.now() >= this.#checkDueAt
  }

  /** Whether the last successful poll is recent enough for a read made at `calledAt` to use the cache. */
  covers(calledAt: number): boolean {
    return this.#currentAsOf >= this.#oldestFor(calledAt)
  }

  /**
   * Whether a read should wait for an in-flight poll. The poll must have started recently enough to cover the read, and
   * be expected to finish before the read times out.
   */
  isWorthWaiting({ began, expectedEnd, epoch }: Attempt, calledAt: number): boolean {
    return epoch === this.#epoch && began >= this.#oldestFor(calledAt) && expectedEnd <= calledAt + this.timeout
  }

  /**
   * Records the start of a poll.
   *
   * @param isConnected - If `false`, reads don't wait for the poll, because connecting takes several round trips.
   */
  begin(isConnected: boolean): Attempt {
    const began = this.now()
    const expectedEnd = isConnected ? began + this.#duration : FOREVER
    return { began, checksCatalog: began >= this.#checkDueAt, expectedEnd, epoch: this.#epoch }
  }

  /**
   * Records a successful poll.
   *
   * @param ageOfOther - If the attempt relied on another process's poll, how many milliseconds earlier that poll
   *   started.
   */
  succeed({ began, checksCatalog, expectedEnd, epoch }: Attempt, ageOfOther: number | undefined): void {
    const now = this.now()
    this.#failures = 0
    if (epoch !== this.#epoch) return
    this.#duration = expectedEnd === FOREVER ? 0 : now - began
    this.#currentAsOf = Math.max(this.#currentAsOf, began - (ageOfOther ?? 0))
    this.#pollDueAt = this.#currentAsOf + this.interval * (ageOfOther === undefined ? 1 : OTHERS_TURN_IN_INTERVALS)
    if (checksCatalog) this.#checkDueAt = began + CHECK_INTERVAL
  }

  fail({ began, epoch }: Attempt): void {
    const now = this.now()
    // Back off in proportion to the poll's duration, because polls that keep timing out put load on the database.
    const pause = Math.min(Math.max(this.#failures++ * (now - began), RETRY_PAUSE.least), RETRY_PAUSE.most)
    this.#currentAsOf = LONG_AGO
    // Skip the backoff if `sync()` was called during the poll, because its caller may have just fixed the failure by
    // running mtaio's setup SQL.
    if (epoch === this.#epoch) this.#pollDueAt = this.#checkDueAt = now + pause
  }

  #oldestFor(calledAt: number): number {
    return calledAt - MAX_AGE_IN_INTERVALS * this.interval
  }
}
