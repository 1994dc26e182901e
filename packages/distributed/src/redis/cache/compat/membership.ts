/** What is left of the list of nodes that all clients shared. Each client has its own now. */
import type { CacheConfigError } from '@mtaio/exceptions'
import { removedError } from '../../../front/removed.js'

/** @deprecated Use the strings of `cache.nodes`. */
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

/** `repair()` is no stand-in: it would move entries away from the nodes that the other clients still use. */
export function rebalancingError(): CacheConfigError {
  return removedError(
    'rebalanced()',
    'other clients do not learn of a change of nodes; call addNode or removeNode in every process, then repair() in one',
  )
}
