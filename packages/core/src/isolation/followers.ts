/** What a cache knows about change data capture (CDC). Its followers set these fields, in `cdc/guard.ts`. */
export interface Followed {
  /** Set once the cache has had a follower, such as one from `followPostgres`. */
  followers?: Followers | undefined
  /** Set only while a follower is more than `maxLag` behind its database. */
  lag?: Lag | undefined
}

export interface Followers {
  /** Checks whether any has fallen behind, and updates the cache's `lag`. Called before `getOrSet` looks up a key. */
  checkLag(): void
}

/**
 * The followers that are more than `maxLag` behind. Entries tagged with their tables may have missed an invalidation, so
 * reads treat them as stale.
 */
export interface Lag {
  /**
   * Returns how many milliseconds an unexpired entry with these tags has been considered stale, or `undefined` if it
   * can be served.
   *
   * @param path - The entry's namespace, or `undefined` to check all of them.
   */
  ageOf(path: string | undefined, tags: readonly string[] | undefined): number | undefined
}
