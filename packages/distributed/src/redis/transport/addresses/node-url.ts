/** Parses node URLs and comma-separated node lists. Error messages must never include a password. */
import { CacheConfigError } from '@mtaio/exceptions'

/** The network address of a server, such as a Sentinel. */
export interface HostAndPort {
  /** The host name or IP address. */
  readonly host: string
  /** The TCP port, from 1 to 65535. */
  readonly port: number
}

/** Translates the `host:port` that a server announces to an address that this process can reach. */
export type AddressMap = Readonly<Record<string, HostAndPort>> | ((address: string) => HostAndPort | null | undefined)

/** The parts of a node URL. */
export interface NodeUrl {
  /** The one host of a plain URL, or all Sentinels of a Sentinel URL. */
  readonly hosts: readonly HostAndPort[]
  readonly isTls: boolean
  readonly username: string | undefined
  readonly password: string | undefined
  readonly db: number | undefined
  readonly family: number | undefined
  /** The master's name in the Sentinel configuration. Only set for Sentinel URLs. */
  readonly name: string | undefined
  readonly sentinelUsername: string | undefined
  readonly sentinelPassword: string | undefined
}

export const DEFAULT_PORT = 6379
export const NOT_OVER_HTTP =
  'the cache does not speak HTTP, so write redis:// or rediss://; Upstash shows such a URL next to its REST URL: rediss://default:password@host:6379'
export const DEFAULT_SENTINEL_PORT = 26379
const SCHEME = /^(?:redis|valkey)(?<tls>s)?(?<sentinel>[+-]sentinel)?$/i
const URL_PARTS = /^(?<scheme>[^:/?#@]*):\/\/(?<credentials>[^/?#]*@)?(?<hosts>[^/?#@]*)(?<rest>[/?#][^@]*)?$/
const OPTIONS = ['db', 'family']
const SENTINEL_OPTIONS = [...OPTIONS, 'sentinelUsername', 'sentinelPassword']

/**
 * Splits a comma-separated list into nodes, ignoring commas in passwords and between the hosts of a Sentinel URL. In
 * any other multi-host URL, each host becomes a node with that URL's scheme, credentials, and options.
 *
 * @throws CacheConfigError if the list is a StackExchange.Redis connection string
 */
export function splitNodeList(list: string): string[] {
  return list.split(/,\s*(?=[a-z+-]+:\/\/)/i).flatMap((part) => splitHosts(part.trim()))
}

function splitHosts(part: string): string[] {
  if (!part.includes('://')) {
    if (part.includes('=')) {
      throw new CacheConfigError(
        'settings such as password=… are not supported in a node list: write rediss://:password@host:port',
      )
    }
    // Text before an @ may be a password. Splitting it would leak unredacted fragments into error messages.
    return part.includes('@') ? [part] : splitAtCommas(part)
  }
  const { scheme = '', credentials = '', hosts = '', rest = '' } = URL_PARTS.exec(part)?.groups ?? {}
  if (!hosts.includes(',') || SCHEME.exec(scheme)?.groups?.sentinel !== undefined) return [part]
  return splitAtCommas(hosts).map((host) => `${scheme}://${credentials}${host}${rest}`)
}

function splitAtCommas(text: string): string[] {
  return text.split(',').flatMap((part) => part.trim() || [])
}

/** Removes the passwords from one valid node address, and keeps the usernames. */
export function withoutUrlPasswords(node: string): string {
  const parts = URL_PARTS.exec(node)?.groups
  if (parts === undefined) return node
  const { scheme, credentials = '', hosts, rest = '' } = parts
  const [username] = credentials.slice(0, -1).split(':')
  const [path, ...options] = rest.replace('?', '&').split('&')
  const query = options.filter((option) => !new URLSearchParams(option).has('sentinelPassword')).join('&')
  return `${scheme}://${username && `${username}@`}${hosts}${path}${query && `?${query}`}`
}

/** A replacement for `URL.canParse`, which is missing from Jest 29's jsdom. */
function isUrl(text: string): boolean {
  try {
    return Boolean(new URL(text))
  } catch {
    return false
  }
}

/** @throws CacheConfigError that says what is wrong with the URL */
export function parseNodeUrl(input: string): NodeUrl {
  // Check the structure before calling `URL`, which would mistake part of a password containing `#` or `/` for the
  // host.
  const { scheme = '', credentials = '', hosts = '', rest = '' } = URL_PARTS.exec(input.trim())?.groups ?? {}
  const sources = splitAtCommas(hosts).map((host) => `redis://${credentials}${host}${rest}`)
  if (sources.length === 0 || !sources.every(isUrl)) {
    throw new CacheConfigError(
      'a node URL could not be parsed: write redis://[user:password@]host:port, and percent-encode special characters in the password, such as %23 for # and %40 for @; for a Unix socket, pass your own client',
    )
  }
  const urls = sources.map((source) => new URL(source))
  const { host, pathname, search, hash, username, password } = urls[0]!
  const refuse = (why: string): CacheConfigError =>
    new CacheConfigError(`the node URL for ${host} ${why}`, { node: host })
  const decode = (text: string): string | undefined => {
    try {
      return decodeURIComponent(text) || undefined
    } catch {
      throw refuse('has invalid percent-encoding: write %25 for a literal %')
    }
  }

  const kind = SCHEME.exec(scheme)?.groups
  if (/^https?$/i.test(scheme)) throw refuse(`begins with ${scheme}://: ${NOT_OVER_HTTP}`)
  if (kind === undefined) {
    throw refuse(`begins with ${scheme}://: write redis://, rediss:// for TLS, or redis+sentinel:// for Sentinels`)
  }
  const isSentinel = kind.sentinel !== undefined
  if (!isSentinel && urls.length > 1) throw refuse('names several hosts where one node is expected')

  // `URLSearchParams` decodes + as a space, which would corrupt passwords.
  const options = new URLSearchParams(search.replaceAll('+', '%2B'))
  const known = isSentinel ? SENTINEL_OPTIONS : OPTIONS
  if ([...options.keys()].some((option) => !known.includes(option))) {
    // Don't name the unknown option, because it may be the rest of a password that contains an &.
    throw refuse(`has an unknown option: the options are ${known.join(', ')}`)
  }

  const path = pathname.split('/').filter((segment) => segment !== '')
  const name = isSentinel ? decode(path.shift() ?? '') : undefined
  if (isSentinel && (name === undefined || hash !== '')) {
    throw refuse('must name the master in its path: write redis+sentinel://host:26379,host2:26379/mymaster')
  }
  const db = path.join('/') || options.get('db') || undefined
  if (db !== undefined && !/^\d+$/.test(db)) throw refuse('names a database that is not a number: write /0, /1, …')
  const family = options.get('family')
  if (family !== null && !/^[046]$/.test(family)) throw refuse('has a family other than 0, 4 or 6')

  const defaultPort = isSentinel ? DEFAULT_SENTINEL_PORT : DEFAULT_PORT
  return {
    hosts: urls.map(({ hostname, port }) => ({ host: hostname, port: Number(port || defaultPort) })),
    isTls: kind.tls !== undefined,
    username: decode(username),
    password: decode(password),
    db: db === undefined ? undefined : Number(db),
    family: family === null ? undefined : Number(family),
    name,
    sentinelUsername: options.get('sentinelUsername') || undefined,
    sentinelPassword: options.get('sentinelPassword') || undefined,
  }
}
