/**
 * A second connection to a server, which receives change notifications through client tracking
 * (`CLIENT TRACKING ON BCAST`, RESP3). If the server doesn't allow tracking, it subscribes to the messages that clients
 * publish instead (`../../per-server/change-publisher.ts`). Notifications and replies arrive in order, so a reply to PING
 * proves that all earlier notifications have arrived.
 */

import { createHash } from 'node:crypto'
import { LONG_AGO } from '@mtaio/core/engine'
import { CacheConfigError, type CacheError } from '@mtaio/exceptions'
import { MAX_STALENESS } from '../../../store/cache-store.js'
import { channelOf, listenersKeyOf } from '../../format/keys.js'
import { NOTICE } from '../../per-server/change-publisher.js'
import { UNCERTAINTY } from '../../per-server/fence.js'
import type { Server } from '../../per-server/server.js'
import { isSetupError } from '../../transport/errors.js'
import { type Command, type Reply, textOf } from '../../transport/protocol/reply.js'
import type { PushConnection, SendOptions } from '../../transport/transport.js'
import type { ServerSet } from '../server-set.js'

/** How long to wait before retrying a server that rejected both client tracking and pub/sub, in ms. */
const RETRY_AFTER_REFUSAL = 10_000
/**
 * The minimum time between connection attempts, in ms. Each `withLock` call verifies the subscription and reconnects if
 * needed, which would otherwise flood a server that's at its connection limit.
 */
const CONNECT_INTERVAL = 250
/** How long clients go on publishing after the last near cache has stopped listening, ms. */
const LISTENERS_TTL = 10_000
/**
 * How often to renew the listeners key, which tells clients to publish their changes, in ms. Checks in between only
 * read it.
 */
const RENEW_LISTENERS_EVERY = 4000
/**
 * In pub/sub mode, a routine health check is skipped while the previous one remains valid for more than this many ms,
 * because some services bill per command. The near cache requests a check twice a second, and this reduces that to one
 * every 1.5 seconds.
 */
const CHECK_MARGIN = 750
/**
 * Error codes that mean a command is unsupported or forbidden. Other errors are either transient or affect every call.
 */
const REFUSALS = new Set(['ERR', 'UNKNOWN_COMMAND', 'NOPERM', 'NOPROTO', 'NEAR_REFUSED'])

/**
 * Creates or renews the key that tells clients to publish their changes. Returns its value, which consists of its
 * creation time and a random number.
 */
const LISTEN_TEXT = `local value = redis.call('GET', KEYS[1]) or ARGV[1]
redis.call('SET', KEYS[1], value, 'PX', ARGV[2])
return value`
const LISTEN = { text: LISTEN_TEXT, sha1: createHash('sha1').update(LISTEN_TEXT).digest('hex') }

export interface SubscriptionEvents {
  /** @param keys - `undefined` if any key may have changed */
  onChanged(keys: readonly string[] | undefined): void
  /** @param isGap - true if change notifications may have been missed */
  onVerified(isGap: boolean): void
  onRefused(error: CacheConfigError): void
}

export class Subscription {
  /**
   * The time until which this subscription is trusted not to have missed notifications, in ms on the machine's
   * monotonic clock. It's `-Infinity` while the subscription is unverified.
   */
  completeUntil = LONG_AGO
  refusal: CacheConfigError | undefined
  /** Why the server rejected client tracking. If set, the subscription uses pub/sub messages from clients instead. */
  #trackingRefusal: CacheError | undefined
  #connection: PushConnection | undefined
  #openedAt = LONG_AGO
  #retryAt = LONG_AGO
  #renewAt = LONG_AGO
  /**
   * The last seen value of the key that tells clients to publish their changes, and the time by which all clients will
   * have noticed that key.
   */
  #listeners = { value: '', noticedAt: LONG_AGO }

  constructor(
    private readonly servers: ServerSet,
    private readonly server: Server,
    private readonly events: SubscriptionEvents,
  ) {}

