/** The `CacheStore` conformance suite, which works with any test runner. */

import type { Clock } from '@mtaio/core'
import { type ContractCase, cacheContract } from '@mtaio/core/testing'
import { StoreCache } from '../shared-cache/store-cache.js'
import type { CacheStore } from '../store/cache-store.js'
import { changeChecks } from './change-checks.js'
import { entryChecks } from './entry-checks.js'
import { fenceChecks } from './fence-checks.js'
import { loadChecks } from './load-checks.js'
import { raceChecks } from './race-checks.js'
import { callTo, type StoreCheck, StoreClient, TIMEOUT } from './store-client.js'

/** Two clients connected to the same new, empty store. The suite closes both. */
export interface StoreFixture {
  readonly store: CacheStore
  readonly second: CacheStore
}

/** Describes the store that `storeContract` tests. */
export interface StoreContractSubject {
  /**
   * Creates an empty store with two clients. Called for each test case.
   *
   * @param clock - The time in milliseconds since the epoch. The suite advances it, and both clients' `now()` must
   *   follow it.
   */
  create(clock: Clock): StoreFixture | Promise<StoreFixture>
  /**
   * Whether the cache-level tests enable the near cache, which requires the store to implement `watch`. @defaultValue
   * false
   */
  readonly nearCache?: boolean | undefined
}

/**
 * Returns conformance tests for a custom `CacheStore`, for use with any test runner. The first cases call the store
 * directly, and the rest run `cacheContract` on two `StoreCache` instances backed by it. Cases are independent and
 * never sleep.
 *
 * @example
 * import { test } from 'node:test'
 *
 * function testStore(create: StoreContractSubject['create']) {
 *   for (const { name, run } of storeContract({ create })) test(name, run)
 * }
 */
export function storeContract(subject: StoreContractSubject): ContractCase[] {
  const checks = Object.entries({ ...entryChecks, ...fenceChecks, ...raceChecks, ...loadChecks, ...changeChecks })
  const cases = [
    ...checks.map(([name, check]) => ({ name: `the store: ${name}`, run: () => runCheck(subject, check) })),
    ...cacheCases(subject),
  ]
  return cases.map(({ name, run }) => ({ name, run: () => keptAlive(run) }))
}

/**
 * Keeps the process alive during a test case. The test clock's timers don't, so a script could otherwise exit partway
 * through.
 */
async function keptAlive(run: () => Promise<void>): Promise<void> {
  const timer = setTimeout(() => undefined, TIMEOUT)
  try {
    await run()
  } finally {
    clearTimeout(timer)
  }
}

async function runCheck(subject: StoreContractSubject, check: StoreCheck): Promise<void> {
  const { clock, advance } = movableClock()
  const { store, second } = await subject.create(clock)
  try {
    for (const each of [store, second]) await each.start(callTo(each))
    await check(new StoreClient(store), new StoreClient(second), advance)
  } finally {
    await Promise.all([store.close(), second.close()])
  }
}

function cacheCases(subject: StoreContractSubject): ContractCase[] {
  const { nearCache = false } = subject
  return cacheContract({
    supports: { exactItems: false, exactTime: false },
    async create(given) {
      const { clock, advance } = movableClock()
      const stores = await subject.create(clock)
      const options = { operationTimeout: TIMEOUT / 1000, nearCache, clock, ...given }
      const cache = new StoreCache({ ...options, store: stores.store })
      const second = new StoreCache({ ...options, store: stores.second })
      // `start` waits for `ChangeFeed.verify`, which delivers all completed changes to the near cache.
      const start = async (): Promise<void> => void (await Promise.all([cache.start(), second.start()]))
      await start()
      return { cache, second, advance, settle: async () => (nearCache ? start() : undefined) }
    },
  })
}

function movableClock(): { clock: Clock; advance(ms: number): void } {
  let origin = Date.now() - performance.now()
  return {
    clock: { now: () => origin + performance.now() },
    advance(ms) {
      origin += ms
    },
  }
}
