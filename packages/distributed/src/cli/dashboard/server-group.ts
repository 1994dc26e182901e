/** Discovers the other servers in a Redis Cluster or Sentinel deployment from a single address. */

import type { NodeAddress } from '../../redis/transport/addresses/node-address.js'
import { connect } from '../../redis/transport/connect.js'
import { announcedAddress } from '../../redis/transport/topology/announced-address.js'
import type { NetworkTransport } from '../../redis/transport/transport.js'
import type { Servers } from '../survey/sample.js'

/** How often to refresh the member list, in milliseconds. */
const REFRESH_INTERVAL = 5000

export class ServerGroup {
  /** A connection that routes each command to the server that owns its key. */
  readonly servers: Servers & { readonly transport: NetworkTransport }
  #refreshAt = Number.NEGATIVE_INFINITY

  /** @param root - The key prefix that the ACL user is allowed to access. */
  constructor(
    private readonly address: NodeAddress,
    root: string | undefined,
    timeout: number,
  ) {
    this.servers = { ...connect([address], undefined, root), nodes: [address.id], timeout }
  }

  /**
   * Returns the group's masters and replicas, or an empty array if a refresh isn't due yet or discovery fails.
   *
   * @param now - The current time, in milliseconds.
   */
  async findMembers(now: number): Promise<NodeAddress[]> {
    if (now < this.#refreshAt) return []
    this.#refreshAt = now + REFRESH_INTERVAL
    const { transport, clock, timeout } = this.servers
    const found = await transport.describe(this.address.id, { deadline: clock.now() + timeout }).catch(() => undefined)
    // In a single-server cluster, keep using the user-supplied address, regardless of the address that the server
    // announces.
    if (found === undefined || found.servers.length === 1) return []
    const members = found.servers.filter(({ role }) => role !== 'sentinel')
    return members.map(({ address }) => announcedAddress(address, this.address))
  }

  close(): void {
    this.servers.transport.close()
  }
}
