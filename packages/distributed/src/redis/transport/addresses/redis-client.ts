/**
 * Types and helpers for user-supplied node-redis, ioredis, and iovalkey clients (standalone, Cluster, or Sentinel).
 * Clients are recognized by their methods, so we don't need to import those libraries.
 */
import type { HostAndPort } from './node-url.js'

/** An ioredis or iovalkey client, including Cluster and Sentinel clients. */
export interface CallingClient {
  /** Sends a raw command. The cache recognizes ioredis and iovalkey clients by this method. */
  callBuffer(...args: never[]): Promise<unknown>
}

/** A node-redis client, Cluster client, or pool. */
export interface SendingClient {
  /** Sends a raw command and resolves to the server's reply. */
  sendCommand(...args: never[]): Promise<unknown>
}

/**
 * Your own node-redis, ioredis, or iovalkey client. Connect it before you use the cache, unless it connects
 * automatically. The cache never closes the client, so close it yourself after closing the cache.
 */
export type RedisClient = CallingClient | SendingClient

/** The other members of a client that the transport uses. A client may lack any of them. */
export interface ClientTraits {
  /** The connection state of an ioredis client. */
  readonly status?: string
  /** Whether a node-redis client is connected, or is trying to connect. */
  readonly isOpen?: boolean
  /** Only present on node-redis pools. */
  readonly totalClients?: number
  readonly isCluster?: unknown
  readonly masters?: readonly unknown[]
  readonly nodeClient?: unknown
  /** Only present on node-redis Sentinel clients. */
  readonly acquire?: unknown
  getSentinelNode?(): HostAndPort | undefined
  /** The `keyPrefix` of a node-redis client. Pools, Cluster clients, and Sentinel clients have no `options`. */
  readonly _keyPrefix?: string | Buffer
  createBuiltinCommand?(name: string): { buffer(this: unknown, ...words: unknown[]): Promise<unknown> }
  on?(event: string | symbol, listener: (detail?: unknown) => void): unknown
  off?(event: string | symbol, listener: (detail?: unknown) => void): unknown
  getMaxListeners?(): number
  setMaxListeners?(most: number): unknown
  readonly options?: {
    readonly host?: string
    readonly port?: number
    readonly path?: string | null
    readonly name?: string
    readonly keyPrefix?: string | Buffer
    readonly scaleReads?: unknown
    readonly role?: string
    readonly Connector?: unknown
    readonly sentinels?: readonly Partial<HostAndPort>[] | null
    readonly enableTLSForSentinelMode?: boolean
    readonly socket?: { readonly host?: string; readonly port?: number; readonly path?: string }
  }
}

export function isRedisClient(input: unknown): input is RedisClient {
  const { callBuffer, sendCommand } = (input ?? {}) as Partial<CallingClient & SendingClient>
  return typeof callBuffer === 'function' || typeof sendCommand === 'function'
}

/** Whether this is a Cluster client, which requires all keys in a command to share a hash slot. */
export function isSlottedClient(client: RedisClient): boolean {
  const { isCluster, masters, nodeClient } = client as ClientTraits
  return isCluster === true || (Array.isArray(masters) && typeof nodeClient === 'function')
}

/** Whether this is an ioredis or iovalkey client that asks Sentinels for its server. */
export function isIoredisSentinelClient(client: RedisClient): boolean {
  return 'callBuffer' in client && Boolean((client as ClientTraits).options?.sentinels?.length)
}

/** Whether the client stays disconnected until the application connects it. */
export function isClosedClient(client: RedisClient): boolean {
  const { status, isOpen } = client as ClientTraits
  return status === 'end' || isOpen === false
}

/** Returns the prefix that the client's options put before each key, or `''` if there is no prefix. */
export function keyPrefixOf(client: RedisClient): string {
  return String((client as ClientTraits).options?.keyPrefix ?? '')
}

/** Calls `listener` whenever the client emits one of `events`. Returns a function that removes the listener. */
export function listenTo(
  client: object,
  events: readonly (string | symbol)[],
  listener: (detail?: unknown) => void,
): () => void {
  const emitter = client as ClientTraits
  // Many caches may share a client, and Node.js warns about a leak when an event has more than ten listeners.
  const allowListeners = (more: number): void => {
    const most = emitter.getMaxListeners?.()
    if (most) emitter.setMaxListeners?.(most + more)
  }
  allowListeners(1)
  for (const event of events) emitter.on?.(event, listener)
  return () => {
    for (const event of events) emitter.off?.(event, listener)
    allowListeners(-1)
  }
}
