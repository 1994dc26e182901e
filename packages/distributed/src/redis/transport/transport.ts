/**
 * The network as replication sees it: commands to nodes, and pushes from them. Implemented over sockets, over the user's
 * own clients, and by the simulator.
 *
 * The handler of a command gets exactly one outcome, never before `send` returns and not later than its deadline (time in which
 * the event loop was blocked does not count). A command may run more than once unless it is sent with `once`. Commands to one
 * node take effect in the order sent while one connection lasts; in a Redis Cluster, those for one slot.
 *
 * A whole Redis Cluster is one node, and so is a master with its Sentinels. The cursors of SCAN are opaque: a walk misses no key
 * that exists throughout, also where slots move or a master is replaced, and may return a key several times.
 */
import type { CacheError } from '@mtaio/exceptions'
import type { NodeAddress } from './node-address.js'
import type { Command, Reply } from './reply.js'

export interface SendOptions {
  /**
   * The time by which the reply must arrive, in ms on the transport's clock. Only the transport decides whether a
   * deadline has passed.
   */
  readonly deadline: number
  /**
   * Marks a command that must not run twice. If its connection falls silent, the command keeps waiting until its
   * deadline. Other commands are resent over a new connection after a silence of at least a quarter of their time.
   */
  readonly once?: boolean | undefined
  /**
   * Marks a command whose sender can ask for the keys one by one. The command fails at once with `'TRYAGAIN'` if its
   * keys are on two servers of a Redis Cluster.
   */
  readonly isSplittable?: boolean | undefined
  /** Marks a command that does not keep the process alive. */
  readonly background?: boolean | undefined
}

/** Receives the outcome of a command. Must not throw. */
export interface ReplyHandler {
  /**
   * Receives the reply, which is never a `ReplyError` itself. Byte strings in the reply are views of a larger buffer,
   * so copy those that you keep.
   */
  onReply(reply: Reply): void
  /**
   * @param error - typed, and says what to do; `isTransient(error)` tells whether to try again. An error reply has its
   * first word as `code`: `'NOSCRIPT'`, `'NOPERM'`, …
   * @param mayHaveRun - whether the node may have run the command
   */
  onError(error: CacheError, mayHaveRun: boolean): void
  /** If the command has no outcome by this time, in ms on the transport's clock, `onSlow` is called once. */
  readonly slowAt?: number
  /**
   * Called when the command has become slow. `isCongested` means that the server is alive and the connection is busy
   * with other bytes. A command that times out for this reason fails with the code `'CONGESTED'`.
   */
  readonly onSlow?: ((isCongested?: boolean) => void) | undefined
  /**
   * If large values hold up the reply to an MGET, this function receives the short values early, with `undefined` for
   * each value above 16 KiB. The short values were read together. The function is called at most once, and the outcome
   * follows as usual.
   */
  readonly onShortValues?: ((values: readonly (Uint8Array | null | undefined)[]) => void) | undefined
}

/** What a node answered to a command. Byte strings are views of a larger buffer. */
export type Answer =
  | { readonly reply: Reply; readonly error?: undefined }
  | { readonly reply?: undefined; readonly error: CacheError; readonly mayHaveRun: boolean }

export interface PushListener {
  /** Receives each RESP3 push, and each `['message', channel, text]` of a subscription, in their order with the replies. */
  onPush(push: readonly Reply[]): void
  /** Called once, when the connection has ended for any reason but its own `close`. */
  onClosed(error: CacheError): void
}

/**
 * A separate connection for pushes. The connection speaks RESP2 until it is sent HELLO 3, does not keep the process
 * alive, and never reopens. It ends as soon as the node's commands may go to a server that is not being listened to.
 *
 * In a Redis Cluster each command goes to all reachable masters, and is answered when all of them have answered. A
 * message therefore arrives once from each master. In both protocols, SUBSCRIBE is answered with the confirmation of
 * its last channel, and PING with `'PONG'`.
 */
export interface PushConnection {
  send(command: Command, options: SendOptions, handler: ReplyHandler): void
  close(): void
}

export interface Transport {
  /**
   * Whether the keys of one command must share a hash slot, as in Redis Cluster. The value is final once a command has
   * had a reply. An error that keeps all commands from running, such as NOAUTH or LOADING, does not count as a reply.
   */
  readonly isSlotted: boolean
  /**
   * The ids of the nodes, with one id per distinct node. The list is final when `isSlotted` is final. If several
   * addresses turn out to be seeds of one Redis Cluster or Sentinels of one master, only the first is listed. The other
   * addresses remain valid names for that node.
   */
  readonly distinctNodes?: readonly string[]
  /** Returns the hash slot in which a key is stored, given the server's hashing policy and the `keyPrefix` of a user's client. */
  slotOf?(key: string): number
  /** Returns a name for the master that serves a key, if the node is a Redis Cluster and the master is known. */
  masterOf?(node: string, key: Command[number]): string | undefined
  /** Returns `false` if the node's next command is known to need a new connection, which may lead to a restarted server. */
  isConnected?(node: string): boolean
  /** Sends one command to a node, named by its id. */
  send(node: string, command: Command, options: SendOptions, handler: ReplyHandler): void
  /** Calls `run` once, just before the commands of this tick are written. Callers use this to batch commands. */
  beforeFlush(run: () => void): void
  /** Writes a node's commands immediately, instead of at the end of the tick. */
  flush(node: string): void
  /** @throws CacheConnectionError for a node that was removed */
  openPushes(node: string, listener: PushListener): PushConnection
  /** @param onConnected - called for each new connection to a server of the node, and after a failover: data may be lost */
  watch(onConnected: (node: string) => void): void
  addNode(address: NodeAddress): void
  /** Closes the node's connection. Its commands under way fail. */
  removeNode(node: string): void
  /** Closes all connections that this package opened. Commands under way fail with the code `'CLOSED'`. */
  close(): void
}

/** The kind of a node. A `'slotted'` node is one endpoint that enforces slots and shows no servers behind it. */
export type TopologyKind = 'server' | 'slotted' | 'sentinel' | 'cluster'

/** One of the servers behind a node. */
export interface NodeServer {
  /** The address of the server, as `host:port`. */
  readonly address: string
  /** The role of the server. A single endpoint counts as a master. */
  readonly role: 'master' | 'replica' | 'sentinel'
  /**
   * The first and last slot of each range that the server owns or replicates. The list is empty outside a Redis
   * Cluster.
   */
  readonly slots: readonly (readonly [first: number, last: number])[]
  /**
   * Sends a command to this server, and follows no redirect. Keys get no `keyPrefix` if the server is not one of the
   * client's own.
   */
  request(command: Command, options: SendOptions): Promise<Reply>
}

export interface NodeDescription {
  readonly kind: TopologyKind
  readonly servers: readonly NodeServer[]
}

/** The transport over real servers. */
export interface NetworkTransport extends Transport {
  readonly distinctNodes: readonly string[]
  slotOf(key: string): number
  /** Finds out which servers are behind a node now. */
  describe(node: string, options: SendOptions): Promise<NodeDescription>
}

/**
 * Sends a command, and returns its reply as a promise. Code that sends thousands of commands per second calls `send`.
 */
export function request(transport: Transport, node: string, command: Command, options: SendOptions): Promise<Reply> {
  return new Promise((onReply, onError) => transport.send(node, command, options, { onReply, onError }))
}
