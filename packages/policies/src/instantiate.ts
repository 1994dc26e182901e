/** This module doesn't import any policies, so that bundles only include the ones that the application imports. */
import { CacheConfigError } from '@mtaio/exceptions'
import type { Policy, PolicyFactory } from './policy.js'

/**
 * Creates a policy from its factory. Unlike `createPolicy`, it doesn't add the built-in policies to your bundle.
 *
 * @param capacity - The cache's limit in entries or units of weight, or `Infinity` if it's unbounded.
 * @throws `CacheConfigError` if `factory` isn't a function that returns a policy.
 */
export function instantiatePolicy(factory: PolicyFactory, capacity: number): Policy {
  let policy: Policy | undefined
  let cause: unknown
  try {
    policy = factory(capacity)
  } catch (error) {
    cause = error
  }
  if (typeof policy?.victim === 'function') return policy
  const ways =
    "EvictionPolicy.LRU, .LFU, .FIFO, import { sieve, s3Fifo, wTinyLfu, adaptive } from '@mtaio/core', or () => new MyPolicy()"
  throw new CacheConfigError(`evictionPolicy cannot be ${String(factory).slice(0, 40)}: use ${ways}`, { cause })
}
