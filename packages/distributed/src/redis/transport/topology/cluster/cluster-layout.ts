/**
 * Tracks the servers in a Redis Cluster and the owner of each slot. MOVED redirects and server failures trigger a
 * refresh of the slot map.
 */
import { LONG_AGO } from '@mtaio/core/engine'
import { CacheConnectionError } from '@mtaio/exceptions'
import { SLOT_COUNT } from '../../../format/slot.js'
import type { NodeAddress } from '../../addresses/node-address.js'
import { topologyChangedError } from '../../errors.js'
import type { SendOptions } from '../../transport.js'
import { announcedAddress } from '../announced-address.js'
import { hedgedRequest } from '../hedged-request.js'
import type { TopologyContext } from '../topology.js'
import { membershipCheck, onlyShardCheck } from './cluster-identity.js'
import { ClusterServer } from './cluster-server.js'
import { readSlotMap, SlotMap } from './slot-map.js'

/** The seed addresses and initial slot map from cluster discovery. */
export interface ClusterSeeds {
  /** The configured addresses. `map` came from the first one, whose connection settings apply to all servers. */
  readonly seeds: readonly NodeAddress[]
  readonly map: SlotMap
  /**
   * Whether the first seed is the only master. That master is then reached by the address that the user gave, which may
   * be the only address that works.
   */
  readonly isOnlyMaster: boolean
}

export interface LayoutEvents {
  /** Called when a new slot map assigns a slot to a different master. */
  onMoved(slot: number): void
  /** Called before a command with keys gets its reply from the server at `address`. */
  onServed(address: string): void
}

/** The minimum time between background refreshes of the slot map, in ms. */
const REFRESH_INTERVAL = 100
const REFRESH_TIMEOUT = 2000
/**
 * A former master gets 500 ms to redirect its commands, and is then disconnected. Otherwise a master that hangs would
 * keep the commands until their deadlines.
 */
const DEMOTION_GRACE = 500
/** A server that isn't in the slot map is dropped after 60 seconds without being referenced. */
const FORGET_AFTER = 60_000

export class ClusterLayout {
  /**
   * The server that answered the last keyless command. Later keyless commands try it first, so that successive TIME
   * commands read the same server's clock.
   */
  preferred: ClusterServer | undefined
  private map = new SlotMap([])
  /** The known servers, by address. The connection to a server opens with its first command. */
  private readonly servers = new Map<string, ClusterServer>()
  /** The master for each slot. It can be more current than `map`, because MOVED redirects update it immediately. */
  private readonly owners = new Array<ClusterServer | undefined>(SLOT_COUNT).fill(undefined)
  private readonly seeds: readonly ClusterServer[]
  /**
   * In a single-shard cluster, the master that we reach through the configured address instead of its announced one.
   */
  private onlyMaster: ClusterServer | undefined
  /** Whether a MOVED redirect has corrected `owners` since `map` was read. */
  private isRedirected = false
  private refreshedAt = LONG_AGO
  private isRefreshing = false
  private isClosed = false

  constructor(
    { seeds, map, isOnlyMaster }: ClusterSeeds,
    private readonly context: TopologyContext,
    private readonly events: LayoutEvents,
  ) {
    this.seeds = seeds.map((seed) => this.createServer({ ...seed, id: `${seed.host}:${seed.port}` }))
    const [master] = map.masters
    if (isOnlyMaster) {
      this.onlyMaster = this.createServer({ ...seeds[0]!, id: master!, identityCheck: onlyShardCheck(seeds[0]!.id) })
      this.servers.set(master!, this.onlyMaster)
    }
    this.useMap(map)
  }

  ownerOf(slot: number): ClusterServer | undefined {
    return this.owners[slot]
  }

  /** Returns the servers that commands with keys may go to. */
  serversWithKeys(): ClusterServer[] {
    const owners = new Set(this.owners)
    return [...this.servers.values()].filter((server) => owners.has(server) || server.isImporting)
  }

  flush(): void {
    for (const server of this.servers.values()) server.flush()
  }

  close(): void {
    this.isClosed = true
    for (const server of [...this.seeds, ...this.servers.values()]) server.close()
  }

  /** Returns the masters, with those most likely to answer first. Returns the seeds if no slot has an owner. */
  anyMasters(): readonly ClusterServer[] {
    if (this.map.masters.length === 0) return this.seeds
    const rank = (server: ClusterServer): number => (server.isOpen ? 2 : 0) + Number(server === this.preferred)
    return this.map.masters.map((address) => this.serverAt(address)).sort((a, b) => rank(b) - rank(a))
  }

  serverAt(address: string): ClusterServer {
    const server = this.servers.getOrInsertComputed(address, () => this.createServer(this.addressOf(address)))
    server.namedAt = this.context.tracker.clock.now()
    return server
  }

  private addressOf(address: string): NodeAddress {
    const given = this.seeds[0]!
    const announced = announcedAddress(address, given.address, this.map.members.get(address)?.hostname)
    // Configured addresses are trusted, so they skip the cluster membership check.
    if (this.seeds.some(({ name }) => name === address)) return announced
    return {
      ...announced,
      identityCheck: membershipCheck(address, () => this.map),
      announcement: `the Redis Cluster at ${given.name} has announced that address: if the server is up, set its \`cluster-announce-ip\` and \`cluster-announce-port\` to an address that this machine can reach, or pass a Cluster client with \`natMap\``,
    }
  }

