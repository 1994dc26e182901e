/** Formats the probe results as a table, with one row per probe and one column per library. */
import { type Align, markdownTable } from '../report/markdown-table.js'

export interface Column {
  readonly library: string
  /** The version of the library's main package. */
  readonly version: string
  /** The results by probe ID. */
  readonly cells: Readonly<Record<string, string>>
}

/** The format of `results/behaviour.json`. */
export interface Results {
  readonly node: string
  readonly columns: readonly Column[]
}

/** @param probes - one per row. Each `id` is a key in a column's `cells`. */
export function tableOf(
  probes: readonly { readonly id: string; readonly title: string }[],
  { columns }: Results,
): string {
  const heads = ['probe', ...columns.map(({ library }) => library)]
  const rows = [
    ['version', ...columns.map(({ version }) => version)],
    ...probes.map(({ id, title }) => [title, ...columns.map(({ cells }) => cells[id]!)]),
  ]
  return markdownTable(
    heads,
    rows,
    heads.map((): Align => 'left'),
  )
}
