/** The changes of all clients, from a subscription to each node. */

import type { ChangeFeed, ChangeListener } from '../../store/cache-store.js'
import { parseKey } from '../format/keys.js'
import type { ReplicaSet } from '../replicas/replica-set.js'
import type { Replica } from '../server/replica.js'
import { Subscription, type SubscriptionEvents } from './subscription.js'

const NEVER = Number.NEGATIVE_INFINITY

export class RedisFeed implements ChangeFeed, SubscriptionEvents {
  #subscriptions: ReadonlyMap<Replica, Subscription> = new Map()

  constructor(
    private readonly set: ReplicaSet,
    private readonly listener: ChangeListener,
  ) {}

  /** Has one subscription for each node, also after nodes were added or removed. */
  async verify(): Promise<Error | undefined> {
    const { set } = this
    const { replicas } = set
    const before = this.#subscriptions
    this.#subscriptions = new Map(replicas.map((each) => [each, before.get(each) ?? new Subscription(set, each, this)]))
    for (const [replica, subscription] of before) if (!this.#subscriptions.has(replica)) subscription.close()
    const subscriptions = [...this.#subscriptions.values()]
    const verified = subscriptions.map((subscription) => subscription.verify())
    // Nodes that are down are not waited for.
    await Promise.all(verified.filter((_, i) => replicas[i]!.isUp))
    return subscriptions.find(({ refusal }) => refusal !== undefined)?.refusal
  }

  close(): void {
    for (const subscription of this.#subscriptions.values()) subscription.close()
  }

  onVerified(isGap: boolean): void {
    // All that are read have to report changes: of nodes that are down, others have copies.
    const read = this.set.replicas.filter(({ isUp }) => isUp)
    const until = Math.min(...read.map((replica) => this.#subscriptions.get(replica)?.completeUntil ?? NEVER))
    this.listener.onVerified(Number.isFinite(until) ? until : NEVER, isGap)
  }

  onChanged(keys: readonly string[] | undefined): void {
    if (keys === undefined) this.listener.onClear('')
    else for (const key of keys) this.#changed(key)
  }

  onRefused(error: Error): void {
    this.listener.onRefused(error)
  }

  #changed(key: string): void {
    const { listener } = this
    const { root } = this.set.parts
    const parsed = parseKey(root, key)
    if (parsed?.kind === 'entry') listener.onKey(parsed.path, parsed.name)
    else if (parsed?.kind === 'clear') listener.onClear(parsed.path)
    else if (parsed !== undefined) listener.onTag(parsed.path, parsed.name)
    else {
      const path = this.set.formats.current.invalidations.pathInvalidatedBy(key)
      if (path !== undefined) listener.onClear(path)
    }
  }
}
