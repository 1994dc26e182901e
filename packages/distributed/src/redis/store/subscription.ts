/**
 * One more connection to a node, on which it reports changes: by client tracking (`CLIENT TRACKING ON BCAST`, RESP3), or, where it
 * refuses that, as the messages that writers publish (`../server/announcer.ts`). Reports and replies share the connection in
 * order, so an answered PING proves that every report sent before it has arrived.
 */

import { createHash } from 'node:crypto'
import { CacheConfigError, type CacheError } from '@mtaio/exceptions'
import { MAX_STALENESS } from '../../store/cache-store.js'
import { channelOf, listenersKeyOf } from '../format/keys.js'
import type { ReplicaSet } from '../replicas/replica-set.js'
import { NOTICE } from '../server/announcer.js'
import { UNCERTAINTY } from '../server/fence.js'
import type { Replica } from '../server/replica.js'
import { type Command, type Reply, textOf } from '../transport/reply.js'
import type { PushConnection, SendOptions } from '../transport/transport.js'

/** ms */
const RETRY_AFTER_REFUSAL = 10_000
/** How long writers go on publishing after the last near cache has stopped listening, ms. */
const LISTENERS_TTL = 10_000
/** Errors of servers that lack a command, or forbid it. Others pass, or are those of every call. */
const REFUSALS = new Set(['ERR', 'UNKNOWN_COMMAND', 'NOPERM', 'NOPROTO', 'NEAR_REFUSED'])
const NEVER = Number.NEGATIVE_INFINITY

/** Keeps the key of the listeners, and returns its value: when it was created, and a random number. */
const LISTEN_TEXT = `local value = redis.call('GET', KEYS[1]) or ARGV[1]
redis.call('SET', KEYS[1], value, 'PX', ARGV[2])
return value`
const LISTEN = { text: LISTEN_TEXT, sha1: createHash('sha1').update(LISTEN_TEXT).digest('hex') }

export interface SubscriptionEvents {
  /** @param keys - `undefined` if any key may have changed */
  onChanged(keys: readonly string[] | undefined): void
  /** @param isGap - reports may have been missed before */
  onVerified(isGap: boolean): void
  onRefused(error: CacheConfigError): void
}

export class Subscription {
  /** Until when no report can be missing, ms on the machine's monotonic clock; `-Infinity` if that is not known. */
  completeUntil = NEVER
  refusal: CacheConfigError | undefined
  /** Why it listens to the writers instead. */
  #trackingRefusal: CacheError | undefined
  #connection: PushConnection | undefined
  #retryAt = NEVER
  /** The value of the listeners' key, and from when on all writers know of it. */
  #listeners = { value: '', noticedAt: NEVER }

  constructor(
    private readonly set: ReplicaSet,
    private readonly node: Replica,
    private readonly events: SubscriptionEvents,
  ) {}

