/** Runs the cache contract against this package's caches, including their synchronous API. */
import { describe, it } from 'vitest'
import type { RemovalCause } from '../../../packages/core/src/api/events.js'
import { TTLCache, TTLFIFOCache, TTLLFUCache, TTLLRUCache } from '../../../packages/core/src/local/ttl-cache.js'
import type { TTLCacheOptions } from '../../../packages/core/src/options/options.js'
import { cacheContract, ManualClock, syncCacheContract } from '../../../packages/core/src/testing/index.js'
import { shortForm } from '../../../packages/core/test-support/short-form.js'
import { throughSync } from '../../../packages/core/test-support/through-sync.js'
import { AsyncWrappingCache, WrappingCache } from '../../../packages/core/test-support/wrapping-caches.js'

/** A cache with limits, callbacks, and listeners, each of which enables a different code path. */
class Observed extends TTLCache {
  constructor(options: TTLCacheOptions) {
    const evictionReasons: RemovalCause[] = ['capacity', 'expired', 'deleted', 'replaced', 'cleared']
    super({
      ...options,
      maxSize: 10_000,
      maxWeight: 10_000,
      weigher: () => 1,
      onEvicted: async () => undefined,
      evictionReasons,
    })
    for (const event of ['hit', 'miss', 'set', 'delete', 'evict', 'expire', 'clear', 'load'] as const) {
      this.on(event, () => undefined)
    }
  }
}

/** Matches the cases that involve waiting, which a synchronous call can't do. */
const WAITS =
  /^(loading|loading many|fenced loads|loads and tags|aborted loads|stale values): |\b(load(s|er)?|items|stale|refresh(Ahead)?)\b/

for (const Type of [TTLCache, WrappingCache, AsyncWrappingCache, Observed]) {
  describe(`${Type.name} satisfies the cache contract`, () => {
    const create = (options: TTLCacheOptions) => {
      const clock = new ManualClock()
      return { cache: new Type({ ...options, clock }), advance: (ms: number) => clock.advance(ms) }
    }
    for (const { name, run } of cacheContract({ create, supports: { callOrder: Type !== AsyncWrappingCache } }))
      it(name, run)

    if (Type === AsyncWrappingCache) return
    const createSync = (options: TTLCacheOptions) => {
      const { cache, advance } = create(options)
      return { cache: throughSync(cache, cache.sync), advance }
    }
    for (const { name, run } of cacheContract({ create: createSync })) {
      if (!WAITS.test(name)) it(`without promises: ${name}`, run)
    }
  })
}

// These add only a constructor to `TTLCache`, and their policies have a contract of their own.
describe.each([TTLLRUCache, TTLLFUCache, TTLFIFOCache])('$name satisfies the cache contract', (Type) => {
  const create = (options: TTLCacheOptions) => {
    const clock = new ManualClock()
    return { cache: new Type({ ...options, clock }), advance: (ms: number) => clock.advance(ms) }
  }
  for (const { name, run } of shortForm(cacheContract({ create }))) it(name, run)
})

describe('cache.sync satisfies the synchronous cache contract', () => {
  const create = (options: TTLCacheOptions) => {
    const clock = new ManualClock()
    return { cache: new TTLCache({ ...options, clock }).sync, advance: (ms: number) => clock.advance(ms) }
  }
  for (const { name, run } of syncCacheContract({ create })) it(name, run)
})
