/** Tests signals that lack `throwIfAborted`, as in Jest 29's jsdom, where the cache's own signals lack it too. */
import { withLock } from '@mtaio/core'
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest'
import { CacheNode } from '../../../packages/distributed/src/embedded/cache-node.js'
import { DistributedCache } from '../../../packages/distributed/src/index.js'

const method = Object.getOwnPropertyDescriptor(AbortSignal.prototype, 'throwIfAborted')!
beforeEach(() => void Reflect.deleteProperty(AbortSignal.prototype, 'throwIfAborted'))
afterEach(() => void Object.defineProperty(AbortSignal.prototype, 'throwIfAborted', method))

async function startNode(): Promise<CacheNode> {
  const node = new CacheNode({ port: 0 })
  await node.start()
  onTestFinished(() => node.stop())
  return node
}

function openCache(node: CacheNode): DistributedCache {
  const cache = new DistributedCache({ nodes: node.address, operationTimeout: '20s' })
  onTestFinished(() => cache.close())
  return cache
}

it('without throwIfAborted, operations work until the signal aborts, then reject with its reason', async () => {
  const controller = new AbortController()
  const cache = openCache(await startNode()).with({ signal: controller.signal })
  await cache.setMany([['written', 1]])
  expect(await cache.getOrSet('loaded', async () => 2)).toBe(2)
  const entries = []
  for await (const entry of cache.entries()) entries.push(entry)
  expect(Object.fromEntries(entries)).toEqual({ written: 1, loaded: 2 })

  const reason = new Error('the user has left')
  controller.abort(reason)
  await expect(cache.get('written')).rejects.toBe(reason)
})

it("getOrSet with singleFlight: 'cluster' loads once for two clients when AbortSignal lacks throwIfAborted", async () => {
  const node = await startNode()
  const caches = [openCache(node), openCache(node)]
  await Promise.all(caches.map((cache) => cache.start()))
  const load = vi.fn(async () => {
    // Take several round trips, so that the other client misses before this value is stored.
    for (let trip = 0; trip < 10; trip++) for (const cache of caches) await cache.has('other')
    return 1
  })
  const values = caches.map((cache) => cache.getOrSet('key', load, { singleFlight: 'cluster' }))
  expect(await Promise.all(values)).toEqual([1, 1])
  expect(load).toHaveBeenCalledOnce()
})

it('withLock works when AbortSignal lacks throwIfAborted', async () => {
  const { signal } = new AbortController()
  expect(await withLock(openCache(await startNode()), 'key', () => 'ran', { signal })).toBe('ran')
})
