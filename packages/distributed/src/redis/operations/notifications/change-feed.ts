/** Notifies a near cache of changes made by any client, using one subscription per server. */

import { LONG_AGO } from '@mtaio/core/engine'
import type { ChangeFeed, ChangeListener } from '../../../store/cache-store.js'
import { parseKey } from '../../format/keys.js'
import type { Server } from '../../per-server/server.js'
import type { ServerSet } from '../server-set.js'
import { Subscription, type SubscriptionEvents } from './subscription.js'

export class RedisFeed implements ChangeFeed, SubscriptionEvents {
  #subscriptions: ReadonlyMap<Server, Subscription> = new Map()

  constructor(
    private readonly servers: ServerSet,
    private readonly listener: ChangeListener,
  ) {
    servers.notes.listeners.add(this.#onNotes)
  }

  /** Verifies all subscriptions. It first adds and closes subscriptions if servers were added or removed. */
  async verify(isRoutine = false): Promise<Error | undefined> {
    const { servers } = this
    const { all } = servers
    // Poll for other clients' reports that a server has missed writes, and for the server list. Calls to the store
    // normally trigger this poll, but there are none while the near cache serves every read.
    if (servers.readiness.isReady) servers.lists.refresh()
    const before = this.#subscriptions
    this.#subscriptions = new Map(all.map((each) => [each, before.get(each) ?? new Subscription(servers, each, this)]))
    for (const [server, subscription] of before) if (!this.#subscriptions.has(server)) subscription.close()
    const subscriptions = [...this.#subscriptions.values()]
    const verified = subscriptions.map((subscription) => subscription.verify(isRoutine))
    // Servers that are down are not waited for.
    await Promise.all(verified.filter((_, i) => all[i]!.isUp))
    return subscriptions.find(({ refusal }) => refusal !== undefined)?.refusal
  }

  close(): void {
    this.servers.notes.listeners.delete(this.#onNotes)
    for (const subscription of this.#subscriptions.values()) subscription.close()
  }

  onVerified(isGap: boolean): void {
    // The near cache is only as current as the subscription that's furthest behind. Ignore servers that are down,
    // because they aren't being read.
    const read = this.servers.all.filter(({ isUp }) => isUp)
    const until = Math.min(...read.map((server) => this.#subscriptions.get(server)?.completeUntil ?? LONG_AGO))
    this.listener.onVerified(Number.isFinite(until) ? until : LONG_AGO, isGap)
  }

  onChanged(keys: readonly string[] | undefined): void {
    if (keys === undefined) this.listener.onClear('')
    else for (const key of keys) this.#changed(key)
  }

  onRefused(error: Error): void {
    this.listener.onRefused(error)
  }

  /**
   * Clears the near cache on learning that a server has missed changes, because stale entries may already have been
   * read from it. A brief outage doesn't need this: the server reports the queued changes as they're delivered.
   */
  readonly #onNotes = (isNews: boolean): void => {
    if (isNews) this.listener.onClear('')
  }

  #changed(key: string): void {
    const { listener } = this
    const { root } = this.servers.deps
    const parsed = parseKey(root, key)
    if (parsed?.kind === 'entry') listener.onKey(parsed.path, parsed.name)
    else if (parsed?.kind === 'clear') listener.onClear(parsed.path)
    else if (parsed !== undefined) listener.onTag(parsed.path, parsed.name)
  }
}
