/**
 * Finds out what answers at an address, by commands that change nothing and need no right beyond EVAL and EVALSHA:
 *
 * - EVAL of an empty script with keys of many slots. CROSSSLOT means that slots are enforced. MGET would not show it: Redis
 *   Enterprise allows that across slots.
 * - CLUSTER SLOTS, for the servers of a Redis Cluster. A plain server refuses it in known words, which ends the probe.
 * - Otherwise, in a second round trip, EVALSHA of the same script with single keys. MOVED means that there are other masters. NOSCRIPT
 *   means that the key has led to another server than the first did, as behind a proxy.
 * - If slots are enforced, that round trip also has keys with several braces, which show the hashing policy.
 *
 * Only Sentinels, proxies and Redis Enterprise take further round trips, and only a proxy is written to.
 */
import { createHash } from 'node:crypto'
import { CacheConfigError, CacheError } from '@mtaio/exceptions'
import { type HashingPolicy, slotOf } from '../../format/slot.js'
import type { CommandTracker } from '../command-tracker.js'
import { deniesAccess, isForbidden, isTransient, mayPass } from '../errors.js'
import type { Server } from '../pending-reply.js'
import { type Command, fieldsOf, type Reply } from '../reply.js'
import type { SendOptions } from '../transport.js'
import { findHashingPolicy } from './hashing-probe.js'
import { readReplicas } from './sentinel-group.js'
import { parseSlotMap, type SlotMap } from './slot-map.js'

export type Finding =
  | { readonly kind: 'server' }
  | { readonly kind: 'slotted'; readonly hashing: HashingPolicy }
  | { readonly kind: 'cluster'; readonly hashing: HashingPolicy; readonly map: SlotMap; readonly isOnlyMaster: boolean }
  /** `servers` are the addresses of the master and its replicas. */
  | { readonly kind: 'sentinel'; readonly name: string; readonly servers: readonly string[] }

type ReplyOrError = Reply | CacheError

/**
 * The probe uses 12 keys. Behind a proxy that spreads keys evenly over two servers, all 12 lead to the same server in
 * only one of 2,048 namespaces.
 */
const KEY_COUNT = 12
/**
 * The first EVAL has 7 keys, which makes 10 words. A server that wants a password closes the connection on a longer
 * command, instead of answering NOAUTH.
 */
const KEYS_TOGETHER = 7
/** The keys that are written to test a proxy expire after 10 seconds. */
const PROOF_TTL = 10_000
const PROOF_SCRIPT = `for _, key in ipairs(KEYS) do redis.call('SET', key, '1', 'PX', ${PROOF_TTL}) end return 1`
/** Transient errors that a server sends only after it has looked at the keys, so that the probe can go on. */
const CONCLUSIVE = new Set(['CLUSTERDOWN', 'TRYAGAIN', 'READONLY', 'NOREPLICAS'])

/** What Redis, Valkey and Kvrocks answer to CLUSTER without cluster mode. */
const NO_CLUSTER = /cluster support disabled|cluster mode is not enabled/i
/** Words of an `ERR` that refuses scripts for good. */
const NO_SCRIPTS = /script|lua|slot|not allowed|support|disabled/i

export class Probe {
  constructor(
    private readonly server: Pick<Server, 'name' | 'dispatch'>,
    private readonly namespace: string,
    private readonly options: SendOptions,
    private readonly tracker: CommandTracker,
  ) {}

  /**
   * @param host - the host of the server. Without a host, the probe looks for neither a Cluster nor a Sentinel.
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
    if (isSingleServer(evaluated, slots)) return { kind: 'server' }
    if (isPassingRefusal(evaluated) && !(slots instanceof CacheError && NO_CLUSTER.test(slots.message))) throw evaluated
    const map = slots instanceof CacheError ? undefined : parseSlotMap(slots, host ?? '')
    // Some servers answer CLUSTER SLOTS for the sake of Cluster clients, and enforce nothing.
    const crossesSlots = codeOf(evaluated) === undefined && new Set(together.map(slotOf)).size > 1
    const isCluster = map !== undefined && !crossesSlots
    const routedKeys = isCluster ? keysOfTwoMasters(map, keys) : keys.slice(1)
    const [routed, hashing] = isCluster
      ? await this.routeInCluster(script, routedKeys)
      : await Promise.all([
          this.route(
            script,
            routedKeys.map((key) => [key]),
          ),
          codeOf(evaluated) === 'CROSSSLOT' ? this.findHashing(script) : ('redis' as const),
        ])
    for (const outcome of routed) if (isInconclusive(outcome) || (isCluster && isPassingRefusal(outcome))) throw outcome
    const codes = new Set([evaluated, ...routed].map(codeOf))
    if (isCluster) return this.clusterOrProxy(map, hashing, routed, codes.has('MOVED'))
    if (codes.has('MOVED')) throw hiddenClusterError(this.server.name, slots)
    if (codes.has('CLUSTERDOWN')) throw [evaluated, ...routed].find((outcome) => codeOf(outcome) === 'CLUSTERDOWN')
    if (codes.has('CROSSSLOT')) return { kind: 'slotted', hashing }
    if (codeOf(evaluated) === undefined && codes.has('NOSCRIPT')) await this.checkProxy(keys)
    const maybeSentinel =
      host !== undefined && [evaluated, slots].every((each) => each instanceof CacheError && isForbidden(each))
    return (maybeSentinel && (await this.askSentinel())) || { kind: 'server' }
  }

  /**
   * Tells a Cluster from a proxy in front of one. An endpoint that accepts the keys of several masters routes commands
   * itself, and its masters may be out of reach.
   */
  private clusterOrProxy(
    map: SlotMap,
    hashing: HashingPolicy,
    routed: readonly ReplyOrError[],
    isRedirected: boolean,
  ): Finding {
    const isAccepted = routed.every((outcome) => codeOf(outcome) === undefined || codeOf(outcome) === 'NOSCRIPT')
    if (isAccepted && routed.length > 1) return { kind: 'slotted', hashing }
    return { kind: 'cluster', hashing, map, isOnlyMaster: map.masters.length === 1 && !isRedirected }
  }

