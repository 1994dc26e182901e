/** What the cache learns about an outage from a user's client. */
import { Redis } from 'ioredis'
import { createClient, createClientPool } from 'redis'
import { describe, expect, it, vi } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { closeAfterTest, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { command } from '#kit/servers/redis-topologies.js'
import { startRestartable } from '#kit/servers/restartable-server.js'
import { DistributedCache } from '../../../../packages/distributed/src/redis/cache/distributed-cache.js'
import type { RedisClient } from '../../../../packages/distributed/src/redis/transport/addresses/redis-client.js'

const ignore = (): void => undefined
const urlOf = ({ port }: { port: number }): string => `redis://127.0.0.1:${port}`

function open(client: RedisClient, operationTimeout: number): DistributedCache {
  const cache = new DistributedCache({
    nodes: [{ id: 'own', client }],
    resolveQueuedInvalidations: true,
    operationTimeout,
  })
  cache.on('error', ignore)
  closeAfterTest(() => cache.close())
  return cache
}

async function outcomesOf(cache: DistributedCache): Promise<string[]> {
  const outcomes = await Promise.allSettled([cache.deleteByTag('tag'), cache.deleteByPrefix('prefix')])
  return outcomes.map(({ status }) => status)
}

describe.runIf(requireRedis())('resolveQueuedInvalidations', () => {
  it('rejects after the client has quit', async () => {
    const client = new Redis(urlOf(await startRedisServer())).on('error', ignore)
    const cache = open(client, 0.3)
    await cache.with({ timeout: 20 }).set('key', 'old', { tags: ['tag'] })
    await client.quit()
    expect(await outcomesOf(cache)).toEqual(['rejected', 'rejected'])
    expect(await outcomesOf(cache)).toEqual(['rejected', 'rejected'])
  })

  it.each([createClient, createClientPool])('rejects if the client was never connected (%#)', async (create) => {
    const cache = open(create({ url: urlOf(await startRedisServer()) }), 0.3)
    expect(await outcomesOf(cache)).toEqual(['rejected', 'rejected'])
  })

  it('resolves while the client is reconnecting', async () => {
    const server = await startRedisServer()
    const ioredis = new Redis(urlOf(server)).on('error', ignore)
    const nodeRedis = await createClient({ url: urlOf(server) })
      .on('error', ignore)
      .connect()
    const caches = [open(ioredis, 0.3), open(nodeRedis, 0.3)]
    await Promise.all(caches.map((cache) => cache.start()))
    await server.kill()
    const outcomes = await Promise.all(caches.map(outcomesOf))
    ioredis.disconnect()
    nodeRedis.destroy()
    expect(new Set(outcomes.flat())).toEqual(new Set(['fulfilled']))
  })
})

it.runIf(requireRedis())('a pool repeats its recent removals after a crash to a snapshot', async () => {
  const server = await startRestartable()
  const pool = createClientPool({ url: urlOf(server) }).on('error', ignore)
  await pool.connect()
  closeAfterTest(() => pool.destroy())
  const cache = open(pool, 20)
  await cache.set('key', 'old')
  await command(server, 'SAVE')
  await cache.delete('key')
  await server.restart()
  const reader = openCache([server], { operationTimeout: 20 })
  await vi.waitFor(async () => expect(await reader.get('key')).toBeUndefined(), { timeout: 8000 })
})
