import { expect, it } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { serverSetOf } from '#kit/clients/server-set.js'
import { startNodes } from '#kit/servers/started-nodes.js'
import { spaceAt } from '../../format/keys.js'
import { splitByRecordSize } from './slices.js'

it('splits keys into repair batches with at most 2 MiB of values each', async () => {
  const cache = openCache(await startNodes(1), { operationTimeout: 60 })
  const names = ['a', 'b', 'c', 'd', 'e']
  for (const name of names) await cache.set(name, new Uint8Array(800_000))
  const servers = serverSetOf(cache)
  const space = spaceAt(servers.deps.root, '')

  const slices = await splitByRecordSize(servers, names, (name) => space.keyOf(name), servers.call())

  expect(slices).toEqual([['a', 'b'], ['c', 'd'], ['e']])
})
