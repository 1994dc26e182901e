/**
 * Limits concurrent loads from followed tables while this process's polls are slow.
 *
 * A poll that shares a connection pool with loads has to queue behind them. If it waits longer than `maxLag`, entries
 * from those tables become stale, so even more loads queue ahead of the next poll and the cache never recovers. Making
 * loads wait here keeps the pool's queue short.
 *
 * The limit works like a congestion window. It takes effect when a poll is late, and halves with each further late
 * poll. It doubles when a poll finishes on time, or when a full window of loads finishes without delaying a poll. It's
 * lifted once no loads are waiting.
 */
import { type CancelTimer, type Clock, setWaitingTimer } from '../../async/clock.js'
import { FOREVER } from '../../input/duration.js'

/**
 * The initial concurrency limit, about three times the default `pg` pool size. This keeps the pool busy, while a poll
 * only waits for about three rounds of queries.
 */
const FIRST_LIMIT = 32
const MIN_LIMIT = 4
/**
 * If no load finishes for this many milliseconds, another `FIRST_LIMIT` loads are started. This avoids a deadlock when
 * running loads depend on queued ones.
 */
const STALL_TIMEOUT = 5000

/** A load's reservation under the concurrency limit, held while it's queued and while it runs. */
export interface Slot {
  /** Resolves when the load may start. */
  readonly granted: Promise<void>
  /** Gives the slot to the next load. Further calls do nothing. */
  release(): void
}

interface Poll {
  readonly sentAt: number
  isLate: boolean
}

export class LoadLimit {
  #limit = FOREVER
  #running = 0
  /** Callbacks that start the queued loads. Nested loads (`parts`) go first so that their parent loads can finish. */
  readonly #waiting = { parts: new Set<() => void>(), others: new Set<() => void>() }
  /** The polling query that's currently in flight. */
  #poll: Poll | undefined
  /** Whether any polling query has been late since the last `endPoll` call. */
  #wasLate = false
  /**
   * The fastest poll's duration, in milliseconds. This baseline keeps network latency from being mistaken for overload.
   */
  #roundTrip: number | undefined
  /** The number of loads that finished without delaying a poll, since the last poll was sent or the limit doubled. */
  #harmlessLoads = 0
  #cancelStallTimer: CancelTimer | undefined

  /** @param lateAfter - A poll is late if it takes this many milliseconds longer than the fastest poll. */
  constructor(
    private readonly clock: Required<Clock>,
    private readonly lateAfter: number,
  ) {}

  /** Whether the limit is in effect, so that new loads must acquire a slot. */
  isActive(): boolean {
    this.#checkPoll()
    return this.#limit < FOREVER
  }

  /** Times a polling query, and lowers the limit if it's slow. The follower runs these queries one at a time. */
  async measure<R>(query: () => Promise<R>): Promise<R> {
    const poll = { sentAt: this.clock.now(), isLate: false }
    this.#poll = poll
    this.#harmlessLoads = 0
    try {
      const answer = await query()
      this.#roundTrip = Math.min(this.#roundTrip ?? FOREVER, this.clock.now() - poll.sentAt)
      return answer
    } finally {
      this.#checkPoll()
      this.#poll = undefined
      this.#wasLate ||= poll.isLate
    }
  }

  /**
   * Raises the limit if all of a poll's queries finished on time. Update the follower's lag first. Otherwise, the
   * queued loads that this starts would still see their cached entries as stale, and query the database unnecessarily.
   */
  endPoll(): void {
    if (!this.#wasLate) this.#widen()
    this.#wasLate = false
  }

  /**
   * Queues a load for a slot.
   *
   * @param isPart - Whether this is a nested load that a parent load is waiting for.
   */
  take(isPart: boolean): Slot {
    const queue = isPart ? this.#waiting.parts : this.#waiting.others
    let start!: () => void
    let isRunning = false
    let pollAtStart: Poll | undefined
    const granted = new Promise<void>((resolve) => {
      start = () => {
        isRunning = true
        pollAtStart = this.#poll
        resolve()
      }
    })
    const release = (): void => {
      queue.delete(start)
      if (!isRunning) return
      isRunning = false
      this.#ended(this.#poll === undefined || this.#poll === pollAtStart)
    }
    queue.add(start)
    this.#admit()
    return { granted, release }
  }

  /** Removes the limit and starts all queued loads. Called when the follower closes. */
  lift(): void {
    this.#poll = undefined
    this.#limit = FOREVER
    this.#admit()
  }

  #checkPoll(): void {
    const poll = this.#poll
    if (poll === undefined || poll.isLate) return
    poll.isLate = this.clock.now() - poll.sentAt > this.lateAfter + (this.#roundTrip ?? 0)
    if (poll.isLate) this.#limit = Math.max(MIN_LIMIT, Math.min(FIRST_LIMIT, this.#limit / 2))
  }

  /**
   * @param isHarmless - Whether the finished load can't have delayed a poll: either none is in flight, or the load
   *   started after it.
   */
  #ended(isHarmless: boolean): void {
    this.#running--
    this.#cancelStallTimer?.()
    this.#cancelStallTimer = undefined
    if (isHarmless && ++this.#harmlessLoads >= this.#limit) this.#widen()
    else this.#admit()
  }

  #widen(): void {
    const isNeeded = this.#waitingCount() > 0 || this.#poll?.isLate
    this.#limit = isNeeded ? 2 * this.#limit : FOREVER
    this.#harmlessLoads = 0
    this.#admit()
  }

  /** Starts queued loads until `limit` loads are running. */
  #admit(limit = this.#limit): void {
    for (const queue of [this.#waiting.parts, this.#waiting.others]) {
      for (const start of queue) {
        if (this.#running >= limit) break
        queue.delete(start)
        this.#running++
        start()
      }
    }
    if (this.#waitingCount() > 0) {
      this.#cancelStallTimer ??= setWaitingTimer(this.clock, this.#onStall, STALL_TIMEOUT)
    } else {
      this.#cancelStallTimer?.()
      this.#cancelStallTimer = undefined
    }
  }

  readonly #onStall = (): void => {
    this.#cancelStallTimer = undefined
    this.#admit(this.#running + FIRST_LIMIT)
  }

  #waitingCount(): number {
    return this.#waiting.parts.size + this.#waiting.others.size
  }
}
