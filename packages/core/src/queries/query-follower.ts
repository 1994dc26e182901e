/** What the way of a query needs of a follower. One polls on a timer, and the other when reads come. */
import type { CatalogSnapshot } from './catalog-check.js'

export interface QueryFollower {
  /** The latest catalog, however old it is. It may send a query to the database, but never to the cache. */
  readonly latest: CatalogSnapshot | undefined
  /** Returns the catalog that holds now, or why nothing may be cached. */
  current(): CatalogSnapshot | string
  /** Hears of each SELECT that might be cached. That keeps the catalog up to date, also if all SELECTs are refused. */
  noteSelect(): void
  /**
   * Returns `undefined` if the cache is current enough for a read of these tables, and otherwise why it is not. A
   * promise means that the read should wait for a poll, and never rejects.
   *
   * @param calledAt - when the query was called, by `systemClock`
   */
  whyNotRead(tags: readonly string[], calledAt: number): Promise<string | undefined> | string | undefined
  /** Returns why a result of these tables must not be stored, if that is so. */
  whyNotStored(tags: readonly string[]): string | undefined
  /** Hears that a reader has reached another server or database than that of the catalog. Never rejects. */
  noteOtherServer(server: string): Promise<void>
}

/** The least time between two checks of the catalog, unless `sync()` asks for one, ms. */
export const CHECK_INTERVAL = 1000

export const FOLLOWER_IS_CLOSED = 'the follower is closed'
export const FOLLOWER_IS_LATE = 'the follower is late'
export const NOT_SET_UP = 'the database is not set up for cached queries'
