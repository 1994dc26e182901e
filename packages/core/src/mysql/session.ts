/**
 * Polls one server. A poll asks where the binary log ends, and reads the log up to there on a second connection.
 *
 * The timeline of a commit has a gap:
 *
 * 1. The server writes the transaction to the log, and sends it to the log's readers.
 * 2. It may wait for the disk, or for a replica. Queries still see the old rows.
 * 3. InnoDB makes the transaction visible.
 * 4. The writer gets its answer.
 *
 * If a follower invalidated only at step 1, a load at step 2 would store the old row for good. So the cursor moves past
 * a transaction only if the transaction was visible before its invalidation began. Until then, each poll invalidates
 * its rows again. `Visibility` says how far the log is visible. A `sync()` after step 4 always covers the transaction,
 * because the transaction then lies before the end of the log.
 *
 * A *bookmark* is the position at which the next poll begins. It is *settled* if all commits before it are known to be
 * visible. A follower *loses its place* if it cannot read the log from its bookmark, as after a purge.
 */
import { setBackgroundTimer, systemClock } from '../async/clock.js'
import type { Catalog, LogPosition, Poll } from '../follow/source.js'
import type { Table } from '../follow/tables.js'
import { type Bookmark, bookmarkOf, compare, type Position, snapshotOf } from './binlog/position.js'
import type { Connection } from './connection.js'
import type { MysqlTable } from './layout.js'
import { MariaDbVisibility } from './mariadb-visibility.js'
import { LogReader } from './reader.js'
import { Schema } from './schema.js'
import { checkSettings, endOfFile, explainDenial, identify, inspect, type Server } from './server.js'
import { LogStream } from './stream.js'
import { MysqlVisibility, type Visibility } from './visibility.js'

export interface MysqlPoll extends Poll {
  readonly catalog: Catalog<MysqlTable>
}

/** The result of reading the log to its end: the reader with the changes, and in `next` where the next poll begins. */
interface Reading {
  readonly reader: LogReader
  readonly next: Bookmark
}

/** How often the settings, and the tables that have a problem, are checked again, ms. */
const RECHECK_INTERVAL = 1000
/**
 * How often a follower without a usable cursor checks whether the commits under way have finished, and the pause
 * between two checks, ms.
 */
const SETTLING = { attempts: 50, pause: 20 } as const

/**
 * The connections to one server: `control` for queries, and a stream for the log. After any error, the caller has to
 * close the session.
 */
export class Session {
  readonly #schema: Schema
  readonly #visibility: Visibility
  #stream: LogStream | undefined
  /** The schema knows of all DDL before this place. */
  #schemaAsOf: Position | undefined
  #checkedAt = systemClock.now()

  private constructor(
    private readonly connect: () => Promise<Connection>,
    private readonly control: Connection,
    readonly server: Server,
    tables: readonly Table[],
  ) {
    this.#schema = new Schema(control, server, tables)
    this.#visibility = server.isMariaDb ? new MariaDbVisibility(control, server) : new MysqlVisibility(control, server)
  }

  static async open(connect: () => Promise<Connection>, tables: readonly Table[]): Promise<Session> {
    const control = await connect()
    try {
      return new Session(connect, control, await inspect(control), tables)
    } catch (error) {
      control.close()
      throw error
    }
  }

