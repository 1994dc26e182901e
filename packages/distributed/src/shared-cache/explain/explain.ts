/** Implements `explain`, which diagnoses why a key is a cache hit or a miss. */
import { type Cache, inspect } from '@mtaio/core'
import { CacheSerializationError } from '@mtaio/exceptions'
import type { StoreCall, StoredEntry } from '../../store/cache-store.js'
import type { KeyReport, ReportOptions } from '../../store/key-report.js'
import type { Entries } from '../entries.js'
import { stateOf } from '../interop/internals.js'
import { type Explanation, explanationOf } from './explanation.js'

export const EVERYTHING: ReportOptions = { withValue: true, withReplicas: true }

/**
 * Explains why a key is a cache hit or a miss. The result includes the entry's TTL, tags, and size, and its state on
 * each server.
 *
 * This doesn't count as a read, renew a sliding TTL, or repair replicas. It bypasses the near cache and doesn't apply a
 * `schema`. For an in-memory cache, it returns the state, TTL, and tags that `inspect` reports.
 *
 * @throws `CacheConnectionError` if no replica responds.
 * @throws `CacheKeyError` if the key is invalid.
 * @example
 * const { state, by } = await explain(cache, 'user:7')
 * // On a shared cache, for example: 'invalidated', { kind: 'tag', tag: 'team:1' }
 */
export async function explain(cache: Cache<any, any>, key: string): Promise<Explanation> {
  if (Object(cache).sync !== undefined) {
    const { state, ttl, tags } = inspect(cache as never, key)
    return { ...explanationOf(key, '', { state }, 0), ttl, tags }
  }
  const { entries } = stateOf(cache, 'explain')
  // Called only because it throws if the cache or namespace is closed.
  cache.getStats()
  const report = await reportOn(entries, key, EVERYTHING, entries.client.call({}))
  const checked = await checkValue(report, (entry) => entries.decode(key, entry))
  return explanationOf(key, pathOf(entries), checked, entries.now())
}

/** Returns the store's report on a key. If the store doesn't implement `explain`, builds one from an ordinary read. */
export function reportOn(
  entries: Entries<unknown>,
  key: string,
  options: ReportOptions,
  call: StoreCall,
): Promise<KeyReport<StoredEntry>> {
  const { store, client } = entries
  entries.checkKey(key)
  const report = async (): Promise<KeyReport<StoredEntry>> => {
    await entries.callOrder.beforeReport(key, call)
    if (store.explain !== undefined) return store.explain(key, options, call)
    const { entry, staleSince, error } = await store.read(key, { withValue: options.withValue, purpose: 'look' }, call)
    if (error !== undefined) return { state: 'unreadable', remark: error.message }
    if (entry === undefined) return { state: 'absent' }
    return { state: staleSince === undefined ? 'live' : 'stale', entry, endedAt: staleSince }
  }
  return client.keepAlive(report())
}

/** Returns the report, with its state changed to `'unreadable'` if its live or stale value can't be decoded. */
export async function checkValue(
  report: KeyReport<StoredEntry>,
  decode: (entry: StoredEntry) => unknown,
): Promise<KeyReport<StoredEntry>> {
  try {
    if (report.state === 'live' || report.state === 'stale') await decode(report.entry!)
    return report
  } catch (error) {
    if (!(error instanceof CacheSerializationError)) throw error
    const replicas = report.replicas?.map((replica) =>
      replica.state === report.state && !replica.isBehind ? { ...replica, state: 'unreadable' as const } : replica,
    )
    return { ...report, state: 'unreadable', remark: error.message, replicas }
  }
}

/** Returns the cache name and the namespace names joined by `/`, such as `mtaio/users`. */
export function pathOf(entries: Entries<unknown>): string {
  return entries.fullKeyOf('').slice(0, -1)
}
