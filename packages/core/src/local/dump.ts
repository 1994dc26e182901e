/** The entries of a local cache as plain data: for a warm start, from a file or another process. */
import { CacheValueError } from '@mtaio/exceptions'
import { checkKey, checkText, checkValue, checkWeight, isRecord, quoted, tagsOf, valid } from '../input/checks.js'
import { FOREVER } from '../input/duration.js'
import type { Prepared } from '../options/options.js'
import { coreOf, type LocalCacheLike } from './inspect.js'
import type { Namespace } from './store.js'
import type { SyncTTLCache } from './sync-cache.js'

/** One entry. Without these fields: no expiry, no tags, no namespace, and the weight that the cache's weigher returns. */
export interface DumpedEntry<T = any> {
  readonly key: string
  readonly value: T
  /** Seconds left to live when the dump was made. */
  readonly ttl?: number
  readonly tags?: readonly string[]
  readonly weight?: number
  readonly fingerprint?: string
  /** Seconds for which each use renews it. */
  readonly sliding?: number
  /** Seconds that were left until the absolute limit of a sliding entry. */
  readonly maxTtl?: number
  /** Names of the namespaces that it is in, the outermost first. */
  readonly namespace?: readonly string[]
}

/** Plain data; it is JSON if the values are. */
export interface CacheDump<T = any> {
  readonly version: 1
  /** When it was made, ms since the epoch. TTLs continue to run while it is stored. */
  readonly at: number
  /** The next one to be evicted comes first. */
  readonly entries: readonly DumpedEntry<T>[]
}

/** Returns the live entries of a cache and its namespaces. O(entries) */
export function dump<T>(cache: LocalCacheLike<T>): CacheDump<T> {
  const { store, space, clock, shared } = coreOf(cache)
  const now = clock.now()
  const paths = new Map<Namespace | undefined, readonly string[]>()
  const addPaths = (namespace: Namespace, path: readonly string[]) => {
    paths.set(namespace, path)
    for (const child of namespace.children.values()) addPaths(child, [...path, child.name])
  }
  addPaths(space, [])
  const entries: DumpedEntry<T>[] = []
  for (const slot of store.policy.order()) {
    const path = paths.get(store.namespaceOf(slot))
    const left = store.deadlines[slot]! - now
    if (path === undefined || left <= 0) continue
    const tags = store.tagsOf(slot)
    const weight = store.weightOf(slot)
    const { fingerprint, sliding } = store.extraOf(slot) ?? {}
    entries.push({
      key: store.keyOf(slot),
      value: store.valueOf(slot),
      ...(left < FOREVER && { ttl: left / 1000 }),
      ...(tags.length > 0 && { tags: [...tags] }),
      ...((weight !== 1 || shared.options.weigher) && { weight }),
      ...(sliding && sliding.window < FOREVER && { sliding: sliding.window / 1000 }),
      ...(sliding && sliding.limit < FOREVER && { maxTtl: (sliding.limit - now) / 1000 }),
      ...(fingerprint && { fingerprint }),
      ...(path.length > 0 && { namespace: path }),
    })
  }
  return { version: 1, at: Date.now(), entries }
}

/**
 * Stores the entries of a dump that are still alive and whose keys are absent. Returns how many.
 *
 * @throws `CacheError` that names what is invalid; then nothing was stored
 */
export function restore<T>(cache: LocalCacheLike<T>, from: CacheDump<T>): number {
  const core = coreOf(cache)
  if (from?.version !== 1 || !Number.isFinite(from.at) || !Array.isArray(from.entries)) {
    throw new CacheValueError(`restore takes what dump returned, not ${quoted(from)}`)
  }
  const age = Math.max(0, Date.now() - from.at)
  const prepared = from.entries.map((entry: DumpedEntry<T>, index) => {
    const name = `entries[${index}]`
    if (!isRecord(entry)) throw new CacheValueError(`${name} of the dump is ${quoted(entry)}`)
    const { key, value, ttl, tags, weight, fingerprint, sliding, maxTtl, namespace = [] } = entry
    valid(Array.isArray(namespace), `namespace of ${name}`, 'an array of names', namespace)
    const view: SyncTTLCache<T> = namespace.reduce((outer, part) => outer.namespace(part), core)
    checkKey(key)
    checkValue(key, value)
    const timeLeft = (seconds: number | undefined, field: string): number =>
      seconds === undefined ? FOREVER : 1000 * checkWeight(seconds, `${field} of ${name}`) - age
    const left = timeLeft(ttl, 'ttl')
    const options = {
      ttlMs: sliding === undefined ? left : timeLeft(maxTtl, 'maxTtl'),
      slidingMs: sliding === undefined ? undefined : 1000 * checkWeight(sliding, `sliding of ${name}`) || 1,
      tags: tags === undefined || tags === null ? undefined : tagsOf(tags),
      fingerprint: fingerprint === undefined ? undefined : checkText(fingerprint, `fingerprint of ${name}`),
      weight: weight === undefined ? undefined : checkWeight(weight, `weight of ${name}`),
    }
    const weighed = options.weight ?? view.weigh(key, value)
    return { view, left, checked: { key, value, options, weight: weighed } }
  })
  return prepared.filter(({ view, left, checked }) => left > 0 && addRestored(view, checked, left)).length
}

/** @param left - until the entry expires unless it is used, ms */
function addRestored<T>(view: SyncTTLCache<T>, entry: Prepared<T>, left: number): boolean {
  const { store, clock } = view
  if (view.isDisabled || !view.addPrepared(entry)) return false
  // Restoring is no use: a sliding entry does not get a whole window.
  const slot = entry.options.slidingMs ? view.slotOf(entry.key) : 0
  if (slot !== 0) store.deadlines[slot] = Math.min(store.deadlines[slot]!, clock.now() + left)
  return true
}
