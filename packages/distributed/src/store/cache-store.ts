/**
 * What a shared cache needs of the place where its entries are.
 *
 * The front (`../front`) checks arguments, encodes and encrypts values, shares loads, stages transactions and keeps statistics and
 * the near cache. A store keeps bytes, and decides which of two concurrent changes wins. A read returns a `Lookup`, and a later
 * fill, replacement or commit passes it back: a store puts into it whatever it needs to tell whether the key has changed since.
 *
 * Times are milliseconds: instants since the epoch by `CacheStore.now`, deadlines by `CacheStore.clock`.
 */
import type { Clock } from '@mtaio/core'
import type { KeyReport, ReportOptions } from './key-report.js'

/** A value as bytes. */
export interface EncodedValue {
  /** Which format the payload has, 0–15. Number 4 is a big-endian float64, which `increment` adds to. */
  readonly codec: number
  readonly compressed: boolean
  readonly payload: Uint8Array
}

/** The expiry of an entry that lives as long as it is read. */
export interface SlidingExpiry {
  /** How long it lives after a read. */
  readonly window: number
  /** When it expires at the latest; `Infinity` without a limit. */
  readonly limit: number
}

/** How long an entry lives: what `touch` changes. All are integers or `Infinity`. */
export interface Lifetime {
  readonly expiresAt: number
  /** How long it is kept after that as a stale value. A store may round it up, and may cap it at 45 days. */
  readonly staleFor: number
  readonly sliding: SlidingExpiry | undefined
  /** For an encrypted entry: 40 bytes that authenticate all but its payload. */
  readonly seal: Uint8Array | undefined
}

/** An entry as a store keeps it. A store returns every field as it was given. */
export interface StoredEntry extends EncodedValue, Lifetime {
  readonly tags: readonly string[]
  readonly fingerprint: string | undefined
  /** The TTL that it was loaded with, where `refreshAhead` needs to know that. */
  readonly loadedTtl: number | undefined
}

/** What a read found under a key. */
export interface Lookup {
  /** The entry, unless it is absent, deleted or past its stale time. Its payload may be empty where the value was not asked for. */
  readonly entry: StoredEntry | undefined
  /** Since when the entry is stale, by its TTL or by a tag; `undefined` while it is live. */
  readonly staleSince: number | undefined
  /** Why what is stored cannot be read: another application wrote it, or it is damaged. */
  readonly error: Error | undefined
  /**
   * True if the read has begun a forced load that the store refuses as `'changed'` only if the old value is gone. Otherwise the cache
   * looks for that value after such a refusal, and removes it.
   */
  readonly isForced?: boolean | undefined
}

/** The limits of one call of the cache. */
export interface StoreCall {
  /** When it must have ended. */
  readonly deadline: number
  /** How long it may take. Each step of a walk over all keys has that long. */
  readonly timeout: number
  /** The caller goes on without the store, so a store that is known to be down fails at once. */
  readonly isOptional: boolean
  /** How many replicas it waits for, in stores that have them. */
  readonly consistency: 'one' | 'quorum' | 'all' | undefined
  /** Ends a walk over all keys. The front stops waiting for other calls by itself. */
  readonly signal: AbortSignal | undefined
  /** The value has no source from which it could be loaded again, such as a session. A write that fails must leave the old value. */
  readonly isOriginal?: boolean | undefined
  /**
   * When the first of the callers leaves who share a write. A store that could not send the write by then should give up, so that this
   * caller learns that nothing was changed. @defaultValue `deadline`
   */
  readonly sendBy?: number | undefined
}

export interface RemoveOptions {
  /** The store has just refused a write, and may be full. If the key is absent, the store need not keep a trace of the deletion. */
  readonly ifPresent?: boolean | undefined
}

export interface ReadOptions {
  /** Whether the payload is needed. */
  readonly withValue: boolean
  /** What the lookup is for: only to be looked at, for a `fill`, or for `replace`, `touch` or `commit`. */
  readonly purpose: 'look' | 'load' | 'change'
  /** The tags that the entry probably has, or is going to get. */
  readonly tags?: readonly string[] | undefined
  /**
   * The read begins a forced load, which wins over the loads that began before it. From now on the store refuses the fills of earlier
   * reads of the key that were not forced. The entry stays as it is.
   *
   * An earlier forced load should still be stored until a later load is, and the later one then replaces its value: by `fill`, or by
   * `replace` with `undefined`. A store may refuse it instead, but then stores nothing for as long as forced loads of the key overlap.
   */
  readonly isForced?: boolean | undefined
}

