/**
 * Converts binary log events to changed row keys (such as `id=7`), and records the positions that `Visibility` needs.
 * The reader does no I/O. When it can't parse something, it invalidates more broadly instead of skipping it:
 *
 * | Unreadable data         | What gets invalidated                                 |
 * | ----------------------- | ----------------------------------------------------- |
 * | A value                 | All entries tagged by that column                     |
 * | Rows or their table map | The table, and the tables that it cascades into       |
 * | Any other event         | All tables                                            |
 * | An event's position     | All tables, and the follower picks a new log position |
 *
 * `WatchedTables` holds the definitions of the *watched* tables: the followed tables, plus any whose changes cascade
 * into them. A column's `place` is its index in a row.
 */

import type { Bytes } from './binlog/bytes.js'
import { Changes } from './binlog/changes.js'
import {
  announcesChecksums,
  BEGINNINGS,
  EVENT,
  eventOf,
  HARMLESS,
  type LogEvent,
  readCheckpoint,
  readName,
  readQueryDatabase,
  readRotation,
  readTableId,
} from './binlog/events.js'
import { compare, type Position } from './binlog/position.js'
import { ROWS_FORMATS, type Row, type RowsFormat, readRows, readShape, type Shape } from './binlog/rows.js'
import { MIN_SLOW_COMMIT_BYTES, type SlowCommit } from './slow-commits.js'
import { effectOf } from './statements.js'
import { keyOfCell, unknownKey } from './tables/row-keys.js'
import { type Cascade, cascadesOf, type Watched, type WatchedTables, withDescendants } from './tables/watched-tables.js'

/** Is notified when the binary log suggests that a table's definition may have changed. */
export interface SchemaObserver {
  mayBeAltered(table: Watched): void
  /** Reports the numeric ID that the binary log currently uses for the table. */
  sawTableId(table: Watched, id: number): void
}

/**
 * The minimum number of recent transaction start positions to keep. When MySQL reports N unfinished commits, the next
 * poll starts N transactions back. If fewer positions are known, the cursor doesn't advance.
 */
const KEPT_STARTS = 10_000
/** The limit on remembered table maps. Rows events come soon after their table map, so older maps can be dropped. */
const MAX_TABLE_MAPS = 10_000
/** Statements longer than this aren't searched for table names, to avoid blocking the event loop. */
const MAX_STATEMENT_BYTES = 256 * 1024
/**
 * Cells longer than this are assumed to have changed, because comparing them would block the event loop. InnoDB index
 * keys are always shorter.
 */
const MAX_COMPARED_BYTES = 4096
/** A MariaDB GTID event that's longer than this has been padded. Otherwise, it takes at most about 200 bytes. */
const MAX_UNPADDED_GTID_BYTES = 1024

export class LogReader {
  readonly changes: Changes<Watched> = new Changes()
  /** Where the next event begins. */
  position: Position
  /** The start of the log range that `changes` covers. */
  from: Position
  /** The start positions of the most recent transactions since `from`, whichever tables they changed. */
  starts: Position[] = []
  /**
   * Whether MariaDB has switched to a new log file while commits in an earlier one may still be unfinished. It's set by
   * a checkpoint event that names an earlier file, and cleared by the next transaction or by a checkpoint for the
   * current file.
   */
  isRotating = false
  /**
   * The log file named by MariaDB's latest checkpoint event, which guarantees that all commits in earlier files have
   * finished.
   */
  checkpointedFile: string | undefined
  /**
   * The positions of recent log rotation and checkpoint events. Together with `starts`, these are the positions where a
   * transaction can have ended.
   */
  rotationsAndCheckpoints: Position[] = []
  /** Whether MariaDB has written a checkpoint since the latest transaction. */
  endsInCheckpoint = false
  /**
   * The start of the latest *large commit*. Since version 11.7, MariaDB turns the temporary file of a transaction above
   * 128 MB into the next log file, and pads its GTID event to fill the space reserved for that file's header.
   *
   * @see `get_gtid_event_pad_data_size` in MariaDB's `sql/log.cc`
   */
  largeCommit: Position | undefined
  /** The one-phase commits since `from` that are large enough to stay invisible for long. */
  slowCommits: (SlowCommit & { readonly start: Position })[] = []
  #lastOnePhaseCommit: Position | undefined
  /**
   * Whether the reader has lost its position and must be discarded. This happens if an event's position is unreadable
   * or moves backward, or if the log file was replaced.
   */
  isLost = false
  /**
   * The position under which changes are recorded: the start of the current transaction, or of the latest unrecognized
   * event if that came later.
   */
  #transaction: Position
  #hasChecksums = false
  /** The ids of the XA transactions that were committed since `from`. */
  readonly #xids = new Changes<'committed'>()
  /**
   * Maps each table ID in the current transaction to its table and column sizes, or to `null` if its rows can be
   * skipped.
   */
  readonly #maps = new Map<number, { table: Watched; shape: Shape | undefined } | null>()

