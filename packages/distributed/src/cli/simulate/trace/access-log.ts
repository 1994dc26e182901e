/** Access logs of web servers: the Common and Combined Log Formats, and others that quote the request line. */
import { parseEntrySize, selectColumns } from './columns.js'
import { type Format, type Layout, type Line, mostLines, type RequestSink, type TraceOptions } from './layout.js'

const REQUEST = /(?:^|\s)"([A-Z]+) (\S+)(?: HTTP\/[\d.]+)?"(?:\s+(\d{3})\s+(\d+|-)(?!\S)|(?<=HTTP\/[\d.]+")(?=\s|$))/

export const accessLog: Format = {
  name: 'access-log',
  matches: (sample: readonly Line[]): boolean => mostLines(sample, (text) => REQUEST.test(text)),
  open(_sample: readonly Line[], options: TraceOptions): Layout {
    const { key, size } = selectColumns({ names: ['url', 'bytes'], example: [] }, options)
    if (key !== 0 || size === 0) throw new Error('in an access log, the key is url and the size is bytes')
    const hasSizes = size !== undefined
    return {
      description: `an access log, using the URL of each GET and HEAD as the key${hasSizes ? ' and the bytes sent as the size' : ''}`,
      hasSizes,
      read(text: string, _number: number, sink: RequestSink): void {
        const [, method, url, status, bytes = '-'] = REQUEST.exec(text) ?? []
        if (url === undefined) return sink.skip('lines without a request')
        if (method !== 'GET' && method !== 'HEAD') return sink.skip('other methods')
        // These responses have a partial or empty body, so their length isn't the entry's size.
        const isPartial = method === 'HEAD' || status === '304' || status === '206'
        sink.add(url, hasSizes ? (isPartial ? 0 : parseEntrySize(bytes)) : undefined)
      },
    }
  },
}
