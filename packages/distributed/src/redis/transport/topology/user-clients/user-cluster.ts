/**
 * The topology for a user-supplied Cluster client. The client routes commands that have keys. For keyless commands, we
 * try the masters one by one, because the client would send them to an arbitrary server or to all servers, including
 * dead ones. We open separate connections for push messages.
 */
import { SLOT_COUNT, slotOf } from '../../../format/slot.js'
import type { NodeAddress } from '../../addresses/node-address.js'
import type { RedisClient } from '../../addresses/redis-client.js'
import { Endpoint } from '../../endpoint.js'
import { closedError, topologyChangedError } from '../../errors.js'
import type { PendingReply, Server } from '../../pending-reply.js'
import { firstKeyOf } from '../../protocol/command-keys.js'
import type { Command, Reply } from '../../protocol/reply.js'
import type { NodeDescription, PushConnection, PushListener, SendOptions } from '../../transport.js'
import { ClusterPushes } from '../cluster/cluster-pushes.js'
import { ClusterScan } from '../cluster/cluster-scan.js'
import { readSlotMap, type SlotMap } from '../cluster/slot-map.js'
import { hedgedRequest } from '../hedged-request.js'
import type { Topology, TopologyContext } from '../topology.js'
import { ClientConnection, type Send, sendTo } from './client-connection.js'
import { type ClusterClient, clusterClientOf } from './cluster-client.js'
import { KeyPrefix } from './key-prefix.js'

const MAP_TIMEOUT = 2000
/**
 * The timeout, in ms, for commands that we send directly to a server that the user's client doesn't know. The caller's
 * deadline also applies.
 */
const OWN_TIMEOUT = 5000

export class UserCluster implements Topology {
  private readonly cluster: ClusterClient
  private readonly prefix: KeyPrefix | undefined
  /** Sends commands through the Cluster client itself, which chooses their server. */
  private readonly routing: ClientConnection
  private readonly pushes: ClusterPushes
  private readonly scan: ClusterScan
  private readonly stopListening: () => void
  /** Our own connections to servers that the client does not know, by the client's names for those servers. */
  private readonly ownEndpoints = new Map<string, Endpoint>()
  private connectionCount = 0
  private isClosed = false
  /** The client's masters and the owners of the slots as they were last seen, for detecting changes. */
  private knownMasters = ''
  private knownOwnership: string | undefined
  /** The master that answered the last keyless command. The next keyless command tries it first. */
  private preferred: string | undefined

  constructor(
    client: RedisClient,
    private readonly context: TopologyContext,
  ) {
    this.cluster = clusterClientOf(client)
    this.prefix = KeyPrefix.of(client)
    this.routing = this.connectionOver(context.node, sendTo(client))
    this.pushes = new ClusterPushes(context, () => {
      // Ignore errors: if the masters don't respond, the push connections will fail anyway.
      this.readMap(context.tracker.within(MAP_TIMEOUT)).catch(() => undefined)
    })
    this.scan = new ClusterScan(context, {
      readMap: (options) => this.readMap(options),
      serverAt: (address) => this.serverAt(address, this.cluster.nameOf(address)),
    })
    this.stopListening = this.cluster.listen({
      onConnected: () => this.connected(),
      onMasters: () => this.checkMasters(),
    })
  }

  dispatch(pending: PendingReply): void {
    const { command, options } = pending
    if (command[0] === 'SCAN') pending.settleWith(this.scan.next(command, options))
    else if (firstKeyOf(command) !== undefined || options.once) this.routing.dispatch(pending)
    else pending.settleWith(this.askAny((server) => this.context.tracker.request(server, command, options), options))
  }

  masterOf(key: string | Uint8Array): string | undefined {
    return this.cluster.ownerOf(slotOf(this.prefix?.addToKey(key) ?? key))
  }

  openPushes(listener: PushListener, options: SendOptions): Promise<PushConnection> {
    const open = async (each: PushListener): Promise<PushConnection> => {
      const names = this.cluster.masters()
      const addresses = await Promise.all(names.map(async (id) => ({ ...(await this.cluster.addressOf(id)), id })))
      return this.pushes.open(addresses, each, options)
    }
    return this.prefix?.track(listener, open) ?? open(listener)
  }