  constructor(
    readonly watchedTables: WatchedTables,
    private readonly observer: SchemaObserver,
    from: Position,
  ) {
    this.from = from
    this.#transaction = from
    this.position = { file: from.file, offset: from.offset }
  }

  /**
   * Whether the reader has read up to `end`. It must also have read the file's format description event, which shows
   * that the server has accepted the start position, and that the file has not been replaced.
   */
  hasReached(end: Position): boolean {
    return this.position.createdAt !== undefined && compare(this.position, end) >= 0
  }

  /**
   * Whether a transaction after the `from` position changed a watched table without using two-phase commit. In the log,
   * such a transaction ends with a `COMMIT` statement instead of an XID event.
   */
  hasOnePhaseCommit(): boolean {
    return this.#lastOnePhaseCommit !== undefined && compare(this.#lastOnePhaseCommit, this.from) >= 0
  }

  /** Discards everything recorded before `from`, because the follower has already processed it. */
  forgetBefore(from: Position): void {
    this.from = from
    this.starts = this.starts.filter((start) => compare(start, from) >= 0)
    this.rotationsAndCheckpoints = this.rotationsAndCheckpoints.filter((place) => compare(place, from) >= 0)
    this.slowCommits = this.slowCommits.filter(({ start }) => compare(start, from) >= 0)
    this.changes.forgetBefore(from)
    this.#xids.forgetBefore(from)
  }

  /**
   * Returns the IDs of the XA transactions committed after the `from` position, `null` if some IDs are unknown, or
   * `undefined` if there were no such commits.
   */
  committedXids(): string[] | null | undefined {
    return this.#xids.of('committed')
  }

  /** Reads the next event. Never throws. */
  take(bytes: Uint8Array): void {
    try {
      const event = eventOf(bytes, this.#hasChecksums)
      if (event.type === EVENT.ROTATE) {
        this.#rotate(readRotation(event.body))
        return
      }
      if (event.type === EVENT.FORMAT_DESCRIPTION) this.#beginFile(event.timestamp, announcesChecksums(bytes))
      else this.#interpret(event)
      const { file, offset, createdAt } = this.position
      if (event.nextOffset > offset) this.position = { file, offset: event.nextOffset, createdAt }
    } catch {
      this.isLost = true
    }
  }

  #rotate(next: Position): void {
    this.isLost ||= compare(next, this.position) < 0
    this.#noteRotationOrCheckpoint()
    this.position = next
  }

