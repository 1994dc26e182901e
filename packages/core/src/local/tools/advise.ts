/** Recommends a cache size and eviction policy based on a sample of real traffic. */
import { CacheConfigError } from '@mtaio/exceptions'
import { POLICIES, type PolicyFactory } from '@mtaio/policies'
import { type Advice, Advisor } from '@mtaio/policies/advice'
import { hashString } from '../../collections/key-index.js'
import { FOREVER } from '../../input/duration.js'
import type { SyncTTLCache } from '../sync-cache.js'
import { coreOf, type LocalCacheLike } from './core-of.js'

/** A sample survives a `resize` by up to this fraction, or a cache that's adjusted often would never have one. */
const SIZE_TOLERANCE = 0.1

const advisors = new WeakMap<SyncTTLCache<unknown>, () => Advisor>()

/**
 * Estimates an in-memory cache's hit rate at its current size, at half and double that size, and with other eviction
 * policies. It assumes that every miss is stored, and that nothing expires or is deleted.
 *
 * The first call starts sampling requests, so call it again later for the results. A sample covers 60 requests per
 * entry of `maxSize`. Once it's complete, nothing is recorded until another call starts the next sample. Namespaces
 * aren't included. If `resize` changes `maxSize` by more than 10%, sampling starts over.
 *
 * @param policies - The policies to compare, keyed by name. Defaults to all built-in policies. Only the first call uses
 *   this argument.
 * @throws `CacheConfigError` if the cache has no `maxSize`.
 * @example
 * advise(cache) // starts sampling
 * // Later, after the cache has served traffic:
 * console.log(advise(cache).summary)
 */
export function advise(cache: LocalCacheLike, policies: Readonly<Record<string, PolicyFactory>> = POLICIES): Advice {
  const core = coreOf(cache)
  core.checkOpen()
  const known = advisors.get(core)
  if (known !== undefined) return known().advice()
  const { maxSize, evictionPolicy } = core.shared.options
  if (maxSize === FOREVER) {
    throw new CacheConfigError('advise needs a cache with maxSize to compare other sizes against')
  }
  let capacity = maxSize
  let advisor = new Advisor({ capacity, policy: evictionPolicy, policies })
  const currentAdvisor = (): Advisor => {
    const size = core.shared.options.maxSize
    if (size !== FOREVER && Math.abs(size - capacity) > capacity * SIZE_TOLERANCE) {
      capacity = size
      advisor = new Advisor({ capacity, policy: evictionPolicy, policies })
    }
    return advisor
  }
  advisors.set(core, currentAdvisor)
  // Wrap the methods on this instance only, so that caches that don't use `advise` have no overhead.
  const { read, fastHitAt, write } = core
  core.read = (key) => {
    const value = read.call(core, key)
    currentAdvisor().read(hashString(key, 0))
    return value
  }
  core.fastHitAt = (slot) => {
    const key = core.store.keyOf(slot)
    const value = fastHitAt.call(core, slot)
    // The caller follows a miss with a normal read.
    if (value !== undefined) currentAdvisor().read(hashString(key, 0))
    return value
  }
  core.write = (key, ...rest) => {
    currentAdvisor().write(hashString(key, 0))
    write.call(core, key, ...rest)
  }
  return advisor.advice()
}
