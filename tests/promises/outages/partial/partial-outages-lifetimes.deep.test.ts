/** While one shard or server fails, stale and sliding entries must live as long as promised, and no longer. */
import type { Cache } from '@mtaio/core'
import { CacheConnectionError } from '@mtaio/exceptions'
import { describe, expect } from 'vitest'
import { KEY, TAG } from '#kit/simulated/tag-shard.js'
import {
  describeStories,
  isDuring,
  LOAD_TIME,
  type Outage,
  outcomeOf,
  PLACES,
  RECOVERY_TIME,
  type Stage,
  type Story,
} from './partial-outages.js'

const [OLD, NEW] = [1, 2]
const SOURCE_ERROR = new Error('the database is down')
const failToLoad = () => Promise.reject(SOURCE_ERROR)

/**
 * Whether a call at `ms` must be able to read, refresh, and renew the entry. A full server allows that, because the
 * value doesn't grow, and so does the other replica.
 */
const isUsable = (outage: Outage, ms = 0) =>
  !isDuring(outage, ms) || outage.failure === 'is full' || ['nothing', 'one of two copies'].includes(outage.holds)
/** Whether writes go to a fallback server. They're lost, and the previous value is removed when its server returns. */
const usesFallback = ({ holds, failure }: Outage) => holds === 'the only copy' && failure !== 'is full'

describe('a stale entry', () => {
  const IF_ERROR = { tags: [TAG], ttl: '1h', staleIfError: '1h' } as const
  const REVALIDATE = { ...IF_ERROR, staleWhileRevalidate: '1h' } as const
  const slowLoad =
    ({ at, now }: Stage) =>
    () =>
      at(now() + LOAD_TIME).then(() => NEW)
  /** Returns the fresh or stale value after the recovery, without changing it. */
  const valueLeft = async ({ at, other }: Stage) => {
    await at(RECOVERY_TIME)
    const value = await outcomeOf(other.getOrSet(KEY, failToLoad, IF_ERROR))
    return value === SOURCE_ERROR ? undefined : value
  }
  const expectRefreshed = async (stage: Stage) => {
    const { outage } = stage
    const value = await valueLeft(stage)
    if (isUsable(outage) && isUsable(outage, LOAD_TIME)) expect(value, 'the value left').toBe(NEW)
    else if (!usesFallback(outage)) expect(value, 'the value left').toBeOneOf([OLD, NEW])
    await stage.other.deleteByTag(TAG)
    expect(await valueLeft(stage), 'the value after deleteByTag').toBeUndefined()
  }
  const removal =
    (remove: (cache: Cache) => Promise<unknown>): Story =>
    async (stage) => {
      const refreshing = stage.cache.getOrSet(KEY, slowLoad(stage), REVALIDATE)
      await stage.at(1500)
      await Promise.all([refreshing, outcomeOf(remove(stage.cache))])
      expect(await valueLeft(stage)).toBeUndefined()
    }

  const STORIES: Record<string, Story> = {
    'is never returned by get': async (stage) => {
      expect(await outcomeOf(stage.cache.get(KEY))).toBeOneOf([undefined, expect.any(CacheConnectionError)])
      expect(await valueLeft(stage)).toBe(OLD)
    },
    'is returned while it revalidates': async (stage) => {
      const result = await stage.cache.getOrSet(KEY, slowLoad(stage), REVALIDATE)
      expect(result).toBeOneOf(isUsable(stage.outage) ? [OLD] : [OLD, NEW])
      await expectRefreshed(stage)
    },
    'is returned while a batch revalidates it': async (stage) => {
      const results = await stage.cache.getOrSetMany([KEY], async () => [[KEY, await slowLoad(stage)()]], REVALIDATE)
      expect(results.get(KEY)).toBeOneOf(isUsable(stage.outage) ? [OLD] : [OLD, NEW])
      await expectRefreshed(stage)
    },
    'is returned after softTimeout': async (stage) => {
      const result = await stage.cache.getOrSet(KEY, slowLoad(stage), { ...IF_ERROR, softTimeout: '2s' })
      // The entry is read again before it's returned, in case it was removed during the load.
      expect(result).toBeOneOf(isUsable(stage.outage) && isUsable(stage.outage, 2000) ? [OLD] : [OLD, NEW])
      await expectRefreshed(stage)
    },
    'is not returned if only staleIfError allows it and the load succeeds': async (stage) => {
      expect(await stage.cache.getOrSet(KEY, slowLoad(stage), IF_ERROR)).toBe(NEW)
      await expectRefreshed(stage)
    },
    'is returned and kept if the load fails': async (stage) => {
      const result = await outcomeOf(stage.cache.getOrSet(KEY, failToLoad, IF_ERROR))
      expect(result).toBeOneOf(isUsable(stage.outage) ? [OLD] : [OLD, SOURCE_ERROR])
      expect(await valueLeft(stage)).toBe(OLD)
    },
    'is kept if a forced load fails': async (stage) => {
      await outcomeOf(stage.cache.getOrSet(KEY, () => slowLoad(stage)().then(failToLoad), { ...IF_ERROR, force: true }))
      const { outage } = stage
      const value = await valueLeft(stage)
      if (isUsable(outage) || !usesFallback(outage)) expect(value).toBe(OLD)
    },
    'is loaded once for 20 calls': async (stage) => {
      let loads = 0
      const load = () => {
        loads++
        return slowLoad(stage)()
      }
      const call = (_: unknown, i: number) => stage.at(i * 150).then(() => stage.cache.getOrSet(KEY, load, REVALIDATE))
      await Promise.all(Array.from({ length: 20 }, call))
      // If an outage starts or ends during a load, later callers can't tell whether it's current, and share a second one.
      const { outage } = stage
      const isDivided = !isUsable(outage, outage.from) && (outage.from > 0 || outage.to < LOAD_TIME)
      expect(loads).toBeOneOf(isDivided ? [1, 2] : [1])
      await expectRefreshed(stage)
    },
    'is replaced or removed by set': async (stage) => {
      const result = await outcomeOf(stage.cache.set(KEY, NEW, { tags: [TAG], ttl: '1h' }))
      expect(await valueLeft(stage)).toBeOneOf(result instanceof Error ? [NEW, undefined] : [NEW])
    },
    'is replaced or removed by a forced load': async (stage) => {
      expect(await stage.cache.getOrSet(KEY, slowLoad(stage), { ...IF_ERROR, force: true })).toBe(NEW)
      expect(await valueLeft(stage)).toBeOneOf([NEW, undefined])
    },
    'is gone after a delete during its refresh': removal((cache) => cache.delete(KEY)),
    'is gone after a deleteByTag during its refresh': removal((cache) => cache.deleteByTag(TAG)),
    'is gone after a deleteByPrefix during its refresh': removal((cache) => cache.deleteByPrefix(KEY)),
  }

  const CAUSES: Record<string, (cache: Cache) => Promise<unknown>> = {
    'its TTL': (cache) => cache.getOrSet(KEY, () => OLD, { ...REVALIDATE, ttl: '500ms' }),
    expireByTag: (cache) => cache.getOrSet(KEY, () => OLD, REVALIDATE).then(() => cache.expireByTag(TAG)),
  }
  const stories = Object.entries(CAUSES).flatMap(([cause, storeStale]) =>
    Object.entries(STORIES).map(([title, story]): [string, Story] => [
      `${title} (expired by ${cause})`,
      async (stage) => {
        await storeStale(stage.other)
        await stage.at(0)
        await story(stage)
      },
    ]),
  )
  describeStories(PLACES, Object.fromEntries(stories))
})