  async describe(options: SendOptions): Promise<NodeDescription> {
    const request = (address: string, command: Command, each: SendOptions): Promise<Reply> =>
      this.context.tracker.request(this.serverAt(address, this.cluster.nameOf(address)), command, each)
    return (await this.readMap(options)).describe(request)
  }

  /** Closes our own connections, and leaves the user's client open. */
  close(): void {
    this.isClosed = true
    this.stopListening()
    for (const endpoint of this.ownEndpoints.values()) endpoint.close()
  }

  private async askAny<A>(ask: (server: Server) => Promise<A>, options: SendOptions): Promise<A> {
    const { tracker } = this.context
    // A client that hasn't connected yet doesn't know its masters, so send a PING to make it connect.
    if (this.cluster.masters().length === 0) await tracker.request(this.routing, ['PING'], options)
    const masters = this.cluster.masters().sort((a, b) => Number(b === this.preferred) - Number(a === this.preferred))
    if (masters.length === 0) return ask(this.routing)
    const askMaster = async (name: string): Promise<[string, A]> => [name, await ask(this.serverAt(name, name))]
    const [name, answer] = await hedgedRequest(masters, askMaster, options.deadline, tracker)
    this.preferred = name
    return answer
  }

  private async readMap(options: SendOptions): Promise<SlotMap> {
    const map = await this.askAny((server) => readSlotMap(server, options, this.context.tracker), options)
    const hasChanged = this.knownOwnership !== undefined && map.ownership !== this.knownOwnership
    this.knownOwnership = map.ownership
    if (hasChanged) this.context.onChanged(topologyChangedError(this.context.node, 'has a new slot map'))
    return map
  }

  /** @param name - the client's name for the server at `address` */
  private serverAt(address: string, name: string): Server {
    const send = this.cluster.sendTo(name)
    return send === undefined ? this.ownServerAt(address, name) : this.connectionOver(address, send)
  }

  /**
   * Returns a server that is reached over a connection of our own. This is for servers that the client does not know,
   * such as a master that is importing its first slot.
   */
  private ownServerAt(address: string, name: string): Server {
    const { tracker } = this.context
    return this.connectionOver(address, async (command) => {
      const endpoint = this.ownEndpoints.get(name) ?? this.openOwn(name, await this.cluster.addressOf(name))
      return tracker.request(endpoint, command, tracker.within(OWN_TIMEOUT))
    })
  }

  private openOwn(name: string, address: NodeAddress): Endpoint {
    if (this.isClosed) throw closedError(name)
    const onConnected = (): void => void this.connectionCount++
    return this.ownEndpoints.getOrInsertComputed(
      name,
      () => new Endpoint(address, this.context.tracker, { onConnected }),
    )
  }

  private connectionOver(name: string, send: Send): ClientConnection {
    return new ClientConnection(name, send, this.prefix, {
      connectionCount: () => this.connectionCount,
      onReply: ({ command }) => this.answered(command),
    })
  }

  private answered(command: Command): void {
    // If the client connected before this cache was created, we missed its connection event.
    if (this.connectionCount === 0) this.connected()
    const key = this.pushes.isInUse ? firstKeyOf(command) : undefined
    if (key !== undefined) this.pushes.onServed(this.masterOf(key))
  }

  private connected(): void {
    this.connectionCount++
    this.checkMasters()
    this.context.onConnected()
  }

  private checkMasters(): void {
    const before = this.knownMasters
    // ioredis removes and re-adds a dead master on every connection attempt, which would look like a topology change
    // each time. Its slot table keeps that master, so include the slot owners too.
    const masters = new Set<string | undefined>(this.cluster.masters())
    for (let slot = 0; slot < SLOT_COUNT; slot++) masters.add(this.cluster.ownerOf(slot))
    masters.delete(undefined)
    this.knownMasters = [...masters].sort().join()
    if (this.knownMasters === before) return
    this.context.onChanged(topologyChangedError(this.context.node, 'has a new set of masters'))
    if (before !== '') this.context.onConnected()
  }
}
