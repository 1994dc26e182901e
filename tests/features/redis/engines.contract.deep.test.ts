/** Runs the cache contract with two clients, on the common server topologies and connection methods. */
import { Cluster, Redis } from 'ioredis'
import { createCluster } from 'redis'
import { afterAll, beforeAll, describe, it, onTestFinished } from 'vitest'
import { IN_MEMORY, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { command, startRedisCluster, startSentinels } from '#kit/servers/redis-topologies.js'
import { CacheNode } from '../../../packages/distributed/src/embedded/index.js'
import type { DistributedCacheOptions } from '../../../packages/distributed/src/redis/cache/options.js'
import { listenersKeyOf } from '../../../packages/distributed/src/redis/format/keys.js'
import { contractCases, LONG_CASE } from '../../../packages/distributed/test-support/contract.js'
import { repeatedCases } from '../../../packages/distributed/test-support/repeated-contract.js'
import { startSecureServer } from '../../../packages/distributed/test-support/secure-server.js'

interface Engine {
  readonly options: DistributedCacheOptions
  /** Called with each new cache's namespace. */
  prepare?(namespace: string): unknown
  close(): unknown
}

const HOST = '127.0.0.1'
const FORBIDDEN = ['CONFIG', 'INFO', 'CLIENT', 'COMMAND', 'KEYS', 'FLUSHALL', 'FLUSHDB', 'SCRIPT', 'TIME', 'HELLO']

async function replicas(options: Partial<DistributedCacheOptions>): Promise<Engine> {
  const servers = await Promise.all([startRedisServer(), startRedisServer(), startRedisServer()])
  const nodes = servers.map(({ port }) => `${HOST}:${port}`)
  return { options: { nodes, ...options }, close: () => Promise.all(servers.map((server) => server.stop())) }
}

async function byUrl(starting: Promise<{ url: string; stop(): unknown }>, nearCache: boolean): Promise<Engine> {
  const topology = await starting
  return { options: { nodes: topology.url, nearCache }, close: () => topology.stop() }
}

/** These run the whole contract, because any case might send a forbidden command or one whose keys span slots. */
const engines: Record<string, () => Promise<Engine>> = {
  'one server': async () => {
    const server = await startRedisServer()
    return { options: { nodes: [`${HOST}:${server.port}`] }, close: () => server.stop() }
  },
  'a managed server, which forbids what it does not need, with a near cache': async () => {
    const args = [...IN_MEMORY, ...FORBIDDEN.flatMap((name) => ['--rename-command', name, ''])]
    const server = await startRedisServer({ args })
    return {
      options: { nodes: [`${HOST}:${server.port}`], nearCache: true },
      // Simulate a long-running near cache, because the first one to subscribe waits a second for the writers.
      prepare: (namespace) => command(server, 'SET', listenersKeyOf(namespace), '1 earlier'),
      close: () => server.stop(),
    }
  },
  'a server with TLS, client certificates and a user with the least rights': async () => {
    const server = await startSecureServer()
    const { url, tls } = server.user('narrow')
    return { options: { nodes: [url], tls }, close: () => server.stop() }
  },
  'three servers, with two copies': () => replicas({}),
  'a Redis Cluster': () => byUrl(startRedisCluster({ replicas: false }), false),
}

/** The contract themes in which another client's changes must reach a near cache. */
const REPORTS = ['two clients']
/** The themes with unusual bytes, scans, and commands over several slots, which a borrowed client must pass on in order. */
const COMMANDS = ['keys and values', 'batches', 'iteration', 'invalidation', 'transactions', 'the order of calls']
/** The themes in which a write depends on the replicas' current values. */
const AGREEMENT = ['add and increment', 'take and expire', 'transactions', 'conflicts', 'two clients']
/** The themes that have their own code paths for encoding or decoding values. */
const ENCODING = [
  'keys and values',
  'add and increment',
  'take and expire',
  'iteration',
  'transactions',
  'the order of calls',
]

/** Each variant differs slightly from one of `engines`, and reruns only the themes that the difference affects. */
const variants: Record<string, { readonly themes: readonly string[]; start(): Promise<Engine> }> = {
  'three copies with strict majorities': {
    themes: [...AGREEMENT, 'batches', 'iteration', 'invalidation'],
    start: () => replicas({ replicationFactor: 3, readQuorum: 2, writeQuorum: 2, quorum: 'strict' }),
  },
  'two copies, with a near cache, compression and encryption': {
    themes: [...REPORTS, ...ENCODING],
    start: () => replicas({ nearCache: true, compression: true, encryption: new Uint8Array(32).fill(7) }),
  },
  'a Redis Cluster, with a near cache': {
    themes: [...REPORTS, 'batches'],
    start: () => byUrl(startRedisCluster({ replicas: false }), true),
  },
  Sentinels: { themes: ['batches', 'iteration', 'the order of calls'], start: () => byUrl(startSentinels(), false) },
  'Sentinels, with a near cache': { themes: REPORTS, start: () => byUrl(startSentinels(), true) },
  'a Redis Cluster through ioredis, with a keyPrefix and a near cache': {
    themes: [...COMMANDS, ...REPORTS],
    start: async () => {
      const cluster = await startRedisCluster({ replicas: false })
      const seeds = cluster.servers.map(({ port }) => ({ host: HOST, port }))
      const client = new Cluster(seeds, { keyPrefix: 'shop:' })
      return { options: { nodes: [client], nearCache: true }, close: () => [client.disconnect(), cluster.stop()] }
    },
  },
  'a Redis Cluster through node-redis': {
    themes: COMMANDS,
    start: async () => {
      const cluster = await startRedisCluster({ replicas: false })
      const client = createCluster({ rootNodes: cluster.servers.map(({ port }) => ({ socket: { host: HOST, port } })) })
      client.on('error', () => undefined)
      await client.connect()
      return { options: { nodes: [client] }, close: () => [client.destroy(), cluster.stop()] }
    },
  },
  'Sentinels through ioredis': {
    themes: COMMANDS,
    start: async () => {
      const watched = await startSentinels()
      const client = new Redis({ name: watched.name, sentinels: [...watched.sentinels] })
      return { options: { nodes: [client] }, close: () => [client.disconnect(), watched.stop()] }
    },
  },
}

/** @param themes - The contract themes to run. By default, all cases run. */
function testEngine(title: string, start: () => Promise<Engine>, themes?: readonly string[]): void {
  describe.runIf(requireRedis())(`DistributedCache satisfies the cache contract on ${title}`, () => {
    let engine: Engine
    beforeAll(async () => {
      engine = await start()
    })
    afterAll(async () => void (await engine.close()))
    const cases = contractCases(
      () => engine.options,
      (namespace) => engine.prepare?.(namespace),
    )
    for (const { name, run } of themes === undefined ? cases : repeatedCases(cases, themes)) it(name, run)
  })
}

for (const [title, start] of Object.entries(engines)) testEngine(title, start)
for (const [title, { start, themes }] of Object.entries(variants)) testEngine(title, start, themes)

// `distributed-cache.contract.test.ts` runs the other cases on an embedded server.
it(`over a CacheNode, with a near cache, ${LONG_CASE}`, async () => {
  const node = new CacheNode({ port: 0 })
  await node.start()
  onTestFinished(() => node.stop())
  const cases = contractCases(() => ({ nodes: [node.address], nearCache: true }))
  await cases.find(({ name }) => name === LONG_CASE)!.run()
})
