/** Prepares tables for narrow screens, where theme/site.css shows each row of a table of sentences as a block. */
import type { MarkdownRenderer } from 'vitepress'

type Token = ReturnType<MarkdownRenderer['parse']>[number]

/** A table with a cell of more characters than this holds sentences. Tables of figures stay tables, and scroll. */
const MAX_SHORT_CELL = 40

/** Gives each cell in a table of sentences the heading of its column as `data-label`. */
export function labelCells(tokens: readonly Token[]): void {
  let start = 0
  for (const [index, { type }] of tokens.entries()) {
    if (type === 'table_open') start = index
    if (type === 'table_close') labelTable(tokens.slice(start, index))
  }
}

function labelTable(table: readonly Token[]): void {
  const headings = cellsOf(table, 'th_open')
  const cells = cellsOf(table, 'td_open')
  const hasFigures = headings.some(({ token }) => token.attrGet('style') === 'text-align:right')
  if (hasFigures || cells.every(({ text }) => text.length <= MAX_SHORT_CELL)) return
  for (const [index, { token }] of cells.entries()) token.attrSet('data-label', headings[index % headings.length]!.text)
}

function cellsOf(table: readonly Token[], type: 'th_open' | 'td_open'): { token: Token; text: string }[] {
  return table.flatMap((token, index) => {
    if (token.type !== type) return []
    // The content of a cell is the token after the one that opens it.
    const parts = table[index + 1]?.children ?? []
    return [{ token, text: parts.map(({ content }) => content).join('') }]
  })
}
