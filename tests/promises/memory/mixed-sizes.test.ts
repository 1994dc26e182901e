/** A store stays within its limit and keeps its entries intact when value sizes vary. */
import { TTLCache } from '@mtaio/core'
import { expect, it } from 'vitest'
import { numbered } from '#kit/clients/cache-files.js'
import { openCache } from '#kit/clients/open-cache.js'
import { startNodes } from '#kit/servers/started-nodes.js'

it('a cache full of weight-1 entries evicts enough to stay within maxWeight when a heavy entry is added', async () => {
  const cache = new TTLCache<number>({ maxSize: 4, maxWeight: 10, weigher: (weight) => weight })
  await cache.setMany({ a: 1, b: 1, c: 1, d: 1 })
  await cache.set('heavy', 9)
  const found = await cache.getMany(['a', 'b', 'c', 'd', 'heavy'])
  expect([...found.values()].filter((weight) => weight !== undefined)).toEqual([1, 9])
})

it('the embedded server stores small values intact after a large value is deleted', async () => {
  // At this limit small values share buffers of 16 kB, and a value of 3 kB gets a shorter buffer of its own.
  const cache = openCache(await startNodes(1, { maxMemory: '1mb' }), { operationTimeout: 20, compression: false })
  await cache.set('large', 'x'.repeat(3000))
  await cache.delete('large')
  const small = new Map(numbered('key ', 100).map((key) => [key, key.repeat(50)]))
  await cache.setMany(small)
  expect(await cache.getMany([...small.keys()])).toEqual(small)
})
