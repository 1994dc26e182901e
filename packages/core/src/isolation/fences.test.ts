/** Fences track a load's initial tags exactly, and tags added later only as far back as the invalidation log reaches. */
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { type Fence, Fences } from './fences.js'

const unrelated = (count: number) => Array.from({ length: count }, (_, index) => `other ${index}`)

it('a fence stays valid unless one of its tags was invalidated after it opened', async () => {
  const tags = fc.subarray(['t', 'u', 'v'])
  const step = fc.oneof(
    fc.record({ do: fc.constantFrom('open', 'invalidate'), tags }),
    fc.record({ do: fc.constant('close'), which: fc.nat(3) }),
    fc.record({ do: fc.constant('fill the log'), count: fc.nat(400) }),
  )
  const property = fc.property(fc.array(step, { maxLength: 30 }), tags, (steps, late) => {
    const fences = new Fences()
    const open: { fence: Fence; early: string[]; invalidated: string[] }[] = []
    for (const step of steps) {
      if ('count' in step) fences.invalidate(unrelated(step.count))
      else if ('which' in step) for (const { fence } of open.splice(step.which, 1)) fences.close(fence)
      else if (step.do === 'open') {
        const fence = fences.open('k')
        fences.watch(fence, step.tags)
        open.push({ fence, early: step.tags, invalidated: [] })
      } else {
        fences.invalidate(step.tags)
        for (const { invalidated } of open) invalidated.push(...step.tags)
      }
      for (const { fence, early, invalidated } of open) {
        expect(fence.holds(late)).toBe(![...early, ...late].some((tag) => invalidated.includes(tag)))
      }
    }
  })
  await fc.assert(property, { numRuns: 200 })
})

it('a fence older than the invalidation log stays valid for its initial tags, but not for later ones', () => {
  const fences = new Fences()
  const fence = fences.open('k')
  fences.watch(fence, ['early'])
  // Few different tags, so that no hash collides by chance.
  const batch = Array<string>(100_000).fill('other')
  for (let round = 0; round < 10; round++) fences.invalidate(batch)
  expect([fence.holds(['early']), fence.holds(['late'])]).toEqual([true, true])
  const newer = fences.open('newer')
  for (let round = 0; round < 7; round++) fences.invalidate(batch)
  expect([fence.holds(['early']), fence.holds(['late']), newer.holds(['late'])]).toEqual([true, false, true])
})

it('visits a load only once, however often its tags are invalidated', () => {
  const fences = new Fences()
  let visits = 0
  for (let i = 0; i < 100; i++) {
    const fence = fences.open(`key ${i}`)
    fences.watch(fence, ['t', 'u'])
    Object.defineProperty(fence, 'isBroken', { set: () => visits++ })
  }
  for (let i = 0; i < 100; i++) fences.invalidate(['t', 'u'])
  expect(visits).toBe(100)
})
