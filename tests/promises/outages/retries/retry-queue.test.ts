import { expect, it } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { startNodes } from '#kit/servers/started-nodes.js'

it("after an outage, failed sets and deletes remove their keys, but a failed originals set doesn't", async () => {
  const [node] = await startNodes(1)
  const line = await FaultProxy.open(node.port)
  const [cache, other] = [line, node].map((server) => openCache([server], { operationTimeout: 20 }))
  cache.on('error', () => {})
  await cache.setMany({ deleted: 'old', outdated: 'old', bystander: 'old' })
  await cache.namespace('auth', { originals: true }).set('session', 'old')

  const cut = { what: 'cut' } as const
  line.begin(cut)
  const hasty = cache.with({ timeout: '200ms' })
  await expect(hasty.namespace('auth', { originals: true }).set('session', 'new')).rejects.toThrow()
  await expect(hasty.delete('deleted')).rejects.toThrow()
  await expect(hasty.set('outdated', 'new')).rejects.toThrow()
  await expect.poll(() => cache.getStats().nodes[0].hints, { timeout: 20_000 }).toBeGreaterThanOrEqual(2)
  line.end(cut)

  await expect.poll(() => cache.getStats().nodes[0].hints, { timeout: 20_000 }).toBe(0)
  expect([...(await other.getMany(['deleted', 'outdated', 'bystander'])).values()]).toEqual([
    undefined,
    undefined,
    'old',
  ])
  expect(await other.namespace('auth').has('session')).toBe(true)
})
