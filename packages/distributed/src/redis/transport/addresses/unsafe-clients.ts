/** Refuses the user-supplied clients that would give wrong results. Each error says what to pass instead. */
import { CacheConfigError } from '@mtaio/exceptions'
import { DEFAULT_SENTINEL_PORT, type HostAndPort } from './node-url.js'
import { type ClientTraits, isIoredisSentinelClient, keyPrefixOf, type RedisClient } from './redis-client.js'

const LOSES_DELETES = 'would keep writing to the old master during a planned failover, so deleted entries would return'
const SEPARATE_BY_NAMESPACE =
  'To separate applications that share the server, give each its own `namespace`, which starts empty'

/** @throws CacheConfigError if the cache can't use the client safely */
export function checkClient(client: RedisClient, id: string): void {
  const reason =
    connectorProblemOf(client) ??
    nodeRedisSentinelProblemOf(client, id) ??
    prefixProblemOf(client) ??
    replicaProblemOf(client)
  if (reason !== undefined) throw new CacheConfigError(reason)
}

/**
 * A Sentinel client keeps writing to the old master during a planned failover, so the cache has to connect by itself.
 * That's impossible if the client opens its sockets with custom code.
 */
function connectorProblemOf(client: RedisClient): string | undefined {
  const { Connector, sentinels, name, enableTLSForSentinelMode } = (client as ClientTraits).options ?? {}
  if (!Connector || !isIoredisSentinelClient(client)) return undefined
  const url = `redis${enableTLSForSentinelMode ? 's' : ''}+sentinel://${sentinels!.map(authorityOf).join(',')}/${name}`
  // An address has no `keyPrefix`, so it would hide the stored entries.
  const address = keyPrefixOf(client) === '' ? `, or pass the address '${url}', with any credentials and database` : ''
  return `a Sentinel client with a \`Connector\` ${LOSES_DELETES}: pass a client with the same options except \`Connector\`${address}`
}

/** node-redis keeps a Sentinel client's settings private, including the master's name. */
function nodeRedisSentinelProblemOf(client: RedisClient, id: string): string | undefined {
  const traits = client as ClientTraits
  if (typeof traits.acquire !== 'function') return undefined
  const url = `redis+sentinel://${authorityOf(traits.getSentinelNode?.() ?? { host: 'HOST' })}/NAME`
  const prefixNote = traits._keyPrefix?.length
    ? `. Its \`keyPrefix\` never applied to the cache, so the address keeps the stored entries. ${SEPARATE_BY_NAMESPACE}`
    : ''
  return `a node-redis Sentinel client ${LOSES_DELETES}: pass the address '${url}' instead, with the master's name and any credentials and database, as in redis+sentinel://user:password@host:26379/NAME/2. If \`nodes\` lists several masters, pass { id: '${id}', sentinels, name }, so that keys don't move${prefixNote}`
}

function authorityOf({ host = 'localhost', port = DEFAULT_SENTINEL_PORT }: Partial<HostAndPort>): string {
  return `${host.includes(':') ? `[${host}]` : host}:${port}`
}

function prefixProblemOf(client: RedisClient): string | undefined {
  const prefix = keyPrefixOf(client)
  if (prefix.includes('\ufffd')) return 'the keyPrefix of this client is not valid UTF-8: pass a client without it'
  // Adding the prefix for these clients would hide the entries, including sessions, that were stored without it.
  if (prefix !== '' || !(client as ClientTraits)._keyPrefix?.length) return undefined
  return `node-redis pools and Cluster clients don't apply their \`keyPrefix\` to the cache, so applications with different prefixes would read each other's entries: pass a client without \`keyPrefix\`, which keeps the stored entries. ${SEPARATE_BY_NAMESPACE}`
}

function replicaProblemOf(client: RedisClient): string | undefined {
  const { scaleReads = 'master', role = 'master' } = (client as ClientTraits).options ?? {}
  const readsReplicas = isIoredisSentinelClient(client) && role !== 'master'
  if (scaleReads === 'master' && !readsReplicas) return undefined
  const option = readsReplicas ? `role: '${role}'` : 'scaleReads'
  return `this client has \`${option}\`, so it could read deleted entries from lagging replicas: pass a client without it`
}
