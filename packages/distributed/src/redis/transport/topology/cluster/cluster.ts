/**
 * Connects to a Redis Cluster through any of its addresses. Each command is routed to the master for its slot, and
 * MOVED, ASK, and TRYAGAIN replies are handled automatically.
 *
 * @see Redis cluster specification, "Redirection and resharding"
 */
import { CacheConnectionError, type CacheError } from '@mtaio/exceptions'
import { type HashingPolicy, slotUnder } from '../../../format/slot.js'
import { backoffDelay } from '../../backoff.js'
import { isForbidden, unexpectedReplyError } from '../../errors.js'
import type { PendingReply, Route } from '../../pending-reply.js'
import { firstKeyOf } from '../../protocol/command-keys.js'
import type { Reply, ReplyError } from '../../protocol/reply.js'
import type { NodeDescription, PushConnection, PushListener, SendOptions } from '../../transport.js'
import { isPort, splitAddress } from '../announced-address.js'
import { hedgedRequest } from '../hedged-request.js'
import type { Topology, TopologyContext } from '../topology.js'
import { ClusterLayout, type ClusterSeeds } from './cluster-layout.js'
import { ClusterPushes } from './cluster-pushes.js'
import { ClusterScan } from './cluster-scan.js'
import type { ClusterServer } from './cluster-server.js'
import { SlotQueues } from './slot-queues.js'

/**
 * The number of redirects that a command follows without a delay. A slot migration can cause three: MOVED to the
 * source, ASK to the target, and MOVED once it completes. More than that suggests a redirect loop, so further redirects
 * use backoff.
 */
const PROMPT_REDIRECTS = 3
const PAUSES = { base: 5, cap: 100 }

export class RedisCluster implements Topology, Route {
  private readonly hashing: HashingPolicy
  private readonly queues: SlotQueues
  private readonly layout: ClusterLayout
  private readonly pushes: ClusterPushes
  private readonly scan: ClusterScan

  constructor(
    seeds: ClusterSeeds & { readonly hashing: HashingPolicy },
    private readonly context: TopologyContext,
  ) {
    this.hashing = seeds.hashing
    this.queues = new SlotQueues(context.tracker.clock, (pending, askAt) => this.send(pending, askAt))
    this.layout = new ClusterLayout(seeds, context, {
      onMoved: (slot) => this.queues.onMoved(slot),
      onServed: (address) => this.pushes.onServed(address),
    })
    this.pushes = new ClusterPushes(context, () => this.layout.refreshSoon())
    this.scan = new ClusterScan(context, this.layout)
  }

  dispatch(pending: PendingReply): void {
    const key = firstKeyOf(pending.command)
    if (key === undefined) return this.dispatchKeyless(pending)
    pending.slot = slotUnder(this.hashing, key)
    pending.route = this
    this.queues.add(pending)
  }

  masterOf(key: string | Uint8Array): string | undefined {
    return this.layout.ownerOf(slotUnder(this.hashing, key))?.name
  }

  resend(pending: PendingReply): void {
    this.queues.resend(pending)
  }

  redirect(pending: PendingReply, reply: ReplyError): void {
    const from = pending.server!.name
    const [kind, , target = ''] = reply.message.split(' ')
    const namesServer = kind === 'MOVED' || kind === 'ASK'
    const isPrompt = ++pending.redirects <= PROMPT_REDIRECTS && namesServer
    const pause = isPrompt ? {} : { pause: this.pauseFor(pending, reply) }
    if (kind === 'TRYAGAIN' && pending.options.isSplittable)
      return pending.fail(this.pauseFor(pending, reply).error, false)
    if (!namesServer) return this.queues.redirect({ pending, ...pause })
    const { host, port } = splitAddress(target)
    if (host === '?') return pending.fail(unannouncedError(from))
    if (!isPort(port)) return pending.fail(unexpectedReplyError(from))
    const address = `${host || splitAddress(from).host}:${port}`
    if (kind === 'ASK') return this.queues.redirect({ pending, askAt: address, ...pause })
    if (address === from) this.layout.reconnect(address)
    this.layout.moveSlot(pending.slot, this.layout.serverAt(address))
    this.queues.redirect({ pending, ...pause })
  }

  onSettled(pending: PendingReply): void {
    this.queues.onSettled(pending)
  }

  flush(): void {
    this.layout.flush()
  }

  openPushes(listener: PushListener, options: SendOptions): Promise<PushConnection> {
    const living = this.layout.serversWithKeys().filter(({ isHanging }) => !isHanging)
    const addresses = living.map(({ address }) => address)
    return this.pushes.open(addresses, listener, options)
  }

  async describe(options: SendOptions): Promise<NodeDescription> {
    const { tracker } = this.context
    const map = await this.layout.readMap(options)
    return map.describe((address, command, each) => tracker.request(this.layout.serverAt(address), command, each))
  }

  close(): void {
    this.layout.close()
  }

  private send(pending: PendingReply, askAt: string | undefined): void {
    if (askAt !== undefined) return this.ask(pending, this.layout.serverAt(askAt))
    const owner = this.layout.ownerOf(pending.slot)
    if (owner !== undefined) return owner.dispatch(pending)
    // We don't know the slot's owner, so try any master. It will redirect the command or report that the slot is
    // unassigned.
    this.layout.refreshSoon()
    this.layout.anyMasters()[0]!.dispatch(pending)
  }

  /** Sends a command to the server that is importing its slot. */
  private ask(pending: PendingReply, server: ClusterServer): void {
    server.isImporting = true
    const onError = (error: CacheError): void => {
      if (isForbidden(error)) pending.fail(error, false)
    }
    // ASKING only applies to the next command on the same connection, so it must never be resent on its own.
    const options = { ...pending.options, once: true }
    server.dispatch(this.context.tracker.track(pending.node, ['ASKING'], options, { onReply: () => {}, onError }))
    server.dispatch(pending)
  }

  private pauseFor({ server, slot, redirects }: PendingReply, reply: ReplyError): { until: number; error: CacheError } {
    const node = server!.name
    const text = `slot ${slot} is being moved, and ${node} cannot run this command until the move completes: try again, and complete a resharding that was interrupted (it answered: ${reply.message})`
    return {
      until: this.context.tracker.clock.now() + backoffDelay(redirects - 1, PAUSES, Math.random),
      error: new CacheConnectionError(text, { node, code: 'TRYAGAIN' }),
    }
  }

  private dispatchKeyless(pending: PendingReply): void {
    const { command, options } = pending
    const { tracker } = this.context
    if (command[0] === 'SCAN') return pending.settleWith(this.scan.next(command, options))
    const masters = this.layout.anyMasters()
    if (options.once) return masters[0]!.dispatch(pending)
    const ask = async (server: ClusterServer): Promise<Reply> => {
      const reply = await tracker.request(server, command, options)
      if (!pending.isSettled) this.layout.preferred = server
      return reply
    }
    pending.settleWith(hedgedRequest(masters, ask, options.deadline, tracker))
  }
}

function unannouncedError(node: string): CacheConnectionError {
  const text = `${node} redirects to a server without a host name: set \`cluster-announce-hostname\` on all servers`
  return new CacheConnectionError(text, { node, code: 'MOVED' })
}
