/** The options of `DistributedCache`, with all defaults. */
import type { ConnectionOptions } from 'node:tls'
import { checkKnownOptions } from '@mtaio/core/engine'
import { type CheckedSharedOptions, SHARED_OPTIONS } from '../../front/options.js'
import { type QuorumMode, type Quorums, resolveQuorums } from '../server/quorums.js'
import { type NodeAddress, type NodeInput, type Password, parseNodes } from '../transport/node-address.js'
import {
  checkSharedAndDeprecated,
  type SharedAndDeprecatedOptions,
  withoutEarlierOptions,
  withoutWeights,
} from './compat/options.js'
import type { DeprecatedNodes } from './compat/types.js'

/** Options of `DistributedCache`. Only `nodes` is needed. */
export interface DistributedCacheOptions<T = any> extends SharedAndDeprecatedOptions<T> {
  /**
   * The servers, the same in every process: one, an array, or a comma-separated string. Each is `'localhost:5000'`,
   * `['localhost', 5000]`, a `redis://`, `rediss://` or `redis+sentinel://` URL, or a client of node-redis, ioredis or iovalkey.
   * A Redis Cluster is one node, and so is a master with its Sentinels.
   */
  nodes: NodeInput | readonly NodeInput[] | DeprecatedNodes
  /** The number of servers that hold a copy of each entry. @defaultValue 2, or 1 with a single node */
  replicationFactor?: number | string | undefined
  /**
   * The number of replicas that must answer a read. With more, reads return the latest write even while servers fail.
   * With fewer, reads are faster.
   *
   * @defaultValue 1
   */
  readQuorum?: number | string | undefined
  /**
   * The number of replicas that must store a write.
   *
   * @defaultValue `replicationFactor - readQuorum + 1`, so that reads see the latest completed write
   */
  writeQuorum?: number | string | undefined
  /**
   * With `'sloppy'`, one replica is enough, and other servers stand in if all are down. With `'strict'`, a
   * call that does not reach its quorum fails with a `CacheQuorumError`.
   *
   * @defaultValue 'sloppy'
   */
  quorum?: QuorumMode | undefined
  /** TLS for all nodes given by address: `true`, or settings (`ca`, `cert`, `key`, …). @defaultValue only for `rediss://` nodes */
  tls?: ConnectionOptions | boolean | undefined
  /** The ACL user, for nodes whose URL names none. */
  username?: string | undefined
  /** The password, for nodes whose URL has none: a string, or a function that returns the current one for each new connection. */
  password?: Password | undefined
}

const KNOWN = [
  'nodes',
  'replicationFactor',
  'readQuorum',
  'writeQuorum',
  'quorum',
  'tls',
  'username',
  'password',
  ...SHARED_OPTIONS,
] as const

export interface CheckedDistributedOptions<T> extends CheckedSharedOptions<T> {
  readonly nodes: readonly NodeAddress[]
  readonly quorums: Quorums
}

/** @throws CacheConfigError naming the option and its value */
export function checkDistributedOptions<T>(raw: DistributedCacheOptions<T>): CheckedDistributedOptions<T> {
  checkKnownOptions(withoutEarlierOptions(raw), KNOWN, 'DistributedCache')
  const nodes = parseNodes(withoutWeights(raw.nodes), raw)
  return { ...checkSharedAndDeprecated(raw), nodes, quorums: resolveQuorums(nodes.length, raw) }
}
