/** What a call can learn of the load and of the database transaction that it is made in. */

/** What tells a namespace from all others. */
export interface NamespaceName {
  /** The same object for all namespaces of one cache. */
  readonly shared: object
  /** The names from the outermost namespace inward, joined by `/`; `''` for the cache itself. */
  readonly path: string
}

export interface ScopedNamespace extends NamespaceName {
  /** Emits an `'error'` event, for a failure that no caller gets. */
  reportError(error: unknown): void
}

/** What a load has learned from the cached calls inside it. */
export interface Parts {
  /** Their tags, with `inheritTags`. */
  tags?: Set<string>
  /** Whether one of them returned a stale value, or a value that was built from one. */
  isStale?: boolean
  /** Set if the load's scope ends at its first `await`: see `FollowingScopes.close`. */
  untracedBefore?: number
}

/** A load, as the calls inside it see it. */
export interface ScopedRun {
  readonly target: ScopedNamespace & { readonly shared: { readonly inheritsTags: boolean } }
  readonly key: string
  readonly tags: readonly string[] | undefined
  readonly isSync: boolean
  /** The load that has started this one and waits for it. */
  readonly outer: LoadScope | undefined
  /** The keys that are loaded by the same call. Their loads share `parts`. */
  together: ReadonlyMap<string, unknown> | undefined
  parts: Parts
  addTags(tags: Iterable<string> | undefined): void
  /** Takes note of a cached call that has ended inside the load. @param from - the namespace that was called */
  usePart(from: NamespaceName, tags: readonly string[] | undefined, isStale?: boolean): void
}

/** The load that a call was made in, until that load is over. */
export interface LoadScope {
  run: ScopedRun | undefined
}

/** The calls that a transaction keeps for its end. Each takes keys, tags or prefixes. */
export type DeferredCall = 'expire' | 'expireByTag' | 'deleteMany' | 'deleteByTag' | 'deleteByPrefix' | 'clear'

/** A handle of a namespace that makes those calls. */
export interface Invalidator {
  expire(key: string): unknown
  expireByTag(tags: readonly string[]): unknown
  deleteMany(keys: readonly string[]): unknown
  deleteByTag(tags: readonly string[]): unknown
  deleteByPrefix(prefix: string): unknown
  clear(): unknown
  close(): unknown
}

/** A database transaction, as the calls inside it see it. */
export interface ScopedTransaction {
  /** Returns the innermost open transaction that concerns the namespace: this one, or one around it. */
  over(namespace: ScopedNamespace): ScopedTransaction | undefined
  /** The same for any namespace. */
  readonly innermostOpen: ScopedTransaction | undefined
  /**
   * Keeps an invalidation for the end of the transaction.
   *
   * @param open - returns a handle of the namespace that outlives the caller's, and has none of its settings. A local
   *   cache needs none.
   */
  defer(namespace: ScopedNamespace, call: DeferredCall, names: Iterable<string>, open?: () => Invalidator): void
}

export interface Scope {
  readonly load: LoadScope | undefined
  readonly transaction: ScopedTransaction | undefined
}

/** Watches over the tags that a database invalidates. `postgres/guard.ts` implements it. */
export interface TagGuard {
  /** Called before a call that may load looks for its value. It may expire entries. */
  beforeLookup(namespace: NamespaceName): void
  /** Whether a loaded value with these tags may be stored now. @throws CacheConfigError if nobody would invalidate it */
  admits(namespace: NamespaceName, tags: readonly string[] | undefined): boolean
}

/** The scopes of the process. The optional members exist only in runtimes that may have an `AsyncLocalStorage`. */
export interface Scopes {
  /** Set once a cache follows a database. */
  tagGuard?: TagGuard
  /** Whether any cache has `inheritTags`. Hits ask for their scope only then. */
  inheritsTags: boolean
  /** How many transactions are open. Changes ask for their scope only while there is one. */
  transactions: number
  readonly current: Scope | undefined
  /** The load that the caller is in. */
  readonly load: ScopedRun | undefined
  /** Makes a call in a scope. */
  run<R>(scope: Scope | undefined, call: () => R): R
  /** Returns the caller's transaction, if it concerns the namespace. */
  transactionOver?(namespace: ScopedNamespace): ScopedTransaction | undefined
  /** Leaves an invalidation of a local cache to that transaction. Returns `false` if there is none. */
  defer?(namespace: ScopedNamespace, call: DeferredCall, names: readonly string[]): boolean
  /** Returns the options that hold for a call that may load. Within a transaction it reads, shares and stores nothing. */
  loadingOptions?<O extends { readonly force: boolean }>(namespace: ScopedNamespace, options: O): O
  /** Makes scopes last beyond an `await` from now on. Returns `false` if the runtime cannot do that. */
  follow?(): boolean
  /** Counts the scope of a load, or without one that of a transaction, as open. */
  open?(run?: ScopedRun): void
  /** Ends that. A load then has the tags of its parts. */
  close?(run?: ScopedRun): void
  /** Takes note of a stale value for a caller that seems to be in no load. */
  servedStale?(): void
  /** Gives a load the tags of a cached call inside it, if its cache has `inheritTags`. */
  inherit?(run: ScopedRun, from: NamespaceName, tags: readonly string[] | undefined): void
  /** Whether a load has inherited too many tags to be stored, which this reports. */
  hasTooManyTags?(run: ScopedRun): boolean
}
