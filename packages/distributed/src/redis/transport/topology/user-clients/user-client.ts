/**
 * The topology for a user-supplied client of one server. We open a separate connection to that server for push messages.
 */

import { EventEmitter } from 'node:events'
import { type ClientTraits, listenTo, type RedisClient } from '../../addresses/redis-client.js'
import { topologyChangedError } from '../../errors.js'
import type { PendingReply } from '../../pending-reply.js'
import { SideConnection } from '../../side-connection.js'
import type { NodeDescription, PushConnection, PushListener } from '../../transport.js'
import { scanServer } from '../server-scan.js'
import { describeServer, type Topology, type TopologyContext } from '../topology.js'
import { addressOfClient } from './client-address.js'
import { ClientConnection, sendTo } from './client-connection.js'
import { KeyPrefix } from './key-prefix.js'

export class UserClient implements Topology {
  readonly server: ClientConnection
  isConnected = false
  private readonly prefix: KeyPrefix | undefined
  private connectionCount = 0
  private readonly stopListening: readonly (() => void)[]

  constructor(
    private readonly client: RedisClient,
    private readonly context: TopologyContext,
  ) {
    this.prefix = KeyPrefix.of(client)
    this.server = new ClientConnection(context.node, sendTo(client), this.prefix, {
      connectionCount: () => this.connectionCount,
      onReply: () => {
        // A reply can arrive without a `ready` event if the client connected before this cache was created, or doesn't
        // emit connection events.
        if (!this.isConnected) this.connected()
      },
    })
    const onLost = (): void => {
      this.isConnected = false
      context.onChanged(topologyChangedError(context.node, 'was disconnected from your client'))
    }
    // A node-redis pool only emits its connections' errors. Unlike an `'error'` listener, a monitor doesn't handle them.
    const isPool = (client as ClientTraits).totalClients !== undefined
    this.stopListening = [
      // A node-redis multi-database client switches to another server without emitting `ready`.
      listenTo(client, ['ready', 'failover', 'fallback'], () => this.connected()),
      listenTo(client, isPool ? [EventEmitter.errorMonitor] : ['close', 'reconnecting', 'end'], onLost),
    ]
  }

  dispatch(pending: PendingReply): void {
    if (pending.command[0] === 'SCAN') scanServer(pending, this.server, this.context.tracker)
    else this.server.dispatch(pending)
  }

  openPushes(listener: PushListener): Promise<PushConnection> {
    const { node, tracker } = this.context
    const open = async (each: PushListener): Promise<PushConnection> =>
      new SideConnection(await addressOfClient(this.client, node), tracker, each)
    return this.prefix?.track(listener, open) ?? open(listener)
  }

  async describe(): Promise<NodeDescription> {
    const { node, tracker } = this.context
    const { id: address } = await addressOfClient(this.client, node).catch(() => ({ id: node }))
    const master = { ...describeServer(this.server, 'master', tracker), address }
    return { kind: 'server', servers: [master] }
  }

  /** Stops listening to the user's client, and leaves the client open. */
  close(): void {
    for (const stop of this.stopListening) stop()
  }

  private connected(): void {
    this.isConnected = true
    this.connectionCount++
    this.context.onChanged(topologyChangedError(this.context.node, 'has a new connection from your client'))
    this.context.onConnected()
  }
}
