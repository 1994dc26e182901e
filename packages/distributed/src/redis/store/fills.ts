/** Stores loaded values, unless their key has changed since the read before the load. */

import type { FillResult, ReadOptions, StoredEntry } from '../../store/cache-store.js'
import { outcomeOf } from '../../store/outcome.js'
import { NO_TAGS } from '../format/envelope.js'
import type { KeySpace } from '../format/keys.js'
import { INVALIDATION_TTL } from '../format/marker.js'
import { Flag, NO_MARKERS } from '../format/plan.js'
import { newest, successorOf, type Version } from '../format/version.js'
import { afterMissedChanges, afterUnseenValues } from '../replicas/reads/doubt.js'
import { compareCopies } from '../replicas/reads/read.js'
import { deletionOf, gapOf } from '../replicas/removal.js'
import { compareInBackground } from '../replicas/repair/missed-news.js'
import type { ReplicaSet } from '../replicas/replica-set.js'
import { replicate, type WriteResult } from '../replicas/writes/replicate.js'
import type { Call } from '../server/call.js'
import { Fence } from '../server/fence.js'
import type { Write } from '../server/format.js'
import type { RedisLookup } from '../server/found.js'
import type { RedisContext } from './context.js'
import { MAX_RENEWALS_PASSED, newestSeen, rewrite } from './derived-writes.js'
import { writeOf } from './new-record.js'
import { removeAmongForcedLoads, storeAmongForcedLoads } from './overlapping-loads.js'
import { readEntry } from './reads.js'
import { mayHaveMissedWrite } from './slow-loads.js'

/**
 * Stores a loaded value, unless the key has changed since the read `found`.
 *
 * @param isOriginal - true in an `originals` namespace, where a server that's out of memory keeps the previous value
 *   even after a forced load
 */
export async function fill(
  context: RedisContext,
  space: KeySpace,
  name: string,
  entry: StoredEntry,
  found: RedisLookup,
  call: Call,
  isOriginal = false,
): Promise<FillResult> {
  const { replicas, slowLoads } = context
  if (found.startError !== undefined) throw found.startError
  if (replicas.time.isInDoubt) await replicas.readiness.wait(call)
  // The result to return if a concurrent change can't be ruled out. A forced load needs `'invalidated'`, which makes it
  // remove the previous value. With `'changed'`, it would assume that value is already gone.
  const inDoubt = found.isForced ? 'invalidated' : 'changed'
  if (replicas.time.wasSuspendedSince(found.at)) return 'invalidated'
  const now = replicas.time.now()
  // After `INVALIDATION_TTL`, servers may have forgotten deletions made since the read. After a format switch,
  // deletions are recorded in keys that the read didn't fetch.
  if (now - found.at >= INVALIDATION_TTL || replicas.formats.hasChangedSince(found.at)) return inDoubt
  if (mayHaveMissedWrite(found, now) && !(await slowLoads.check({ space, name, found }, call))) return inDoubt

  const key = space.keyOf(name)
  const watched = found.entry?.tags.filter((tag) => !entry.tags.includes(tag)) ?? NO_TAGS
  const fence = new Fence(found, space, name, replicas.known, call.deadline)
  const seen = newestSeen(replicas, space, key, found, [...entry.tags, ...watched])
  let base = seen
  if (found.isForced) base = newest(seen, afterUnseenValues(replicas, name, found.at))!
  else if (!found.isLive) base = newest(seen, afterMissedChanges(replicas, found.at))!
  // Only a forced load makes the previous value obsolete. If a server is out of memory and rejects an ordinary load, it
  // keeps serving that value.
  const flags = found.isForced && !isOriginal ? undefined : Flag.KEEPS_OLDER
  const writeFor = (version: Version, expected: Version): Write =>
    writeOf(replicas, space, key, entry, version, { expected, fence, flags }, watched)
  for (let expected = found.version, passed = 0; ; passed++) {
    const over = expected
    const make = (version: Version): Write => writeFor(version, over)
    const version = successorOf(newest(base, expected)!, replicas.deps.random(), 'fill')
    const { kind } = await replicate(
      replicas,
      { kind: 'fill', space, name, version, make, isNew: !found.isLive, isOrdered: found.isForced },
      call,
    )
    if (kind !== 'changed') return kind

    // Flush the rollbacks, so that replicas that accepted the value drop it before they're read again.
    for (const replica of replicas.all) replica.flushWrites()
    if (!found.isForced && (found.entry === undefined || passed === MAX_RENEWALS_PASSED)) {
      // A replica that was not read may have something newer.
      if (replicas.deps.quorums.copies > 1) compareInBackground(replicas, space, name)
      return kind
    }
    const later = await compareCopies(replicas, space, name, call)
    if (!later.isRenewalOf(found) || passed === MAX_RENEWALS_PASSED) {
      if (!found.isForced) return kind
      const load = { space, name, found }
      const result = await storeAmongForcedLoads(replicas, load, { after: seen, make: writeFor }, later, call)
      // Earlier forced loads are now waiting for this one's result, so remove the previous value here. If the caller
      // did it, the removal could be queued behind one of those loads.
      if (result === 'invalidated') await removeAmongForcedLoads(replicas, load, call)
      return result
    }
    expected = later.version
  }
}

/**
 * Starts a forced load by reading the key and giving it a new version. Loads that started earlier expect an older
 * version, so their results will be rejected. Earlier forced loads are the exception: see `overlapping-loads.ts`.
 */
export async function readForForcedLoad(
  context: RedisContext,
  space: KeySpace,
  name: string,
  options: ReadOptions,
  call: Call,
): Promise<RedisLookup> {
  const { replicas } = context
  const { clock } = replicas.deps
  // The caller's timeout is meant for a single read, so each read or write below gets the full timeout.
  const timeout = call.deadline - clock.now()
  const nextStep = (): Call => ({ ...call, deadline: clock.now() + timeout })
  let found = await readEntry(context, space, name, options, call)
  // Leave an unreadable record in place until the load produces a replacement.
  for (let passed = 0; found.error === undefined && passed < MAX_RENEWALS_PASSED; passed++) {
    const result = await supersede(replicas, space, name, found, nextStep()).catch((error: unknown) => {
      if (outcomeOf(error) !== 'refused') throw error
      found.startError = error
    })
    if (result?.kind === 'stored') found.version = result.version
    if (result?.kind !== 'changed') break
    const earlier = found
    found = await readEntry(context, space, name, options, nextStep())
    // Another write has already advanced the version, which blocks earlier loads just as well.
    if (found.showsWriteSince(earlier)) break
  }
  found.isForced = true
  return found
}

function supersede(
  replicas: ReplicaSet,
  space: KeySpace,
  name: string,
  found: RedisLookup,
  call: Call,
): Promise<WriteResult> {
  const { entry, state, version: expected } = found
  const version = successorOf(expected, replicas.deps.random(), 'forced-load')
  // The new version keeps the record's timestamp, marker stamps, and TTL, so invalidations apply to it as before.
  if (entry !== undefined)
    return rewrite(replicas, space, name, found, { entry, version, markers: NO_MARKERS, isOrdered: true }, call)
  const key = space.keyOf(name)
  const tombstoneOf = state === 'deleted' ? deletionOf : gapOf
  // `KEEPS_OLDER` lets a server that's out of memory reject the tombstone, so that it doesn't grow with every load.
  const make = (): Write => ({ ...tombstoneOf(replicas, key, version, expected), flags: Flag.KEEPS_OLDER })
  return replicate(replicas, { kind: 'change', space, name, version, make, isOrdered: true }, call)
}
