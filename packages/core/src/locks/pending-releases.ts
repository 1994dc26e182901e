/**
 * Retries failed lock releases, so that a brief outage doesn't block a lock for its whole TTL.
 *
 * Each cache retries its releases together in batches, so the load during an outage doesn't grow with their number.
 * With a timer per release, attempts could also overlap continuously and keep a script from ever exiting.
 *
 * A command sent to an unresponsive server keeps the process alive until its deadline, even if the operation has
 * already failed. In a long outage, an attempt with the full timeout therefore starts only after all earlier commands
 * have ended. Attempts with a brief timeout fill the gaps, so that the lock is released soon after recovery. The full
 * timeout is still needed for slow servers.
 */
import { type Clock, hasSystemTimers, isFake, setWaitingTimer, withTimeout } from '../async/clock.js'
import { LONG_AGO } from '../input/duration.js'
import { isTransient } from './failures.js'
import type { Lock } from './lock.js'

/** The minimum and maximum delay between retry batches early in an outage, in milliseconds. */
const MIN_PAUSE = 125
const MAX_PAUSE = 250
/**
 * During a long outage, release retries with the normal timeout are spaced far apart. Any retries in between use this
 * timeout, in ms, so that recovery is noticed quickly. A shorter `operationTimeout` takes precedence.
 */
const BRIEF_TIMEOUT = 2000
const BATCH_SIZE = 50
/**
 * How long a failed release keeps the process alive and delays `close()`, in ms. This lets a job release its lock after
 * a brief outage.
 */
const RELEASE_GRACE = 5000

interface PendingRelease {
  readonly lock: Lock
  readonly expiresAt: number
  /** The normal timeout for this lock's cache operations, in milliseconds. */
  readonly timeout: number
  readonly onEnd: () => void
}

const byCache = /* @__PURE__ */ new WeakMap<object, PendingReleases>()

/**
 * Waits up to `RELEASE_GRACE` for background lock releases. Skips the wait with fake timers or a test clock, which may
 * never advance.
 */
export async function awaitReleases(releases: Iterable<Promise<void>>, clock: Required<Clock>): Promise<void> {
  if (isFake() || !hasSystemTimers(clock)) return
  await withTimeout(clock, Promise.all(releases), RELEASE_GRACE, () => undefined).catch(() => undefined)
}

export class PendingReleases {
  readonly #pending: PendingRelease[] = []
  #isRepeating = false
  #keepsAliveUntil = LONG_AGO
  /**
   * The earliest time for another retry with the normal timeout instead of `BRIEF_TIMEOUT`. Unanswered commands keep
   * the process alive, so waiting until they've all timed out gives it a chance to exit.
   */
  #nextFullAttemptAt = LONG_AGO

  private constructor(
    private readonly clock: Required<Clock>,
    private readonly random: () => number,
    private readonly operationTimeout: number,
  ) {}

  static of(cache: object, clock: Required<Clock>, random: () => number, operationTimeout = 0): PendingReleases {
    if (!byCache.has(cache)) byCache.set(cache, new PendingReleases(clock, random, operationTimeout))
    return byCache.get(cache)!
  }

  /**
   * Queues a release for retry. Resolves when the lock is released or expires, or when the cache closes.
   *
   * @param timeout - The timeout of the `cache.with` view that acquired the lock, in milliseconds.
   */
  add(lock: Lock, timeout = this.operationTimeout): Promise<void> {
    return new Promise((onEnd) => {
      this.#pending.push({ lock, expiresAt: this.clock.now() + lock.ttl, timeout, onEnd })
      this.#keepsAliveUntil = this.clock.now() + RELEASE_GRACE
      if (!this.#isRepeating) void this.#repeat()
    })
  }

  async #repeat(): Promise<void> {
    this.#isRepeating = true
    let hasProgressed = false
    let isBrief = false
    while (this.#pending.length > 0) {
      if (!hasProgressed) {
        await this.#pause()
        isBrief = !this.#keepsAlive && this.clock.now() < this.#nextFullAttemptAt
      }
      const batch = this.#pending.splice(0, BATCH_SIZE)
      const ended = await Promise.all(batch.map((release) => this.#tryOnce(release, isBrief)))
      hasProgressed = ended.includes(true)
      if (!isBrief) this.#afterFullAttempt(batch)
    }
    this.#isRepeating = false
  }

  get #keepsAlive(): boolean {
    return this.clock.now() < this.#keepsAliveUntil
  }

  get #briefTimeout(): number {
    return Math.min(this.operationTimeout, BRIEF_TIMEOUT)
  }

  #afterFullAttempt(batch: readonly PendingRelease[]): void {
    const commandsEndAt = this.clock.now() + Math.max(...batch.map(({ timeout }) => timeout))
    this.#nextFullAttemptAt = Math.max(this.#nextFullAttemptAt, commandsEndAt + MIN_PAUSE)
  }

  #pause(): Promise<void> {
    const { clock } = this
    const delay = MIN_PAUSE + (MAX_PAUSE - MIN_PAUSE) * this.random()
    return new Promise((resolve) => {
      if (this.#keepsAlive) setWaitingTimer(clock, resolve, delay)
      else clock.setTimer(resolve, this.#briefTimeout + delay)
    })
  }

  /**
   * Attempts a release, and returns whether it's finished. After a transient failure, it moves to the back of the
   * queue, because other locks may be on healthy servers.
   */
  async #tryOnce(release: PendingRelease, isBrief: boolean): Promise<boolean> {
    try {
      if (this.clock.now() < release.expiresAt) await release.lock.release(isBrief ? this.#briefTimeout : undefined)
    } catch (error) {
      if (isTransient(error)) {
        this.#pending.push(release)
        return false
      }
    }
    release.onEnd()
    return true
  }
}
