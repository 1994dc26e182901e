/** The part of a `Layout` that sends nothing: where the markers of a record are, and which keys one command can have. */
import type { CacheError } from '@mtaio/exceptions'
import type { KeySpace } from '../format/keys.js'
import type { MarkerGroup, PlanRules, Step } from '../format/plan.js'
import type { Version } from '../format/version.js'
import type { Command } from '../transport/reply.js'

export interface KeyLayout {
  /** Only for `../legacy`, which chooses a layout of its own by it. */
  readonly kind: 'single' | 'slotted'
  readonly maxWritesPerScript: number
  /** What `explain` adds if the marker of a namespace is gone, where a `clear` would have that effect. */
  readonly deletedMarkerRemark: string | undefined

  /** The markers of the namespaces of an entry, that of the cache first. One command can have them together with `key`. */
  spaceMarkersOf(space: KeySpace, key: string): readonly string[]
  tagMarkersOf(space: KeySpace, tags: readonly string[]): readonly string[]
  /** The markers that a write of `key` concerns. @param watched - tags that only fence the write */
  markersOf(space: KeySpace, key: string, tags: readonly string[], watched: readonly string[]): MarkerGroup
  /**
   * The keys that are read with every entry. Returns the same array each time, if possible.
   *
   * @param watchedKey - is included if the same command can read it
   */
  keysToRead(space: KeySpace, key: string, watchedKey: string | undefined): readonly string[]
  /** The marker whose `sequence` numbers the invalidations of `marker`. */
  counterOf(group: MarkerGroup, marker: string): string
  /** Returns the keys in groups that one command can have. */
  groupsOf(keys: readonly string[]): readonly (readonly string[])[]
  /** @param watchedKey - is watched if the same script can read it */
  planRules(watchedKey: string | undefined): PlanRules
  /** The step that deletes or expires the entries with a tag. */
  tagInvalidation(space: KeySpace, tag: string, isExpiry: boolean, version: Version): Step
  /** True if the server is down when this command fails. */
  speaksForServer(command: Command): boolean
  /** True if a call's key is out of reach for now, although the server is up. @param round - how often the call was retried */
  meansOutage(error: CacheError, round: number): boolean
  /** @throws CacheConfigError if this layout cannot place the keys of the cache */
  check(cache: KeySpace): void
}
