/** Compares `DistributedCache` with `TTLCache`. Switching between them should change only the constructor. */
import { type Cache, type GetOrSetOptions, TTLCache } from '@mtaio/core'
import { afterAll, beforeAll, it } from 'vitest'
import { expectAlike, TAGS } from '../../../packages/core/test-support/cache-calls.js'
import { CacheNode } from '../../../packages/distributed/src/embedded/index.js'
import { DistributedCache } from '../../../packages/distributed/src/redis/cache/distributed-cache.js'

const node = new CacheNode({ port: 0 })
beforeAll(() => node.start())
afterAll(() => node.stop())

/**
 * `getOrSetMany` rejects as soon as one key fails. This wrapper waits until the other keys are stored, to match a local
 * cache.
 */
function settling(cache: Cache): Cache {
  const [getOrSetMany, namespace] = [cache.getOrSetMany.bind(cache), cache.namespace.bind(cache)]
  return Object.assign(cache, {
    namespace: (name: string) => settling(namespace(name)),
    getOrSetMany: (keys: string[], ...rest: [never, never]) =>
      getOrSetMany(keys, ...rest).catch(async (error) => {
        for (const key of keys) await cache.has(key)
        throw error
      }),
  })
}

/** Avoids two harmless differences between the caches. */
function comparable(cache: Cache): Cache {
  const [expire, getOrSet] = [cache.expire.bind(cache), cache.getOrSet.bind(cache)]
  const namespace = cache.namespace.bind(cache)
  return Object.assign(cache, {
    namespace: (name: string) => comparable(namespace(name)),
    // `expire` adds the remaining TTL to the stale window, which a distributed cache rounds up to whole minutes.
    async expire(key: string) {
      const ttl = await cache.ttl(key)
      if (ttl !== undefined) await cache.touch(key, Math.ceil(ttl / 60) * 60)
      return expire(key)
    },
    // A cached error inherits the tags of its key's old entry, and only a distributed cache keeps invalidated entries.
    // If the error has every tag anyway, the same invalidations remove it from both caches.
    getOrSet: (key: string, load: never, options: GetOrSetOptions) =>
      getOrSet(key, load, options.errorTtl === undefined ? options : { ...options, tags: TAGS }),
  })
}

it.each([false, true])('returns the same results as a TTLCache for random operations (near cache: %s)', (nearCache) => {
  let namespaces = 0
  return expectAlike(
    ([clock, local]) => {
      const namespace = `${nearCache}${namespaces++}`
      const distributed = new DistributedCache({ nodes: [node.address], clock, nearCache, namespace })
      return [comparable(settling(distributed)), comparable(new TTLCache({ clock: local }))]
    },
    // A distributed cache doesn't know how many entries a tag invalidation deletes.
    ['hits', 'misses', 'sets', 'loads', 'staleHits'],
    300,
  )
})
