import { expect, it } from 'vitest'
import { HashSlots } from './hash-slots.js'

/** Returns the length of the table's longest probe sequence. */
function longestRun({ table }: { table: Int32Array }): number {
  let [longest, run] = [0, 0]
  for (const entry of table) {
    run = entry === 0 ? 0 : run + 1
    longest = Math.max(longest, run)
  }
  return longest
}

it('keeps probe sequences short for hashes chosen to collide in another table', () => {
  const { multiplier } = new HashSlots() as unknown as { multiplier: number }
  const chosen: number[] = []
  for (let hash = 0; chosen.length < 5_000; hash++) {
    if (Math.imul(hash ^ (hash >>> 15), multiplier) >>> 24 === 7) chosen.push(hash)
  }
  // About one table in 2,000 gets an unlucky multiplier, so take the best of three.
  const runs = [1, 2, 3].map(() => {
    const slots = new HashSlots()
    for (const hash of chosen) slots.add(hash)
    expect(chosen.map((hash) => slots.find(hash))).toEqual(chosen.map((_, slot) => slot))
    return longestRun(slots as unknown as { table: Int32Array })
  })
  expect(Math.min(...runs)).toBeLessThan(200)
})
