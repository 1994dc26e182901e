/** What every `CacheStore` guarantees, as cases for any test runner. */

import type { Clock } from '@mtaio/core'
import { type ContractCase, cacheContract } from '@mtaio/core/testing'
import { StoreCache } from '../front/store-cache.js'
import type { CacheStore } from '../store/cache-store.js'
import { changeChecks } from './change-checks.js'
import { entryChecks } from './entry-checks.js'
import { fenceChecks } from './fence-checks.js'
import { loadChecks } from './load-checks.js'
import { raceChecks } from './race-checks.js'
import { callTo, type StoreCheck, StoreClient, TIMEOUT } from './store-client.js'

/** Two clients of one new and empty store. The suite closes both. */
export interface StoreFixture {
  readonly store: CacheStore
  readonly second: CacheStore
}

export interface StoreContractSubject {
  /** @param clock - ms since the epoch. The suite moves it forward, and `now()` of both clients has to move with it */
  create(clock: Clock): StoreFixture | Promise<StoreFixture>
  /** Whether the cases for caches use a near cache, which needs `watch`. @defaultValue false */
  readonly nearCache?: boolean | undefined
}

/**
 * Returns one case for each guarantee: first those that call the store itself, then the contract of every cache for two `StoreCache`s
 * over it. Cases are independent and never sleep.
 *
 * @example
 * const cases = storeContract({
 *   create: (clock) => {
 *     const data = new Data()
 *     return { store: new MyStore(data, clock), second: new MyStore(data, clock) }
 *   },
 * })
 * for (const { name, run } of cases) test(name, run)
 */
export function storeContract(subject: StoreContractSubject): ContractCase[] {
  const checks = Object.entries({ ...entryChecks, ...fenceChecks, ...raceChecks, ...loadChecks, ...changeChecks })
  const cases = [
    ...checks.map(([name, check]) => ({ name: `the store: ${name}`, run: () => runCheck(subject, check) })),
    ...cacheCases(subject),
  ]
  return cases.map(({ name, run }) => ({ name, run: () => keptAlive(run) }))
}

/** The timers of a test's clock keep no process alive, so a script that waits for one would end in the middle of a case. */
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
      // `start` waits for `ChangeFeed.verify`, after which a near cache has heard of all completed changes.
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
