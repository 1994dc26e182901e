/** The kinds of failure that can be injected into a server or its connections. */
import type { LinkFault } from '../test-support.js'

export type Fault =
  | LinkFault
  /** Sends SIGSTOP, and SIGCONT when the fault ends. */
  | { readonly what: 'pause' }
  /** Sends SIGKILL, and restarts the server with its persisted data when the fault ends. */
  | { readonly what: 'crash' }
  /** Sends SIGKILL, and restarts the server empty when the fault ends. */
  | { readonly what: 'loss' }

export interface TimedFault {
  readonly fault: Fault
  /** The index of the affected server. */
  readonly node: number
  /** The fraction of the server's connections that are affected. Below 1, some clients may not notice the fault. */
  readonly share: number
  /** When the fault begins, in ms from the start of the round. */
  readonly from: number
  readonly until: number
}

export function describeFault({ fault, node, share, from, until }: TimedFault): string {
  const { what, ...more } = fault
  const details = Object.values(more).map((value) => (typeof value === 'number' ? Number(value.toFixed(2)) : value))
  const scope = share < 1 ? ` for ${Math.round(share * 100)} % of connections` : ''
  return `${(from / 1000).toFixed(1)}–${(until / 1000).toFixed(1)} s: ${[what, ...details].join(' ')}, node ${node}${scope}`
}
