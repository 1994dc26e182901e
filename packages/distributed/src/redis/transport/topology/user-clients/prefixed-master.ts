/** Applies a Sentinel client's `keyPrefix` to our own connections, so that keys are where the client would put them. */
import type { CommandTracker } from '../../command-tracker.js'
import type { PendingReply } from '../../pending-reply.js'
import type { NodeDescription, PushConnection, PushListener, SendOptions } from '../../transport.js'
import type { SentinelMaster } from '../sentinel.js'
import type { Topology } from '../topology.js'
import type { KeyPrefix } from './key-prefix.js'

export class PrefixedMaster implements Topology {
  constructor(
    private readonly master: SentinelMaster,
    private readonly prefix: KeyPrefix,
    private readonly tracker: CommandTracker,
  ) {}

  get isConnected(): boolean {
    return this.master.isConnected
  }

  dispatch(pending: PendingReply): void {
    const { master, prefix } = this
    pending.command = prefix.addTo(pending.command)
    if (pending.command[0] !== 'SCAN') return master.dispatch(pending)
    const server = { name: pending.node, dispatch: (scan: PendingReply) => master.dispatch(scan) }
    const page = this.tracker.request(server, pending.command, pending.options)
    pending.settleWith(page.then((reply) => prefix.removeFromPage(reply)))
  }

  flush(): void {
    this.master.flush()
  }

  openPushes(listener: PushListener): Promise<PushConnection> {
    return this.prefix.track(listener, async (each) => this.master.openPushes(each))
  }

  describe(options: SendOptions): Promise<NodeDescription> {
    return this.master.describe(options)
  }

  close(): void {
    this.master.close()
  }
}
