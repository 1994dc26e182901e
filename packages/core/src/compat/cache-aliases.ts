/** The earlier names of the calls of every cache, written over `Cache<T>`. A cache gets them by extending this class. */
import type { Cache, DeprecatedCalls, GetOrSetOptions, Inspection } from '../cache.js'

/** For a cache that has an `inspect` of its own. */
export class RenamedCalls<T> {
  deleteByTags(this: Cache<T>, tags: Iterable<string>): Promise<void> {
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
  /** Knows live entries only. */
  async inspect(this: Cache<T>, key: string): Promise<Inspection> {
    const entry = await this.getEntry(key)
    return { key, state: entry ? 'live' : 'absent', ttl: entry?.ttl, tags: entry?.tags ?? [], weight: undefined }
  }
}
