import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { SmallSetMap } from './small-set.js'

it('matches a Map of Sets, including order, after random additions and deletions', async () => {
  const keys = ['a', 'b', '7']
  const step = fc.record({ isAdded: fc.boolean(), key: fc.constantFrom(...keys), member: fc.nat(2) })
  const property = fc.property(fc.array(step, { maxLength: 60, size: 'max' }), (steps) => {
    const sets = new SmallSetMap<number>()
    const model = new Map<string, Set<number>>()
    for (const { isAdded, key, member } of steps) {
      if (isAdded) {
        sets.add(key, member)
        model.set(key, (model.get(key) ?? new Set<number>()).add(member))
      } else {
        sets.delete(key, member)
        model.get(key)?.delete(member)
        if (model.get(key)?.size === 0) model.delete(key)
      }
      expect({ size: sets.size, all: sets.all(), byKey: keys.map((each) => sets.of(each)) }).toEqual({
        size: model.size,
        all: [...model.values()].flatMap((members) => [...members]),
        byKey: keys.map((each) => [...(model.get(each) ?? [])]),
      })
    }
  })
  await fc.assert(property, { numRuns: 100 })
})
