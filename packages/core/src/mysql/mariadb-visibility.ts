/**
 * Decides how far MariaDB's binary log is visible to queries.
 *
 * MariaDB reports a *snapshot position* (see `endOfLog`), and as a rule all commits before it are visible. In the cases
 * below it is ahead of them. A *rotation* begins a new file of the log. A *checkpoint* is an event that names a file,
 * and proves that the commits of all earlier files are finished.
 *
 * | the snapshot position                       | so the cursor                              | see                  |
 * | ------------------------------------------- | ------------------------------------------ | -------------------- |
 * | has an old file's offset, beyond the log    | stays                                      | `#endAfter`          |
 * | may have an old file's offset, in the log   | stays                                      | `#mayBeOldOffset`    |
 * | was moved by a rotation                     | stays until a checkpoint or a transaction  | `#nextBookmark`      |
 * | is in a new file, and the follower is new   | stays until that file's checkpoint         | `#nextBookmark`      |
 * | was moved past an unfinished `XA COMMIT`    | stays while the id is listed as prepared   | `#hasUnfinishedXa`   |
 * | was moved by a checkpoint                   | stops before that file's transactions      | `#firstOvertaken`    |
 * | was moved past a one-phase commit           | follows two seconds later                  | `#postpone`          |
 *
 * No single rule replaces these: a fixed delay fails if a commit waits longer, a marker row would make the follower
 * write, and locking reads can block writers.
 */
import { systemClock } from '../async/clock.js'
import { FIRST_OFFSET } from './binlog/events.js'
import { type Bookmark, compare, type Position } from './binlog/position.js'
import type { Connection } from './connection.js'
import type { LogReader } from './reader.js'
import { endOfFile, endOfLog, preparedXids, type Server } from './server.js'
import type { LogEnd, Visibility } from './visibility.js'

/**
 * A log file larger than this is assumed to contain a transaction. A file's header events take about 300 bytes, plus 16
 * for each server that has ever written to the log.
 */
const MAX_NEW_FILE_BYTES = 16 * 1024
/**
 * How long to allow for InnoDB to finish a logged one-phase commit, in milliseconds. It usually takes only a few, even
 * with a full-text index.
 */
const ONE_PHASE_WAIT = 2000

export class MariaDbVisibility implements Visibility {
  /** A log position after a one-phase commit, and the earliest time at which the cursor can advance to it. */
  #postponed: { readonly next: Bookmark; readonly until: number } | undefined

  constructor(
    private readonly control: Connection,
    private readonly server: Server,
  ) {}

  /**
   * Returns the end of the log, or the start of its file if that file may be new. Only the first events of a file show
   * whether commits of the previous file are unfinished.
   */
  async startingPositions(): Promise<Position[]> {
    const { end, isSnapshotPosition } = await this.#endAfter(undefined)
    return [isSnapshotPosition && end.offset > MAX_NEW_FILE_BYTES ? end : { file: end.file, offset: FIRST_OFFSET }]
  }

  async findEnd(from: Bookmark, earlier: LogReader | undefined): Promise<LogEnd> {
    const checkpointedFile = earlier?.checkpointedFile
    const { end, isSnapshotPosition } = await this.#endAfter(from.position)
    const visibleUpTo = async (reader: LogReader): Promise<Bookmark> => {
      // The log is shorter than it was, so it was reset. Another process may have moved the cursor into the new log.
      if (this.#postponed && compare(this.#postponed.next.position, reader.position) > 0) this.forget()
      const isTrusted = isSnapshotPosition && !this.#mayBeOldOffset(end, reader, checkpointedFile)
      const next = isTrusted ? await this.#nextBookmark(from, reader) : from
      return reader.hasOnePhaseCommit() ? this.#postpone(from, next) : next
    }
    return { position: end, visibleUpTo }
  }

  forget(): void {
    this.#postponed = undefined
  }

  /**
   * Returns how far to read, which is usually the snapshot position. If a commit finishes after a rotation, MariaDB
   * reports a wrong snapshot position: the name of the new file with the commit's offset in the old file. If that lies
   * beyond the written log, this returns the end of the written log instead, which says nothing about which commits are
   * visible.
   */
  async #endAfter(from: Position | undefined): Promise<{ end: Position; isSnapshotPosition: boolean }> {
    const end = await endOfLog(this.control, this.server)
    const isNearRotation = from?.file !== end.file || (from.offset <= MAX_NEW_FILE_BYTES && from.offset !== end.offset)
    const written = isNearRotation ? await endOfFile(this.control, this.server) : end
    return compare(end, written) <= 0 ? { end, isSnapshotPosition: true } : { end: written, isSnapshotPosition: false }
  }

