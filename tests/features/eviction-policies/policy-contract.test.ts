import { describe, expect, it } from 'vitest'
import { POLICIES } from '../../../packages/policies/src/index.js'
import { LRU } from '../../../packages/policies/src/lru.js'
import type { Policy } from '../../../packages/policies/src/policy.js'
import { policyContract } from '../../../packages/policies/src/testing/index.js'
import { seededRandom } from '../../../packages/policies/src/testing/seeded-random.js'

describe.each(Object.entries(POLICIES))('%s satisfies the policy contract', (_, make) => {
  for (const { name, run } of policyContract(make)) it(name, run)
})

/** Policies that each have one deliberate bug. */
const faulty: Record<string, () => Policy> = {
  'forgets a departure': () => overLRU({ onRemove: () => {} }),
  'loses an entry on a hit': () => overLRU({ onHit: (slot, lru) => lru.onRemove(slot) }),
  'always names slot 0': () => overLRU({ victim: () => 0 }),
  'names the last of its order': () => overLRU({ victim: (lru) => [...lru.order()].at(-1) ?? -1 }),
  'orders one entry twice': () => overLRU({ order: (slots) => [...slots, ...slots.slice(0, 1)] }),
  'leaves one entry out of its order': () => overLRU({ order: (slots) => slots.slice(0, -1) }),
  'removes the victim by itself': () =>
    overLRU({
      victim: (lru) => {
        const victim = lru.victim()
        if (victim !== -1) lru.onRemove(victim)
        return victim
      },
    }),
  'knows 64 slots only': () => overLRU({ onInsert: (slot, lru) => slot < 64 && lru.onInsert(slot) }),
  'assumes that hashes are never negative': () => {
    const policy = overLRU({})
    const buckets = Array.from({ length: 16 }, () => ({ count: 0 }))
    return {
      ...policy,
      onInsert(slot, hash, weight) {
        buckets[hash % 16]!.count++
        policy.onInsert(slot, hash, weight)
      },
    }
  },
  'assumes that only its victim is evicted': () => {
    const policy = overLRU({})
    return { ...policy, onRemove: (slot, evicted) => policy.onRemove(evicted ? policy.victim() : slot, evicted) }
  },
  'chooses by chance': () => {
    const residents: number[] = []
    return {
      onInsert: (slot) => residents.splice(draw(residents.length + 1), 0, slot),
      onHit: () => {},
      onUpdate: () => {},
      onRemove: (slot) => residents.splice(residents.indexOf(slot), 1),
      victim: () => residents[0] ?? -1,
      order: () => residents,
    }
  },
}

const draw = seededRandom(7)

describe('the policy contract detects a faulty policy that', () => {
  for (const [fault, make] of Object.entries(faulty)) {
    it(fault, () => {
      const cases = policyContract(make)
      expect(() => {
        for (const { run } of cases) run()
      }).toThrow()
    })
  }
})

interface Fault {
  onInsert?: (slot: number, lru: LRU) => void
  onHit?: (slot: number, lru: LRU) => void
  onRemove?: (slot: number) => void
  victim?: (lru: LRU) => number
  order?: (slots: number[]) => number[]
}

function overLRU(fault: Fault): Policy {
  const lru = new LRU()
  return {
    onInsert: (slot) => (fault.onInsert ? fault.onInsert(slot, lru) : lru.onInsert(slot)),
    onHit: (slot) => (fault.onHit ? fault.onHit(slot, lru) : lru.onHit(slot)),
    onUpdate: (slot) => lru.onUpdate(slot),
    onRemove: (slot) => (fault.onRemove ? fault.onRemove(slot) : lru.onRemove(slot)),
    victim: () => (fault.victim ? fault.victim(lru) : lru.victim()),
    order: () => (fault.order ? fault.order([...lru.order()]) : lru.order()),
  }
}

/** The policy that the README shows. */
class LIFO implements Policy {
  private readonly slots: number[] = []
  onInsert(slot: number) {
    this.slots.unshift(slot)
  }
  onHit() {}
  onUpdate() {}
  onRemove(slot: number) {
    this.slots.splice(this.slots.indexOf(slot), 1)
  }
  victim() {
    return this.slots[0] ?? -1
  }
  order() {
    return this.slots
  }
}

describe('a custom LIFO policy satisfies the policy contract', () => {
  for (const { name, run } of policyContract(() => new LIFO())) it(name, run)
})
