/**
 * Tells a slow server from a slow response. Like CoDel, it uses the minimum over an interval: a large value or a burst
 * delays only some responses, whereas distance or a standing queue delays them all.
 *
 * A histogram can't do this job. A server that reads avoid may get only one poll for notes per second, so its median
 * would take minutes to show a recovery.
 */
import { LONG_AGO } from '@mtaio/core/engine'

/** In ms. A longer interval lets an overloaded link's queue grow until `getOrSet` reloads cached values. */
const INTERVAL = 100

/** A server's recent response times, in ms. */
export class ResponseTimes {
  latest = 0
  /** An interval starts with a response, so idle time never counts as slowness. */
  #intervalStart = LONG_AGO
  #minimum = 0
  #previousMinimum = 0

  /** The shortest response time of the last two intervals. */
  get sustained(): number {
    return Math.min(this.#previousMinimum, this.#minimum)
  }

  record(at: number, took: number): void {
    this.latest = took
    if (at - this.#intervalStart > INTERVAL) {
      this.#intervalStart = at
      this.#previousMinimum = this.#minimum
      this.#minimum = took
    } else this.#minimum = Math.min(this.#minimum, took)
  }
}
