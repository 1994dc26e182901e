/**
 * Compares `TTLCache` with a naive reference cache that satisfies the same contract. Also checks that the contract
 * detects each bug that's injected into the reference cache.
 */
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { Entries } from '../../../packages/core/src/api/options.js'
import { TTLCache } from '../../../packages/core/src/local/ttl-cache.js'
import { type ContractOptions, cacheContract, ManualClock } from '../../../packages/core/src/testing/index.js'
import { expectAlike } from '../../../packages/core/test-support/cache-calls.js'
import { OverlappingCalls, steps } from '../../../packages/core/test-support/overlapping-calls.js'
import {
  ReferenceCache,
  type ReferenceEntry,
  ReferenceTransaction,
} from '../../../packages/core/test-support/reference-cache.js'

const contractOf = (Type: typeof ReferenceCache) =>
  cacheContract({
    create: (options: ContractOptions) => {
      const clock = new ManualClock()
      return { cache: new Type(clock, options), advance: (ms) => clock.advance(ms) }
    },
  })

describe('the reference cache satisfies the cache contract', () => {
  for (const { name, run } of contractOf(ReferenceCache)) it(name, run)
})

describe('TTLCache', () => {
  it("matches the reference cache's results for random sequences of operations", () =>
    expectAlike(
      (clocks) => [new TTLCache({ clock: clocks[0] }), new ReferenceCache(clocks[1])],
      ['hits', 'misses', 'sets', 'deletes', 'loads', 'staleHits'],
      3_000,
    ))

  it('matches the reference cache when hung, failed, or slow loads overlap with other operations', async () => {
    const property = fc.property(steps, async (taken) => {
      const actual = new OverlappingCalls((clock) => new TTLCache({ clock }))
      const expected = new OverlappingCalls((clock) => new ReferenceCache(clock))
      for (const step of taken) {
        expect(await actual.take(step)).toEqual(await expected.take(step))
        expect(actual.seen).toEqual(expected.seen)
      }
      expect([await actual.close(), await expected.close()]).toEqual([0, 0])
    })
    await fc.assert(property, { numRuns: 1_000 })
  })
})

