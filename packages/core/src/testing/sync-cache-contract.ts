/** The subset of `cacheContract` that applies to a `SyncCache<T>`. */
import type { Cache, Transaction } from '../api/cache.js'
import type { TransactionOptions } from '../api/options.js'
import type { SyncCache } from '../api/sync-cache.js'
import { runTransaction } from '../isolation/transaction.js'
import { type ContractCase, type ContractSupport, cacheContract } from './cache-contract.js'
import type { ContractOptions } from './contract/checks.js'

/** A synchronous cache under test, with a function that advances its clock. */
export interface SyncContractFixture {
  /** A new, empty cache. The suite disposes of it. */
  readonly cache: SyncCache
  /** Advances the cache's expiration clock by `ms` milliseconds. */
  advance(ms: number): void
}

/** The implementation that {@link syncCacheContract} tests. */
export interface SyncCacheContractSubject {
  /** Creates a fixture whose cache uses `options`. It's called at least once per test case. */
  create(options: Pick<ContractOptions, 'defaultTtl'>): SyncContractFixture
  /** The optional features to test. Set a feature to `false` if your cache doesn't support it. */
  readonly supports?: ContractSupport
}

const THEMES =
  /^(reading|writing|add and increment|keys and values|expiry|batches|iteration|invalidation|transactions|conflicts): /

/**
 * Returns test cases that check a `SyncCache` implementation. They're a subset of the `cacheContract` cases, and work
 * with any test runner.
 */
export function syncCacheContract({ create, supports = {} }: SyncCacheContractSubject): ContractCase[] {
  const cases = cacheContract({
    supports,
    create: (options) => {
      const fixture = create(options)
      return { cache: asCache(fixture.cache), advance: (ms) => fixture.advance(ms) }
    },
  })
  return cases.filter(({ name }) => THEMES.test(name))
}

function asCache(sync: SyncCache): Cache {
  const open = (): Transaction<unknown> & { isEnded: boolean } => withPromises(sync.transaction(), { isEnded: false })
  const iterate = (name: 'entries' | 'keys' | 'values') =>
    async function* (options?: object): AsyncIterableIterator<unknown> {
      yield* sync[name](options)
    }
  return withPromises(sync, {
    entries: iterate('entries'),
    keys: iterate('keys'),
    values: iterate('values'),
    [Symbol.asyncIterator]: iterate('entries'),
    namespace: (name: string) => asCache(sync.namespace(name)),
    getStats: () => sync.getStats(),
    resetStats: () => sync.resetStats(),
    transaction: (body?: (txn: Transaction<unknown>) => unknown, options?: TransactionOptions) =>
      body ? runTransaction(open, body, options) : open(),
  })
}

/**
 * Wraps `target` so that its methods return promises and reject instead of throwing. Properties of `own` take
 * precedence.
 */
function withPromises<R>(target: Disposable, own: Readonly<Record<PropertyKey, unknown>>): R {
  const get = (_own: object, name: PropertyKey): unknown => {
    if (Object.hasOwn(own, name)) return own[name]
    const call = Reflect.get(target, name === 'close' || name === Symbol.asyncDispose ? Symbol.dispose : name)
    return call && (async (...args: unknown[]) => call.apply(target, args))
  }
  return new Proxy({}, { get }) as R
}
