/** The `CacheStore` over Redis, Valkey and embedded nodes: one server, a Redis Cluster, or independent servers with copies. */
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
import { forgetEverythingOn } from './outage-queue.js'
import { RedisNamespace } from './redis-namespace.js'
import { TagHints } from './tag-hints.js'

export type RedisStoreParts = Omit<ReplicaSetParts, 'events'> & {
  readonly events: Omit<ReplicaSetParts['events'], 'onOverflow'>
} & KeySpaceOptions

export class RedisStore implements CacheStore<Found> {
  readonly set: ReplicaSet<KeySpaceFormat>
  readonly clock: ReplicaSetParts['clock']
  readonly #context: RedisContext

  constructor({ encryption, writesJson, ...parts }: RedisStoreParts) {
    const events = { ...parts.events, onOverflow: this.#overflowed.bind(this) }
    const set = new ReplicaSet({ ...parts, events }, (own) => new KeySpaceFormat(own, { encryption, writesJson }))
    this.set = set
    this.clock = parts.clock
    this.#context = { set, counters: new Counters(set), sweeper: new Sweeper(set), tagHints: new TagHints() }
  }

  now(): number {
    return this.set.time.now()
  }

  ready(call: StoreCall): Promise<void> | undefined {
    return this.set.ready(callOf(this.set, call))
  }

  start(call: StoreCall): Promise<void> {
    const { set } = this
    const space = new KeySpace(set.parts.root)
    return set.keptAlive(async () => {
      await this.ready(call)
      set.layout.check(space)
      // In a Redis Cluster any one key may be on a shard that is down. That a node has told its time has to do.
      if (!set.layout.isSlotted) await readRecord(set, { space, name: '', key: space.keyOf('') }, callOf(set, call))
    })
  }

  namespace(names: readonly string[]): RedisNamespace {
    return new RedisNamespace(this.#context, new KeySpace(this.set.parts.root, names))
  }

  watch(listener: ChangeListener): ChangeFeed {
    return new RedisFeed(this.set, listener)
  }

  close(): void {
    this.set.close()
  }

  #overflowed(node: string, isRepeated: boolean): void {
    const { set } = this
    const replica = set.replica(node)
    if (replica === undefined) return
    const evidence = set.formats.current.invalidations.evidenceForAll(new KeySpace(set.parts.root))
    const canForget = !set.layout.isSlotted && evidence !== undefined
    if (canForget) forgetEverythingOn(set, replica, evidence)
    if (isRepeated) return
    const outcome = canForget
      ? 'so nothing that it holds will count when it is back'
      : 'so it may return deleted or replaced values when it is back: call clear() then'
    const text = `${node} has missed more than ${MAX_HINTS} deletions and writes, which is all that is queued for a node, ${outcome}`
    set.parts.events.onError(new CacheConnectionError(text, { node, code: 'QUEUE_FULL' }))
  }
}
