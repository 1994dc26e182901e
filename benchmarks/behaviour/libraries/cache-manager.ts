import KeyvRedis from '@keyv/redis'
import { type Cache, createCache } from 'cache-manager'
import { Keyv } from 'keyv'
import type { Library, Subject } from '../library.js'

export const libraries: Library[] = [
  {
    name: 'cache-manager',
    packages: ['cache-manager', 'keyv'],
    unit: 'ms',
    ttl: 'set',
    note: 'over Keyv over its Map, which is its default',
    open: ({ ttl }) => subjectOf(createCache(ttl === undefined ? {} : { ttl })),
    onRedis: (url) => subjectOf(createCache({ stores: [new Keyv(new KeyvRedis(url.href))] })),
    listening(listener) {
      const cache = createCache()
      cache.on('set', listener)
      return subjectOf(cache)
    },
  },
]

function subjectOf(cache: Cache): Subject {
  return {
    get: (key) => cache.get(key),
    set: (key, value, ttl) => cache.set(key, value, ttl),
    delete: (key) => cache.del(key),
    clear: () => cache.clear(),
    getOrSet: (key, load) => cache.wrap(key, async () => load()),
  }
}
