/**
 * Forced loads of one key that overlap. Each one that ends replaces the values of those that began before it, and never the value of
 * one that began later.
 *
 * A forced load begins by giving the key a new version, its *start* (`fills.ts`). So the starts put the loads in order without a clock.
 * A load that meets no other one stores its value as any fill does, and never comes here. The others do this:
 *
 * 1. A begins, and B begins.
 * 2. A ends, and its fill is refused because of B's start. The key's version shows that only forced loads have moved it.
 * 3. A writes its start to the key `…//refreshed:NAME`, which takes only newer versions. That would refuse A if B had ended.
 * 4. A stores its value, with a step that looks like one more start. A fill's step would refuse B.
 * 5. B ends, and does the same.
 *
 * A load reads the key before step 3 and expects that version in step 4, so a later value that arrives in between is not replaced.
 * With several replicas, the first one puts the starts and the values in order (`isOrdered`).
 */
import type { FillResult } from '../../store/cache-store.js'
import { NO_TAGS } from '../format/envelope.js'
import type { KeySpace } from '../format/keys.js'
import { Flag } from '../format/plan.js'
import {
  compareVersions,
  isWithinForcedLoads,
  newest,
  successorOf,
  type Version,
  versionAt,
} from '../format/version.js'
import { compareCopies, readRecord } from '../replicas/read.js'
import { deletionOf } from '../replicas/removal.js'
import type { ReplicaSet } from '../replicas/replica-set.js'
import { replicate } from '../replicas/replicate.js'
import type { Call } from '../server/call.js'
import type { Write } from '../server/format.js'
import type { Found } from '../server/found.js'

/** A load, with the read that began it. */
export interface BegunLoad {
  readonly space: KeySpace
  readonly name: string
  readonly found: Found
}

/** What a load has ended with: a value, or the removal of the old one. */
export interface LoadResult {
  /** Its version has to be newer than this one. */
  readonly after: Version
  make(version: Version, expected: Version): Write
}

/** How often a result is sent, if other loads keep beginning or ending just before it arrives. */
const MAX_ATTEMPTS = 20

/**
 * Stores the result of a forced load whose ordinary write was refused, unless a later load has ended or the key has really changed.
 *
 * @param refusedBy - a read of the key after that refusal
 */
export async function storeAmongForcedLoads(
  replicas: ReplicaSet,
  load: BegunLoad,
  result: LoadResult,
  refusedBy: Found,
  call: Call,
): Promise<FillResult> {
  const { space, name } = load
  let later = refusedBy
  for (let attempt = 1; showsOnlyForcedLoads(replicas, load, later); attempt++) {
    if (!(await noteEnd(replicas, load, call))) break
    const expected = later.version
    const derivation = 'forced-load'
    const version = successorOf(newest(result.after, expected)!, replicas.deps.random(), derivation)
    const make = (own: Version): Write => result.make(own, expected)
    const request = { kind: 'fill', space, name, version, make, derivation, isOrdered: true } as const
    const { kind } = await replicate(replicas, request, call)
    if (kind !== 'changed' || attempt === MAX_ATTEMPTS) return kind
    // The replicas that had accepted the result must have dropped it before they are read.
    for (const replica of replicas.all) replica.flushWrites()
    later = await compareCopies(replicas, space, name, call)
  }
  return 'changed'
}

/** Whether a load that is still running could store its result over what a later read has found. Changes nothing. */
export async function mayStillStore(replicas: ReplicaSet, load: BegunLoad, later: Found, call: Call): Promise<boolean> {
  if (!showsOnlyForcedLoads(replicas, load, later)) return false
  const { space, name, found } = load
  const ended = await readRecord(replicas, { space, name, key: space.refreshedOf(name), skipsRepair: true }, call)
  return compareVersions(ended.version, found.version) <= 0
}

/** Whether the load is a forced one, and only other forced loads and renewals have moved the key's version since its start. */
function showsOnlyForcedLoads(replicas: ReplicaSet, { space, name, found }: BegunLoad, later: Found): boolean {
  if (!found.isForced) return false
  // A value that was loaded after an invalidation follows the version of that invalidation, and no longer that of the key.
  const format = replicas.formats.current
  const tags = [...found.tags, ...(found.record?.tags ?? NO_TAGS), ...(later.record?.tags ?? NO_TAGS)]
  const markers = [...format.keysToRead(space, space.keyOf(name)), ...format.tagKeysToRead(space, tags)]
  const invalidations = [...found.copies, ...later.copies]
    .flatMap((copy) => markers.flatMap((key) => copy.marker(key) ?? []))
    .map(({ invalidated, writer }) => versionAt(invalidated, writer))
    .filter((version) => compareVersions(version, found.version) > 0)
  return [found.version, ...invalidations].some((origin) => isWithinForcedLoads(later.version, origin))
}

/** Tells the loads that began earlier that this one has ended. Returns `false` if one that began later has done so already. */
async function noteEnd(replicas: ReplicaSet, { space, name, found }: BegunLoad, call: Call): Promise<boolean> {
  const { version } = found
  const make = (): Write => ({
    ...deletionOf(replicas, space.refreshedOf(name), version, version),
    flags: Flag.KEEPS_OLDER,
  })
  const { kind } = await replicate(replicas, { kind: 'change', space, name, version, make }, call)
  return kind === 'stored'
}
