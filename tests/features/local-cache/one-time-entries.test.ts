/** Tests that the adaptive policy learns from misses that aren't followed by a write. */
import { expect, it } from 'vitest'
import { adaptive, type PolicyFactory, TTLCache } from '../../../packages/core/src/index.js'
import { seededRandom } from '../../../packages/policies/src/testing/seeded-random.js'

const SIZE = 200

/** Returns a function that reads a key from a Zipf distribution and stores it after a miss. */
function trafficOf({ sync }: TTLCache): () => void {
  const random = seededRandom(1)
  return () => {
    const key = `page:${Math.floor((50 * SIZE) ** (random(2 ** 32) / 2 ** 32))}`
    if (sync.get(key) === undefined) sync.set(key, key)
  }
}

it.for(['get', 'take'] as const)(
  "a full adaptive cache keeps most one-time codes until they're read with %s",
  (read) => {
    const [CODES, WAITING, REQUESTS_PER_CODE] = [2000, 6, 10]
    const cache = new TTLCache({ maxSize: SIZE, evictionPolicy: adaptive })
    const request = trafficOf(cache)
    while (cache.size < SIZE) request()
    let found = 0
    for (let code = 0; code < CODES + WAITING; code++) {
      cache.sync.set(`code:${code}`, true)
      for (let made = 0; made < REQUESTS_PER_CODE; made++) request()
      const due = `code:${code - WAITING}`
      if (read === 'take' ? cache.sync.take(due) : cache.sync.get(due)) found++
    }
    expect(found / CODES).toBeGreaterThan(0.9)
  },
)

it("the adaptive policy hits more often than LRU when misses aren't followed by writes", () => {
  const CALLS_PER_WRITE = 5
  const hitsWith = (evictionPolicy: 'adaptive' | 'lru'): number => {
    const cache = new TTLCache({ maxSize: SIZE, evictionPolicy })
    const random = seededRandom(1)
    for (let made = 0; made < 300 * SIZE; made++) {
      const key = `page:${Math.floor(10 * SIZE * (random(2 ** 32) / 2 ** 32) ** 3.3)}`
      if (made % CALLS_PER_WRITE === 0) cache.sync.set(key, key)
      else cache.sync.get(key)
    }
    return cache.getStats().hits
  }
  expect(hitsWith('adaptive') / hitsWith('lru')).toBeGreaterThan(1.05)
})

it("the adaptive policy's onMiss has no effect when every miss is followed by a write", () => {
  const withoutOnMiss: PolicyFactory = (capacity) =>
    Object.defineProperty(adaptive(capacity), 'onMiss', { value: undefined })
  const [told, untold] = [adaptive, withoutOnMiss].map((evictionPolicy) => {
    const cache = new TTLCache({ maxSize: SIZE, evictionPolicy })
    const request = trafficOf(cache)
    for (let made = 0; made < 20_000; made++) request()
    return { hits: cache.getStats().hits, keys: [...cache.sync.keys()].sort() }
  })
  expect(told).toEqual(untold)
})

it("ignores a custom policy's onMiss property when it isn't a function", () => {
  const evictionPolicy: PolicyFactory = (capacity) => Object.defineProperty(adaptive(capacity), 'onMiss', { value: 0 })
  expect(new TTLCache({ maxSize: SIZE, evictionPolicy }).sync.get('absent')).toBeUndefined()
})
