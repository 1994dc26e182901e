/** What every `Cache<T>` guarantees, as cases for any test runner. */
import type { Cache } from '../cache.js'
import type { Check, Checks, ContractOptions } from './contract/checks.js'
import { disabled } from './contract/disabled.js'
import { earlierNames } from './contract/earlier-names.js'
import { exactTime, expiry } from './contract/expiry.js'
import { fingerprints } from './contract/fingerprints.js'
import { handles } from './contract/handles.js'
import { invalidation, namespaces } from './contract/invalidation.js'
import { abortedLoads, defaultLoaders, fencedLoads, loading, loadingMany, staleValues } from './contract/loading.js'
import { loadsAndTags } from './contract/loads-and-tags.js'
import { batches, iteration } from './contract/many.js'
import { events, exactItems, lifecycle, statistics, unknownItems } from './contract/observing.js'
import { order } from './contract/order.js'
import { schemas } from './contract/schemas.js'
import { exactSliding, sliding } from './contract/sliding.js'
import { takeAndExpire } from './contract/take-and-expire.js'
import { conflicts, transactions } from './contract/transactions.js'
import { twoClients } from './contract/two-clients.js'
import { addAndIncrement, keysAndValues, reading, richValues, writing } from './contract/values.js'

/** A cache under test, and the way to move its time. */
export interface ContractFixture {
  /** New and empty. The suite closes it. */
  readonly cache: Cache
  /** Another client on the same data, with the same options. The suite closes it. @defaultValue `cache` itself */
  readonly second?: Cache | undefined
  /** Moves the time by which entries expire forward for both clients, in milliseconds. */
  advance(ms: number): void | Promise<void>
  /** Resolves when near caches have heard of all completed changes. @defaultValue they have at once */
  settle?(): Promise<void>
}

export interface CacheContractSubject {
  create(options: ContractOptions): ContractFixture | Promise<ContractFixture>
  /** What this cache cannot do. @defaultValue all are `true` */
  readonly supports?: ContractSupport
}

export interface ContractSupport {
  /** `getStats()` counts items, weight and expirations. `false` for a shared cache: items and weight are `NaN`. */
  readonly exactItems?: boolean
  /** Time moves by `advance` only, so that deadlines can be tested to the millisecond. */
  readonly exactTime?: boolean
  /** Dates, maps, sets, bigints and bytes come back as such. */
  readonly richValues?: boolean
  /** The constructor takes `load`, `loadMany` and `loading`. */
  readonly defaultLoaders?: boolean
  /** Calls that are not awaited take effect in their order. `false` for a `TTLCache` with asynchronous hooks. */
  readonly callOrder?: boolean
  /** @deprecated Has no effect: every cache keeps stale values. */
  readonly staleValues?: boolean
  /** @deprecated Has no effect: no cache keeps a record of removals. */
  readonly removals?: boolean
}

export interface ContractCase {
  readonly name: string
  /** Rejects with what was expected and what came. */
  run(): Promise<void>
}

/**
 * Returns one case for each guarantee. Cases are independent and never sleep.
 *
 * @example
 * const cases = cacheContract({
 *   create: (options) => {
 *     const clock = new ManualClock()
 *     return { cache: new MyCache({ ...options, clock }), advance: (ms) => clock.advance(ms) }
 *   },
 * })
 * for (const { name, run } of cases) test(name, run)
 */
export function cacheContract(subject: CacheContractSubject): ContractCase[] {
  const all = { exactItems: true, exactTime: true, richValues: true, defaultLoaders: true, callOrder: true }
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
    'earlier names': earlierNames,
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
