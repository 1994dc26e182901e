/** What a run of `start` found, and its table. */
import { markdownTable } from '../report/markdown-table.js'

/** Medians of the rounds. Times are CPU milliseconds. */
export interface StartRow {
  readonly title: string
  readonly loader: 'import' | 'require'
  readonly peer: string
  readonly ms: number
  readonly peerMs: number
  /** Our time divided by the peer's, round by round. */
  readonly ratio: number
}

export interface StartResults {
  readonly rounds: number
  readonly rows: readonly StartRow[]
}

export function startTable({ rows }: StartResults): string {
  return markdownTable(
    ['', 'mtaio, ms', 'peer', 'peer, ms', 'times the peer'],
    rows.map(({ title, loader, peer, ms, peerMs, ratio }) => [
      `${title}, \`${loader}\``,
      ms.toFixed(0),
      peer,
      peerMs.toFixed(0),
      ratio.toFixed(2),
    ]),
  )
}
