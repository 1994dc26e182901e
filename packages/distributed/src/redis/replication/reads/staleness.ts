/**
 * Decides whether a value that a read has found may be outdated, according to the notes of other clients
 * (`../../format/note.ts`). If so, the read treats the value as possibly stale, and returns a miss.
 *
 * The decision rests on a `ReadSummary` of the servers' responses. A *holder* is a server that has the value, or
 * one that it was updated from. A *witness* is one of the key's replicas that responded and isn't listed in the note,
 * so it has received all of the note writer's changes.
 */
import { isTombstone, type StoredRecord, VERSION_AT } from '../../format/envelope.js'
import { type MissedWriteNote, mayBeStaleGivenNote } from '../../format/note.js'
import { findLostMarker, hasSameVersion } from '../../format/record-status.js'
import { instantOf, makeVersion, newest, timeOf, type Version } from '../../format/version.js'
import type { ServerSet } from '../../operations/server-set.js'
import { UNCERTAINTY } from '../../per-server/fence.js'
import { isStrictMajority } from '../../per-server/quorums.js'
import type { RedisLookup, ServerResponse } from '../../per-server/redis-lookup.js'
import type { Server } from '../../per-server/server.js'

/**
 * Whether the record may be stale because every server that holds it may have missed a change to it.
 *
 * @param stamping - The namespace and tag markers whose stamps must match the record's.
 * @see `ReadSummary` for the last argument.
 */
export function mayBeOutdated(
  { notes, time, deps }: ServerSet,
  record: StoredRecord,
  stamping: readonly string[],
  responses: readonly ServerResponse<Server>[],
  owners: readonly Server[],
  { isOnAll = false, needsWitness = false } = {},
): boolean {
  const holders = responses.filter(
    (response) =>
      (hasSameVersion(response, record) || hasPredecessor(response, record, stamping, notes.standing)) &&
      !findLostMarker(response.record!, stamping, response),
  )
  const answered = responses.filter(({ server }) => owners.includes(server))
  const quorum = isStrictMajority(deps.quorums) ? deps.quorums.read : Number.POSITIVE_INFINITY
  // A strict read quorum overlaps every write quorum, so at least one of these servers would have seen any change.
  if (holders.length >= quorum) return false
  const summary = {
    writtenAt: timeOf(record.version),
    holders: holders.map(({ server }) => server.id),
    answered: answered.map(({ server }) => server.id),
    isQuorum: answered.length >= quorum,
    isOnAll,
    needsWitness,
  }
  const lacking = answered.filter((response) => response.record === undefined && !notes.names(response.server))
  // If an up-to-date replica lacks the key, the key may have been deleted. The exception is a replica that restarted
  // before the writes were missed and hasn't been resynced: it may simply have lost the key in the restart.
  const denies = ({ id }: Server, { since }: MissedWriteNote): boolean =>
    !notes.restarts.some(({ servers, at }) => at <= since && servers.includes(id))
  return notes.standing.some((note) => {
    const isDenied = lacking.some(({ server }) => denies(server, note))
    return mayBeStaleGivenNote(note, { ...summary, isDenied }, time.now())
  })
}

/**
 * Whether the server has a value that the record was updated from, which shows that nothing has replaced or deleted
 * the entry there. A commit keeps the entry's timestamp, so while it's being copied from the first replica, it would
 * otherwise look like an old value that the others don't confirm.
 */
function hasPredecessor(
  response: ServerResponse,
  { version }: StoredRecord,
  stamping: readonly string[],
  notes: readonly MissedWriteNote[],
): boolean {
  const own = response.record
  if (own === undefined || isTombstone(own) || timeOf(own, VERSION_AT) !== timeOf(version)) return false
  // Loads of an absent key all start from zero, the last invalidation, or an exited client's note. They share that
  // timestamp even if the key was deleted in between, so it proves nothing.
  if (loadStartTimes(notes).includes(timeOf(version))) return false
  return instantOf(own, VERSION_AT) > Math.max(0, ...stamping.map((key) => response.marker(key)?.invalidated ?? 0))
}

/**
 * Returns the lower bound for a loaded value's version: the newest version that the read has `seen`, or else one above
 * the writes that exited clients left undelivered. Reads distrust older values on a server that missed those writes, so
 * without this bound, that server couldn't cache anything. It stays below the time of the read, so later writes still
 * take precedence.
 */
export function versionToExceed({ notes }: ServerSet, found: RedisLookup, seen: Version): Version {
  if (found.isLive || notes.standing.length === 0) return seen
  const time = Math.max(0, ...loadStartTimes(notes.standing).filter((each) => each < found.at - 2 * UNCERTAINTY))
  return time === 0 ? seen : newest(seen, makeVersion(time, 0, 0))!
}

/** Returns the timestamps just after the writes that exited clients left undelivered. */
function loadStartTimes(notes: readonly MissedWriteNote[]): number[] {
  return notes.filter(({ isAbandoned }) => isAbandoned).map(({ until }) => until + 1)
}
