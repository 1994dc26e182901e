/** A server must tell a resent commit from another one with the same bytes, although both derive from one version. */
import { DistributedCache } from '@mtaio/distributed'
import { Redis } from 'ioredis'
import { describe, expect, it, vi } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { closeAfterTest, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { startNodes } from '#kit/servers/started-nodes.js'

const PATIENT = { operationTimeout: 20 }
const EVENTUALLY = { timeout: 20_000 }

it.each([
  ['two clients', 1],
  ['one client', 0],
])('two commits of identical bytes from %s conflict, even if Math.random is constant', async (_, index) => {
  const random = vi.spyOn(Math, 'random').mockReturnValue(0.5)
  closeAfterTest(() => random.mockRestore())
  const nodes = await startNodes(1)
  const clients = [openCache(nodes, PATIENT), openCache(nodes, PATIENT)]
  await clients[0].set('stock', 1)
  const [first, second] = [clients[0].transaction(), clients[index].transaction()]
  for (const txn of [first, second])
    await txn.set('stock', Number(await txn.get('stock')) - 1, Number.POSITIVE_INFINITY)
  await first.commit()
  await expect(second.commit()).rejects.toMatchObject({ code: 'CONFLICT' })
})

describe.runIf(requireRedis())('with ioredis', () => {
  it('a commit that is resent after a reconnect is applied once', async () => {
    const server = await startRedisServer()
    const line = await FaultProxy.open(server.port)
    const redis = new Redis({ host: '127.0.0.1', port: line.port }).on('error', () => {})
    closeAfterTest(() => redis.disconnect())
    const [cache, other] = [new DistributedCache({ nodes: redis, ...PATIENT }), openCache([server], PATIENT)]
    closeAfterTest(() => cache.close())
    await cache.set('key', 0)

    let runs = 0
    const committing = cache.transaction(
      async (txn) => {
        await txn.set('key', (await txn.get('key')) + 1)
        if (++runs === 1) line.forget('replies')
      },
      { retries: 5 },
    )
    await vi.waitFor(async () => expect(await other.get('key')).toBe(1), EVENTUALLY)
    line.reset()
    await committing
    expect([runs, await other.get('key')]).toEqual([1, 1])
  })
})
