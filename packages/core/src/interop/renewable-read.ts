/**
 * A *renewable read* is the result of a shared cache read that can later renew the entry's TTL without reading it
 * again. It's used for sessions and for change data capture cursors.
 */
import type { Cache, Duration } from '../cache.js'

/**
 * The key of the method that returns a `RenewableRead`. It uses `Symbol.for` so that it works across the CommonJS and
 * ESM builds.
 */
export const READ_RENEWABLE: unique symbol = Symbol.for('@mtaio/sight')

/** A snapshot of an entry that was just read or written. */
export interface RenewableRead<T> {
  readonly value: T
  /** The entry's remaining TTL when the snapshot was taken, in seconds. */
  readonly ttl: number
  /** Like `cache.touch` with a positive TTL, but only rereads the entry if it has changed since the snapshot. */
  touch(ttl: Duration | undefined): Promise<boolean>
}

export interface RenewableReadCache<T> extends Cache<T> {
  /**
   * Reads an entry, bypassing the near cache.
   *
   * @param isUse - Whether the read counts as an access, as `get` does.
   */
  [READ_RENEWABLE]?(key: string, isUse: boolean): Promise<RenewableRead<T> | undefined>
}