  /** Subscribes, or checks that no report is missing. Resolves when that is known, or the connection was given up. */
  async verify(): Promise<void> {
    const wasTracking = this.#trackingRefusal === undefined
    await this.#check()
    if (wasTracking && this.#trackingRefusal !== undefined) await this.#check()
  }

  async #check(): Promise<void> {
    const { clock } = this.set.time
    const sentAt = clock.now()
    if (sentAt < this.#retryAt) return
    let connection = this.#connection
    try {
      const commands = connection === undefined ? this.#subscribing() : []
      connection ??= this.#open()
      const options = { deadline: this.set.parts.clock.now() + MAX_STALENESS, background: true }
      const ask = (command: Command): Promise<Reply> =>
        new Promise((onReply, onError) => connection!.send(command, options, { onReply, onError }))
      await Promise.all([...commands, ['PING']].map(ask))
      if (this.#trackingRefusal !== undefined) await this.#tellWriters(options)
      if (this.#connection !== connection) return
      const left = this.#listeners.noticedAt - sentAt
      if (left <= 0) return this.#verified(sentAt)
      await new Promise<void>((resolve) => void this.set.parts.clock.setTimer(resolve, left))
      if (this.#connection === connection) await this.#check()
    } catch (error) {
      this.#lost(connection, error as CacheError)
    }
  }

  close(): void {
    this.#retryAt = Number.POSITIVE_INFINITY
    this.#connection?.close()
    this.#connection = undefined
  }

  #subscribing(): Command[] {
    const { root } = this.set.parts
    if (this.#trackingRefusal !== undefined) return [['SUBSCRIBE', channelOf(root)]]
    return [
      ['HELLO', '3'],
      ['CLIENT', 'TRACKING', 'ON', 'BCAST', 'PREFIX', `${root}:`, 'PREFIX', `${root}/`],
    ]
  }

  #open(): PushConnection {
    const connection = this.set.parts.transport.openPushes(this.node.id, {
      onPush: (push) => this.#received(push),
      onClosed: (error) => this.#lost(connection, error),
    })
    this.#connection = connection
    return connection
  }

  #received([kind, first, second]: readonly Reply[]): void {
    // FLUSHALL and the like name no keys.
    if (textOf(kind) === 'invalidate') this.events.onChanged(Array.isArray(first) ? first.map(textOf) : undefined)
    else if (textOf(kind) === 'message') this.events.onChanged(keysIn(textOf(second)))
  }

  /** Keeps the key by which writers know that they have to publish. @throws CacheError */
  async #tellWriters(options: SendOptions): Promise<void> {
    const { set, node } = this
    const { time, formats, parts } = set
    await set.ready({ ...set.call(), deadline: options.deadline, patience: 0 })
    const fresh = `${Math.ceil(time.now())} ${parts.random()}`
    const [{ reply, error }] = await Promise.all([
      node.runScript(LISTEN, [listenersKeyOf(parts.root)], [fresh, String(LISTENERS_TTL)], options),
      formats.refreshNow(options.deadline),
    ])
    if (error !== undefined) throw error
    const refusal = formats.current.invalidations.publishingRefusal()
    if (refusal !== undefined) throw refusal
    const value = textOf(reply)
    if (value === this.#listeners.value) return
    const age = time.now() - Number.parseFloat(value) - UNCERTAINTY
    this.#listeners = { value, noticedAt: age > NOTICE ? NEVER : time.clock.now() + NOTICE }
    this.#gap()
  }

  #verified(at: number): void {
    const isNew = this.completeUntil === NEVER
    this.completeUntil = Math.max(this.completeUntil, at + MAX_STALENESS)
    this.refusal = undefined
    this.events.onVerified(isNew)
  }

  #gap(): void {
    const wasComplete = this.completeUntil > NEVER
    this.completeUntil = NEVER
    if (wasComplete) this.events.onVerified(true)
  }

  #lost(connection: PushConnection | undefined, error: CacheError): void {
    if (this.#connection !== connection) return
    connection?.close()
    this.#connection = undefined
    this.#gap()
    if (!REFUSALS.has(error.code)) return
    const tracking = this.#trackingRefusal
    this.#trackingRefusal = tracking === undefined ? error : undefined
    if (tracking === undefined) return
    this.#retryAt = this.set.time.clock.now() + RETRY_AFTER_REFUSAL
    this.#listeners = { value: '', noticedAt: NEVER }
    const isFirst = this.refusal === undefined
    this.refusal = refusalOf(this.node.id, this.set.parts.root, tracking, error)
    if (isFirst) this.events.onRefused(this.refusal)
  }
}

/** `undefined` for a message that is no list of keys. */
function keysIn(message: string): readonly string[] | undefined {
  try {
    const keys: unknown = JSON.parse(message)
    return Array.isArray(keys) ? keys.map(String) : undefined
  } catch {
    return undefined
  }
}

function refusalOf(node: string, root: string, tracking: CacheError, messages: CacheError): CacheConfigError {
  const facts = { node, code: 'NEAR_REFUSED', cause: tracking }
  // The node cannot be connected to a second time at all.
  if (tracking.code === 'NEAR_REFUSED') return new CacheConfigError(tracking.message, facts)
  const text = `nearCache needs CLIENT TRACKING or SUBSCRIBE, and ${node} gives neither (${tracking.message}; ${messages.message}): allow its user +hello +client|tracking, or +subscribe +publish &${root}*, or leave nearCache out`
  return new CacheConfigError(text, facts)
}
