/** Tests user-provided Redis clients, each with the topology that it's designed for. */
import { join } from 'node:path'
import { CacheTimeoutError } from '@mtaio/exceptions'
import { Cluster, Redis } from 'ioredis'
import { Redis as Valkey, Cluster as ValkeyCluster } from 'iovalkey'
import { createClient, createClientPool, createCluster } from 'redis'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import {
  closeAfterTest,
  IN_MEMORY,
  type RedisServer,
  requireRedis,
  startRedisServer,
  temporaryFolder,
} from '#kit/servers/redis-server.js'
import { command, startRedisCluster, type Topology } from '#kit/servers/redis-topologies.js'
import { openTransport } from '../../../../../test-support/open-transport.js'
import { PASSWORD, startSecureServer } from '../../../../../test-support/secure-server.js'
import { DistributedCache } from '../../../cache/distributed-cache.js'
import { parseNodes } from '../../addresses/node-address.js'
import type { RedisClient } from '../../addresses/redis-client.js'
import { connect } from '../../connect.js'
import { type Command, type Reply, textOf } from '../../protocol/reply.js'
import { request } from '../../transport.js'

const HOST = '127.0.0.1'

function open(node: unknown) {
  const nodes = parseNodes([node])
  const { transport, clock } = connect(nodes)
  closeAfterTest(() => transport.close())
  const send = (command: Command, within = 2000) =>
    request(transport, nodes[0]!.id, command, { deadline: clock.now() + within })
  return { transport, id: nodes[0]!.id, send }
}

/** Connects a node-redis client for the duration of one test. */
async function connected<
  C extends RedisClient & {
    on(event: 'error', ignore: () => void): unknown
    connect(): Promise<unknown>
    destroy(): void
  },
>(client: C): Promise<C> {
  client.on('error', () => undefined)
  await client.connect()
  closeAfterTest(() => client.destroy())
  return client
}

function calling<C extends RedisClient & { on(event: 'error', ignore: () => void): unknown; disconnect(): void }>(
  client: C,
): C {
  client.on('error', () => undefined)
  closeAfterTest(() => client.disconnect())
  return client
}

const bytes = (text: string) => Uint8Array.from(Buffer.from(text))
const keys = Array.from({ length: 100 }, (_, i) => `key${i}`)

/** Sends the kinds of commands that the cache uses, and checks the replies. */
async function usual(client: unknown, prefix = ''): Promise<void> {
  const { send, transport } = open(client)
  expect(await send(['PING'])).toBe('PONG')
  await Promise.all(keys.map((key) => send(['SET', key, bytes(`value of ${key}`), 'PX', '60000'])))
  expect(await send(['GET', 'key7'])).toStrictEqual(bytes('value of key7'))
  expect(await send(['GET', 'absent'])).toBeNull()
  expect(await send(['MGET', '{key7}', 'key7'])).toStrictEqual([null, bytes('value of key7')])
  const script = "return {redis.call('GET', KEYS[1]), ARGV[1]}"
  await expect(send(['EVALSHA', '0'.repeat(40), '1', 'key7', 'x'])).rejects.toMatchObject({ code: 'NOSCRIPT' })
  expect(await send(['EVAL', script, '1', 'key7', bytes('\xff')])).toStrictEqual([
    bytes('value of key7'),
    bytes('\xff'),
  ])
  const echoes = keys.map((key) => send(['EVAL', 'return KEYS[1]', '1', key]))
  expect(await Promise.all(echoes)).toStrictEqual(keys.map((key) => bytes(prefix + key)))
  const found = new Set<string>()
  let cursor: Reply = '0'
  do {
    const [next, some] = (await send(['SCAN', cursor as string, 'COUNT', '10'])) as [Uint8Array, Uint8Array[]]
    for (const key of some) found.add(Buffer.from(key).toString())
    cursor = typeof next === 'string' ? next : Buffer.from(next).toString()
  } while (cursor !== '0')
  expect([...found].sort()).toEqual([...keys].sort())
  const { invalidated } = await openTransport([client]).track('key')
  await send(['DEL', 'key7'])
  expect(await invalidated()).toEqual(['key7'])
  transport.close()
  await expect(send(['PING'])).rejects.toMatchObject({ code: 'CLOSED' })
}

