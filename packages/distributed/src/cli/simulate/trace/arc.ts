/**
 * The `.lis` block traces of the ARC paper (Megiddo and Modha, FAST 2003). A line has the first block, the number of blocks,
 * an unused field and a serial number. Each block is a request.
 */
import { quote } from '../../terminal.js'
import { rejectColumns } from './columns.js'
import {
  type Format,
  isComment,
  type Layout,
  type Line,
  mostLines,
  type RequestSink,
  type TraceOptions,
} from './layout.js'

const RANGE = /^\s*(\d{1,15})\s+(\d+)\s+(\d+)\s+(\d+)\s*$/
/** The maximum number of blocks per line. A larger count indicates a misread column, and could exhaust memory. */
const MAX_BLOCKS = 2 ** 20

export const arc: Format = {
  name: 'arc',
  matches(sample: readonly Line[], _options: TraceOptions, fileName: string): boolean {
    if (!mostLines(sample, (text) => RANGE.test(text))) return false
    if (/\.lis(\.gz)?$/i.test(fileName)) return true
    const ranges = sample.map(({ text }) => RANGE.exec(text)).filter((match) => match !== null)
    return (
      ranges.length > 2 && ranges.every(([, , , unused, serial], index) => unused === '0' && Number(serial) === index)
    )
  },
  open(sample: readonly Line[], options: TraceOptions): Layout {
    rejectColumns('an ARC trace', options)
    const firstLine = sample.find(({ text }) => RANGE.test(text))?.number ?? 0
    return {
      description: 'an ARC trace, using each block in a range as a key',
      hasSizes: false,
      read(text: string, number: number, sink: RequestSink): void {
        if (isComment(text)) return sink.skip('comments')
        if (number < firstLine) return sink.skip('titles and headers')
        const [, first = 0, count = Number.NaN] = (RANGE.exec(text) ?? []).map(Number)
        if (!(count <= MAX_BLOCKS)) {
          throw new Error(
            `${quote(text)} is not a range of up to ${MAX_BLOCKS} blocks: for other columns, pass --key-column`,
          )
        }
        for (let block = first; block < first + count; block++) sink.add(String(block))
      },
    }
  },
}
