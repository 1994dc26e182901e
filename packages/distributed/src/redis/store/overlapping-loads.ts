/**
 * Orders overlapping forced loads of one key. A load's result replaces those of loads that started earlier, but never
 * that of a load that started later.
 *
 * A forced load begins by giving the key a new version, its *start* (`fills.ts`), which orders the loads without a
 * clock. A load that doesn't overlap another stores its value normally and never gets here. Overlapping loads work as
 * follows:
 *
 * 1. A starts, and then B starts.
 * 2. A finishes, and its write is rejected because of B's start. The key's version shows that only forced loads have
 *    advanced it.
 * 3. A writes its start to the key `…//refreshed:NAME`, which accepts only newer versions. This would fail if B had
 *    finished.
 * 4. A stores its value with a version that looks like another start. An ordinary load's version would block B.
 * 5. A writes its start to the key `…//replaced:NAME` in the same way.
 * 6. B finishes and does the same.
 *
 * A load reads the key before step 3 and expects that version in step 4, so it can't overwrite a later value that
 * arrives in between. With multiple replicas, the first one orders the starts and the values (`isOrdered`).
 *
 * A load never returns while the key holds a value from before its start. If it's rejected in step 3, it therefore
 * waits for a later load to complete step 5. If that takes too long, for example because the other process has died, it
 * deletes the stale value.
 */
import type { FillResult } from '../../store/cache-store.js'
import { DELETION, NO_TAGS, VERSION_AT } from '../format/envelope.js'
import type { KeySpace } from '../format/keys.js'
import { Flag } from '../format/plan.js'
import {
  compareVersions,
  copyVersion,
  isWithinForcedLoads,
  mayBeRenewedFrom,
  newest,
  successorOf,
  type Version,
  versionAt,
} from '../format/version.js'
import { compareCopies, readRecord } from '../replicas/reads/read.js'
import { deletionOf } from '../replicas/removal.js'
import type { ReplicaSet } from '../replicas/replica-set.js'
import { replicate } from '../replicas/writes/replicate.js'
import type { Call } from '../server/call.js'
import type { Write } from '../server/format.js'
import type { RedisLookup } from '../server/found.js'
import { overwrite, writeOf } from './new-record.js'

/** A load, with the read that began it. */
export interface BegunLoad {
  readonly space: KeySpace
  readonly name: string
  readonly found: RedisLookup
}

/** The write that a finished load needs to make: either its value or a deletion of the previous one. */
export interface LoadResult {
  /** The result must be stored with a version newer than this. */
  readonly after: Version
  make(version: Version, expected: Version): Write
}

/** The maximum number of attempts to store a result while other forced loads keep changing the key's version. */
const MAX_ATTEMPTS = 20
/**
 * The fraction of a call's remaining time that's spent retrying and waiting. The rest is reserved for deleting the
 * stale value.
 */
const TRYING_FRACTION = 3 / 4
/**
 * The polling delays while waiting for a later load to store its result, in ms. They add up to one second, after which
 * that load's process is presumed dead.
 */
const PAUSES = [1, 2, 4, 8, 15, 20, 50, 50, 50, 100, 100, 200, 200, 200]

/**
 * Stores the result of a forced load whose first write was rejected, unless a later load has finished or another
 * operation has changed the key. Afterward, the key holds no value from before the load, unless the result is
 * `'invalidated'`.
 *
 * @param refusedBy - a read of the key made after the rejection
 */
export async function storeAmongForcedLoads(
  replicas: ReplicaSet,
  load: BegunLoad,
  result: LoadResult,
  refusedBy: RedisLookup,
  call: Call,
): Promise<FillResult> {
  const { space, name } = load
  const { clock } = replicas.deps
  const giveUpAt = clock.now() + (call.deadline - clock.now()) * TRYING_FRACTION
  let later = refusedBy
  let hasGivenWay = false
  for (let attempts = 0, pauses = 0; ; later = await compareCopies(replicas, space, name, call)) {
    const isOpen = showsOnlyForcedLoads(replicas, load, later)
    if (!isOpen && mayBeOld(load, later)) break
    if (isOpen && !hasGivenWay) {
      if (attempts === MAX_ATTEMPTS || (attempts++ > 0 && clock.now() >= giveUpAt)) break
      hasGivenWay = !(await note(replicas, load, space.refreshedOf(name), call))
      if (!hasGivenWay) {
        const kind = await storeOver(replicas, load, result, later, call)
        if (kind !== 'changed') return kind
        continue
      }
    }
    const isGone = isOpen ? await isReplaced(replicas, load, call) : !hasLaggingOwner(replicas, load, later)
    if (isGone) return 'changed'
    const timeLeft = giveUpAt - clock.now()
    if (pauses === PAUSES.length || timeLeft <= 0) break
    await replicas.timers.pause(Math.min(PAUSES[pauses++]!, timeLeft))
  }
  await deleteOldValue(replicas, load, later, call)
  return 'changed'
}

/**
 * Deletes the previous value for a forced load that has nothing to store and whose first write was rejected. Returns
 * whether the deletion was applied.
 */
export async function removeAmongForcedLoads(replicas: ReplicaSet, load: BegunLoad, call: Call): Promise<boolean> {
  const later = await compareCopies(replicas, load.space, load.name, call)
  return (await storeAmongForcedLoads(replicas, load, removalBy(replicas, load), later, call)) === 'stored'
}

