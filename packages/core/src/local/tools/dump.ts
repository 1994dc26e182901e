/** Exports and imports a local cache's entries as plain data, to warm a cache from a file or another process. */
import { CacheValueError } from '@mtaio/exceptions'
import { checkText, checkWeight } from '../../input/checks.js'
import { quoted } from '../../input/display.js'
import { FOREVER } from '../../input/duration.js'
import { checkKey, checkValue, tagsOf } from '../../input/entry-checks.js'
import { valid } from '../../input/invalid.js'
import { isRecord } from '../../input/predicates.js'
import type { Prepared } from '../../options/options.js'
import { hasOutdatedParts } from '../../runtime/scopes/part-tags.js'
import type { Namespace } from '../store.js'
import type { SyncTTLCache } from '../sync-cache.js'
import { coreOf, type LocalCacheLike } from './core-of.js'

/** One entry in a {@link CacheDump}. */
export interface DumpedEntry<T = any> {
  /** The key within its namespace. */
  readonly key: string
  /** The value as it was stored. */
  readonly value: T
  /** The remaining TTL in seconds at the time of the dump. It's omitted if the entry never expires. */
  readonly ttl?: number
  /** The entry's tags, if it has any. */
  readonly tags?: readonly string[]
  /** The entry's weight. If it's omitted, `restore` uses the cache's `weigher`. */
  readonly weight?: number
  /** The `fingerprint` that the entry was stored with, if any. */
  readonly fingerprint?: string
  /** The sliding expiration window in seconds. */
  readonly sliding?: number
  /** The seconds that remained of a sliding entry's maximum lifetime at the time of the dump. */
  readonly maxTtl?: number
  /** The path to the entry's namespace, outermost name first. It's omitted for top-level entries. */
  readonly namespace?: readonly string[]
}

/** A snapshot of a cache, as returned by `dump`. It can be serialized as JSON if the values can. */
export interface CacheDump<T = any> {
  /** The version of the dump format. */
  readonly version: 1
  /** When the dump was created, in milliseconds since the epoch. `restore` subtracts the elapsed time from each TTL. */
  readonly at: number
  /** The entries in eviction order, starting with the next one to be evicted. */
  readonly entries: readonly DumpedEntry<T>[]
}

/**
 * Returns a snapshot of the unexpired entries in an in-memory cache and its namespaces, in O(entries) time. Pass it to
 * {@link restore} to warm another cache. Values aren't cloned.
 *
 * Serialize a dump only if its values are strings, because JSON turns dates into strings, and `v8.serialize` exposes
 * an entity's hidden fields. Restore it only once, and keep sessions out of it, because `restore` brings back entries
 * that were deleted after the dump.
 *
 * @throws `CacheConfigError` if `cache` isn't a `TTLCache` or one of its namespaces.
 * @example
 * const responses = new TTLCache<string>(memoryLimit('50mb'))
 * await responses.set('user:7', JSON.stringify(await db.findUser(7)))
 * const saved = JSON.stringify(dump(responses))
 * restore(new TTLCache<string>(memoryLimit('50mb')), JSON.parse(saved))
 */
export function dump<T>(cache: LocalCacheLike<T>): CacheDump<T> {
  const core = coreOf(cache)
  const { store, space, clock, shared } = core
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
      value: core.deserialize(store.keyOf(slot), store.valueOf(slot)),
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
 * Loads a snapshot from {@link dump} into an in-memory cache, and returns the number of entries restored. It skips
 * entries that have expired since the dump and keys that are already cached.
 *
 * @throws A `CacheError` if any part of the dump is invalid. In that case, nothing is stored.
 */
export function restore<T>(cache: LocalCacheLike<T>, from: CacheDump<T>): number {
  const core = coreOf(cache)
  if (from?.version !== 1 || !Number.isFinite(from.at) || !Array.isArray(from.entries)) {
    throw new CacheValueError(`restore expects the result of dump, not ${quoted(from)}`)
  }
  const age = Math.max(0, Date.now() - from.at)
  const prepared = from.entries.map((entry: DumpedEntry<T>, index) => {
    const name = `entries[${index}]`
    if (!isRecord(entry)) throw new CacheValueError(`${name} of the dump must be an object, not ${quoted(entry)}`)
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
    const { serializer } = view.shared
    const stored = serializer ? serializer.serialize(view, key, value) : value
    const weighed = options.weight ?? view.weigh(key, stored)
    const isUsable = left > 0 && !hasOutdatedParts(options.tags ?? [])
    return { view, left, isUsable, checked: { key, value: stored, options, weight: weighed } }
  })
  return prepared.filter(({ view, left, isUsable, checked }) => isUsable && addRestored(view, checked, left)).length
}

/** Stores a dumped entry unless its key exists. `left` is its remaining TTL in milliseconds. */
function addRestored<T>(view: SyncTTLCache<T>, entry: Prepared<T>, left: number): boolean {
  const { store, clock } = view
  if (view.isDisabled || !view.addPrepared(entry, 'set')) return false
  // Restoring doesn't count as a read, so a sliding entry keeps its remaining time instead of getting a full window.
  const slot = entry.options.slidingMs ? view.slotOf(entry.key) : 0
  if (slot !== 0) store.deadlines[slot] = Math.min(store.deadlines[slot]!, clock.now() + left)
  return true
}