describe.runIf(requireRedis())('with a user-provided client for one server, the cache', () => {
  let server: RedisServer
  beforeAll(async () => {
    server = await startRedisServer()
  })
  afterAll(() => server.kill())
  const address = () => ({ socket: { host: HOST, port: server.port } })

  it.each([false, true])('works through ioredis (enableAutoPipelining: %s)', (enableAutoPipelining) =>
    usual(calling(new Redis(server.port, HOST, { enableAutoPipelining }))),
  )
  it('works through iovalkey', () => usual(calling(new Valkey(server.port, HOST))))
  it('works through node-redis', async () => usual(await connected(createClient(address()))))
  it('works through a node-redis pool', async () => {
    const pool = createClientPool(address())
    await usual({ id: 'pool', client: await connected(pool as never) })
  })

  it.each<[string, (keyPrefix: string) => unknown]>([
    ['ioredis', (keyPrefix) => calling(new Redis(server.port, HOST, { keyPrefix, db: 1 }))],
    ['node-redis', (keyPrefix) => connected(createClient({ ...address(), keyPrefix, database: 1 }))],
  ])('adds the %s keyPrefix to all keys, and strips it from scans and invalidations', async (name, create) => {
    const prefix = `${name}[*]ä:`
    await usual(await create(prefix), prefix)
    const direct = openTransport(`redis://${HOST}:${server.port}/1`)
    expect(await direct.send(['GET', `${prefix}key8`])).toBe('value of key8')
    await direct.send(['SET', `${name}*ä:key8`, 'of another application'])
    expect(await openTransport([await create(prefix)]).scan(['MATCH', '*y8'])).toEqual(['key8'])
  })

  it("reuses the client's TLS settings, credentials, or Unix socket for its invalidation connection", async () => {
    const secure = await startSecureServer()
    closeAfterTest(() => secure.stop())
    const { url, tls } = secure.user('app')
    const credentials = async () => ({ username: 'app', password: PASSWORD })
    const path = join(temporaryFolder(), 'redis.sock')
    await startRedisServer({ args: [...IN_MEMORY, '--unixsocket', path] })
    const socket = { ...tls, host: HOST, port: secure.port, tls: true } as never
    for (const client of [
      calling(new Redis(url.replace(HOST, 'localhost'), { tls, enableReadyCheck: false })),
      await connected(
        createClient({ socket, credentialsProvider: { type: 'async-credentials-provider', credentials } }),
      ),
      calling(new Valkey(path)),
      await connected(createClient({ socket: { path, tls: false } })),
    ]) {
      const { send, track } = openTransport([client])
      const { invalidated } = await track('key')
      await send(['SET', 'key', 'value'])
      expect(await invalidated()).toEqual(['key'])
    }
  })

  it('closes its invalidation connection when the client disconnects', async () => {
    for (const client of [calling(new Redis(server.port, HOST)), await connected(createClient(address()))]) {
      const { send, track } = openTransport([client])
      const { closed } = await track('key')
      await command(server, 'CLIENT', 'KILL', 'ID', await send(['CLIENT', 'ID']))
      await vi.waitUntil(() => closed.length > 0)
    }
  })

  it.each(['failover', 'fallback'])('closes its invalidation connection when the client emits %s', async (event) => {
    const client = await connected(createClient(address()))
    const { closed } = await openTransport([client]).track('key')
    client.emit(event, { from: 'east', to: 'west' })
    await vi.waitUntil(() => closed.length > 0)
  })

  it('leaves the client open when it closes', async () => {
    const client = calling(new Redis(server.port, HOST))
    const { send, transport } = open(client)
    await send(['PING'])
    transport.close()
    expect(await client.ping()).toBe('PONG')
  })

  it('can share the client with many other caches without leaking event listeners', async () => {
    const warnings: Error[] = []
    const warned = (warning: Error) => warnings.push(warning)
    process.on('warning', warned)
    const client = calling(new Redis(server.port, HOST))
    const before = client.getMaxListeners()
    const all = Array.from({ length: 12 }, () => open(client))
    for (const { send } of all) expect(await send(['PING'])).toBe('PONG')
    for (const { transport } of all) transport.close()
    process.off('warning', warned)
    expect(warnings).toEqual([])
    expect([client.getMaxListeners(), client.listenerCount('ready')]).toEqual([before, 0])
  })

  it('increments counters while the client is connecting, even with enableOfflineQueue: false', async () => {
    const client = calling(new Redis(server.port, HOST, { enableOfflineQueue: false }))
    const cache = new DistributedCache({ nodes: [client] })
    expect(await cache.increment('n')).toBe(1)
    client.disconnect(true)
    expect(await cache.increment('n')).toBe(2)
    await cache.close()
  })

  it('increments a tagged number with two scripts, even with stringNumbers: true', async () => {
    const cache = new DistributedCache({ nodes: [calling(new Redis(server.port, HOST, { stringNumbers: true }))] })
    closeAfterTest(() => cache.close())
    await cache.set('tagged', 1, { tags: ['tag'] })
    await command(server, 'CONFIG', 'RESETSTAT')
    expect(await cache.increment('tagged')).toBe(2)
    expect(textOf(await command(server, 'INFO', 'commandstats'))).toMatch(/cmdstat_evalsha:calls=2,/)
  })

  it('reports a client error by its class name if it has no message', async () => {
    class CommandTimeout extends Error {}
    const client = { sendCommand: () => Promise.reject(new CommandTimeout()) }
    await expect(open({ id: 'mine', client }).send(['PING'])).rejects.toThrow('client for mine failed: CommandTimeout')
  })

  it('enforces its own command timeout, even if the client has none', async () => {
    const { send } = open(await connected(createClient(address())))
    await send(['PING'])
    server.process.kill('SIGSTOP')
    await expect(send(['GET', 'key'], 200)).rejects.toThrow(CacheTimeoutError)
    server.process.kill('SIGCONT')
    expect(await send(['PING'])).toBe('PONG')
  })
})

