/**
 * The invalidations that concern one namespace and have not taken effect yet, indexed by tag and by prefix. The queues ask here which
 * invalidation lies between two calls, and which one a write has to wait for. `clear` is the prefix `''` of a namespace and of those
 * within it.
 */
import type { Invalidation } from '../../store/cache-store.js'
import { Lane } from './lane.js'

interface Member {
  readonly position: number
  hasTakenEffect: boolean
  /** Resolves when this invalidation and all earlier ones of its series have taken effect. */
  readonly ended: Promise<void>
  readonly end: () => void
}

/** The open invalidations of one kind and name, in the order of their calls. */
export class Series {
  /** For a prefix: the open changes of its keys. */
  readonly changes = new Lane()
  readonly #members: Member[] = []
  #onGrowth: (() => void)[] = []

  /** @param onEnd - is called when an invalidation has left the series */
  constructor(private readonly onEnd: (isEmpty: boolean) => void) {}

  get isEmpty(): boolean {
    return this.#members.length === 0
  }

  /** Returns the function that says that the invalidation has taken effect. It may be called twice. */
  add(position: number): () => void {
    const members = this.#members
    let end!: () => void
    const member = { position, hasTakenEffect: false, ended: new Promise<void>((resolve) => (end = resolve)), end }
    members.push(member)
    for (const wake of this.#onGrowth.splice(0)) wake()
    return () => {
      member.hasTakenEffect = true
      while (members[0]?.hasTakenEffect) {
        members.shift()!.end()
        this.onEnd(members.length === 0)
      }
    }
  }

  /** Returns the latest invalidation that was called before the position. O(log n). */
  latestBefore(position: number): Member | undefined {
    const members = this.#members
    let [low, high] = [0, members.length]
    while (low < high) {
      const middle = (low + high) >>> 1
      if (members[middle]!.position < position) low = middle + 1
      else high = middle
    }
    return members[low - 1]
  }

  /** Resolves when another invalidation joins the series. */
  grown(): Promise<void> {
    return new Promise((resolve) => void this.#onGrowth.push(resolve))
  }
}

/** The tags whose invalidations took effect in a stretch of time. Only the reads that overlap a stretch keep it in memory. */
interface Stretch {
  readonly tags: Set<string>
  next?: Stretch
}

const MAX_TAGS_PER_STRETCH = 1024
const NONE: readonly never[] = []

export class OpenInvalidations {
  readonly #deletedTags = new Map<string, Series>()
  readonly #expiredTags = new Map<string, Series>()
  /** By the length of the prefix, so that a key needs one lookup for each length. */
  readonly #prefixes = new Map<number, Map<string, Series>>()
  #clears: Series | undefined
  #stretch: Stretch | undefined

  constructor(private readonly parent: OpenInvalidations | undefined) {}

  get hasTags(): boolean {
    return this.#deletedTags.size > 0 || this.#expiredTags.size > 0
  }

  get isEmpty(): boolean {
    return !this.hasTags && this.#prefixes.size === 0 && !this.#hasClears()
  }

  /** Returns the series that an invalidation belongs to: one for each of its tags, or else one. */
  seriesOf(invalidation: Invalidation): Series[] {
    if (invalidation.kind === 'prefix') return [this.#seriesOfPrefix(invalidation.prefix)]
    if (invalidation.kind === 'clear') {
      this.#clears ??= new Series((isEmpty) => {
        if (isEmpty) this.#clears = undefined
      })
      return [this.#clears]
    }
    const byTag = invalidation.kind === 'delete-tags' ? this.#deletedTags : this.#expiredTags
    return invalidation.tags.map((tag) => seriesIn(byTag, tag, () => this.#noteEnd(tag)))
  }

  /** Returns the series that delete the key, whatever its tags. */
  deletionsOf(key: string): Series[] {
    const found: Series[] = []
    for (const [length, byPrefix] of this.#prefixes) {
      const series = byPrefix.get(key.slice(0, length))
      if (series !== undefined) found.push(series)
    }
    for (let each: OpenInvalidations | undefined = this; each !== undefined; each = each.parent) {
      if (each.#clears !== undefined) found.push(each.#clears)
    }
    return found
  }

  /** Returns what the invalidations between two positions do to an entry with these tags. */
  effectOn(key: string, tags: readonly string[], after: number, before: number): 'delete' | 'expire' | undefined {
    if (this.isEmpty) return undefined
    const isBetween = (series: Series | undefined): boolean => (series?.latestBefore(before)?.position ?? 0) > after
    if (this.deletionsOf(key).some(isBetween)) return 'delete'
    if (tags.some((tag) => isBetween(this.#deletedTags.get(tag)))) return 'delete'
    return tags.some((tag) => isBetween(this.#expiredTags.get(tag))) ? 'expire' : undefined
  }

  /**
   * Whether an entry may be written now. An earlier invalidation that is still open could hit the entry in the store. That does no
   * harm only if a later invalidation does the same to the entry before the key's next change.
   *
   * @param position - of the call that has created the entry
   * @param next - the position of the key's next change
   */
  allowsWrite(key: string, tags: readonly string[], position: number, next: number): boolean {
    const earlier = this.effectOn(key, tags, 0, position)
    if (earlier === undefined) return true
    const later = this.effectOn(key, tags, position, next)
    return later === 'delete' || later === earlier
  }

  /** Returns a promise for the end of the invalidations before the position that hit an entry with these tags, if there are any. */
  ended(key: string, tags: readonly string[], position: number): Promise<unknown> | undefined {
    const ends = this.#hitting(key, tags).flatMap((series) => series.latestBefore(position)?.ended ?? NONE)
    return ends.length === 0 ? undefined : Promise.all(ends)
  }

  /** Resolves when `allowsWrite` may have changed its answer. */
  changed(key: string, tags: readonly string[], position: number): Promise<unknown> {
    return Promise.race([this.ended(key, tags, position), ...this.#hitting(key, tags).map((series) => series.grown())])
  }

  /**
   * To be called when a read begins. Only the store knows the tags of an entry, so the read does not wait for every tag.
   *
   * @returns a function that tells whether an invalidation of one of the tags has taken effect since, which the read may have missed
   */
  watchTags(): ((tags: readonly string[]) => boolean) | undefined {
    if (!this.hasTags) return undefined
    const first = this.#stretchWithAtMost(0)
    return (tags) => {
      for (let stretch: Stretch | undefined = first; stretch !== undefined; stretch = stretch.next) {
        for (const tag of tags) if (stretch.tags.has(tag)) return true
      }
      return false
    }
  }

  /** The same, also for the `clear` and `deleteByPrefix` of the key that were called before the position. */
  watch(key: string, position: number): (tags: readonly string[]) => boolean {
    const isDeleting = (): boolean => this.effectOn(key, NONE, 0, position) !== undefined
    const [wasDeleting, hasMissed] = [isDeleting(), this.watchTags()]
    return (tags) => (wasDeleting && !isDeleting()) || hasMissed?.(tags) === true
  }

  #noteEnd(tag: string): void {
    if (this.#stretch === undefined) return
    this.#stretchWithAtMost(MAX_TAGS_PER_STRETCH).tags.add(tag)
    if (!this.hasTags) this.#stretch = undefined
  }

  /** Returns the current stretch, or begins the next one if the current one has more tags. */
  #stretchWithAtMost(count: number): Stretch {
    const current = this.#stretch
    if (current !== undefined && current.tags.size <= count) return current
    this.#stretch = { tags: new Set() }
    if (current !== undefined) current.next = this.#stretch
    return this.#stretch
  }

  #hasClears(): boolean {
    if (this.#clears !== undefined) return true
    return this.parent === undefined ? false : this.parent.#hasClears()
  }

  #hitting(key: string, tags: readonly string[]): Series[] {
    const byTags = tags.flatMap((tag) =>
      [this.#deletedTags.get(tag) ?? NONE, this.#expiredTags.get(tag) ?? NONE].flat(),
    )
    return [...this.deletionsOf(key), ...byTags]
  }

  #seriesOfPrefix(prefix: string): Series {
    const byPrefix = this.#prefixes.get(prefix.length) ?? new Map<string, Series>()
    this.#prefixes.set(prefix.length, byPrefix)
    return seriesIn(byPrefix, prefix, () => {
      if (byPrefix.size === 0) this.#prefixes.delete(prefix.length)
    })
  }
}

/** Returns the series of a name. A series stays in its map for as long as it has an open invalidation. */
function seriesIn(byName: Map<string, Series>, name: string, onEnd: () => void): Series {
  const series =
    byName.get(name) ??
    new Series((isEmpty) => {
      if (isEmpty) byName.delete(name)
      onEnd()
    })
  byName.set(name, series)
  return series
}
