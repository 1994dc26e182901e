import KeyvRedis from '@keyv/redis'
import { Keyv } from 'keyv'
import type { Library, Subject } from '../library.js'

export const libraries: Library[] = [
  {
    name: 'keyv',
    packages: ['keyv'],
    unit: 'ms',
    ttl: 'set',
    open: ({ ttl }) => subjectOf(new Keyv(ttl === undefined ? {} : { ttl })),
    onRedis(url) {
      const cache = new Keyv(new KeyvRedis(url.href))
      // Keyv's docs require a listener, because a dropped connection would otherwise crash the process.
      cache.on('error', () => {})
      return subjectOf(cache)
    },
  },
]

function subjectOf(cache: Keyv): Subject {
  return {
    get: (key) => cache.get(key),
    set: (key, value, ttl) => cache.set(key, value, ttl),
    delete: (key) => cache.delete(key),
    clear: () => cache.clear(),
    has: (key) => cache.has(key),
    async *keys() {
      for await (const [key] of cache.iterator()) yield key
    },
  }
}
