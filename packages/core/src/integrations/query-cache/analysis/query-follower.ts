/** What reads need from the change polling in `on-demand/`. */
import type { CatalogSnapshot } from './catalog-check.js'

export interface QueryFollower {
  /** The last known catalog version. It may be outdated, so it can justify bypassing the cache but never a hit. */
  readonly latest: CatalogSnapshot | undefined
  /** Returns the current catalog version, or the reason that caching is disabled. */
  current(): CatalogSnapshot | string
  /**
   * Called for each SELECT that's considered for caching, so that the catalog stays current even if they all bypass the
   * cache.
   */
  noteSelect(): void
  /**
   * Returns the reason that a read of these tables must bypass the cache, or `undefined` if the cache is fresh enough.
   * If the read should wait for a poll, returns a promise that never rejects.
   *
   * @param calledAt - When the query was made, according to `systemClock`.
   */
  whyNotRead(tags: readonly string[], calledAt: number): Promise<string | undefined> | string | undefined
  /** Returns the reason that results can't be cached now, or `undefined` if they can. */
  whyNotStored(): string | undefined
  /** Called when a pool connection reaches a different server or database than the follower does. Never rejects. */
  noteOtherServer(server: string): Promise<void>
}

/** The minimum time between catalog checks, in milliseconds, unless `sync()` requests one. */
export const CHECK_INTERVAL = 1000

export const FOLLOWER_IS_CLOSED = 'the follower is closed'
export const FOLLOWER_IS_LATE = 'the follower is late'
export const NOT_SET_UP = 'the database is not set up for cached queries'