  private createServer(address: NodeAddress): ClusterServer {
    const server = new ClusterServer(address, this.context.tracker, {
      onConnected: () => this.context.onConnected(),
      onReply: ({ slot }) => {
        if (slot >= 0) this.events.onServed(address.id)
      },
      onTrouble: () => this.refreshSoon(),
    })
    if (this.isClosed) server.close()
    return server
  }

  /**
   * Reconnects to an address that may now point to a different server than the existing connection does. One symptom is
   * a server that redirects to its own address.
   */
  reconnect(address: string): void {
    const reason = topologyChangedError(address, 'now points to a different server')
    this.serverAt(address).moveTo(this.addressOf(address), reason)
    this.context.onChanged(reason)
  }

  moveSlot(slot: number, owner: ClusterServer): void {
    this.refreshSoon()
    if (this.owners[slot] === owner) return
    // A new owner with no other slots suggests a failover, which listeners learn about through `onConnected`. Call it
    // explicitly, because we may already be connected to the promoted replica, in which case no new connection would
    // trigger it.
    if (!this.owners.includes(owner)) this.context.onConnected()
    this.owners[slot] = owner
    this.isRedirected = true
    this.context.onChanged(topologyChangedError(this.context.node, `has moved slot ${slot} to ${owner.name}`))
  }

  refreshSoon(): void {
    if (this.isRefreshing || this.isClosed) return
    this.isRefreshing = true
    const { tracker } = this.context
    const refresh = async (): Promise<void> => {
      // Ignore a failed refresh. Commands that need a newer map report their own errors and trigger another refresh.
      await this.readMap(tracker.within(REFRESH_TIMEOUT)).catch(() => undefined)
      this.refreshedAt = tracker.clock.now()
      this.isRefreshing = false
    }
    tracker.clock.setTimer(refresh, Math.max(0, this.refreshedAt + REFRESH_INTERVAL - tracker.clock.now()))
  }

  /** Fetches the slot map and starts using it for routing. */
  async readMap(options: SendOptions): Promise<SlotMap> {
    const { tracker } = this.context
    // Try connected servers first, in random order. This spreads the load and avoids always asking a server that's
    // partitioned from the rest.
    const members = [...this.map.members.keys()]
      .map((address) => this.serverAt(address))
      .map((server) => ({ server, rank: Number(server.isOpen) + Math.random() }))
      .sort((a, b) => b.rank - a.rank)
      .map(({ server }) => server)
    const ask = async (server: ClusterServer): Promise<SlotMap> => {
      const map = await readSlotMap(server, options, tracker)
      // A server that restarted without its cluster state returns an empty map, so try the next one.
      if (map.masters.length === 0) throw unassignedError(server.name)
      // A server that restarted with a new IP address can keep listing its old one, although the others know better.
      // After a redirect, however, the server that answered may not be the one that we know at its address.
      return this.isRedirected ? map : map.keeping(this.map.members.get(server.name))
    }
    const map = await hedgedRequest([...members, ...this.seeds], ask, options.deadline, tracker)
    if (!this.isClosed) this.useMap(map)
    return map
  }

  private useMap(map: SlotMap): void {
    const before = this.map
    this.map = map
    this.isRedirected = false
    if (map.masters.length > 1) this.leaveGivenAddress()
    let hasChanged = false
    for (const { first, last, master } of map.ranges) {
      const owner = this.serverAt(master.address)
      for (let slot = first; slot <= last; slot++) {
        if (this.owners[slot] === owner) continue
        hasChanged = true
        this.owners[slot] = owner
        this.events.onMoved(slot)
      }
    }
    for (const address of before.masters) if (!map.masters.includes(address)) this.demote(address)
    this.forgetUnused()
    if (before.masters.length === 0) return
    if (hasChanged) this.context.onChanged(topologyChangedError(this.context.node, 'has a new slot map'))
    if (map.masters.some((address) => !before.masters.includes(address))) this.context.onConnected()
  }

  /**
   * A single-shard cluster's master is reached through the user's configured address. Once there are several shards,
   * that host name may resolve to any of them, so this reconnects to the address that the master announces.
   */
  private leaveGivenAddress(): void {
    const { onlyMaster } = this
    this.onlyMaster = undefined
    if (onlyMaster !== undefined && this.servers.has(onlyMaster.name)) this.reconnect(onlyMaster.name)
  }

  private demote(address: string): void {
    this.context.tracker.clock.setTimer(() => {
      if (this.map.masters.includes(address)) return
      this.servers.get(address)?.disconnect(topologyChangedError(address, 'is no longer a master'))
    }, DEMOTION_GRACE)
  }

  private forgetUnused(): void {
    const now = this.context.tracker.clock.now()
    for (const [address, server] of this.servers) {
      if (this.map.members.has(address) || now < server.namedAt + FORGET_AFTER || this.owners.includes(server)) continue
      this.servers.delete(address)
      server.close()
    }
  }
}

function unassignedError(node: string): CacheConnectionError {
  return new CacheConnectionError(`the Redis Cluster of ${node} has no slots assigned`, { node, code: 'CLUSTERDOWN' })
}
