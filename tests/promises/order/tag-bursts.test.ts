/** While many invalidations are in flight, one tick's tags are sent together. Each call still keeps its place in order. */
import type { Cache } from '@mtaio/core'
import { ManualClock } from '@mtaio/core/testing'
import { memoize } from '@mtaio/decorators'
import { describe, expect, it, vi } from 'vitest'
import { openGatedCache, turnsOfTheLoop } from '#kit/faults/gated-store.js'
import { inScenario, ONE_SERVER, REDIS_CLUSTER, TWO_REPLICAS } from '#kit/simulated/scenario.js'
import { RedisNamespace } from '../../../packages/distributed/src/redis/store/redis-namespace.js'

const ids = (count: number): number[] => Array.from({ length: count }, (_, id) => id)

/** Starts enough invalidations that the tick's further ones form a burst. */
const crowd = (cache: Cache): Promise<unknown> => Promise.all(ids(100).map((id) => cache.deleteByTag(`crowd:${id}`)))

it("sends the hidden tags of a tick's `invalidate` calls together, and reaches every spelling", () =>
  inScenario(ONE_SERVER, async ({ cache }) => {
    let version = 'old'
    const find = memoize(cache, async (_id: number | string) => version, { namespace: 'find' })
    for (const id of [299, '299', 300]) await find(id)
    version = 'new'
    using invalidate = vi.spyOn(RedisNamespace.prototype, 'invalidate')
    await Promise.all(ids(300).map((id) => find.invalidate(id)))
    expect(invalidate).toHaveBeenCalledTimes(101)
    expect([await find(299), await find('299'), await find(300)]).toEqual(['new', 'new', 'old'])
  }))

it.each([
  [3000, 2],
  [400, 20],
])('%i concurrent calls all resolve on a custom store that takes %i ms per tag', async (count, msPerTag) => {
  const clock = new ManualClock()
  const { cache } = openGatedCache(
    ({ method, subject }: any) =>
      method === 'invalidate' && new Promise<void>((done) => clock.setTimer(done, msPerTag * subject.tags.length)),
    { clock },
  )
  await cache.setMany([
    ['last', 1, { tags: [`tag:${count - 1}`] }],
    ['unrelated', 1],
  ])
  const calls = Promise.allSettled(ids(count).map((id) => cache.deleteByTag(`tag:${id}`)))
  while (!(await Promise.race([calls, turnsOfTheLoop(1)]))) clock.advance(10)
  expect((await calls).filter(({ status }) => status === 'rejected')).toHaveLength(0)
  expect([await cache.get('last'), await cache.get('unrelated')]).toEqual([undefined, 1])
})

it('sends at most 500 tags together', () =>
  inScenario(ONE_SERVER, async ({ cache }) => {
    using invalidate = vi.spyOn(RedisNamespace.prototype, 'invalidate')
    await Promise.all([crowd(cache), ...ids(600).map((id) => cache.deleteByTag(`tag:${id}`))])
    expect(invalidate.mock.calls.slice(100).map(([{ tags }]: any) => tags.length)).toEqual([500, 100])
  }))

describe.each([ONE_SERVER, TWO_REPLICAS, REDIS_CLUSTER])('a burst of tags on $name', (deployment) => {
  it('removes the writes before each call, and keeps those after it', () =>
    inScenario(deployment, async ({ cache, other }) => {
      await Promise.all([
        crowd(cache),
        cache.set('before', 1, { tags: ['a'] }),
        cache.deleteByTag('a'),
        cache.set('between', 1, { tags: ['a', 'b'] }),
        cache.deleteByTag('b'),
        cache.setMany({ 'between too': 1 }, { tags: ['b', 'c'] }),
        cache.deleteByTag('c'),
        cache.set('after', 1, { tags: ['a', 'b', 'c'] }),
      ])
      const found = await other.getMany(['before', 'between', 'between too', 'after'])
      expect([...found.values()]).toEqual([undefined, undefined, undefined, 1])
    }))

  it('is seen by a read and a deletion in the same tick', () =>
    inScenario(deployment, async ({ cache }) => {
      await cache.setMany({ read: 1, deleted: 1 }, { tags: ['a'] })
      const [, , ...results] = await Promise.all([
        crowd(cache),
        cache.deleteByTag('a'),
        cache.get('read'),
        cache.delete('deleted'),
      ])
      expect(results).toEqual([undefined, false])
    }))

  it("doesn't mix `expireByTag` with `deleteByTag`", () =>
    inScenario(deployment, async ({ cache }) => {
      const read = (key: string, load: () => unknown) => cache.getOrSet(key, load, { tags: [key], staleIfError: '1h' })
      for (const key of ['expired', 'deleted']) await read(key, () => 'old')
      await Promise.all([crowd(cache), cache.expireByTag('expired'), cache.deleteByTag('deleted')])
      const fail = () => Promise.reject(new Error('down'))
      expect(await read('expired', fail)).toBe('old')
      await expect(read('deleted', fail)).rejects.toThrow('down')
    }))

  it('rejects each call during an outage, and is delivered afterward', () =>
    inScenario(deployment, async ({ cache, other, disconnect, recover }) => {
      await cache.set('key', 1, { tags: ['tag:149'] })
      disconnect()
      const outcomes = await Promise.allSettled(ids(150).map((id) => cache.deleteByTag(`tag:${id}`)))
      expect(outcomes.filter(({ status }) => status === 'rejected')).toHaveLength(150)
      await recover()
      expect(await other.get('key')).toBeUndefined()
    }))

  it('is finished by `close`', () =>
    inScenario(deployment, async ({ cache, other }) => {
      await cache.set('key', 1, { tags: ['a'] })
      await Promise.all([crowd(cache), cache.deleteByTag('a'), cache.close()])
      expect(await other.get('key')).toBeUndefined()
    }))
})
