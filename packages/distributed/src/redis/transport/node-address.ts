/** Parses the addresses and credentials that users give as `nodes`. */

import { isIP } from 'node:net'
import type { ConnectionOptions, SecureContextOptions } from 'node:tls'
import { checkKnownOptions, invalid, isRecord, quoted } from '@mtaio/core/engine'
import { CacheConfigError, type CacheError } from '@mtaio/exceptions'
import { builtin } from '../../builtins.js'
import { DEFAULT_PORT, type HostAndPort, parseNodeUrl, splitNodeList } from './node-url.js'
import { normalizePort } from './port.js'
import { type ClientTraits, isRedisClient, isSlottedClient, keyPrefixOf, type RedisClient } from './redis-client.js'
import type { Command, Reply } from './reply.js'

/** A password, or a function that returns the current one. The function is called for each new connection. */
export type Password = string | (() => string | Promise<string>)

/** Credentials for all nodes that have none of their own. */
export interface Credentials {
  /** TLS settings (`ca`, `cert`, `key`, `servername`, …); `true` or `{}` for the defaults. */
  tls?: ConnectionOptions | boolean | undefined
  /** The ACL user. @defaultValue the server's `default` user */
  username?: string | undefined
  password?: Password | undefined
}

export interface NodeAddress {
  /** The name by which keys are placed on the node. It must be the same in every process, and defaults to `host:port`. */
  readonly id: string
  readonly host: string
  readonly port: number
  /** The TLS settings. Without them, the connection is not encrypted. */
  readonly tls?: ConnectionOptions | undefined
  readonly username?: string | undefined
  readonly password?: Password | undefined
  /** The number of the database. The default is 0. */
  readonly db?: number | undefined
  /** The IP version by which the host is looked up: 4 or 6. The default, 0, allows both. */
  readonly family?: number | undefined
  /** A Unix socket, which is used instead of host and port. */
  readonly path?: string | undefined
  /** The user's client, which is used instead of a connection. */
  readonly client?: RedisClient | undefined
  /** Whether commands go straight to this server, even if it belongs to a Redis Cluster. Monitoring uses this. */
  readonly isDirect?: boolean | undefined
  /** The Sentinels that name the master's current host and port. */
  readonly sentinel?: SentinelAddresses | undefined
  /**
   * Says which server has announced this address, and what to do if the address cannot be reached. Connection errors end
   * with this text. Addresses that the user gave have none.
   */
  readonly announcement?: string | undefined
  /** Checks on each new connection that the expected server answers, because an address can pass to another server. */
  readonly identityCheck?: HandshakeStep | undefined
}

/** A command that a connection sends before all others. */
export interface HandshakeStep {
  readonly command: Command
  /** Returns an error if the reply shows that the connection cannot be used. */
  refusalIn(reply: Reply): CacheError | undefined
}

export interface SentinelAddresses {
  /** The name by which the Sentinels know the master. */
  readonly name: string
  readonly sentinels: readonly NodeAddress[]
}

/** Settings of a node that is given as an object. */
export interface NodeSettings extends Credentials {
  /** The number of the database. @defaultValue 0 */
  readonly db?: number | undefined
  /** The IP version by which hosts are looked up: 4, 6, or 0 for both. @defaultValue 0 */
  readonly family?: number | undefined
}

/** A node as an object, for settings that the short forms lack. */
export interface NodeOptions extends NodeSettings {
  readonly host: string
  readonly port: number
  /** The name by which keys are placed on the node. Set it if processes reach the same node by different addresses. @defaultValue `host:port` */
  readonly id?: string | undefined
}

/** A master that Sentinels monitor. `username` and `password` are the master's; `tls` also applies to the Sentinels. */
export interface SentinelOptions extends NodeSettings {
  /** Some or all of the Sentinels. The cache discovers the others. */
  readonly sentinels: readonly HostAndPort[]
  /** The name by which the Sentinels know the master. */
  readonly name: string
  /** The ACL user on the Sentinels. @defaultValue their `default` user */
  readonly sentinelUsername?: string | undefined
  /** @defaultValue the master's password, unless that is of an ACL user */
  readonly sentinelPassword?: Password | undefined
  /** The name by which keys are placed on the master. @defaultValue `sentinel:name` */
  readonly id?: string | undefined
}

/** Your own client with a name, which must be the same in every process. */
export interface NamedClient {
  readonly id: string
  readonly client: RedisClient
}

/**
 * A node as users write it: `['localhost', 5000]`, `'localhost:5000'`, `'redis://user:password@host:6379/2'`, `'rediss://…'`,
 * `'valkey://…'`, `'redis+sentinel://host:26379,host2:26379/mymaster'`, `{ host, port, … }`, `{ sentinels, name, … }`; or a
 * client of node-redis, ioredis or iovalkey, a Cluster or Sentinel client too, by itself or as `{ id, client }`.
 */
export type NodeInput =
  | string
  | readonly [host: string, port: number]
  | RedisClient
  | NamedClient
  | NodeOptions
  | SentinelOptions

