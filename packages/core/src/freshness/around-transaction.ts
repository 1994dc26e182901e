/**
 * Keeps a cache out of a database transaction.
 *
 * 1. A transaction updates a row and invalidates its entry. 2. Another request misses, and loads the row as it was, because the
 * update is not committed. 3. The transaction commits. The old row is now cached for a whole TTL. So invalidations wait for the
 * end of the transaction. And what the transaction loads may be rolled back, so none of it is shared or stored.
 */
import { CacheConfigError } from '@mtaio/exceptions'
import type { Cache, SyncCache } from '../cache.js'
import { isPromise, neededFunction } from '../checks.js'
import { invalidatorOf } from '../local/inside.js'
import type { LocalEntries } from '../local/local-entries.js'
import { allOf, andThen, type MaybePromise, started } from '../maybe-promise.js'
import {
  type DeferredCall,
  type Invalidator,
  type NamespaceName,
  type ScopedNamespace,
  type ScopedTransaction,
  scopes,
} from '../scope.js'
import { isWithin, namespaceOf } from './namespaces.js'

/** The invalidations of one namespace that wait: the keys, tags or prefixes of each call, without repetition. */
interface Waiting {
  readonly handle: Invalidator
  readonly calls: Map<DeferredCall, Set<string>>
}

export class TransactionScope implements ScopedTransaction {
  readonly #outer = scopes.current?.transaction
  readonly #waiting = new Map<ScopedNamespace, Waiting>()
  /** `undefined` once the transaction is over: connections that it has opened stay in its scope, and must not keep the cache. */
  #namespace: NamespaceName | undefined

  /** Opens the scope. It needs `end` or `discard`. */
  constructor(namespace: NamespaceName) {
    this.#namespace = namespace
    scopes.transactions++
    scopes.open?.()
  }

  run<R>(call: () => R): R {
    return scopes.run({ load: scopes.current?.load, transaction: this }, call)
  }

  over(namespace: ScopedNamespace): ScopedTransaction | undefined {
    return this.#namespace && isWithin(namespace, this.#namespace) ? this : this.#outer?.over(namespace)
  }

  get innermostOpen(): ScopedTransaction | undefined {
    return this.#namespace ? this : this.#outer?.innermostOpen
  }

  defer(namespace: ScopedNamespace, call: DeferredCall, names: Iterable<string>, open?: () => Invalidator): void {
    const waiting = this.#waiting.get(namespace) ?? {
      handle: open?.() ?? invalidatorOf(namespace as LocalEntries<unknown>),
      calls: new Map<DeferredCall, Set<string>>(),
    }
    const known = waiting.calls.get(call) ?? new Set<string>()
    for (const name of names) known.add(name)
    waiting.calls.set(call, known)
    this.#waiting.set(namespace, waiting)
  }

  /** Applies the invalidations, or leaves them to a transaction around this one. Reports failures, and never throws. */
  end(): MaybePromise<unknown> {
    const outer = this.#outer?.innermostOpen
    const ended = this.#close().map(([namespace, { handle, calls }]) => {
      if (!outer) return andThen(apply(namespace, handle, calls), () => handle.close())
      let isHandedOver = false
      const handOver = (): Invalidator => {
        isHandedOver = true
        return handle
      }
      for (const [call, names] of calls) outer.defer(namespace, call, names, handOver)
      return isHandedOver ? undefined : handle.close()
    })
    return allOf(ended)
  }

  /** Forgets the invalidations. */
  discard(): void {
    for (const [, { handle }] of this.#close()) handle.close()
  }

  #close(): [ScopedNamespace, Waiting][] {
    const waiting = [...this.#waiting]
    this.#waiting.clear()
    this.#namespace = undefined
    scopes.transactions--
    scopes.close?.()
    return waiting
  }
}

/** Begins all calls at once, so that in an outage each of them is queued. Their order does not change what is left. */
function apply(namespace: ScopedNamespace, handle: Invalidator, calls: Waiting['calls']): MaybePromise<unknown> {
  const report = (error: unknown): void => namespace.reportError(error)
  const attempt = (call: () => unknown): unknown => {
    try {
      const result = call()
      return isPromise(result) ? result.catch(report) : result
    } catch (error) {
      return report(error)
    }
  }
  const results = [...calls].flatMap(([call, names]) => {
    if (call === 'clear') return [attempt(() => handle.clear())]
    if (call === 'expire' || call === 'deleteByPrefix')
      return [...names].map((name) => attempt(() => handle[call](name)))
    return [attempt(() => handle[call]([...names]))]
  })
  return allOf(results)
}

/**
 * Runs a function that holds a database transaction, and returns its result. Within it, for the cache and its namespaces:
 *
 * - `getOrSet` and `withCache` call the source. They read, share and store nothing.
 * - Invalidations wait, and `set` and `force` count as deletions. They are applied when the outermost `aroundTransaction` ends,
 *   whether the function has returned or thrown, and before the promise settles. A failure to apply them is an `'error'` event.
 * - `increment`, `add`, `take` and plain reads such as `get` act at once.
 *
 * @throws CacheConfigError if the runtime has no `AsyncLocalStorage`
 * @example
 * await aroundTransaction(cache, () => db.transaction(async (tx) => {
 *   await tx.update(users).set({ name }).where(eq(users.id, 7))
 *   await cache.deleteByTag('user:7')
 * }))
 */
export function aroundTransaction<R>(cache: Cache<any, any>, transaction: () => R): Promise<Awaited<R>>
/** With `cache.sync` and a synchronous function, as with better-sqlite3, all is done when the call returns. */
export function aroundTransaction<R>(cache: SyncCache<any, any>, transaction: () => R): R
export function aroundTransaction(cache: object, transaction: () => unknown): unknown {
  if (Symbol.iterator in Object(cache)) return runTransaction(cache, transaction)
  return new Promise((resolve) => resolve(runTransaction(cache, transaction)))
}

function runTransaction(cache: object, transaction: () => unknown): unknown {
  const namespace = namespaceOf(cache, 'aroundTransaction')
  neededFunction(transaction, 'the second argument of aroundTransaction')
  if (!scopes.follow?.()) {
    throw new CacheConfigError(
      'aroundTransaction needs AsyncLocalStorage, which this runtime lacks: invalidate after the commit',
    )
  }
  const scope = new TransactionScope(namespace)
  const succeed = (result: unknown): unknown => andThen(scope.end(), () => result)
  const fail = (error: unknown): unknown =>
    andThen(scope.end(), () => {
      throw error
    })
  let result: unknown
  try {
    result = scope.run(() => started(transaction()))
  } catch (error) {
    return fail(error)
  }
  return isPromise(result) ? result.then(succeed, fail) : succeed(result)
}
