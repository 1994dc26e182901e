/** Reads the lines of a UTF-8 file or of the standard input. A file whose name ends in `.gz` is decompressed. */
import { createReadStream } from 'node:fs'
import { stat } from 'node:fs/promises'
import { pipeline } from 'node:stream'
import { ReadableStream, TextDecoderStream } from 'node:stream/web'
import { createGunzip } from 'node:zlib'
import { CacheConfigError } from '@mtaio/exceptions'

export const STDIN = '-'

const CHUNK_BYTES = 2 ** 16
const MAX_LINE_LENGTH = 16 * 2 ** 20
const LINE_END = /\r\n|\n|\r/
const NOT_TEXT =
  "it isn't UTF-8 text. If it's UTF-16 or Latin-1, convert it: iconv -f UTF-16 -t UTF-8 FILE | mtaio simulate - " +
  "(or -f LATIN1). If it's compressed, unpack it: gzip -dc FILE | mtaio simulate - (or zstd, xz, bzip2). " +
  "If it's a spreadsheet, export it as CSV"
const REASONS: Readonly<Record<string, string>> = {
  ENOENT: 'there is no such file; - reads the standard input',
  EISDIR: 'it is a directory; pass the files in it instead',
  Z_BUF_ERROR: 'its gzip data is truncated',
  Z_DATA_ERROR: "its gzip data is invalid; if the file isn't gzipped, remove .gz from its name",
  ERR_ENCODING_INVALID_ENCODED_DATA: NOT_TEXT,
}

export interface Batch {
  readonly lines: readonly string[]
  /** How much of the file has been read, from 0 to 1; `undefined` for a pipe. */
  readonly share: number | undefined
}

/** @throws CacheConfigError naming the source and why it cannot be read */
export async function* readLines(source: string): AsyncGenerator<Batch> {
  try {
    const size = source === STDIN ? 0 : (await stat(source)).size
    const file = source === STDIN ? undefined : createReadStream(source, { highWaterMark: CHUNK_BYTES })
    const input = file ?? process.stdin
    // The callback can ignore errors, because an error in either stream is thrown while reading the gunzip stream.
    const bytes = /\.gz$/i.test(source) ? pipeline(input, createGunzip({ chunkSize: CHUNK_BYTES }), () => {}) : input
    // Without `fatal`, invalid bytes would all become U+FFFD, which could make different keys identical.
    const text = ReadableStream.from(bytes).pipeThrough(new TextDecoderStream('utf-8', { fatal: true }))
    for await (const lines of splitLines(text)) {
      yield { lines, share: file && size > 0 ? file.bytesRead / size : undefined }
    }
  } catch (cause) {
    const { code = '', message } = cause as NodeJS.ErrnoException
    throw new CacheConfigError(`${displayName(source)} cannot be read: ${REASONS[code] ?? message}`, { cause })
  }
}

export function displayName(source: string): string {
  return source === STDIN ? 'stdin' : source
}

/** `readline` doesn't fit: it can't limit a line's length, and it also splits a key at U+2028. */
async function* splitLines(chunks: AsyncIterable<string>): AsyncGenerator<string[]> {
  let unfinished = ''
  let endedWithCr = false
  for await (const chunk of chunks) {
    // NUL is valid UTF-8, but it only occurs in binary files and UTF-16.
    if (chunk.includes('\0')) throw new Error(NOT_TEXT)
    const lines = chunk.slice(endedWithCr && chunk.startsWith('\n') ? 1 : 0).split(LINE_END)
    endedWithCr = chunk.endsWith('\r')
    lines[0] = unfinished + lines[0]
    if (lines[0].length > MAX_LINE_LENGTH)
      throw new Error('a line is longer than 16 MB; a trace has one request per line')
    unfinished = lines.pop()!
    yield lines
  }
  if (unfinished !== '') yield [unfinished]
}
