/**
 * One address, and the connection to it, opened with the first command. A connection that is lost, has fallen silent, is
 * congested or leads to a server that cannot serve is replaced by another, for which the host name is looked up again; commands
 * that may run twice are then sent again.
 */
import { runDetached } from '@mtaio/core/engine'
import type { CacheError } from '@mtaio/exceptions'
import { Retry } from './backoff.js'
import type { CommandTracker } from './command-tracker.js'
import { changedError, closedError, isRedirect, isTransient } from './errors.js'
import type { NodeAddress } from './node-address.js'
import type { PendingReply, Server } from './pending-reply.js'
import type { ReplyError } from './reply.js'
import { RespConnection } from './resp-connection.js'
import { readShortValues, readsValues } from './short-values.js'
import { mayBeTooLarge, SizeLimit } from './size-limit.js'

export interface EndpointEvents {
  /** A connection is open. It may lead to a server that has restarted, or to another one. */
  onConnected?(): void
  /** The connection for new commands was lost or given up, or could not be opened. */
  onDisconnected?(reason: CacheError): void
  /** Called before a command gets a reply that is no error. */
  onReply?(pending: PendingReply): void
}

/** A connection that ends so soon has failed, also if it was used, ms. Otherwise one would follow the other. */
const SHORT_LIFE = 50
/**
 * When another attempt to connect is made beside one that has not ended, ms; doubled each time. The operating system repeats
 * its own after 1, 3, 7 and 15 s, and a lost handshake never: a node that is back would be found late.
 */
const CONNECT_AGAIN = { base: 1000, cap: 8000 }
/** If so many connections were lost with a command, the command may be the cause. */
const MAX_LOSSES = 2
/** Error replies that may mean that another server has taken over the name. */
const REPLACED = new Set(['READONLY', 'MASTERDOWN', 'LOADING', 'CLUSTERDOWN'])
/** A server that goes on to answer so gets a new connection every so many ms. */
const RENEW_AFTER = 250
/** Bytes per ms. A server is silent while it receives a large command, also over a slow line. */
const SLOW_LINE = 2000
/** How long a connection is silent at least before it is replaced, ms. A call with a very short timeout must not cost the others theirs. */
const MIN_SILENCE = 50
/** How long a connection is silent at least before a command in the background is sent over another one, ms. */
const MIN_BACKGROUND_SILENCE = 500
/** When a replaced connection is closed, ms after the last deadline of its commands. */
const CLOSE_AFTER = 100
/** Bytes that came within so many ms are still arriving. */
const ARRIVING = 250
/**
 * Commands of more bytes than this do not leave a congested connection. They are about a thousand reads, which more commands
 * would slow down further, or large writes, which must not be overtaken.
 */
const MAX_RESCUED_BYTES = 256 * 1024

export class Endpoint implements Server {
  readonly name: string
  connectionCount = 0
  /** Where commands go. */
  private connection: RespConnection | undefined
  /** All that are open, replaced ones too. */
  private readonly connections = new Set<RespConnection>()
  /** How long replies take, ms: a moving average. A connection is silent only beyond that. */
  private latency = 0
  /** Attempts to connect in a row that were given up for another. */
  private attempts = 0
  private readonly retry = new Retry()
  private readonly sizeLimit: SizeLimit
  private isClosed = false

  constructor(
    /** Where new connections go. */
    public address: NodeAddress,
    private readonly tracker: CommandTracker,
    private readonly events: EndpointEvents = {},
  ) {
    this.name = address.id
    this.sizeLimit = new SizeLimit(address, tracker)
  }

  get isOpen(): boolean {
    return this.connection?.isOpen === true
  }

  /** Why commands cannot be sent yet, where that is known. */
  get obstacle(): string | undefined {
    return this.connection?.obstacle
  }

  /** The IP address that commands go to. */
  get remoteAddress(): string | undefined {
    return this.connection?.remoteAddress
  }

  dispatch(pending: PendingReply): void {
    pending.server = this
    const refusal = this.refusalOf(pending)
    if (refusal !== undefined) return pending.failSoon(refusal)
    const connection = this.connection ?? this.open()
    pending.connection = connection
    connection.send(pending)
    this.tracker.flushSoon(connection)
  }

