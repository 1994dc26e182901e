/** `@mtaio/core/unstorage`: a driver for unstorage, the storage layer of Nitro and Nuxt. */
import type { Cache } from '../../api/cache.js'
import type { SetOptions } from '../../api/options.js'
import type { Duration } from '../../api/values.js'
import { isTemporalDuration, parseDuration, parseDurationOrZero } from '../../input/duration.js'
import { valid } from '../../input/invalid.js'
import { lifetime, listOf, namespaceFor } from './namespace.js'
import { convertsBytes, fromJsonBuffer, toJsonBuffer } from './raw-items.js'

/** Options for {@link cacheDriver}. */
export interface CacheDriverOptions {
  /**
   * A name that separates this driver's items from those of other drivers that use the same cache with a different
   * `base`, or without one.
   */
  base?: string | undefined
  /**
   * The TTL for items that are stored without one, in seconds or as a string such as `'5m'`. Use 0 to disable
   * expiration. @defaultValue forever
   */
  ttl?: Duration | undefined
}

type ItemOptions = Pick<CacheDriverOptions, 'ttl'>

/**
 * Creates an unstorage driver that keeps items in the cache's `unstorage` namespace, or in `unstorage-<base>` if you
 * set `base`. Disposing of the storage leaves the cache open.
 *
 * @throws `CacheConfigError` if an option is unknown or invalid.
 * @example
 * import { createStorage } from 'unstorage'
 * const driver = cacheDriver(cache, { base: 'users', ttl: '1h' })
 * const storage = createStorage({ driver })
 * await storage.setItem('7', { name: 'Ada' }, { ttl: 60 })
 */
export function cacheDriver(cache: Cache, options: CacheDriverOptions = {}) {
  const items = namespaceFor(cache, namespaceOf(options?.base), options, ['base', 'ttl'])
  const defaultMs = millisecondsOf(checkTtl(options.ttl ?? 0))
  const expiryOf = (ttl: Duration | undefined): SetOptions => lifetime(ttl == null ? defaultMs : millisecondsOf(ttl))
  const get = (key: string): Promise<any> => items.get(key, null)
  const set = async (key: string, value: unknown, own?: ItemOptions): Promise<void> =>
    items.set(key, value, expiryOf(own?.ttl))
  // Ask on first use, so that a custom codec only sees bytes if the application stores raw items.
  let isConverted: boolean | undefined
  const needsJsonForm = (): boolean => (isConverted ??= convertsBytes(items))
  return {
    name: 'mtaio',
    options,
    getInstance: () => cache,
    hasItem: (key: string) => items.has(key),
    getItem: get,
    getItemRaw: (key: string): Promise<any> => (needsJsonForm() ? get(key).then(fromJsonBuffer) : get(key)),
    setItem: set,
    setItemRaw: (key: string, value: unknown, own?: ItemOptions): Promise<void> =>
      set(key, needsJsonForm() ? toJsonBuffer(items, value) : value, own),
    /** Stores several items. Without this method, unstorage would ignore options that apply to the whole batch. */
    async setItems(batch: { key: string; value: unknown; options?: ItemOptions }[], common?: ItemOptions) {
      await items.setMany(
        batch.map(({ key, value, options: own }) => [key, value, expiryOf(own?.ttl ?? common?.ttl)] as const),
      )
    },
    async removeItem(key: string) {
      await items.delete(key)
    },
    getKeys: (base = '') => listOf(items.keys({ prefix: base })),
    clear: (base?: string) => (base ? items.deleteByPrefix(base) : items.clear()),
  }
}

/**
 * Returns the namespace for a `base`. It isn't nested in `unstorage`, because clearing a driver without a base would
 * then clear it too.
 */
function namespaceOf(base: string | undefined = ''): string {
  // As in unstorage's own drivers, 'app:' is the same base as 'app'.
  const name = valid(typeof base === 'string', 'base', 'a string', base).replace(/:$/, '')
  return name === '' ? 'unstorage' : `unstorage-${encodeURIComponent(name)}`
}

function checkTtl(ttl: Duration): Duration {
  if (isTemporalDuration(ttl)) return ttl
  const isValid = typeof ttl === 'string' ? /^\s*\d/.test(ttl) : typeof ttl === 'number' && ttl >= 0
  return valid(isValid, 'ttl', "seconds, a string such as '5m', or 0 for forever", ttl)
}

/**
 * Converts an unstorage TTL to milliseconds. It can be any number of seconds, even as a string, and 0 means no
 * expiration.
 */
function millisecondsOf(ttl: Duration): number {
  if (isTemporalDuration(ttl)) return parseDurationOrZero(ttl, 'ttl') || Number.POSITIVE_INFINITY
  if (typeof ttl === 'string' && Number.isNaN(Number(ttl))) return parseDuration(ttl, 'ttl')
  return Number(ttl) * 1000 || Number.POSITIVE_INFINITY
}
