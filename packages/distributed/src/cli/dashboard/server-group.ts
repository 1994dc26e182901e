/** The other servers behind an address that is one of a Redis Cluster, or of a master with Sentinels. */

import { connect } from '../../redis/transport/connect.js'
import type { NodeAddress } from '../../redis/transport/node-address.js'
import { announcedAddress } from '../../redis/transport/topology/announced-address.js'
import type { NetworkTransport } from '../../redis/transport/transport.js'
import type { Servers } from '../survey/sample.js'

/** How often the group is asked for its members, ms. */
const REFRESH_INTERVAL = 5000

export class ServerGroup {
  /** Takes each command to the server that has its key. */
  readonly servers: Servers & { readonly transport: NetworkTransport }
  #refreshAt = Number.NEGATIVE_INFINITY

  /** @param root - what the keys start with that the user may touch */
  constructor(
    private readonly address: NodeAddress,
    root: string | undefined,
    timeout: number,
  ) {
    this.servers = { ...connect([address], undefined, root), nodes: [address.id], timeout }
  }

  /** The masters and replicas; none where they were asked for a moment ago, or cannot be found. @param now - ms */
  async findMembers(now: number): Promise<NodeAddress[]> {
    if (now < this.#refreshAt) return []
    this.#refreshAt = now + REFRESH_INTERVAL
    const { transport, clock, timeout } = this.servers
    const found = await transport.describe(this.address.id, { deadline: clock.now() + timeout }).catch(() => undefined)
    // The only master of a Cluster is reached by the address that was given, whatever it announces.
    if (found === undefined || found.servers.length === 1) return []
    const members = found.servers.filter(({ role }) => role !== 'sentinel')
    return members.map(({ address }) => announcedAddress(address, this.address))
  }

  close(): void {
    this.servers.transport.close()
  }
}
