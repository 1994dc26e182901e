/** Creates the cache. It's in memory by default, or on Redis or SQLite if CACHE_URL is set. */
import { createCache } from '@mtaio/distributed'
import { Decimal } from 'decimal.js'
import { Product, Seller } from './entities.js'

export const cache = createCache(process.env.CACHE_URL, {
  namespace: 'mtaio-shop',
  defaultTtl: '10m',
  // Without a timeout, one hung query would block its key for good.
  loading: { timeout: '10s' },
  // Visitors can request any ID, and missing products are cached too. On Redis, set `maxmemory` instead.
  // A SQLite file keeps its default limit, because a lower one would also evict other caches' entries.
  maxBytes: process.env.CACHE_URL ? undefined : '64mb',
  // A page that is made of cached parts gets their tags.
  inheritTags: true,
  // A cache outage must not fail a write that has committed. The cache retries the invalidation when it recovers.
  resolveQueuedInvalidations: true,
  // Outside of this process values are bytes. These come back as instances, with their methods and `toJSON`.
  classes: {
    Product,
    Seller,
    Decimal: { class: Decimal, encode: (decimal) => decimal.valueOf(), decode: (text) => new Decimal(text) },
  },
})

// A value that cannot be stored is still returned, so only this shows it.
cache.on('error', (error) => console.error(error))
