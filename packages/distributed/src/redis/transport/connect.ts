/** The real network: sockets and the user's clients, and the clock for deadlines. */
import type { Clock } from '@mtaio/core'
import { LoopClock } from '../../front/loop-clock.js'
import type { NodeAddress } from './node-address.js'
import { RespTransport } from './resp-transport.js'
import type { NetworkTransport } from './transport.js'

/**
 * Creates the transport without opening a connection. The first command to a node opens one.
 *
 * @param namespace - the prefix of the keys that the user may access. The probe of a node uses keys with this prefix.
 */
export function connect(
  nodes: readonly NodeAddress[],
  clock: Required<Clock> = new LoopClock(),
  namespace?: string,
): { readonly transport: NetworkTransport; readonly clock: Required<Clock> } {
  return { transport: new RespTransport(nodes, clock, namespace), clock }
}
