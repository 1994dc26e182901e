/** Logs with one JSON object per line. Their columns are fields; nested ones are named with dots, as in `req.url`. */
import { quote } from '../../terminal.js'
import { findKeyColumn, parseEntrySize, selectColumns } from './columns.js'
import { type Format, type Layout, type Line, mostLines, type RequestSink, type TraceOptions } from './layout.js'

const MAX_DEPTH = 4
const TIME_FIELD = /^(@?timestamp|time|ts|date|level)$/i

export const jsonLines: Format = {
  name: 'jsonl',
  matches(sample: readonly Line[], { keyColumn }: TraceOptions): boolean {
    if (!mostLines(sample, (text) => parseFields(text) !== undefined)) return false
    // Require a key or log field. Without one, each whole object may itself be a key, such as a call's serialized
    // arguments.
    const names = fieldNames(sample)
    return keyColumn !== undefined || findKeyColumn(names) !== undefined || names.some((name) => TIME_FIELD.test(name))
  },
  open(sample: readonly Line[], options: TraceOptions): Layout {
    const names = fieldNames(sample)
    if (names.length === 0) throw new Error('it does not have one JSON object per line: leave out --format')
    const { key, size } = selectColumns({ names, example: [] }, options)
    return {
      description: `JSON Lines, key in ${quote(names[key]!)}${size === undefined ? '' : `, size in ${quote(names[size]!)}`}`,
      hasSizes: size !== undefined,
      read(text: string, _number: number, sink: RequestSink): void {
        const fields = parseFields(text)
        if (fields === undefined) return sink.skip('lines that are not JSON objects')
        const value = fields.get(names[key]!)
        if (value === undefined) return sink.skip('lines without a key')
        sink.add(value, size === undefined ? undefined : parseEntrySize(fields.get(names[size]!) ?? ''))
      },
    }
  },
}

function fieldNames(sample: readonly Line[]): string[] {
  return [...new Set(sample.flatMap(({ text }) => [...(parseFields(text)?.keys() ?? [])]))]
}

/** Parses a line into a map from field names to string values. Returns `undefined` if the line isn't a JSON object. */
function parseFields(text: string): Map<string, string> | undefined {
  // A JSON array with one element per line has commas at the ends of its lines.
  const json = text.trim().replace(/,$/, '')
  if (!json.startsWith('{')) return undefined
  try {
    return new Map(flatten(JSON.parse(quoteLongIntegers(json)), '', 1))
  } catch {
    return undefined
  }
}

/** Quotes long integers so that `JSON.parse` doesn't round distinct 64-bit IDs to the same key. */
function quoteLongIntegers(json: string): string {
  if (!/\d{16}/.test(json)) return json
  return json.replace(/"(?:[^"\\]|\\.)*(?:"|\\?$)|-?\d[\d.eE+-]*/g, (token) =>
    /^-?\d{16,}$/.test(token) ? `"${token}"` : token,
  )
}

function flatten(object: object, prefix: string, depth: number): [name: string, value: string][] {
  return Object.entries(object).flatMap(([name, value]): [string, string][] => {
    if (value === null) return []
    if (typeof value !== 'object') return [[prefix + name, String(value)]]
    if (Array.isArray(value) || depth === MAX_DEPTH) return [[prefix + name, JSON.stringify(value)]]
    return flatten(value, `${prefix}${name}.`, depth + 1)
  })
}