  #noteRotationOrCheckpoint(): void {
    if (this.rotationsAndCheckpoints.push(this.position) > KEPT_STARTS) this.rotationsAndCheckpoints.shift()
  }

  #beginFile(createdAt: number, hasChecksums: boolean): void {
    this.#hasChecksums = hasChecksums
    this.position = { ...this.position, createdAt }
    this.isLost ||= this.position.file === this.from.file && (this.from.createdAt ?? createdAt) !== createdAt
  }

  #interpret({ type, body }: LogEvent): void {
    const format = ROWS_FORMATS.get(type)
    try {
      if (format !== undefined) this.#takeRows(body, format)
      else if (BEGINNINGS.has(type)) this.#beginTransaction(type, body)
      else if (type === EVENT.TABLE_MAP) this.#takeTableMap(body)
      else if (type === EVENT.QUERY) this.#takeStatement(body)
      else if (type === EVENT.MARIADB_CHECKPOINT) this.#takeCheckpoint(body)
      else if (!HARMLESS.has(type)) this.#takeUnknown()
    } catch {
      this.#takeUnknown()
    }
  }

  /**
   * Treats an unrecognized event as a change to every table. The event may not belong to the previous transaction, so
   * the change is recorded at its own position, to avoid being discarded with that transaction. That position isn't
   * added to `starts`, because it could also be in the middle of a transaction, where reading can't resume.
   */
  #takeUnknown(): void {
    this.#transaction = this.position
    this.#changeWhole(this.watchedTables.watched, true)
  }

  #takeCheckpoint(body: Bytes): void {
    this.#noteRotationOrCheckpoint()
    this.checkpointedFile = readCheckpoint(body)
    this.isRotating = this.checkpointedFile !== this.position.file
    this.endsInCheckpoint = true
  }

  #beginTransaction(type: number, body: Bytes): void {
    if (type === EVENT.MARIADB_GTID && body.left > MAX_UNPADDED_GTID_BYTES) this.largeCommit = this.position
    this.endsInCheckpoint = false
    this.isRotating = false
    this.#transaction = this.position
    this.#maps.clear()
    if (!this.#isPassed()) this.starts.push(this.position)
    if (this.starts.length > 2 * KEPT_STARTS) this.starts = this.starts.slice(-KEPT_STARTS)
  }

  /** Whether the current transaction precedes the cursor, which means that another process has already handled it. */
  #isPassed(): boolean {
    return compare(this.#transaction, this.from) < 0
  }

  #takeTableMap(body: Bytes): void {
    const id = readTableId(body)
    const table = this.watchedTables.find({ database: readName(body), name: readName(body) })
    if (this.#maps.size >= MAX_TABLE_MAPS) this.#maps.clear()
    if (table !== undefined) this.observer.sawTableId(table, id)
    const needsRows = table !== undefined && !this.#isPassed()
    this.#maps.set(id, needsRows ? { table, shape: ifReadable(() => readShape(body, table.width)) } : null)
  }

  #takeStatement(body: Bytes): void {
    const database = this.watchedTables.fold(readQueryDatabase(body))
    if (body.left > MAX_STATEMENT_BYTES) throw new RangeError('a statement is too long')
    const statement = body.text()
    if (statement === 'COMMIT' && this.changes.hasAnyOf(this.#transaction)) this.#takeOnePhaseCommit()
    const { tables, mayAlter, xid } = effectOf(statement, database, this.watchedTables.watched)
    this.#changeWhole(tables, mayAlter)
    if (xid !== undefined) this.#xids.add('committed', this.#transaction, xid === null ? null : [xid])
  }

  #takeOnePhaseCommit(): void {
    const start = this.#transaction
    this.#lastOnePhaseCommit = start
    const bytes = this.position.offset - start.offset
    if (bytes < MIN_SLOW_COMMIT_BYTES) return
    const changes: Record<string, string[] | null> = {}
    for (const { relation, watched } of this.watchedTables.catalog.values()) {
      const keys = this.changes.ofTransaction(watched, start)
      if (keys !== undefined) changes[relation] = keys
    }
    this.slowCommits.push({ start, bytes, changes })
  }

  #takeRows(body: Bytes, format: RowsFormat): void {
    const map = this.#maps.get(readTableId(body))
    if (map === undefined) throw new RangeError('rows have no table map')
    if (map === null) return
    const { table, shape } = map
    const needsKeys = table.followed.size > 0 && !this.changes.isWhole(table, this.#transaction)
    const cascades = table.cascades.filter((cascade) => this.#needsParentRows(cascade, format))
    const rows = needsKeys || cascades.length > 0 ? shape && ifReadable(() => readRows(body, format, shape)) : []
    if (rows === undefined) {
      this.#changeWhole([table], false)
      return
    }
    this.changes.add(table, this.#transaction, needsKeys ? keysOf(table, rows) : [])
    if (format.action === 'delete') {
      for (const cascade of table.cascades) this.#cascadeDeletion(cascade, rows)
      return
    }
    const moved = cascades
      .flatMap(({ referenced }) => referenced)
      .filter((place) => rows.some((row) => mayDiffer(row, place)))
    for (const child of cascadesOf(table, moved)) this.changes.add(child, this.#transaction, null)
  }

  /** Whether parsing the parent's rows can narrow down which child rows a cascade affects. */
  #needsParentRows({ child, onDelete, onUpdate }: Cascade, { action }: RowsFormat): boolean {
    if (action === 'update') return onUpdate
    const needsKeys = child.followed.size > 0 && !this.changes.isWhole(child, this.#transaction)
    return action === 'delete' && onDelete === 'deleted' && needsKeys
  }

  /**
   * Records the effects of deleting `parents` through one foreign key. Row values can only be inferred for the direct
   * child table, so tables further down the cascade are treated as entirely changed. That includes the child itself if
   * the foreign keys form a cycle.
   */
  #cascadeDeletion(cascade: Cascade, parents: readonly Row[]): void {
    const { child, columns, onDelete } = cascade
    if (onDelete === undefined) return
    const isDeleted = onDelete === 'deleted'
    this.changes.add(child, this.#transaction, isDeleted ? keysOfChildren(cascade, parents) : null)
    for (const descendant of cascadesOf(child, isDeleted ? 'deleted' : columns)) {
      this.changes.add(descendant, this.#transaction, null)
    }
  }

  /**
   * Marks these tables and their foreign key descendants as entirely changed. `mayAlter` also applies to descendants,
   * because renaming a table or column alters the foreign keys that reference it.
   */
  #changeWhole(tables: readonly Watched[], mayAlter: boolean): void {
    for (const table of withDescendants(tables)) {
      if (mayAlter) this.observer.mayBeAltered(table)
      if (!this.#isPassed()) this.changes.add(table, this.#transaction, null)
    }
  }
}

function keysOf({ followed }: Watched, rows: readonly Row[]): string[] {
  const keys: string[] = []
  for (const column of followed.values()) {
    for (const row of rows) {
      keys.push(keyOfCell(column, row.cells[column.place]))
      if (mayDiffer(row, column.place)) keys.push(keyOfCell(column, row.updated[column.place]))
    }
  }
  return keys
}

/**
 * Returns the row keys, such as `author_id=7`, to invalidate when deleting `parents` cascades to a child table. The
 * child rows aren't logged, so their foreign key values are taken from the parents, and their other columns are treated
 * as unknown.
 */
function keysOfChildren({ child, placesInParent }: Cascade, parents: readonly Row[]): string[] {
  return [...child.followed.values()].flatMap((column) => {
    const place = placesInParent.get(column.name)
    return place === undefined ? [unknownKey(column.name)] : parents.map(({ cells }) => keyOfCell(column, cells[place]))
  })
}

/** Whether an update may have changed a column. */
function mayDiffer({ cells, updated }: Row, place: number): boolean {
  const before = cells[place]
  const after = updated[place]
  if (after === undefined) return false
  if (!before || !after) return before !== after
  if (before.length !== after.length || before.length > MAX_COMPARED_BYTES) return true
  return before.some((byte, index) => byte !== after[index])
}

function ifReadable<T>(read: () => T): T | undefined {
  try {
    return read()
  } catch {
    return undefined
  }
}
