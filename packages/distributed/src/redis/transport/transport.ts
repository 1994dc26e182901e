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
  /** When the reply must be here, ms on the transport's clock. A deadline that has passed is judged by the transport alone. */
  readonly deadline: number
  /**
   * For commands that must not run twice: waits until the deadline for a connection that has fallen silent. Others are sent again
   * over a new one when theirs has been silent for a quarter of their time.
   */
  readonly once?: boolean | undefined
  /** The sender can ask for its keys one by one, so it fails with `'TRYAGAIN'` at once where they are on two servers of a Redis Cluster. */
  readonly isSplittable?: boolean | undefined
  /** Does not keep the process alive. */
  readonly background?: boolean | undefined
}

/** Receives the outcome of a command. Must not throw. */
export interface ReplyHandler {
  /** Byte strings in the reply are views of a larger buffer: copy what is kept. Never a `ReplyError` itself. */
  onReply(reply: Reply): void
  /**
   * @param error - typed, and says what to do; `isTransient(error)` tells whether to try again. An error reply has its
   * first word as `code`: `'NOSCRIPT'`, `'NOPERM'`, …
   * @param mayHaveRun - whether the node may have run the command
   */
  onError(error: CacheError, mayHaveRun: boolean): void
  /** From when on a command without an outcome counts as slow, ms on the transport's clock. `onSlow` is then called once. */
  readonly slowAt?: number
  /**
   * `isCongested` tells that the server is alive, and the line busy with other bytes. A command that times out for this reason
   * fails with the code `'CONGESTED'`.
   */
  readonly onSlow?: ((isCongested?: boolean) => void) | undefined
  /**
   * For an MGET whose reply is held up by its large values: receives the others early, which were read together, with `undefined`
   * for each large one. Called at most once; the outcome follows as usual.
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
 * A connection of its own for pushes. It speaks RESP2 until it is sent HELLO 3, keeps no process alive, and does not open again
 * once it has ended. It ends as soon as the node's commands may go to a server that it does not listen to.
 *
 * In a Redis Cluster each command goes to all masters that can be reached, and is answered when all have answered; so a
 * message arrives once from each. SUBSCRIBE is answered with the confirmation of its last channel, and PING with `'PONG'`, in both protocols.
 */
export interface PushConnection {
  send(command: Command, options: SendOptions, handler: ReplyHandler): void
  close(): void
}

export interface Transport {
  /**
   * Whether the keys of one command must share a hash slot, as in Redis Cluster. Final once a command has had a reply. An error
   * that keeps all commands from running, such as NOAUTH or LOADING, is none.
   */
  readonly isSlotted: boolean
  /**
   * The ids of the nodes that are different nodes; final when `isSlotted` is. Of addresses that turn out to be seeds of one
   * Redis Cluster or Sentinels of one master, only the first is among them. The others remain names for the same node.
   */
  readonly distinctNodes?: readonly string[]
  /** Returns the hash slot in which a key is stored, which the `keyPrefix` of a user's client changes. */
  slotOf?(key: string): number
  /** Sends one command to a node, named by its id. */
  send(node: string, command: Command, options: SendOptions, handler: ReplyHandler): void
  /** Calls `run` once, just before what was sent meanwhile is written: the place to put commands of one tick together. */
  beforeFlush(run: () => void): void
  /** Writes what was sent to a node now, not at the end of the tick. */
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

/** `'slotted'` is one endpoint that enforces slots and shows no servers behind it. */
export type TopologyKind = 'server' | 'slotted' | 'sentinel' | 'cluster'

/** One of the servers behind a node. */
export interface NodeServer {
  /** `host:port`. */
  readonly address: string
  /** A single endpoint counts as a master. */
  readonly role: 'master' | 'replica' | 'sentinel'
  /** The first and last slot of each range that it serves or copies. Empty outside a Redis Cluster. */
  readonly slots: readonly (readonly [first: number, last: number])[]
  /** Sends a command to this server, and follows no redirect. Keys get no `keyPrefix` where the server is not the client's own. */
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

/** A command's reply as a promise, for all that is not sent thousands of times a second. */
export function request(transport: Transport, node: string, command: Command, options: SendOptions): Promise<Reply> {
  return new Promise((onReply, onError) => transport.send(node, command, options, { onReply, onError }))
}