const FORMS = "write 'localhost:6379', ['localhost', 6379], a redis:// URL, { host, port } or a client"
const SETTINGS = ['id', 'tls', 'username', 'password', 'db', 'family'] as const

/** @throws CacheConfigError if the input is no node; the message quotes the input without its password */
export function parseNode(input: unknown, shared: Credentials = {}): NodeAddress {
  if (typeof input === 'string') {
    if (input.includes('://')) return urlAddress(input, shared)
    const [, host, port] = /^(\[[^\]]+\]|[^:[\]]+):(\d+)$/.exec(input) ?? []
    if (host !== undefined) return addressOf({ host, port: Number(port) }, shared)
  }
  if (Array.isArray(input) && input.length === 2) return addressOf({ host: input[0], port: input[1] }, shared)
  if (isRedisClient(input)) return clientAddress(nameOf(input), input)
  if (isRecord(input) && 'client' in input) return clientAddress((input as NamedClient).id, input.client)
  if (isRecord(input) && 'host' in input) {
    checkKnownOptions(input as NodeOptions, ['host', 'port', ...SETTINGS], `the node ${hostOf(input.host)}`)
    return addressOf(input as NodeOptions, shared)
  }
  if (isRecord(input) && 'sentinels' in input) {
    const known = ['sentinels', 'name', 'sentinelUsername', 'sentinelPassword', ...SETTINGS] as const
    checkKnownOptions(input as SentinelOptions, known, 'a node with `sentinels`')
    return sentinelAddress(input as SentinelOptions, shared)
  }
  // An invalid node may still contain a password.
  const what = isRecord(input) ? `an object with ${Object.keys(input)}` : quoted(withoutCredentials(input))
  throw new CacheConfigError(`${what} is no node: ${FORMS}`)
}

/** Whether an object has one of the shapes that `parseNode` takes. */
export function isNodeObject(input: object): boolean {
  return isRedisClient(input) || ['client', 'host', 'sentinels'].some((name) => name in input)
}

/** Hides what may be a password: text before an `@`, array items after the port, and the options of a command line. */
function withoutCredentials(input: unknown): unknown {
  if (Array.isArray(input)) return input.map((part, i) => (i < 2 ? withoutCredentials(part) : '…'))
  return typeof input === 'string' ? input.replace(/^.*@/s, '…@').replace(/\s-.*/s, ' …') : input
}

/**
 * @param input - one node or an array of nodes; each string may be a comma-separated list
 * @throws CacheConfigError if the input names no node, or the same node twice
 */
export function parseNodes(input: unknown, shared: Credentials = {}): readonly NodeAddress[] {
  const isList = Array.isArray(input) && typeof normalizePort(input[1]) !== 'number'
  const listed: unknown[] = isList ? input : [input ?? '']
  const nodes = listed
    .flatMap((each) => (typeof each === 'string' && (each !== '' || !isList) ? splitNodeList(each) : [each]))
    .map((each) => parseNode(each, shared))
  if (nodes.length === 0) {
    throw new CacheConfigError("nodes must name a server, such as 'redis://localhost:6379' or ['localhost:6379']")
  }
  const ids = nodes.map(({ id }) => id)
  const twice = ids.find((id, i) => ids.indexOf(id) < i)
  if (twice !== undefined) {
    const message = `nodes names ${twice} twice, and two copies on one node are no replicas; give different clients ids of their own: { id, client }`
    throw new CacheConfigError(message, { node: twice })
  }
  return nodes
}

/** Derives the id of a user's client from its options. Returns `undefined` if the options have no address. */
function nameOf(client: RedisClient): string | undefined {
  const { options, acquire } = client as ClientTraits
  if (isSlottedClient(client)) return 'cluster'
  if (typeof acquire === 'function' || options?.sentinels?.length) return `sentinel:${options?.name ?? 'master'}`
  const { host, port, path } = options?.socket ?? options ?? {}
  if (path) return path
  return host === undefined && port === undefined ? undefined : `${hostOf(host ?? 'localhost')}:${port ?? DEFAULT_PORT}`
}

function clientAddress(id: unknown, client: unknown): NodeAddress {
  if (!isRedisClient(client)) {
    throw new CacheConfigError(`${quoted(client)} is no client of node-redis, ioredis or iovalkey`)
  }
  const { scaleReads = 'master' } = (client as ClientTraits).options ?? {}
  if (keyPrefixOf(client).includes('\ufffd')) {
    throw new CacheConfigError('the keyPrefix of this client is no UTF-8 text: pass a client without it')
  }
  if (scaleReads !== 'master') {
    throw new CacheConfigError(
      'this client has `scaleReads`, and replicas still return what was deleted: pass one without it',
    )
  }
  if (typeof id !== 'string' || id === '') {
    throw new CacheConfigError('the address of this client is not known: name it, as in nodes: [{ id, client }]')
  }
  return { id, host: id, port: 0, client }
}