describe('a sliding entry', () => {
  /** The entry is 20 s old when the calls start, so it expires at 40 s, or at about 60 s if a call renews it. */
  const SLIDING = { tags: [TAG], sliding: '60s' } as const
  const valueAt = ({ at, other }: Stage, ms: number) => at(ms).then(() => other.peek(KEY))
  const renewal =
    (read: (cache: Cache) => Promise<unknown>): Story =>
    async (stage) => {
      const { outage, cache, now } = stage
      const result = await outcomeOf(read(cache))
      expect(result).toBeOneOf(
        isUsable(outage) ? [OLD] : [OLD, undefined, SOURCE_ERROR, expect.any(CacheConnectionError)],
      )
      // A read that renews the TTL can take a quarter longer than `operationTimeout`.
      expect(now(), 'the duration').toBeLessThanOrEqual(2500)
      expect(await valueAt(stage, RECOVERY_TIME), 'the value left').toBe(OLD)
      if (isUsable(outage)) expect(await valueAt(stage, 50_000), 'the renewed value').toBe(OLD)
      expect(await valueAt(stage, 65_000), 'the idle value').toBeUndefined()
    }
  const removal =
    (call: (cache: Cache) => Promise<unknown>): Story =>
    async (stage) => {
      await Promise.all([outcomeOf(stage.other.get(KEY)), outcomeOf(call(stage.cache))])
      expect(await valueAt(stage, RECOVERY_TIME)).toBeUndefined()
    }

  const STORIES: Record<string, Story> = {
    'is renewed by get': renewal((cache) => cache.get(KEY)),
    'is renewed by getMany': renewal(async (cache) => (await cache.getMany([KEY])).get(KEY)),
    'is renewed by getOrSet': renewal((cache) => cache.getOrSet(KEY, failToLoad, SLIDING)),
    'is not renewed by peek': async (stage) => {
      await outcomeOf(stage.cache.peek(KEY))
      expect(await valueAt(stage, RECOVERY_TIME), 'the value left').toBe(OLD)
      expect(await valueAt(stage, 42_000), 'the idle value').toBeUndefined()
    },
    'keeps its tag and still slides after the recovery': async (stage) => {
      await outcomeOf(stage.cache.get(KEY))
      await stage.at(RECOVERY_TIME)
      expect(await stage.cache.get(KEY), 'the value left').toBe(OLD)
      expect(await valueAt(stage, 80_000), 'the renewed value').toBe(OLD)
      await stage.other.deleteByTag(TAG)
      expect(await stage.other.peek(KEY), 'the value after deleteByTag').toBeUndefined()
    },
    'is not restored by a renewal during a delete': removal((cache) => cache.delete(KEY)),
    'is not restored by a renewal during a deleteByTag': removal((cache) => cache.deleteByTag(TAG)),
  }

  const stories = [false, true].flatMap((originals) =>
    Object.entries(STORIES).map(([title, story]): [string, Story] => [
      `${title}${originals ? ' (in an originals namespace)' : ''}`,
      async (stage) => {
        // The manual says that `replicationFactor: 1` is only for data that you can reload.
        if (originals && stage.outage.holds === 'the only copy') return
        const [cache, other] = [stage.cache.namespace('s', { originals }), stage.other.namespace('s', { originals })]
        await other.set(KEY, OLD, SLIDING)
        await stage.at(0)
        await story({ ...stage, cache, other })
      },
    ]),
  )
  describeStories(PLACES, {
    ...Object.fromEntries(stories),
    'is not renewed beyond its ttl': async (stage) => {
      await stage.other.set(KEY, OLD, { ...SLIDING, ttl: '70s' })
      await stage.at(0)
      await outcomeOf(stage.cache.get(KEY))
      expect(await valueAt(stage, RECOVERY_TIME), 'the value left').toBe(OLD)
      expect(await valueAt(stage, 52_000), 'the value after its ttl').toBeUndefined()
    },
  })
})