/** Each injected bug, with the contract section in which a case must fail. */
const faults: Readonly<Record<string, readonly [theme: string, Type: typeof ReferenceCache]>> = {
  'takes falsy values for absent': [
    'reading',
    class extends ReferenceCache {
      override async get(key: string, fallback?: unknown) {
        return (await super.get(key)) || fallback
      }
    },
  ],
  'counts has as a use': [
    'reading',
    class extends ReferenceCache {
      override async has(key: string) {
        return (await this.get(key)) !== undefined
      }
    },
  ],
  'returns expired values': [
    'reading',
    class extends ReferenceCache {
      override isLive() {
        return true
      }
    },
  ],
  'keeps an entry a millisecond too long': [
    'expiry',
    class extends ReferenceCache {
      override isLive(entry: ReferenceEntry) {
        return entry.expiresAt >= this.clock.now()
      }
    },
  ],
  'takes seconds for milliseconds': [
    'expiry',
    class extends ReferenceCache {
      override store(key: string, value: unknown, { ttlMs, tags }: { ttlMs: number; tags: undefined }) {
        super.store(key, value, { ttlMs: ttlMs / 1000, tags })
      }
    },
  ],
  'touches nothing': [
    'expiry',
    class extends ReferenceCache {
      override async touch(key: string) {
        return this.has(key)
      }
    },
  ],
  'ignores expiresAt': [
    'expiry',
    class extends ReferenceCache {
      override async setMany(entries: Entries<any>, ttl?: any) {
        await super.setMany(entries, ttl?.expiresAt ? {} : ttl)
      }
    },
  ],
  'throws instead of rejecting': [
    'keys and values',
    class extends ReferenceCache {
      override get(key: string, fallback?: unknown) {
        this.check(key)
        return super.get(key, fallback)
      }
    },
  ],
  'takes any key': [
    'keys and values',
    class extends ReferenceCache {
      override check() {
        this.checkOpen()
      }
    },
  ],
  'mistakes one key for another': [
    'keys and values',
    class extends ReferenceCache {
      override find(key: string) {
        return super.find(typeof key === 'string' ? key.normalize() : key)
      }
    },
  ],
  'adds over a value that has come meanwhile': [
    'add and increment',
    class extends ReferenceCache {
      override async add(key: string, value: unknown, ttl?: any) {
        const isAbsent = !(await this.has(key))
        await super.set(key, isAbsent ? value : await this.peek(key), ttl)
        return isAbsent
      }
    },
  ],
  'loses increments': [
    'add and increment',
    class extends ReferenceCache {
      override async increment(key: string, by = 1, options?: any) {
        const before = await this.peek(key)
        await this.set(key, 0)
        await this.set(key, before ?? 0)
        return super.increment(key, by, options)
      }
    },
  ],
  'renews the TTL of counters': [
    'add and increment',
    class extends ReferenceCache {
      override async increment(key: string, by?: number, options: any = {}) {
        const answer = await super.increment(key, by, options)
        if (options.ttl !== undefined) await this.touch(key, options.ttl)
        return answer
      }
    },
  ],
  'stores the valid part of a batch': [
    'batches',
    class extends ReferenceCache {
      override async setMany(entries: any, ttl?: any) {
        const pairs = typeof entries?.[Symbol.iterator] === 'function' ? [...entries] : [entries]
        for (const pair of pairs) await super.setMany(Array.isArray(pair) ? [pair as never] : pair, ttl)
      }
    },
  ],
  'leaves absent keys out of getMany': [
    'batches',
    class extends ReferenceCache {
      override async getMany(keys: Iterable<string>, fallback?: unknown) {
        return new Map([...(await super.getMany(keys, fallback))].filter(([, value]) => value !== undefined))
      }
    },
  ],
  'iterates over expired entries': [
    'iteration',
    class extends ReferenceCache {
      override async *entries(): AsyncIterableIterator<[string, any]> {
        for (const [key, { value }] of [...this.space.entries]) yield [key, value]
      }
    },
  ],
  'deletes by the first of several tags': [
    'invalidation',
    class extends ReferenceCache {
      override tagged(tags: any) {
        return super.tagged(Array.isArray(tags) || tags instanceof Set ? [...tags].slice(0, 1) : tags)
      }
    },
  ],
  'takes a prefix for any part of a key': [
    'invalidation',
    class extends ReferenceCache {
      override async deleteByPrefix(prefix: string) {
        await super.deleteByPrefix(prefix)
        for (const key of [...this.space.entries.keys()]) if (key.includes(prefix)) this.remove(key)
      }
    },
  ],
  'shares keys between namespaces': [
    'namespaces',
    class extends ReferenceCache {
      override namespace(name: string) {
        return new ReferenceCache(super.namespace(name).clock, this.options, this.space)
      }
    },
  ],
  'clears no namespace but its own': [
    'namespaces',
    class extends ReferenceCache {
      override empty(space: any) {
        super.empty({ entries: space.entries, log: space.log, children: new Map() } as never)
      }
    },
  ],
  'loads for each caller': [
    'loading',
    class extends ReferenceCache {
      override flightOf(key: string, options: any) {
        this.space.flights.length = 0
        return super.flightOf(key, options)
      }
    },
  ],
  'ignores force': [
    'loading',
    class extends ReferenceCache {
      override obtain(key: string, load: any, options: any, isOptional?: boolean) {
        return super.obtain(key, load, options?.force ? { ...options, force: false } : options, isOptional)
      }
    },
  ],
  'waits for a hung load for ever': [
    'loading',
    class extends ReferenceCache {
      override needsLoad(flight: any) {
        return flight.runs.length === 0
      }
    },
  ],
  'has no stale values': [
    'stale values',
    class extends ReferenceCache {
      override staleOf() {
        return undefined
      }
    },
  ],
  'returns stale values that were removed': [
    'stale values',
    class extends ReferenceCache {
      override remove(key: string) {
        const entry = this.space.entries.get(key)
        const wasLive = super.remove(key)
        if (entry && !wasLive) this.space.entries.set(key, entry)
        return wasLive
      }
    },
  ],
  'stores what has changed while it was loaded': [
    'fenced loads',
    class extends ReferenceCache {
      override isCurrent() {
        return true
      }
    },
  ],
  'stores nothing that was loaded beside any change': [
    'fenced loads',
    class extends ReferenceCache {
      override isCurrent(flight: any) {
        return this.space.log.length === flight.began
      }
    },
  ],
  'gives late callers a value whose tags were invalidated before they came': [
    'loads and tags',
    class extends ReferenceCache {
      override answer(flight: any, run: any, outcome: any) {
        super.answer(flight, { ...run }, outcome, true)
      }
    },
  ],
  'ignores fingerprints': [
    'fingerprints',
    class extends ReferenceCache {
      override read(key: string) {
        return super.read(key)
      }
    },
  ],
  'takes in two steps': [
    'two clients',
    class extends ReferenceCache {
      override async take(key: string) {
        const value = await this.get(key)
        await this.delete(key)
        return value
      }
    },
  ],
  'renews sliding entries in peek': [
    'sliding expiry',
    class extends ReferenceCache {
      override peek(key: string) {
        return this.get(key)
      }
    },
  ],
  'deletes in expire': [
    'take and expire',
    class extends ReferenceCache {
      override expire(key: string) {
        return this.delete(key)
      }
    },
  ],
  'stores what a schema made of a value': [
    'schemas',
    class extends ReferenceCache {
      override store(key: string, value: unknown, options: any, staleFor?: number) {
        super.store(key, this.present(value), options, staleFor)
      }
    },
  ],
  'does not let callers leave': [
    'aborted loads',
    class extends ReferenceCache {
      override wait(key: string, load: any, options: any) {
        return super.wait(key, load, { ...options, signal: undefined })
      }
    },
  ],
  'commits in spite of conflicts': [
    'conflicts',
    withTransaction(
      class extends ReferenceTransaction {
        override conflicts() {
          return []
        }
      },
    ),
  ],
  'takes a write for a read': [
    'conflicts',
    withTransaction(
      class extends ReferenceTransaction {
        override async set(key: string, value: unknown, ttl?: any) {
          this.view(key)
          await super.set(key, value, ttl)
        }
      },
    ),
  ],
  'shows writes before the commit': [
    'transactions',
    withTransaction(
      class extends ReferenceTransaction {
        override async delete(key: string) {
          await this.cache.delete(key)
          return super.delete(key)
        }
      },
    ),
  ],
  'does not see its own writes': [
    'transactions',
    withTransaction(
      class extends ReferenceTransaction {
        override view(key: string) {
          super.view(key)
          return this.cache.find(key)?.value
        }
      },
    ),
  ],
  'resets the statistics in clear': [
    'statistics',
    class extends ReferenceCache {
      override async clear() {
        await super.clear()
        this.resetStats()
      }
    },
  ],
  'calls listeners that were removed': [
    'events',
    class extends ReferenceCache {
      override on(event: any, listener: any) {
        super.on(event, listener)
        return () => undefined
      }
    },
  ],
  'works after close': [
    'lifecycle',
    class extends ReferenceCache {
      override checkOpen() {}
    },
  ],
}

function withTransaction(Type: typeof ReferenceTransaction): typeof ReferenceCache {
  return class extends ReferenceCache {
    override openTransaction() {
      return new Type(this)
    }
  }
}

describe('the cache contract detects a faulty cache that', () => {
  /** A case that hangs also counts as detecting the bug. */
  const fails = async (run: () => Promise<void>) => {
    let isOver = false
    const outcome = run()
      .then(
        () => false,
        () => true,
      )
      .finally(() => (isOver = true))
    for (let turn = 0; turn < 200 && !isOver; turn++) await new Promise((resolve) => setImmediate(resolve))
    return isOver ? outcome : true
  }

  it.each(Object.entries(faults))('%s', async (_, [theme, Type]) => {
    const cases = contractOf(Type).filter(({ name }) => name.startsWith(`${theme}: `))
    const failed = await Promise.all(cases.map(({ run }) => fails(run)))
    expect(failed).toContain(true)
  })
})
