/**
 * Repeats the releases that have failed, so that a blip does not block a lock for its whole TTL.
 *
 * A call of the cache keeps the process alive, and a pause does not. So the releases of one cache are repeated together, in rounds:
 * with a timer each, their calls could overlap without a gap, and a script would not exit during an outage.
 */
import type { Clock } from '../clock.js'
import { isTransient } from './failures.js'
import type { Lock } from './lock.js'

/** The longest pause between two rounds, ms. */
const MAX_PAUSE = 250

interface PendingRelease {
  readonly lock: Lock
  readonly expiresAt: number
  readonly onEnd: () => void
}

const byCache = /* @__PURE__ */ new WeakMap<object, PendingReleases>()

export class PendingReleases {
  readonly #pending = new Set<PendingRelease>()
  #isRepeating = false

  private constructor(
    private readonly clock: Required<Clock>,
    private readonly random: () => number,
  ) {}

  static of(cache: object, clock: Required<Clock>, random: () => number): PendingReleases {
    if (!byCache.has(cache)) byCache.set(cache, new PendingReleases(clock, random))
    return byCache.get(cache)!
  }

  /** Resolves when the lock is free or has expired, or the cache is closed. */
  add(lock: Lock): Promise<void> {
    return new Promise((onEnd) => {
      this.#pending.add({ lock, expiresAt: this.clock.now() + lock.ttl, onEnd })
      if (!this.#isRepeating) void this.#repeat()
    })
  }

  async #repeat(): Promise<void> {
    this.#isRepeating = true
    while (this.#pending.size > 0) {
      await new Promise<void>((resolve) => this.clock.setTimer(resolve, (MAX_PAUSE * (1 + this.random())) / 2))
      await Promise.all([...this.#pending].map((release) => this.#tryOnce(release)))
    }
    this.#isRepeating = false
  }

  async #tryOnce(release: PendingRelease): Promise<void> {
    try {
      await release.lock.release()
    } catch (error) {
      if (isTransient(error) && this.clock.now() < release.expiresAt) return
    }
    this.#pending.delete(release)
    release.onEnd()
  }
}
