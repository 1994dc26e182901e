/** Deletes old rows of a source's log now and then. Pruning runs beside the polls, which must not wait for it. */
import { systemClock } from '../async/clock.js'
import { LONG_AGO } from '../input/duration.js'
import type { Source } from './source.js'

const MAX_ROWS = 10_000

export class Pruner {
  #dueAt = LONG_AGO

  /** @param interval - the time between two calls of the source, unless it has more rows than one call deletes, ms */
  constructor(
    private readonly source: Pick<Source, 'prune'>,
    private readonly interval: number,
    private readonly onError: (error: unknown) => void,
  ) {}

  pruneIfDue(): void {
    const now = systemClock.now()
    if (now < this.#dueAt) return
    this.#dueAt = now + this.interval
    this.source.prune?.(MAX_ROWS).then((rows) => {
      if (rows >= MAX_ROWS) this.#dueAt = LONG_AGO
    }, this.onError)
  }
}
