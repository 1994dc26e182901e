import { BentoCache, bentostore } from 'bentocache'
import { memoryDriver } from 'bentocache/drivers/memory'
import { redisDriver } from 'bentocache/drivers/redis'
import type { Library, Subject } from '../library.js'

export const libraries: Library[] = [
  {
    name: 'bentocache',
    packages: ['bentocache'],
    unit: 'ms',
    ttl: 'set',
    note: 'memory layer; for outages, a Redis layer below it',
    open({ max, ttl }) {
      const memory = bentostore().useL1Layer(memoryDriver(max === undefined ? {} : { maxItems: max }))
      return subjectOf(
        new BentoCache({ default: 'memory', stores: { memory }, ...(ttl !== undefined && { ttl }) }) as never,
      )
    },
    tagged(tag, factory) {
      const cache = new BentoCache({ default: 'memory', stores: { memory: bentostore().useL1Layer(memoryDriver()) } })
      const tags = [tag]
      return { read: () => cache.getOrSet({ key: 'k', factory, tags }), invalidate: () => cache.deleteByTag({ tags }) }
    },
    onRedis: (url) => onRedis(url),
    withoutOfflineQueue: (url) => onRedis(url, { enableOfflineQueue: false }),
    withTimeout(ms) {
      // `lockTimeout` is left unset, because it rejects waiting callers that the next load would have served.
      const memory = bentostore().useL1Layer(memoryDriver())
      return subjectOf(new BentoCache({ default: 'memory', stores: { memory }, hardTimeout: ms }) as never)
    },
    listening(listener) {
      const memory = bentostore().useL1Layer(memoryDriver())
      const cache = new BentoCache({ default: 'memory', stores: { memory } })
      cache.on('cache:written', listener)
      return subjectOf(cache as never)
    },
  },
]

function onRedis({ hostname, port }: URL, options?: { enableOfflineQueue: boolean }): Subject {
  // Only with a memory layer does BentoCache suppress the errors of the second layer by default.
  const store = bentostore()
    .useL1Layer(memoryDriver())
    .useL2Layer(redisDriver({ connection: { host: hostname, port: Number(port), ...options } }))
  return subjectOf(new BentoCache({ default: 'store', stores: { store } }) as never)
}

type Calls = Pick<
  BentoCache<Record<string, ReturnType<typeof bentostore>>>,
  'get' | 'set' | 'delete' | 'clear' | 'has' | 'getOrSet'
>

function subjectOf(cache: Calls): Subject {
  return {
    get: (key) => cache.get({ key }),
    set: (key, value, ttl) => cache.set(ttl === undefined ? { key, value } : { key, value, ttl }),
    delete: (key) => cache.delete({ key }),
    clear: () => cache.clear(),
    has: (key) => cache.has({ key }),
    getOrSet: (key, load) => cache.getOrSet({ key, factory: async () => load() }),
  }
}
