import { expect, it } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { startNodes } from '#kit/servers/started-nodes.js'

it('an increment rejects and is applied only once if its response is lost', async () => {
  const [node] = await startNodes(1)
  const line = await FaultProxy.open(node.port)
  const [cache, other] = [line, node].map((server) => openCache([server], { operationTimeout: 20 }))
  await cache.increment('visits')
  line.forget('replies')
  await expect(cache.with({ timeout: '3s' }).increment('visits')).rejects.toThrow()
  expect(await other.get('visits')).toBe(2)
})
