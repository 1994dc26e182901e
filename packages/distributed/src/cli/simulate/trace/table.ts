/** Traces with columns: CSV, TSV and aligned text, and the CSV of Twitter's cache traces. */
import { quote } from '../../terminal.js'
import { type Columns, parseEntrySize, selectColumns } from './columns.js'
import { describeDelimiter, RowParser, SPACE } from './csv.js'
import { type Format, isComment, type Layout, type Line, most, type RequestSink, type TraceOptions } from './layout.js'
import { inferShape, isDecoration, isTimeColumn, sameCells, type TableShape } from './table-shape.js'

const SPREADSHEET_ERROR = /^#(N\/A|[A-Z/0]+[!?])/

export const csv: Format = {
  name: 'csv',
  // A line with commas or spaces could be a single key, such as a SQL query, so look for a header or a timestamp column
  // before treating it as CSV.
  matches(sample: readonly Line[], options: TraceOptions): boolean {
    if (options.keyColumn !== undefined || options.sizeColumn !== undefined) return true
    const shape = inferShape(sample, options)
    if (shape.width < 2) return false
    const hasTime = Array.from({ length: shape.width }, (_, column) => isTimeColumn(shape, column)).includes(true)
    return hasTime || shape.header.length > 0 || options.needsSizes === true
  },
  open(sample: readonly Line[], options: TraceOptions): Layout {
    const shape = inferShape(sample, options)
    const isFirstColumnKey = shape.width === 1 || (options.sizeColumn !== undefined && !isTimeColumn(shape, 0))
    const columns = { names: shape.header, example: longestRow(shape), defaultKey: isFirstColumnKey ? 0 : undefined }
    return tableLayout(`${describeDelimiter(shape.delimiter)} columns`, shape, columns, options)
  },
}

/** @see https://github.com/twitter/cache-trace */
const TWITTER_COLUMNS = ['timestamp', 'key', 'key size', 'value size', 'client id', 'operation', 'ttl']
const TWITTER_OPERATION = TWITTER_COLUMNS.indexOf('operation')
const MEMCACHED_OPERATION = /^(gets?|set|add|replace|cas|append|prepend|delete|incr|decr)$/i

export const twitter: Format = {
  name: 'twitter',
  matches(sample: readonly Line[], options: TraceOptions): boolean {
    const { header, rows } = inferShape(sample, options)
    const isTwitterRow = (cells: readonly string[]): boolean =>
      MEMCACHED_OPERATION.test(cells[TWITTER_OPERATION] ?? '') &&
      cells.filter((cell) => /^\d/.test(cell)).length >= 5 &&
      !cells[TWITTER_COLUMNS.length]
    return header.length === 0 && most(rows, isTwitterRow)
  },
  open(sample: readonly Line[], options: TraceOptions): Layout {
    const isRead = (cells: readonly string[]): boolean => /^gets?$/i.test(cells[TWITTER_OPERATION] ?? '')
    const columns = { names: TWITTER_COLUMNS, example: [] }
    return tableLayout("Twitter's cache trace format", inferShape(sample, options), columns, options, isRead)
  },
}

function longestRow({ rows }: TableShape): readonly string[] {
  return rows.reduce((longest, cells) => (cells.length > longest.length ? cells : longest), [])
}

function tableLayout(
  name: string,
  { delimiter, header, firstLine }: TableShape,
  columns: Columns,
  options: TraceOptions,
  isRead: (cells: readonly string[]) => boolean = () => true,
): Layout {
  const { key, size, description } = selectColumns(columns, options)
  const lastColumn = Math.max(key, size ?? 0)
  const parser = new RowParser(delimiter)
  return {
    description: `${name}, ${description}`,
    hasSizes: size !== undefined,
    read(text: string, number: number, sink: RequestSink): void {
      if (!parser.isWithinRow) {
        // A leading # marks a comment, unless the first cell is the key or a spreadsheet error such as #N/A.
        const isCommentedOut = key > 0 && text.startsWith('#') && !SPREADSHEET_ERROR.test(text)
        if (isComment(text) || isCommentedOut) return sink.skip('comments')
        if (isDecoration(text)) return
        if (number < firstLine) return sink.skip('titles and headers')
      }
      const cells = parser.push(text)
      if (cells === undefined) return
      // Files that were concatenated repeat their header.
      if (sameCells(cells, header)) return sink.skip('titles and headers')
      if (cells.length <= lastColumn) {
        throw new Error(`${quote(text)} has no column ${lastColumn + 1}: remove the line, or check --delimiter`)
      }
      if (cells[key] === '') return sink.skip('rows without a key')
      if (!isRead(cells)) return sink.skip('operations other than get')
      if (delimiter !== SPACE && header.length > 0 && cells[header.length]) {
        sink.warn('some rows have more cells than the header; a key that contains the delimiter must be quoted')
      }
      sink.add(cells[key]!, size === undefined ? undefined : parseEntrySize(cells[size]!))
    },
    end: () => parser.end(),
  }
}
