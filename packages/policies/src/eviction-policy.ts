/** Selects an eviction policy by its factory function or its name. */
import { CacheConfigError } from '@mtaio/exceptions'
import { fifo } from './fifo.js'
import { instantiatePolicy } from './instantiate.js'
import { lfu } from './lfu.js'
import { lru } from './lru.js'
import { POLICIES, type PolicyName } from './policies.js'
import type { Policy, PolicyFactory } from './policy.js'

const NAMES = { SIEVE: 'sieve', S3FIFO: 's3-fifo', WTinyLFU: 'w-tinylfu', ADAPTIVE: 'adaptive' } as const

/**
 * The built-in eviction policies. `LRU`, `LFU`, and `FIFO` work everywhere. `SIEVE`, `S3FIFO`, `WTinyLFU`, and
 * `ADAPTIVE` are just name strings, which browser bundles reject. In a browser, import the policy instead, as in
 * `evictionPolicy: wTinyLfu`.
 */
export const EvictionPolicy = /* @__PURE__ */ withNames({
  /** Evicts the least recently used entry. */
  LRU: lru,
  /** Evicts the least frequently used entry. In a tie, it evicts the least recently used one. */
  LFU: lfu,
  /** Evicts the oldest entry, regardless of reads and updates. */
  FIFO: fifo,
})

/** A built-in or custom policy factory. The `evictionPolicy` option accepts either this or a policy name. */
export type EvictionPolicy = PolicyFactory

/**
 * Makes each factory convert to its name as a string, and adds the name-only members. Those aren't enumerable, so
 * `Object.values` only returns factories.
 */
function withNames<T extends Record<string, PolicyFactory>>(policies: T): T & typeof NAMES {
  for (const [member, factory] of Object.entries(policies)) factory.toString = () => member.toLowerCase()
  for (const [member, value] of Object.entries(NAMES)) Object.defineProperty(policies, member, { value })
  return policies as T & typeof NAMES
}

/**
 * Looks up a policy by name, ignoring case, hyphens, and underscores, so `'LRU'`, `'s3fifo'`, and `'W_TINYLFU'` all
 * work. Importing this function adds every policy to your bundle.
 *
 * @throws `CacheConfigError` if the name is unknown. The message lists the valid names.
 */
export function policyNamed(name: string): PolicyFactory {
  const letters = (text: string): string => text.toLowerCase().replace(/[\s_-]/g, '')
  const names = Object.keys(POLICIES) as PolicyName[]
  const known = names.find((each) => letters(each) === letters(name))
  if (known) return POLICIES[known]
  throw new CacheConfigError(`evictionPolicy cannot be '${name.slice(0, 40)}': the names are ${names.join(', ')}`)
}

/**
 * Creates a policy from its factory or name. Importing this function adds every policy to your bundle. To avoid that,
 * use `instantiatePolicy`, which only accepts factories.
 *
 * @param capacity - The cache's limit in entries or units of weight, or `Infinity` if it's unbounded.
 * @throws `CacheConfigError` if `choice` is neither a policy name nor a function that returns a policy.
 */
export function createPolicy(choice: PolicyFactory | PolicyName, capacity: number): Policy {
  return instantiatePolicy(typeof choice === 'string' ? policyNamed(choice) : choice, capacity)
}
