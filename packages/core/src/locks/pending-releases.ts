/**
 * Repeats the releases that have failed, so that a blip does not block a lock for its whole TTL.
 *
 * The releases of one cache are repeated together, in batches, so an outage costs the same however many are pending. With a timer
 * each, their calls could also overlap without a gap, and a script would never exit during an outage.
 */
import { type Clock, hasSystemTimers, isFake, setWaitingTimer, withTimeout } from '../clock.js'
import { LONG_AGO } from '../duration.js'
import { isTransient } from './failures.js'
import type { Lock } from './lock.js'

/** The longest pause between two batches in a blip, ms. */
const MAX_PAUSE = 250
const BATCH_SIZE = 50
/** For so long a failed release keeps its process alive, and `close()` waits for it, so that a job outlasts a blip, ms. */
const RELEASE_GRACE = 5000

interface PendingRelease {
  readonly lock: Lock
  readonly expiresAt: number
  readonly onEnd: () => void
}

const byCache = /* @__PURE__ */ new WeakMap<object, PendingReleases>()

/** Waits a while for the locks that are still being freed. The time of a test may stand still, so there is no wait in a test. */
export async function awaitReleases(releases: Iterable<Promise<void>>, clock: Required<Clock>): Promise<void> {
  if (isFake() || !hasSystemTimers(clock)) return
  await withTimeout(clock, Promise.all(releases), RELEASE_GRACE, () => undefined).catch(() => undefined)
}

export class PendingReleases {
  readonly #pending: PendingRelease[] = []
  #isRepeating = false
  #keepsAliveUntil = LONG_AGO

  private constructor(
    private readonly clock: Required<Clock>,
    private readonly random: () => number,
    private readonly operationTimeout: number,
  ) {}

  static of(cache: object, clock: Required<Clock>, random: () => number, operationTimeout = 0): PendingReleases {
    if (!byCache.has(cache)) byCache.set(cache, new PendingReleases(clock, random, operationTimeout))
    return byCache.get(cache)!
  }

  /** Resolves when the lock is free or has expired, or the cache is closed. */
  add(lock: Lock): Promise<void> {
    return new Promise((onEnd) => {
      this.#pending.push({ lock, expiresAt: this.clock.now() + lock.ttl, onEnd })
      this.#keepsAliveUntil = this.clock.now() + RELEASE_GRACE
      if (!this.#isRepeating) void this.#repeat()
    })
  }

  async #repeat(): Promise<void> {
    this.#isRepeating = true
    let hasProgressed = false
    while (this.#pending.length > 0) {
      if (!hasProgressed) await this.#pause()
      const ended = await Promise.all(this.#pending.splice(0, BATCH_SIZE).map((release) => this.#tryOnce(release)))
      hasProgressed = ended.includes(true)
    }
    this.#isRepeating = false
  }

  #pause(): Promise<void> {
    const { clock } = this
    const delay = (MAX_PAUSE * (1 + this.random())) / 2
    return new Promise((resolve) => {
      if (clock.now() < this.#keepsAliveUntil) setWaitingTimer(clock, resolve, delay)
      // A command to a server that hangs keeps the process alive until its deadline, even if its call has failed before that.
      else clock.setTimer(resolve, this.operationTimeout + delay)
    })
  }

  /** Returns whether the release has ended. Otherwise it goes behind the others, whose servers may be up. */
  async #tryOnce(release: PendingRelease): Promise<boolean> {
    try {
      if (this.clock.now() < release.expiresAt) await release.lock.release()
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
