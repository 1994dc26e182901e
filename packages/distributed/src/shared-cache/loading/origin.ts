/** Decides whether callers can share a load, or its cached error, although other clients may have changed the key. */
import type { Answer, LoadOrigin, LoadOutcome } from '@mtaio/core/engine'
import type { Entries } from '../entries.js'
import { LoadState, type SharedRead } from './load-state.js'
import type { Lookups } from './lookups.js'

export class Origin<T> implements LoadOrigin<T, LoadState<T>> {
  constructor(
    private readonly read: SharedRead,
    private readonly entries: Entries<T>,
    private readonly lookups: Lookups<T>,
  ) {}

  hasChanged(joiner: LoadState<T>): boolean {
    const { read } = this
    read.mayHaveJoiners = true
    if (joiner.basis === undefined) return false
    // A load that started during an outage has no read to compare against, so assume that the key changed.
    if (read.basis === undefined) return true
    return this.entries.store.hasChanged(joiner.key, read.basis, joiner.basis)
  }

  /**
   * Callers that joined an in-flight load can't use its result if one of its tags was invalidated. The tags that a
   * caller passed were checked when it joined. If the result has additional tags, this reads the key once more to check
   * them for all callers.
   */
  forJoiners(answer: Answer<T>): LoadOutcome<T, LoadState<T>> {
    const { tags = [] } = answer
    let checked: Promise<LoadOutcome<T, LoadState<T>>> | undefined
    return ({ key, call }) => {
      if (tags.every((tag) => call.options.tags?.includes(tag))) return answer
      checked ??= this.lookups.findAgain(key, call, tags).then((found) => {
        const next = new LoadState(found)
        return this.hasChanged(next) ? { found: next } : answer
      })
      return checked
    }
  }
}
