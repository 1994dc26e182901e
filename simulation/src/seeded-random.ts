/** Random numbers from a seed: the same seed gives the same numbers on every machine. Not for secrets. */
import { seededRandom } from '../../packages/policies/src/testing/seeded-random.js'

export class SeededRandom {
  private readonly draw: (bound: number) => number

  constructor(seed: number) {
    // Scramble the seed, so that consecutive seeds give unrelated sequences.
    this.draw = seededRandom(
      Math.imul(seed ^ (seed >>> 16), 0x45d9f3b) + Math.imul(Math.floor(seed / 2 ** 32), 0x9e3779b1),
    )
  }

  /** Uniform in [0, 1). */
  next(): number {
    return this.draw(2 ** 32) / 2 ** 32
  }

  /** Returns an independent generator, seeded from this one. */
  fork(): SeededRandom {
    return new SeededRandom(this.integer(2 ** 32))
  }

  /** An integer from 0 to `below` − 1. */
  integer(below: number): number {
    return Math.floor(this.next() * below)
  }

  between(low: number, high: number): number {
    return low + this.next() * (high - low)
  }

  chance(share: number): boolean {
    return this.next() < share
  }

  pick<V>(values: readonly V[]): V {
    return values[this.integer(values.length)]!
  }

  /**
   * Returns a shuffled copy (Fisher-Yates). Sorting with a random comparator would depend on the runtime's sorting
   * algorithm.
   */
  shuffled<V>(values: readonly V[]): V[] {
    const copy = [...values]
    for (let last = copy.length - 1; last > 0; last--) {
      const other = this.integer(last + 1)
      ;[copy[last], copy[other]] = [copy[other]!, copy[last]!]
    }
    return copy
  }

  /** Picks a name, with a probability proportional to its weight. */
  weighted<N extends string>(weights: Readonly<Record<N, number>>): N {
    let total = 0
    for (const name in weights) total += weights[name]
    let left = this.next() * total
    let last: N | undefined
    for (const name in weights) {
      left -= weights[name]
      if (left < 0) return name
      last = name
    }
    return last!
  }
}
