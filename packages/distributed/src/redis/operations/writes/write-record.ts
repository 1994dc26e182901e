/** Starts a write of one record or invalidation. */
import { MAX_GRACE } from '../../../store/timeouts.js'
import type { Version } from '../../format/version.js'
import type { OperationContext } from '../../per-server/operation-context.js'
import { QuorumWrite } from '../../replication/writes/quorum-write.js'
import type { ServerSet } from '../server-set.js'
import { type History, NO_HISTORY } from './conflicts.js'
import { ServerWrite } from './server-write.js'
import type { WriteAttempt, WriteJob } from './write-attempt.js'
import type { WriteRequest, WriteResult } from './write-request.js'

export function writeRecord(servers: ServerSet, request: WriteRequest, given: OperationContext): Promise<WriteResult> {
  // A copy's change has already taken effect, so it gets some time even if the call has none left.
  const earliest = request.kind === 'copy' ? servers.deps.clock.now() + MAX_GRACE : given.deadline
  const call = given.deadline < earliest ? { ...given, deadline: earliest } : given
  return new Promise((resolve, reject) =>
    createAttempt({ servers, request, call, resolve, reject, createAttempt }, request.version, NO_HISTORY).start(),
  )
}

function createAttempt(job: WriteJob, version: Version, history: History): WriteAttempt {
  const Attempt = job.servers.all.length === 1 ? ServerWrite : QuorumWrite
  return new Attempt(job, version, history)
}
