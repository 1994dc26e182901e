import { CacheConfigError } from '@mtaio/exceptions'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { FIFO, fifo } from '../fifo.js'
import { lru } from '../lru.js'
import type { Policy } from '../policy.js'
import { RequestsBuilder, requestsOf, totalWeight } from './requests.js'
import { simulate } from './simulate.js'

type Weighed = [key: string, weight: number]

/** A reference LRU based on `Map` order. It never evicts zero-weight entries. */
function plainLru(requests: readonly Weighed[], capacity: number) {
  const residents = new Map<string, number>()
  let hits = 0
  let weightOfHits = 0
  for (const [key, weight] of requests) {
    const before = residents.get(key)
    if (before !== undefined) {
      hits++
      weightOfHits += weight
      residents.delete(key)
      residents.set(key, before)
    } else if (weight <= capacity) {
      const held = () => [...residents.values()].reduce((sum, each) => sum + each, 0)
      while (held() + weight > capacity) residents.delete([...residents].find(([, each]) => each > 0)![0])
      residents.set(key, weight)
    }
  }
  return { hits, weightOfHits }
}

const weighed = fc.array(fc.tuple(fc.constantFrom(...'abcdefghijkl'), fc.integer({ min: 0, max: 9 })), {
  minLength: 1,
  maxLength: 200,
  size: 'max',
})

function traceOf(requests: readonly Weighed[]) {
  const builder = new RequestsBuilder()
  for (const [key, weight] of requests) builder.add(key, weight)
  return builder.build()
}

/** Rejects all new entries once it's full. */
class Closed extends FIFO {
  readonly admits = true
  private newest = -1

  override onInsert(slot: number): void {
    super.onInsert(slot)
    this.newest = slot
  }

  override victim(): number {
    return this.newest
  }
}

describe('simulate', () => {
  it('counts the same hits as a reference LRU', async () => {
    await fc.assert(
      fc.property(weighed, fc.integer({ min: 1, max: 14 }), (requests, capacity) => {
        const units = requests.map(([key]): Weighed => [key, 1])
        const { hits } = simulate(requestsOf(units.map(([key]) => key)), { policy: lru, capacity })
        expect(hits).toBe(plainLru(units, capacity).hits)
      }),
    )
  })

  it('counts the same hits as a reference LRU with weighted entries', async () => {
    await fc.assert(
      fc.property(weighed, fc.integer({ min: 1, max: 40 }), (requests, capacity) => {
        const reported = simulate(traceOf(requests), { policy: lru, capacity })
        const wanted = plainLru(requests, capacity)
        const total = requests.reduce((sum, [, weight]) => sum + weight, 0)
        expect(reported.hits).toBe(wanted.hits)
        expect(reported.weightHitRatio).toBeCloseTo(total === 0 ? 0 : wanted.weightOfHits / total)
      }),
    )
  })

  it('lets an admission policy reject new entries', () => {
    const requests = requestsOf(['a', 'b', 'c', 'c', 'a', 'b'])
    expect(simulate(requests, { policy: () => new Closed(), capacity: 2 }).hits).toBe(2)
    expect(simulate(requests, { policy: fifo, capacity: 2 }).hits).toBe(1)
  })

  it('passes the policy a stable, distinct hash for each key, and reuses freed slots', () => {
    const hashes = new Map<number, number>()
    let largest = 0
    const spy = (): Policy => {
      const fifo = new FIFO()
      return Object.assign(fifo, {
        onInsert(slot: number, hash: number) {
          largest = Math.max(largest, slot)
          hashes.set(hash, (hashes.get(hash) ?? 0) + 1)
          FIFO.prototype.onInsert.call(fifo, slot)
        },
      })
    }
    simulate(requestsOf(Array.from({ length: 3000 }, (_, at) => `key ${at % 1000}`)), { policy: spy, capacity: 10 })
    expect(hashes.size).toBe(1000)
    expect(new Set(hashes.values())).toEqual(new Set([3]))
    expect(largest).toBe(9)
  })

  it('rejects a capacity of 0 and an unknown policy', () => {
    const requests = requestsOf(['a'])
    expect(() => simulate(requests, { policy: lru, capacity: 0 })).toThrow(CacheConfigError)
    expect(() => simulate(requests, { policy: 'lur' as never, capacity: 1 })).toThrow(/cannot be 'lur'/)
  })
})

describe('RequestsBuilder', () => {
  it('numbers keys in order of appearance, however long they are', () => {
    expect([...requestsOf(['ключ', '', 'ключ', 'x'.repeat(10_000), 'x'.repeat(10_001)]).ids]).toEqual([0, 1, 0, 2, 3])
  })

  it('assigns distinct IDs to 300,000 similar keys', () => {
    const builder = new RequestsBuilder()
    const keys = Array.from({ length: 300_000 }, (_, at) => String(at))
    for (const round of [0, 1]) {
      for (const key of keys) builder.add(key)
      expect(builder.build().keys).toBe(300_000)
      expect(builder.size).toBe(300_000 * (round + 1))
    }
  })

  it("defaults a request's weight to 1, and rejects invalid weights", () => {
    const builder = new RequestsBuilder()
    for (let at = 0; at < 5_000; at++) builder.add(`${at}`)
    expect(builder.build().weights).toBeUndefined()
    builder.add('heavy', 7)
    builder.add('light')
    expect([...builder.build().weights!.subarray(4_998)]).toEqual([1, 1, 7, 1])
    for (const weight of [-1, Number.NaN, Number.POSITIVE_INFINITY]) {
      expect(() => builder.add('a', weight)).toThrow(/finite number/)
    }
  })

  it("counts each key's weight only once in totalWeight", () => {
    expect(totalWeight(traceOf(Array.from('abacb', (key, at) => [key, at + 1])))).toBe(1 + 2 + 4)
    expect(totalWeight(requestsOf(['a', 'b', 'a']))).toBe(2)
  })
})
