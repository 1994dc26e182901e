/** Resolves and validates the replication factor, the read and write quorums, and the per-call `consistency` option. */
import { checkInteger, numberOf, quoted } from '@mtaio/core/engine'
import { CacheConfigError } from '@mtaio/exceptions'

/**
 * What happens when too few of a key's replicas are reachable to form a quorum.
 *
 * - `'sloppy'` (the default): one replica is enough. With `replicationFactor: 1`, another server acts as a fallback
 *   while a key's own is down. Writes to a fallback server can be lost.
 * - `'strict'`: calls such as `get` and `set` reject. The error is a `CacheQuorumError` if some replicas responded, but
 *   not enough. A rejected write may still take effect, and `increment` can still succeed with one replica.
 */
export type QuorumMode = 'sloppy' | 'strict'

/**
 * How many replicas a call waits for: one (`'one'`), a majority (`'quorum'`), or all of them (`'all'`). This overrides
 * `readQuorum` and `writeQuorum`.
 *
 * `'quorum'` and `'all'` make the quorum strict (see {@link QuorumMode}), so calls such as `get` and `set` reject if
 * too few replicas respond.
 */
export type Consistency = 'one' | 'quorum' | 'all'

export interface QuorumOptions {
  readonly replicationFactor?: number | string | undefined
  readonly readQuorum?: number | string | undefined
  readonly writeQuorum?: number | string | undefined
  readonly quorum?: QuorumMode | undefined
}

export interface Quorums {
  /** The number of replicas of each key. */
  readonly replicationFactor: number
  readonly read: number
  readonly write: number
  readonly isStrict: boolean
}

function checkQuorum(value: number | string, name: string, replicationFactor: number): number {
  if (numberOf(value) > replicationFactor) {
    throw new CacheConfigError(
      `${name} must be at most ${replicationFactor}, the number of servers that hold each key, not ${quoted(value)}: ` +
        'lower it, or raise replicationFactor, which needs at least as many nodes',
    )
  }
  return checkInteger(value, name, 1, replicationFactor)
}

/** @throws CacheConfigError if an option is invalid */
export function resolveQuorums(nodes: number, options: QuorumOptions): Quorums {
  const { replicationFactor: given = Math.min(2, nodes), readQuorum = 1, quorum = 'sloppy' } = options
  const replicationFactor = checkInteger(given, 'replicationFactor', 1)
  if (replicationFactor > nodes) {
    throw new CacheConfigError(
      `replicationFactor must be at most ${nodes}, the number of nodes, not ${replicationFactor}`,
    )
  }
  const read = checkQuorum(readQuorum, 'readQuorum', replicationFactor)
  const { writeQuorum = replicationFactor - read + 1 } = options
  const write = checkQuorum(writeQuorum, 'writeQuorum', replicationFactor)
  if (quorum === 'sloppy' || quorum === 'strict')
    return { replicationFactor, read, write, isStrict: quorum === 'strict' }
  throw new CacheConfigError(`quorum must be 'sloppy' or 'strict', not ${quoted(quorum)}`)
}

/**
 * Applies a call's `consistency` option to the cache's quorums.
 *
 * @throws CacheConfigError if `consistency` is invalid
 */
export function quorumsFor(quorums: Quorums, consistency: Consistency): Quorums {
  const { replicationFactor } = quorums
  if (consistency === 'one') return { ...quorums, read: 1, write: 1 }
  if (consistency === 'quorum')
    return {
      replicationFactor,
      read: majorityOf(replicationFactor),
      write: majorityOf(replicationFactor),
      isStrict: true,
    }
  if (consistency === 'all')
    return { replicationFactor, read: replicationFactor, write: replicationFactor, isStrict: true }
  throw new CacheConfigError(`consistency must be 'one', 'quorum' or 'all', not ${quoted(consistency)}`)
}

/**
 * Whether read and write quorums always overlap, so that every read reaches a server with the latest acknowledged
 * write.
 */
export function isStrictMajority({ replicationFactor, read, write, isStrict }: Quorums): boolean {
  return isStrict && read + write > replicationFactor
}

export function majorityOf(count: number): number {
  return Math.floor(count / 2) + 1
}
