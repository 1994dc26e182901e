/**
 * Implements `increment`. A script runs on the key's server, and an increment that may have been applied is never
 * retried. With replicas, it runs on the first, or with `consistency: 'one'`, on the first that responds. The result is
 * then copied to the others.
 */

import { CacheConnectionError } from '@mtaio/exceptions'
import type { Counter } from '../../../store/cache-store.js'
import { markRefused } from '../../../store/outcome.js'
import type { StoredRecord } from '../../format/envelope.js'
import type { IncrementRequest } from '../../per-server/commands/increment.js'
import type { OperationContext } from '../../per-server/operation-context.js'
import type { Server } from '../../per-server/server.js'
import type { Write } from '../../per-server/write.js'
import { buildCopyWrite } from '../../replication/reads/read-repair.js'
import { canCoordinateNow, prepareCoordinator } from '../../replication/writes/coordinator.js'
import { confirmMiss, explainFailure, needsOneWinner } from '../../replication/writes/one-winner.js'
import { readAllReplicas } from '../reads/all-replicas.js'
import { tryServersInOrder } from '../retry.js'
import type { ServerSet } from '../server-set.js'
import { writeRecord } from './write-record.js'

/**
 * The maximum number of attempts per server. If the server reports a newer invalidation, the next attempt uses a
 * higher version.
 */
const MAX_ATTEMPTS = 10

/** @returns The new counter, or `undefined` if nothing changed and the caller must fall back to read-modify-write. */
export function increment(
  servers: ServerSet,
  request: IncrementRequest,
  call: OperationContext,
): Promise<Counter | undefined> {
  return add(servers, request, call).catch((error) => {
    if (error instanceof CacheConnectionError && error.code !== 'UNKNOWN_OUTCOME') markRefused(error)
    throw needsOneWinner(servers, call) ? explainFailure(servers, request.name, error) : error
  })
}

function add(servers: ServerSet, request: IncrementRequest, call: OperationContext): Promise<Counter | undefined> {
  const { space, key, name } = request
  const { quorums } = call
  const route = servers.routing.routeOf(name)
  const coordinators = servers.routing.coordinatorsOf(route, key, call)
  return tryServersInOrder(servers, coordinators, call, async (server) => {
    let mayStart = quorums.replicationFactor === 1
    servers.notes.refresh()
    const learning = servers.notes.whenKnown(call.deadline)
    if (learning !== undefined) await learning
    // Repair the replica first if it may have missed a change. Otherwise, the script would increment a stale value,
    // and the result would override the missed change. For an exclusive call, `prepareCoordinator` acts on the notes.
    const lacksNotes = server.isReplicated && route.owners.some(servers.notes.areMissingFrom)
    const isBehind = !call.isExclusive && servers.notes.names(server)
    if (server.isUp && (lacksNotes || isBehind)) await readAllReplicas(servers, space, name, call)
    // Another server needs a fresh version, to outrank the last increments that only the first replica may have.
    const own = { ...request, keepsTime: server === route.owners[0] }
    for (let attempt = 1; attempt <= MAX_ATTEMPTS; attempt++) {
      const unprepared = canCoordinateNow(servers, server, call)
        ? undefined
        : await prepareCoordinator(servers, server, [key], call)
      if (unprepared !== undefined) return unprepared
      const refusal = server.refusalOf(key, servers.slotStrategy.keysToRead(space, key))
      if (refusal !== undefined) return refusal
      // The script could continue from a removed counter, which only a read would hide.
      if (!server.refusedRemovals.isEmpty) break
      const answer = await server.increment(own, call.deadline, mayStart)
      if (answer.kind === 'sum') return spread(servers, answer.record, server, request, call)
      if (answer.kind === 'read-and-replace') break
      if (answer.kind === 'failed') {
        if (!answer.mayHaveRun) return answer.error
        const text = `it is not known whether '${name}' was incremented: ${answer.error.message}`
        const facts = { key: name, node: server.id, code: 'UNKNOWN_OUTCOME', cause: answer.error }
        throw new CacheConnectionError(text, facts)
      }
      if (answer.kind !== 'missing') continue
      // The replica may have lost a counter that others still have. Reading all replicas restores it through read
      // repair.
      const found = await readAllReplicas(servers, space, name, call)
      if (needsOneWinner(servers, call)) confirmMiss(servers, name, found)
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
  servers: ServerSet,
  record: StoredRecord,
  coordinator: Server,
  request: IncrementRequest,
  call: OperationContext,
): Counter | Promise<Counter> {
  const { space, name } = request
  const { version, payload, expiresAt } = record
  servers.time.observe(version)
  const counter = { value: new DataView(payload.buffer, payload.byteOffset).getFloat64(0), expiresAt }
  if (servers.all.length === 1) return counter
  const make = (): Write => buildCopyWrite(servers, request, record)
  const sloppy = { ...call, quorums: { ...call.quorums, isStrict: false } }
  const copied = writeRecord(servers, { kind: 'copy', space, name, version, make, coordinator }, sloppy)
  return copied.catch(() => undefined).then(() => counter)
}
