/** One connection to one node: commands are sent together at the end of a tick, and replies arrive in the same order. */

import { connect as connectTcp, isIP, Socket } from 'node:net'
import { LONG_AGO } from '@mtaio/core/engine'
import type { CacheError } from '@mtaio/exceptions'
import { builtin } from '../../builtins.js'
import { IS_WORKERD } from '../../front/workerd.js'
import { connectionError, errorOfReply, isInterruptedScript, protocolError, SPEAKS_PLAIN } from './errors.js'
import { checkedSteps, loginStep, PasswordCall } from './handshake.js'
import type { HandshakeStep, NodeAddress } from './node-address.js'
import type { PendingReply } from './pending-reply.js'
import { type Reply, ReplyError } from './reply.js'
import { ReplyDecoder } from './reply-decoder.js'
import { RespWriter } from './resp-writer.js'
import { Subscriptions } from './subscriptions.js'

/** What a connection reports. */
export interface ConnectionEvents {
  onOpen?(): void
  /** The connection is over. `unanswered` are the commands whose replies did not come, in order. */
  onClosed(error: CacheError, unanswered: readonly PendingReply[]): void
  /** Called before the command gets its reply. */
  onReply?(pending: PendingReply): void
  /** The server has answered with an error. Without this, the command fails with it. */
  onRefused?(pending: PendingReply, error: CacheError, reply: ReplyError): void
  onPush?(push: readonly Reply[]): void
}

/** Load balancers and firewalls forget connections that are idle for one to six minutes. */
const KEEP_ALIVE_AFTER = 30_000
/** The time for one address of a host that has several; Node's own 250 ms are too short for slow lines. */
const ATTEMPT_TIMEOUT = 1000
/** From so many bytes on, a reply that arrives in pieces holds up those behind it. */
const LARGE_REPLY_BYTES = 32 * 1024

// Read into one buffer: the 64 KiB that streams allocate for each read would cost more than the replies in them.
const buffer = new Uint8Array(64 * 1024)

export class RespConnection {
  /** Whether commands can be written: connected, and the credentials sent. */
  isOpen = false
  hasAnswered = false
  /** Of the commands that have no reply yet. */
  unansweredBytes = 0
  /** When the attempt to connect began, on the transport's clock. */
  readonly openedAt: number
  /** When the last bytes came, or the connection was ready. */
  receivedAt: number
  /** When the last bytes of a large reply came. */
  largeReplyAt = LONG_AGO
  /** Whether a `flush` is due at the end of the tick. */
  isFlushDue = false
  /** Why it is not open yet, where that is known. */
  obstacle: string | undefined
  /** The steps of the handshake that were sent and have no reply yet. */
  private handshake: HandshakeStep[] = []
  private passwordCall: PasswordCall | undefined
  private isClosed = false
  /** Received since the last reply was complete. */
  private bytesOfReply = 0
  /** The commands that were sent. */
  private readonly queue: (PendingReply | undefined)[] = []
  /** How many elements of the queue are answered. They are `undefined`, and removed in blocks. */
  private answered = 0
  /** Those that leave with the next `flush`. */
  private readonly unsent: PendingReply[] = []
  private readonly outgoing = new RespWriter()
  private readonly decoder: ReplyDecoder
  private readonly socket: Socket

  constructor(
    private readonly address: NodeAddress,
    private readonly now: () => number,
    private readonly events: ConnectionEvents,
  ) {
    this.openedAt = this.receivedAt = now()
    this.decoder = events.onPush ? this.pushDecoder(events.onPush) : new ReplyDecoder((reply) => this.replied(reply))
    this.obstacle = address.announcement && `nothing answers at ${address.id}; ${address.announcement}`
    this.socket = this.connect()
    this.socket.setNoDelay(true)
    this.socket.setKeepAlive(true, KEEP_ALIVE_AFTER)
    this.socket.unref()
    this.socket.on(address.tls ? 'secureConnect' : 'connect', () => void this.connected())
    this.socket.on('error', (error) => this.lost(error))
    // Earlier than `close`: so a process that was frozen meanwhile sends nothing over it.
    this.socket.on('end', () => this.lost(undefined))
    this.socket.on('close', () => this.lost(undefined))
  }

  /** The IP address that it is connected to. */
  get remoteAddress(): string | undefined {
    return this.socket.remoteAddress
  }

  get isWaitingForPassword(): boolean {
    return this.passwordCall !== undefined
  }

  get unanswered(): readonly PendingReply[] {
    return [...(this.queue.slice(this.answered) as PendingReply[]), ...this.unsent]
  }

  /** When the oldest of them was called, also if its time is over since. */
  get waitingSince(): number {
    return this.queue[this.answered]?.sentAt ?? this.now()
  }

  /** Takes a command; it leaves with the next `flush`. */
  send(pending: PendingReply): void {
    this.unsent.push(pending)
    this.unansweredBytes += pending.bytes
    pending.bytesToSend = this.unansweredBytes
  }

  flush(): void {
    if (!this.isOpen) return
    for (const pending of this.unsent) {
      if (pending.isSettled) {
        // It has ended with an error that says that nothing was sent, or over another connection.
        this.unansweredBytes -= pending.bytes
        continue
      }
      pending.possibleRuns++
      this.queue.push(pending)
      this.outgoing.command(pending.command)
    }
    this.unsent.length = 0
    this.write()
  }

