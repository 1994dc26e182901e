/** ioredis and iovalkey resend unanswered commands after reconnecting, which must not repeat a script. */
import { createRequire } from 'node:module'
import * as latest from 'ioredis'
import * as iovalkey from 'iovalkey'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { closeAfterTest, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { command, startOneShardCluster, type Topology } from '#kit/servers/redis-topologies.js'
import { DistributedCache } from '../../../../packages/distributed/src/redis/cache/distributed-cache.js'
import type { NodeInput } from '../../../../packages/distributed/src/redis/transport/addresses/node-address.js'

const HOST = '127.0.0.1'
const PATIENT = { timeout: 20_000, interval: 10 }
const oldest = createRequire(import.meta.url)('ioredis-oldest')

type Library = Pick<typeof latest, 'Redis' | 'Cluster'>
const LIBRARIES = Object.entries<Library>({
  'the latest ioredis': latest,
  'the oldest supported ioredis': { Redis: oldest.default, Cluster: oldest.Cluster },
  iovalkey: iovalkey as unknown as Library,
})

function open(node: NodeInput, namespace: string): DistributedCache<number> {
  const cache = new DistributedCache<number>({ nodes: [node], namespace, operationTimeout: 20 })
  closeAfterTest(() => cache.close())
  return cache
}

describe.runIf(requireRedis()).each(['one server', 'a Redis Cluster'])('on %s', (kind) => {
  let deployment: Pick<Topology, 'servers' | 'stop'>
  beforeAll(async () => {
    const server = kind === 'one server' ? await startRedisServer() : undefined
    deployment = server
      ? { servers: [server], stop: server.kill }
      : await startOneShardCluster({ args: ['--cluster-announce-ip', HOST] })
  })
  afterAll(() => deployment.stop())

  async function deploy({ Redis, Cluster }: Library, namespace: string) {
    const [server] = deployment.servers
    const proxy = await FaultProxy.open(server!.port)
    const address = { host: HOST, port: proxy.port }
    const natMap = { [`${HOST}:${server!.port}`]: address }
    const client = kind === 'one server' ? new Redis(address) : new Cluster([address], { natMap })
    client.on('error', () => undefined)
    closeAfterTest(() => client.disconnect())

    /** Drops the replies to `call`, and resets the connection once the server has applied it. */
    async function loseReply<R>(call: () => Promise<R>, isApplied: () => Promise<boolean>) {
      proxy.forget('replies')
      const outcome = Promise.allSettled([call()])
      await vi.waitUntil(isApplied, PATIENT)
      proxy.reset()
      return (await outcome)[0]
    }
    const direct = open([HOST, server!.port], namespace)
    return { client, cache: open(client, namespace), direct, loseReply }
  }

  it.each(LIBRARIES)('an increment through %s counts once if its reply is lost', async (name, library) => {
    const { cache, direct, loseReply } = await deploy(library, `increment ${name}`)
    expect(await cache.increment('n')).toBe(1)
    const outcome = await loseReply(
      () => cache.increment('n'),
      async () => (await direct.get('n')) === 2,
    )
    expect(await cache.get('n')).toBe(2)
    expect(outcome).toMatchObject({ reason: { code: 'UNKNOWN_OUTCOME' } })
    expect(await cache.increment('n')).toBe(3)
  })

  it.each(LIBRARIES)(
    "a set through %s survives a lost reply, like the application's command",
    async (name, library) => {
      const { client, cache, direct, loseReply } = await deploy(library, `set ${name}`)
      await cache.set('key', 1)
      const outcome = await loseReply(
        () => Promise.all([cache.set('key', 2), client.eval("return redis.call('SET', KEYS[1], 'own')", 1, name)]),
        async () => (await direct.get('key')) === 2 && (await command(deployment.servers[0]!, 'EXISTS', name)) === 1,
      )
      expect(outcome).toEqual({ status: 'fulfilled', value: [undefined, 'OK'] })
      expect([await cache.get('key'), await client.get(name)]).toEqual([2, 'own'])
    },
  )
})
