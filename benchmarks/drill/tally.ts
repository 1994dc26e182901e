/** Counts failed, slow, and stale responses. The caller supplies all times, in milliseconds. */
import type { Product } from './database.js'

export type Price = Pick<Product, 'id' | 'price'>

export interface Visit {
  /** When the request was scheduled. Any delay in sending it counts toward its latency. */
  readonly began: number
  readonly ended: number
  readonly prices: readonly Price[]
  /** Why the request has failed, if it has. */
  readonly failure?: string
}

export interface Counts {
  readonly requests: number
  readonly failed: number
  /** The number of failed requests for each cause. */
  readonly failures: Readonly<Record<string, number>>
  /** Requests that were answered, but after more than `SLOW_MS`. */
  readonly slow: number
  /** Responses with at least one stale price. */
  readonly stale: number
  /**
   * The time from the end of the incident to the last failed, slow, or stale request. Omitted if they never stopped.
   */
  readonly secondsToRecover?: number
}

export const SLOW_MS = 1000
/** A shop has recovered once no request has failed, been slow, or been stale for this long. */
export const RECOVERED_AFTER_MS = 3000

export class Tally {
  readonly #graceMs: number
  readonly #changes = new Map<number, { price: number; at: number }[]>()
  readonly #failures: Record<string, number> = {}
  readonly #counts = { requests: 0, failed: 0, slow: 0, stale: 0 }
  #lastBadRequestAt = Number.NEGATIVE_INFINITY

  /** @param graceMs - how long the previous price is still acceptable after a change */
  constructor(graceMs: number) {
    this.#graceMs = graceMs
  }

  addVisit({ began, ended, prices, failure }: Visit): void {
    const isSlow = failure === undefined && ended - began > SLOW_MS
    const isStale = prices.some((price) => this.#isStale(price, began))
    this.#counts.requests++
    if (isSlow) this.#counts.slow++
    if (isStale) this.#counts.stale++
    if (failure !== undefined) {
      this.#counts.failed++
      this.#failures[failure] = (this.#failures[failure] ?? 0) + 1
    }
    if (isSlow || isStale || failure !== undefined) this.#lastBadRequestAt = Math.max(this.#lastBadRequestAt, began)
  }

  /** @param at - when the writer received confirmation of the commit */
  addChange({ id, price }: Price, at: number): void {
    this.#changes.set(id, [...(this.#changes.get(id) ?? []), { price, at }])
  }

  isRecoveredAt(time: number): boolean {
    return this.#lastBadRequestAt <= time - RECOVERED_AFTER_MS
  }

  /** @param deadline - the time by which the shop must have recovered */
  count(incidentEnded: number, deadline: number): Counts {
    const secondsToRecover = Math.max(0, this.#lastBadRequestAt - incidentEnded) / 1000
    return { ...this.#counts, failures: this.#failures, ...(this.isRecoveredAt(deadline) && { secondsToRecover }) }
  }

  #isStale({ id, price }: Price, began: number): boolean {
    return (this.#changes.get(id) ?? []).some((change) => change.price > price && change.at + this.#graceMs < began)
  }
}
