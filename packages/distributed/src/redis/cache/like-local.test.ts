/** `DistributedCache` against `TTLCache`: moving from one to the other changes the constructor and nothing else. */
import { type Cache, TTLCache } from '@mtaio/core'
import { afterAll, beforeAll, it } from 'vitest'
import { expectAlike } from '../../../../core/test-support/cache-calls.js'
import { CacheNode } from '../../embedded/index.js'
import { DistributedCache } from './distributed-cache.js'

const node = new CacheNode({ port: 0 })
beforeAll(() => node.start())
afterAll(() => node.stop())

/** `getOrSetMany` rejects with its first key that fails. Here it waits until the others are stored, as a local cache has them then. */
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

it.each([false, true])('answers whatever a TTLCache does, to any calls; near cache: %s', (nearCache) => {
  let namespaces = 0
  return expectAlike(
    ([clock, local]) => [
      settling(
        new DistributedCache({ nodes: [node.address], clock, nearCache, namespace: `${nearCache}${namespaces++}` }),
      ),
      new TTLCache({ clock: local }),
    ],
    // A cluster does not know how many entries a tag deletes.
    ['hits', 'misses', 'sets', 'loads', 'staleHits'],
    1_000,
  )
})
