/**
 * Reads many keys with one promise per reply instead of several per key. Each reply's keys are handled as it arrives,
 * so a shard that hangs doesn't delay the renewal of sliding entries on the others.
 */
import { isPromise, type MaybePromise } from '@mtaio/core/engine'
import type { BatchReader, Lookup } from '../store/cache-store.js'

export class BatchRead implements BatchReader {
  readonly #reads: (PromiseSettledResult<Lookup> | undefined)[]
  /** The indexes of the keys that have been read, but not yet handled. */
  #arrived: number[] = []
  #onArrival: (() => void) | undefined

  constructor(size: number) {
    this.#reads = new Array(size)
  }

  onRead(index: number, found: Lookup): void {
    this.#add(index, { status: 'fulfilled', value: found })
  }

  onError(index: number, reason: unknown): void {
    this.#add(index, { status: 'rejected', reason })
  }

  /**
   * Resolves to each key's outcome, like `Promise.allSettled`.
   *
   * @param take - Handles a successful read. It runs in the caller's async context, and not in that of the socket.
   */
  async settle<R>(take: (index: number, found: Lookup) => MaybePromise<R>): Promise<PromiseSettledResult<R>[]> {
    const outcomes = new Array<PromiseSettledResult<R>>(this.#reads.length)
    const pending: Promise<unknown>[] = []
    for (let left = outcomes.length; left > 0;) {
      if (this.#arrived.length === 0) await new Promise<void>((resolve) => (this.#onArrival = resolve))
      const arrived = this.#arrived
      this.#arrived = []
      left -= arrived.length
      for (const index of arrived) {
        const read = this.#reads[index]!
        const outcome = read.status === 'rejected' ? read : outcomeOf(take, index, read.value)
        if (isPromise(outcome)) pending.push(outcome.then((settled) => (outcomes[index] = settled)))
        else outcomes[index] = outcome
      }
    }
    if (pending.length > 0) await Promise.all(pending)
    return outcomes
  }

  #add(index: number, read: PromiseSettledResult<Lookup>): void {
    // As with a promise, only a key's first outcome counts.
    if (this.#reads[index] !== undefined) return
    this.#reads[index] = read
    if (this.#arrived.push(index) === 1) this.#onArrival?.()
  }
}

function outcomeOf<R>(
  take: (index: number, found: Lookup) => MaybePromise<R>,
  index: number,
  found: Lookup,
): MaybePromise<PromiseSettledResult<R>> {
  try {
    const value = take(index, found)
    return isPromise(value) ? Promise.allSettled([value]).then(([outcome]) => outcome) : { status: 'fulfilled', value }
  } catch (reason) {
    return { status: 'rejected', reason }
  }
}
