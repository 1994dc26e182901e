/**
 * Finds out what answers at an address, by commands that change nothing and need no right beyond EVAL and EVALSHA:
 *
 * - EVAL of an empty script with keys of many slots. CROSSSLOT means that slots are enforced. MGET would not show it: Redis
 *   Enterprise allows that across slots.
 * - CLUSTER SLOTS, for the servers of a Redis Cluster. A plain server refuses it in known words, which ends the probe.
 * - Otherwise, in a second round trip, EVALSHA of the same script with single keys. MOVED means that there are other masters. NOSCRIPT
 *   means that the key has led to another server than the first did, as behind a proxy.
 *
 * Only Sentinels and proxies take further round trips, and only a proxy is written to.
 */
import { createHash } from 'node:crypto'
import { CacheConfigError, CacheError } from '@mtaio/exceptions'
import { slotOf } from '../../format/slot.js'
import type { CommandTracker } from '../command-tracker.js'
import { isForbidden, isTransient } from '../errors.js'
import type { Server } from '../pending-reply.js'
import { type Command, fieldsOf, type Reply } from '../reply.js'
import type { SendOptions } from '../transport.js'
import { readReplicas } from './sentinel-group.js'
import { parseSlotMap, type SlotMap } from './slot-map.js'

export type Finding =
  | { readonly kind: 'server' | 'slotted' }
  | { readonly kind: 'cluster'; readonly map: SlotMap; readonly isOnlyMaster: boolean }
  /** `servers` are the addresses of the master and its replicas. */
  | { readonly kind: 'sentinel'; readonly name: string; readonly servers: readonly string[] }

type ReplyOrError = Reply | CacheError

/** Behind a proxy that spreads keys evenly over two servers, all lead to the same one in one of 2,048 namespaces. */
const KEY_COUNT = 12
/** A server that wants a password closes the connection on a command of more than ten words, and does not say NOAUTH. */
const KEYS_TOGETHER = 7
/** How long the keys live that prove a proxy unusable, ms. */
const PROOF_TTL = 10_000
const PROOF_SCRIPT = `for _, key in ipairs(KEYS) do redis.call('SET', key, '1', 'PX', ${PROOF_TTL}) end return 1`
/** Errors that every command gets, so that they tell nothing about the server. */
const INCONCLUSIVE = new Set(['NOAUTH', 'WRONGPASS', 'DENIED', 'CERTIFICATE', 'TLS', 'PROTOCOL', 'CLOSED', 'DATABASE'])
/** Passing errors that a server gives although it has looked at the keys. */
const CONCLUSIVE = new Set(['CLUSTERDOWN', 'TRYAGAIN', 'READONLY', 'NOREPLICAS'])

/** What Redis, Valkey and Kvrocks answer to CLUSTER without cluster mode. */
const NO_CLUSTER = /cluster support disabled|cluster mode is not enabled/i

export class Probe {
  constructor(
    private readonly server: Pick<Server, 'name' | 'dispatch'>,
    private readonly namespace: string,
    private readonly options: SendOptions,
    private readonly tracker: CommandTracker,
  ) {}

  /**
   * @param host - of the server. Without it only scripts are sent, and neither a Cluster nor a Sentinel is looked for.
   * @throws CacheError if the server cannot be reached or cannot be used
   */
  async run(host?: string): Promise<Finding> {
    const keys = this.keys()
    const together = keys.slice(0, KEYS_TOGETHER)
    // Each namespace has a script of its own, which is only ever sent to the server of its first key.
    const script = `return 1 -- ${sha1Of(this.namespace)}`
    const [evaluated, slots] = await Promise.all([
      this.ask(['EVAL', script, String(together.length), ...together]),
      host === undefined ? null : this.ask(['CLUSTER', 'SLOTS']),
    ])
    // Proxies refuse CLUSTER in words of their own. A lost connection also fails the commands behind it.
    if (isInconclusive(evaluated)) throw evaluated
    if (isPlainServer(evaluated, slots)) return { kind: 'server' }
    const map = slots instanceof CacheError ? undefined : parseSlotMap(slots, host ?? '')
    // Some servers answer CLUSTER SLOTS for the sake of Cluster clients, and enforce nothing.
    const crossesSlots = codeOf(evaluated) === undefined && new Set(together.map(slotOf)).size > 1
    const isCluster = map !== undefined && !crossesSlots
    const routedKeys = isCluster ? keysOfTwoMasters(map, keys) : keys.slice(1)
    const routed = await Promise.all(routedKeys.map((key) => this.ask(['EVALSHA', sha1Of(script), '1', key])))
    for (const outcome of routed) if (isInconclusive(outcome)) throw outcome
    const codes = new Set([evaluated, ...routed].map(codeOf))
    if (isCluster) return this.clusterOrProxy(map, routed, codes.has('MOVED'))
    if (codes.has('MOVED')) throw hiddenClusterError(this.server.name, slots)
    if (codes.has('CLUSTERDOWN')) throw [evaluated, ...routed].find((outcome) => codeOf(outcome) === 'CLUSTERDOWN')
    if (codes.has('CROSSSLOT')) return { kind: 'slotted' }
    if (codeOf(evaluated) === undefined && codes.has('NOSCRIPT')) await this.checkProxy(keys)
    const maybeSentinel =
      host !== undefined && [evaluated, slots].every((each) => each instanceof CacheError && isForbidden(each))
    return (maybeSentinel && (await this.askSentinel())) || { kind: 'server' }
  }

