/**
 * Scopes that last beyond an `await`, and what needs them: the inheritance of tags, and database transactions.
 *
 * That takes an `AsyncLocalStorage`, which before Node 24 slows down every `await` of the process. There it is created only for
 * a feature that needs it (`follow`), and is active only while a scope is open.
 */
import { CacheValueError } from '@mtaio/exceptions'
import { coarsened, isPartTag } from './part-tags.js'
import { SynchronousScopes } from './synchronous.js'
import type {
  DeferredCall,
  NamespaceName,
  Scope,
  ScopedNamespace,
  ScopedRun,
  ScopedTransaction,
  Scopes,
} from './types.js'

/** The methods of `AsyncLocalStorage` that scopes use. */
export interface Storage {
  run<R>(scope: Scope, call: () => R): R
  /** Does what `run` does in less time, but with two more frames on the stack. */
  runFast?<R>(scope: Scope, call: () => R): R
  getStore(): Scope | undefined
  disable(): void
}

export interface ScopeRuntime {
  /** The class `AsyncLocalStorage`, or `undefined` if the runtime has none. */
  readonly Storage: (new () => Storage) | undefined
  /** Whether a storage in use slows down every `await`. */
  readonly isCostly: boolean
  emitWarning(text: string): void
}

/** Redis takes 1,000 tags per entry. Inherited tags have that limit in every cache, so that a page behaves the same in all. */
const MAX_TAGS = 1000
/** Up to 255 tags, a page follows each result of `withCache` by itself. Redis takes no more while it holds record format 1. */
const MAX_EXACT_TAGS = 255
/** A load inside a transaction that takes this long may be in a deadlock of the connection pool, ms. */
const SLOW_LOAD = 5000
/** With a namespace per tenant there is a pair for each tenant, and 100 warnings say enough. */
const MAX_WARNED_PAIRS = 100

class FollowingScopes extends SynchronousScopes implements Scopes {
  checks = 0
  readonly originals = new WeakSet<NamespaceName>()
  readonly #runtime: ScopeRuntime
  #storage: Storage | undefined
  /** How many scopes are open. */
  #open = 0
  /** How many stale values were served to callers that seemed to be in no load. */
  #untraced = 0
  #privateCalls = 0
  #hasWarnedOfFullPage = false
  /** The pairs of paths for which a warning has said that tags cannot pass, by the cache of the outer load. */
  readonly #warnedPairs = new WeakMap<object, Set<string>>()
  /** The caches for which a warning has named a slow load in a transaction. */
  readonly #warnedOfSlowLoad = new WeakSet<object>()

  constructor(runtime: ScopeRuntime) {
    super()
    this.#runtime = runtime
    if (!runtime.isCostly) this.follow()
  }

  override get current(): Scope | undefined {
    return this.#open === 0 ? undefined : (this.#storage?.getStore() ?? super.current)
  }

