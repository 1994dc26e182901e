/** The real network: sockets and the user's clients, and the clock for deadlines. */
import type { Clock } from '@mtaio/core'
import { LoopClock } from '../../front/loop-clock.js'
import type { NodeAddress } from './node-address.js'
import { RespTransport } from './resp-transport.js'
import type { NetworkTransport } from './transport.js'

/**
 * Opens no connection yet: the first command to a node does.
 *
 * @param namespace - what the keys start with that the user may touch. Finding out what a node is names such keys.
 */
export function connect(
  nodes: readonly NodeAddress[],
  clock: Required<Clock> = new LoopClock(),
  namespace?: string,
): { readonly transport: NetworkTransport; readonly clock: Required<Clock> } {
  return { transport: new RespTransport(nodes, clock, namespace), clock }
}
