/**
 * Determines each node's topology, from its address if possible and otherwise by probing it.
 *
 * Standalone servers are separate nodes that the cache replicates across. If one address belongs to a Redis Cluster or
 * a Sentinel, all addresses are treated as seeds for that one node, even those that don't respond. It's a configuration
 * error if one of them turns out to be something else.
 */
import { CacheConfigError, type CacheError } from '@mtaio/exceptions'
import type { HashingPolicy } from '../../format/slot.js'
import type { NodeAddress } from '../addresses/node-address.js'
import { isIoredisSentinelClient, isSlottedClient, keyPrefixOf } from '../addresses/redis-client.js'
import type { CommandTracker } from '../command-tracker.js'
import type { SendOptions } from '../transport.js'
import { RedisCluster } from './cluster/cluster.js'
import { TopologyDetector } from './detection.js'
import type { Finding } from './probe.js'
import { SentinelMaster } from './sentinel.js'
import { SingleServer } from './single-server.js'
import type { Dispatcher, Topology, TopologyContext } from './topology.js'
import { sentinelTopologyOf } from './user-clients/sentinel-client.js'
import { UserCluster } from './user-clients/user-cluster.js'

export interface NodeEvents {
  onConnected(node: string): void
  /** Called when a topology change may route the node's commands to different servers. */
  onChanged(node: string, reason: CacheError): void
}

/**
 * Once one address turns out to be a Redis Cluster or a Sentinel, we wait up to this many ms to verify that the other
 * configured addresses belong to the same deployment.
 */
const OTHERS_TIMEOUT = 250

export class NodeTopologies {
  isSlotted = false
  hashing: HashingPolicy = 'redis'
  /** The prefix that the user's client puts before keys, which affects their hash slots. */
  keyPrefix = ''
  /**
   * The topology for each configured node ID. Addresses in the same Redis Cluster or Sentinel group share one object.
   */
  private readonly nodes = new Map<string, Topology | TopologyDetector>()

  constructor(
    private readonly tracker: CommandTracker,
    private readonly namespace: string,
    private readonly events: NodeEvents,
  ) {}

  get ids(): string[] {
    return [...this.nodes.keys()]
  }

  get distinctNodes(): string[] {
    return this.ids.filter((id) => this.idsOf(this.nodes.get(id))[0] === id)
  }

  get(node: string): Dispatcher | undefined {
    return this.nodes.get(node)
  }

  /** Returns the topology of a node, or `undefined` if the node has not been detected yet or was removed. */
  detected(node: string): Topology | undefined {
    const topology = this.nodes.get(node)
    return topology instanceof TopologyDetector ? undefined : topology
  }

  /** @throws CacheConfigError if this would combine a Redis Cluster with other nodes */
  add(address: NodeAddress): void {
    const { id, client, sentinel } = address
    if (this.nodes.has(id)) return
    const isCluster = client !== undefined && isSlottedClient(client)
    if (this.nodes.size > 0 && (isCluster || this.isSlotted)) throw notAloneError(id, 'cluster')
    if (this.nodes.size === 0) {
      this.isSlotted = isCluster
      this.keyPrefix = client === undefined ? '' : keyPrefixOf(client)
    }
    const context = this.contextOf(id, () => [id])
    if (isCluster) this.nodes.set(id, new UserCluster(client, context))
    else if (client && isIoredisSentinelClient(client)) this.nodes.set(id, sentinelTopologyOf(client, context))
    else if (sentinel !== undefined) this.nodes.set(id, new SentinelMaster(address, sentinel, context))
    else if (address.isDirect && client === undefined) this.nodes.set(id, new SingleServer(address, context))
    else {
      const decide = (finding: Finding, options: SendOptions): Promise<void> => this.decide(detector, finding, options)
      const detector: TopologyDetector = new TopologyDetector(address, this.namespace, context, decide)
      this.nodes.set(id, detector)
    }
  }

  /** Removes a node, and returns whether its topology was closed. The topology stays open if other ids share it. */
  remove(node: string): boolean {
    const topology = this.nodes.get(node)
    this.nodes.delete(node)
    if (this.idsOf(topology).length > 0) return false
    topology?.close()
    return true
  }

