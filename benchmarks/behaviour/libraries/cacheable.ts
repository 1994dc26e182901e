import KeyvRedis, { createKeyvNonBlocking } from '@keyv/redis'
import { Cacheable } from 'cacheable'
import type { Library, Memoized, Subject } from '../library.js'
import { withLoaderTimeout } from './loader-timeout.js'

export const libraries: Library[] = [
  {
    name: 'cacheable',
    packages: ['cacheable', 'keyv'],
    unit: 'ms',
    ttl: 'set',
    open: ({ ttl }) => subjectOf(new Cacheable(ttl === undefined ? {} : { ttl })),
    memoize: (fn) => new Cacheable().wrap(async (...args: unknown[]) => fn(...args), {}) as Memoized,
    memoizeBoth(one, other) {
      const cache = new Cacheable()
      return [
        cache.wrap(async (...args: unknown[]) => one(...args), {}) as Memoized,
        cache.wrap(async (...args: unknown[]) => other(...args), {}) as Memoized,
      ]
    },
    tagged(tag, load) {
      const cache = new Cacheable({ tags: true })
      return { read: () => cache.getOrSet('k', load, { tags: [tag] }), invalidate: () => cache.tags.invalidateTag(tag) }
    },
    onRedis: (url) => subjectOf(new Cacheable({ secondary: new KeyvRedis(url.href) })),
    withoutOfflineQueue: (url) => subjectOf(new Cacheable({ secondary: createKeyvNonBlocking(url.href) })),
    withTimeout: (ms) => withLoaderTimeout(subjectOf(new Cacheable()), ms),
    listening(listener) {
      const cache = new Cacheable()
      cache.onHook('AFTER_SET', listener)
      return subjectOf(cache)
    },
  },
]

function subjectOf(cache: Cacheable): Subject {
  return {
    get: (key) => cache.get(key),
    set: (key, value, ttl) => cache.set(key, value, ttl),
    delete: (key) => cache.delete(key),
    clear: () => cache.clear(),
    has: (key) => cache.has(key),
    getOrSet: (key, load) => cache.getOrSet(key, async () => load()),
  }
}
