/** Whether a key has changed since it was read, by any process. The functions that decide on a write run in its transaction. */
import type { FillResult } from '../store/cache-store.js'
import { isChangedSince, isPrefixDeletedSince } from './change-log.js'
import type { Database } from './database.js'
import { type FindOptions, type Found, findEntry, HEAD_ONLY, type NewRow, storeRow } from './entry-rows.js'

/**
 * Stores the value of a load that began with `found`, unless the key has changed since. The fill of another load is no change: of two
 * loads that overlap, the one that began later stays, because it has the newer view of the source.
 *
 * @param tags - those of the new entry and of the one that was found
 */
export function fillRow(
  database: Database,
  row: NewRow,
  tags: readonly string[],
  found: Found,
  now: number,
): FillResult {
  const query = database.sql('SELECT version, coalesce(last_write, version), load_began_at FROM entries WHERE key = ?')
  const [version, lastWrite, otherBeganAt] = query.get<[number, number, number | null]>(row.key) ?? [0, 0, null]
  const change = changeSince(database, row.key, tags, found, lastWrite)
  if (change !== undefined) return change
  const isOvertaken = version > found.position && otherBeganAt !== null && otherBeganAt >= found.readAt
  if (!isOvertaken) storeRow(database, row, now, { lastWrite, beganAt: found.readAt })
  return 'stored'
}

/**
 * What has happened to a key or one of the tags since `found` was read; `undefined` if nothing.
 *
 * @param lastWrite - the number of the key's latest write, as far as its row tells; 0 without one
 */
export function changeSince(
  database: Database,
  key: string,
  tags: readonly string[],
  found: Found,
  lastWrite: number,
): Exclude<FillResult, 'stored'> | undefined {
  const { position } = found
  if (found.database !== database) return 'changed'
  if (database.state.sequence === position) return undefined
  if (lastWrite > position || isRemovedSince(database, key, position)) return 'changed'
  if (isChangedSince(database, 'load', key, position)) return 'changed'
  const isInvalidated =
    tags.some((tag) => isChangedSince(database, 'tag', tag, position)) || isPrefixDeletedSince(database, key, position)
  return isInvalidated ? 'invalidated' : undefined
}

/** What the key holds, if that is what was found: the same entry, no staler than it was, or still nothing. */
export function findUnchanged(
  database: Database,
  key: string,
  found: Found,
  now: number,
  options: FindOptions = HEAD_ONLY,
): Found | undefined {
  if (found.database !== database) return undefined
  const current = findEntry(database, key, now, options)
  if (found.entry === undefined) {
    return current.version > found.position || isRemovedSince(database, key, found.position) ? undefined : current
  }
  const isSame = current.version === found.version && current.entry !== undefined
  return isSame && (current.staleSince === undefined) === (found.staleSince === undefined) ? current : undefined
}

/** Whether the key was deleted after `position`, or written and removed again. If that is no longer known, it may have been. */
function isRemovedSince(database: Database, key: string, position: number): boolean {
  return database.state.horizon > position || isChangedSince(database, 'key', key, position)
}
