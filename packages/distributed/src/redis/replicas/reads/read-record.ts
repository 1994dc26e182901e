/** Starts a read of one key's record. */
import type { OperationContext } from '../../per-server/operation-context.js'
import type { RedisLookup } from '../../per-server/redis-lookup.js'
import type { ReplicaSet } from '../replica-set.js'
import { NO_PROGRESS, type Progress, QuorumRead, type ReadJob } from './quorum-read.js'
import type { ReadRequest } from './read-request.js'
import { ReplicatedRead } from './replicated-read.js'

/**
 * Reads a key from its replicas.
 *
 * @param finish - Transforms the result, which saves the extra promise of a `.then()`. Must not throw.
 */
export function readRecord(
  replicas: ReplicaSet,
  request: ReadRequest,
  call: OperationContext,
  finish?: (found: RedisLookup) => RedisLookup | Promise<RedisLookup>,
): Promise<RedisLookup> {
  return new Promise((resolve, reject) => {
    startRead(replicas, request, call, finish ? (found) => resolve(finish(found)) : resolve, reject)
  })
}

/** Like `readRecord`, for a batch that doesn't need a promise per key. */
export function startRead(
  replicas: ReplicaSet,
  request: ReadRequest,
  call: OperationContext,
  resolve: (found: RedisLookup) => void,
  reject: (error: unknown) => void,
): void {
  startAttempt({ replicas, call, resolve, reject, startAttempt }, request, NO_PROGRESS)
}

/**
 * An attempt keeps its class if a server is added meanwhile. That's safe, because the read began before any client
 * could write to the new server.
 */
function startAttempt(job: ReadJob, request: ReadRequest, progress: Progress): void {
  const Attempt = job.replicas.all.length === 1 ? QuorumRead : ReplicatedRead
  new Attempt(job, request, progress).start()
}
