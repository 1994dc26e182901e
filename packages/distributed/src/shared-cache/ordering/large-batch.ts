/**
 * Handles a `setMany` or `deleteMany` with more keys than can be in flight concurrently. Creating a queue for every key
 * up front would multiply its memory use. Instead, the whole batch takes one place in the call order, and each key is
 * queued shortly before it's sent, or when another operation uses that key.
 */
import { type PendingWriteBudget, weightOf } from './pending-write-budget.js'
import type { OperationCounter, Request } from './queued-operation.js'

/** The measured memory overhead of a key that hasn't been queued yet, in bytes. */
const BYTES_PER_KEY = 400

/** The memory budget that a batch counts against, and the callbacks through which it queues its keys. */
export interface BatchHost {
  readonly budget: PendingWriteBudget
  /** Queues the change for one key. The batch's `operationEnded` is called when that change finishes. */
  submit(key: string, request: Request): void
  onEnd(): void
}

export class LargeBatch implements OperationCounter {
  /** Resolves when the changes to all keys in the batch have finished. */
  readonly ended: Promise<void>
  /** The index of the next key to queue. All earlier keys have been queued. */
  #next = 0
  /**
   * Maps each unqueued key to its index. A map this large is slow to build, so it's created only when another operation
   * looks up a key.
   */
  #waiting: Map<string, number> | undefined
  readonly #weightPerKey: number
  #open: number
  readonly #end = Promise.withResolvers<void>()
  /** How many more keys can be queued right now. */
  #room = 0
  #isSubmitting = false
  /** The tags that the batch's remaining writes use, computed when a tag invalidation first needs them. */
  #tags: { readonly stored: Set<string>; hasUnknown: boolean } | undefined

  /** @param keys - Must not contain duplicates. */
  constructor(
    private readonly keys: readonly string[],
    private readonly requestAt: (index: number) => Request,
    private readonly host: BatchHost,
  ) {
    this.ended = this.#end.promise
    this.#open = keys.length
    const weight = keys.reduce((sum, _, index) => sum + weightOf(requestAt(index), BYTES_PER_KEY), 0)
    this.#weightPerKey = Math.ceil(weight / keys.length)
    host.budget.bytes += this.#weightPerKey * keys.length
  }

  /** Queues the key's change immediately, if it's part of this batch and isn't queued yet. */
  bringForward(key: string): void {
    const waiting = this.#waitingKeys()
    const index = waiting.get(key)
    if (index === undefined) return
    waiting.delete(key)
    this.host.submit(key, this.requestAt(index))
  }

  /**
   * Queues up to `count` more keys. If a change finishes synchronously and re-enters this method, the outer loop
   * continues instead of recursing.
   */
  advance(count: number): void {
    this.#room += count
    if (this.#isSubmitting) return
    this.#isSubmitting = true
    while (this.#room > 0 && this.#next < this.keys.length) {
      const index = this.#next++
      const key = this.keys[index]!
      if (this.#waiting?.delete(key) === false) continue
      this.#room--
      this.host.submit(key, this.requestAt(index))
    }
    this.#isSubmitting = false
  }

  operationEnded(): void {
    this.host.budget.bytes -= this.#weightPerKey
    if (--this.#open > 0) return this.advance(1)
    this.host.onEnd()
    this.#end.resolve()
  }

  /** Whether any unqueued key starts with the prefix. O(keys). */
  hasPrefix(prefix: string): boolean {
    for (const key of this.#waitingKeys().keys()) if (key.startsWith(prefix)) return true
    return false
  }

  /** Whether any unqueued write might use one of these tags. */
  storesAnyOf(tags: readonly string[]): boolean {
    const { stored } = this.#collectTags()
    return tags.some((tag) => stored.has(tag))
  }

  /**
   * Whether the rest of the batch might affect entries whose tags the client doesn't know. That's the case for
   * deletions, because only the store knows an existing entry's tags.
   */
  get hasUnknownTags(): boolean {
    return this.#collectTags().hasUnknown
  }

  #waitingKeys(): Map<string, number> {
    if (this.#waiting !== undefined) return this.#waiting
    this.#waiting = new Map()
    for (let index = this.#next; index < this.keys.length; index++) this.#waiting.set(this.keys[index]!, index)
    return this.#waiting
  }

  #collectTags(): { readonly stored: ReadonlySet<string>; readonly hasUnknown: boolean } {
    if (this.#tags !== undefined) return this.#tags
    this.#tags = { stored: new Set(), hasUnknown: false }
    for (let index = this.#next; index < this.keys.length; index++) {
      const { kind, tags = [] } = this.requestAt(index)
      if (kind !== 'set') this.#tags.hasUnknown = true
      for (const tag of tags) this.#tags.stored.add(tag)
    }
    return this.#tags
  }
}
