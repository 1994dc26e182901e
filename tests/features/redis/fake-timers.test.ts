import { afterEach, expect, it, vi } from 'vitest'
import { CacheNode } from '../../../packages/distributed/src/embedded/index.js'
import { DistributedCache } from '../../../packages/distributed/src/redis/cache/distributed-cache.js'

afterEach(() => void vi.useRealTimers())

it('a cache and a CacheNode expire entries under fake timers, and keep working with real timers', async () => {
  await using node = new CacheNode({ port: 0 })
  await node.start()
  await using cache = new DistributedCache<number>({ nodes: [node.address] })
  await cache.set('before', 1)
  vi.useFakeTimers()
  await cache.set('k', 1, 30)
  expect([await cache.get('before'), await cache.get('k'), await cache.getOrSet('l', () => 2)]).toEqual([1, 1, 2])
  vi.advanceTimersByTime(30_000)
  expect([await cache.get('k'), await cache.get('l')]).toEqual([undefined, 2])
  vi.useRealTimers()
  await cache.set('k', 3)
  expect([await cache.get('k'), await cache.get('l')]).toEqual([3, 2])
})
