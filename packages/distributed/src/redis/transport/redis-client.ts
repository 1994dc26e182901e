/**
 * The user's own clients: node-redis, ioredis or iovalkey; for one server, a Cluster or Sentinels. They are
 * recognised by their methods, so none of them is imported.
 */

/** A client or Cluster client of ioredis or iovalkey. */
export interface CallingClient {
  callBuffer(...args: never[]): Promise<unknown>
}

/** A client, Cluster client, Sentinel client or pool of node-redis. */
export interface SendingClient {
  sendCommand(...args: never[]): Promise<unknown>
}

/** A client that is connected, or connects by itself. The cache never closes it. */
export type RedisClient = CallingClient | SendingClient

/** The other members of a client that the transport uses. A client may lack any of them. */
export interface ClientTraits {
  readonly isCluster?: unknown
  readonly masters?: readonly unknown[]
  readonly nodeClient?: unknown
  /** Only a Sentinel client of node-redis has this member. */
  readonly acquire?: unknown
  createBuiltinCommand?(name: string): { buffer(this: unknown, ...words: unknown[]): Promise<unknown> }
  on?(event: string, listener: (detail?: unknown) => void): unknown
  off?(event: string, listener: (detail?: unknown) => void): unknown
  getMaxListeners?(): number
  setMaxListeners?(most: number): unknown
  readonly options?: {
    readonly host?: string
    readonly port?: number
    readonly path?: string | null
    readonly name?: string
    readonly keyPrefix?: string | Buffer
    readonly scaleReads?: unknown
    readonly sentinels?: readonly unknown[] | null
    readonly socket?: { readonly host?: string; readonly port?: number; readonly path?: string }
  }
}

export function isRedisClient(input: unknown): input is RedisClient {
  const { callBuffer, sendCommand } = (input ?? {}) as Partial<CallingClient & SendingClient>
  return typeof callBuffer === 'function' || typeof sendCommand === 'function'
}

/** Whether the keys of one command must share a hash slot. */
export function isSlottedClient(client: RedisClient): boolean {
  const { isCluster, masters, nodeClient } = client as ClientTraits
  return isCluster === true || (Array.isArray(masters) && typeof nodeClient === 'function')
}

/** Returns the prefix that the client's options put before each key, or `''` if there is no prefix. */
export function keyPrefixOf(client: RedisClient): string {
  return String((client as ClientTraits).options?.keyPrefix ?? '')
}

/** Calls `listener` whenever the client emits one of `events`. Returns a function that removes the listener. */
export function listenTo(client: object, events: readonly string[], listener: (detail?: unknown) => void): () => void {
  const emitter = client as ClientTraits
  // Many caches may share a client, and Node takes more than ten listeners for a leak.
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
