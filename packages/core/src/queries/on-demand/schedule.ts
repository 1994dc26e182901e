/**
 * Decides when a read starts a poll, waits for one, or may use the cache at once. It sets no timer and sends nothing.
 *
 * A hit needs a poll that *began* at most 1.5 intervals before its read was called, because such a poll has seen all
 * earlier commits. A read after one interval starts the next poll, so under steady traffic no read has to wait.
 */
import { systemClock } from '../../async/clock.js'
import { FOREVER, LONG_AGO } from '../../input/duration.js'
import { CHECK_INTERVAL } from '../query-follower.js'

const MAX_AGE_IN_INTERVALS = 1.5
/**
 * A process that relies on the polls of another looks a little later than that one polls, or both would poll at once.
 */
const OTHERS_TURN_IN_INTERVALS = 1.25
/** The shortest and the longest pause after a poll has failed, ms. */
const RETRY_PAUSE = { least: 1000, most: 60_000 }
/** Between two readings, the date and the monotonic time may move apart by this many ms. */
const MAX_CLOCK_STEP = 20

/** A poll that has begun. */
export interface Attempt {
  readonly began: number
  /** Whether it has to check the catalog, too. */
  readonly checksCatalog: boolean
  /** When it will probably end. */
  readonly expectedEnd: number
  /** How often `outdate` had been called by then. Times could not tell that, because a test's clock may stand still. */
  readonly epoch: number
}

export class Schedule {
  #epoch = 0
  /** All that was committed before this time has been invalidated. */
  #currentAsOf = LONG_AGO
  #pollDueAt = LONG_AGO
  #checkDueAt = LONG_AGO
  /** How long the latest poll took, ms. */
  #duration = 0
  /** How many polls have failed in a row. */
  #failures = 0
  #lastReading = { now: LONG_AGO, offset: 0 }

  /** @param timeout - how long a read may wait, ms */
  constructor(
    private readonly interval: number,
    private readonly timeout: number,
  ) {}

  /**
   * Returns the monotonic time, and outdates all polls if that time cannot be trusted. It stands still while a machine
   * is suspended, and goes back when a test ends its fake timers.
   */
  now(): number {
    const now = systemClock.now()
    const offset = Date.now() - now
    const last = this.#lastReading
    if (now < last.now || Math.abs(offset - last.offset) > MAX_CLOCK_STEP) this.outdate()
    this.#lastReading = { now, offset }
    return now
  }

  /** Makes the next hit need a poll that begins after this call, and that checks the catalog. */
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

  /** Whether a read that was called at this time may use the cache. */
  covers(calledAt: number): boolean {
    return this.#currentAsOf >= this.#oldestFor(calledAt)
  }

  /**
   * A poll that began too early is of no use to a read, and may hang. One that will end too late only costs it time.
   */
  isWorthWaiting({ began, expectedEnd, epoch }: Attempt, calledAt: number): boolean {
    return epoch === this.#epoch && began >= this.#oldestFor(calledAt) && expectedEnd <= calledAt + this.timeout
  }

  /** @param isConnected - opening a connection takes several round trips, so nobody waits for that */
  begin(isConnected: boolean): Attempt {
    const began = this.now()
    const expectedEnd = isConnected ? began + this.#duration : FOREVER
    return { began, checksCatalog: began >= this.#checkDueAt, expectedEnd, epoch: this.#epoch }
  }

  /** @param ageOfOther - if the attempt has relied on another process, how long before it that one's poll began, ms */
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
    // A poll that keeps running into its timeout keeps the database busy, so the pauses after such polls grow.
    const pause = Math.min(Math.max(this.#failures++ * (now - began), RETRY_PAUSE.least), RETRY_PAUSE.most)
    this.#currentAsOf = LONG_AGO
    // After `sync()` the next try comes at once, because its caller may just have run the migration.
    if (epoch === this.#epoch) this.#pollDueAt = this.#checkDueAt = now + pause
  }

  #oldestFor(calledAt: number): number {
    return calledAt - MAX_AGE_IN_INTERVALS * this.interval
  }
}
