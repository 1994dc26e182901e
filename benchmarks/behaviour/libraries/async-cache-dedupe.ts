import {
  createCache,
  type StorageInputMemory,
  type StorageInputRedis,
  type StorageRedisOptions,
} from 'async-cache-dedupe'
import { Redis } from 'ioredis'
import type { Library, Subject } from '../library.js'
import { withLoaderTimeout } from './loader-timeout.js'

/** The library defines its function once, so each call's loader travels in the argument. */
interface Lookup {
  readonly key: string
  load(): unknown
}

/** With its default TTL of 0, the library only coalesces calls and stores nothing. */
const TTL_SECONDS = 3600

export const libraries: Library[] = [
  {
    name: 'async-cache-dedupe',
    packages: ['async-cache-dedupe'],
    unit: 's',
    ttl: 'set',
    note: 'with a TTL, and with `invalidation` for tags',
    open: ({ max, ttl }) => subjectOn({ type: 'memory', options: max === undefined ? {} : { size: max } }, ttl),
    memoize(fn) {
      // A defined function takes only one argument.
      const { find } = createCache({ ttl: TTL_SECONDS }).define('find', async (args: unknown[]) => fn(...args))
      return (...args) => find(args)
    },
    tagged(tag, load) {
      const cache = createCache({ ttl: TTL_SECONDS, storage: { type: 'memory', options: { invalidation: true } } })
      const { find } = cache.define('find', { references: () => [tag] }, (_key: string) => load())
      return { read: () => find('k'), invalidate: () => cache.invalidateAll([tag]) }
    },
    onRedis: (url) => onRedis(url, true),
    withoutOfflineQueue: (url) => onRedis(url, false),
    withTimeout: (ms) => withLoaderTimeout(subjectOn({ type: 'memory' }), ms),
  },
]

function onRedis(url: URL, enableOfflineQueue: boolean): Subject {
  const client = new Redis(url.href, { enableOfflineQueue }).on('error', () => {})
  // async-cache-dedupe's types refer to the workspace's other version of ioredis.
  return subjectOn({ type: 'redis', options: { client: client as unknown as StorageRedisOptions['client'] } })
}

function subjectOn(storage: StorageInputMemory | StorageInputRedis, defaultTtl: number = TTL_SECONDS): Subject {
  const serialize = ({ key }: Lookup): string => key
  const cache = createCache({ ttl: defaultTtl, storage }).define('find', { serialize }, async ({ load }: Lookup) =>
    load(),
  )
  // Unlike the defined function, `get`, `set`, and `exists` don't add its name to the key.
  const stored = (key: string): string => `find~${key}`
  return {
    get: (key) => cache.get('find', stored(key)),
    set: (key, value, ttl = defaultTtl) => cache.set('find', stored(key), value, ttl),
    delete: (key) => cache.clear('find', { key }),
    clear: () => cache.clear(),
    has: (key) => cache.exists('find', stored(key)),
    getOrSet: (key, load) => cache.find({ key, load }),
  }
}