  private write(): void {
    if (this.outgoing.length === 0) return
    this.socket.cork()
    for (const chunk of this.outgoing.takeCommands()) this.socket.write(chunk)
    this.socket.uncork()
  }

  close(error: CacheError): void {
    if (this.isClosed) return
    this.isClosed = true
    this.isOpen = false
    this.passwordCall?.abandon()
    this.socket.destroy()
    this.events.onClosed(error, this.unanswered)
  }

  private pushDecoder(onPush: (push: readonly Reply[]) => void): ReplyDecoder {
    const subscriptions = new Subscriptions({
      waiting: () => this.queue[this.answered]?.command,
      onReply: (reply) => this.replied(reply),
      onPush: (push) => {
        if (!this.isClosed) onPush(push)
      },
    })
    return new ReplyDecoder(
      (reply) => subscriptions.readReply(reply),
      (push) => subscriptions.readPush(push),
    )
  }

  private connect(): Socket {
    const { host, port, path, family = 0, tls } = this.address
    const to = path ? { path } : { host, port, family, autoSelectFamilyAttemptTimeout: ATTEMPT_TIMEOUT }
    // workerd's `onread` fails with ENOBUFS.
    if (tls === undefined && IS_WORKERD) return connectTcp(to).on('data', (chunk: Buffer) => this.received(chunk))
    if (tls === undefined) {
      const callback = (length: number) => {
        this.received(buffer.slice(0, length))
        return true
      }
      return connectTcp({ ...to, onread: { buffer, callback } })
    }
    let socket: Socket
    try {
      // A server name must not be an address (RFC 6066).
      socket = builtin('node:tls').connect({ ...to, ...(isIP(host) === 0 && { servername: host }), ...tls })
    } catch (error) {
      // An option that Node refuses.
      return new Socket().destroy(error as Error)
    }
    socket.on('connect', () => {
      // Redis waits for the end of a line where it expects commands and gets a handshake.
      this.obstacle = `the TLS handshake has not ended; ${SPEAKS_PLAIN}`
    })
    return socket.on('data', (chunk: Buffer) => this.received(chunk))
  }

  private async connected(): Promise<void> {
    const { address } = this
    const password = typeof address.password === 'function' ? await this.askFor(address.password) : address.password
    if (this.isClosed) return
    const checked = checkedSteps(address)
    this.handshake = password === undefined ? checked : [loginStep(address, password), ...checked]
    for (const { command } of this.handshake) this.outgoing.command(command)
    // AUTH leaves in one write with the first commands: a server that refuses this client is gone before a second one.
    if (checked.length === 0) return this.opened()
    this.obstacle = `it has not answered ${checked[0]!.command[0]}`
    this.write()
  }

  /** Closes the connection if the function fails. */
  private async askFor(password: () => unknown): Promise<string | undefined> {
    this.obstacle = 'the function `password` has not returned yet'
    this.passwordCall = PasswordCall.of(password)
    const result = await this.passwordCall.passwordFor(this.address.id).catch((error: CacheError) => error)
    this.passwordCall = undefined
    if (typeof result === 'string') return result
    this.close(result)
    return undefined
  }

  private opened(): void {
    this.receivedAt = this.now()
    this.isOpen = true
    this.obstacle = undefined
    this.flush()
    this.events.onOpen?.()
  }

  private received(chunk: Uint8Array): void {
    this.receivedAt = this.now()
    this.bytesOfReply += chunk.length
    try {
      this.decoder.write(chunk)
      if (this.bytesOfReply >= LARGE_REPLY_BYTES) this.largeReplyAt = this.receivedAt
    } catch (error) {
      this.close(protocolError(this.address.id, error as Error, this.hasAnswered ? undefined : chunk[0]))
    }
  }

  private replied(reply: Reply): void {
    if (this.isClosed) return
    const pending = this.handshake.length > 0 ? undefined : this.queue[this.answered]
    if (pending === undefined) return this.greeted(reply)
    this.hasAnswered = true
    this.bytesOfReply = 0
    this.unansweredBytes -= pending.bytes
    this.queue[this.answered] = undefined
    if (++this.answered === this.queue.length) this.queue.length = this.answered = 0
    else if (this.answered === 1024) {
      this.queue.splice(0, this.answered)
      this.answered = 0
    }
    if (!(reply instanceof ReplyError)) {
      this.events.onReply?.(pending)
      return pending.succeed(reply)
    }
    if (!isInterruptedScript(reply.message)) pending.possibleRuns--
    const error = errorOfReply(reply, this.address.id)
    if (this.events.onRefused) this.events.onRefused(pending, error, reply)
    else pending.fail(error)
  }

  /** A reply to the handshake, or an error before the server closes the connection, such as too many clients. */
  private greeted(reply: Reply): void {
    const { id } = this.address
    const step = this.handshake.shift()
    this.bytesOfReply = 0
    if (step !== undefined) {
      const refusal = step.refusalIn(reply)
      if (refusal !== undefined) this.close(refusal)
      else if (!this.isOpen && this.handshake.length === 0) this.opened()
    } else if (reply instanceof ReplyError) this.close(errorOfReply(reply, id))
    else this.close(protocolError(id, new Error('a reply without a command'), undefined))
  }

  private lost(cause: Error | undefined): void {
    if (!this.isClosed) this.close(connectionError(this.address, cause, this))
  }
}
