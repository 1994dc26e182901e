/**
 * Determines which commits in the binary log are already visible to queries. Invalidating only before that point would
 * let a load cache the old row again (see `session.ts`).
 */
import { FIRST_OFFSET } from '../binlog/events.js'
import type { Bookmark, Position } from '../binlog/position.js'
import type { Connection } from '../connection.js'
import type { LogReader } from '../reader.js'
import { countUnfinished, endOfLog, type Server } from '../server.js'

/** The end of the log, as the server has reported it for one poll. */
export interface LogEnd {
  /** How far the poll has to read. */
  readonly position: Position
  /**
   * Returns where the next poll should start. Call it after `reader` reaches `position`. If any transaction may not be
   * visible to queries yet, the result precedes it. Otherwise, it's the reader's position.
   */
  visibleUpTo(reader: LogReader): Promise<Bookmark>
}

/** The MySQL or MariaDB rules for when a logged commit is visible to queries. Each session has its own instance. */
export interface Visibility {
  /**
   * Returns candidate starting positions for a follower without a usable cursor. It tries them in order until it finds
   * one with no unfinished commits before it.
   */
  startingPositions(): Promise<Position[]>
  /**
   * Asks the server where the log ends, for a poll that begins at `from`.
   *
   * @param earlier - the reader of the previous poll, if its stream is still open
   */
  findEnd(from: Bookmark, earlier: LogReader | undefined): Promise<LogEnd>
  /** Discards any saved log positions. Called when reading can't resume, for example because the log was purged. */
  forget?(): void
}

/** The largest file that is searched for unfinished commits. A file of this size is read within seconds. */
const MAX_SEARCHED_BYTES = 128 * 1024 * 1024

/**
 * Determines visibility from MySQL's count of unfinished commits (including `XA COMMIT`), which are always the last
 * ones in the log.
 */
export class MysqlVisibility implements Visibility {
  constructor(
    private readonly control: Connection,
    private readonly server: Server,
  ) {}

  /**
   * Returns the end of the log, with the start of the current file as a fallback: if in-flight commits don't finish
   * soon, the follower reads the whole file to find their rows. If the file is too large for that, every poll
   * invalidates all tables until those commits finish. The same happens on a replica that's applying a long
   * `ALTER TABLE`, which looks like an unfinished commit.
   */
  async startingPositions(): Promise<Position[]> {
    const end = await endOfLog(this.control, this.server)
    return end.offset > MAX_SEARCHED_BYTES ? [end] : [end, { file: end.file, offset: FIRST_OFFSET }]
  }

  async findEnd(from: Bookmark): Promise<LogEnd> {
    const position = await endOfLog(this.control, this.server)
    return { position, visibleUpTo: (reader) => this.#visibleUpTo(from, reader) }
  }

  async #visibleUpTo(from: Bookmark, { starts, position, changes }: LogReader): Promise<Bookmark> {
    const needsCount = !from.isSettled || !changes.isEmpty
    const finished = starts.length - (needsCount ? await countUnfinished(this.control) : 0)
    return finished >= 0 ? { position: starts[finished] ?? position, isSettled: true } : from
  }
}
