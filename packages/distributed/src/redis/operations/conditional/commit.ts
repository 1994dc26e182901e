/**
 * Commits a transaction. One server atomically validates the reads and applies either all of the writes or none. A
 * single script must therefore be able to access every key, so with multiple servers or a Redis Cluster, the keys must
 * share a hash tag.
 */

import { quoted } from '@mtaio/core/engine'
import { CacheTransactionError } from '@mtaio/exceptions'
import type { StoredEntry } from '../../../store/cache-store.js'
import { Opcode } from '../../format/script-arguments.js'
import { compareVersions, type Version, versionAt } from '../../format/version.js'
import type { OperationContext } from '../../per-server/operation-context.js'
import type { Server } from '../../per-server/server.js'
import { canLockMajority, type LockRequest, runExclusively } from '../../replication/writes/commit-lock.js'
import { replicateToMajority } from '../../replication/writes/copies.js'
import type { CommitRequest, NamedWrite } from '../../servers/requests.js'
import { placementKey } from '../placement.js'
import { readAllReplicas } from '../reads/all-replicas.js'
import { readEntry } from '../reads/read-entry.js'
import type { ServerSet } from '../server-set.js'
import { applyOnCoordinator, type Conflicts } from '../writes/conditional-write.js'
import { isStillLive, MAX_RENEWALS_PASSED } from './false-conflicts.js'

/** What the earlier attempts of a commit have found out. */
interface Expectations {
  /** For each key that was read, the version that it must still have for the commit to succeed. */
  readonly expected: ReadonlyMap<string, Version>
  /** The keys whose entries the coordinator may lack, because another replica has confirmed them (`isStillLive`). */
  readonly confirmed: ReadonlySet<string>
}

/** `changed` has the keys that are not as expected, or is `undefined` if the transaction was applied. */
interface Decision {
  readonly changed: readonly string[] | undefined
}

/** The limit bounds how long a commit blocks the server's other clients. */
const MAX_WRITES = 1024
/** The maximum number of commit attempts when the reads are still valid but the commit's own version is too old. */
const MAX_VERSION_ATTEMPTS = 5

/**
 * Commits a transaction. Renewing a TTL changes a key's version but not its value. That isn't a real conflict,
 * so the commit is retried against the new version.
 *
 * @returns `undefined` if the transaction was applied, and otherwise the keys that have changed
 */
export function commit(
  servers: ServerSet,
  request: CommitRequest,
  call: OperationContext,
): Promise<readonly string[] | undefined> {
  const { space, reads } = request
  const expected = new Map([...reads].map(([name, { version }]) => [name, version]))
  const confirmed = new Set<string>()
  const isUnchanged = async (name: string): Promise<boolean> => {
    const found = reads.get(name)!
    // Nothing has been applied yet, so treat a failed read as a conflict instead of an unknown outcome.
    const later = await readAllReplicas(servers, space, name, call).catch(() => undefined)
    if (later === undefined) return false
    if (!confirmed.has(name) && isStillLive(servers, later, expected.get(name)!)) {
      confirmed.add(name)
      return true
    }
    const hasMoved = compareVersions(later.version, expected.get(name)!) > 0
    expected.set(name, later.version)
    return hasMoved && later.showsSameValueAs(found)
  }
  const attempt = (passed: number): Promise<readonly string[] | undefined> =>
    tryCommit(servers, request, { expected, confirmed }, call).then(async (moved) => {
      if (moved === undefined || moved.length === 0 || passed === MAX_RENEWALS_PASSED) return moved
      const unchanged = await Promise.all(moved.map(isUnchanged))
      return unchanged.includes(false) ? moved.filter((_, i) => !unchanged[i]) : attempt(passed + 1)
    })
  return attempt(0)
}

