/** Runs the cache contract with two `DistributedCache` clients. */

import { type ContractCase, cacheContract } from '@mtaio/core/testing'
import { it } from 'vitest'
import { serverSetOf } from '#kit/clients/server-set.js'
import { DistributedCache, type DistributedCacheOptions } from '../src/index.js'

/** This case takes over a second on a server, so only the deep tests run it there. */
export const LONG_CASE =
  'loads and tags: a load is stored after 12,000 invalidations of other tags, unless its own was among them'

/** How far a client's estimate of the servers' time may be off, in ms. */
const MAX_SKEW = 50

let namespaces = 0

/**
 * Resolves once all completed changes have reached both clients' near caches. This works because a server responds to a
 * subscription's ping only after sending all earlier messages.
 */
export async function settle(...caches: readonly DistributedCache[]): Promise<void> {
  await Promise.all(caches.map((cache) => cache.start()))
}

/**
 * Declares one test for each case.
 *
 * @param except - the names of cases that do not apply
 */
export function testContract(
  options: () => DistributedCacheOptions,
  prepare?: (namespace: string) => unknown,
  except: readonly string[] = [],
): void {
  for (const { name, run } of contractCases(options, prepare)) if (!except.includes(name)) it(name, run)
}

/**
 * The servers are shared: each pair of clients has a namespace and a clock of its own.
 *
 * @param prepare - is called with the name of the cache before its clients start
 */
export function contractCases(
  options: () => DistributedCacheOptions,
  prepare?: (namespace: string) => unknown,
): ContractCase[] {
  return cacheContract({
    supports: { exactItems: false, exactTime: false },
    create: async (given = {}) => {
      let ahead = 0
      const clock = { now: () => performance.now() + ahead }
      const all = { namespace: `mtaio${namespaces++}`, operationTimeout: 20, clock, ...options(), ...given }
      await prepare?.(all.namespace!)
      const [cache, second] = await Promise.all([startInSync(all), startInSync(all)])
      return {
        cache,
        second,
        advance: (ms) => {
          ahead += ms
        },
        settle: async () => (all.nearCache ? settle(cache, second) : undefined),
      }
    },
  })
}

/**
 * Starts a client that knows the servers' time, which it must before a test advances its clock. A client with its own
 * `clock` measures that time only once, so it's replaced if a stall has skewed the measurement.
 */
async function startInSync(options: DistributedCacheOptions, attemptsLeft = 5): Promise<DistributedCache> {
  const cache = new DistributedCache(options)
  await cache.start()
  const skew = serverSetOf(cache).time.now() - Date.now()
  if (Math.abs(skew) <= MAX_SKEW || attemptsLeft === 1) return cache
  await cache.close()
  return startInSync(options, attemptsLeft - 1)
}
