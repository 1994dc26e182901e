/**
 * Shared types for trace formats. A `Format` inspects the first lines of a trace and returns a `Layout`, which parses
 * every line.
 */

export interface TraceOptions {
  readonly format?: Format | undefined
  readonly delimiter?: string | undefined
  /** A column name or 1-based column number. */
  readonly keyColumn?: string | undefined
  readonly sizeColumn?: string | undefined
  /** Whether a cache size is given in bytes, so that a size column must be found even if none is named. */
  readonly needsSizes?: boolean
}

/** A line that is not blank. */
export interface Line {
  readonly text: string
  /** The 1-based line number. */
  readonly number: number
}

export interface Format {
  /** The value of `--format`. */
  readonly name: string
  /** Whether a trace that starts with these lines has this format. */
  matches(sample: readonly Line[], options: TraceOptions, fileName: string): boolean
  /** @throws Error that names the missing or wrong option */
  open(sample: readonly Line[], options: TraceOptions): Layout
}

export interface Layout {
  /** Describes the layout in the report, after the words "read as". */
  readonly description: string
  readonly hasSizes: boolean
  /**
   * Advice to show if almost no keys repeat. Set only when the layout had to guess which part of the line is the key.
   */
  readonly doubt?: string
  /** @throws Error that says what is wrong with the line */
  read(text: string, number: number, sink: RequestSink): void
  /** @throws Error if the trace ends within a record */
  end?(): void
}

export interface RequestSink {
  /** @param size - The entry's size in bytes, or 0 if the line doesn't include it. */
  add(key: string, size?: number): void
  /** Records that a line or key was skipped, and why. */
  skip(reason: string): void
  warn(warning: string): void
}

/**
 * Detects comment lines, such as `# exported today` or `#Version: 1.0` in W3C logs. `#fff` and `#hashtag` are treated
 * as keys.
 */
export function isComment(text: string): boolean {
  return /^\s*(#+|#[A-Z][\w-]*:|\/\/)(\s|$)/.test(text)
}

/**
 * Returns whether more than half of the items pass. Using a majority keeps titles and stray lines from affecting format
 * detection.
 */
export function most<T>(items: readonly T[], test: (item: T) => boolean): boolean {
  return items.filter(test).length * 2 > items.length
}

/** Like {@link most}, for the lines that are not comments. */
export function mostLines(sample: readonly Line[], test: (text: string) => boolean): boolean {
  return most(
    sample.map(({ text }) => text).filter((text) => !isComment(text)),
    test,
  )
}
