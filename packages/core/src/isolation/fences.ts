/**
 * Detects that a key has changed while a load or a transaction was running. Fences prevent this race:
 *
 * 1. A load of `k` reads version 1 from the database.
 * 2. The application writes version 2 to the database, and deletes `k` from the cache.
 * 3. The load returns version 1. Storing it would bring the old value back for a whole TTL.
 *
 * So a load opens a fence before it starts, a change of the key breaks the fence, and the value is stored only if the
 * fence still holds. Evictions and expiries break no fence, because they do not make a loaded value outdated.
 */

import { FewByKey } from '../collections/few.js'
import { FOREVER } from '../input/duration.js'
import { TagLog } from './tag-log.js'

export class Fence {
  /** Whether a transaction, a load or a forced load (one with `force`) has opened this fence. */
  kind: 'transaction' | 'load' | 'forced-load' = 'transaction'
  /**
   * Whether new callers must start their own load. Unlike `isBroken`, this still lets a forced load store its result.
   */
  isSuperseded = false
  /**
   * Whether the key changed or one of `tags` was invalidated after the fence opened. If so, the result must not be
   * stored.
   */
  isBroken = false
  /**
   * Whether the key's entry may be newer than the one that the load originally read, in which case the load must not
   * remove it. This is set when the key is written or deleted, or when a forced load takes precedence. Invalidating a
   * tag sets only `isBroken`.
   */
  isOvertaken = false
  /**
   * The tags whose invalidation breaks the fence: see `Fences.watch`. The array may belong to a call or an entry, so it
   * is never changed.
   */
  tags: readonly string[] | undefined
  /** The end position of the tag invalidation log (`Fences.log`) when the fence was opened. This isn't a timestamp. */
  readonly openedAt: number

  constructor(
    readonly key: string,
    private readonly log: TagLog,
  ) {
    this.openedAt = log.end
  }

  /**
   * Whether a value with these tags may be stored: the fence is unbroken, and none of the tags was invalidated since it
   * was opened.
   */
  holds(tags?: readonly string[]): boolean {
    return !this.isBroken && this.firstInvalidation(tags) === FOREVER
  }

  /**
   * Returns the log position at which one of `tags` was first invalidated since the fence was opened, or `FOREVER` if
   * none was. Watched tags are skipped, because their invalidation sets `isBroken`.
   */
  firstInvalidation(tags?: readonly string[]): number {
    let first = FOREVER
    if (this.log.end === this.openedAt || !tags || tags === this.tags) return first
    const watched = new Set(this.tags)
    for (const tag of tags) if (!watched.has(tag)) first = Math.min(first, this.log.find(tag, this.openedAt))
    return first
  }
}

/**
 * Tracks the in-flight loads and transactions of one namespace by their fences. If there are none, a write pays for
 * only one comparison.
 */
export class Fences {
  readonly log: TagLog = new TagLog(() =>
    this.all().reduce((oldest, { openedAt }) => Math.min(oldest, openedAt), FOREVER),
  )
  readonly #byKey = new FewByKey<Fence>()
  /**
   * The fences that watch each tag. Most loads end before any tag is invalidated, so the first invalidation builds this
   * index. It is dropped when the last fence closes.
   */
  #byTag: FewByKey<Fence> | undefined
  /** The fence of the forced load that is writing or removing its key right now: see `changeFor`. */
  #writingForcedLoad: Fence | undefined

  /** The number of keys with an open fence. */
  get size(): number {
    return this.#byKey.size
  }

  /** Returns the open fences of a key, the newest last. */
  of(key: string): readonly Fence[] {
    return this.#byKey.of(key)
  }

  all(): Fence[] {
    return this.#byKey.all()
  }

  open(key: string, fence = new Fence(key, this.log)): Fence {
    this.#byKey.add(key, fence)
    return fence
  }

  /**
   * Registers tags whose invalidation breaks an open fence. If one has already been invalidated since the fence was
   * opened, the fence breaks immediately.
   */
  watch(fence: Fence, tags: readonly string[] | undefined): void {
    if (!fence.holds(tags)) fence.isBroken = true
    if (fence.isBroken || !tags) return
    fence.tags = fence.tags ? [...new Set([...fence.tags, ...tags])] : tags
    if (this.#byTag) for (const tag of tags) this.#byTag.add(tag, fence)
  }

  close(fence: Fence): void {
    if (this.#byTag) for (const tag of fence.tags ?? []) this.#byTag.delete(tag, fence)
    this.#byKey.delete(fence.key, fence)
    if (this.size > 0) return
    this.#byTag = undefined
    this.log.clear()
  }

  /**
   * Breaks the fences of a key that has changed. If the change is the result of a forced load, the loads that began
   * after that load are spared.
   *
   * @param isOvertaken - `false` if the entry was only expired, and stays as a stale value
   */
  breakKey(key: string, isOvertaken = true): void {
    const source = this.#writingForcedLoad
    if (source?.key === key) this.#writingForcedLoad = undefined
    let isLater = false
    for (const fence of this.of(key)) {
      if (isLater && fence.kind !== 'transaction') continue
      fence.isBroken = true
      fence.isOvertaken ||= isOvertaken
      isLater ||= fence === source
    }
  }

  /**
   * Called when a forced load starts, to keep the key's ordinary loads from storing their results. Earlier forced loads
   * accept no new callers, but can still store a result until a later one finishes. Otherwise, continuously overlapping
   * forced loads would never store anything.
   */
  beginForcedLoad(key: string): void {
    for (const fence of this.of(key)) {
      if (fence.kind === 'load') fence.isBroken = fence.isOvertaken = true
      else fence.isSuperseded = true
    }
  }

  /**
   * Called when a load returns. If it was a forced load, this keeps earlier loads of the key from storing their
   * results.
   */
  overtakeEarlier(fence: Fence): void {
    if (fence.kind !== 'forced-load') return
    const open = this.of(fence.key)
    for (const earlier of open.slice(0, Math.max(0, open.indexOf(fence)))) {
      if (earlier.kind !== 'transaction') earlier.isBroken = earlier.isOvertaken = true
    }
  }

  /**
   * Runs `change`, which writes or removes a key on behalf of a load. For a forced load, the change doesn't invalidate
   * loads that started later.
   */
  changeFor(fence: Fence, change: () => unknown): void {
    this.#writingForcedLoad = fence.kind === 'forced-load' ? fence : undefined
    try {
      change()
    } finally {
      this.#writingForcedLoad = undefined
    }
  }

  breakPrefix(prefix: string): void {
    for (const fence of this.all()) if (fence.key.startsWith(prefix)) fence.isBroken = true
  }

  /** Logs the invalidation of these tags, and breaks the fences that watch any of them. */
  invalidate(tags: readonly string[]): void {
    if (this.size === 0) return
    this.#byTag ??= this.#indexByTag()
    for (const tag of tags) {
      this.log.add(tag)
      for (const fence of this.#byTag.of(tag)) fence.isBroken = true
    }
  }

  #indexByTag(): FewByKey<Fence> {
    const byTag = new FewByKey<Fence>()
    for (const fence of this.all()) {
      for (const tag of fence.tags ?? []) byTag.add(tag, fence)
    }
    return byTag
  }
}
