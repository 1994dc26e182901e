/** Splits lines into cells: CSV as in RFC 4180 with any delimiter, or columns that are separated by whitespace. */
import { CacheConfigError } from '@mtaio/exceptions'
import Papa from 'papaparse'
import { quote } from '../../terminal.js'

/** The space delimiter matches any run of whitespace. */
export const SPACE = ' '

const DELIMITER_NAMES: Readonly<Record<string, string>> = {
  comma: ',',
  semicolon: ';',
  tab: '\t',
  pipe: '|',
  space: SPACE,
}
/** A quoted cell may contain line breaks. Beyond this many, its closing quote is taken to be missing. */
const MAX_LINES_PER_ROW = 200

/** @throws CacheConfigError for text that cannot separate cells */
export function parseDelimiter(text: string): string {
  if (text === '\\t') return '\t'
  if (Object.hasOwn(DELIMITER_NAMES, text.toLowerCase())) return DELIMITER_NAMES[text.toLowerCase()]!
  if (/^[^"\r\n]+$/.test(text)) return text
  throw new CacheConfigError(`--delimiter must be a character such as ';', or tab or space, not ${quote(text)}`)
}

/** Describes a delimiter for the report, such as `comma-separated`. */
export function describeDelimiter(delimiter: string): string {
  const name = Object.keys(DELIMITER_NAMES).find((each) => DELIMITER_NAMES[each] === delimiter)
  return `${name ?? quote(delimiter)}-separated`
}

/** Parses one line at a time into rows of trimmed cells. */
export class RowParser {
  private pending: string[] = []

  constructor(private readonly delimiter: string) {}

  /** Whether the last line ended within a quoted cell. */
  get isWithinRow(): boolean {
    return this.pending.length > 0
  }

  /** Returns `undefined` if the row continues on the next line. @throws Error if a quote is never closed */
  push(line: string): string[] | undefined {
    const text = this.isWithinRow ? [...this.pending, line].join('\n') : line
    const cells = text.includes('"') ? this.splitQuoted(text) : this.split(text)
    if (cells === undefined) {
      if (this.pending.push(line) > MAX_LINES_PER_ROW) this.end()
    } else if (this.isWithinRow) {
      this.pending = []
    }
    return cells
  }

  /** @throws Error if a quote is still open */
  end(): void {
    if (this.isWithinRow) throw new Error(`a quote in the row ${quote(this.pending[0]!)} is not closed`)
  }

  private split(text: string): string[] {
    return this.delimiter === SPACE ? text.trim().split(/\s+/) : text.split(this.delimiter).map((cell) => cell.trim())
  }

  private splitQuoted(text: string): string[] | undefined {
    const { delimiter } = this
    // The parser sees a quote only right after a delimiter, so padding outside of quotes is removed first.
    const unpadded =
      delimiter === SPACE
        ? text.trim().replace(/("(?:[^"\\]|\\.)*(?:"|\\?$))|\s+/g, (_, quoted?: string) => quoted ?? SPACE)
        : text.replace(/("[^"]*") *| +/g, withoutPadding)
    const { data, errors } = Papa.parse<string[]>(unpadded, { delimiter, newline: '\n' })
    if (errors.length === 0) return data[0]!.map((cell) => cell.trim())
    const isOpen = delimiter !== SPACE && errors.every(({ code }) => code === 'MissingQuotes')
    if (isOpen) return undefined
    if (this.isWithinRow) this.end()
    // Logs and TSV files do not quote their cells: in `"red shoes" cheap` the quotes are text.
    return this.split(text)
  }
}

/**
 * A `replace` callback that strips spaces around quoted cells. It checks for the following quote here, because checking
 * in the regex would cause quadratic backtracking on long runs of spaces.
 */
function withoutPadding(match: string, quoted: string | undefined, at: number, text: string): string {
  return quoted ?? (text[at + match.length] === '"' ? '' : match)
}
