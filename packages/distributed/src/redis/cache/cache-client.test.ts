import { expect, it, vi } from 'vitest'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { startNodes } from '#kit/servers/started-nodes.js'
import { CacheClient } from './cache-client.js'

it('CacheClient supports each operation between connect and disconnect, and rejects calls otherwise', async () => {
  const [node] = await startNodes(1)
  await using client = new CacheClient({ operationTimeout: 20 })
  await expect(client.get('a')).rejects.toMatchObject({ code: 'NOT_CONNECTED' })
  await client.connect(node.address)
  await Promise.all([client.set('a', 1), client.set('b', 2)])
  expect([await client.delete('a'), await client.touch('a'), await client.touch('b')]).toEqual([true, false, true])
  expect([await client.get('a', 'default'), await client.get('b')]).toEqual(['default', 2])
  await client.clear()
  expect(await client.get('b')).toBeUndefined()
  await client.disconnect()
  await expect(client.set('a', 1)).rejects.toMatchObject({ code: 'NOT_CONNECTED' })
})

it('CacheClient closes its connection when it connects to another server', async () => {
  const [first, second] = await startNodes(2)
  const proxy = await FaultProxy.open(first.port)
  await using client = new CacheClient({ operationTimeout: 20 })
  await client.connect(['127.0.0.1', proxy.port])
  await client.set('key', 1)
  await client.connect(second.address)
  expect(await client.get('key')).toBeUndefined()
  await vi.waitUntil(() => proxy.connections === 0, { timeout: 20_000, interval: 5 })
})