  flush(): void {
    this.connection?.flush()
  }

  /** New commands get a new connection. The old one goes on until the last of its commands has ended. */
  renew(reason: CacheError): void {
    const old = this.connection
    if (old === undefined) return
    this.connection = undefined
    const { clock } = this.tracker
    const end = old.unanswered.reduce((latest, { options }) => Math.max(latest, options.deadline), clock.now())
    // Its commands end at their deadlines, before it is closed.
    clock.setTimer(() => old.close(closedError(this.name)), end - clock.now() + CLOSE_AFTER)
    this.events.onDisconnected?.(reason)
  }

  /** Closes all connections. With a transient reason, their commands are sent again where their routes lead now. */
  disconnect(reason: CacheError): void {
    this.connection = undefined
    for (const connection of [...this.connections]) connection.close(reason)
  }

  /** The same, and opens no other. */
  close(reason: CacheError = closedError(this.name)): void {
    this.isClosed = true
    this.disconnect(reason)
  }

  /**
   * Where nothing at all has come back, the connection may be dead without a sign, as after a balancer has forgotten it: all
   * that may run twice is sent over another one, too.
   */
  check(pending: PendingReply, now: number): number {
    const { connection } = this
    const { quarter, options, bytesToSend } = pending
    if (connection === undefined) return now + quarter
    if (pending.connection === connection && now - connection.largeReplyAt < ARRIVING) {
      this.leaveCongested(connection)
      return now + quarter
    }
    const { isOpen, openedAt, receivedAt, waitingSince } = connection
    // What runs in the background may have little time, and is no reason to doubt a connection that others use.
    const maxSilence = Math.max(quarter, 3 * this.latency, options.background ? MIN_BACKGROUND_SILENCE : MIN_SILENCE)
    const silentUntil = isOpen
      ? Math.max(receivedAt, waitingSince) + maxSilence + bytesToSend / SLOW_LINE
      : openedAt + this.timeToOpen(connection)
    // Large replies may begin to hold it up later.
    if (now < silentUntil) return Math.min(silentUntil, now + Math.max(quarter, ARRIVING))
    if (!isOpen) this.attempts++
    this.renew(changedError(this.name, 'has fallen silent'))
    for (const each of repeatableOn(connection)) this.resend(each)
    return now + quarter
  }

  isCongested({ connection, sentAt, bytesToSend }: PendingReply, now: number): boolean {
    if (!(connection instanceof RespConnection) || !connection.isOpen || !connection.hasAnswered) return false
    const { receivedAt, waitingSince } = connection
    const isReceiving = receivedAt > sentAt && now - receivedAt < ARRIVING
    return isReceiving || now < Math.max(receivedAt, waitingSince) + bytesToSend / SLOW_LINE
  }

  private timeToOpen({ isWaitingForPassword }: RespConnection): number {
    // The server has accepted that connection. Another one would only wait for the same function.
    if (isWaitingForPassword) return CONNECT_AGAIN.cap
    return Math.min(CONNECT_AGAIN.base * 2 ** this.attempts, CONNECT_AGAIN.cap)
  }

  /** Lets small commands pass large replies: a new connection gets its share of the line. */
  private leaveCongested(connection: RespConnection): void {
    const waiting = repeatableOn(connection)
    const isAlone = connection.unanswered.length === 1 && connection.unanswered[0]!.command.length <= 2
    if (isAlone || connection.unansweredBytes > MAX_RESCUED_BYTES) return
    this.renew(changedError(this.name, 'gets a new connection, because large replies fill the old one'))
    for (const pending of waiting) {
      if (readsValues(pending.command)) void readShortValues(pending, this, this.tracker)
      else this.dispatch(pending)
    }
  }

  private refusalOf(pending: PendingReply): CacheError | undefined {
    if (this.isClosed) return closedError(this.name)
    // A server that could not be reached a moment ago is not tried again at once.
    const failure = this.connection === undefined ? this.retry.failureAt(this.tracker.clock.now()) : undefined
    return failure ?? this.sizeLimit.knownRefusalOf(pending)
  }

