/** Result types and table formatting for the `start` benchmark. */
import { markdownTable } from '../report/markdown-table.js'
import { nodeTitle } from '../report/numbers.js'

/** Medians of the rounds. Times are CPU milliseconds. */
export interface StartRow {
  readonly title: string
  readonly loader: 'import' | 'require'
  readonly peer: string
  readonly ms: number
  readonly peerMs: number
}

export interface StartResults {
  readonly rounds: number
  readonly rows: readonly StartRow[]
}

export function startTable({ rows }: StartResults, nodeVersion: string): string {
  return markdownTable(
    [nodeTitle(nodeVersion), 'mtaio (ms)', 'Alternative', 'Alternative (ms)'],
    rows.map(({ title, loader, peer, ms, peerMs }) => [
      `${title}, \`${loader}\``,
      ms.toFixed(0),
      peer,
      peerMs.toFixed(0),
    ]),
  )
}