/** `'changed'`: the key was written or deleted since the read. `'invalidated'`: by a tag, a prefix or `clear`. */
export type FillResult = 'stored' | 'changed' | 'invalidated'

export type Invalidation =
  /** All entries of the namespace and of those within it. */
  | { readonly kind: 'clear' }
  /** The entries that carry one of the tags: they are deleted, or become stale. */
  | { readonly kind: 'delete-tags' | 'expire-tags'; readonly tags: readonly string[] }
  /** @param onDeleted - called for each live entry that was deleted */
  | { readonly kind: 'prefix'; readonly prefix: string; onDeleted(key: string): void }

/** Lets a store tell the cache that later calls need not wait for the end of a long invalidation. */
export interface InvalidationProgress {
  /** Says that reads and writes see the invalidation. What remains only frees space. */
  tookEffect(): void
  /**
   * For a prefix: says that the loads under way are fenced, and that the keys are now deleted one by one. Each deletion has to go
   * through the returned function, which skips a key that this client has deleted ahead of the walk, and may have written since.
   */
  beginWalk(): (key: string, remove: () => Promise<void>) => Promise<void>
}

export interface Counter {
  readonly value: number
  readonly expiresAt: number
}

/**
 * The entries of one namespace. A store need not keep calls in order: the cache makes a call only after the store has answered the
 * earlier changes that concern the same entries. The exception is `increment`: concurrent increments of a key count in their order.
 *
 * Failures are `CacheError`s; a store that cannot be reached fails with `CacheConnectionError`.
 */
export interface StoreNamespace<Found extends Lookup = Lookup> {
  read(key: string, options: ReadOptions, call: StoreCall): Promise<Found>
  /** Stores an entry, whatever the key holds. */
  write(key: string, entry: StoredEntry, call: StoreCall): Promise<void>
  /**
   * Stores a loaded entry, unless one of these has happened since `found` was read: the key was written or deleted, its namespace
   * was cleared, a prefix of it was deleted, or a tag of the new entry or of the one that was found was invalidated. A write
   * counts also if its entry has gone again. Any client's change counts, and no other: but a store may refuse what it no longer knows.
   *
   * A `touch` is no write, because the value stays. Nor is the fill of another load. Either value may stay, and the result is `'stored'` for both: any other makes the callers
   * who have joined the load wait for a second one.
   */
  fill(key: string, entry: StoredEntry, found: Found, call: StoreCall): Promise<FillResult>
  /**
   * For stores that forget a write soon after its entry has expired: looks for writes while the load that follows `found` is running.
   *
   * @returns what the front calls when the load has ended
   */
  watchLoad?(key: string, found: Found): () => void
  /** Whether two reads of a key show that it was filled in between, or that a fill would be refused. If in doubt, `false`. */
  hasChanged(key: string, earlier: Found, later: Found): boolean
  /** Deletes a key; returns whether it held a live entry. */
  remove(key: string, call: StoreCall, options?: RemoveOptions): Promise<boolean>
  /** Stores an entry, or deletes the key for `undefined`, if it is still as it was found. Of concurrent calls one returns `true`. */
  replace(key: string, entry: StoredEntry | undefined, found: Found, call: StoreCall): Promise<boolean>
  /** Gives the live entry that was found another lifetime; returns `false` if the key has changed since. */
  touch(key: string, lifetime: Lifetime, found: Found, call: StoreCall): Promise<boolean>
  /**
   * Adds to a number in one step. Without this method, and where it returns `undefined` as the entry is no plain number, the front
   * uses `replace`.
   *
   * @param expiresAt - of a counter that does not exist yet
   */
  increment?(key: string, by: number, expiresAt: number, call: StoreCall): Promise<Counter | undefined>
  /**
   * Adds to a live plain number and gives it another expiry, in one step. Otherwise it returns `undefined`, and the front uses `replace`.
   *
   * @internal Only the Redis store is asked.
   */
  incrementAndTouch?(key: string, by: number, expiresAt: number, call: StoreCall): Promise<Counter | undefined>
  /**
   * Applies all writes at once, `undefined` for a deletion, if every key that was read is still as it was found. A `touch` or the start
   * of a forced load since then should not count as a change.
   *
   * @param touched - the written keys that only get a new lifetime. As with `touch`, these writes should refuse no fill
   * @returns `undefined` if it did; else the keys that have changed, as far as they are known
   */
  commit(
    reads: ReadonlyMap<string, Found>,
    writes: ReadonlyMap<string, StoredEntry | undefined>,
    call: StoreCall,
    touched?: ReadonlySet<string>,
  ): Promise<readonly string[] | undefined>
  invalidate(invalidation: Invalidation, call: StoreCall, progress?: InvalidationProgress): Promise<void>
  /** The keys that start with `prefix`, in batches. It may name a key twice, and keys that hold no live entry. */
  scan(prefix: string, call: StoreCall): AsyncIterable<readonly string[]>
  /**
   * Splits a batch of `scan` into slices whose values are small enough to be read at once.
   *
   * @internal Only the Redis store is asked.
   */
  slicesOf?(keys: readonly string[], call: StoreCall): Promise<(readonly string[])[]>
  /** Takes the right to load a key for at most `ttl`. Returns what gives it back, or `undefined` while another client has it. */
  lease(key: string, ttl: number, call: StoreCall): Promise<(() => Promise<void>) | undefined>
  /** Tells why a key has an entry or none. Changes nothing, and repairs nothing. */
  explain?(key: string, options: ReportOptions, call: StoreCall): Promise<KeyReport<StoredEntry>>
}