  /** An endpoint that takes the keys of several masters routes by itself, and those may be out of reach. */
  private clusterOrProxy(map: SlotMap, routed: readonly ReplyOrError[], isRedirected: boolean): Finding {
    const isAccepted = routed.every((outcome) => codeOf(outcome) === undefined || codeOf(outcome) === 'NOSCRIPT')
    if (isAccepted && routed.length > 1) return { kind: 'slotted' }
    return { kind: 'cluster', map, isOnlyMaster: map.masters.length === 1 && !isRedirected }
  }

  /** NOSCRIPT has harmless causes, too. @throws CacheConfigError if keys that one script wrote cannot be read */
  private async checkProxy(keys: readonly string[]): Promise<void> {
    if ((await this.ask(['EVAL', PROOF_SCRIPT, String(keys.length), ...keys])) instanceof CacheError) return
    const values = await this.tracker.request(this.server, ['MGET', ...keys], this.options)
    if (Array.isArray(values) && values[0] !== null && values.includes(null)) {
      throw proxyError(
        this.server.name,
        'sends a script to the server of its first key, so that most entries could not be read',
      )
    }
  }

  /** Returns `undefined` for a server that is no Sentinel. @throws CacheConfigError unless it watches over one master */
  private async askSentinel(): Promise<Finding | undefined> {
    const reply = await this.ask(['SENTINEL', 'MASTERS'])
    if (isInconclusive(reply)) throw reply
    if (!Array.isArray(reply)) return undefined
    const masters = reply.map(fieldsOf)
    const names = masters.map((fields) => fields.get('name') ?? '')
    const { name: node } = this.server
    if (masters.length !== 1) {
      const text = `${node} is a Sentinel of ${names.length} masters (${names.join(', ')}): name one, as in redis+sentinel://${node}/${names[0] ?? 'mymaster'}`
      throw new CacheConfigError(text, { node, code: 'UNKNOWN_MASTER' })
    }
    const request = (command: Command, options: SendOptions): Promise<Reply> =>
      this.tracker.request(this.server, command, options)
    const replicas = await readReplicas(request, names[0]!, this.options).catch(() => [])
    return {
      kind: 'sentinel',
      name: names[0]!,
      servers: [`${masters[0]!.get('ip')}:${masters[0]!.get('port')}`, ...replicas],
    }
  }

  /** Names that differ throughout: twemproxy's hash puts those that differ in their last characters on one server. */
  private keys(): string[] {
    return Array.from({ length: KEY_COUNT }, (_, i) => `${this.namespace}//probe/${sha1Of(String(i)).slice(0, 16)}`)
  }

  private ask(command: Command): Promise<ReplyOrError> {
    return this.tracker.request(this.server, command, this.options).catch((error: CacheError) => error)
  }
}

/** @param fault - what the proxy does */
export function proxyError(node: string, fault: string): CacheConfigError {
  const text = `${node} is a proxy such as twemproxy, which ${fault}: list the servers behind it in \`nodes\`, and the cache spreads the keys itself`
  return new CacheConfigError(text, { node, code: 'UNSUPPORTED_PROXY' })
}

function hiddenClusterError(node: string, slots: ReplyOrError): CacheConfigError {
  const way =
    slots instanceof CacheError
      ? `allow its user +cluster|slots +cluster|nodes +asking (${slots.message})`
      : 'pass its address or a Cluster client, not a client for one server'
  return new CacheConfigError(`${node} belongs to a Redis Cluster: ${way}`, { node, code: 'MOVED' })
}

/** True if the script has run, and a server itself has refused CLUSTER SLOTS. No single key could then show anything new. */
function isPlainServer(evaluated: ReplyOrError, slots: ReplyOrError): boolean {
  if (evaluated instanceof CacheError || !(slots instanceof CacheError)) return false
  return slots.code === 'NOPERM' || NO_CLUSTER.test(slots.message)
}

/** One key of each of two masters, of which a server of a Cluster must redirect at least one. One key if a master has them all. */
function keysOfTwoMasters(map: SlotMap, keys: readonly string[]): string[] {
  return [...new Map(keys.map((key) => [map.ownerOf(slotOf(key)), key])).values()].slice(0, 2)
}

function codeOf(outcome: ReplyOrError): string | undefined {
  return outcome instanceof CacheError ? outcome.code : undefined
}

function isInconclusive(outcome: ReplyOrError): boolean {
  if (!(outcome instanceof CacheError)) return false
  return INCONCLUSIVE.has(outcome.code) || (isTransient(outcome) && !CONCLUSIVE.has(outcome.code))
}

function sha1Of(text: string): string {
  return createHash('sha1').update(text).digest('hex')
}
