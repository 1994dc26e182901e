/** Measures how stale a page's prices are, relative to the writes committed before its request started. */
import { FIRST_AMOUNT } from './catalogue.js'

export interface Price {
  readonly productId: number
  readonly amount: number
}

export class PriceHistory {
  /** For each product, when each of its amounts was replaced. */
  readonly #replacedAt = new Map<number, number[]>()

  /** Notes that a write has added 1 to a price. */
  raise(productId: number, committedAt: number): void {
    this.#replacedAt.set(productId, [...(this.#replacedAt.get(productId) ?? []), committedAt])
  }

  /** Returns how long the stalest price had been outdated at `readAt`, or `undefined` if all prices were current. */
  ageOf(prices: readonly Price[], readAt: number): number | undefined {
    const replacedAt = prices.map(
      ({ productId, amount }) => this.#replacedAt.get(productId)?.[amount - FIRST_AMOUNT] ?? readAt,
    )
    const age = readAt - Math.min(...replacedAt)
    return age > 0 ? age : undefined
  }
}
