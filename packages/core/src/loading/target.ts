/** What loads need from their cache. Local and shared caches each implement `LoadTarget`. */

import type { Clock } from '../async/clock.js'
import type { MaybePromise } from '../async/maybe-promise.js'
import type { ScopedNamespace } from '../async/scope.js'
import type { Load, StandardSchema } from '../cache.js'
import type { Fence, Fences } from '../isolation/fences.js'
import type { CheckedLoading } from './options.js'
import type { Answer, LoadOutcome } from './outcome.js'

/** How a loaded value is stored. Times in milliseconds. */
export interface Storing {
  /** The TTL. With `slidingMs`, reads cannot extend the entry's life beyond this time. */
  ttl: number
  readonly slidingMs: number | undefined
  tags: readonly string[] | undefined
  /** `undefined`: the cache's weigher decides. */
  readonly weight?: number | undefined
  readonly fingerprint: string | undefined
  /** How long the value is kept after its TTL, for callers that accept stale values. */
  readonly staleFor: number
  /** The call's `refreshAhead`. Where it is above 0, later hits need to know `ttl`: see `isRefreshDue`. */
  readonly refreshAhead: number
  /**
   * Whether the value should be stored. It is `false` after `noStore()`, and in the cases that `Run.accept` lists, such
   * as a TTL of 0. It stays `true` if the fence or the store then refuses the value.
   */
  isStored: boolean
  /** `true` within a check of `verifyHits`: statistics and events leave the load out. */
  readonly isInCheck?: boolean | undefined
  /** How long the load has taken, s. */
  readonly seconds: number
  /**
   * Whether another process invalidated the value during its load. `fill` sets this if it finds out. It decides what
   * the callers that joined the running load do: if `true`, they share one new load; if `false`, they accept the value;
   * if `undefined`, they ask the cache (`LoadTarget.forJoiners`).
   */
  wasInvalidated: boolean | undefined
}

/** A value whose TTL is over. `age` is the time since it expired, ms. */
export interface Stale<T> {
  readonly value: T
  readonly age: number
  /** The entry's fingerprint. Callers that pass another fingerprint do not get the value. */
  readonly fingerprint?: string | undefined
}

/** Called on a hit of a call that could have loaded the value, such as `getOrSet`. */
export type HitListener = <T>(namespace: CacheNamespace<T>, key: string, load: Load<T>, options: CheckedLoading) => void

/** Reads that learn of other clients' changes a moment later. */
interface LaggingReads {
  /**
   * Begins to fetch the changes that are complete now. After a call of the returned function, every read sees those changes.
   * Returns `undefined` if every read does so already.
   */
  catchUp(): (() => void) | undefined
}

/** What the namespaces of one cache share. */
export interface SharedByNamespaces {
  readonly inheritsTags: boolean
  /** The listeners that `verifyHits` has registered; `undefined` while there are none. */
  hitListeners: readonly HitListener[] | undefined
  /** The near cache of a shared cache. */
  readonly near?: LaggingReads | undefined
  /** The releases of locks that go on in the background, for which `close` of a shared cache waits. None of them rejects. */
  readonly releases?: Set<Promise<void>> | undefined
  /** The `operationTimeout` option of a shared cache, ms. */
  readonly operationTimeout?: number | undefined
  /** Returns a number in [0, 1). @defaultValue `Math.random` */
  readonly random?: (() => number) | undefined
}

/**
 * A namespace of a cache, as loads see it. `Found` is what the cache's read learned about a key. Loads only pass it
 * back to the cache, which needs it to store the value.
 */
export interface LoadTarget<T, Found = undefined> extends ScopedNamespace {
  readonly shared: SharedByNamespaces
  readonly clock: Required<Clock>
  readonly defaultTtl: number
  readonly fences: Fences
  /** With `enabled: false`: each caller loads. */
  readonly isDisabled?: boolean
  /** Stores a loaded value if `storing.isStored` and `fence.holds(storing.tags)`; returns it as callers get it. */
  fill(key: string, value: T, storing: Storing, fence: Fence, found: Found): MaybePromise<T>
  /**
   * Returns the key's expired value, if that is still kept.
   *
   * @param isForced - whether to return a live value too, as the fallback for a forced load that has failed
   */
  stale(key: string, found: Found, isForced?: boolean): Stale<T> | undefined
  /** Like `stale`, but reads the key again. Called after a failed load or a `softTimeout`. @defaultValue `stale` */
  staleNow?(key: string, found: Found): Promise<Stale<T> | undefined>
  /** Returns what a call with this schema would get of a stale value, `undefined` if nothing. @defaultValue `parseStored` */
  present?(key: string, value: T, schema: StandardSchema | undefined): MaybePromise<T | undefined>
  /** Returns the key's live value as it is stored, if it was written after the read and has a matching fingerprint. */
  newerValue?(key: string, found: Found, options: CheckedLoading): T | undefined
  /** Returns the tags of the entry that a load replaces: invalidating one of them invalidates the load, too. */
  replacedTags?(key: string, found: Found): readonly string[] | undefined
  /**
   * Whether the key has changed between two reads, so that a new caller must not join the running load.
   *
   * @param begun - the result of the read before the running load
   * @param found - the result of the new caller's read
   */
  hasChanged?(begun: Found, found: Found): boolean
  /**
   * Reads the key again for callers that have to load again. Called once for all of them, with what the first one had found.
   * If it rejects, so do their calls. @defaultValue each caller keeps what it had found
   */
  findAgain?(key: string, found: Found): MaybePromise<Found>
  /**
   * Returns the outcome for callers that joined a running load, if `fill` has not learned whether another process
   * invalidated that load.
   *
   * @param begun - the result of the read before the load
   * @defaultValue the answer
   */
  forJoiners?(answer: Answer<T>, begun: Found): LoadOutcome<T, Found>
  /** Returns the function to call for a load that starts now: `load` under a lease, for example. @defaultValue `load` */
  wrapLoad?(load: Load<T>, options: CheckedLoading, found: Found): Load<T>
  /**
   * Called once for each load that has started, after it has stored its value, failed or been aborted.
   *
   * @param hasGivenWay - whether the load has a result, but a later write, deletion or forced load in this process has
   *   taken precedence
   */
  loadEnded?(found: Found, hasGivenWay: boolean): void
  servedStale(key: string): void
  /** Removes a value that a load has outdated and does not replace, unless it has changed since. */
  delete(key: string, found?: Found): unknown
  loadFailed(key: string, error: unknown, seconds: number, isBackground: boolean): void
}

/** A live entry with its value as it is stored. */
export interface LiveEntry<T> {
  readonly value: T
  readonly tags: readonly string[]
  readonly fingerprint: string | undefined
  /** When it expires at the latest, which reads do not change. */
  readonly endsAt: number
}

/** A namespace of any cache, as standalone functions such as `verifyHits` see it. */
export type CacheNamespace<T> = Pick<LoadTarget<T>, keyof ScopedNamespace | 'clock' | 'defaultTtl' | 'present'>

/** What `verifyHits` needs from a namespace in addition to `CacheNamespace`. */
export interface Probe<T> {
  /** The namespace's statistics. */
  readonly counts: { mismatches?: number }
  /** Reads a key without counting a use, and past any near cache. */
  liveEntry(key: string): MaybePromise<LiveEntry<T> | undefined>
  /** Returns what `liveEntry` would return of a value once it was stored. Throws if it cannot be stored. */
  asStored(key: string, value: T): MaybePromise<T>
}
