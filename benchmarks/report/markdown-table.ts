/** Markdown tables, padded so that they are also readable in a terminal. */

export type Align = 'left' | 'right'

/** @param rows - each as long as `heads`; a `|` within a cell is escaped */
export function markdownTable(
  heads: readonly string[],
  rows: readonly (readonly string[])[],
  aligns: readonly Align[] = heads.map((_, column) => (column === 0 ? 'left' : 'right')),
): string {
  const lines = [heads, ...rows].map((cells) => cells.map((cell) => cell.replaceAll('|', '\\|')))
  const widths = heads.map((_, column) => Math.max(3, ...lines.map((cells) => widthOf(cells[column]!))))
  const pad = (cell: string, column: number) => {
    const space = ' '.repeat(widths[column]! - widthOf(cell))
    return aligns[column] === 'right' ? space + cell : cell + space
  }
  const rule = widths.map((width, column) =>
    aligns[column] === 'right' ? `${'-'.repeat(width - 1)}:` : '-'.repeat(width),
  )
  const [head, ...body] = lines.map((cells) => `| ${cells.map(pad).join(' | ')} |`)
  return [head, `| ${rule.join(' | ')} |`, ...body].join('\n')
}

/** Counts Unicode code points rather than UTF-16 code units. */
function widthOf(text: string): number {
  return [...text].length
}

/** Like `markdownTable`, with every column aligned left. */
export function textTable(heads: readonly string[], rows: readonly string[][]): string {
  const aligns = heads.map((): Align => 'left')
  return markdownTable(heads, rows, aligns)
}
