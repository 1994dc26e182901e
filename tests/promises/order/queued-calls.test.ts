/** Unawaited calls take effect in call order, even though they're queued in the client and share round trips. */
import type { DistributedCacheOptions } from '@mtaio/distributed'
import { expect, it } from 'vitest'
import { numbered } from '#kit/clients/cache-files.js'
import { openCache } from '#kit/clients/open-cache.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { startNodes } from '#kit/servers/started-nodes.js'
import { CHUNK_SIZE } from '../../../packages/distributed/src/shared-cache/batch.js'

/** Returns a connected client with some latency, and another client of the same server. */
async function connect(options: Omit<DistributedCacheOptions, 'nodes'> = {}) {
  const [node] = await startNodes(1)
  const line = await FaultProxy.open(node.port)
  line.delay = 2
  const cache = openCache([line], { operationTimeout: 20, ...options })
  await cache.get('any key')
  return { cache, other: openCache([node], { operationTimeout: 20 }) }
}

it('a get between unawaited writes sees the earlier writes, but not the later one', async () => {
  const { cache, other } = await connect()
  const [, , sum, read] = await Promise.all([
    cache.set('visits', 1),
    cache.set('visits', 10),
    cache.increment('visits'),
    cache.get('visits'),
    cache.set('visits', 20),
  ])
  expect([sum, read, await other.get('visits')]).toEqual([11, 11, 20])
})

it('an unawaited clear removes earlier writes to a nested namespace, and keeps later ones', async () => {
  const { cache, other } = await connect()
  const users = cache.namespace('users')
  await Promise.all([users.set('earlier', 1), users.increment('earlier'), cache.clear(), users.set('later', 3)])
  const found = await other.namespace('users').getMany(['earlier', 'later'])
  expect([...found.values()]).toEqual([undefined, 3])
})

it("the near cache doesn't serve the old value of a key that a large setMany hasn't sent yet", async () => {
  const { cache } = await connect({ nearCache: { maxSize: 10, ttl: '1m' } })
  // A batch prepares two windows of keys at once, so the last key is left for later.
  const keys = [...numbered('key ', 2 * CHUNK_SIZE), 'last']
  await cache.set('last', 'old')
  const nearHits = () => cache.get('last').then(() => cache.getStats().near?.hits)
  await expect.poll(nearHits, { timeout: 20_000 }).toBeGreaterThan(0)

  const [, read] = await Promise.all([cache.setMany(keys.map((key) => [key, 'new'] as const)), cache.get('last')])
  expect(read).toBe('new')
})
