/**
 * Orders *forced loads* (loads with `force: true`) and stores their results.
 *
 * A forced load reads the key, and then takes a *ticket*: a fresh version, written to the key `…//ticket:NAME`. That key
 * accepts only newer versions, so a load that starts later gets a higher ticket, whatever the clocks say. The entry
 * itself isn't touched. The result is stored with the ticket as its version, like a `set` made when the load started.
 *
 * The write expects the version that was read. If it finds another, that version's kind says what wrote it, and
 * `verdictOn` decides what to do. A forced load's result therefore proves that the key wasn't written or deleted since
 * that load's read, which is why a load with a higher ticket may replace it.
 */
import type { FillResult, ReadOptions } from '../../../store/cache-store.js'
import { outcomeOf } from '../../../store/outcome.js'
import { DELETION, isGap, isTombstone, MIN_TTL, VERSION_AT } from '../../format/envelope.js'
import type { KeySpace } from '../../format/keys.js'
import { Flag } from '../../format/script-arguments.js'
import {
  compareVersions,
  copyVersion,
  isLoadedOver,
  kindOf,
  newest,
  successorOf,
  type Version,
} from '../../format/version.js'
import type { OperationContext } from '../../per-server/operation-context.js'
import { isStrictMajority } from '../../per-server/quorums.js'
import { buildTombstoneWrite } from '../../per-server/record-writes.js'
import type { RedisLookup } from '../../per-server/redis-lookup.js'
import type { Write } from '../../per-server/write.js'
import { askingAll, readRecord } from '../../replicas/reads/quorum-read.js'
import type { ReplicaSet } from '../../replicas/replica-set.js'
import { replicate } from '../../replicas/writes/quorum-write.js'
import type { RedisContext } from '../context.js'
import { type BegunLoad, isAfterTicket, tagsReadBy, verdictOn } from '../forced-load-verdict.js'
import { readEntry } from '../reads.js'
import { newestSeen } from '../writes/derived-writes.js'
import { buildRecordWrite, overwrite } from '../writes/new-record.js'

type WriteFor = (version: Version, expected: Version) => Write

/** The fraction of a call's remaining time that's spent on conflicts. The rest is reserved for deleting the key. */
const TRYING_FRACTION = 3 / 4
/** The maximum number of conflicts that a result handles. */
const MAX_ROUNDS = 20

/** Starts a forced load. The read must come first, or a write between the two could go unnoticed by a later load. */
export async function readForForcedLoad(
  context: RedisContext,
  space: KeySpace,
  name: string,
  options: ReadOptions,
  call: OperationContext,
): Promise<RedisLookup> {
  const { replicas } = context
  const { clock } = replicas.deps
  // The caller's timeout is meant for a single read, so each further step gets it again.
  const timeout = call.deadline - clock.now()
  const nextStep = (): OperationContext => ({ ...call, deadline: clock.now() + timeout })
  const read = async (step: OperationContext): Promise<RedisLookup> => {
    // An earlier load may have read a write that's still on its way to some replicas. If this load missed that write,
    // it would yield to it, and the earlier load would then replace it.
    const found = await readEntry(context, space, name, options, askingAll(step))
    found.isForced = true
    // Data that can't be reloaded isn't deleted on a suspicion.
    found.mayLackWrite = !call.isOriginal && hasTooFewResponses(replicas, name, found, call)
    return found
  }
  const first = await read(call)
  if (await takeTicket(replicas, { space, name, found: first }, 'change', nextStep())) return first
  // Another load has a higher ticket, and may have read later. If this load passed it with the older read, an
  // invalidation between the reads would reject this load, which would then delete the other's result.
  const second = await read(nextStep())
  // Reading the ticket advances this client's clock past it. Any ticket that's still higher belongs to a load that
  // started after the second read, so there's no need to pass it, and a crowd of loads doesn't keep retrying.
  const key = ticketKeyOf(replicas, space, name)
  await readRecord(replicas, { space, name, key, skipsRepair: true }, askingAll(nextStep()))
  await takeTicket(replicas, { space, name, found: second }, 'copy', nextStep())
  return second
}

function ticketKeyOf(replicas: ReplicaSet, space: KeySpace, name: string): string {
  return space.ticketOf(name, replicas.slotStrategy.kind === 'slotted')
}

/** Whether a completed write may be only on replicas that didn't respond to the read. */
function hasTooFewResponses(
  replicas: ReplicaSet,
  name: string,
  found: RedisLookup,
  { quorums }: OperationContext,
): boolean {
  const responders = replicas.routing.routeOf(name).owners.filter((owner) => found.responseFrom(owner))
  const needed = isStrictMajority(quorums) ? quorums.read : Math.min(quorums.replicationFactor, replicas.all.length)
  return responders.length < needed
}

/**
 * Sets the read's `ticket`, or else its `startError`.
 *
 * @param kind - If there's a higher ticket, a `'change'` sets nothing and returns `false`, but a `'copy'` succeeds.
 */