describe.runIf(requireRedis())('with a user-provided client for a Redis Cluster, the cache', () => {
  let cluster: Topology
  beforeAll(async () => {
    cluster = await startRedisCluster({ replicas: false })
  })
  afterAll(() => cluster.stop())
  const nodes = () => cluster.servers.map(({ port }) => ({ host: HOST, port }))

  it('works through ioredis', async () => {
    const client = calling(new Cluster(nodes()))
    await usual(client)
    expect(open(client).transport.isSlotted).toBe(true)
  })
  it('works through iovalkey with enableAutoPipelining', () =>
    usual(calling(new ValkeyCluster(nodes(), { enableAutoPipelining: true }))))
  it('works through node-redis', async () => {
    const client = createCluster({ rootNodes: nodes().map((socket) => ({ socket })) })
    await usual(await connected(client as never))
  })
  it('restarts a counter from 0 after another client calls clear()', async () => {
    const [one, other] = [1, 2].map(() => new DistributedCache<number>({ nodes: [calling(new Cluster(nodes()))] }))
    await one!.increment('n', 100)
    await other!.clear()
    expect([await one!.increment('n'), await other!.get('n')]).toEqual([1, 1])
    await Promise.all([one!.close(), other!.close()])
  })
  it('lists keys even if keys() is its first call', async () => {
    const open = () => new DistributedCache({ nodes: [calling(new Cluster(nodes()))], namespace: 'first' })
    const [one, other] = [open(), open()]
    await one.set('a', 1)
    const { value } = await other.keys().next()
    expect(value).toBe('a')
    await Promise.all([one.close(), other.close()])
  })
  it('lists keys and deletes by prefix, even with stringNumbers: true', async () => {
    const client = calling(new Cluster(nodes(), { redisOptions: { stringNumbers: true } }))
    const cache = new DistributedCache({ nodes: [client], namespace: 'strings', operationTimeout: 10 })
    closeAfterTest(() => cache.close())
    await cache.setMany([...keys, 'other'].map((key) => [key, 1]))
    await cache.deleteByPrefix('key')
    const left: string[] = []
    for await (const key of cache.keys()) left.push(key)
    expect(left).toEqual(['other'])
  })
  it('rejects a single-server client, and suggests an address or a Cluster client', async () => {
    const { send } = open(calling(new Redis(nodes()[0]!.port, HOST)))
    await expect(send(['TIME'])).rejects.toThrow(/pass its address or a Cluster client/)
  })
  it('rejects keys() while a master is down, instead of returning a partial list', async () => {
    const cache = new DistributedCache({ nodes: [calling(new Cluster(nodes()))], operationTimeout: 1 })
    await cache.setMany(keys.map((key) => [key, 1]))
    const list = async () => {
      for await (const _ of cache.keys());
    }
    await list()
    // This cache's invalidation timestamps are on the other masters.
    await cluster.servers[2]!.kill()
    await expect(list()).rejects.toThrow()
    await cache.close()
  })
})
