/**
 * The retry queue for deletions and invalidations that this process couldn't write because the file was locked or the
 * disk was full. This includes the deletion of a key's previous value after a failed write.
 *
 * The queue is flushed before any other write. Until then, this process treats the affected entries as misses. If the
 * queue overflows, its keys move to `DroppedKeys`. If that isn't enough, the namespaces with the most queued tags and
 * prefixes are marked for complete deletion instead.
 *
 * It also holds the failed releases of leases, which would otherwise block their keys until they expire.
 */
import { groupsToDrop, MAX_LOST_NAMESPACES } from '../../../store/overflow.js'
import type { Database } from '../../file/database.js'
import { deleteKey } from '../entry-rows.js'
import { type InvalidationKind, invalidate } from '../invalidation.js'
import { releaseLease } from '../leases.js'
import { DroppedKeys } from './dropped-keys.js'

export const MAX_RETRY_QUEUE_SIZE = 10_000
/** The number of queued items written per transaction. It's small so that a failed attempt wastes little work. */
const STEP = 100

export class SqliteRetryQueue {
  readonly #names = {
    key: new Set<string>(),
    prefix: new Set<string>(),
    'delete-tag': new Set<string>(),
    'expire-tag': new Set<string>(),
  }
  /** The prefixes of namespaces to delete completely, because their queued items were dropped on overflow. */
  readonly #lost = new Set<string>()
  /** Only set after an overflow, because it takes 4 MiB. */
  #droppedKeys: DroppedKeys | undefined
  /**
   * The leases to release. A key can have several, because a load can outlast its lease. Taking a lease flushes the
   * queue, so this never holds more than the leases of the loads that were in flight when writes began to fail.
   */
  readonly #leases = new Set<{ readonly key: string; readonly owner: string }>()

  /**
   * @param cachePrefix - The prefix of all stored keys and tags in this cache.
   * @param onOverflow - Called on the first overflow, and not again until the dropped items have been made up for.
   */
  constructor(
    private readonly cachePrefix: string,
    private readonly onOverflow: () => void,
  ) {}

  get isEmpty(): boolean {
    return !this.hasDeletions && this.#leases.size === 0
  }

  get hasDeletions(): boolean {
    return this.#size > 0 || this.#hasOverflowed
  }

  /** A lower bound for the number of queued deletions and invalidations. */
  get deletionCount(): number {
    return Math.max(this.#size, Number(this.#hasOverflowed))
  }

  get #hasOverflowed(): boolean {
    return this.#lost.size > 0 || this.#droppedKeys !== undefined
  }

  get #size(): number {
    const names = this.#names
    // Invalidating a memoized result queues a key and a tag, so each such pair counts once.
    return Math.max(names.key.size, names['delete-tag'].size) + names.prefix.size + names['expire-tag'].size
  }

  add(kind: InvalidationKind | 'key', names: readonly string[]): void {
    if (this.#names.prefix.has(this.cachePrefix)) return
    for (const name of names) if (!this.#isLost(name)) this.#names[kind].add(name)
    if (this.#size > MAX_RETRY_QUEUE_SIZE) this.#makeRoom()
  }

  addRelease(key: string, owner: string): void {
    this.#leases.add({ key, owner })
  }

  #makeRoom(): void {
    const isRepeated = this.#hasOverflowed
    for (const key of this.#names.key) {
      this.#droppedKeys ??= new DroppedKeys(this.cachePrefix)
      this.#droppedKeys.add(key, this.#namespaceOf(key))
    }
    this.#names.key.clear()
    if (this.#size > MAX_RETRY_QUEUE_SIZE) this.#dropNamespaces()
    if (!isRepeated) this.onOverflow()
  }

  #dropNamespaces(): void {
    const sets = Object.values(this.#names)
    const queued = sets.flatMap((names) => [...names])
    for (const [prefix, names] of groupsToDrop(queued, (name) => this.#namespaceOf(name))) {
      this.#lost.add(prefix)
      for (const name of names) for (const set of sets) set.delete(name)
    }
    if (this.#lost.size > MAX_LOST_NAMESPACES) {
      this.#lost.clear()
      this.#lost.add(this.cachePrefix)
    }
  }

  /**
   * Returns the namespace prefix of a stored key or tag, such as `mtaio/users/:` for `mtaio/users/:7`. A prefix queued
   * by `clear` has no colon and is returned unchanged.
   */
  #namespaceOf(name: string): string {
    const colon = name.indexOf(':', this.cachePrefix.length)
    return colon < 0 ? name : name.slice(0, colon + 1)
  }

  #isLost(name: string): boolean {
    if (this.#lost.size === 0) return false
    const { length } = this.#namespaceOf(name)
    for (let end = this.cachePrefix.length; end <= length; end++) if (this.#lost.has(name.slice(0, end))) return true
    return false
  }

  concerns(key: string, tags: readonly string[]): boolean {
    const names = this.#names
    if (this.#isLost(key) || this.#droppedKeys?.mayHave(key)) return true
    if (names.key.has(key) || [...names.prefix].some((prefix) => key.startsWith(prefix))) return true
    return tags.some((tag) => names['delete-tag'].has(tag) || names['expire-tag'].has(tag))
  }

  /**
   * Flushes the queue in separate transactions. If one fails or `beforeCommit` throws, the unwritten items stay queued.
   */
  write(database: Database, now: number, beforeCommit: () => void): void {
    const flush = <T>(items: Set<T>, apply: (step: T[]) => void): void => {
      while (items.size > 0) {
        const step = takeFirst(items, STEP)
        database.write(() => {
          apply(step)
          beforeCommit()
        })
        for (const item of step) items.delete(item)
      }
    }
    while (this.#droppedKeys !== undefined) {
      this.#droppedKeys.deleteSome(database, now, beforeCommit)
      if (this.#droppedKeys.isEmpty) this.#droppedKeys = undefined
    }
    // Invalidate tags last. A tagged entry may be built from other entries, so if it went first, another process could
    // rebuild it from stale entries whose deletions are still queued.
    const kinds = ['prefix', 'key', 'delete-tag', 'expire-tag'] as const
    const queued = kinds.map((kind) => [kind, this.#names[kind]] as const)
    for (const [kind, own] of [['prefix', this.#lost] as const, ...queued]) {
      flush(own, (names) => {
        if (kind !== 'key') invalidate(database, kind, names, now)
        else for (const key of names) deleteKey(database, key, now)
      })
    }
    // Release leases after the deletions, which would otherwise discard the next holder's load.
    flush(this.#leases, (leases) => {
      for (const { key, owner } of leases) releaseLease(database, key, owner)
    })
  }
}

function takeFirst<T>(items: ReadonlySet<T>, count: number): T[] {
  const first: T[] = []
  for (const item of items) if (first.push(item) === count) break
  return first
}