function removalBy(replicas: ReplicaSet, { space, name, found }: BegunLoad): LoadResult {
  const make = (version: Version, expected: Version): Write =>
    writeOf(replicas, space, space.keyOf(name), DELETION, version, { expected })
  return { after: found.version, make }
}

/**
 * Stores a load's result if the key hasn't changed since the read `later`, and signals that to waiting loads (steps 4
 * and 5 in the file header).
 */
async function storeOver(
  replicas: ReplicaSet,
  load: BegunLoad,
  result: LoadResult,
  later: RedisLookup,
  call: Call,
): Promise<FillResult> {
  const { space, name } = load
  const expected = later.version
  const derivation = 'forced-load'
  const version = successorOf(newest(result.after, expected)!, replicas.deps.random(), derivation)
  const make = (own: Version): Write => result.make(own, expected)
  const request = { kind: 'fill', space, name, version, make, derivation, isOrdered: true } as const
  const { kind } = await replicate(replicas, request, call)
  // Ignore a failure to update the `replaced` key, because the result is already stored. At worst, a waiting load
  // deletes it.
  if (kind === 'stored') await note(replicas, load, space.replacedOf(name), call).catch(() => false)
  // Flush the rollbacks, so that replicas that accepted the result drop it before they're read again.
  else for (const replica of replicas.all) replica.flushWrites()
  return kind
}

/** Deletes the key as a last resort, when a forced load can't confirm that the stale value is gone. */
async function deleteOldValue(replicas: ReplicaSet, load: BegunLoad, later: RedisLookup, call: Call): Promise<void> {
  // Try a forced-load version first, so that the deletion doesn't stop later loads from storing their results.
  if (showsOnlyForcedLoads(replicas, load, later)) {
    if ((await storeOver(replicas, load, removalBy(replicas, load), later, call)) === 'stored') return
  }
  await overwrite(replicas, load.space, load.name, DELETION, call)
}

/** Whether a load that began no earlier than this one has stored its result. */
async function isReplaced(replicas: ReplicaSet, { space, name, found }: BegunLoad, call: Call): Promise<boolean> {
  const stored = await readRecord(replicas, { space, name, key: space.replacedOf(name), skipsRepair: true }, call)
  return compareVersions(stored.version, found.version) >= 0
}

/** Whether the value that a read found could predate the load, judging by its version. */
function mayBeOld({ found }: BegunLoad, { entry, version }: RedisLookup): boolean {
  return entry !== undefined && mayBeUnchanged(version, found.version)
}

/**
 * Whether one of the key's replicas still lacks the change that the read `later` found. If so, that read has already
 * started repairing it.
 */
function hasLaggingOwner(replicas: ReplicaSet, { name, found }: BegunLoad, later: RedisLookup): boolean {
  return replicas.routing.routeOf(name).owners.some((owner) => {
    const record = later.copyOn(owner)?.record
    if (record === undefined || compareVersions(record, later.version, VERSION_AT) >= 0) return false
    return mayBeUnchanged(copyVersion(record, VERSION_AT), found.version)
  })
}

function mayBeUnchanged(version: Version, start: Version): boolean {
  return compareVersions(version, start) <= 0 || isWithinForcedLoads(version, start) || mayBeRenewedFrom(version, start)
}

/**
 * Whether an in-flight forced load could still overwrite the record that a later read found. This doesn't write
 * anything.
 */
export async function mayStillStore(
  replicas: ReplicaSet,
  load: BegunLoad,
  later: RedisLookup,
  call: Call,
): Promise<boolean> {
  if (!showsOnlyForcedLoads(replicas, load, later)) return false
  const { space, name, found } = load
  const ended = await readRecord(replicas, { space, name, key: space.refreshedOf(name), skipsRepair: true }, call)
  return compareVersions(ended.version, found.version) <= 0
}

/** Whether the load is a forced one, and only other forced loads and renewals have moved the key's version since its start. */
function showsOnlyForcedLoads(replicas: ReplicaSet, { space, name, found }: BegunLoad, later: RedisLookup): boolean {
  if (!found.isForced) return false
  if (later.isRenewalOf(found)) return true
  // A value loaded after an invalidation derives its version from the invalidation instead of the key, so check those
  // versions too.
  const format = replicas.formats.current
  const tags = [...found.tags, ...(found.record?.tags ?? NO_TAGS), ...(later.record?.tags ?? NO_TAGS)]
  const markers = [...format.keysToRead(space, space.keyOf(name)), ...format.tagKeysToRead(space, tags)]
  const invalidations = [...found.copies, ...later.copies]
    .flatMap((copy) => markers.flatMap((key) => copy.marker(key) ?? []))
    .map(({ invalidated, writer }) => versionAt(invalidated, writer))
    .filter((version) => compareVersions(version, found.version) > 0)
  return [found.version, ...invalidations].some((origin) => isWithinForcedLoads(later.version, origin))
}

/**
 * Writes the load's start version to `key`, where earlier loads can see it. Returns `false` if a load that started
 * later has already done so.
 */
async function note(
  replicas: ReplicaSet,
  { space, name, found }: BegunLoad,
  key: string,
  call: Call,
): Promise<boolean> {
  const { version } = found
  const make = (): Write => ({
    ...deletionOf(replicas, key, version, version),
    flags: Flag.KEEPS_OLDER,
  })
  const { kind } = await replicate(replicas, { kind: 'change', space, name, version, make }, call)
  return kind === 'stored'
}