/** How long a `ChangeFeed` that has fallen silent may hide changes, ms. */
export const MAX_STALENESS = 2000

/** Receives the changes that any client makes. `path` is the names of a namespace, joined by `/`: `''` for the cache itself. */
export interface ChangeListener {
  onKey(path: string, key: string): void
  onTag(path: string, tag: string): void
  /** For a store that does not report each key that a prefix has deleted. */
  onPrefix(path: string, prefix: string): void
  /** For the namespaces within it, too. */
  onClear(path: string): void
  /**
   * Says until when no change can be missing, on the monotonic clock that also runs while the event loop is blocked.
   *
   * @param isGap - changes may have been missed before
   */
  onVerified(completeUntil: number, isGap: boolean): void
  /** The store cannot report changes. */
  onRefused(error: Error): void
}

/** A subscription to the changes of a store. */
export interface ChangeFeed {
  /**
   * Subscribes, or checks that no change is missing; called twice a second while the near cache is read. Before it resolves it reports
   * the changes that were complete when it was called, and calls `onVerified`. Never rejects.
   *
   * @param isRoutine - nobody waits for this check, so it may be left out while the last one still holds
   * @returns why the store cannot report changes, if it cannot
   */
  verify(isRoutine?: boolean): Promise<Error | undefined>
  close(): void
}

export interface CacheStore<Found extends Lookup = Lookup> {
  /** Monotonic time for deadlines and pauses. */
  readonly clock: Required<Clock>
  /**
   * Set this if the store keeps names as UTF-8. The cache then refuses namespaces, tags, prefixes and fingerprints with half of a
   * surrogate pair, as it does for keys in any case.
   */
  readonly needsWellFormedNames?: boolean | undefined
  /** The time that all clients of the store share. */
  now(): number
  /**
   * Returns a promise if the store must prepare first, as `now` is not valid before that. It is awaited before each call; `remove` and
   * `invalidate` are also called if it rejects, with a deadline that has passed, so that the store can queue them.
   */
  ready?(call: StoreCall): Promise<void> | undefined
  /** Checks that the store can be reached. */
  start(call: StoreCall): Promise<void>
  /** @param names - from the outermost namespace inward; none for the cache itself */
  namespace(names: readonly string[]): StoreNamespace<Found>
  /** For the near cache. */
  watch?(listener: ChangeListener): ChangeFeed
  /** Called once the changes under way have ended. */
  close(): void | Promise<void>
}
