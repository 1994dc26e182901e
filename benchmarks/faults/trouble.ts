/** The kinds of failure that can be injected into a server or its connections. */
import type { LinkFault } from '../test-support.js'

export type Trouble =
  | LinkFault
  /** SIGSTOP, and SIGCONT at its end. */
  | { readonly what: 'pause' }
  /** SIGKILL, and a restart at its end: with what it held, for a server that writes it down. */
  | { readonly what: 'crash' }
  /** SIGKILL, and a restart with nothing at its end. */
  | { readonly what: 'loss' }

export interface TimedTrouble {
  readonly trouble: Trouble
  /** Of the node, by place. */
  readonly node: number
  /** Which part of its connections has it: 1 is all of them; less, and some clients fare better than others. */
  readonly share: number
  /** ms from the start of the round */
  readonly from: number
  readonly until: number
}

export function describeTrouble({ trouble, node, share, from, until }: TimedTrouble): string {
  const { what, ...more } = trouble
  const details = Object.values(more).map((value) => (typeof value === 'number' ? Number(value.toFixed(2)) : value))
  const whose = share < 1 ? ` for ${Math.round(share * 100)} % of connections` : ''
  return `${(from / 1000).toFixed(1)}–${(until / 1000).toFixed(1)} s: ${[what, ...details].join(' ')}, node ${node}${whose}`
}
