/** Creates the production transport, which uses sockets or user-supplied clients, and the clock for its deadlines. */
import type { Clock } from '@mtaio/core'
import { LoopClock } from '../../shared-cache/process/loop-clock.js'
import type { NodeAddress } from './addresses/node-address.js'
import { RespTransport } from './resp-transport.js'
import type { NetworkTransport } from './transport.js'

/**
 * Creates the transport. Connections open lazily, on the first command to each node.
 *
 * @param namespace - The prefix for the test keys that detect the kind of server. ACLs may restrict the Redis user to
 *   keys with this prefix.
 */
export function connect(
  nodes: readonly NodeAddress[],
  clock: Required<Clock> = new LoopClock(),
  namespace?: string,
): { readonly transport: NetworkTransport; readonly clock: Required<Clock> } {
  return { transport: new RespTransport(nodes, clock, namespace), clock }
}
