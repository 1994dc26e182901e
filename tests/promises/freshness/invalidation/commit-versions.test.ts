/**
 * A commit derives its version from the one that it read, so that a late removal still applies to it. A fresh version
 * also provided other guarantees, which a derived one must keep.
 */

import type { Cache } from '@mtaio/core'
import { expect, it } from 'vitest'
import { beginLoad, inScenario, ONE_SERVER } from '#kit/simulated/scenario.js'
import { MAJORITY_QUORUMS } from '#kit/simulated/virtual-time.js'

const addOne = (cache: Cache, tags: string[] = []): Promise<void> =>
  cache.transaction(async (txn) => txn.set('key', (await txn.get('key')) + 1, { tags }), { retries: 5 })

it.each<[string, (cache: Cache) => Promise<unknown>]>([
  ['delete', (cache) => cache.delete('key')],
  ['deleteByTag', (cache) => cache.deleteByTag('t')],
  ['expireByTag', (cache) => cache.expireByTag('t')],
  ['deleteByPrefix', (cache) => cache.deleteByPrefix('k')],
])('a queued %s also removes the result of a later commit', (_, remove) =>
  inScenario(ONE_SERVER, async ({ testbed, cache, other, disconnect, recover }) => {
    await cache.set('key', 1, { tags: ['t'] })
    disconnect()
    await expect(remove(cache)).rejects.toThrow()
    await testbed.sleep(2000)
    await addOne(other, ['t'])
    await recover()
    expect([await cache.get('key'), await other.get('key')]).toEqual([undefined, undefined])
  }),
)

it.each([0, 1, 2])('a commit can add a tag whose earlier invalidation missed server %i of three', (index) =>
  inScenario(
    { name: 'a majority', servers: 3, settings: MAJORITY_QUORUMS },
    async ({ testbed, cache, other, disconnect }) => {
      await cache.set('key', 1)
      await cache.set('earlier', 1, { tags: ['new'] })
      // This moves the invalidation's timestamp into the future.
      await cache.namespace('unrelated').clear()
      disconnect([testbed.nodes[index]])
      await cache.deleteByTag('new')
      await addOne(other, ['new'])
      expect([await other.get('key'), await other.get('earlier')]).toEqual([2, undefined])
    },
  ),
)

it.each([1, 16, 32])('a refresh that overlaps %i commits keeps their result', (commits) =>
  inScenario(ONE_SERVER, async ({ cache, other }) => {
    await other.set('key', 0)
    const refresh = await beginLoad(cache, 'key', { force: true })
    for (let i = 0; i < commits; i++) await addOne(other)
    await refresh.finish(-1)
    expect(await other.get('key')).toBe(commits)
  }),
)
