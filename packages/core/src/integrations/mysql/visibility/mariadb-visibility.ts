/**
 * Determines which commits in MariaDB's binary log are visible to queries, and so how far the follower's cursor (its
 * saved log position) can advance.
 *
 * Normally, all commits before MariaDB's *snapshot position* (`binlog_snapshot_position`) are visible. The table lists
 * the exceptions. A *rotation* starts a new log file. A *checkpoint* event names a file, and proves that all commits in
 * earlier files have finished.
 *
 * | If the snapshot position                        | Then the cursor                          | See                |
 * | ----------------------------------------------- | ---------------------------------------- | ------------------ |
 * | Uses the previous file's offset, past the end   | Doesn't advance                          | `#endAfter`        |
 * | May use such an offset, within the new file     | Doesn't advance                          | `#mayBeOldOffset`  |
 * | Was advanced by a rotation                      | Waits for a checkpoint or a transaction  | `#nextBookmark`    |
 * | Is in a new file when the follower starts       | Waits for that file's checkpoint         | `#nextBookmark`    |
 * | Is past an unfinished `XA COMMIT`               | Waits while `XA RECOVER` lists it        | `#hasUnfinishedXa` |
 * | Was advanced by a checkpoint                    | Stops before that file's transactions    | `#firstOvertaken`  |
 * | Is past a one-phase commit                      | Advances two seconds later               | `#postpone`        |
 *
 * Simpler approaches don't work: a commit can outlast any fixed delay, a sentinel row would require write access, and
 * locking reads can block writers.
 */
import { systemClock } from '../../../async/clock.js'
import { FIRST_OFFSET } from '../binlog/events.js'
import { type Bookmark, compare, type Position } from '../binlog/position.js'
import type { Connection } from '../connection.js'
import type { LogReader } from '../reader.js'
import { endOfFile, endOfLog, preparedXids, type Server } from '../server.js'
import type { LogEnd, Visibility } from './visibility.js'

/**
 * A log file larger than this is assumed to contain a transaction. A file's header events take about 300 bytes, plus 16
 * for each server that has ever written to the log.
 */
const MAX_NEW_FILE_BYTES = 16 * 1024
/**
 * How long to allow for InnoDB to finish a logged one-phase commit, in milliseconds. It usually takes only a few.
 * `slow-commits.ts` covers large transactions, which can take longer.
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
   * Returns the end of the log, or the start of the current file if that file may have just been created. Commits in
   * the previous file may then be unfinished, which only the new file's first events reveal.
   */
  async startingPositions(): Promise<Position[]> {
    const { end, isSnapshotPosition } = await this.#endAfter(undefined)
    return [isSnapshotPosition && end.offset > MAX_NEW_FILE_BYTES ? end : { file: end.file, offset: FIRST_OFFSET }]
  }

  async findEnd(from: Bookmark, earlier: LogReader | undefined): Promise<LogEnd> {
    const checkpointedFile = earlier?.checkpointedFile
    const { end, isSnapshotPosition } = await this.#endAfter(from.position)
    const visibleUpTo = async (reader: LogReader): Promise<Bookmark> => {
      // If the postponed position is past the end of the log, the log must have been reset, so discard that position.
      // Reading can still succeed after a reset, because another process may have stored a cursor for the new log.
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
   * Returns how far to read, which is usually MariaDB's `binlog_snapshot_position`. If a commit finishes after a log
   * rotation, that position wrongly combines the new file's name with an offset in the old file. If it's past the end
   * of the new file, this returns the file's actual end, with `isSnapshotPosition: false` because earlier commits may
   * not be visible yet.
   */
  async #endAfter(from: Position | undefined): Promise<{ end: Position; isSnapshotPosition: boolean }> {
    const end = await endOfLog(this.control, this.server)
    const isNearRotation = from?.file !== end.file || (from.offset <= MAX_NEW_FILE_BYTES && from.offset !== end.offset)
    const written = isNearRotation ? await endOfFile(this.control, this.server) : end
    return compare(end, written) <= 0 ? { end, isSnapshotPosition: true } : { end: written, isSnapshotPosition: false }
  }

  /**
   * Whether MariaDB may have reported `end` with the new log file's name but an offset from the previous file.
   * `#endAfter` only catches this while the new file is shorter than the offset.
   *
   * A wrong offset usually falls inside an event, so the reader overshoots it. If the reader stops exactly there, the
   * offset is only suspect if a transaction in an earlier file may have ended at the same offset.
   *
   * @param checkpointedFile - The file named by the last checkpoint event read before `end` was queried. If it's the
   *   new file, all commits in earlier files had finished, so the offset is correct.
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
    // A follower that has just started hasn't read the previous log file, so it can't tell if MariaDB reported an
    // offset from that file. Wait for the current file's checkpoint event, which rules that out.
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
   * If a checkpoint event follows the last transaction, returns where the cursor must stop: at the current file's first
   * transaction that it hasn't passed yet. Writing a checkpoint advances MariaDB's snapshot position even past
   * unfinished commits in the same file, so those aren't known to be visible until the next commit.
   *
   * The large commit that created the file is an exception: MariaDB only requests the file's checkpoint after InnoDB
   * has finished that commit. That doesn't hold for a one-phase commit, but `slow-commits.ts` covers that.
   *
   * @see `Binlog_commit_by_rotate::commit` in MariaDB's `sql/log.cc`
   */
  #firstOvertaken({ endsInCheckpoint, starts, position, largeCommit }: LogReader): Position | undefined {
    return endsInCheckpoint ? starts.find((start) => start.file === position.file && start !== largeCommit) : undefined
  }

  /**
   * Delays the cursor's advance by `ONE_PHASE_WAIT`, to give a one-phase commit time to become visible. A transaction
   * commits in one phase if it used an engine without two-phase commit, such as Aria. MariaDB then advances its
   * snapshot position before InnoDB commits, and the follower lacks the privileges to see when InnoDB is done.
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