async function takeTicket(
  replicas: ReplicaSet,
  { space, name, found }: BegunLoad,
  kind: 'change' | 'copy',
  call: OperationContext,
): Promise<boolean> {
  // The ticket must be newer than anything that was read. An unreadable record's version may be far in the future.
  if (found.error === undefined)
    replicas.time.observe(newestSeen(replicas, space, space.keyOf(name), found, tagsReadBy(found)))
  const key = ticketKeyOf(replicas, space, name)
  // The ticket only has to outlast the difference between two clients' clocks. `KEEPS_OLDER` lets a server that's out
  // of memory reject it if there's no entry to refresh, so that it doesn't gain a key with every load.
  const limits = { ttl: MIN_TTL, flags: found.entry === undefined ? Flag.KEEPS_OLDER : 0 }
  const make = (version: Version): Write => ({ ...buildTombstoneWrite(key, version), ...limits })
  const request = { kind, space, name, version: replicas.time.nextVersion(), make }
  try {
    const result = await replicate(replicas, request, call)
    if (result.kind !== 'stored') return false
    found.ticket = result.version
  } catch (error) {
    if (outcomeOf(error) !== 'refused') throw error
    found.startError = error
  }
  return true
}

/**
 * Stores a forced load's result. Unless this returns `'invalidated'`, no value from before the load remains afterward.
 *
 * @param writeFor - Builds the write. By default, the result is a deletion.
 */
export async function storeForced(
  replicas: ReplicaSet,
  load: BegunLoad,
  call: OperationContext,
  writeFor = deletionFor(replicas, load),
): Promise<FillResult> {
  const { space, name, found } = load
  const { clock, random } = replicas.deps
  const giveUpAt = clock.now() + (call.deadline - clock.now()) * TRYING_FRACTION
  let later = found
  for (let round = 0; ; round++) {
    const expected = newest(later.version, found.version)!
    const verdict = verdictOn(replicas, load, later)
    const mustWait = verdict !== 'delete' && round > 0 && hasOddReplica(found, later, verdict)
    if (verdict === 'keep' && !mustWait) {
      found.isSuperseded = kindOf(later.version) === 'refresh'
      return 'changed'
    }
    // One conflict is always handled, however little time is left.
    if (round === MAX_ROUNDS || (round > 1 && clock.now() >= giveUpAt)) break
    if (mustWait) await replicas.timers.pause(Math.min(2 ** round, Math.max(0, giveUpAt - clock.now())))
    else if (verdict === 'replace') {
      const version = successorOf(newest(found.ticket, expected)!, random(), 'refresh')
      const make = (own: Version): Write => {
        const write = writeFor(own, expected)
        // The server handles the most common conflict itself, which saves two round trips and a replica's rollback.
        return own === version ? { ...write, flags: (write.flags ?? 0) | Flag.OVER_REFRESHES } : write
      }
      const kind = await storeInOrder(replicas, load, version, make, call)
      if (kind !== 'changed') return kind
    } else if (kindOf(expected) === 'expiry') {
      // Delete as an ordinary load stores, so that a forced load that began after the `expire` can still replace this.
      const make = (own: Version): Write => deletionFor(replicas, load)(own, expected)
      const kind = await storeInOrder(replicas, load, successorOf(expected, random(), 'fill'), make, call)
      if (kind === 'stored') return 'changed'
    } else break
    // Read repair could spread a result that's about to be rolled back, so it's only for a record that stays.
    const request = { space, name, key: space.keyOf(name), tags: tagsReadBy(found), skipsRepair: verdict !== 'keep' }
    later = await readRecord(replicas, request, askingAll(call))
  }
  await overwrite(replicas, space, name, DELETION, call)
  return 'changed'
}

function deletionFor(replicas: ReplicaSet, { space, name }: BegunLoad): WriteFor {
  return (version, expected) => buildRecordWrite(replicas, space, space.keyOf(name), DELETION, version, { expected })
}

async function storeInOrder(
  replicas: ReplicaSet,
  { space, name }: BegunLoad,
  version: Version,
  make: (version: Version) => Write,
  call: OperationContext,
): Promise<FillResult> {
  const { kind } = await replicate(replicas, { kind: 'fill', space, name, version, make, isOrdered: true }, call)
  // Some replicas may have accepted a rejected write. Send their rollbacks before the key is read again.
  if (kind !== 'stored') for (const replica of replicas.all) replica.flushWrites()
  return kind
}

/**
 * Whether the verdict on the newest record doesn't hold for another replica's. Before `'keep'`, that replica may still
 * serve an old value. Before `'replace'`, it may hold a write, which will roll the newest record back.
 */
function hasOddReplica(found: RedisLookup, later: RedisLookup, verdict: 'replace' | 'keep'): boolean {
  return later.responses.some(({ record }) => {
    if (record === undefined || compareVersions(record, later.version, VERSION_AT) === 0) return false
    const version = copyVersion(record, VERSION_AT)
    const kind = kindOf(version)
    const isLater = (kind === 'refresh' || kind === 'write') && isAfterTicket(found, version)
    if (verdict === 'keep') return !isTombstone(record) && !isLater
    const isWrite = kind !== 'refresh' && !isGap(record) && !isLoadedOver(version, found.version)
    return isWrite && compareVersions(version, found.version) > 0
  })
}
