import { createCache } from '@mtaio/distributed'

/** Creates the cache: on Redis or SQLite if there's a URL, or in memory. */
export function openCache(url?: string) {
  return createCache(url, {
    namespace: 'mtaio-tracker',
    defaultTtl: '10m',
    // Removing a result also removes the results that were built from it, such as the lists that contain an issue.
    inheritTags: true,
    // Without a timeout, one hung query would block every caller of its key.
    loading: { timeout: '10s' },
    // Clients can request any ID, and missing issues are cached too. On Redis, set `maxmemory` instead.
    maxBytes: url ? undefined : '64mb',
    // A cache outage must not fail a write that has committed. The cache retries the invalidation when it recovers.
    resolveQueuedInvalidations: true,
  })
}
