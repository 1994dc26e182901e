/** Each timer wakes the process, and that's a large part of a call's CPU time when calls are infrequent. */
import { expect, it, vi } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { startNodes } from '#kit/servers/started-nodes.js'
import { coarse } from '../../../packages/core/src/async/clock.js'

it("calls to a shared cache don't refresh the cached time of local caches, which takes a timer to expire", async () => {
  const cache = openCache(await startNodes(1), { operationTimeout: '1m' })
  await cache.start()
  await vi.waitUntil(() => coarse[1] === Number.POSITIVE_INFINITY, 60_000)
  const [before] = coarse

  await cache.set('a', 1, { tags: ['tag'] })
  expect([await cache.get('a'), await cache.getOrSet('b', () => 2)]).toEqual([1, 2])
  await cache.deleteByTag('tag')
  expect(coarse[0]).toBe(before)
})
