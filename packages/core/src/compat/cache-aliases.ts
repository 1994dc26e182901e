/** Deprecated method names, implemented on top of `Cache<T>`. A cache gets them by extending one of these classes. */
import type { Cache, DeprecatedCalls, GetOrSetOptions, Inspection } from '../cache.js'
import { warnOfSecondTag } from '../input/redis-habits.js'

/** All deprecated aliases except `inspect`, for caches that implement that method themselves. */
export class RenamedCalls<T> {
  deleteByTags(this: Cache<T>, tags: Iterable<string>): Promise<void>
  deleteByTags(this: Cache<T>, tags: Iterable<string>, ...extra: unknown[]): Promise<void> {
    warnOfSecondTag(tags, extra, 'deleteByTag')
    return this.deleteByTag(tags)
  }

  items(this: Cache<T>): AsyncIterableIterator<[key: string, value: T]> {
    return this.entries()
  }

  fetch(this: Cache<T>, key: string, options?: GetOrSetOptions): Promise<T> {
    return this.getOrSet(key, options)
  }

  fetchMany(this: Cache<T>, keys: Iterable<string>, options?: GetOrSetOptions): Promise<Map<string, T>> {
    return this.getOrSetMany(keys, options)
  }
}

export class CacheAliases<T> extends RenamedCalls<T> implements DeprecatedCalls<T> {
  /** Describes a key using `getEntry`, so a stale entry is reported as absent. */
  async inspect(this: Cache<T>, key: string): Promise<Inspection> {
    const entry = await this.getEntry(key)
    return { key, state: entry ? 'live' : 'absent', ttl: entry?.ttl, tags: entry?.tags ?? [], weight: undefined }
  }
}
