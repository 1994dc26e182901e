/** Lets one server decide a single key's conditional write, and then copies the record to any other replicas. */

import type { KeySpace } from '../../format/keys.js'
import { Flag } from '../../format/script-arguments.js'
import { isWithinRenewals } from '../../format/version.js'
import type { OperationContext } from '../../per-server/operation-context.js'
import { buildCheck } from '../../per-server/record-writes.js'
import type { Write, WriteOutcome } from '../../per-server/write.js'
import { canLockMajority, type LockRequest, runExclusively } from '../../replication/writes/commit-lock.js'
import { replicateFromCoordinator, replicateToMajority } from '../../replication/writes/copies.js'
import { confirmMiss, explainFailure, needsOneWinner } from '../../replication/writes/one-winner.js'
import type { CompareAndSetRequest } from '../../servers/requests.js'
import { placementKey } from '../placement.js'
import { readAllReplicas } from '../reads/all-replicas.js'
import type { ServerSet } from '../server-set.js'
import { applyOnCoordinator, type Conflicts } from '../writes/conditional-write.js'
import { isStillLive, MAX_RENEWALS_PASSED } from './false-conflicts.js'

interface EntryWrite extends Write {
  readonly name: string
  /** Whether the write stores or removes a number. Increments don't take the commit lock, so it needs the first replica. */
  readonly isCounter: boolean
}

export async function compareAndSet(
  servers: ServerSet,
  { space, name, found, isCounter, ignoresRenewals, make }: CompareAndSetRequest,
  call: OperationContext,
): Promise<boolean> {
  if (needsOneWinner(servers, call)) confirmMiss(servers, name, found)
  let expected = found.version
  let mayLackRecord = false
  for (let passed = 0; ; passed++) {
    const write = { ...make(expected), name, isCounter }
    if (mayLackRecord) write.flags = (write.flags ?? 0) & ~Flag.NEEDS_RECORD
    const conflict = await writeIfUnchanged(servers, space, write, call)
    if (conflict === undefined) return true
    if ('version' in conflict) servers.time.observe(conflict.version)
    if (conflict.kind !== 'newer' && conflict.kind !== 'missing') return false
    const isRenewed = conflict.kind === 'newer' && isWithinRenewals(conflict.version, found.version)
    const mayPass = ignoresRenewals && passed < MAX_RENEWALS_PASSED && isRenewed
    if (!mayPass && servers.all.length === 1) return false
    // The replica that rejected the write may have another record than the one that was read. `readAllReplicas` brings
    // the replicas in line.
    const later = await readAllReplicas(servers, space, name, call)
    if (mayPass && later.isRenewalOf(found)) expected = later.version
    else if (conflict.kind === 'missing' && isStillLive(servers, later, expected)) mayLackRecord = true
    else return false
  }
}

/** Returns the conflict, or `undefined` if the write was applied. Its kind is `'done'` if the commit lock stayed busy. */
async function writeIfUnchanged(
  servers: ServerSet,
  space: KeySpace,
  write: EntryWrite,
  call: OperationContext,
): Promise<WriteOutcome | undefined> {
  if (!needsOneWinner(servers, call)) return (await writeWithoutLock(servers, space, write, call))?.[0]
  const lock = lockFor(space, write)
  const writing = canLockMajority(servers, lock, call)
    ? writeWithLock(servers, space, write, lock, call)
    : writeWithoutLock(servers, space, write, call)
  try {
    return (await writing)?.[0]
  } catch (error) {
    throw explainFailure(servers, write.name, error)
  }
}

async function writeWithoutLock(
  servers: ServerSet,
  space: KeySpace,
  write: EntryWrite,
  call: OperationContext,
): Promise<Conflicts> {
  const conflicts = await applyOnCoordinator(servers, { place: write.name, writes: [write] }, call)
  if (conflicts === undefined) await replicateFromCoordinator(servers, space, write.name, write, call)
  return conflicts
}

function writeWithLock(
  servers: ServerSet,
  space: KeySpace,
  write: EntryWrite,
  lock: LockRequest,
  call: OperationContext,
): Promise<Conflicts> {
  const request = { place: write.name, writes: [write] }
  return runExclusively(servers, lock, call, async (coordinators) => {
    const conflicts = write.isCounter
      ? await applyOnCoordinator(servers, request, call)
      : await applyOnCoordinator(servers, { ...request, coordinators }, { ...call, isExclusive: false })
    if (conflicts === undefined) await replicateToMajority(servers, space, [write], call)
    return conflicts
  })
}

function lockFor(space: KeySpace, { name, key, expected }: EntryWrite): LockRequest {
  const hashTag = placementKey(name)
  return {
    place: name,
    key,
    lock: space.commitOf(name),
    rivals: hashTag === name ? [] : [space.commitOf(hashTag)],
    checks: [buildCheck(space, key, expected!, expected)],
  }
}
