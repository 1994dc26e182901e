/** Tests `withCache` on real servers, which may be down. */
import { cachePut, withCache } from '@mtaio/decorators'
import { DistributedCache } from '@mtaio/distributed'
import { CacheNode } from '@mtaio/distributed/node'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'

it('withCache rejects a second function with the same name on any view of the same namespace', async () => {
  await using cache = new DistributedCache({ nodes: ['127.0.0.1:1'] })
  withCache(cache.namespace('app'), { namespace: 'find' })(async function find(id: string) {
    return `user ${id}`
  })
  for (const view of [cache.namespace('app'), cache.namespace('app').with({ timeout: 1 })]) {
    expect(() => withCache(view, { namespace: 'find' })(async function find() {})).toThrow(/another memoized function/)
  }
  withCache(cache.namespace('other'), { namespace: 'find' })(async function find() {})
})

it("withCache spreads a function's results across servers even if all calls share an object argument", async () => {
  const nodes = [1, 2, 3].map(() => new CacheNode({ port: 0 }))
  await Promise.all(nodes.map((node) => node.start()))
  const cache = new DistributedCache({ nodes: nodes.map(({ address }) => address), replicationFactor: 1 })
  const find = withCache(cache, { namespace: 'find' })(async function find(id: number, _options: object) {
    return id
  })
  try {
    await Promise.all(Array.from({ length: 60 }, (_, id) => find(id, { deep: true })))
    for (const node of nodes) expect(node.getStats().items).toBeGreaterThan(5)
  } finally {
    await cache.close()
    await Promise.all(nodes.map((node) => node.stop()))
  }
})

it('withCache calls the function directly when no server is reachable', async () => {
  const node = new CacheNode({ port: 0 })
  await node.start()
  const cache = new DistributedCache({ nodes: [node.address], operationTimeout: '200ms' })
  const errors: unknown[] = []
  cache.on('error', (error) => errors.push(error))
  const runs: string[] = []
  const find = withCache(cache, { namespace: 'find', ttl: '5m', tags: () => ['users'] })(async function find(
    id: string,
  ) {
    runs.push(id)
    return { id }
  })
  try {
    expect(await find('a')).toEqual({ id: 'a' })
    await node.stop()
    runs.length = 0
    expect([await find('a'), await find('b'), await find.refresh('b')]).toEqual([{ id: 'a' }, { id: 'b' }, { id: 'b' }])
    expect(runs).toEqual(['a', 'b', 'b'])
    expect(errors).not.toEqual([])
  } finally {
    await cache.close()
    await node.stop()
  }
})

describe.runIf(requireRedis())('with two clients of a real server', () => {
  async function twoClients() {
    const server = await startRedisServer()
    onTestFinished(() => server.stop())
    const clients = [openCache([server]), openCache([server])]
    await Promise.all(clients.map((client) => client.start()))
    return clients
  }

  it('withCache caches each result under the right key if the caller mutates and reuses an argument', async () => {
    const rowsOf = vi.fn(async (query: { user: string }) => [`row of ${query.user}`])
    const [find, other] = (await twoClients()).map((cache) => withCache(cache, { namespace: 'rows' })(rowsOf))
    const query = { user: 'ada' }
    const ada = find(query)
    query.user = 'bob'
    const expected = [['row of ada'], ['row of bob']]
    expect(await Promise.all([ada, find(query)])).toEqual(expected)
    expect([await other({ user: 'ada' }), await other({ user: 'bob' })]).toEqual(expected)
    expect(rowsOf).toHaveBeenCalledTimes(2)
  })

  it('cachePut preserves the tags and TTL that withCache set in the other client', async () => {
    const [reading, writing] = await twoClients()
    const find = withCache(reading, { namespace: 'user', ttl: '1h', tags: () => ['users'] })(
      async (_id: string) => 'loaded',
    )
    await find('7')
    await cachePut(writing, { namespace: 'user', key: (id: string) => id, ttl: '1h', tags: ['users'] })(
      async (_id: string) => 'saved',
    )('7')
    expect(await find('7')).toBe('saved')
    expect(await reading.ttl('user:7')).toBeGreaterThan(3000)
    await writing.deleteByTag('users')
    expect(await find('7')).toBe('loaded')
  })
})
