/** The diagnostics that a store provides for `explain`: why a key is a miss, and what each replica holds. */

/**
 * The state of a key, as reported by `explain`.
 *
 * - `'live'`: Reads return the entry.
 * - `'stale'`: It expired through its TTL or a tag, but is kept for `staleWhileRevalidate` and `staleIfError`.
 * - `'expired'`: It expired and can no longer be served as a stale value.
 * - `'deleted'`: It was deleted by key or by prefix.
 * - `'invalidated'`: It was invalidated by a tag or `clear`, or the server lost the key that records such
 *   invalidations.
 * - `'unreadable'`: The stored data can't be decoded.
 * - `'absent'`: Nothing is stored. Expired, deleted, and invalidated entries become absent once the store purges them.
 */
export type EntryState = 'live' | 'stale' | 'expired' | 'deleted' | 'invalidated' | 'unreadable' | 'absent'

/** The cause of an entry's invalidation. `namespace` starts with the cache name, as in `mtaio/users`. */
export type InvalidatedBy =
  | { readonly kind: 'tag'; readonly tag: string }
  | { readonly kind: 'clear'; readonly namespace: string }
  | { readonly kind: 'prefix'; readonly prefix: string }
  /**
   * The server lost the key that records when a tag or namespace was last invalidated, so the entry can't be trusted.
   */
  | { readonly kind: 'lost-marker'; readonly tag?: string; readonly namespace?: string }

/** The state of a key on one server. */
export interface ReplicaReport {
  readonly node: string
  /** The state that a read from only this server would find. */
  readonly state: EntryState | 'unreachable'
  /** Whether this server holds an older write than another replica. */
  readonly isBehind: boolean
  /** The error message, if the server is unreachable or the entry is unreadable. */
  readonly error: string | undefined
}

/** Options for a store's `explain` method. */
export interface ReportOptions {
  /** Whether the payload is needed. */
  readonly withValue: boolean
  /** Whether to inspect each replica individually. */
  readonly withReplicas: boolean
}

/** The diagnostics for one key, as returned by a store's `explain` method. */
export interface KeyReport<Entry> {
  readonly state: EntryState
  /** The stored entry, even if it's no longer valid. */
  readonly entry?: Entry | undefined
  readonly by?: InvalidatedBy | undefined
  /** When the entry expired, was deleted, or was invalidated, in milliseconds since the epoch. */
  readonly endedAt?: number | undefined
  /** The version of the entry's record format. */
  readonly format?: number | undefined
  /** A sentence with any additional detail, such as why the entry is unreadable. */
  readonly remark?: string | undefined
  readonly replicas?: readonly ReplicaReport[] | undefined
}
