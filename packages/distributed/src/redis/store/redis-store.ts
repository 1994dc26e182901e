/**
 * The `CacheStore` on Redis, Valkey and embedded servers: one server, a Redis Cluster, or independent servers with
 * copies.
 */
import { CacheConnectionError } from '@mtaio/exceptions'
import type { CacheStore, ChangeFeed, ChangeListener, StoreCall } from '../../store/cache-store.js'
import { KeySpace } from '../format/keys.js'
import { KeySpaceFormat, type KeySpaceOptions } from '../legacy/key-space-format.js'
import { Counters } from '../replicas/counters.js'
import { readRecord } from '../replicas/read.js'
import { ReplicaSet, type ReplicaSetParts } from '../replicas/replica-set.js'
import { Sweeper } from '../replicas/sweep.js'
import type { Found } from '../server/found.js'
import { MAX_HINTS } from '../server/hints.js'
import { RedisFeed } from './change-feed.js'
import { callOf, type RedisContext } from './context.js'
import { LastSeenTags } from './last-seen-tags.js'
import { forgetEverythingOn } from './outage-queue.js'
import { RedisNamespace } from './redis-namespace.js'

export type RedisStoreDependencies = Omit<ReplicaSetParts, 'events'> & {
  readonly events: Omit<ReplicaSetParts['events'], 'onOverflow'>
} & KeySpaceOptions

export class RedisStore implements CacheStore<Found> {
  readonly replicas: ReplicaSet<KeySpaceFormat>
  readonly clock: ReplicaSetParts['clock']
  readonly #context: RedisContext

  constructor({ encryption, writesJson, ...parts }: RedisStoreDependencies) {
    const events = { ...parts.events, onOverflow: this.#overflowed.bind(this) }
    const replicas = new ReplicaSet({ ...parts, events }, (own) => new KeySpaceFormat(own, { encryption, writesJson }))
    this.replicas = replicas
    this.clock = parts.clock
    this.#context = {
      replicas,
      counters: new Counters(replicas),
      sweeper: new Sweeper(replicas),
      lastSeenTags: new LastSeenTags(),
    }
  }

  now(): number {
    return this.replicas.time.now()
  }

  ready(call: StoreCall): Promise<void> | undefined {
    return this.replicas.ready(callOf(this.replicas, call))
  }

  start(call: StoreCall): Promise<void> {
    const { replicas } = this
    const space = new KeySpace(replicas.parts.root)
    return replicas.keptAlive(async () => {
      await this.ready(call)
      replicas.layout.check(space)
      // In a Redis Cluster any key may be on a shard that is down, so the answer to TIME has to be proof enough.
      if (!replicas.layout.isSlotted)
        await readRecord(replicas, { space, name: '', key: space.keyOf('') }, callOf(replicas, call))
    })
  }

  namespace(names: readonly string[]): RedisNamespace {
    return new RedisNamespace(this.#context, new KeySpace(this.replicas.parts.root, names))
  }

  watch(listener: ChangeListener): ChangeFeed {
    return new RedisFeed(this.replicas, listener)
  }

  close(): void {
    this.replicas.close()
  }

  #overflowed(node: string, isRepeated: boolean): void {
    const { replicas } = this
    const replica = replicas.replica(node)
    if (replica === undefined) return
    const evidence = replicas.formats.current.invalidations.evidenceForAll(new KeySpace(replicas.parts.root))
    const canForget = !replicas.layout.isSlotted && evidence !== undefined
    if (canForget) forgetEverythingOn(replicas, replica, evidence)
    if (isRepeated) return
    const outcome = canForget
      ? 'so nothing that it holds will count when it is back'
      : 'so it may return deleted or replaced values when it is back: call clear() then'
    const text = `${node} has missed more than ${MAX_HINTS} deletions and writes, which is all that is queued for a node, ${outcome}`
    replicas.parts.events.onError(new CacheConnectionError(text, { node, code: 'QUEUE_FULL' }))
  }
}