  private resend(pending: PendingReply): void {
    if (pending.route === undefined) this.dispatch(pending)
    else pending.route.resend(pending)
  }

  private open(): RespConnection {
    // The connection outlives the call that opens it, and must not keep that call's AsyncLocalStorage.
    const connection: RespConnection = runDetached(
      () =>
        new RespConnection(this.address, this.tracker.clock.now, {
          onOpen: () => {
            // An attempt that was given up has taken too long, so the one that replaced it must keep its longer time.
            if (this.connection === connection) this.attempts = 0
            this.connectionCount++
            this.events.onConnected?.()
          },
          onReply: (pending) => {
            this.answered(connection, pending)
            this.events.onReply?.(pending)
          },
          onRefused: (pending, error, reply) => this.refused(connection, pending, error, reply),
          onClosed: (error, unanswered) => this.closed(connection, error, unanswered),
        }),
    )
    this.connections.add(connection)
    this.connection = connection
    return connection
  }

  private answered(connection: RespConnection, { sentAt }: PendingReply): void {
    const sample = connection.receivedAt - sentAt
    this.latency += (sample - this.latency) / (this.latency === 0 ? 1 : 8)
    // It was replaced, and this was its last reply.
    if (this.connection !== connection && connection.unansweredBytes === 0) connection.close(closedError(this.name))
  }

  private refused(connection: RespConnection, pending: PendingReply, error: CacheError, reply: ReplyError): void {
    const isCurrent = this.connection === connection
    const isOld = this.tracker.clock.now() >= connection.openedAt + RENEW_AFTER
    const isTooLarge = error.code === 'TOO_LARGE'
    // After a command that is too large the server closes the connection, which is no failure of its own.
    if (isCurrent && (isTooLarge || (isOld && REPLACED.has(error.code)))) this.renew(error)
    this.answered(connection, pending)
    if (isTooLarge) this.sizeLimit.refuse(pending)
    else if (pending.route?.redirect === undefined || !isRedirect(error) || mayNotRunAgain(pending)) pending.fail(error)
    // A command that was sent again over another connection follows the reply that it gets there.
    else if (!pending.isSettled && pending.connection === connection) pending.route.redirect(pending, reply)
  }

  private closed(connection: RespConnection, error: CacheError, unanswered: readonly PendingReply[]): void {
    this.connections.delete(connection)
    const waiting = unanswered.filter((pending) => !pending.isSettled && pending.connection === connection)
    const large = error.code === 'HANG_UP' ? waiting.filter((each) => each.isSent && mayBeTooLarge(each)) : []
    // The others get their turn when they are sent again.
    const suspects = large.filter((each, i) => i === 0 || each.options.once)
    // What becomes of a connection that was replaced says nothing about the server.
    if (this.connection === connection) {
      this.connection = undefined
      const now = this.tracker.clock.now()
      if (connection.hasAnswered && now - connection.openedAt > SHORT_LIFE) this.retry.succeeded()
      else if (suspects.length === 0) this.retry.failed(error, now)
      this.events.onDisconnected?.(error)
    }
    for (const pending of waiting) {
      const isSuspect = suspects.includes(pending)
      if (isSuspect || suspects.length === 0) pending.losses++
      if (isSuspect) void this.examine(pending, error)
      else this.resendOrFail(pending, error)
    }
  }

  private async examine(suspect: PendingReply, error: CacheError): Promise<void> {
    if (await this.sizeLimit.isExceededBy(suspect)) this.sizeLimit.refuse(suspect)
    else this.resendOrFail(suspect, error)
  }

  private resendOrFail(pending: PendingReply, error: CacheError): void {
    if (pending.isSettled) return
    const isOver = !isTransient(error) || pending.losses > MAX_LOSSES || mayNotRunAgain(pending)
    if (isOver) pending.fail(error)
    else this.resend(pending)
  }
}

function mayNotRunAgain({ options, isSent }: PendingReply): boolean {
  return options.once === true && isSent
}

/** The commands that wait on a connection and may run twice. */
function repeatableOn(connection: RespConnection): PendingReply[] {
  return connection.unanswered.filter((each) => !each.isSettled && !each.options.once && each.connection === connection)
}
