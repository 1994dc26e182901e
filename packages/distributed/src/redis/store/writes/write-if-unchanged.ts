/** Lets one replica decide a single key's conditional write, and then copies the record to the others. */

import { DELETION } from '../../format/envelope.js'
import type { KeySpace } from '../../format/keys.js'
import { Opcode } from '../../format/script-arguments.js'
import type { OperationContext } from '../../per-server/operation-context.js'
import type { Write, WriteOutcome } from '../../per-server/write.js'
import { placementKey } from '../../replicas/placement.js'
import type { ReplicaSet } from '../../replicas/replica-set.js'
import { canLockMajority, type LockRequest, runExclusively } from '../../replicas/writes/commit-lock.js'
import { applyOnCoordinator, type Conflicts } from '../../replicas/writes/conditional-write.js'
import { explainFailure, needsOneWinner } from '../../replicas/writes/one-winner.js'
import { buildRecordWrite, replicateFromCoordinator, replicateToMajority } from './new-record.js'

interface EntryWrite extends Write {
  readonly name: string
  /** Whether the write stores or removes a number. Increments don't take the commit lock, so it needs the first replica. */
  readonly isCounter: boolean
}

/** Returns the conflict, or `undefined` if the write was applied. Its kind is `'done'` if the commit lock stayed busy. */
export async function writeIfUnchanged(
  replicas: ReplicaSet,
  space: KeySpace,
  write: EntryWrite,
  call: OperationContext,
): Promise<WriteOutcome | undefined> {
  if (!needsOneWinner(replicas, call)) return (await writeWithoutLock(replicas, space, write, call))?.[0]
  const lock = lockFor(replicas, space, write)
  const writing = canLockMajority(replicas, lock, call)
    ? writeWithLock(replicas, space, write, lock, call)
    : writeWithoutLock(replicas, space, write, call)
  try {
    return (await writing)?.[0]
  } catch (error) {
    throw explainFailure(replicas, write.name, error)
  }
}

async function writeWithoutLock(
  replicas: ReplicaSet,
  space: KeySpace,
  write: EntryWrite,
  call: OperationContext,
): Promise<Conflicts> {
  const conflicts = await applyOnCoordinator(replicas, { place: write.name, writes: [write] }, call)
  if (conflicts === undefined) await replicateFromCoordinator(replicas, space, write.name, write, call)
  return conflicts
}

function writeWithLock(
  replicas: ReplicaSet,
  space: KeySpace,
  write: EntryWrite,
  lock: LockRequest,
  call: OperationContext,
): Promise<Conflicts> {
  const request = { place: write.name, writes: [write] }
  return runExclusively(replicas, lock, call, async (coordinators) => {
    const conflicts = write.isCounter
      ? await applyOnCoordinator(replicas, request, call)
      : await applyOnCoordinator(replicas, { ...request, coordinators }, { ...call, isExclusive: false })
    if (conflicts === undefined) await replicateToMajority(replicas, space, [write], call)
    return conflicts
  })
}

function lockFor(replicas: ReplicaSet, space: KeySpace, { name, key, expected }: EntryWrite): LockRequest {
  const hashTag = placementKey(name)
  const check = buildRecordWrite(replicas, space, key, DELETION, expected!, { expected })
  return {
    place: name,
    key,
    lock: space.commitOf(name),
    rivals: hashTag === name ? [] : [space.commitOf(hashTag)],
    checks: [{ ...check, action: Opcode.check }],
  }
}