  /** Sends the script by its digest, once with each list of keys. */
  private route(script: string, lists: readonly (readonly string[])[]): Promise<ReplyOrError[]> {
    return Promise.all(lists.map((keys) => this.ask(['EVALSHA', sha1Of(script), String(keys.length), ...keys])))
  }

  /** Each key is replaced by keys that have its slot under the policy of Redis only, so a Redis Cluster gets no further command. */
  private async routeInCluster(script: string, keys: readonly string[]): Promise<[ReplyOrError[], HashingPolicy]> {
    const routed = await this.route(
      script,
      keys.map((key) => this.keysEndingIn((number) => `{${key}}{${number}}`)),
    )
    if (!routed.some((outcome) => codeOf(outcome) === 'CROSSSLOT')) return [routed, 'redis']
    return Promise.all([
      this.route(
        script,
        keys.map((key) => [key]),
      ),
      this.findHashing(script),
    ])
  }

  private keysEndingIn(endOfKey: (number: number) => string): string[] {
    return Array.from({ length: KEYS_TOGETHER }, (_, number) => `${this.namespace}//probe/${endOfKey(number)}`)
  }

  /** @throws CacheError if the server cannot be reached */
  private findHashing(script: string): Promise<HashingPolicy> {
    return findHashingPolicy(async (endOfKey) => {
      const keys = this.keysEndingIn(endOfKey)
      const outcome = await this.ask(['EVAL', script, String(keys.length), ...keys])
      if (isInconclusive(outcome) || isPassingRefusal(outcome)) throw outcome
      return codeOf(outcome) === 'CROSSSLOT'
    })
  }

  /**
   * Tests a suspected proxy by writing keys and reading them back, because NOSCRIPT also has harmless causes.
   *
   * @throws CacheConfigError if keys that one script wrote cannot be read
   */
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

  /**
   * Returns what a Sentinel knows of its master, or `undefined` if the server is not a Sentinel.
   *
   * @throws CacheConfigError unless the Sentinel monitors exactly one master
   */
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

  /**
   * Returns the keys of the probe. Each ends in 16 characters of a hash, because twemproxy puts keys on one server if
   * only their last few characters differ.
   */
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
function isSingleServer(evaluated: ReplyOrError, slots: ReplyOrError): boolean {
  if (evaluated instanceof CacheError || !(slots instanceof CacheError)) return false
  return slots.code === 'NOPERM' || NO_CLUSTER.test(slots.message)
}

/**
 * Returns one key from each of two masters, so that a Cluster server must redirect at least one. Returns a single key
 * if one master owns all the keys.
 */
function keysOfTwoMasters(map: SlotMap, keys: readonly string[]): string[] {
  return [...new Map(keys.map((key) => [map.ownerOf(slotOf(key)), key])).values()].slice(0, 2)
}

function codeOf(outcome: ReplyOrError): string | undefined {
  return outcome instanceof CacheError ? outcome.code : undefined
}

function isInconclusive(outcome: ReplyOrError): boolean {
  if (!(outcome instanceof CacheError)) return false
  // Every command gets these errors, so they tell nothing about the server.
  if (deniesAccess(outcome) || outcome.code === 'PROTOCOL' || outcome.code === 'CLOSED') return true
  return isTransient(outcome) && !CONCLUSIVE.has(outcome.code)
}

/** True for an `ERR` as hosted services send it for a while. What the probe finds is final, so it must not rest on such an answer. */
function isPassingRefusal(outcome: ReplyOrError): boolean {
  if (!(outcome instanceof CacheError) || outcome.code !== 'ERR') return false
  return mayPass(outcome) && !NO_SCRIPTS.test(outcome.message)
}

function sha1Of(text: string): string {
  return createHash('sha1').update(text).digest('hex')
}
