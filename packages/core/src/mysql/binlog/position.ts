/** Places in the binary log, and how a cursor spells them. Shared caches keep that spelling, so it is stored data. */

/** The log is a series of numbered files, such as `binlog.000007`. */
export interface Position {
  readonly file: string
  readonly offset: number
  /** When the server began the file, in Unix seconds, if that is known. `RESET BINARY LOGS` uses the names of files again. */
  readonly createdAt?: number | undefined
}

/** Where the next poll begins. */
export interface Bookmark {
  readonly position: Position
  /** Whether all commits before the position are known to be visible. Only a follower that has just found its place may not know. */
  readonly isSettled: boolean
}

export const SNAPSHOT: RegExp = /^(settled|unsettled) (\d+) (\d*) (.+)$/

/** Returns a negative number if `a` is before `b`, and 0 if they are the same place. */
export function compare(a: Position, b: Position): number {
  if (a.file === b.file) return a.offset - b.offset
  // The number gets another digit after 999999.
  return a.file.length - b.file.length || (a.file < b.file ? -1 : 1)
}

export function snapshotOf({ position: { file, offset, createdAt }, isSettled }: Bookmark): string {
  return `${isSettled ? 'settled' : 'unsettled'} ${offset} ${createdAt ?? ''} ${file}`
}

/** @param snapshot - matches `SNAPSHOT` */
export function bookmarkOf(snapshot: string): Bookmark {
  const [, state, offset, createdAt, file = ''] = SNAPSHOT.exec(snapshot)!
  const position = { file, offset: Number(offset), createdAt: createdAt ? Number(createdAt) : undefined }
  return { position, isSettled: state === 'settled' }
}
