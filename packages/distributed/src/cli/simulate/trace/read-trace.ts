/** Reads a trace into memory: detects its layout from the first lines, then streams the rest. Keys are kept as hashes only. */
import { basename } from 'node:path'
import { CacheConfigError } from '@mtaio/exceptions'
import { type Requests, RequestsBuilder } from '@mtaio/policies/simulator'
import { formatCount } from '../../units.js'
import { detectLayout } from './formats.js'
import { isComment, type Layout, type Line, type RequestSink, type TraceOptions } from './layout.js'
import { displayName, readLines } from './lines.js'
import { fillMissingSizes } from './missing-sizes.js'

/** The layout is detected from this many lines, or from fewer if they are long. */
const SAMPLE_LINES = 1000
const SAMPLE_CHARACTERS = 2 ** 22
/** If the best possible hit rate is below this value, the keys probably include a timestamp or request ID. */
const MIN_PLAUSIBLE_HIT_RATE = 0.01

export interface Trace {
  /** The name of the file, without its folder. */
  readonly name: string
  readonly requests: Requests
  readonly hasSizes: boolean
  /** A human-readable description of how the trace was parsed. */
  readonly layout: string
  /** How many lines or keys were not counted as requests, by reason. */
  readonly skipped: Readonly<Record<string, number>>
  readonly warnings: readonly string[]
}

/**
 * @param source - a path, or `-` for the standard input
 * @throws CacheConfigError naming the file, and the line or the option that is wrong
 */
export async function readTrace(
  source: string,
  options: TraceOptions,
  onProgress: (status: string) => void = () => {},
): Promise<Trace> {
  const reader = new TraceReader(displayName(source), options)
  for await (const { lines, share } of readLines(source)) {
    for (const text of lines) reader.push(text)
    const done = share === undefined ? '' : ` (${Math.floor(100 * share)} %)`
    onProgress(`${basename(displayName(source))}: read ${formatCount(reader.lineNumber, 'line')}${done}`)
  }
  return reader.finish()
}

class TraceReader implements RequestSink {
  lineNumber = 0
  private readonly builder = new RequestsBuilder()
  private readonly skipped: Record<string, number> = {}
  private readonly warnings = new Set<string>()
  private readonly sample: Line[] = []
  private sampledLines = 0
  private sampledCharacters = 0
  private layout: Layout | undefined

  constructor(
    private readonly path: string,
    private readonly options: TraceOptions,
  ) {}

  push(line: string): void {
    const number = ++this.lineNumber
    // Files that were concatenated have byte order marks in the middle, too.
    const text = line.startsWith('\ufeff') ? line.slice(1) : line
    if (text.trim() === '') return
    if (this.layout !== undefined) return this.read(this.layout, text, number)
    this.sample.push({ text, number })
    if (!isComment(text)) this.sampledLines++
    this.sampledCharacters += text.length
    if (this.sampledLines === SAMPLE_LINES || this.sampledCharacters > SAMPLE_CHARACTERS) this.readSample()
  }

  finish(): Trace {
    if (this.sample.length === 0) throw this.error('it is empty; a trace has one request per line')
    const layout = this.layout ?? this.readSample()
    try {
      layout.end?.()
    } catch (cause) {
      throw this.error((cause as Error).message)
    }
    if (this.builder.size === 0) {
      const skipped = Object.keys(this.skipped).join(', ')
      throw this.error(`it has no requests, only ${skipped || 'empty rows'}; it was read as ${layout.description}`)
    }
    const requests = this.builder.build()
    this.checkRepeats(requests, layout)
    this.completeSizes(requests)
    const { hasSizes, description } = layout
    const name = basename(this.path)
    return { name, requests, hasSizes, layout: description, skipped: this.skipped, warnings: [...this.warnings] }
  }

  add(key: string, size?: number): void {
    this.builder.add(key, size)
  }

  skip(reason: string): void {
    this.skipped[reason] = (this.skipped[reason] ?? 0) + 1
  }

  warn(warning: string): void {
    this.warnings.add(warning)
  }

  private readSample(): Layout {
    try {
      this.layout = detectLayout(this.sample, this.options, this.path)
    } catch (cause) {
      throw this.error((cause as Error).message)
    }
    for (const { text, number } of this.sample) this.read(this.layout, text, number)
    return this.layout
  }

  private read(layout: Layout, text: string, number: number): void {
    try {
      layout.read(text, number, this)
    } catch (cause) {
      throw new CacheConfigError(`${this.path}, line ${number}: ${(cause as Error).message}`)
    }
  }

  private checkRepeats({ ids, keys }: Requests, { doubt }: Layout): void {
    if (1 - keys / ids.length >= MIN_PLAUSIBLE_HIT_RATE) return
    if (keys === ids.length && doubt !== undefined) throw this.error(`no line occurs twice: ${doubt}`)
    const finding = keys === ids.length ? 'no key is requested twice' : 'hardly any key is requested twice'
    this.warn(`${finding}: ${doubt ?? 'check that the key has no time or request ID in it, and see --key-column'}`)
  }

  private completeSizes(requests: Requests): void {
    const { filledRequests, keysWithoutSize } = fillMissingSizes(requests)
    if (keysWithoutSize === requests.keys) throw this.error('all sizes are 0 or missing: check --size-column')
    if (filledRequests > 0) {
      this.warn(
        `${formatCount(filledRequests, 'request')} with size 0 or no size got the size of another request for the same key`,
      )
    }
    if (keysWithoutSize > 0) {
      this.warn(
        `${formatCount(keysWithoutSize, 'key')} with size 0 in every request took no space, so the hit rates may be too high`,
      )
    }
  }

  private error(problem: string): CacheConfigError {
    return new CacheConfigError(`${this.path}: ${problem}`)
  }
}
