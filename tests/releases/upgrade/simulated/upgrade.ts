/** Simulated servers shared by current clients and stand-ins for old ones. */
import { interceptCommands } from '#kit/simulated/commands.js'
import { inVirtualTime, type Settings, type SimulatedNode, type Testbed } from '#kit/simulated/virtual-time.js'
import type { ClusterCache } from '../../../../packages/distributed/src/redis/cache/distributed-cache.js'
import { textOf } from '../../../../packages/distributed/src/redis/transport/protocol/reply.js'
import { Format0Client } from './format-0-client.js'
import { Format1Client } from './format-1-client.js'
import { MINUTE } from './servers.js'

export const ONE_SERVER = { name: 'one server', servers: 1, isSlotted: false }
export const REPLICAS = { name: 'two replicas', servers: 2, isSlotted: false }
export const CLUSTER = { name: 'Redis Cluster', servers: 1, isSlotted: true }

export type CurrentClient = ClusterCache<unknown>

export const NEEDS_MIGRATION = { name: 'CacheConfigError', code: 'NEEDS_MIGRATION' }
export const TAGGED = { tags: ['tag'] }

export class Upgrade {
  readonly nodes: readonly SimulatedNode[]
  /** The first server. */
  readonly node: SimulatedNode
  /** A client of release 0.2. */
  readonly old: Format1Client
  /** A client of release 0.1. */
  readonly oldest: Format0Client
  #clients = 0

  constructor(readonly testbed: Testbed) {
    this.nodes = testbed.nodes
    this.node = this.nodes[0]
    this.old = new Format1Client(this.nodes)
    this.oldest = new Format0Client(this.nodes)
    // Simulated servers have so little memory that `migrate` would refuse to start.
    for (const node of this.nodes) {
      interceptCommands(node, /^INFO$/, (command, execute) =>
        Buffer.from(textOf(execute(command)).replace(/^maxmemory:\d+/m, 'maxmemory:0')),
      )
    }
  }

  /** Starts a process that runs the current code. */
  readonly newClient = (settings: Settings = {}): CurrentClient => {
    const { cache, set } = this.testbed.client(`client ${++this.#clients}`, { defaultTtl: '1h', ...settings })
    // `migrate` asks the transport where to send `INFO`.
    const describe = async (id: string) => {
      const node = this.testbed.node(id)
      return { kind: node.isSlotted ? 'slotted' : 'server', servers: [{ role: 'master' }] }
    }
    Object.assign(set.deps.transport, { describe })
    return cache as CurrentClient
  }

  /** Starts a client, and waits for the background work that follows its first call. */
  readonly runningClient = async (settings?: Settings): Promise<CurrentClient> => {
    const cache = this.newClient(settings)
    await cache.get('absent')
    await this.sleep(100)
    return cache
  }

  readonly sleep = (ms: number): Promise<void> => this.testbed.sleep(ms)

  /** Waits until the keys that reveal a running old client have expired. */
  readonly minutesLater = (): Promise<void> => this.sleep(3 * MINUTE)

  readonly evict = (...keys: string[]): void => {
    for (const { engine } of this.nodes) engine.execute(['DEL', ...keys])
  }
}

export function simulate(topology: typeof ONE_SERVER, test: (upgrade: Upgrade) => Promise<void>): Promise<void> {
  return inVirtualTime(topology, (testbed) => test(new Upgrade(testbed)))
}

/** Returns the value that `staleIfError` serves while the source is down, if any. */
export function staleValueOf(
  cache: Pick<CurrentClient, 'getOrSet'>,
  key: string,
  staleIfError = 3600,
): Promise<unknown> {
  const down = new Error('the source is down')
  return cache
    .getOrSet(key, () => Promise.reject(down), { staleIfError })
    .catch((error) => (error === down ? undefined : Promise.reject(error)))
}
