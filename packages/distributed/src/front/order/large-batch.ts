/**
 * A `setMany` or `deleteMany` with more keys than are with the store at a time. A step and a queue for each key would take several
 * times the memory of the call itself. So the batch has one place in the order, and a key gets its step only when its turn is near,
 * or when another call needs that key.
 */
import { type Backlog, weightOf } from './backlog.js'
import type { Request, StepCounter } from './step.js'

/** Measured: what a key takes while it has no step, in bytes. */
const BYTES_PER_KEY = 400

/** What a batch needs of its `CallOrder`. */
export interface BatchOwner {
  readonly backlog: Backlog
  /** Makes the step of a key, which reports its end to the batch. */
  submit(key: string, request: Request): void
  onEnd(): void
}

export class LargeBatch implements StepCounter {
  /** Resolves when the steps of all keys have ended. */
  readonly ended: Promise<void>
  /** The keys before this index have their steps. */
  #next = 0
  /** The indexes of the keys without a step. So large a map is slow, so it is only made once another call asks for a key. */
  #waiting: Map<string, number> | undefined
  readonly #weightPerKey: number
  #open: number
  #end!: () => void
  /** How many more keys may get a step now. */
  #room = 0
  #isSubmitting = false
  /** Collected when the first tag invalidation asks. */
  #tags: { readonly stored: Set<string>; hasUnknown: boolean } | undefined

  /** @param keys - distinct */
  constructor(
    private readonly keys: readonly string[],
    private readonly requestAt: (index: number) => Request,
    private readonly owner: BatchOwner,
  ) {
    this.ended = new Promise((resolve) => (this.#end = resolve))
    this.#open = keys.length
    const weight = keys.reduce((sum, _, index) => sum + weightOf(requestAt(index), BYTES_PER_KEY), 0)
    this.#weightPerKey = Math.ceil(weight / keys.length)
    owner.backlog.bytes += this.#weightPerKey * keys.length
  }

  /** Gives the key its step now, if it is one of this batch and has none. */
  bringForward(key: string): void {
    const waiting = this.#waitingKeys()
    const index = waiting.get(key)
    if (index === undefined) return
    waiting.delete(key)
    this.owner.submit(key, this.requestAt(index))
  }

  /** Gives the next keys their steps. A step may end while it is being submitted. The loop then goes on, and the stack does not grow. */
  advance(count: number): void {
    this.#room += count
    if (this.#isSubmitting) return
    this.#isSubmitting = true
    while (this.#room > 0 && this.#next < this.keys.length) {
      const index = this.#next++
      const key = this.keys[index]!
      if (this.#waiting?.delete(key) === false) continue
      this.#room--
      this.owner.submit(key, this.requestAt(index))
    }
    this.#isSubmitting = false
  }

  stepEnded(): void {
    this.owner.backlog.bytes -= this.#weightPerKey
    if (--this.#open > 0) return this.advance(1)
    this.owner.onEnd()
    this.#end()
  }

  /** Whether a key without a step has this prefix. O(keys). */
  hasPrefix(prefix: string): boolean {
    for (const key of this.#waitingKeys().keys()) if (key.startsWith(prefix)) return true
    return false
  }

  /** Whether a key without a step may get one of these tags. */
  storesAnyOf(tags: readonly string[]): boolean {
    const { stored } = this.#collectTags()
    return tags.some((tag) => stored.has(tag))
  }

  /** Whether a key without a step may be deleted. Only the store knows the tags of its entry. */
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
