/**
 * Polls one server. Each poll asks where the binary log ends, and reads up to that position on a second connection.
 *
 * A commit appears in the log before queries can see it:
 *
 * 1. The server writes the transaction to the log and sends it to replication clients.
 * 2. It may wait for the disk or a replica. Queries still see the old rows.
 * 3. InnoDB makes the transaction visible.
 * 4. The writer receives its response.
 *
 * If the follower only invalidated at step 1, a load at step 2 would cache a stale row that's never invalidated. The
 * cursor therefore only moves past a transaction that was visible before its invalidation began. Until then, every poll
 * invalidates its rows again. `Visibility` determines how much of the log is visible. A `sync()` after step 4 always
 * covers the transaction, because it's in the log by then.
 *
 * A *bookmark* is the position where the next poll starts. It's *settled* if all commits before it are known to be
 * visible. A follower *loses its place* if it can't read from its bookmark, for example because the log was purged.
 */
import { setBackgroundTimer, systemClock } from '../../async/clock.js'
import type { Catalog, LogPosition, Poll } from '../cdc/source.js'
import type { Table } from '../cdc/tables.js'
import { type Bookmark, bookmarkOf, compare, type Position, repeatsOf, snapshotOf } from './binlog/position.js'
import type { Connection } from './connection.js'
import { LogReader } from './reader.js'
import { Schema } from './schema.js'
import { checkSettings, endOfFile, explainDenial, identify, inspect, type Server } from './server.js'
import { takeDue, withCommits } from './slow-commits.js'
import { LogStream } from './stream.js'
import type { MysqlTable } from './tables/watched-tables.js'
import { MariaDbVisibility } from './visibility/mariadb-visibility.js'
import { MysqlVisibility, type Visibility } from './visibility/visibility.js'

export interface MysqlPoll extends Poll {
  readonly catalog: Catalog<MysqlTable>
}

/**
 * The result of reading to the end of the log. `reader` holds the changes, and `next` is where the next poll starts.
 */
interface Reading {
  readonly reader: LogReader
  readonly next: Bookmark
}

/** How often to recheck the server settings and any tables with setup errors, in milliseconds. */
const RECHECK_INTERVAL = 1000
/**
 * How many times a follower without a usable cursor checks whether in-flight commits have finished, and the delay
 * between checks in milliseconds.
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
  /** The log position up to which `#schema` reflects all DDL statements. */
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

  async poll(since: LogPosition | undefined, isSync: boolean): Promise<MysqlPoll> {
    await this.#recheck()
    const { source } = this.server
    // Never resume from another server's cursor, even by GTID: a new primary may be missing commits whose data is
    // already cached.
    const snapshot = since?.source === source ? since.snapshot : undefined
    const from = snapshot === undefined ? undefined : bookmarkOf(snapshot)
    const continued = from && (await this.#read(from))
    // If reading couldn't resume, pick a new starting position. Try twice, because MariaDB's reported end of the log
    // can move backward, to before the position just picked. That happens when a commit finishes after a later
    // checkpoint event was logged.
    const reading = continued ?? (await this.#findPlace()) ?? (await this.#findPlace())
    if (reading === undefined) throw new Error('the server does not send the end of its binary log')
    const { reader, next } = reading
    const watchedTables = await this.#schema.refresh()
    this.#schemaAsOf = reader.position
    // If a table's definition has changed, close the stream. The next poll then reads the events after the cursor
    // again, with the new definitions.
    if (watchedTables !== reader.watchedTables) this.closeLog()
    const logged = from && continued ? changesSince(from, reader) : null
    const now = Date.now()
    const repeats = withCommits(snapshot === undefined ? {} : repeatsOf(snapshot), reader.slowCommits, now)
    const { changes, remaining } = takeDue(repeats, logged ?? {}, now, isSync)
    return { source, snapshot: snapshotOf(next, remaining), changes: logged && changes, catalog: watchedTables.catalog }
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
    this.#schema.recheckProblems()
    this.#checkedAt = systemClock.now()
  }

  /** Reads to the end of the log. Returns `undefined` if reading can't resume at `from`. */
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
   * Checks that the reader's position isn't past the actual end of the log. MariaDB can report a wrong offset just
   * after a log rotation. A follower that starts there may parse row data as an event header, and end up at an
   * arbitrary position.
   */
  async #isWritten(position: Position, end: Position): Promise<boolean> {
    return compare(position, end) <= 0 || compare(position, await endOfFile(this.control, this.server)) <= 0
  }

  /**
   * Picks a starting position near the end of the log, allowing for in-flight commits whose rows the follower hasn't
   * read.
   */
  async #findPlace(): Promise<Reading | undefined> {
    let reading: Reading | undefined
    for (const position of await this.#visibility.startingPositions()) {
      reading = await this.#settle(position)
      if (reading?.next.isSettled) break
    }
    return reading
  }

  /**
   * Reads from `position`, retrying up to `SETTLING.attempts` times until all earlier commits are known to be visible.
   * Returns `undefined` if the log can't be read from there.
   */
  async #settle(position: Position): Promise<Reading | undefined> {
    const from = { position, isSettled: false }
    for (let attempt = 1; ; attempt++) {
      const reading = await this.#read(from)
      if (reading === undefined || reading.next.isSettled || attempt === SETTLING.attempts) return reading
      await new Promise<void>((resolve) => setBackgroundTimer(resolve, SETTLING.pause))
    }
  }

  /** Reuses the open stream if it covers all changes since `from`, or opens a new one. */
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
    if (this.#schemaAsOf === undefined || compare(this.#schemaAsOf, from) < 0) this.#schema.recheckAll()
    const reader = new LogReader(await this.#schema.refresh(), this.#schema, from)
    const connection = await this.connect()
    this.#stream = new LogStream(connection, reader)
    if ((await identify(connection)).source !== this.server.source) {
      throw new Error('connect reaches several servers: point it at a single server instead of a load balancer')
    }
    await connection.requestLog(from)
    return this.#stream
  }
}

/**
 * Returns the changed row keys for each followed table. If commits before the poll's starting position may have been
 * unfinished (`isSettled` is false), they could affect any table, so all rows are treated as changed.
 */
function changesSince({ isSettled }: Bookmark, { watchedTables, changes }: LogReader): Poll['changes'] {
  const changed: Record<string, string[] | null> = {}
  for (const { relation, watched } of watchedTables.catalog.values()) {
    const keys = isSettled ? changes.of(watched) : null
    if (keys !== undefined) changed[relation] = keys
  }
  return changed
}