  async poll(since: LogPosition | undefined): Promise<MysqlPoll> {
    await this.#recheck()
    const { source } = this.server
    // A cursor of another server is never used, not even by its GTID: a new primary may lack commits that are cached.
    const from = since?.source === source ? bookmarkOf(since.snapshot) : undefined
    const continued = from && (await this.#read(from))
    // A new place can be lost at once, so try twice. MariaDB's snapshot position moves back if a checkpoint has moved
    // it past an unfinished commit, and that commit then finishes.
    const reading = continued ?? (await this.#findPlace()) ?? (await this.#findPlace())
    if (reading === undefined) throw new Error('the server does not send the end of its binary log')
    const { reader, next } = reading
    const layout = await this.#schema.refresh()
    this.#schemaAsOf = reader.position
    // If a table's definition has changed, close the stream. The next poll then reads the events after the cursor
    // again, with the new definitions.
    if (layout !== reader.layout) this.closeLog()
    const changes = from && continued ? changesSince(from, reader) : null
    return { source, snapshot: snapshotOf(next), changes, catalog: layout.catalog }
  }

  /** Stops receiving the log until the next poll. */
  closeLog(): void {
    this.#stream?.connection.close()
    this.#stream = undefined
  }

  close(): void {
    this.closeLog()
    this.control.close()
  }

  async #recheck(): Promise<void> {
    if (systemClock.now() < this.#checkedAt + RECHECK_INTERVAL) return
    await checkSettings(this.control, this.server)
    this.#schema.doubtProblems()
    this.#checkedAt = systemClock.now()
  }

  /** Reads to the end of the log. Returns `undefined` if the place is lost. */
  async #read(from: Bookmark): Promise<Reading | undefined> {
    const logEnd = await this.#visibility.findEnd(from, this.#stream?.reader)
    const end = logEnd.position
    const stream = compare(from.position, end) <= 0 ? await this.#streamFrom(from.position, end) : undefined
    const isRead = await stream?.readTo(end).catch((error: unknown) => {
      throw explainDenial(error, this.server)
    })
    if (stream && isRead && (await this.#isWritten(stream.reader.position, end))) {
      return { reader: stream.reader, next: await logEnd.visibleUpTo(stream.reader) }
    }
    this.closeLog()
    this.#visibility.forget?.()
    this.#schemaAsOf = undefined
    return undefined
  }

  /**
   * Whether the reader's position lies within the written log. If MariaDB has reported an offset of the previous file,
   * a new follower may have begun in the middle of a row, whose bytes, read as an event, can lead to any position.
   */
  async #isWritten(position: Position, end: Position): Promise<boolean> {
    return compare(position, end) <= 0 || compare(position, await endOfFile(this.control, this.server)) <= 0
  }

  /** Finds a place near the end of the log, where commits may be under way whose rows the follower has not read. */
  async #findPlace(): Promise<Reading | undefined> {
    let reading: Reading | undefined
    for (const position of await this.#visibility.startingPositions()) {
      reading = await this.#settle(position)
      if (reading?.next.isSettled) break
    }
    return reading
  }

  /**
   * Reads from `position`, and retries until the next bookmark is settled or the attempts of `SETTLING` are used up.
   * Returns `undefined` if the place is lost.
   */
  async #settle(position: Position): Promise<Reading | undefined> {
    const from = { position, isSettled: false }
    for (let attempt = 1; ; attempt++) {
      const reading = await this.#read(from)
      if (reading === undefined || reading.next.isSettled || attempt === SETTLING.attempts) return reading
      await new Promise<void>((resolve) => setBackgroundTimer(resolve, SETTLING.pause))
    }
  }

  /** Returns the open stream if it has all changes from this place on, and else a new one. */
  async #streamFrom(from: Position, end: Position): Promise<LogStream> {
    const open = this.#stream
    if (
      open &&
      !open.connection.isBroken &&
      compare(open.reader.from, from) <= 0 &&
      compare(open.reader.position, end) <= 0
    ) {
      open.reader.forgetBefore(from)
      return open
    }
    this.closeLog()
    if (this.#schemaAsOf === undefined || compare(this.#schemaAsOf, from) < 0) this.#schema.doubtAll()
    const reader = new LogReader(await this.#schema.refresh(), this.#schema, from)
    const connection = await this.connect()
    this.#stream = new LogStream(connection, reader)
    if ((await identify(connection)).source !== this.server.source) {
      throw new Error('connect reaches several servers: give it the address of one, not that of a load balancer')
    }
    await connection.requestLog(from)
    return this.#stream
  }
}

/**
 * Returns the changed keys of each followed table. If the poll began at an unsettled bookmark, all rows count as
 * changed, because there may be unfinished commits in any table before that bookmark.
 */
function changesSince({ isSettled }: Bookmark, { layout, changes }: LogReader): Poll['changes'] {
  const changed: Record<string, string[] | null> = {}
  for (const { relation, watched } of layout.catalog.values()) {
    const keys = isSettled ? changes.of(watched) : null
    if (keys !== undefined) changed[relation] = keys
  }
  return changed
}
