/**
 * The events of the binary log, as far as the follower reads them. A transaction looks like this:
 *
 *     GTID, QUERY "BEGIN", then for each statement TABLE_MAP and WRITE_ROWS, UPDATE_ROWS or DELETE_ROWS, and at last XID
 *
 * DDL is a GTID and a QUERY. Each file begins with a FORMAT_DESCRIPTION, and ends with a ROTATE that names the next file.
 *
 * @see `Log_event_type` and the lengths of headers in MySQL's `binlog_event.h`; for types from 160 on, MariaDB's `sql/log_event.h`
 */
import { Bytes } from './bytes.js'
import type { Position } from './position.js'

export const EVENT = {
  QUERY: 2,
  STOP: 3,
  ROTATE: 4,
  INTVAR: 5,
  RAND: 13,
  USER_VAR: 14,
  FORMAT_DESCRIPTION: 15,
  XID: 16,
  TABLE_MAP: 19,
  WRITE_ROWS_V1: 23,
  UPDATE_ROWS_V1: 24,
  DELETE_ROWS_V1: 25,
  HEARTBEAT: 27,
  IGNORABLE: 28,
  ROWS_QUERY: 29,
  WRITE_ROWS: 30,
  UPDATE_ROWS: 31,
  DELETE_ROWS: 32,
  GTID: 33,
  ANONYMOUS_GTID: 34,
  PREVIOUS_GTIDS: 35,
  TRANSACTION_CONTEXT: 36,
  VIEW_CHANGE: 37,
  XA_PREPARE: 38,
  PARTIAL_UPDATE_ROWS: 39,
  HEARTBEAT_V2: 41,
  GTID_TAGGED: 42,
  MARIADB_ANNOTATE_ROWS: 160,
  MARIADB_CHECKPOINT: 161,
  MARIADB_GTID: 162,
  MARIADB_GTID_LIST: 163,
  MARIADB_START_ENCRYPTION: 164,
} as const

/** Each transaction begins with one of these events, even if GTIDs are switched off. */
export const BEGINNINGS: ReadonlySet<number> = new Set([
  EVENT.GTID,
  EVENT.ANONYMOUS_GTID,
  EVENT.GTID_TAGGED,
  EVENT.MARIADB_GTID,
])

/** The event types that never change rows, and so can be ignored. */
export const HARMLESS: ReadonlySet<number> = new Set([
  EVENT.STOP,
  EVENT.INTVAR,
  EVENT.RAND,
  EVENT.USER_VAR,
  EVENT.XID,
  EVENT.IGNORABLE,
  EVENT.ROWS_QUERY,
  EVENT.PREVIOUS_GTIDS,
  EVENT.TRANSACTION_CONTEXT,
  EVENT.VIEW_CHANGE,
  EVENT.XA_PREPARE,
  EVENT.MARIADB_ANNOTATE_ROWS,
  EVENT.MARIADB_GTID_LIST,
  EVENT.MARIADB_START_ENCRYPTION,
])

/** The offset of a log file's first event, which follows a 4-byte magic number. */
export const FIRST_OFFSET = 4

/** The lengths of fields, in bytes. */
const LENGTH = {
  timestamp: 4,
  type: 1,
  serverId: 4,
  size: 4,
  offset: 4,
  flags: 2,
  checksum: 4,
  tableId: 6,
  longOffset: 8,
  threadId: 4,
  duration: 4,
  errorCode: 2,
  terminator: 1,
} as const
const CHECKSUM_CRC32 = 1

export interface LogEvent {
  readonly type: number
  /** The event's Unix timestamp, in seconds. */
  readonly timestamp: number
  /**
   * The file offset of the next event. It's 0 in synthetic events that the server generates for the client, and inside
   * transactions on newer MariaDB versions.
   */
  readonly nextOffset: number
  readonly body: Bytes
}

/**
 * Parses an event's header.
 *
 * @throws `RangeError` unless `bytes` contains exactly one complete event.
 */
export function eventOf(bytes: Uint8Array, hasChecksum: boolean): LogEvent {
  const body = new Bytes(bytes, 0, bytes.length - (hasChecksum ? LENGTH.checksum : 0))
  const timestamp = body.integer(LENGTH.timestamp)
  const type = body.integer(LENGTH.type)
  body.skip(LENGTH.serverId)
  if (body.integer(LENGTH.size) !== bytes.length) throw new RangeError('an event of the binary log has a wrong size')
  const nextOffset = body.integer(LENGTH.offset)
  body.skip(LENGTH.flags)
  return { type, timestamp, nextOffset, body }
}

/** A heartbeat only says that the server has nothing to send. */
export function isHeartbeat(bytes: Uint8Array): boolean {
  const type = bytes[LENGTH.timestamp]
  return type === EVENT.HEARTBEAT || type === EVENT.HEARTBEAT_V2
}

/**
 * Whether a log file's events end with a checksum. The file's format description event names the algorithm in the byte
 * before its own checksum.
 */
export function announcesChecksums(formatDescription: Uint8Array): boolean {
  return formatDescription.at(-LENGTH.checksum - 1) === CHECKSUM_CRC32
}

/** Reads a `ROTATE` event and returns the position where the log continues. */
export function readRotation(body: Bytes): Position {
  return { offset: body.integer(LENGTH.longOffset), file: body.text() }
}

/** Reads a MariaDB checkpoint event, which names the oldest log file that may contain an unfinished commit. */
export function readCheckpoint(body: Bytes): string {
  return body.text(body.integer(LENGTH.size))
}

/** Reads a `QUERY` event up to the start of its SQL text, and returns the statement's default database. */
export function readQueryDatabase(body: Bytes): string {
  body.skip(LENGTH.threadId + LENGTH.duration)
  const nameLength = body.integer(1)
  body.skip(LENGTH.errorCode)
  const variablesLength = body.integer(2)
  body.skip(variablesLength)
  return readName(body, nameLength)
}

/** Reads the header of a table map or rows event, and returns the table ID that links the two. */
export function readTableId(body: Bytes): number {
  const id = body.integer(LENGTH.tableId)
  body.skip(LENGTH.flags)
  return id
}

/**
 * Reads a null-terminated database or table name. By default, its length is read from a one-byte prefix, as in table
 * map events.
 */
export function readName(body: Bytes, length = body.integer(1)): string {
  const name = body.text(length)
  body.skip(LENGTH.terminator)
  return name
}
