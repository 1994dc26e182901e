/**
 * Retries revalidations that couldn't reach the cache. Next.js considers them done and won't retry them itself.
 *
 * The cache's own retry queue isn't enough. It deletes the tagged entries but doesn't update the revalidation log, so
 * prerendered pages would stay valid. This class therefore retries the whole revalidation.
 */
import { CacheBatchError, CacheConnectionError } from '@mtaio/exceptions'
import { setBackgroundTimer } from '../../../async/clock.js'
import { type Durations, expireOf, type History, now, revalidationAt } from './history.js'

/** The delay between retries, in milliseconds. */
const RETRY_DELAY = 250
const MAX_TAGS = 10_000

export interface RevalidationTarget {
  /** Rejects while the cache cannot be reached. */
  probe(): Promise<unknown>
  revalidate(tags: readonly string[], durations: Durations): Promise<void>
  revalidateAll(): Promise<void>
  /** Called when the queued revalidations are dropped because of a non-retryable error. */
  onLost(error: unknown): void
}

export class FailedRevalidations {
  readonly #target: RevalidationTarget
  /**
   * Queued revalidations by tag. A tag that fails again gets a new object, so that an in-flight retry doesn't remove it
   * from the queue.
   */
  readonly #byTag = new Map<string, { readonly expire: number }>()
  /** The number of tags that didn't fit in the queue. While it's above 0, every tag is treated as expired. */
  #overflow = 0
  #isRetrying = false

  constructor(target: RevalidationTarget) {
    this.#target = target
  }

  /** Queues a revalidation if `error` is retryable, and returns whether it did. */
  add(tags: readonly string[], durations: Durations, error: unknown): boolean {
    if (!isRetryable(error)) return false
    for (const tag of tags) {
      const before = this.#byTag.get(tag)
      if (before === undefined && this.#byTag.size >= MAX_TAGS) this.#overflow++
      else this.#byTag.set(tag, { expire: Math.min(expireOf(durations), before?.expire ?? Number.POSITIVE_INFINITY) })
    }
    if (!this.#isRetrying) void this.#retry()
    return true
  }

  /** Returns the queued revalidations for these tags, timestamped as if they had just happened. */
  historiesOf(tags: readonly string[]): History[] {
    if (this.#overflow > 0) return [revalidationAt(now(), undefined)]
    return tags.flatMap((tag) => (this.#byTag.has(tag) ? revalidationAt(now(), this.#byTag.get(tag)) : []))
  }

  async #retry(): Promise<void> {
    this.#isRetrying = true
    while (this.#byTag.size > 0 || this.#overflow > 0) {
      await new Promise<void>((resolve) => void setBackgroundTimer(resolve, RETRY_DELAY))
      try {
        await this.#deliver()
      } catch (error) {
        if (isRetryable(error)) continue
        this.#byTag.clear()
        this.#overflow = 0
        this.#target.onLost(error)
      }
    }
    this.#isRetrying = false
  }

  async #deliver(): Promise<void> {
    await this.#target.probe()
    const overflow = this.#overflow
    const waiting = [...this.#byTag]
    if (overflow > 0) await this.#target.revalidateAll()
    else {
      for (const expire of new Set(waiting.map(([, durations]) => durations.expire))) {
        const tags = waiting.filter(([, durations]) => durations.expire === expire).map(([tag]) => tag)
        await this.#target.revalidate(tags, { expire })
      }
    }
    this.#overflow -= overflow
    for (const [tag, durations] of waiting) if (this.#byTag.get(tag) === durations) this.#byTag.delete(tag)
  }
}

/**
 * Returns whether an error is retryable. That includes authentication and permission errors, because the stale pages
 * will still be on the server once the password or ACL is fixed.
 */
function isRetryable(error: unknown): boolean {
  if (error instanceof CacheBatchError) return [...error.failed.values()].every(isRetryable)
  return error instanceof CacheConnectionError
}
