/** Traces with one key per line. */
import { findKeyColumn, rejectColumns } from './columns.js'
import { type Format, isComment, type Layout, type Line, most, type RequestSink, type TraceOptions } from './layout.js'

const MAX_TITLE_LINES = 5
const SEPARATOR = /[\s,;|]/

export const keyList: Format = {
  name: 'keys',
  matches: (): boolean => true,
  open(sample: readonly Line[], options: TraceOptions): Layout {
    rejectColumns('a list of keys', options)
    const lines = sample.filter(({ text }) => !isComment(text))
    const keys = lines.map(({ text }) => text.trim())
    const isChosen = options.format !== undefined
    const firstLine = isChosen ? 0 : (lines[countTitles(keys)]?.number ?? 0)
    const mayHaveColumns = !isChosen && most(keys, (key) => SEPARATOR.test(key))
    return {
      description: mayHaveColumns
        ? 'one key per line (the whole line; --key-column picks a column)'
        : 'one key per line',
      hasSizes: false,
      ...(mayHaveColumns && {
        doubt: 'choose the key with --key-column, or use --format keys if each whole line is a key',
      }),
      read(text: string, number: number, sink: RequestSink): void {
        if (!isChosen && isComment(text)) sink.skip('comments')
        else if (number < firstLine) sink.skip('titles and headers')
        else sink.add(text.trim())
      },
    }
  },
}

/**
 * Counts the title lines at the start of a trace. Lines count as titles if they don't recur, and either end with a
 * header such as `key` or look different from all other lines.
 */
function countTitles(keys: readonly string[]): number {
  for (let count = 1; count <= Math.min(MAX_TITLE_LINES, keys.length - 2); count++) {
    const [last, rest] = [keys[count - 1]!, keys.slice(count)]
    if (rest.includes(last)) return 0
    const isHeader = /^"?[a-z][\w -]*"?$/i.test(last) && findKeyColumn([last]) !== undefined
    if (isHeader || rest.every((key) => /^\d+$/.test(key))) return /^\d+$/.test(last) ? 0 : count
    const isSentence = /\s/.test(last) && !rest.some((key) => /\s/.test(key))
    if (isSentence) return count + countTitles(rest)
  }
  return 0
}
