/**
 * Periodically deletes old rows from the change log. Pruning runs in the background so that polls don't wait for it.
 */
import { systemClock } from '../../async/clock.js'
import { LONG_AGO } from '../../input/duration.js'
import type { Source } from './source.js'

const MAX_ROWS = 10_000

export class Pruner {
  #dueAt = LONG_AGO

  /**
   * @param interval - The time between prunes, in milliseconds. After a full batch, the next prune is due immediately.
   */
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
