/**
 * The I/O-free part of a `Layout`: where a record's invalidation markers are stored, and which keys can share a
 * command.
 */
import type { CacheError } from '@mtaio/exceptions'
import type { KeySpace } from '../format/keys.js'
import type { MarkerGroup, PlanRules, Step } from '../format/plan.js'
import type { Version } from '../format/version.js'
import type { Command } from '../transport/reply.js'

export interface KeyLayout {
  /** Used only by `../legacy`, to select its own matching layout. */
  readonly kind: 'single' | 'slotted'
  readonly maxWritesPerScript: number
  /**
   * The remark that `explain` adds when a namespace marker is missing. Set only for layouts in which `clear` deletes
   * markers.
   */
  readonly deletedMarkerRemark: string | undefined

  /** Returns the marker keys of an entry's namespaces, from the root down. They can share a command with `key`. */
  spaceMarkersOf(space: KeySpace, key: string): readonly string[]
  tagMarkersOf(space: KeySpace, tags: readonly string[]): readonly string[]
  /**
   * Returns the invalidation markers involved in writing `key`.
   *
   * @param watched - extra tags that aren't stored with the entry, but whose invalidation rejects the write
   */
  markersOf(space: KeySpace, key: string, tags: readonly string[], watched: readonly string[]): MarkerGroup
  /**
   * Returns the keys that are read with every entry, reusing the same array where possible.
   *
   * @param watchedKey - a key that reveals clients of an older format; included only if the same command can read it
   */
  keysToRead(space: KeySpace, key: string, watchedKey: string | undefined): readonly string[]
  /** The marker whose `sequence` numbers the invalidations of `marker`. */
  counterOf(group: MarkerGroup, marker: string): string
  /** Splits the keys into groups that can each be sent in one command. */
  groupsOf(keys: readonly string[]): readonly (readonly string[])[]
  /** @param watchedKey - a key that reveals clients of an older format; checked only if the same script can read it */
  planRules(watchedKey: string | undefined): PlanRules
  /** The step that deletes or expires the entries with a tag. */
  tagInvalidation(space: KeySpace, tag: string, isExpiry: boolean, version: Version): Step
  /** Whether a failure of this command reflects the health of the whole server, rather than one Redis Cluster shard. */
  speaksForServer(command: Command): boolean
  /**
   * Whether the error means that the key is currently unreachable even though the server is considered up.
   *
   * @param round - the number of retries so far
   */
  meansOutage(error: CacheError, round: number): boolean
  /** @throws CacheConfigError if this layout cannot place the keys of the cache */
  check(cache: KeySpace): void
}
