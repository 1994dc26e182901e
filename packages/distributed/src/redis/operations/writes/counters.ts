/**
 * Implements `increment`. A script runs on the key's first replica, or with `consistency: 'one'`, on the first that
 * responds. The result is then copied to the others. An increment that may have been applied is never retried.
 */

import { CacheConnectionError } from '@mtaio/exceptions'
import type { Counter } from '../../../store/cache-store.js'
import { markRefused } from '../../../store/outcome.js'
import type { StoredRecord } from '../../format/envelope.js'
import type { IncrementRequest } from '../../per-server/commands/increment.js'
import type { OperationContext } from '../../per-server/operation-context.js'
import type { Replica } from '../../per-server/replica.js'
import type { Write } from '../../per-server/write.js'
import { buildCopyWrite } from '../../replication/reads/read-repair.js'
import { canCoordinateNow, prepareCoordinator } from '../../replication/writes/coordinator.js'
import { confirmMiss, explainFailure, needsOneWinner } from '../../replication/writes/one-winner.js'
import { readAllReplicas } from '../reads/all-replicas.js'
import type { ReplicaSet } from '../replica-set.js'
import { tryServersInOrder } from '../retry.js'
import { replicate } from './replicate.js'

/**
 * The maximum number of attempts per replica. If the replica reports a newer invalidation, the next attempt uses a
 * higher version.
 */
const MAX_ATTEMPTS = 10

/** @returns The new counter, or `undefined` if nothing changed and the caller must fall back to read-modify-write. */
export function increment(
  replicas: ReplicaSet,
  request: IncrementRequest,
  call: OperationContext,
): Promise<Counter | undefined> {
  return add(replicas, request, call).catch((error) => {
    if (error instanceof CacheConnectionError && error.code !== 'UNKNOWN_OUTCOME') markRefused(error)
    throw needsOneWinner(replicas, call) ? explainFailure(replicas, request.name, error) : error
  })
}

function add(replicas: ReplicaSet, request: IncrementRequest, call: OperationContext): Promise<Counter | undefined> {
  const { space, key, name } = request
  const { quorums } = call
  const route = replicas.routing.routeOf(name)
  const coordinators = replicas.routing.coordinatorsOf(route, key, call)
  return tryServersInOrder(replicas, coordinators, call, async (replica) => {
    let mayStart = quorums.replicationFactor === 1
    replicas.notes.refresh()
    const learning = replicas.notes.whenKnown(call.deadline)
    if (learning !== undefined) await learning
    // Repair the replica first if it may have missed a change. Otherwise, the script would increment a stale value,
    // and the result would override the missed change. For an exclusive call, `prepareCoordinator` acts on the notes.
    const lacksNotes = replica.isReplicated && route.owners.some(replicas.notes.areMissingFrom)
    const isBehind = !call.isExclusive && replicas.notes.names(replica)
    if (replica.isUp && (lacksNotes || isBehind)) await readAllReplicas(replicas, space, name, call)
    // Another server needs a fresh version, to outrank the last increments that only the first replica may have.
    const own = { ...request, keepsTime: replica === route.owners[0] }
    for (let attempt = 1; attempt <= MAX_ATTEMPTS; attempt++) {
      const unprepared = canCoordinateNow(replicas, replica, call)
        ? undefined
        : await prepareCoordinator(replicas, replica, [key], call)
      if (unprepared !== undefined) return unprepared
      const refusal = replica.refusalOf(key, replicas.slotStrategy.keysToRead(space, key))
      if (refusal !== undefined) return refusal
      // The script could continue from a removed counter, which only a read would hide.
      if (!replica.refusedRemovals.isEmpty) break
      const answer = await replica.increment(own, call.deadline, mayStart)
      if (answer.kind === 'sum') return spread(replicas, answer.record, replica, request, call)
      if (answer.kind === 'read-and-replace') break
      if (answer.kind === 'failed') {
        if (!answer.mayHaveRun) return answer.error
        const text = `it is not known whether '${name}' was incremented: ${answer.error.message}`
        const facts = { key: name, node: replica.id, code: 'UNKNOWN_OUTCOME', cause: answer.error }
        throw new CacheConnectionError(text, facts)
      }
      if (answer.kind !== 'missing') continue
      // The replica may have lost a counter that others still have. Reading all replicas restores it through read
      // repair.
      const found = await readAllReplicas(replicas, space, name, call)
      if (needsOneWinner(replicas, call)) confirmMiss(replicas, name, found)
      mayStart = !found.isLive
    }
    return undefined
  })
}

/**
 * Copies the new value to the other replicas, because the next read may query any of them. The increment succeeds
 * even if copying fails.
 */
function spread(
  replicas: ReplicaSet,
  record: StoredRecord,
  coordinator: Replica,
  request: IncrementRequest,
  call: OperationContext,
): Counter | Promise<Counter> {
  const { space, name } = request
  const { version, payload, expiresAt } = record
  replicas.time.observe(version)
  const counter = { value: new DataView(payload.buffer, payload.byteOffset).getFloat64(0), expiresAt }
  if (replicas.all.length === 1) return counter
  const make = (): Write => buildCopyWrite(replicas, request, record)
  const sloppy = { ...call, quorums: { ...call.quorums, isStrict: false } }
  const copied = replicate(replicas, { kind: 'copy', space, name, version, make, coordinator }, sloppy)
  return copied.catch(() => undefined).then(() => counter)
}