function urlAddress(input: string, shared: Credentials): NodeAddress {
  const { hosts, isTls, name, sentinelUsername, sentinelPassword, ...rest } = parseNodeUrl(input)
  const first = hosts[0]!
  if (!isTls && shared.tls) {
    const node = `${first.host}:${first.port}`
    const message = `the node URL for ${node} says plain text beside the option \`tls\`: write rediss://, or leave out \`tls\``
    throw new CacheConfigError(message, { node })
  }
  const settings = { ...rest, tls: isTls ? shared.tls || true : undefined }
  if (name === undefined) return addressOf({ ...first, ...settings }, shared)
  return sentinelAddress({ sentinels: hosts, name, sentinelUsername, sentinelPassword, ...settings }, shared)
}

function sentinelAddress(options: SentinelOptions, shared: Credentials): NodeAddress {
  const { sentinels, name, sentinelUsername, sentinelPassword, ...settings } = options
  if (typeof name !== 'string' || name === '')
    throw invalid('name', 'the name by which Sentinels know the master', name)
  if (!Array.isArray(sentinels) || sentinels.length === 0 || !sentinels.every(isRecord)) {
    throw new CacheConfigError(`the sentinels of ${name} must be a non-empty array of { host, port }`)
  }
  const hosts: HostAndPort[] = options.sentinels.map(({ host, port }) => ({ host, port }))
  // The id is that of an ioredis client for the same master, so that keys stay in place when one replaces the other.
  const master = addressOf({ ...settings, ...hosts[0]!, id: settings.id || `sentinel:${name}` }, shared)
  // A Sentinel without a password accepts any password, but refuses an unknown user.
  const sharesPassword = sentinelUsername === undefined && (master.username ?? 'default') === 'default'
  const access = {
    tls: master.tls,
    family: master.family,
    username: sentinelUsername,
    password: sentinelPassword ?? (sharesPassword ? master.password : undefined),
  }
  return { ...master, sentinel: { name, sentinels: hosts.map((host) => addressOf({ ...host, ...access }, {})) } }
}

function addressOf(own: NodeOptions, shared: Credentials): NodeAddress {
  const { db, family, tls = shared.tls } = own
  const port = normalizePort(own.port)
  const host = hostOf(own.host)
  if (!Number.isInteger(port) || port < 1 || port > 65535) {
    throw invalid(`the port of ${host}`, 'an integer from 1 to 65535, which a CacheNode has after start()', port)
  }
  const id = own.id || `${host}:${port}`
  // A user without a password still has to send AUTH, or the connection would belong to the user `default`.
  const { username, password = username && '' } = credentialsOf(own, shared)
  const check = (name: string, value: unknown, ...types: string[]) => {
    if (value === undefined || types.includes(typeof value)) return
    const message = `the ${name} of ${id} must be a ${types.join(' or ')}, not ${typeof value}`
    throw new CacheConfigError(message, { node: id })
  }
  check('id', id, 'string')
  check('username', username, 'string')
  check('password', password, 'string', 'function')
  check('option tls', tls, 'boolean', 'object')
  if (db !== undefined && !(Number.isSafeInteger(db) && db >= 0)) throw invalid(`the db of ${id}`, '0, 1, 2, …', db)
  if (family !== undefined && ![0, 4, 6].includes(family)) throw invalid(`the family of ${id}`, '0, 4 or 6', family)
  const secure = tls === true ? {} : tls || undefined
  if (typeof tls === 'object') checkTls(tls)
  return { id, host: host.replace(/^\[|\]$/g, ''), port, tls: secure, username, password, db: db || undefined, family }
}

/** A node without a password gets the shared one, unless that is another user's. */
function credentialsOf(own: Credentials, shared: Credentials): Credentials {
  const { username = shared.username } = own
  const isOtherUser = shared.username !== undefined && shared.username !== username
  return own.password !== undefined || isOtherUser ? own : { username, password: shared.password }
}

/** @throws CacheConfigError for keys and certificates that cannot be used, and unknown versions or ciphers */
export function checkTls(tls: SecureContextOptions): void {
  try {
    builtin('node:tls').createSecureContext(tls)
  } catch (cause) {
    const text = `tls cannot be used: ${(cause as Error).message}; key, cert and ca have to be PEM, and key and cert a pair`
    throw new CacheConfigError(text, { cause })
  }
}

/** Normalizes a host: lower case, no final dot, IP addresses in their short form, and IPv6 addresses in brackets. */
function hostOf(host: unknown): string {
  const bare = typeof host === 'string' ? host.replace(/^\[|\]$/g, '') : ''
  // `URL` refuses an IPv6 address with a zone, such as fe80::1%eth0.
  if (isIP(bare) === 6 && bare.includes('%')) return `[${bare.toLowerCase()}]`
  if (/^[^\s/\\?#@]+$/.test(bare)) {
    try {
      return new URL(`http://${bare.includes(':') ? `[${bare}]` : bare}`).hostname.replace(/\.$/, '')
    } catch {}
  }
  throw new CacheConfigError(`${quoted(withoutCredentials(host))} is no host: ${FORMS}`)
}
