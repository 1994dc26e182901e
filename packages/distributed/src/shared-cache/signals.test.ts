/** Tests signals that lack `throwIfAborted`, as in Jest 29's jsdom, where the cache's own signals lack it too. */
import { withLock } from '@mtaio/core'
import { afterEach, beforeEach, expect, it, onTestFinished } from 'vitest'
import { CacheNode } from '../embedded/cache-node.js'
import { DistributedCache } from '../index.js'

const method = Object.getOwnPropertyDescriptor(AbortSignal.prototype, 'throwIfAborted')!
beforeEach(() => void Reflect.deleteProperty(AbortSignal.prototype, 'throwIfAborted'))
afterEach(() => void Object.defineProperty(AbortSignal.prototype, 'throwIfAborted', method))

async function openCache(): Promise<DistributedCache> {
  const node = new CacheNode({ port: 0 })
  await node.start()
  onTestFinished(() => node.stop())
  const cache = new DistributedCache({ nodes: node.address, operationTimeout: '20s' })
  onTestFinished(() => cache.close())
  return cache
}

it('without throwIfAborted, operations work until the signal aborts, then reject with its reason', async () => {
  const controller = new AbortController()
  const cache = (await openCache()).with({ signal: controller.signal })
  await cache.setMany([['written', 1]])
  expect(await cache.getOrSet('loaded', async () => 2)).toBe(2)
  const entries = []
  for await (const entry of cache.entries()) entries.push(entry)
  expect(Object.fromEntries(entries)).toEqual({ written: 1, loaded: 2 })

  const reason = new Error('the user has left')
  controller.abort(reason)
  await expect(cache.get('written')).rejects.toBe(reason)
})

it("getOrSet with singleFlight: 'cluster' works when AbortSignal lacks throwIfAborted", async () => {
  const cache = await openCache()
  expect(await cache.getOrSet('key', async () => 1, { singleFlight: 'cluster' })).toBe(1)
})

it('withLock works when AbortSignal lacks throwIfAborted', async () => {
  const { signal } = new AbortController()
  expect(await withLock(await openCache(), 'key', () => 'ran', { signal })).toBe('ran')
})