/** @returns `undefined` if the transaction was applied, and otherwise the keys that are not as expected */
async function tryCommit(
  servers: ServerSet,
  request: CommitRequest,
  { expected, confirmed }: Expectations,
  call: OperationContext,
): Promise<readonly string[] | undefined> {
  const { space, reads, writes } = request
  const place = placeOf(servers, request)
  if (servers.all.length > 1) await observeUnread(servers, request, call)
  const checkOf = (name: string, isWritten: boolean): NamedWrite => {
    const check = { ...request.makeCheck(name, isWritten ? undefined : expected.get(name)), name }
    return confirmed.has(name) ? { ...check, flags: 0 } : check
  }
  const run = async (
    coordinators: readonly Server[],
    skippedReplicas: number,
    decidesAlone: boolean,
  ): Promise<Decision> => {
    const deciding = { ...call, isExclusive: decidesAlone }
    for (let attempt = 1; ; attempt++) {
      const stores = request.makeRecords(expected, skippedReplicas)
      // For a key that's both read and written, only the write checks the version. If the commit is sent twice, the
      // write recognizes its own record, whereas a separate check would report it as a conflict.
      const operations = [...[...reads.keys()].map((name) => checkOf(name, writes.has(name))), ...stores]
      const conflicts = await applyOnCoordinator(servers, { place, writes: operations, coordinators }, deciding)
      if (conflicts === undefined) {
        request.onApplied()
        if (servers.all.length > 1) await replicateToMajority(servers, space, stores, call)
        return { changed: undefined }
      }
      const changed = changedIn(servers, operations, conflicts)
      if (changed.length > 0 || attempt === MAX_VERSION_ATTEMPTS) return { changed }
    }
  }
  if (servers.all.length === 1 && servers.all[0]!.isUp) return run(servers.all, 0, true).then(({ changed }) => changed)

  const checks = [...reads.keys()].map((name) => checkOf(name, false))
  const lock = lockFor(request, place, checks, call)
  // Without the lock, the first replica decides alone.
  const decidesAlone = !canLockMajority(servers, lock, call)
  const outcome = await runExclusively(servers, lock, call, (coordinators, skipped) =>
    run(coordinators, skipped, decidesAlone),
  )
  return outcome !== undefined && 'changed' in outcome ? outcome.changed : changedIn(servers, checks, outcome)
}

function lockFor(
  { space, reads, writes }: CommitRequest,
  place: string,
  checks: readonly NamedWrite[],
  call: OperationContext,
): LockRequest {
  const hashTag = placementKey(place)
  const names = [...new Set([...reads.keys(), ...writes.keys()])]
  return {
    place,
    key: space.keyOf(place),
    lock: space.commitOf(hashTag),
    rivals:
      call.quorums.replicationFactor > 2
        ? names.filter((name) => name !== hashTag).map((name) => space.commitOf(name))
        : [],
    // A locked replica may never have received a record.
    checks: checks.map((check) => ({ ...check, flags: 0 })),
  }
}

/**
 * Fetches the current versions of keys that the transaction writes but never read, so that the commit gets a higher
 * version. The replica that runs the commit can't ensure this by itself, because it may have missed newer writes.
 */
async function observeUnread(
  servers: ServerSet,
  { space, reads, writes }: CommitRequest,
  call: OperationContext,
): Promise<void> {
  const observe = async ([name, entry]: [string, StoredEntry | undefined]): Promise<void> => {
    const options = { withValue: false, purpose: 'look', tags: entry?.tags } as const
    const found =
      (entry?.tags.length ? undefined : reads.get(name)) ?? (await readEntry(servers, space, name, options, call))
    for (const { fetched } of found.responses) {
      for (const marker of fetched.markers.values())
        if (marker !== null) servers.time.observe(versionAt(marker.invalidated))
    }
  }
  await Promise.all([...writes].map(observe))
}

/**
 * Returns the names of the entries that have changed since they were read. Any other conflict only requires a retry
 * with a newer version.
 */
function changedIn(servers: ServerSet, operations: readonly NamedWrite[], conflicts: Conflicts = []): string[] {
  const changed = operations.filter(({ action, expected }, i) => {
    const outcome = conflicts[i]
    if (outcome === undefined || outcome.kind === 'done') return false
    if ('version' in outcome) servers.time.observe(outcome.version)
    if (outcome.kind === 'invalidated') return true
    return action === Opcode.check || (expected !== undefined && outcome.kind === 'newer')
  })
  return [...new Set(changed.map(({ name }) => name))]
}

/**
 * Returns the key that determines which servers handle the transaction.
 *
 * @throws CacheTransactionError if there are too many writes, or if the keys may be on different servers
 */
function placeOf(servers: ServerSet, { space, reads, writes }: CommitRequest): string {
  if (writes.size > MAX_WRITES) {
    const text = `a transaction on Redis writes at most ${MAX_WRITES} keys, not ${writes.size}`
    throw new CacheTransactionError(text, { code: 'TOO_LARGE' })
  }
  const names = [...reads.keys(), ...writes.keys()]
  if (names.every((name) => name === names[0])) return names[0]!
  // A slot depends on the whole Redis key, so `a` and `{a}b` share their standalone servers, but not their slot.
  const keys =
    servers.all.length === 1
      ? servers.slotStrategy.groupsOf(names.map((name) => space.keyOf(name))).map(([key]) => space.nameOf(key!)!)
      : [...new Map(names.map((name) => [placementKey(name), name])).values()]
  if (keys.length === 1) return keys[0]!
  const text = `the keys ${keys.slice(0, 3).map(quoted).join(', ')} do not share a hash tag, which a transaction requires with multiple servers or a Redis Cluster: use keys such as '{cart:7}items' and '{cart:7}total'`
  throw new CacheTransactionError(text, { code: 'CROSS_PLACEMENT', keys })
}