  private async decide(detector: TopologyDetector, finding: Finding, options: SendOptions): Promise<void> {
    const { id } = detector.address
    // Detection is over if the node was removed, or if probing another address has already determined its topology.
    const isOver = (): boolean => this.nodes.get(id) !== detector
    if (isOver()) return
    if (finding.kind === 'server') return this.use(detector.single, [detector])
    const others = this.othersThan(detector, finding)
    const findings: Finding[] = []
    const probes = others.map(async (other) => findings.push(await other.find(options)))
    await Promise.race([Promise.allSettled(probes), this.tracker.pause(OTHERS_TIMEOUT)])
    if (isOver()) return
    if (!findings.every((other) => isSameNode(finding, other))) throw notAloneError(id, finding.kind)
    const detectors = [detector, ...this.othersThan(detector, finding)]
    this.isSlotted = finding.kind !== 'sentinel'
    if (finding.kind !== 'sentinel') this.hashing = finding.hashing
    this.use(this.create(finding, detectors), detectors)
  }

  /** @throws CacheConfigError if one of the other nodes can't be a seed address for the same deployment */
  private othersThan(detector: TopologyDetector, { kind }: Finding): TopologyDetector[] {
    const others = [...this.nodes.values()].filter((other) => other !== detector)
    const isAddress = (other: Dispatcher): other is TopologyDetector =>
      other instanceof TopologyDetector && !other.address.client
    if (others.every(isAddress) && (kind !== 'slotted' || others.length === 0)) return others
    throw notAloneError(detector.address.id, kind)
  }

  /** @param detectors - One per address of the node, starting with the one whose probe produced `finding`. */
  private create(finding: Finding, detectors: readonly TopologyDetector[]): Topology {
    const addresses = detectors.map(({ address }) => address)
    const first = addresses[0]!
    let topology: Topology = detectors[0]!.single
    const context = this.contextOf(first.id, () => this.idsOf(topology))
    if (finding.kind === 'cluster') topology = new RedisCluster({ ...finding, seeds: addresses }, context)
    if (finding.kind === 'sentinel') {
      const sentinels = addresses.map((address) => ({ ...address, db: undefined }))
      topology = new SentinelMaster(first, { name: finding.name, sentinels }, context)
    }
    return topology
  }

  private use(topology: Topology, detectors: readonly TopologyDetector[]): void {
    for (const { address } of detectors) this.nodes.set(address.id, topology)
    for (const detector of detectors) detector.handOver(topology)
  }

  private idsOf(topology: Dispatcher | undefined): string[] {
    return this.ids.filter((id) => this.nodes.get(id) === topology)
  }

  /** @param ids - Returns all IDs that currently refer to the node. */
  private contextOf(node: string, ids: () => readonly string[]): TopologyContext {
    return {
      node,
      tracker: this.tracker,
      onConnected: () => {
        const [first] = ids()
        if (first !== undefined) this.events.onConnected(first)
      },
      onChanged: (reason) => {
        for (const id of ids()) this.events.onChanged(id, reason)
      },
    }
  }
}

function isSameNode(one: Finding, other: Finding): boolean {
  if (one.kind === 'cluster' && other.kind === 'cluster') {
    // A server that restarted without its state, or is about to join, has an empty slot map. Assume that it's in the
    // same cluster.
    return one.map.sharesMemberWith(other.map) || one.map.masters.length === 0 || other.map.masters.length === 0
  }
  if (one.kind !== 'sentinel' || other.kind !== 'sentinel') return false
  return one.name === other.name && one.servers.some((address) => other.servers.includes(address))
}

function notAloneError(node: string, kind: Finding['kind']): CacheConfigError {
  const text =
    kind === 'sentinel'
      ? `${node} is a Sentinel, and not all other nodes are Sentinels of the same master: write each master as redis+sentinel://host:port/name`
      : `a Redis Cluster, or an endpoint that enforces its slots, must be the only node, because it places and replicates its keys itself: ${node} cannot be combined with other nodes`
  return new CacheConfigError(text, { node, code: 'MIXED_NODES' })
}
