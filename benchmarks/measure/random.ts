/** Random numbers that are the same for the same seed. */
import { seededRandom as seededIntegers } from '../../packages/policies/src/testing/seeded-random.js'

/** The repository's seeded generator, drawing 32-bit unsigned integers. */
export function seededRandom(seed: number): () => number {
  const draw = seededIntegers(seed)
  return () => draw(2 ** 32)
}

/** Returns a uniformly shuffled copy of the items (Fisher–Yates). */
export function shuffled<T>(items: Iterable<T>, random: () => number): T[] {
  const list = [...items]
  for (let last = list.length - 1; last > 0; last--) {
    const other = random() % (last + 1)
    const swapped = list[last]!
    list[last] = list[other]!
    list[other] = swapped
  }
  return list
}
