/**
 * Splits a rows event into the raw bytes of each cell. Values aren't decoded here, so only each column type's length
 * matters.
 *
 * @see `Table_map_event` and `Rows_event` in MySQL's `rows_event.h`, `calc_field_size` in `binary_log_funcs.cpp`, and
 *   `pack_row` in `sql/rpl_record.cc`
 */
import { Bytes, isSet } from './bytes.js'
import { EVENT } from './events.js'

/** A cell's bytes; `null` for NULL; `undefined` if the row leaves the column out, as with `binlog_row_image = MINIMAL`. */
export type Cell = Uint8Array | null | undefined

/** A changed row, with its cells indexed by column position. */
export interface Row {
  /** The row as it was inserted or deleted, or as it was before its update. */
  readonly cells: readonly Cell[]
  /** The row after its update. A column that is left out has not changed. */
  readonly updated: readonly Cell[]
}

export interface RowsFormat {
  readonly action: 'insert' | 'update' | 'delete'
  /** Whether the event has a header of variable length. MySQL writes one, and MariaDB does not. */
  readonly hasExtraHeader: boolean
  /** Whether an update may have only the changed parts of JSON values. */
  readonly isPartial?: boolean
}

/** Maps each type of rows event to its format. */
export const ROWS_FORMATS: ReadonlyMap<number, RowsFormat> = new Map<number, RowsFormat>([
  [EVENT.WRITE_ROWS_V1, { action: 'insert', hasExtraHeader: false }],
  [EVENT.UPDATE_ROWS_V1, { action: 'update', hasExtraHeader: false }],
  [EVENT.DELETE_ROWS_V1, { action: 'delete', hasExtraHeader: false }],
  [EVENT.WRITE_ROWS, { action: 'insert', hasExtraHeader: true }],
  [EVENT.UPDATE_ROWS, { action: 'update', hasExtraHeader: true }],
  [EVENT.DELETE_ROWS, { action: 'delete', hasExtraHeader: true }],
  [EVENT.PARTIAL_UPDATE_ROWS, { action: 'update', hasExtraHeader: true, isPartial: true }],
])

/** A cell's size: either a fixed number of bytes, or variable, with a length field that's `prefix` bytes long. */
type Size = number | { readonly prefix: number }

/** How the rows of a table are laid out. */
export interface Shape {
  readonly sizes: readonly Size[]
  readonly jsonColumns: number
}

/**
 * MySQL's column type codes (`enum_field_types`). `BLOB` also covers `TEXT`, and `STRING` covers `CHAR`, `BINARY`,
 * `ENUM`, and `SET`.
 */
const TYPE = {
  TINY: 1,
  SHORT: 2,
  LONG: 3,
  FLOAT: 4,
  DOUBLE: 5,
  LONGLONG: 8,
  INT24: 9,
  DATE: 10,
  YEAR: 13,
  VARCHAR: 15,
  BIT: 16,
  TIMESTAMP2: 17,
  DATETIME2: 18,
  TIME2: 19,
  VECTOR: 242,
  JSON: 245,
  NEWDECIMAL: 246,
  ENUM: 247,
  SET: 248,
  BLOB: 252,
  STRING: 254,
  GEOMETRY: 255,
} as const

const FIXED_SIZES: Readonly<Record<number, number>> = {
  [TYPE.TINY]: 1,
  [TYPE.SHORT]: 2,
  [TYPE.INT24]: 3,
  [TYPE.LONG]: 4,
  [TYPE.LONGLONG]: 8,
  [TYPE.DATE]: 3,
  [TYPE.YEAR]: 1,
}
/** The base sizes of temporal types, in bytes. Every two digits of fractional seconds add one byte. */
const TIME_SIZES: Readonly<Record<number, number>> = { [TYPE.TIMESTAMP2]: 4, [TYPE.DATETIME2]: 5, [TYPE.TIME2]: 3 }
/**
 * The size of the length field that starts a rows event's variable-length header. The length includes these two bytes.
 */
const EXTRA_HEADER_PREFIX = 2
const PARTIAL_JSON_UPDATES = 1
/** The cell limit per event, so that parsing doesn't block the event loop. By default, events are only about 8 kB. */
const MAX_CELLS = 50_000

/**
 * Reads the column sizes from a table map event.
 *
 * @param map - The event body, positioned after the database and table names.
 * @param width - The number of columns in the table's known definition.
 * @throws `RangeError` if a type is unknown, or if the column count differs, which makes column positions unreliable.
 */
