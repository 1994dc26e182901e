import { createRequire } from 'node:module'
import { Cacheable } from 'cacheable'
import type { Keyv, KeyvStorageAdapter } from 'keyv-6'
import type { Library, Memoized, Subject } from '../library.js'
import { withLoaderTimeout } from './loader-timeout.js'

interface RedisAdapter {
  default: new (url: string) => KeyvStorageAdapter
  createKeyvNonBlocking(url: string): Keyv
}

/** The path is relative to `dist/behaviour/libraries`. */
const requirePeer = createRequire(new URL('../../../behaviour/peers/package.json', import.meta.url))
const { default: KeyvRedis, createKeyvNonBlocking }: RedisAdapter = requirePeer('@keyv/redis')

export const libraries: Library[] = [
  {
    name: 'cacheable',
    packages: ['cacheable', 'keyv-6'],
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
