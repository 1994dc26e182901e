/**
 * With three or more replicas, the *commit lock* lets a conditional write succeed without the key's first replica. It's
 * acquired on a majority of the replicas. Any two majorities overlap, so clients that reach different replicas can't both
 * hold it. Each locked replica also verifies that the keys that were read haven't changed.
 *
 * A commit locks its hash tag. `add` and `take` lock only their key, so that they don't wait for its neighbors. Each kind
 * checks that the other's lock is free.
 */

import { type CacheError, CacheQuorumError } from '@mtaio/exceptions'
import { markRefused } from '../../../store/outcome.js'
import { Opcode } from '../../format/script-arguments.js'
import { NO_VERSION } from '../../format/version.js'
import { pauseBeforeRetry, tryServersInOrder } from '../../operations/retry.js'
import type { ServerSet } from '../../operations/server-set.js'
import { applyAtomically, type Conflicts } from '../../operations/writes/conditional-write.js'
import type { OperationContext } from '../../per-server/operation-context.js'
import { majorityOf } from '../../per-server/quorums.js'
import { buildHardDelete, buildTombstoneWrite } from '../../per-server/record-writes.js'
import { preferUp, type Server } from '../../per-server/server.js'
import type { Write } from '../../per-server/write.js'

export interface LockRequest {
  /** The key or hash tag that selects the replicas. */
  readonly place: string
  /** One of the Redis keys that the lock protects. */
  readonly key: string
  /** The lock's Redis key. */
  readonly lock: string
  /** Other locks that cover the same entries, and must be free. */
  readonly rivals: readonly string[]
  /** The version checks for the keys that were read. */
  readonly checks: readonly Write[]
}

/**
 * Whether a write can do without some replica by taking the lock. It can't if a majority means all replicas, or if the
 * lock and the keys are in different slots.
 */
export function canLockMajority(
  { slotStrategy }: ServerSet,
  { key, lock, rivals }: LockRequest,
  { quorums: { replicationFactor } }: OperationContext,
): boolean {
  return majorityOf(replicationFactor) < replicationFactor && slotStrategy.groupsOf([key, lock, ...rivals]).length === 1
}

/** How long a commit lock outlives its operation's deadline if the client dies, in ms. */
const LOCK_MARGIN = 1000
/** The maximum delay before retrying a lock that another client holds, in ms. */
const LOCK_PAUSE = 10

/**
 * Runs a conditional write while excluding others that cover the same entries.
 *
 * @param run - Receives the replicas that may coordinate the commit, and how many replicas were skipped to lock a
 *   majority.
 * @returns The result of `run`, or the conflicts found by `checks`.
 * @throws CacheQuorumError if too few replicas are reachable.
 */
export async function runExclusively<R>(
  servers: ServerSet,
  request: LockRequest,
  call: OperationContext,
  run: (coordinators: readonly Server[], skippedReplicas: number) => Promise<R>,
): Promise<R | Conflicts> {
  const { place, lock, rivals, checks } = request
  const { replicationFactor } = call.quorums
  const { owners } = servers.routing.routeOf(place)
  const majority = majorityOf(replicationFactor)
  if (owners.length === 1 && !owners[0]!.isUp) {
    await awaitAnswer(servers, owners, call)
    return run(owners, 0)
  }
  if (!canLockMajority(servers, request, call) && owners.every(({ isUp }) => isUp)) return run(owners.slice(0, 1), 0)
  let slowestRoundTrip = 0
  for (let retries = 0; ; retries++) {
    // Use a new version for each attempt, so that a late release of the previous one's lock can't remove this one.
    const version = servers.time.nextVersion()
    const left = call.deadline - servers.deps.clock.now()
    // Expecting `NO_VERSION` ensures that another client's lock is never overwritten, whatever its version.
    const writes = [
      ...checks,
      ...rivals.map((rival) => ({
        ...buildTombstoneWrite(rival, version, NO_VERSION),
        action: Opcode.check,
      })),
      { ...buildTombstoneWrite(lock, version, NO_VERSION), ttl: Math.ceil(left) + LOCK_MARGIN },
    ]
    const asked: Server[] = []
    const locked: Server[] = []
    const errors = new Map<string, CacheError>()
    let conflicts: Conflicts
    try {
      // All clients lock replicas in the same order, so that one of them gets a majority. Servers that appear to be
      // down come last.
      for (const replica of preferUp(owners)) {
        asked.push(replica)
        const askedAt = servers.deps.clock.now()
        const { error, conflicts: found } = await applyAtomically(replica, writes, call)
        if (error !== undefined) {
          errors.set(replica.id, error)
          continue
        }
        slowestRoundTrip = Math.max(slowestRoundTrip, servers.deps.clock.now() - askedAt)
        conflicts = found
        if (conflicts !== undefined) break
        locked.push(replica)
        if (locked.length < majority) continue
        // With two replicas, clients that see both as up skip the lock and commit on the first. This client must commit
        // there too, so that conflicts are detected.
        if (majority === replicationFactor) return await run(owners.slice(0, 1), 0)
        // Skipping replicas raises the commit's version. If it then reached only replicas that commits don't normally
        // lock, it would go unnoticed and replace a later commit.
        const coordinators = locked.filter((each) => owners.indexOf(each) < majority)
        const lastPosition = Math.max(...locked.map((each) => owners.indexOf(each)))
        return await run(coordinators, lastPosition + 1 - majority)
      }
    } finally {
      // Release the lock even on replicas whose response was lost or is still in flight. This never removes another
      // client's lock.
      for (const replica of asked) void replica.storeOrQueue(() => buildHardDelete(lock, version, NO_VERSION))
    }
    if (conflicts === undefined) {
      const pause = pauseBeforeRetry(servers, errors, call, retries, true)
      if (pause !== undefined) {
        await pause
        continue
      }
      const text = `a transaction needs ${majority} of the ${replicationFactor} replicas of its keys, and ${locked.length} can be reached: nothing was applied`
      throw markRefused(new CacheQuorumError(text, { required: majority, acknowledged: locked.length, causes: errors }))
    }
    const isChanged = conflicts.slice(0, checks.length).some(({ kind }) => kind !== 'done')
    // Stop waiting while there's still time to lock, write, and replicate. An attempt that times out would report an
    // outage or an unknown outcome instead of a conflict.
    const needed = 2 * LOCK_PAUSE + (majority + 2) * slowestRoundTrip
    if (isChanged || call.deadline - servers.deps.clock.now() <= needed) return conflicts
    await servers.timers.pause(LOCK_PAUSE * servers.deps.random())
  }
}

/**
 * Waits for a server that's marked as down to respond, up to the usual limit for an operation. A commit sent now could
 * go unanswered, and the client would then have to delete the transaction's keys to be safe.
 */
async function awaitAnswer(servers: ServerSet, owners: readonly Server[], call: OperationContext): Promise<void> {
  const ping = async (replica: Server): Promise<CacheError | undefined> =>
    (await replica.untilDown((onSlow) => replica.request(['PING'], { deadline: call.deadline }, onSlow))).error
  try {
    await tryServersInOrder(servers, owners, call, ping)
  } catch (error) {
    throw markRefused(error as CacheError)
  }
}