export function readShape(map: Bytes, width: number): Shape {
  if (map.packedInteger() !== width) throw new RangeError('the log has other columns than the table')
  const types = [...map.take(width)]
  const metadata = new Bytes(map.take(map.packedInteger()))
  const sizes = types.map((type) => readSize(type, metadata))
  if (metadata.left > 0) throw new RangeError('a table map has unknown metadata')
  return { sizes, jsonColumns: types.filter((type) => type === TYPE.JSON).length }
}

/**
 * @param body - The body of a rows event, positioned after the table ID.
 * @throws `RangeError` if the rows don't match `shape`, or there are too many.
 */
export function readRows(body: Bytes, format: RowsFormat, shape: Shape): Row[] {
  if (format.hasExtraHeader) body.skip(body.integer(EXTRA_HEADER_PREFIX) - EXTRA_HEADER_PREFIX)
  if (body.packedInteger() !== shape.sizes.length) throw new RangeError('rows have other columns than their table map')
  const places = readPlaces(body, shape)
  const updatedPlaces = format.action === 'update' ? readPlaces(body, shape) : []
  // With minimal row images, a row that has only default values takes up zero bytes, so the rows can't be counted.
  if (places.length === 0) throw new RangeError('rows have no columns')
  const rows: Row[] = []
  do {
    if (rows.length * shape.sizes.length > MAX_CELLS) throw new RangeError('an event has too many rows')
    const cells = readCells(body, shape, places)
    if (format.isPartial) skipPartialOptions(body, shape)
    rows.push({ cells, updated: readCells(body, shape, updatedPlaces) })
  } while (body.left > 0)
  return rows
}

function readSize(type: number, metadata: Bytes): Size {
  if (type in FIXED_SIZES) return FIXED_SIZES[type]!
  if (type in TIME_SIZES) return TIME_SIZES[type]! + Math.ceil(metadata.integer(1) / 2)
  switch (type) {
    case TYPE.FLOAT:
    case TYPE.DOUBLE:
      return metadata.integer(1)
    case TYPE.BLOB:
    case TYPE.JSON:
    case TYPE.GEOMETRY:
    case TYPE.VECTOR:
      return { prefix: metadata.integer(1) }
    case TYPE.VARCHAR: {
      const maxBytes = metadata.integer(2)
      return { prefix: maxBytes > 255 ? 2 : 1 }
    }
    case TYPE.BIT: {
      const [oddBits, wholeBytes] = [metadata.integer(1), metadata.integer(1)]
      return wholeBytes + Math.sign(oddBits)
    }
    case TYPE.NEWDECIMAL: {
      const [precision, scale] = [metadata.integer(1), metadata.integer(1)]
      return bytesForDigits(precision - scale) + bytesForDigits(scale)
    }
    case TYPE.STRING: {
      const [realType, length] = [metadata.integer(1), metadata.integer(1)]
      if (realType === TYPE.ENUM || realType === TYPE.SET) return length
      // For a CHAR column wider than 255 bytes, MySQL stores the width's high bits in the type byte. A modified type
      // byte therefore means that values have a two-byte length prefix.
      return { prefix: realType === TYPE.STRING ? 1 : 2 }
    }
    default:
      throw new RangeError(`a column has the unknown type ${type}`)
  }
}

/** A DECIMAL packs nine digits into four bytes, and two of the remaining digits into each further byte. */
function bytesForDigits(digits: number): number {
  return Math.floor(digits / 9) * 4 + Math.ceil((digits % 9) / 2)
}

/** Returns the indexes of the columns that are present in the event's rows. */
function readPlaces(body: Bytes, { sizes }: Shape): number[] {
  const present = body.bitmap(sizes.length)
  return [...sizes.keys()].filter((place) => isSet(present, place))
}

function readCells(body: Bytes, { sizes }: Shape, places: readonly number[]): Cell[] {
  const nulls = body.bitmap(places.length)
  const cells: Cell[] = []
  for (const [index, place] of places.entries()) {
    const size = sizes[place]!
    cells[place] = isSet(nulls, index) ? null : body.take(typeof size === 'number' ? size : body.integer(size.prefix))
  }
  return cells
}

/**
 * Skips a partial JSON update's options, which include one bit per JSON column. The bits aren't needed, because partial
 * values are length-prefixed just like complete ones.
 */
function skipPartialOptions(body: Bytes, { jsonColumns }: Shape): void {
  const options = body.packedInteger()
  if (options === PARTIAL_JSON_UPDATES) body.bitmap(jsonColumns)
  else if (options !== 0) throw new RangeError('a row has unknown options')
}
