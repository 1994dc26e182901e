import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { GhostQueue } from './ghost-queue.js'
import type { HashSlots } from './hash-slots.js'
import type { SlotLists } from './slot-lists.js'

function hashesOf(queue: GhostQueue): number[] {
  const { slots, lists } = queue as unknown as { slots: HashSlots; lists: SlotLists }
  expect([...lists.slotsOf(0)]).toHaveLength(slots.size)
  return [...lists.slotsOf(0)].map((slot) => slots.hashOf(slot) >>> 0)
}

const hashes = fc.oneof(
  fc.nat(40),
  // These hashes share one probe sequence or lie at the 32-bit boundaries.
  fc.nat(40).map((n) => Math.imul(n, 0x144cbc89) >>> 0),
  fc.constantFrom(0, 0x7fffffff, 0x80000000, 0xffffffff),
)

const step = fc.oneof(
  { weight: 6, arbitrary: fc.record({ kind: fc.constant('push' as const), value: hashes }) },
  { weight: 3, arbitrary: fc.record({ kind: fc.constant('take' as const), value: hashes }) },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant('trim' as const), value: fc.nat(30) }) },
)

describe('GhostQueue', () => {
  it('matches an array model over random push, take, and trimTo calls', async () => {
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 300, size: 'max' }), (steps) => {
        const queue = new GhostQueue()
        let model: number[] = []
        for (const { kind, value } of steps) {
          const others = model.filter((other) => other !== value)
          if (kind === 'trim') {
            queue.trimTo(value)
            model = value === 0 ? [] : model.slice(-value)
          } else if (kind === 'push') {
            queue.push(value)
            model = [...others, value]
          } else {
            expect(queue.take(value)).toBe(model.length > others.length)
            model = others
          }
          expect(hashesOf(queue)).toEqual(model)
        }
      }),
    )
  })

  it('keeps its memory bounded over a million insertions', () => {
    const queue = new GhostQueue()
    for (let hash = 0; hash < 1_000_000; hash++) {
      queue.push(hash)
      if (hash % 3 > 0) queue.take(hash - 1)
      queue.trimTo(100)
    }
    expect(hashesOf(queue)).toHaveLength(100)
    const { slots } = queue as unknown as { slots: { hashes: Int32Array } }
    expect(slots.hashes.length).toBeLessThanOrEqual(256)
  })
})
