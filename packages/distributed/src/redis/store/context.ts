/** What all namespaces of one Redis store share. */

import type { StoreCall } from '../../store/cache-store.js'
import type { Counters } from '../replicas/counters.js'
import type { Call, ReplicaSet } from '../replicas/replica-set.js'
import type { Sweeper } from '../replicas/sweep.js'
import { quorumsFor } from '../server/quorums.js'
import type { TagHints } from './tag-hints.js'

export interface RedisContext {
  readonly set: ReplicaSet
  readonly counters: Counters
  readonly sweeper: Sweeper
  readonly tagHints: TagHints
}

export function callOf(set: ReplicaSet, { deadline, isOptional, consistency }: StoreCall): Call {
  const { quorums, operationTimeout } = set.parts
  return {
    deadline,
    quorums: consistency === undefined ? quorums : quorumsFor(quorums, consistency),
    patience: isOptional ? 0 : operationTimeout,
  }
}

/** The call for the next step of a walk. @throws the reason of the call's signal */
export function nextStepOf(set: ReplicaSet, call: StoreCall): Call {
  call.signal?.throwIfAborted()
  return { ...callOf(set, call), deadline: set.parts.clock.now() + call.timeout }
}
