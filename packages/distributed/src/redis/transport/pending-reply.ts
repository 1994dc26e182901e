/** A command that waits for its reply, and the two things that carry it: the server that it goes to, and the route that chose it. */
import { type CacheError, CacheTimeoutError } from '@mtaio/exceptions'
import { wrongReply } from './errors.js'
import type { Command, Reply, ReplyError } from './reply.js'
import type { ReplyHandler, SendOptions } from './transport.js'

/** One server, over sockets or over the user's client. */
export interface Server {
  /** For messages. */
  readonly name: string
  /** Changes with each new connection, which may lead to another process. */
  readonly connectionCount: number
  /** Sends a command. Never settles it before it returns. */
  dispatch(pending: PendingReply): void
  /** Looks after a command that has taken a quarter of its time. Returns when to do so again. */
  check?(pending: PendingReply, now: number): number
  /** Whether a command waits for other bytes on a line that works. */
  isCongested?(pending: PendingReply, now: number): boolean
}

/** What has chosen the server of a command, and may choose another. A command without one stays with its server. */
export interface Route {
  /** Sends a command again, whose connection was lost or has fallen silent. */
  resend(pending: PendingReply): void
  /** Follows MOVED, ASK or TRYAGAIN. */
  redirect?(pending: PendingReply, reply: ReplyError): void
  /** Called before the handler gets the outcome. */
  onSettled?(pending: PendingReply): void
}

/** A connection, or a queue before one. It explains the timeout of a command that was not sent. */
export interface WaitingPlace {
  readonly obstacle: string | undefined
  /** Why the last attempt to get on has failed. It says more than a timeout. */
  readonly lastFailure?: CacheError | undefined
}

/** What a command costs beside its bytes. */
const BYTES_EACH = 200

export class PendingReply {
  isSettled = false
  /** How often the command was sent without being refused. */
  possibleRuns = 0
  route: Route | undefined
  /** Where it was sent last; `undefined` while its route holds it back. */
  server: Server | undefined
  /** Over which it goes, or what it waits for. */
  connection: WaitingPlace | undefined
  /** How many connections were lost with it. */
  losses = 0
  /** In a Redis Cluster: the slot of its keys, and how often it was redirected. */
  slot = -1
  redirects = 0
  /** Where the tracker keeps it. */
  place = 0
  /** Grows with each command that is sent. */
  sequence = 0
  /** Bytes that its connection had to send before its reply could come. */
  bytesToSend = 0
  /** When to check whether the connection still works. */
  checkAt: number
  /** When it counts as slow. */
  slowAt: number
  readonly bytes: number

  constructor(
    readonly node: string,
    readonly command: Command,
    readonly options: SendOptions,
    readonly handler: ReplyHandler,
    readonly sentAt: number,
    private readonly settled: (pending: PendingReply) => void,
  ) {
    this.slowAt = handler.slowAt ?? Number.POSITIVE_INFINITY
    this.checkAt = sentAt + this.quarter
    let bytes = BYTES_EACH
    for (const part of command) bytes += part.length
    this.bytes = bytes
  }

  /** Whether a server may have run the command. */
  get isSent(): boolean {
    return this.possibleRuns > 0
  }

  /** A quarter of the time that it has, ms. */
  get quarter(): number {
    return (this.options.deadline - this.sentAt) / 4
  }

  /** @throws what the handler throws on a reply that is none to its command, as bytes can be damaged on the way */
  succeed(reply: Reply): void {
    if (!this.settle()) return
    try {
      this.handler.onReply(reply)
    } catch (cause) {
      this.handler.onError(wrongReply(this.node, cause), true)
      throw cause
    }
  }

  fail(error: CacheError, mayHaveRun = this.isSent): void {
    if (this.settle()) this.handler.onError(error, mayHaveRun)
  }

  /** Fails after `send` has returned. */
  failSoon(error: CacheError): void {
    queueMicrotask(() => this.fail(error))
  }

  /** Takes the outcome of other commands that are sent in its place. */
  settleWith(outcome: Promise<Reply>): void {
    this.possibleRuns++
    // After a reply that the handler has refused, the command is settled, and `fail` does nothing.
    outcome.then((reply) => this.succeed(reply)).catch((error: CacheError) => this.fail(error))
  }

  reportSlow(now: number): void {
    this.slowAt = Number.POSITIVE_INFINITY
    if (!this.isSettled) this.handler.onSlow?.(this.server?.isCongested?.(this, now) ?? false)
  }

  /** Fails because its deadline has passed. */
  expire(now: number): void {
    const node = this.server?.name ?? this.node
    if (this.server?.isCongested?.(this, now)) {
      const message = `the line to ${node} is too slow for the values under way: read and write fewer large ones at once, use \`compression\`, or raise \`operationTimeout\``
      return this.fail(new CacheTimeoutError(message, { node, code: 'CONGESTED' }))
    }
    if (this.connection?.lastFailure !== undefined) return this.fail(this.connection.lastFailure)
    const why = this.connection?.obstacle ?? 'check the address, and firewalls on the way'
    const message = this.isSent
      ? `${node} did not answer in time; it is not known whether the command ran`
      : `no connection to ${node} was ready in time, and nothing was sent: ${why}`
    this.fail(new CacheTimeoutError(message, { node }))
  }

  private settle(): boolean {
    if (this.isSettled) return false
    this.isSettled = true
    this.settled(this)
    this.route?.onSettled?.(this)
    return true
  }
}