  override run<R>(scope: Scope | undefined, call: () => R): R {
    if (!scope || this.#open === 0) return call()
    // A synchronous load needs the stack for its recursion, and the ten frames of an error's trace should reach its caller.
    if (this.#storage?.runFast && !scope.load?.run?.isSync) return this.#storage.runFast(scope, call)
    return this.#storage ? this.#storage.run(scope, call) : super.run(scope, call)
  }

  follow(): boolean {
    const { Storage } = this.#runtime
    this.#storage ??= Storage && new Storage()
    return this.#storage !== undefined
  }

  open(run?: ScopedRun): void {
    this.#open++
    if (!run) return
    if (!this.#storage) run.parts.untracedBefore = this.#untraced
    if (this.transactions > 0 && !run.isBackground && this.current?.transaction?.innermostOpen) {
      run.cancelWarning = run.target.clock.setTimer(() => this.#warnOfSlowLoad(run), SLOW_LOAD)
    }
  }

  close(run?: ScopedRun): void {
    // The next `run` enables the storage again.
    if (--this.#open === 0 && this.#runtime.isCostly) this.#storage?.disable()
    if (!run) return
    run.cancelWarning?.()
    const { parts } = run
    run.addTags(parts.tags)
    if (parts.internalTags) run.addTags(this.#fitted(run, parts.internalTags))
    // The process began to follow scopes during this load. Any stale value since then may have gone to the load, unnoticed.
    if (parts.untracedBefore !== undefined && parts.untracedBefore < this.#untraced) parts.isStale = true
  }

  transactionOver(namespace: NamespaceName): ScopedTransaction | undefined {
    const transaction = this.transactions === 0 ? undefined : this.current?.transaction?.over(namespace)
    return transaction && this.originals.has(namespace.view ?? namespace) ? undefined : transaction
  }

  defer(namespace: ScopedNamespace, call: DeferredCall, names: readonly string[]): boolean {
    const transaction = this.transactionOver(namespace)
    transaction?.defer(namespace, call, names)
    return transaction !== undefined
  }

  loadingOptions<O extends { readonly force: boolean }>(namespace: ScopedNamespace, options: O): O {
    // A check leaves forced loads alone, like all other changes: a queue may run those of other requests in its scope.
    const isInCheck = this.checks > 0 && !options.force && this.current?.check?.shared === namespace.shared
    if (!isInCheck && !this.transactionOver(namespace)) return options
    // With a fingerprint of its own the call shares no load, and finds no stale value.
    const fingerprint = `\0private ${this.#privateCalls++}`
    return {
      ...options,
      fingerprint,
      isPrivate: true,
      isInCheck,
      wasForced: options.force,
      force: true,
      staleIfError: 0,
      errorTtl: 0,
    }
  }

  servedStale(): void {
    if (this.#storage) this.#untraced++
  }

  inherit({ target, key, parts }: ScopedRun, from: NamespaceName, tags: readonly string[] | undefined): void {
    if (!target.shared.inheritsTags || !tags?.length) return
    if (!isSameNamespace(from, target)) return this.#warnOfForeignPart(key, target, from)
    for (const tag of tags) {
      const kind = isPartTag(tag) ? 'internalTags' : 'tags'
      parts[kind] = (parts[kind] ?? new Set<string>()).add(tag)
    }
  }

  noteRead(namespace: NamespaceName, key: string): void {
    const run = this.load
    if (!run?.target.shared.inheritsTags || !isSameNamespace(namespace, run.target)) return
    run.parts.readKeys ??= new Set()
    run.parts.readKeys.add(key)
  }

  noteWrite(namespace: NamespaceName, key: string, tags: readonly string[] | undefined): void {
    const run = this.inheritsTags ? this.load : undefined
    if (run?.parts.readKeys?.has(key) && isSameNamespace(namespace, run.target)) run.usePart(namespace, tags)
  }

  hasTooManyTags({ target, key, tags = [], parts }: ScopedRun): boolean {
    if (!parts.tags || tags.length <= MAX_TAGS) return false
    const count = tags.filter((tag) => !isPartTag(tag)).length
    const text = `'${key}' is not stored: with those of its parts it has ${count} tags, and the limit is ${MAX_TAGS} tags`
    target.reportError(new CacheValueError(`${text}. Give the parts fewer tags, such as one per table`, { key }))
    return true
  }

  /** Returns the internal tags that a page can carry beside its other tags. They never keep a page from being stored. */
  #fitted({ key, tags = [] }: ScopedRun, internalTags: Set<string>): Iterable<string> | undefined {
    if (tags.length + internalTags.size <= MAX_EXACT_TAGS) return internalTags
    const coarse = coarsened(internalTags)
    // A page that exceeds the limit by its other tags alone is stored only by a cache that has no such limit.
    if (tags.length + coarse.size <= MAX_TAGS || tags.length > MAX_TAGS) return coarse
    if (!this.#hasWarnedOfFullPage) {
      this.#hasWarnedOfFullPage = true
      const text = `'${key}' has ${tags.length} tags, which leaves no room to follow its parts by key: invalidate them by tag`
      this.#runtime.emitWarning(`${text}, or give them fewer tags`)
    }
    return undefined
  }

  #warnOfForeignPart(key: string, page: NamespaceName, part: NamespaceName): void {
    const source = part.shared === page.shared ? nameOf(part) : 'another cache'
    const warned = this.#warnedPairs.get(page.shared) ?? new Set<string>()
    const pair = `${page.path}:${part.path}:${source}`
    if (warned.has(pair) || warned.size >= MAX_WARNED_PAIRS) return
    this.#warnedPairs.set(page.shared, warned.add(pair))
    const text = `loading '${key}' in ${nameOf(page)} uses a tagged entry of ${source}, whose tags it cannot inherit`
    this.#runtime.emitWarning(`${text}: keep a page and its parts in one namespace`)
  }

  #warnOfSlowLoad({ target, key }: ScopedRun): void {
    if (this.#warnedOfSlowLoad.has(target.shared)) return
    this.#warnedOfSlowLoad.add(target.shared)
    this.#runtime.emitWarning(
      `loading '${key}' inside aroundTransaction has taken ${SLOW_LOAD / 1000} seconds. This is a deadlock if the loader waits ` +
        "for a connection of a pool whose connections are all held by transactions: let it use the transaction's connection",
    )
  }
}

function isSameNamespace(one: NamespaceName, other: NamespaceName): boolean {
  return one.shared === other.shared && one.path === other.path
}

function nameOf({ path }: NamespaceName): string {
  return path === '' ? 'the root namespace' : `the namespace '${path}'`
}

/** Returns the scopes of the process. The ESM and the CommonJS build share one object, because a process may load both. */
export function followingScopes(runtime: ScopeRuntime): Scopes {
  // Raise the number when an interface in `types.ts` changes, so that two releases in one process do not share the object.
  const name = Symbol.for('@mtaio/scopes/3')
  const registry = globalThis as { [name]?: Scopes }
  registry[name] ??= new FollowingScopes(runtime)
  return registry[name]
}
