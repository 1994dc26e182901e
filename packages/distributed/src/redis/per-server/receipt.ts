/**
 * A *receipt* is a key that counts the removals that a server has acknowledged to this client. Snapshots and replicas
 * hold a prefix of the server's history, so after a restart or failover, the count shows which removals have survived.
 *
 * It's written a few seconds after a removal, so that one command covers many. If a running process couldn't write it,
 * the server failed within those seconds, so the removal is repeated. But a frozen process didn't try. Its server may have
 * kept the removal and outlived its tombstone, and a repeat would then remove newer data.
 */
import type { CancelTimer } from '@mtaio/core'
import { LONG_AGO } from '@mtaio/core/engine'
import type { CacheError } from '@mtaio/exceptions'
import { MIN_TTL } from '../format/envelope.js'
import { receiptKeyOf } from '../format/keys.js'
import { deniesAccess, isTransient, mayEventuallySucceed } from '../transport/errors.js'
import { type Command, infoFieldOf, textOf } from '../transport/protocol/reply.js'
import { request } from '../transport/transport.js'
import { sendInBackground } from './commands/send-in-background.js'
import type { RemoteServer } from './remote-server.js'

/** How long a receipt accounts for a removal, in ms. By then, Redis's default settings have saved it in a snapshot. */
export const KEPT_FOR = 3_600_000
/** The delay between a removal and its receipt, in ms. */
const WRITE_AFTER = 5000
/** A timer that's this late, in ms, shows that the process was frozen or blocked. */
const OVERDUE = 1000
/** If the timer is at most this many ms late, a removal's tombstone, or any record that replaced it, still exists. */
const HARMLESS_DELAY = MIN_TTL - 2 * WRITE_AFTER

/** What has become of a removal on a server that may have restarted or failed over. */
export type Fate = 'kept' | 'lost' | 'unknown'

/** A removal's place in the count, and its time in ms. */
export interface Counted {
  readonly number: number
  readonly at: number
}

/** The receipt that a new connection has found. */
interface Finding {
  readonly count: number
  /** Whether the receipt is missing although the server has kept its data. */
  readonly isEvicted: boolean
}

export class Receipt {
  #count = 0
  #countedAt = LONG_AGO
  /** The last receipt that the server has acknowledged. */
  #written = { count: 0, at: LONG_AGO }
  /** The count of the last receipt that the server has refused. */
  #refused = 0
  /** When the timer was last due in a freeze that was longer than `HARMLESS_DELAY`. */
  #frozenAt = LONG_AGO
  /** The number of the server's latest connection. */
  #connection = 0
  #reading: Promise<Finding | CacheError> | undefined
  #found: Finding | undefined
  /** Runs for as long as a receipt is outstanding, so that it also reveals every freeze. */
  #timer: { readonly dueAt: number; readonly cancel: CancelTimer } | undefined
  #isClosed = false

  /** @param isSettled - Whether no removal is waiting to be checked or repeated. */
  constructor(
    private readonly server: RemoteServer,
    private readonly isSettled: () => boolean,
  ) {}

