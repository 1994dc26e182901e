/** node-redis's multi-database clients switch to another server while the old one stays connected. */
import { createMultiDbClient, createMultiDbClientPool, createMultiDbCluster } from 'redis'
import { describe, expect, it, vi } from 'vitest'
import { isNearHit } from '#kit/clients/near-hits.js'
import { closeAfterTest, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { startOneShardCluster } from '#kit/servers/redis-topologies.js'
import { DistributedCache } from '../../../../packages/distributed/src/redis/cache/distributed-cache.js'

const PATIENT = { timeout: 20_000, interval: 5 }

/** The part of a multi-database client that's used here. The real types are too complex to form a union. */
interface MultiDatabase {
  readonly client: { on(event: 'error', ignore: () => void): unknown; connect(): Promise<unknown>; destroy(): unknown }
  readonly controller: { setActiveDatabase(id: string): Promise<void> }
}

async function startServer(): Promise<string> {
  const server = await startRedisServer()
  closeAfterTest(() => server.stop())
  return `redis://127.0.0.1:${server.port}`
}

async function startCluster(): Promise<string> {
  const cluster = await startOneShardCluster({ replicas: false })
  closeAfterTest(() => cluster.stop())
  return `redis://127.0.0.1:${cluster.masters[0]!.port}`
}

function configOf<Options>(urls: readonly string[], optionsOf: (url: string) => Options) {
  const databases = ['east', 'west'].map((id, i) => ({ id, weight: 1 / (i + 1), options: optionsOf(urls[i]!) }))
  return { databases, healthCheck: { numProbes: 1 } }
}

function open(node: unknown, nearCache = false): DistributedCache<string[]> {
  const cache = new DistributedCache<string[]>({ nodes: [node as string], nearCache, operationTimeout: '20s' })
  cache.on('error', () => undefined)
  closeAfterTest(() => cache.close())
  return cache
}

describe.runIf(requireRedis())('when a multi-database client switches databases, a near cache', () => {
  it.each<[string, () => Promise<string>, (urls: string[]) => MultiDatabase]>([
    ['client', startServer, (urls): MultiDatabase => createMultiDbClient(configOf(urls, (url) => ({ url })))],
    ['pool', startServer, (urls): MultiDatabase => createMultiDbClientPool(configOf(urls, (url) => ({ url })))],
    [
      'cluster',
      startCluster,
      (urls): MultiDatabase => createMultiDbCluster(configOf(urls, (url) => ({ rootNodes: [{ url }] }))),
    ],
  ])("empties itself, and follows the new database's changes (%s)", async (_, start, create) => {
    const urls = [await start(), await start()]
    const [east, west] = urls.map((url) => open(url))
    await east!.setMany({ overwritten: ['east'], deleted: ['east'] })
    await west!.set('overwritten', ['west'])
    const { client, controller } = create(urls)
    client.on('error', () => undefined)
    await client.connect()
    closeAfterTest(() => client.destroy())
    const cache = open({ id: 'both', client }, true)
    const read = () => Promise.all([cache.get('overwritten'), cache.get('deleted')])
    const warm = (key: string) => vi.waitFor(async () => expect(await isNearHit(cache, key)).toBe(true), PATIENT)
    await warm('overwritten')
    await warm('deleted')

    await controller.setActiveDatabase('west')
    expect(await read()).toEqual([['west'], undefined])

    await warm('overwritten')
    await west!.set('overwritten', ['changed'])
    await vi.waitFor(async () => expect(await read()).toEqual([['changed'], undefined]), PATIENT)
  })
})
