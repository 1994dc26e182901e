/** The lines of a file or of the standard input: gzipped or not, in UTF-8, UTF-16 or Latin-1, with any line ending. */
import { isUtf8 } from 'node:buffer'
import { createReadStream } from 'node:fs'
import { stat } from 'node:fs/promises'
import { pipeline, Readable } from 'node:stream'
import { createGunzip } from 'node:zlib'
import { CacheConfigError } from '@mtaio/exceptions'

export const STDIN = '-'

const MAX_LINE_BYTES = 16 * 2 ** 20
const LINE_END = /\r\n|\n|\r/
const [LF, CR] = [0x0a, 0x0d]
/** The number of leading bytes needed to recognize any of the file signatures below. */
const SIGNATURE_BYTES = 6
const GZIP = '\x1f\x8b'
/** Windows PowerShell and Excel write UTF-16. */
const BYTE_ORDER_MARKS: Readonly<Record<string, string>> = { '\xff\xfe': 'utf-16le', '\xfe\xff': 'utf-16be' }
const UNSUPPORTED: readonly (readonly [signature: string, advice: string])[] = [
  ['\x28\xb5\x2f\xfd', 'it is compressed with zstd; use zstd -dc FILE | mtaio simulate -'],
  ['\xfd7zXZ', 'it is compressed with xz; use xz -dc FILE | mtaio simulate -'],
  ['BZh91A', 'it is compressed with bzip2; use bzip2 -dc FILE | mtaio simulate -'],
  ['PK\x03\x04', 'it is a ZIP archive or a spreadsheet; unpack it, or export it as CSV'],
]
const REASONS: Readonly<Record<string, string>> = {
  ENOENT: 'there is no such file; - reads the standard input',
  EISDIR: 'it is a directory; pass the files in it instead',
  Z_BUF_ERROR: 'its gzip data is truncated',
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
    const file = source === STDIN ? undefined : createReadStream(source, { highWaterMark: 2 ** 18 })
    for await (const bytes of wholeLines(transcode(decompress(file ?? process.stdin)))) {
      if (bytes.includes(0)) throw new Error('it is binary; a trace is text with one request per line')
      yield { lines: decodeLines(bytes), share: file && size > 0 ? file.bytesRead / size : undefined }
    }
  } catch (cause) {
    const { code = '', message } = cause as NodeJS.ErrnoException
    throw new CacheConfigError(`${displayName(source)} cannot be read: ${REASONS[code] ?? message}`, { cause })
  }
}

export function displayName(source: string): string {
  return source === STDIN ? 'stdin' : source
}

async function* decompress(input: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  const [signature, chunks] = await peek(input)
  const unsupported = UNSUPPORTED.find(([start]) => signature.startsWith(start))
  if (unsupported !== undefined) throw new Error(unsupported[1])
  // The callback can ignore errors, because an error in either stream is thrown while iterating over the gunzip stream.
  yield* signature.startsWith(GZIP) ? pipeline(Readable.from(chunks), createGunzip(), () => {}) : chunks
}

/** Turns UTF-16 into UTF-8. */
async function* transcode(input: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  const [signature, chunks] = await peek(input)
  const encoding = BYTE_ORDER_MARKS[signature.slice(0, 2)]
  if (encoding === undefined) return yield* chunks
  const decoder = new TextDecoder(encoding)
  for await (const chunk of chunks) yield Buffer.from(decoder.decode(chunk, { stream: true }))
}

/** Returns the first bytes as Latin-1, and all chunks from the start. */
async function peek(input: AsyncIterable<Buffer>): Promise<[signature: string, chunks: AsyncIterable<Buffer>]> {
  const iterator = input[Symbol.asyncIterator]()
  let head = Buffer.alloc(0)
  while (head.length < SIGNATURE_BYTES) {
    const next = await iterator.next()
    if (next.done) break
    head = Buffer.concat([head, next.value])
  }
  async function* chunks(): AsyncGenerator<Buffer> {
    yield head
    yield* { [Symbol.asyncIterator]: () => iterator }
  }
  return [head.toString('latin1', 0, SIGNATURE_BYTES), chunks()]
}

/** Regroups the chunks so that no line is split between two of them. */
async function* wholeLines(chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  let rest = Buffer.alloc(0)
  for await (const chunk of chunks) {
    const bytes = Buffer.concat([rest, chunk])
    // A CR in the last byte may be half of a CRLF.
    const end = 1 + Math.max(bytes.lastIndexOf(LF), bytes.subarray(0, -1).lastIndexOf(CR))
    if (end > 0) yield bytes.subarray(0, end)
    rest = bytes.subarray(end)
    if (rest.length > MAX_LINE_BYTES) throw new Error('a line is longer than 16 MB; a trace has one request per line')
  }
  if (rest.length > 0) yield rest
}

function decodeLines(bytes: Buffer): string[] {
  // Fall back to Latin-1 for invalid UTF-8. Otherwise, replacement characters could make different keys identical.
  const lines = isUtf8(bytes)
    ? bytes.toString().split(LINE_END)
    : bytes.toString('latin1').split(LINE_END).map(preferUtf8)
  if (lines.at(-1) === '') lines.pop()
  return lines
}

function preferUtf8(latin1: string): string {
  const bytes = Buffer.from(latin1, 'latin1')
  return isUtf8(bytes) ? bytes.toString() : latin1
}
