/**
 * Binary log positions and their string encoding. Shared caches store these strings in cursors, so the format must stay
 * compatible.
 */
import type { Repeats } from '../slow-commits.js'

/** A position in the binary log, which is a series of numbered files such as `binlog.000007`. */
export interface Position {
  readonly file: string
  readonly offset: number
  /**
   * The file's creation time in Unix seconds, if known. The name alone is ambiguous because `RESET BINARY LOGS` reuses
   * file names.
   */
  readonly createdAt?: number | undefined
}

/** Where the next poll begins. */
export interface Bookmark {
  readonly position: Position
  /**
   * Whether all commits before `position` are known to be visible to queries (a commit is logged before it becomes
   * visible). It can only be false after the follower had no position to resume from and picked one near the end of the
   * log.
   */
  readonly isSettled: boolean
}

/** A bookmark, followed by a line of JSON if any invalidations still have to be repeated. */
export const SNAPSHOT: RegExp = /^(settled|unsettled) (\d+) (\d*) (.+)(?:\n([^\n]+))?$/

/** Compares two positions in log order. Returns a negative number if `a` comes first, and 0 if they're equal. */
export function compare(a: Position, b: Position): number {
  if (a.file === b.file) return a.offset - b.offset
  // Compare name lengths first, because the file number gains a digit after 999999.
  return a.file.length - b.file.length || (a.file < b.file ? -1 : 1)
}

export function snapshotOf({ position: { file, offset, createdAt }, isSettled }: Bookmark, repeats: Repeats): string {
  const bookmark = `${isSettled ? 'settled' : 'unsettled'} ${offset} ${createdAt ?? ''} ${file}`
  return Object.keys(repeats).length === 0 ? bookmark : `${bookmark}\n${JSON.stringify(repeats)}`
}

/** Parses a stored position, which must match the `SNAPSHOT` pattern. */
export function bookmarkOf(snapshot: string): Bookmark {
  const [, state, offset, createdAt, file = ''] = SNAPSHOT.exec(snapshot)!
  const position = { file, offset: Number(offset), createdAt: createdAt ? Number(createdAt) : undefined }
  return { position, isSettled: state === 'settled' }
}

export function repeatsOf(snapshot: string): Repeats {
  return JSON.parse(SNAPSHOT.exec(snapshot)![5] ?? '{}')
}
