/**
 * A lazy connection for a node's push messages. Callers get it synchronously, but it only connects after its first
 * command is issued and the node has responded.
 */
import type { CacheError } from '@mtaio/exceptions'
import type { CommandTracker } from './command-tracker.js'
import { closedError } from './errors.js'
import type { PendingReply } from './pending-reply.js'
import type { Command } from './protocol/reply.js'
import type { Topology } from './topology/topology.js'
import type { PushConnection, PushListener, ReplyHandler, SendOptions } from './transport.js'

export interface PushOwner {
  /** Resolves with the node's topology once the node has answered. */
  topology(options: SendOptions): Promise<Topology>
  onEnded(): void
}

export class NodePushes implements PushConnection {
  private connection: PushConnection | undefined
  /** Commands waiting for the connection to open. */
  private waiting: PendingReply[] = []
  /**
   * Whether we've chosen which servers to listen to. Until then, a topology change doesn't need to close this
   * connection.
   */
  private hasServers = false
  private endedBy: CacheError | undefined

  constructor(
    readonly node: string,
    private readonly tracker: CommandTracker,
    private readonly listener: PushListener,
    private readonly owner: PushOwner,
  ) {}

  send(command: Command, { deadline }: SendOptions, handler: ReplyHandler): void {
    const pending = this.tracker.track(this.node, command, { deadline, once: true, background: true }, handler)
    if (this.endedBy !== undefined) pending.failSoon(this.endedBy)
    else if (this.connection !== undefined) this.forward(pending, this.connection)
    else if (this.waiting.push(pending) === 1) void this.open({ deadline, background: true })
  }

  close(): void {
    this.stop(closedError(this.node))
  }

  /** Called when a topology change may route the node's commands to different servers. */
  onChanged(reason: CacheError): void {
    if (this.hasServers) this.end(reason)
  }

  /** Closes the connection, and notifies the listener. */
  end(reason: CacheError): void {
    if (this.stop(reason)) this.listener.onClosed(reason)
  }

  /** Closes the connection without notifying the listener. Returns `false` if the connection had already ended. */
  private stop(reason: CacheError): boolean {
    if (this.endedBy !== undefined) return false
    this.endedBy = reason
    this.owner.onEnded()
    for (const pending of this.waiting.splice(0)) pending.fail(reason)
    this.connection?.close()
    return true
  }

  private async open(options: SendOptions): Promise<void> {
    try {
      const topology = await this.owner.topology(options)
      if (this.endedBy !== undefined) return
      this.hasServers = true
      const listener: PushListener = {
        onPush: (push) => this.listener.onPush(push),
        onClosed: (error) => this.end(error),
      }
      const connection = await topology.openPushes(listener, options)
      if (this.endedBy !== undefined) return connection.close()
      this.connection = connection
      for (const pending of this.waiting.splice(0)) if (!pending.isSettled) this.forward(pending, connection)
    } catch (error) {
      this.end(error as CacheError)
    }
  }

  private forward(pending: PendingReply, connection: PushConnection): void {
    pending.possibleRuns++
    connection.send(pending.command, pending.options, {
      onReply: (reply) => pending.succeed(reply),
      onError: (error, mayHaveRun) => pending.fail(this.endedBy ?? error, mayHaveRun),
    })
  }
}
