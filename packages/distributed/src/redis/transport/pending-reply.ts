/** A command that waits for its reply, and the two things that carry it: the server that it goes to, and the route that chose it. */
import { type CacheError, CacheTimeoutError } from '@mtaio/exceptions'
import { runInMicrotask } from '../../event-loop.js'
import { aboutMs, LIMIT_ADVICE } from '../../store/timeouts.js'
import { wrongReply } from './errors.js'
import type { Command, Reply, ReplyError } from './reply.js'
import type { ReplyHandler, SendOptions } from './transport.js'

/** One server, over sockets or over the user's client. */
export interface Server {
  /** The name of the server in error messages. */
  readonly name: string
  /** This count grows with each new connection, which may lead to another server process. */
  readonly connectionCount: number
  /** Sends a command. The command never settles before this method returns. */
  dispatch(pending: PendingReply): void
  /** Checks the connection of a command that has used a quarter of its time. Returns when to check again. */
  check?(pending: PendingReply, now: number): number
  /** Whether the connection works, and the command only waits for bytes that are still being transferred. */
  isCongested?(pending: PendingReply, now: number): boolean
}

/**
 * A route chooses the server of a command, and may later choose another. A command without a route stays with its
 * server.
 */
export interface Route {
  /** Sends a command again after its connection was lost or has fallen silent. */
  resend(pending: PendingReply): void
  /** Follows MOVED, ASK or TRYAGAIN. */
  redirect?(pending: PendingReply, reply: ReplyError): void
  /** Called before the handler gets the outcome. */
  onSettled?(pending: PendingReply): void
}

/** A connection, or a queue in front of one. The waiting place explains why an unsent command has timed out. */
export interface WaitingPlace {
  readonly obstacle: string | undefined
  /** The error of the last attempt to reach the server. A command that times out fails with this more helpful error. */
  readonly lastFailure?: CacheError | undefined
}

/** Each command counts as 200 bytes of overhead in addition to the length of its words. */
const BYTES_EACH = 200
/** What the commands of ordinary calls are to a user. Only writes wait while a server has paused them, as in a failover. */
const PURPOSES: Readonly<Record<string, string>> = {
  MGET: 'a read',
  GET: 'a read',
  GETRANGE: 'a read',
  EVALSHA: 'a write',
  EVAL: 'a write',
  SET: 'a write',
  DEL: 'a write',
  SCAN: 'a search for keys',
  TIME: 'a request for the time',
}

export class PendingReply {
  isSettled = false
  /** How often the command was sent without being refused. */
  possibleRuns = 0
  route: Route | undefined
  /** The server that the command was last sent to, or `undefined` while its route holds the command back. */
  server: Server | undefined
  /** The connection that carries the command, or the queue in which the command waits. */
  connection: WaitingPlace | undefined
  /** How many connections were lost while they carried the command. */
  losses = 0
  /** In a Redis Cluster, these are the slot of the command's keys and the number of its redirects. */
  slot = -1
  redirects = 0
  /** The index of the command in the tracker's list. */
  place = 0
  /** The position of the command in the order of sending. A later command has a higher number. */
  sequence = 0
  /** How many bytes the connection had to send before the command's reply could come. */
  bytesToSend = 0
  /** When to check whether the connection still works. */
  checkAt: number
  /** The time from which the command counts as slow. */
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

  /** A quarter of the time between sending the command and its deadline, in ms. */
  get quarter(): number {
    return (this.options.deadline - this.sentAt) / 4
  }

  /**
   * Passes the reply to the handler.
   *
   * @throws whatever the handler throws if the reply does not fit the command, as when bytes were damaged on the way
   */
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

  /** Fails the command in a microtask, so that the handler is not called before `send` has returned. */
  failSoon(error: CacheError): void {
    runInMicrotask(() => this.fail(error))
  }

  /** Settles the command with the outcome of other commands that were sent in its place. */
  settleWith(outcome: Promise<Reply>): void {
    this.possibleRuns++
    // After a reply that the handler has refused, the command is settled, and `fail` does nothing.
    outcome.then((reply) => this.succeed(reply)).catch((error: CacheError) => this.fail(error))
  }

  reportSlow(now: number): void {
    this.slowAt = Number.POSITIVE_INFINITY
    if (!this.isSettled) this.handler.onSlow?.(this.server?.isCongested?.(this, now) ?? false)
  }

  /** Fails the command because its deadline has passed. */
  expire(now: number): void {
    const node = this.server?.name ?? this.node
    const name = String(this.command[0])
    const what = `${PURPOSES[name] ?? 'a command'} (${name})`
    const time = aboutMs(this.options.deadline - this.sentAt)
    if (this.server?.isCongested?.(this, now)) {
      const message = `${what} has waited ${time}, because the line to ${node} is too slow for the values under way: read and write fewer large ones at once, use \`compression\`, or raise \`operationTimeout\``
      return this.fail(new CacheTimeoutError(message, { node, code: 'CONGESTED' }))
    }
    if (this.connection?.lastFailure !== undefined) return this.fail(this.connection.lastFailure)
    const why = this.connection?.obstacle ?? 'check the address, and firewalls on the way'
    const message = this.isSent
      ? `${node} did not answer ${what} in the ${time} that were left for it; it is not known whether the command ran`
      : `${what} has waited ${time} for a connection to ${node}, and nothing was sent: ${why}`
    this.fail(new CacheTimeoutError(`${message}; ${LIMIT_ADVICE}`, { node }))
  }

  private settle(): boolean {
    if (this.isSettled) return false
    this.isSettled = true
    this.settled(this)
    this.route?.onSettled?.(this)
    return true
  }
}
