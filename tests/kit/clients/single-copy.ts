/** Real deployments that keep one copy of each key, so that one server decides the order of its changes. */
import { DistributedCache, type DistributedCacheOptions } from '@mtaio/distributed'
import { closeAfterTest, type RedisServer, startRedisServer } from '../servers/redis-server.js'
import { startRedisCluster, startSentinels } from '../servers/redis-topologies.js'
import { startNodes } from '../servers/started-nodes.js'

type Options = Omit<DistributedCacheOptions, 'nodes'>

export interface SingleCopy {
  /** The Redis processes that hold the keys. The embedded server has none. */
  readonly masters: readonly RedisServer[]
  /** Connects another client, which is closed after the test. */
  open(options?: Options): Promise<DistributedCache<unknown>>
}

function deploymentAt(nodes: string, masters: readonly RedisServer[]): SingleCopy {
  const open = async (options?: Options): Promise<DistributedCache<unknown>> => {
    const cache = new DistributedCache<unknown>({ nodes, operationTimeout: 20, ...options })
    closeAfterTest(() => cache[Symbol.asyncDispose]())
    cache.on('error', () => undefined)
    await cache.with({ timeout: 20 }).get('connect')
    return cache
  }
  return { masters, open }
}

const ON_REDIS = {
  async 'one server'(): Promise<SingleCopy> {
    const server = await startRedisServer()
    return deploymentAt(`127.0.0.1:${server.port}`, [server])
  },
  async Sentinel(): Promise<SingleCopy> {
    const { url, master } = await startSentinels()
    return deploymentAt(url, [master])
  },
  async 'Redis Cluster'(): Promise<SingleCopy> {
    const { url, masters } = await startRedisCluster({ replicas: false, args: ['--cluster-node-timeout', '60000'] })
    return deploymentAt(url, masters)
  },
}

async function startEmbedded(): Promise<SingleCopy> {
  const [node] = await startNodes(1)
  return deploymentAt(`127.0.0.1:${node!.port}`, [])
}

/** Pairs of a name and a function that starts the deployment, for `describe.each`. */
export const SINGLE_COPY_ON_REDIS = Object.entries(ON_REDIS)
export const SINGLE_COPY = Object.entries({ ...ON_REDIS, 'the embedded server': startEmbedded })
