/**
 * An ordered log of the tags that were invalidated while loads were in flight. It's needed because a loader may not set
 * its tags until it finishes.
 *
 * Each tag is stored as a 32-bit hash, and is only needed while an earlier load is still running. When in doubt, the
 * log reports a tag as invalidated, which costs an extra load but never serves stale data. That happens on a hash
 * collision (1 in 40,000 after 100,000 invalidations), or if a load outlasts `MAX_LENGTH` invalidations.
 */

import { hashString, randomSeed } from '../collections/key-index.js'
import { FOREVER } from '../input/duration.js'

/**
 * The number of recent tag invalidations that the log can always hold (4 MB of hashes). Older ones are dropped once it
 * grows 50% beyond this.
 */
const MAX_LENGTH = 2 ** 20
const MIN_ROOM = 256

export class TagLog {
  /** The position of the next tag, which equals the total number of tags ever logged. */
  end = 0
  /** The position of the oldest tag still in the log. */
  #start = 0
  #hashes: Int32Array | undefined
  #seed = 0

  /** @param oldestNeeded - Returns the oldest log position that may still be looked up. */
  constructor(private readonly oldestNeeded: () => number) {}

  add(tag: string): void {
    if (!this.#hashes || this.end - this.#start === this.#hashes.length) this.#makeRoom()
    this.#hashes![this.end++ - this.#start] = hashString(tag, this.#seed)
  }

  /** Returns the tag's first position at or after `since`, or `Infinity` if there's none. This is a linear scan. */
  find(tag: string, since: number): number {
    if (since < this.#start) return since
    const index = this.#from(since).indexOf(hashString(tag, this.#seed))
    return index < 0 ? FOREVER : since + index
  }

  clear(): void {
    this.#start = this.end
    this.#hashes = undefined
  }

  #from(position: number): Int32Array | number[] {
    return this.#hashes?.subarray(position - this.#start, this.end - this.#start) ?? []
  }

  #makeRoom(): void {
    // Use a random seed, because tags may come from untrusted input that's crafted to collide.
    if (!this.#hashes) this.#seed = randomSeed()
    const start = Math.max(this.#start, this.oldestNeeded(), this.end - MAX_LENGTH)
    const kept = this.#from(start)
    this.#hashes = new Int32Array(kept.length + Math.max(MIN_ROOM, kept.length >> 1))
    this.#hashes.set(kept)
    this.#start = start
  }
}
