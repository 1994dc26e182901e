/** Tests caches that take their settings from an ioredis or iovalkey Sentinel client. */
import { Redis } from 'ioredis'
import { Redis as Valkey } from 'iovalkey'
import { createSentinel } from 'redis'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { closeAfterTest, requireRedis } from '#kit/servers/redis-server.js'
import { type SentinelTopology, startSentinels } from '#kit/servers/redis-topologies.js'
import { ALL_BYSTANDERS, countBystanders, storeBystanders } from '#kit/simulated/bystanders.js'
import { DistributedCache, type DistributedCacheOptions } from '../../../../index.js'
import type { NodeInput } from '../../addresses/node-address.js'
import { addressOfSentinelClient } from './sentinel-client.js'

const HOST = '127.0.0.1'
const PATIENT = { timeout: 20_000, interval: 20 }

function open(node: NodeInput, options: Omit<DistributedCacheOptions<string>, 'nodes'> = {}) {
  const cache = new DistributedCache<string>({ nodes: [node], operationTimeout: 20, ...options })
  closeAfterTest(() => cache.close())
  return cache
}

function ioredis(options: object, Client = Redis): Redis {
  const client = new Client(options).on('error', () => undefined)
  closeAfterTest(() => client.disconnect())
  return client
}

describe.runIf(requireRedis())('during a planned failover', () => {
  it('a cache on a Sentinel client loses no acknowledged delete, with or without a keyPrefix', async () => {
    const group = await startSentinels()
    const settings = { name: group.name, sentinels: [...group.sentinels] }
    const clients = [ioredis(settings), ioredis({ ...settings, keyPrefix: 'app:' }, Valkey as never)]
    // The cache never resends the removals of originals, so only the connection can save these.
    const sessionsOn = (client: Redis) => open(client).namespace<string>('logins', { originals: true })
    const stores = clients.map(sessionsOn)
    const keys = Array.from({ length: 200 }, (_, i) => `session ${i}`)
    await Promise.all(stores.map((store) => store.setMany(keys.map((key) => [key, 'user']))))

    let isOver = false
    const failover = group.failover().finally(() => {
      isOver = true
    })
    const left = [...keys]
    const logOut = (key: string) => Promise.allSettled(stores.map((store) => store.delete(key)))
    while (!isOver && left.length > 20) {
      await logOut(left.pop()!)
      await new Promise((resolve) => setTimeout(resolve, 20))
    }
    await failover
    for (const key of left.splice(-10)) await logOut(key)

    for (const { options } of clients) {
      const onNewMaster = ioredis({ host: HOST, port: group.replica.port, keyPrefix: options.keyPrefix ?? '' })
      const found = await sessionsOn(onNewMaster).getMany(keys)
      expect(keys.filter((key) => found.get(key) !== undefined)).toEqual(left)
    }
  })
})

describe.runIf(requireRedis())('a cache on a Sentinel client', () => {
  const password = 'of the master'
  const sentinelPassword = 'of the Sentinels'
  let group: SentinelTopology
  beforeAll(async () => {
    group = await startSentinels({ password, sentinelPassword })
  })
  afterAll(() => group.stop())
  const watched = (more: object = {}) =>
    ioredis({ name: group.name, sentinels: [...group.sentinels], password, sentinelPassword, ...more })
  const direct = (more: object = {}) => ioredis({ host: HOST, port: group.master.port, password, ...more })

  it("shares the entries, scans, and invalidations under the client's keyPrefix", async () => {
    const keyPrefix = 'shop[*]:'
    const writer = open(direct({ keyPrefix }))
    const outsider = open(direct())
    const cache = open(watched({ keyPrefix }), { nearCache: true })
    await storeBystanders(writer)
    await outsider.set('row:other', 'unprefixed')
    await writer.setMany({ 'row:1': 'old', 'row:2': 'x'.repeat(100_000) })
    await cache.start()

    expect(await countBystanders(cache)).toEqual(ALL_BYSTANDERS)
    const rows: string[] = []
    for await (const key of cache.keys({ prefix: 'row:' })) rows.push(key)
    expect(rows.sort()).toEqual(['row:1', 'row:2'])
    await vi.waitUntil(async () => (await cache.get('row:1')) && cache.getStats().near!.hits > 0, PATIENT)
    await writer.set('row:1', 'new')
    await vi.waitUntil(async () => (await cache.get('row:1')) === 'new', PATIENT)
    await cache.set('large', 'y'.repeat(100_000))
    await cache.deleteByPrefix('row:')
    expect([await writer.get('row:2'), (await writer.get('large'))?.length]).toEqual([undefined, 100_000])
    expect([await outsider.get('row:other'), await countBystanders(writer)]).toEqual(['unprefixed', ALL_BYSTANDERS])
  })

  it('uses a password and a database that are set after the cache was created', async () => {
    const client = watched({ password: undefined, lazyConnect: true })
    const cache = open(client)
    client.options.password = password
    await client.select(3)
    await cache.set('key', 'in database 3')
    expect(await open(direct({ db: 3 })).get('key')).toBe('in database 3')
  })

  it("translates the master's address with the client's natMap", async () => {
    const proxy = await FaultProxy.open(group.master.port)
    const natMap = { [`${HOST}:${group.master.port}`]: { host: HOST, port: proxy.port } }
    await open(watched({ natMap, lazyConnect: true })).set('key', 'value')
    expect(proxy.accepted).toBe(1)
  })

  it('is refused for node-redis, whose entries are found at the address that the error shows', async () => {
    const access = { nodeClientOptions: { password }, sentinelClientOptions: { password: sentinelPassword } }
    const client = createSentinel({ name: group.name, sentinelRootNodes: [...group.sentinels], ...access })
    await client.on('error', () => undefined).connect()
    closeAfterTest(() => client.destroy())
    await open(direct()).set('stored', 'before')

    const start = async () => open(client).start()
    const { message } = await start().catch((error) => error)
    const host = /'redis\+sentinel:\/\/(.+?)\/NAME'/.exec(message)![1]
    const url = encodeURI(`redis+sentinel://:${password}@${host}/${group.name}?sentinelPassword=${sentinelPassword}`)
    expect(await open(url).get('stored')).toBe('before')
  })
})

it("uses TLS for a Sentinel client's master and Sentinels only where the client does", () => {
  const [tls, sentinelTLS] = [{ servername: 'master' }, { servername: 'sentinel' }]
  const tlsOf = (options: object) => {
    const client = new Redis({ name: 'm', sentinels: [{ host: HOST }], lazyConnect: true, ...options })
    const address = addressOfSentinelClient(client, 'id')
    return [address.tls, address.sentinel.sentinels[0]!.tls]
  }
  expect(tlsOf({ tls })).toEqual([undefined, undefined])
  expect(tlsOf({ tls, enableTLSForSentinelMode: true })).toEqual([tls, undefined])
  expect(tlsOf({ tls, sentinelTLS, enableTLSForSentinelMode: true })).toEqual([tls, sentinelTLS])
})
