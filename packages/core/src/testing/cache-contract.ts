/** A conformance suite for `Cache<T>` implementations that works with any test runner. */
import type { Cache } from '../api/cache.js'
import { checkKnownOptions } from '../input/option-checks.js'
import type { Check, Checks, ContractOptions } from './contract/checks.js'
import { disabled } from './contract/disabled.js'
import { exactTime, expiry } from './contract/entries/expiry.js'
import { batches, iteration } from './contract/entries/many.js'
import { schemas } from './contract/entries/schemas.js'
import { exactSliding, sliding } from './contract/entries/sliding.js'
import { takeAndExpire } from './contract/entries/take-and-expire.js'
import { addAndIncrement, keysAndValues, reading, richValues, writing } from './contract/entries/values.js'
import { handles } from './contract/handles.js'
import { invalidation, namespaces } from './contract/invalidation.js'
import { fingerprints } from './contract/loads/fingerprints.js'
import {
  abortedLoads,
  defaultLoaders,
  fencedLoads,
  loading,
  loadingMany,
  staleValues,
} from './contract/loads/loading.js'
import { loadsAndTags } from './contract/loads/loads-and-tags.js'
import { events, exactItems, lifecycle, statistics, unknownItems } from './contract/observing.js'
import { order } from './contract/order.js'
import { conflicts, transactions } from './contract/transactions.js'
import { twoClients } from './contract/two-clients.js'

/** A cache under test, with a function that advances its clock. */
export interface ContractFixture {
  /** A new, empty cache. The suite closes it. */
  readonly cache: Cache
  /** A second client with the same data and options. The suite closes it. @defaultValue `cache` itself */
  readonly second?: Cache | undefined
  /** Advances the expiration clock of both clients by `ms` milliseconds. */
  advance(ms: number): void | Promise<void>
  /** Resolves once all completed changes have reached the clients' near caches. @defaultValue no waiting */
  settle?(): Promise<void>
}

/** The implementation that {@link cacheContract} tests. */
export interface CacheContractSubject {
  /** Creates a fixture whose cache uses `options`. It's called at least once per test case. */
  create(options: ContractOptions): ContractFixture | Promise<ContractFixture>
  /**
   * The optional features to test. Set a feature to `false` if your cache doesn't support it. @defaultValue all are
   * `true`
   */
  readonly supports?: ContractSupport
}

/** Optional features of the cache under test. Each defaults to `true`. */
export interface ContractSupport {
  /**
   * Whether `getStats()` counts items, weight, and expirations. Use `false` for a shared cache, which reports `NaN` for
   * items and weight.
   */
  readonly exactItems?: boolean
  /** Whether time only moves when `advance` is called, so that expiration can be tested to the millisecond. */
  readonly exactTime?: boolean
  /** Whether dates, maps, sets, bigints, and binary data keep their types when they're read back. */
  readonly richValues?: boolean
  /** Whether the constructor accepts the `load`, `loadMany`, and `loading` options. */
  readonly defaultLoaders?: boolean
  /**
   * Whether operations take effect in call order even if they aren't awaited. Use `false` for a `TTLCache` with
   * asynchronous hooks.
   */
  readonly callOrder?: boolean
}

/** A named test case to register with your test runner. */
export interface ContractCase {
  readonly name: string
  /** Runs the test. If an assertion fails, rejects with an error that shows the expected and actual results. */
  run(): Promise<void>
}

/**
 * Returns test cases that check a `Cache` implementation against the interface's guarantees. They work with any test
 * runner, are independent of each other, and never sleep.
 *
 * @example
 * import { test } from 'node:test'
 * function create(options: ContractOptions): ContractFixture {
 *   const clock = new ManualClock()
 *   return { cache: new TTLCache({ ...options, clock }), advance: (ms) => clock.advance(ms) }
 * }
 * for (const { name, run } of cacheContract({ create })) test(name, run)
 */
export function cacheContract(subject: CacheContractSubject): ContractCase[] {
  const all = { exactItems: true, exactTime: true, richValues: true, defaultLoaders: true, callOrder: true }
  checkKnownOptions(subject.supports ?? {}, Object.keys(all), 'supports')
  const supports = { ...all, ...subject.supports }
  const themes: Readonly<Record<string, Checks>> = {
    reading,
    writing,
    'add and increment': addAndIncrement,
    'keys and values': { ...keysAndValues, ...(supports.richValues && richValues) },
    expiry: { ...expiry, ...(supports.exactTime && exactTime) },
    'sliding expiry': { ...sliding, ...(supports.exactTime && exactSliding) },
    'take and expire': takeAndExpire,
    batches,
    iteration,
    invalidation,
    namespaces,
    handles,
    schemas,
    loading: { ...loading, ...(supports.defaultLoaders && defaultLoaders) },
    'loading many': loadingMany,
    'stale values': staleValues,
    'fenced loads': fencedLoads,
    'loads and tags': loadsAndTags,
    'aborted loads': abortedLoads,
    fingerprints,
    transactions,
    conflicts,
    'the order of calls': supports.callOrder ? order : {},
    'two clients': twoClients,
    'a disabled cache': disabled,
    statistics: { ...statistics, ...(supports.exactItems ? exactItems : unknownItems) },
    events,
    lifecycle,
  }
  return Object.entries(themes).flatMap(([theme, checks]) =>
    Object.entries(checks).map(([name, check]) => ({ name: `${theme}: ${name}`, run: () => runCheck(subject, check) })),
  )
}

async function runCheck(subject: CacheContractSubject, check: Check): Promise<void> {
  const fixtures: ContractFixture[] = []
  const open = async (options: ContractOptions) => {
    const fixture = await subject.create(options)
    fixtures.push(fixture)
    return fixture.cache
  }
  const advance = async (ms: number) => {
    for (const fixture of fixtures) await fixture.advance(ms)
  }
  try {
    const cache = await open({})
    const first = fixtures[0]!
    await check(cache, { advance, open, second: first.second ?? cache, settle: async () => first.settle?.() })
  } finally {
    for (const { cache, second } of fixtures) await Promise.all([cache.close(), second?.close()])
  }
}
