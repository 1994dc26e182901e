/**
 * The commit of a transaction. One replica checks what was read and writes everything in one step, or nothing. So all keys of a
 * transaction must be on the same nodes, which a hash tag in their names ensures.
 */
import { CacheTransactionError } from '@mtaio/exceptions'
import type { StoredEntry } from '../../store/cache-store.js'
import { DELETION } from '../format/envelope.js'
import type { KeySpace } from '../format/keys.js'
import { Action, NO_MARKERS } from '../format/plan.js'
import { versionAt } from '../format/version.js'
import { type Conflicts, decide, runExclusively } from '../replicas/decision.js'
import { placementKey } from '../replicas/placement.js'
import type { Call, ReplicaSet } from '../replicas/replica-set.js'
import { Fence } from '../server/fence.js'
import type { Write } from '../server/format.js'
import type { Found } from '../server/found.js'
import { majorityOf } from '../server/quorums.js'
import type { Replica } from '../server/replica.js'
import type { RedisContext } from './context.js'
import { readEntry } from './reads.js'
import { spreadDecided, writeOf } from './writes.js'

/** A step of the commit, and the name of the entry that it is for. */
type NamedWrite = Write & { readonly name: string }

/** While a server runs a commit, other clients wait. */
const MAX_WRITES = 1024
/** Without a conflict with what was read, a commit is tried again with newer versions so often. */
const MAX_VERSIONS = 5

/** @returns `undefined` if it was applied, else the keys that have changed */
export async function commit(
  context: RedisContext,
  space: KeySpace,
  reads: ReadonlyMap<string, Found>,
  writes: ReadonlyMap<string, StoredEntry | undefined>,
  call: Call,
): Promise<readonly string[] | undefined> {
  const { set, tagHints } = context
  const place = placeOf(reads, writes)
  // The invalidations since these reads may be in keys that the format of today does not check.
  const outdated = [...reads].filter(([, found]) => found.isLive && set.formats.hasChangedSince(found.at))
  if (outdated.length > 0) return outdated.map(([name]) => name)
  if (set.replicas.length > 1) await observeUnread(context, space, reads, writes, call)
  const checkOf = ([name, found]: [string, Found], isWritten: boolean): NamedWrite => {
    const key = space.keyOf(name)
    const write = writeOf(set, space, key, DELETION, found.version, {})
    const check = { ...write, name, action: Action.check, expected: isWritten ? undefined : found.version }
    if (!found.isLive) return { ...check, markers: NO_MARKERS }
    const markers = set.formats.current.markersForWrite(space, key, found.entry!.tags)
    return { ...check, markers, fence: new Fence(found, space, name, set.known, call.deadline) }
  }
  const run = async (replicas: readonly Replica[]): Promise<{ changed: readonly string[] | undefined }> => {
    for (let attempt = 1; ; attempt++) {
      const version = set.time.nextVersion()
      // The write of a key checks its version itself, and knows its own where it is sent twice.
      const checks = [...reads].map((read) => checkOf(read, writes.has(read[0])))
      const stores = [...writes].map(([name, entry = DELETION]): NamedWrite => {
        return {
          ...writeOf(set, space, space.keyOf(name), entry, version, { expected: reads.get(name)?.version }),
          name,
        }
      })
      const steps = [...checks, ...stores]
      const conflicts = await decide(set, { place, writes: steps, replicas }, call)
      if (conflicts === undefined) {
        for (const [name, entry] of writes) tagHints.note(space.keyOf(name), entry?.tags ?? [])
        await spread(set, space, stores, call)
        return { changed: undefined }
      }
      const changed = changedIn(set, steps, conflicts)
      if (changed.length > 0 || attempt === MAX_VERSIONS) return { changed }
    }
  }
  const checks = [...reads].map((read) => checkOf(read, false))
  const outcome = await runExclusively(set, { place, lock: space.commitOf(placementKey(place)), checks }, call, run)
  return outcome !== undefined && 'changed' in outcome ? outcome.changed : changedIn(set, checks, outcome)
}

/** The replica that decides may have missed what is newer: the transaction's version must be past it. */
async function observeUnread(
  context: RedisContext,
  space: KeySpace,
  reads: ReadonlyMap<string, Found>,
  writes: ReadonlyMap<string, StoredEntry | undefined>,
  call: Call,
): Promise<void> {
  const { set } = context
  const observe = async ([name, entry]: [string, StoredEntry | undefined]): Promise<void> => {
    const options = { withValue: false, purpose: 'look', tags: entry?.tags } as const
    const found =
      (entry?.tags.length ? undefined : reads.get(name)) ?? (await readEntry(context, space, name, options, call))
    for (const { fetched } of found.copies) {
      for (const marker of fetched.markers.values())
        if (marker !== null) set.time.observe(versionAt(marker.invalidated))
    }
  }
  await Promise.all([...writes].map(observe))
}

/** The names of the entries that have changed since they were read. Other conflicts only ask for a newer version. */
function changedIn(set: ReplicaSet, steps: readonly NamedWrite[], conflicts: Conflicts = []): string[] {
  const changed = steps.filter(({ action, expected }, i) => {
    const outcome = conflicts[i]
    if (outcome === undefined || outcome.kind === 'done' || outcome.kind === 'format-changed') return false
    if ('version' in outcome) set.time.observe(outcome.version)
    return action === Action.check || (expected !== undefined && outcome.kind === 'newer')
  })
  return [...new Set(changed.map(({ name }) => name))]
}

async function spread(set: ReplicaSet, space: KeySpace, stores: readonly NamedWrite[], call: Call): Promise<void> {
  const { quorums } = call
  // A majority has stored it, so that no later decision can miss it.
  const most = { ...call, quorums: { ...quorums, write: Math.max(quorums.write, majorityOf(quorums.copies)) } }
  try {
    await Promise.all(stores.map((store) => spreadDecided(set, space, store.name, store, most)))
  } catch (cause) {
    const text =
      'the transaction was applied, but too few replicas could be reached to copy it: read the keys before you repeat it'
    throw new CacheTransactionError(text, { code: 'UNKNOWN_OUTCOME', cause })
  }
}

/** One of the keys. @throws CacheTransactionError if they are too many, or may be on different nodes */
function placeOf(reads: ReadonlyMap<string, unknown>, writes: ReadonlyMap<string, unknown>): string {
  if (writes.size > MAX_WRITES) {
    const text = `a transaction over a cluster writes at most ${MAX_WRITES} keys, not ${writes.size}`
    throw new CacheTransactionError(text, { code: 'TOO_LARGE' })
  }
  const keys = [...new Map([...reads.keys(), ...writes.keys()].map((key) => [placementKey(key), key])).values()]
  if (keys.length === 1) return keys[0]!
  const text = `the keys of a transaction over a cluster must share a tag in braces, as '{cart:7}items' and '{cart:7}total' do: ${keys.slice(0, 3).join(', ')} do not`
  throw new CacheTransactionError(text, { code: 'CROSS_PLACEMENT', keys })
}