  /**
   * Subscribes, or verifies that no change notification has been missed. Resolves once that's confirmed or the
   * connection has been abandoned.
   */
  async verify(isRoutine: boolean): Promise<void> {
    const wasTracking = this.#trackingRefusal === undefined
    if (isRoutine && !wasTracking && this.completeUntil - this.servers.time.clock.now() > CHECK_MARGIN) return
    await this.#check()
    if (wasTracking && this.#trackingRefusal !== undefined) await this.#check()
  }

  async #check(): Promise<void> {
    const { clock } = this.servers.time
    const sentAt = clock.now()
    if (sentAt < this.#retryAt) return
    let connection = this.#connection
    try {
      const isNew = connection === undefined
      connection ??= this.#open()
      const options = { deadline: this.servers.deps.clock.now() + MAX_STALENESS, background: true }
      const ask = (command: Command): Promise<Reply> =>
        new Promise((onReply, onError) => connection!.send(command, options, { onReply, onError }))
      const answers = Promise.all([...(isNew ? this.#subscribe(ask) : []), ask(['PING'])])
      // On the first check, wait for the subscription to succeed before asking clients to publish their changes.
      if (this.completeUntil === LONG_AGO) await answers
      // Ping the server and contact the other clients concurrently, so that a check takes only one round trip. `withLock`
      // triggers this check, and if it takes longer than acquiring the lock, all reads bypass the near cache until it
      // finishes.
      await Promise.all([answers, this.#trackingRefusal && this.#askToPublish(options)])
      if (this.#connection !== connection) return
      const left = this.#listeners.noticedAt - sentAt
      if (left <= 0) return this.#verified(sentAt)
      await new Promise<void>((resolve) => void this.servers.deps.clock.setTimer(resolve, left))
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

  #subscribe(ask: (command: Command) => Promise<Reply>): Promise<unknown>[] {
    const { root } = this.servers.deps
    if (this.#trackingRefusal !== undefined) return [ask(['SUBSCRIBE', channelOf(root)])]
    return [
      ask(['HELLO', '3']),
      ask(['CLIENT', 'TRACKING', 'ON', 'BCAST', 'PREFIX', `${root}:`, 'PREFIX', `${root}/`]),
      // Redis buffers tracking notifications for a frozen client without limit, and evicts entries to make room. By
      // default, only pub/sub clients have a buffer limit, so subscribe to an unused channel. Tracking still works if
      // this fails.
      ask(['SUBSCRIBE', `${channelOf(root)}/none`]).catch(() => undefined),
    ]
  }

  #open(): PushConnection {
    this.#openedAt = this.servers.time.clock.now()
    const connection = this.servers.deps.transport.openPushes(this.server.id, {
      onPush: (push) => this.#received(push),
      onClosed: (error) => this.#lost(connection, error),
    })
    this.#connection = connection
    return connection
  }

  #received([kind, first, second]: readonly Reply[]): void {
    // Notifications for commands such as FLUSHALL have no key list, which means that any key may have changed.
    if (textOf(kind) === 'invalidate') this.events.onChanged(Array.isArray(first) ? first.map(textOf) : undefined)
    else if (textOf(kind) === 'message') this.events.onChanged(keysIn(textOf(second)))
  }

  /**
   * Keeps alive the key that tells clients to publish their changes. If the key has been recreated, notifications may
   * have been missed, which is reported to the near cache.
   *
   * @throws CacheError
   */
  async #askToPublish(options: SendOptions): Promise<void> {
    const { servers } = this
    const { time } = servers
    // Only the first check waits for the servers' time and record format. Doing so every time would make an idle client
    // poll for both.
    if (this.completeUntil === LONG_AGO) {
      await servers.readiness.wait({ ...servers.call(), deadline: options.deadline, maxWaitWhileDown: 0 })
    }
    const value = await this.#keepListenersKey(options)
    if (value === this.#listeners.value) return
    const age = time.now() - Number.parseFloat(value) - UNCERTAINTY
    this.#listeners = { value, noticedAt: age > NOTICE ? LONG_AGO : time.clock.now() + NOTICE }
    this.#gap()
  }

  /** Creates or renews the key that asks clients to publish, if needed, and returns its value. @throws CacheError */
  async #keepListenersKey(options: SendOptions): Promise<string> {
    const { server } = this
    const { time, deps } = this.servers
    const key = listenersKeyOf(deps.root)
    const now = time.clock.now()
    if (now < this.#renewAt) {
      const { reply, error } = await server.internalKeys.get(key)
      if (error !== undefined) throw error
      if (reply !== null) return textOf(reply)
    }
    const fresh = `${Math.ceil(time.now())} ${deps.random()}`
    const { reply, error } = await server.runScript(LISTEN, [key], [fresh, String(LISTENERS_TTL)], options)
    if (error !== undefined) throw error
    this.#renewAt = now + RENEW_LISTENERS_EVERY
    return textOf(reply)
  }

  #verified(at: number): void {
    const isNew = this.completeUntil === LONG_AGO
    this.completeUntil = Math.max(this.completeUntil, at + MAX_STALENESS)
    this.refusal = undefined
    this.events.onVerified(isNew)
  }

  #gap(): void {
    const wasComplete = this.completeUntil > LONG_AGO
    this.completeUntil = LONG_AGO
    if (wasComplete) this.events.onVerified(true)
  }

  #lost(connection: PushConnection | undefined, error: CacheError): void {
    if (this.#connection !== connection) return
    connection?.close()
    this.#connection = undefined
    this.#gap()
    if (!REFUSALS.has(error.code) || isSetupError(error)) {
      this.#retryAt = this.#openedAt + CONNECT_INTERVAL
      return
    }
    const tracking = this.#trackingRefusal
    this.#trackingRefusal = tracking === undefined ? error : undefined
    if (tracking === undefined) return
    this.#retryAt = this.servers.time.clock.now() + RETRY_AFTER_REFUSAL
    this.#listeners = { value: '', noticedAt: LONG_AGO }
    const isFirst = this.refusal === undefined
    this.refusal = refusalOf(this.server.id, this.servers.deps.root, tracking, error)
    if (isFirst) this.events.onRefused(this.refusal)
  }
}

/** Returns `undefined` if the message is not a list of keys. */
function keysIn(message: string): readonly string[] | undefined {
  try {
    const keys: unknown = JSON.parse(message)
    return Array.isArray(keys) ? keys.map(String) : undefined
  } catch {
    return undefined
  }
}

function refusalOf(server: string, root: string, tracking: CacheError, messages: CacheError): CacheConfigError {
  const facts = { node: server, code: 'NEAR_REFUSED', cause: tracking }
  // This code means that a second connection to the server cannot be opened at all.
  if (tracking.code === 'NEAR_REFUSED') return new CacheConfigError(tracking.message, facts)
  const text = `nearCache needs CLIENT TRACKING or SUBSCRIBE, but neither can be used on ${server} (${tracking.message}; ${messages.message}): grant the ACL user +hello +client|tracking, or +publish +subscribe (and &${root}* unless the user has &*), or remove the nearCache option`
  return new CacheConfigError(text, facts)
}
