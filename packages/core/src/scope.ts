/**
 * Tells a call which load and which database transaction it is made in. Cycle detection, `inheritTags`, `aroundTransaction`
 * and `verifyHits` all use this one scope.
 *
 * Following a scope beyond an `await` takes an `AsyncLocalStorage`. Before Node 24 that slows down every `await` of the process,
 * so it is created only for a feature that needs it (`follow`), and is active only while a scope is open. Without it a scope
 * ends at its first `await`.
 */
import { isStorageCheap, newStorage, pauseStorage } from '#runtime'
import { checkBoolean, valid } from './checks.js'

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
}

/** A load, as the calls inside it see it. */
export interface ScopedRun {
  readonly target: object
  readonly key: string
  readonly isSync: boolean
  /** The load that has started this one and waits for it. */
  readonly outer: LoadScope | undefined
  /** The keys that are loaded by the same call. Their loads share `parts`. */
  together: ReadonlyMap<string, unknown> | undefined
  parts: Parts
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
   * @param open - returns a handle of the namespace that outlives the caller's, and has none of its settings
   */
  defer(namespace: ScopedNamespace, call: DeferredCall, names: Iterable<string>, open: () => Invalidator): void
}

export interface Scope {
  readonly load: LoadScope | undefined
  readonly transaction: ScopedTransaction | undefined
}

class Scopes {
  /** Whether any cache has `inheritTags`. Hits ask for their scope only then. */
  inheritsTags = false
  /** How many transactions are open. Changes ask for their scope only while there is one. */
  transactions = 0
  /** How many stale values went to callers that seemed to be in no load: see `Run.leaveScope`. */
  untracedStaleValues = 0
  #storage = isStorageCheap ? newStorage<Scope>() : undefined
  /** Stands in for the storage while there is none. */
  #synchronous: Scope | undefined
  #open = 0

  /** Whether scopes that begin now last beyond an `await`. */
  get isFollowing(): boolean {
    return this.#storage !== undefined
  }

  get current(): Scope | undefined {
    return this.#open === 0 ? undefined : (this.#storage?.getStore() ?? this.#synchronous)
  }

  /** The load that the caller is in. */
  get load(): ScopedRun | undefined {
    return this.current?.load?.run
  }

  /** Makes scopes last beyond an `await` from now on. Returns `false` if the runtime cannot do that. */
  follow(): boolean {
    this.#storage ??= newStorage()
    return this.isFollowing
  }

  /** Returns the caller's transaction, if it concerns the namespace. */
  transactionOver(namespace: ScopedNamespace): ScopedTransaction | undefined {
    return this.transactions === 0 ? undefined : this.current?.transaction?.over(namespace)
  }

  /** Counts a scope as open. Each call needs one of `close`. */
  open(): void {
    this.#open++
  }

  close(): void {
    if (--this.#open === 0 && this.#storage) pauseStorage(this.#storage)
  }

  /** Makes a call in a scope. */
  run<R>(scope: Scope | undefined, call: () => R): R {
    if (!scope || this.#open === 0) return call()
    if (this.#storage) return this.#storage.run(scope, call)
    const outer = this.#synchronous
    this.#synchronous = scope
    try {
      return call()
    } finally {
      this.#synchronous = outer
    }
  }
}

/** One for the process, also if it loads both the ESM and the CommonJS build. The number changes with the shapes in this file. */
function processScopes(): Scopes {
  const name = Symbol.for('@mtaio/scopes/1')
  const registry = globalThis as { [name]?: Scopes }
  registry[name] ??= new Scopes()
  return registry[name]
}

export const scopes: Scopes = /* @__PURE__ */ processScopes()

/** For what a call does after an `await`: returns a function that runs it in the scope that the call is made in now. */
export function withinThisLoad(): <R>(run: () => R) => R {
  const { current } = scopes
  return (run) => scopes.run(current, run)
}

/** Checks the option `inheritTags`, and prepares the process for it. @throws CacheConfigError if the runtime cannot offer it */
export function checkInheritTags(value: boolean | string, name: string): boolean {
  if (!checkBoolean(value, name)) return false
  valid(scopes.follow(), name, 'false without AsyncLocalStorage', value)
  scopes.inheritsTags = true
  return true
}
