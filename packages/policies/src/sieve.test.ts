import { describe, expect, it } from 'vitest'
import { beside, type Model } from '../test-support/model-property.js'
import type { Policy } from './policy.js'
import { sieve as makeSieve } from './sieve.js'

/** Keeps entries oldest first, each with its visited bit. The hand is an array index. */
class SIEVEModel implements Model {
  entries: { slot: number; visited: boolean }[] = []
  hand = 0
  insert(slot: number) {
    this.entries.push({ slot, visited: false })
  }
  use(slot: number) {
    this.entries.find((entry) => entry.slot === slot)!.visited = true
  }
  remove(slot: number, evicted: boolean) {
    if (evicted && slot === this.order()[0]) this.hand = this.sweep(this.entries, this.hand)
    const index = this.entries.findIndex((entry) => entry.slot === slot)
    this.entries.splice(index, 1)
    if (index < this.hand) this.hand--
    if (this.hand === this.entries.length) this.hand = 0
  }
  /** Returns where the hand stops, and clears the visited bits that it passes. */
  sweep(entries: { slot: number; visited: boolean }[], from: number) {
    let hand = from
    for (; entries[hand]!.visited; hand = (hand + 1) % entries.length) entries[hand]!.visited = false
    return hand
  }
  /** Evicts from a copy until nothing is left. */
  order() {
    const entries = this.entries.map((entry) => ({ ...entry }))
    const order: number[] = []
    for (let hand = this.hand; entries.length > 0;) {
      hand = this.sweep(entries, hand)
      order.push(entries.splice(hand, 1)[0]!.slot)
      if (hand === entries.length) hand = 0
    }
    return order
  }
}

describe('SIEVE', () => {
  it.each([
    { what: 'few entries', capacity: 4 },
    { what: 'arrays about to grow', capacity: 68, first: 62 },
    { what: 'slots far apart', capacity: 30, stride: 97 },
  ])("matches a reference model's eviction order over random operations: $what", async (run) => {
    await beside(
      makeSieve,
      () => new SIEVEModel(),
      run,
      (sieve, model) => {
        expect([...sieve.order()]).toEqual(model.order())
      },
    )
  })

  it('evicts a new entry before entries that the hand has already passed', () => {
    const sieve = withSlots(4)
    sieve.onHit(0)
    sieve.onHit(1)
    expect([...sieve.order()]).toEqual([2, 3, 0, 1])
    sieve.onRemove(2, true)
    sieve.onInsert(2, 0, 1)
    expect([...sieve.order()]).toEqual([3, 2, 0, 1])
  })

  it('counts an update as a use', () => {
    const sieve = withSlots(2)
    sieve.onUpdate(0, 1)
    expect(sieve.victim()).toBe(1)
  })

  it('evicts the entry at the hand when every entry has been visited', () => {
    const sieve = withSlots(3)
    for (const slot of [0, 1, 2]) sieve.onHit(slot)
    expect(sieve.victim()).toBe(0)
    sieve.onRemove(0, true)
    expect([...sieve.order()]).toEqual([1, 2])
    sieve.onInsert(0, 0, 1)
    expect([...sieve.order()]).toEqual([1, 2, 0])
  })
})

function withSlots(count: number): Policy {
  const sieve = makeSieve(count)
  for (let slot = 0; slot < count; slot++) sieve.onInsert(slot, 0, 1)
  return sieve
}
