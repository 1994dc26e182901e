/** Lists the supported trace formats and detects which one a trace uses. */
import { CacheConfigError } from '@mtaio/exceptions'
import { quote } from '../../terminal.js'
import { accessLog } from './access-log.js'
import { arc } from './arc.js'
import { isColumnNumber } from './columns.js'
import { SPACE } from './csv.js'
import { jsonLines } from './json-lines.js'
import { keyList } from './key-list.js'
import type { Format, Layout, Line, TraceOptions } from './layout.js'
import { redisMonitor } from './redis-monitor.js'
import { csv, twitter } from './table.js'

/** The formats in detection order. The first match wins, and `keyList` matches any trace. */
const FORMATS: readonly Format[] = [jsonLines, redisMonitor, accessLog, arc, twitter, csv, keyList]

export const FORMAT_NAMES = FORMATS.map(({ name }) => name).sort()

/** @throws CacheConfigError listing the formats */
export function parseFormat(text: string): Format {
  const format = FORMATS.find(({ name }) => name === text.toLowerCase())
  if (format === undefined) throw new CacheConfigError(`unknown format ${quote(text)}: use ${FORMAT_NAMES.join(', ')}`)
  return format
}

/** @throws Error that names the missing or wrong option */
export function detectLayout(sample: readonly Line[], options: TraceOptions, fileName: string): Layout {
  if (options.format !== undefined) return options.format.open(sample, options)
  const format = FORMATS.find((each) => each.matches(sample, options, fileName))!
  if (format !== jsonLines && isJsonDocument(sample)) {
    throw new Error("it is a JSON document; put one request on each line, as with jq -c '.[]' FILE | mtaio simulate -")
  }
  // A numeric `--key-column` refers to a position in the line, so parse the trace as plain columns even if it's a known
  // log format.
  if (isColumnNumber(options.keyColumn) && format !== jsonLines) {
    const isSpaced = format === accessLog || format === redisMonitor
    return csv.open(sample, { ...options, delimiter: options.delimiter ?? (isSpaced ? SPACE : undefined) })
  }
  return format.open(sample, options)
}

function isJsonDocument(sample: readonly Line[]): boolean {
  const start = sample[0]!.text.trim()
  return start === '[' || start === '{' || (sample.length === 1 && /^\[\s*["{]/.test(start))
}
