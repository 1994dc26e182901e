/**
 * Extracts the address and credentials from a user-supplied client, so that we can open our own connections to the same
 * server. Duplicating the client wouldn't work for push messages: it reconnects and resubscribes automatically, which
 * hides that messages were missed, and ioredis 5 doesn't support RESP3.
 */
import { isIP } from 'node:net'
import type { ConnectionOptions } from 'node:tls'
import { CacheConfigError, CacheConnectionError } from '@mtaio/exceptions'
import type { NodeAddress } from '../../addresses/node-address.js'
import { DEFAULT_PORT } from '../../addresses/node-url.js'
import type { RedisClient } from '../../addresses/redis-client.js'

interface Login {
  readonly username?: string | null | undefined
  readonly password?: string | null | undefined
}

interface SocketAddress {
  readonly host?: string | undefined
  readonly port?: number | undefined
  readonly path?: string | null | undefined
  readonly family?: number | undefined
}

/** The connection options of ioredis and iovalkey. */
export interface IoredisOptions extends Login, SocketAddress {
  readonly tls?: ConnectionOptions | boolean | undefined
}

interface IoredisClient {
  readonly options: IoredisOptions
  readonly stream?: { readonly remoteAddress?: string; readonly remotePort?: number; readonly _host?: string | null }
}

export interface NodeRedisOptions extends Login {
  readonly socket?: (SocketAddress & { readonly tls?: boolean }) | undefined
  readonly credentialsProvider?: {
    credentials?(): Promise<Login>
    subscribe?(listener: { onNext(): void; onError(): void }): Promise<[Login, { dispose(): void }]>
  }
}

interface NodeRedisClient {
  readonly options?: NodeRedisOptions
  /** Only present on node-redis pools. Calls `use` with one of the pooled clients. */
  execute?<R>(use: (client: NodeRedisClient) => R): Promise<R>
}

/**
 * Returns the address of the server that a client sends its commands to. The client must not be a Cluster client.
 *
 * @throws CacheConfigError if the client does not expose the address
 */
export async function addressOfClient(client: RedisClient, node: string): Promise<NodeAddress> {
  const address =
    'callBuffer' in client
      ? ofIoredis(client as unknown as IoredisClient)
      : await ofNodeRedis(client as NodeRedisClient)
  if (address !== undefined) return address
  const text = `nearCache needs a connection of its own, and your client for ${node} does not show where it connects: pass the server's address`
  throw new CacheConfigError(text, { node, code: 'NEAR_REFUSED' })
}

/** Reads the address from the client's socket, because DNS may now point to a different server. */
function ofIoredis({ options, stream }: IoredisClient): NodeAddress | undefined {
  if (options.path) return fromIoredisOptions(options)
  if (stream?.remoteAddress === undefined) return undefined
  const name = stream._host ?? options.host
  const servername = name && isIP(name) === 0 ? { servername: name } : {}
  const tls = options.tls ? { ...servername, ...(options.tls as ConnectionOptions) } : undefined
  return fromIoredisOptions({ ...options, host: stream.remoteAddress, port: stream.remotePort, tls })
}

async function ofNodeRedis(client: NodeRedisClient): Promise<NodeAddress | undefined> {
  const options = await client.execute?.((inner) => inner.options)
  // `client.options` is `undefined` if a standalone client was created without options.
  const own = options ?? ('options' in client ? (client.options ?? {}) : undefined)
  return own && fromNodeRedisOptions(own)
}

export function fromIoredisOptions(options: IoredisOptions): NodeAddress {
  const { tls } = options
  return addressOf(options, tls === true ? {} : tls || undefined, options)
}

/** @throws CacheConnectionError if the client's `credentialsProvider` fails */
export async function fromNodeRedisOptions(options: NodeRedisOptions): Promise<NodeAddress> {
  // node-redis keeps its TLS options in `socket`, alongside the address.
  const { host, port, path, family, tls, ...settings } = options.socket ?? {}
  return addressOf({ host, port, path, family }, tls ? settings : undefined, await loginOf(options))
}

async function loginOf(options: NodeRedisOptions): Promise<Login> {
  const provider = options.credentialsProvider
  try {
    if (provider?.credentials) return await provider.credentials()
    if (!provider?.subscribe) return options
    // We don't need token updates: the server closes the connection when its token expires, and the next connection
    // fetches a new one.
    const [login, subscription] = await provider.subscribe({ onNext: () => {}, onError: () => {} })
    subscription.dispose()
    return login
  } catch (cause) {
    throw new CacheConnectionError('the credentialsProvider of your client failed', { cause, code: 'PASSWORD' })
  }
}

function addressOf(socket: SocketAddress, tls: ConnectionOptions | undefined, login: Login): NodeAddress {
  const { host = 'localhost', port = DEFAULT_PORT, family } = socket
  const path = socket.path || undefined
  const username = login.username || undefined
  const password = login.password || (username && '')
  return { id: path ?? `${host}:${port}`, host, port, path, family: Number(family) || 0, tls, username, password }
}
