/** Starts a read of one key's record. */
import type { OperationContext } from '../../per-server/operation-context.js'
import type { RedisLookup } from '../../per-server/redis-lookup.js'
import { QuorumRead } from '../../replication/reads/quorum-read.js'
import type { ServerSet } from '../server-set.js'
import { NO_PROGRESS, type Progress, type ReadJob } from './read-attempt.js'
import type { ReadRequest } from './read-request.js'
import { ServerRead } from './server-read.js'

/**
 * Reads a key from its server, or from its replicas if the cache has several servers.
 *
 * @param finish - Transforms the result, which saves the extra promise of a `.then()`. Must not throw.
 */
export function readRecord(
  servers: ServerSet,
  request: ReadRequest,
  call: OperationContext,
  finish?: (found: RedisLookup) => RedisLookup | Promise<RedisLookup>,
): Promise<RedisLookup> {
  return new Promise((resolve, reject) => {
    startRead(servers, request, call, finish ? (found) => resolve(finish(found)) : resolve, reject)
  })
}

/** Like `readRecord`, for a batch that doesn't need a promise per key. */
export function startRead(
  servers: ServerSet,
  request: ReadRequest,
  call: OperationContext,
  resolve: (found: RedisLookup) => void,
  reject: (error: unknown) => void,
): void {
  startAttempt({ servers, call, resolve, reject, startAttempt }, request, NO_PROGRESS)
}

/**
 * An attempt keeps its class if a server is added meanwhile. That's safe, because the read began before any client
 * could write to the new server.
 */
function startAttempt(job: ReadJob, request: ReadRequest, progress: Progress): void {
  const { all, notes } = job.servers
  const { from } = request
  if (all.length === 1) return new ServerRead(job, request, progress).start(from ?? all[0]!)
  if (from === undefined) return new QuorumRead(job, request, progress).start()
  // A sweep or repair may be the only reader that keeps the notes current.
  notes.refresh()
  new ServerRead(job, request, progress).start(from)
}
