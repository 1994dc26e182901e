import { describe, expect, it } from 'vitest'
import { seededRandom } from '../testing/seeded-random.js'
import { EvictedKeys, UNITS } from './evicted-keys.js'

const ENTRIES = 4096
const hashOf = (key: number) => Math.imul(key + 1, 0x9e3779b1) ^ 0x5bd1e995

/** Returns the history after the given number of evictions. */
function full(evictions = 10 * ENTRIES): EvictedKeys {
  const keys = new EvictedKeys()
  keys.fit(ENTRIES)
  for (let key = 0; key < evictions; key++) keys.add(hashOf(key), key % 16)
  return keys
}

describe('EvictedKeys', () => {
  it('recalls the use count and eviction age of over 95% of recently evicted keys', () => {
    const keys = full()
    let found = 0
    let mistaken = 0
    for (let back = 0; back < ENTRIES; back++) {
      const key = 10 * ENTRIES - 1 - back
      const away = keys.recall(hashOf(key))
      if (away < 0) continue
      found++
      const off = Math.abs(away - (back / (3 * ENTRIES)) * UNITS)
      if (keys.uses !== key % 16 || off > 1) mistaken++
    }
    expect(mistaken / ENTRIES).toBeLessThan(0.001)
    expect(found / ENTRIES).toBeGreaterThan(0.95)
  })

  it('has a false positive rate below 0.2% for old and unseen keys', () => {
    const keys = full()
    let taken = 0
    for (let key = 0; key < 7 * ENTRIES; key++) if (keys.recall(hashOf(key)) >= 0) taken++
    for (let key = 1e6; key < 1e6 + 7 * ENTRIES; key++) if (keys.recall(hashOf(key)) >= 0) taken++
    expect(taken / (14 * ENTRIES)).toBeLessThan(0.002)
  })

  it('forgets a key once it has been recalled', () => {
    const keys = full()
    const last = hashOf(10 * ENTRIES - 1)
    expect(keys.recall(last)).toBe(0)
    expect(keys.recall(last)).toBe(-1)
    expect(keys.uses).toBe(0)
  })

  it("halves an evicted key's use count each time the cache halves its own counts", () => {
    const keys = full()
    for (const [times, count] of [15, 7, 3, 1, 0].entries()) {
      keys.add(hashOf(-1), 15)
      keys.halvings += times
      expect(keys.recall(hashOf(-1))).toBe(0)
      expect(keys.uses).toBe(count)
    }
  })

  it("behaves like a Map as long as its buckets don't overflow", () => {
    const random = seededRandom(1)
    const keys = new EvictedKeys()
    keys.fit(ENTRIES)
    const model = new Map<number, number>()
    for (let step = 0; step < 20_000; step++) {
      const key = random(200)
      if (random(2) === 0) {
        if (model.has(key)) continue
        const count = random(16)
        keys.add(hashOf(key), count)
        model.set(key, count)
      } else {
        expect(keys.recall(hashOf(key)) >= 0).toBe(model.has(key))
        expect(keys.uses).toBe(model.get(key) ?? 0)
        model.delete(key)
      }
    }
  })

  it('uses 12 bytes per cache entry', () => {
    const { records } = full() as unknown as { records: Int32Array }
    expect(records.byteLength).toBe(12 * ENTRIES)
  })

  it('forgets all keys when the cache grows to more than twice its size', () => {
    const keys = full()
    keys.fit(2 * ENTRIES)
    expect(keys.recall(hashOf(10 * ENTRIES - 1))).toBe(0)
    keys.fit(2 * ENTRIES + 1)
    expect(keys.recall(hashOf(10 * ENTRIES - 2))).toBe(-1)
  })
})