  /**
   * Whether `end` may be an offset of the previous file that `#endAfter` could not detect, because an unfinished commit
   * has since made the new file that long. Such an offset usually lies inside an event, so the reader stops beyond it.
   * If an event happens to end there, the offset is suspect only if a transaction of an earlier file may end there too.
   *
   * @param checkpointedFile - as known before the server was asked. No offset is old after the new file's checkpoint
   */
  #mayBeOldOffset(end: Position, reader: LogReader, checkpointedFile: string | undefined): boolean {
    if (compare(reader.position, end) !== 0) return true
    if (checkpointedFile === end.file) return false
    const isInEarlierFile = ({ file, offset }: Position): boolean => offset === end.offset && file !== end.file
    return reader.rotationsAndCheckpoints.some(isInEarlierFile) || reader.starts.some(isInEarlierFile)
  }

  /**
   * Returns the position up to which commits are visible to queries, ignoring one-phase commits. The reader must be at
   * MariaDB's reported snapshot position.
   */
  async #nextBookmark(from: Bookmark, reader: LogReader): Promise<Bookmark> {
    const { position, isRotating, checkpointedFile = position.file } = reader
    if (isRotating || (await this.#hasUnfinishedXa(reader))) return from
    // A new follower has not read the previous file, so `#mayBeOldOffset` cannot recognize that file's offsets.
    if (!from.isSettled && checkpointedFile !== position.file) return from
    return { position: this.#firstOvertaken(reader) ?? position, isSettled: true }
  }

  /** Whether the reader has seen an `XA COMMIT` of a transaction that the server may still list as prepared. */
  async #hasUnfinishedXa(reader: LogReader): Promise<boolean> {
    const committed = reader.committedXids()
    if (committed === undefined) return false
    return (await preparedXids(this.control)).some((xid) => committed === null || committed.includes(xid))
  }

  /**
   * Returns the first transaction of the current file that the cursor has not passed, if a checkpoint follows the last
   * transaction. A checkpoint moves the snapshot position past unfinished commits, but proves only that the commits
   * of earlier files are finished. So the transactions of its own file, which it has *overtaken*, wait for the next
   * commit.
   */
  #firstOvertaken({ endsInCheckpoint, starts, position }: LogReader): Position | undefined {
    return endsInCheckpoint ? starts.find(({ file }) => file === position.file) : undefined
  }

  /**
   * Lets the cursor move only to a bookmark that was read at least `ONE_PHASE_WAIT` ago. A transaction commits in one
   * phase if it has used an engine without two-phase commit, such as Aria. MariaDB then moves the snapshot position
   * before InnoDB commits, and the follower's privileges do not let it see when InnoDB is done.
   *
   * @see `commit_one_phase_2` in MariaDB's `sql/handler.cc`
   */
  #postpone(from: Bookmark, next: Bookmark): Bookmark {
    const now = systemClock.now()
    if (this.#postponed === undefined || compare(this.#postponed.next.position, from.position) <= 0) {
      this.#postponed = { next, until: now + ONE_PHASE_WAIT }
    }
    return now < this.#postponed.until ? from : this.#postponed.next
  }
}
