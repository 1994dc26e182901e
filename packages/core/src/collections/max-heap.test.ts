import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { MaxHeap } from './max-heap.js'

it('has the highest score on top after any updates and deletions', async () => {
  const step = fc.record({ item: fc.nat(30), score: fc.option(fc.nat(50), { freq: 3 }) })
  const property = fc.property(fc.array(step, { minLength: 100, maxLength: 300 }), (steps) => {
    const scores = new Map<number, number>()
    const heap = new MaxHeap<number>((item) => scores.get(item)!)
    for (const { item, score } of steps) {
      if (score !== null) {
        scores.set(item, score)
        heap.update(item)
      } else if (scores.delete(item)) heap.delete(item)
      expect(scores.get(heap.top!) ?? -1).toBe(Math.max(-1, ...scores.values()))
    }
  })
  await fc.assert(property, { numRuns: 100 })
})
