/**
 * Interfaces for routing a node's commands. A topology is a single server, a master with Sentinels, a Redis Cluster, or
 * a user-supplied client.
 */
import type { CacheError } from '@mtaio/exceptions'
import type { CommandTracker } from '../command-tracker.js'
import type { PendingReply, Server } from '../pending-reply.js'
import type { NodeDescription, NodeServer, PushConnection, PushListener, SendOptions } from '../transport.js'

/**
 * Accepts commands for a node. It's either a `Topology`, or a `TopologyDetector` that queues commands until the kind of
 * deployment is known.
 */
export interface Dispatcher {
  /** Sends a command to its server. The command never settles before this method returns. */
  dispatch(pending: PendingReply): void
  /** Writes the dispatched commands immediately. */
  flush?(): void
  close(): void
}

/**
 * Routes commands for one kind of deployment, such as Sentinel or Redis Cluster. Implementations can assume that the
 * node has answered a command before `openPushes` or `describe` is called.
 */
export interface Topology extends Dispatcher {
  /**
   * `false` if the next command needs a new connection. It's `undefined` for a Redis Cluster, which has many
   * connections.
   */
  readonly isConnected?: boolean
  openPushes(listener: PushListener, options: SendOptions): PushConnection | Promise<PushConnection>
  describe(options: SendOptions): Promise<NodeDescription>
  /** Returns the name of the master that serves a key, if known. Only implemented for Redis Cluster. */
  masterOf?(key: string | Uint8Array): string | undefined
}

/** The shared state and callbacks that the transport provides to a topology. */
export interface TopologyContext {
  /** The id of the node. */
  readonly node: string
  readonly tracker: CommandTracker
  /** Called by the topology for each new connection to a data server (not a Sentinel), and after a failover. */
  onConnected(): void
  /**
   * Called by the topology when commands may be routed to different servers. This closes the node's push connections.
   */
  onChanged(reason: CacheError): void
}

/** Describes a server outside a Redis Cluster. */
export function describeServer(
  server: Pick<Server, 'name' | 'dispatch'>,
  role: NodeServer['role'],
  tracker: CommandTracker,
): NodeServer {
  return {
    address: server.name,
    role,
    slots: [],
    request: (command, options) => tracker.request(server, command, options),
  }
}
