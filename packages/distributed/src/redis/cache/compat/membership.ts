/** Compatibility shims for the deprecated membership API. Clients don't share a server list; each keeps its own. */
import type { CacheConfigError } from '@mtaio/exceptions'
import { removedError } from '../../../shared-cache/removed-features.js'

/** @deprecated Use the server names in `cache.nodes`. */
export interface Member {
  readonly id: string
  readonly weight: number
}

/** @deprecated Use `cache.nodes`. */
export interface MembersView {
  readonly epoch: number
  readonly nodes: readonly Member[]
  readonly moving: boolean
}

export function membersOf(nodes: readonly string[]): MembersView {
  return Object.freeze({ epoch: 0, nodes: nodes.map((id) => ({ id, weight: 1 })), moving: false })
}

/**
 * Returns the error for the removed `rebalanced()` method. Calling `repair()` in its place would be unsafe: other
 * clients may still use the old server list, and it would move entries off their servers.
 */
export function rebalancingError(): CacheConfigError {
  return removedError(
    'rebalanced()',
    'other clients are not notified when the server list changes; call addNode or removeNode in every process, then repair() in one',
  )
}
