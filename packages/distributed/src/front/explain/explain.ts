/** `explain`: why a key of a cache has an entry or none. */
import { type Cache, inspect } from '@mtaio/core'
import { CacheSerializationError } from '@mtaio/exceptions'
import type { StoreCall, StoredEntry } from '../../store/cache-store.js'
import type { KeyReport, ReportOptions } from '../../store/key-report.js'
import type { Entries } from '../entries.js'
import { stateOf } from '../internals.js'
import { type Explanation, explanationOf } from './explanation.js'

export const EVERYTHING: ReportOptions = { withValue: true, withReplicas: true }

/**
 * Tells why a key has an entry or none, with its TTL, tags and size, and what each server has.
 *
 * It counts no read, renews no sliding entry and repairs no replica. It asks the store, not the near cache, and applies no `schema`.
 * Of a local cache it tells what `inspect` does.
 *
 * @throws CacheConnectionError if no replica answers; CacheKeyError for an invalid key
 *
 * @example
 * const { state, by } = await explain(cache, 'user:7') // 'invalidated', { kind: 'tag', tag: 'team:1' }
 */
export async function explain(cache: Cache<any, any>, key: string): Promise<Explanation> {
  if (Object(cache).sync !== undefined) {
    const { state, ttl, tags } = inspect(cache as never, key)
    return { ...explanationOf(key, '', { state }, 0), ttl, tags }
  }
  const { entries } = stateOf(cache, 'explain')
  // `getStats` throws if this handle is closed.
  cache.getStats()
  const report = await reportOn(entries, key, EVERYTHING, entries.client.call({}))
  const checked = await checkValue(report, (entry) => entries.decode(key, entry))
  return explanationOf(key, pathOf(entries), checked, entries.now())
}

/** Returns the store's report, or what a read shows if the store makes no reports. */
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

/** Returns the report, changed to `'unreadable'` if a read would return a value that `decode` refuses. */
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

/** The name of the cache and those of the namespace, joined by `/`. */
export function pathOf(entries: Entries<unknown>): string {
  return entries.fullKeyOf('').slice(0, -1)
}
