/** A common interface to the topology information in ioredis, iovalkey, and node-redis Cluster clients. */
import type { NodeAddress } from '../../addresses/node-address.js'
import type { AddressMap } from '../../addresses/node-url.js'
import { type CallingClient, listenTo, type RedisClient, type SendingClient } from '../../addresses/redis-client.js'
import { splitAddress, translateAddress } from '../announced-address.js'
import {
  fromIoredisOptions,
  fromNodeRedisOptions,
  type IoredisOptions,
  type NodeRedisOptions,
} from './client-address.js'
import { type Send, sendTo } from './client-connection.js'

export interface ClusterListener {
  /** Called when the client has opened a connection to a server. */
  onConnected(): void
  /** Called when the client's set of masters may have changed. */
  onMasters(): void
}

/** A user's Cluster client. Servers are identified by the client's own names for them, `host:port`. */
export interface ClusterClient {
  /** Forwards the client's events to `listener`. Returns a function that unsubscribes. */
  listen(listener: ClusterListener): () => void
  /** Returns the names of the masters. The list is empty until the client has connected. */
  masters(): string[]
  /** Returns the master that the client routes a slot to. */
  ownerOf(slot: number): string | undefined
  /**
   * Converts the address that a server announces to the `host:port` under which the client knows it. They differ if
   * ioredis has a `natMap`.
   */
  nameOf(announced: string): string
  /** Returns a function that sends commands to one server, or `undefined` if the client does not know the server. */
  sendTo(name: string): Send | undefined
  /** Returns the settings for a connection of our own to a server, even if the client does not know that server. */
  addressOf(name: string): Promise<NodeAddress>
}

interface IoredisCluster {
  readonly status: string
  /** The names of each slot's servers, with the master first. */
  readonly slots: readonly (readonly string[] | undefined)[]
  readonly options: { readonly natMap?: AddressMap; readonly redisOptions?: IoredisOptions }
  nodes(role: 'master' | 'all'): readonly (CallingClient & { readonly options: IoredisOptions })[]
}

interface NodeRedisNode {
  readonly address: string
  readonly client?: { readonly options?: NodeRedisOptions }
}

interface NodeRedisCluster {
  readonly masters: readonly NodeRedisNode[]
  readonly slots: readonly ({ readonly master: NodeRedisNode } | undefined)[]
  readonly nodeByAddress: ReadonlyMap<string, NodeRedisNode>
  readonly _options?: { readonly nodeAddressMap?: AddressMap; readonly defaults?: NodeRedisOptions }
  nodeClient(node: NodeRedisNode): SendingClient | Promise<SendingClient>
}

export function clusterClientOf(client: RedisClient): ClusterClient {
  return 'callBuffer' in client
    ? ofIoredis(client as unknown as IoredisCluster)
    : ofNodeRedis(client as unknown as NodeRedisCluster)
}

function ofIoredis(cluster: IoredisCluster): ClusterClient {
  const nameOf = ({ host, port }: IoredisOptions): string => `${host}:${port}`
  const nodeAt = (name: string): ReturnType<IoredisCluster['nodes']>[number] | undefined =>
    cluster.nodes('all').find(({ options }) => nameOf(options) === name)
  return {
    listen: (listener) => listenToIoredis(cluster, listener),
    masters: () => (cluster.status === 'ready' ? cluster.nodes('master').map(({ options }) => nameOf(options)) : []),
    ownerOf: (slot) => cluster.slots[slot]?.[0],
    nameOf: (announced) => nameOf(translateAddress(announced, cluster.options.natMap)),
    sendTo: (name) => {
      const node = nodeAt(name)
      return node && sendTo(node)
    },
    addressOf: async (name) =>
      fromIoredisOptions(nodeAt(name)?.options ?? { ...cluster.options.redisOptions, ...splitAddress(name) }),
  }
}

/** Listens to the Cluster client and to the client of each server, because only the latter report new connections. */
function listenToIoredis(cluster: IoredisCluster, { onConnected, onMasters }: ClusterListener): () => void {
  const stops = new Map<object, () => void>()
  const listenToOnly = (nodes: readonly object[]): void => {
    for (const [node, stop] of stops) if (!nodes.includes(node) && stops.delete(node)) stop()
    for (const node of nodes) if (!stops.has(node)) stops.set(node, listenTo(node, ['ready'], onConnected))
  }
  listenToOnly(cluster.nodes('all'))
  const stopListening = listenTo(cluster, ['ready', '+node', 'refresh'], () => {
    listenToOnly(cluster.nodes('all'))
    onMasters()
  })
  return () => {
    stopListening()
    listenToOnly([])
  }
}

function ofNodeRedis(cluster: NodeRedisCluster): ClusterClient {
  return {
    // A multi-database client switches to another cluster without emitting `node-ready`.
    listen: ({ onConnected }) => listenTo(cluster, ['node-ready', 'failover', 'fallback'], onConnected),
    masters: () => cluster.masters.map(({ address }) => address),
    ownerOf: (slot) => cluster.slots[slot]?.master.address,
    nameOf: (announced) => announced,
    sendTo: (name) => {
      const node = cluster.nodeByAddress.get(name)
      return node && (async (command) => sendTo(await cluster.nodeClient(node))(command))
    },
    addressOf: (name) => {
      const own = cluster.nodeByAddress.get(name)?.client?.options
      const { defaults = cluster.masters.find(({ client }) => client)?.client?.options, nodeAddressMap } =
        cluster._options ?? {}
      return fromNodeRedisOptions(
        own ?? { ...defaults, socket: { ...defaults?.socket, ...translateAddress(name, nodeAddressMap) } },
      )
    },
  }
}
