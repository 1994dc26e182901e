/** The resharding and failover scenarios for Redis Cluster and Sentinel. */
import type { DistributedCacheOptions } from '@mtaio/distributed'
import { Redis } from 'ioredis'
import { infoOf, type Server } from '../measure/server-info.js'
import { redisCli } from '../node/redis-cli.js'
import { startRedisCluster, startSentinels, until } from '../test-support.js'

export interface Stage extends AsyncDisposable {
  /** Returns the `nodes` option for a new client. */
  nodes(): DistributedCacheOptions['nodes']
  /** Causes the resharding or failover, and resolves when it's complete. */
  disturb(): Promise<void>
}

export interface Scenario {
  readonly title: string
  /** Whether the docs promise that no acknowledged change is lost. A master that crashes may take its last writes with it. */
  readonly isLossless: boolean
  start(): Promise<Stage>
}

type Cluster = Awaited<ReturnType<typeof startRedisCluster>>
type Sentinels = Awaited<ReturnType<typeof startSentinels>>

export const SCENARIOS = {
  'cluster-resharding': { title: 'Cluster: resharding', isLossless: true, start: () => onCluster(addFourthMaster) },
  'cluster-failover': {
    title: 'Cluster: planned failover',
    isLossless: true,
    start: () => onCluster((cluster) => cluster.promote(cluster.replicas[0])),
  },
  'cluster-crash': {
    title: 'Cluster: a master is killed',
    isLossless: false,
    start: () =>
      onCluster(async ({ masters, replicas }) => {
        // Clients use this master as their seed.
        await masters[0].kill()
        await untilRole(replicas[0], 'master')
      }),
  },
  'sentinel-failover': { title: 'Sentinel: planned failover', isLossless: true, start: () => onSentinels(failOver) },
  'sentinel-failover-ioredis': {
    title: 'the same through ioredis',
    isLossless: true,
    start: () => onSentinels(failOver, { throughIoredis: true }),
  },
  'sentinel-crash': {
    title: 'Sentinel: the master is killed',
    isLossless: false,
    start: () =>
      onSentinels(async ({ master, replica }) => {
        await master.kill()
        await untilRole(replica, 'master')
      }),
  },
} satisfies Record<string, Scenario>

export type ScenarioName = keyof typeof SCENARIOS

async function onCluster(disturb: (cluster: Cluster) => Promise<void>): Promise<Stage> {
  const cluster = await startRedisCluster()
  const seed = (): string => `127.0.0.1:${cluster.masters.find(({ process }) => !process.killed)!.port}`
  return { nodes: seed, disturb: () => disturb(cluster), [Symbol.asyncDispose]: cluster.stop }
}

async function onSentinels(
  disturb: (group: Sentinels) => Promise<void>,
  { throughIoredis = false } = {},
): Promise<Stage> {
  const group = await startSentinels()
  const clients: Redis[] = []
  const openClient = (): Redis => {
    const client = new Redis({ sentinels: [...group.sentinels], name: group.name })
    // ioredis reconnects automatically, and failed calls are counted separately.
    client.on('error', () => {})
    clients.push(client)
    return client
  }
  return {
    nodes: () => (throughIoredis ? [openClient()] : group.url),
    disturb: () => disturb(group),
    [Symbol.asyncDispose]: () => {
      for (const client of clients) client.disconnect()
      return group.stop()
    },
  }
}

/** Adds a master and moves a quarter of the slots to it with `redis-cli`, as an operator would. */
async function addFourthMaster(cluster: Cluster): Promise<void> {
  const added = await cluster.addMaster()
  await redisCli(added.port, '--cluster', 'rebalance', `127.0.0.1:${added.port}`, '--cluster-use-empty-masters')
  if (!('db0' in (await infoOf(added)))) throw new Error('no key has moved to the new master')
}

async function failOver(group: Sentinels): Promise<void> {
  await group.failover()
  // The old master accepts writes until it becomes a replica.
  await untilRole(group.master, 'slave')
}

function untilRole(server: Server, role: string): Promise<void> {
  // Sentinels close a server's connections when they change its role.
  return until(() =>
    infoOf(server).then(
      (info) => info.role === role,
      () => false,
    ),
  )
}
