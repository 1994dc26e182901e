/** Tests invalidations while a server is unreachable, and servers that return with stale data. */
import { describe, expect, it, vi } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { requireRedis, startRedisServer, temporaryFolder } from '#kit/servers/redis-server.js'
import { command } from '#kit/servers/redis-topologies.js'
import type { DistributedCacheOptions } from '../../../../packages/distributed/src/redis/cache/options.js'
import { MAX_MISSED_WRITES } from '../../../../packages/distributed/src/redis/per-server/health/retry-queue.js'

const numbered = (prefix: string, count: number) => Array.from({ length: count }, (_, i) => `${prefix}${i}`)

/** Opens two clients of one server. Only the first one's connection can be cut. */
async function openPair(options: Partial<DistributedCacheOptions> = {}) {
  const server = await startRedisServer()
  let proxy = await FaultProxy.open(server.port)
  const { port } = proxy
  const a = openCache([proxy], { operationTimeout: 0.5, ...options })
  const errors: { code?: string }[] = []
  a.on('error', (error) => errors.push(error as object))
  const restore = async () => {
    proxy = await FaultProxy.open(server.port, { port })
  }
  return { a, b: openCache([server], { operationTimeout: 60 }), errors, cut: () => proxy.close(), restore }
}

/** Retries the call until it succeeds. */
const firstAnswer = <R>(call: () => Promise<R>) => vi.waitFor(call, { timeout: 60_000, interval: 1 })

describe.runIf(requireRedis())('during an outage of the only server', () => {
  it.each([
    ['a client that has been connected', true, {}],
    ['a client with a near cache that serves in outages', true, { nearCache: { serveStaleOnOutage: '1h' } }],
    ['a client that starts in it', false, {}],
  ])('deletes by %s reject, but are replayed before its next successful read', async (_, isStarted, options) => {
    const { a, b, cut, restore } = await openPair(options)
    const keys = ['deleted', 'tagged', 'expired', 'prefix:1', 'replaced', 'taken']
    await b.setMany([...keys, 'kept'].map((key) => [key, 'old', { tags: [key] }] as const))
    await b.namespace('n').set('k', 'old')
    if (isStarted) await firstAnswer(() => a.start().then(() => a.getMany(keys)))
    await cut()
    const calls = [
      a.delete('deleted'),
      a.deleteByTag('tagged'),
      a.expireByTag('expired'),
      a.deleteByPrefix('prefix:'),
      a.set('replaced', 'new'),
      a.deleteMany(['taken']),
      a.namespace('n').clear(),
    ]
    expect(new Set((await Promise.allSettled(calls)).map(({ status }) => status))).toEqual(new Set(['rejected']))
    for (const { status } of await Promise.allSettled(keys.map((key) => a.get(key)))) expect(status).toBe('rejected')
    await restore()
    for (const client of [a, b]) {
      const values = await firstAnswer(() => client.getMany([...keys, 'kept']))
      expect([...values].filter(([, value]) => value !== undefined)).toEqual([['kept', 'old']])
      expect(await firstAnswer(() => client.namespace('n').get('k'))).toBeUndefined()
    }
  })

  it("overflowing the retry queue emits QUEUE_FULL, and the deleted entries don't reappear", async () => {
    const { a, b, cut, restore, errors } = await openPair()
    const keys = numbered('k', MAX_MISSED_WRITES + 100)
    await b.setMany(keys.slice(0, 100).map((key) => [key, 'old'] as const))
    await firstAnswer(() => a.start())
    await cut()
    await expect(a.deleteMany(keys)).rejects.toThrow()
    // The call rejects at its deadline, and the deletes that were still waiting join the retry queue after that.
    await firstAnswer(async () => expect(errors.map(({ code }) => code)).toEqual(['QUEUE_FULL']))
    await restore()
    expect(new Set((await firstAnswer(() => a.getMany(keys.slice(0, 100)))).values())).toEqual(new Set([undefined]))
  })

  it.each(['requests', 'replies', 'all'] as const)(
    'deleteMany returns the correct count when the connection breaks (lost traffic: %s)',
    async (lost) => {
      const server = await startRedisServer()
      const proxy = await FaultProxy.open(server.port)
      proxy.delay = 2
      const cache = openCache([proxy], { operationTimeout: 20 })
      const keys = numbered('k', 20)
      // The cut comes before the first round trip, between the two, and within the second.
      for (const after of [0, 3, 5, 7]) {
        await cache.setMany(keys.map((key) => [key, 1] as const))
        const deleting = cache.deleteMany(keys)
        setTimeout(() => proxy.forget(lost), after)
        const reset = new Promise((resolve) => setTimeout(() => resolve(proxy.reset()), 100))
        expect((await Promise.all([deleting, reset]))[0]).toBe(20)
      }
    },
  )
})

describe.runIf(requireRedis())('a server that restarts from a snapshot', () => {
  async function startSaving() {
    const args = ['--dir', temporaryFolder(), '--save', '']
    const server = await startRedisServer({ args })
    const restart = () => server.kill().then(() => startRedisServer({ args, port: server.port }))
    return { port: server.port, restart }
  }

  it("doesn't cause stale reads if another replica has newer data", async () => {
    const servers = [await startSaving(), await startSaving()]
    const a = openCache(servers, { operationTimeout: 20 })
    a.on('error', () => undefined)
    const keys = numbered('k', 200)
    await a.setMany(keys.map((key, i) => [key, 'old', { tags: [`t${i % 4}`] }] as const))
    await command(servers[0]!, 'SAVE')
    const expected = keys.map((_key, i) => [undefined, 'new', undefined, 'old'][i % 4])
    await a.deleteMany(keys.filter((_key, i) => i % 4 === 0))
    await a.setMany(keys.filter((_key, i) => i % 4 === 1).map((key) => [key, 'new'] as const))
    await a.deleteByTag('t2')
    await servers[0]!.restart()
    for (const client of [openCache(servers, { operationTimeout: 20 }), a]) {
      expect([...(await client.getMany(keys)).values()]).toEqual(expected)
    }
  })
})
