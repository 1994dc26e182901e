import type { Quorums } from './quorums.js'

/** The settings of one call. */
export interface Call {
  /** ms on the monotonic clock. */
  readonly deadline: number
  readonly quorums: Quorums
  /** How long it waits for nodes that are all down, ms since they are. Pings find out when they are back. */
  readonly patience: number
}