  /** Counts a removal that the server has just acknowledged. */
  count(): Counted {
    this.#countedAt = this.#now
    this.#writeSoon()
    return { number: ++this.#count, at: this.#countedAt }
  }

  onConnected(): void {
    this.#connection++
    this.#reading = undefined
    this.#found = undefined
    this.#writeSoon()
  }

  /** Reads the receipt, once for each connection. Resolves to an error if that has to be tried again. */
  async fateOf({ number, at }: Counted): Promise<Fate | CacheError> {
    this.#reading ??= this.#read()
    const found = await this.#reading
    if (found instanceof Error) return found
    const now = this.#now
    const written = this.#written
    // A higher count is from a write that wasn't acknowledged. A user's client may have resent it to the new server.
    if (number <= Math.min(found.count, written.count)) return 'kept'
    if (now - at >= KEPT_FOR) return 'unknown'
    const lacksReceipt = found.count < written.count && now - written.at < KEPT_FOR && !found.isEvicted
    if (lacksReceipt) return 'lost'
    if (number <= Math.max(written.count, this.#refused)) return 'unknown'
    this.#noteFreeze()
    return at <= this.#frozenAt ? 'unknown' : 'lost'
  }

  /** Updates the receipt, unless it would count a removal that the server may lack. Never rejects. */
  async write(): Promise<void> {
    const { id, deps } = this.server
    this.#stopTimer()
    this.#writeSoon()
    // A command that opened a connection would be ahead of the removals that are repeated on it.
    if (deps.transport.isConnected?.(id) === false || !this.isSettled()) return
    // The server has made up for what it lost, so its older receipt mustn't be taken for another loss.
    if (this.#found !== undefined) this.#written.count = Math.min(this.#written.count, this.#found.count)
    const [count, connection, at] = [this.#count, this.#connection, this.#now]
    if (count === this.#written.count) return this.#stopTimer()
    const error = await this.#send(['SET', this.#key, String(count), 'PX', String(KEPT_FOR + MIN_TTL)])
    if (connection !== this.#connection || (error !== undefined && isTransient(error))) return
    if (error === undefined) {
      this.#written = { count, at }
      this.#found = undefined
    } else if (!deniesAccess(error)) this.#refused = count
    if (count === this.#count) this.#stopTimer()
  }

  close(): void {
    this.#isClosed = true
    this.#stopTimer()
  }

  /** The time in ms, which keeps running while the process is frozen or its machine is suspended. */
  get #now(): number {
    return this.server.deps.time.elapsed()
  }

  get #key(): string {
    const { root, time } = this.server.deps
    return receiptKeyOf(root, time.clientId)
  }

  #writeSoon(): void {
    if (this.#timer !== undefined || this.#isClosed || this.#now - this.#countedAt >= KEPT_FOR) return
    const dueAt = this.#now + WRITE_AFTER
    this.#timer = { dueAt, cancel: this.server.deps.clock.setTimer(() => void this.#writeWhenDue(dueAt), WRITE_AFTER) }
  }

  #stopTimer(): void {
    this.#noteFreeze()
    this.#timer?.cancel()
    this.#timer = undefined
  }

  #noteFreeze(): void {
    if (this.#timer !== undefined && this.#now - this.#timer.dueAt > HARMLESS_DELAY) this.#frozenAt = this.#timer.dueAt
  }

  async #writeWhenDue(dueAt: number): Promise<void> {
    const { id, deps } = this.server
    this.#stopTimer()
    this.#writeSoon()
    // After a freeze, timers fire before sockets are read, so the connection may only seem to be open.
    if (this.#now - dueAt > OVERDUE && deps.transport.isConnected?.(id)) await this.#send(['GET', this.#key])
    await this.write()
  }

  /** Bypasses the server's health checks and statistics, because no call is affected if this command fails. */
  #send(command: Command): Promise<CacheError | undefined> {
    const { id, deps, probeDeadline } = this.server
    return request(deps.transport, id, command, { deadline: probeDeadline, background: true, once: true }).then(
      () => undefined,
      (error: CacheError) => error,
    )
  }

  async #read(): Promise<Finding | CacheError> {
    const connection = this.#connection
    const { reply, error } = await sendInBackground(this.server, ['GET', this.#key])
    if (error !== undefined && mayEventuallySucceed(error)) {
      this.#reading = undefined
      return error
    }
    const count = error === undefined ? Number(textOf(reply)) || 0 : 0
    const isMissing = count === 0 && this.#written.count > 0
    const found = { count, isEvicted: isMissing && (await this.#hasRestartedFromFile()) }
    if (connection === this.#connection) this.#found = found
    return found
  }

  /**
   * Whether the server has restarted from an append-only file since the last receipt. A promoted replica may have such
   * a file too, but it has been running for longer.
   */
  async #hasRestartedFromFile(): Promise<boolean> {
    const { reply, error } = await sendInBackground(this.server, ['INFO'])
    const info = error === undefined ? textOf(reply) : ''
    // Redis counts its uptime in whole seconds, so it may have started up to a second later than that suggests.
    const startedBy = this.#now - 1000 * (Number(infoFieldOf(info, 'uptime_in_seconds')) - 1)
    return infoFieldOf(info, 'aof_enabled') === '1' && startedBy > this.#written.at
  }
}
