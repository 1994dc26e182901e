/** Routes a cache's operations through its synchronous API, so that the same cases test both APIs. */
import type { Cache } from '../src/api/cache.js'
import type { SyncCache } from '../src/api/sync-cache.js'
import type { LocalCache } from '../src/local/ttl-cache.js'

/** Methods that `sync` lacks, such as `close`, go to the cache itself. Synchronous errors become rejections. */
export function throughSync(cache: Cache, sync: SyncCache): Cache {
  const own: Record<PropertyKey, unknown> = {
    namespace: (name: string, options: never) => {
      const handle = cache.namespace(name, options) as LocalCache<unknown>
      return throughSync(handle, handle.sync)
    },
    on: cache.on.bind(cache),
    getStats: () => sync.getStats(),
    resetStats: () => sync.resetStats(),
    transaction: cache.transaction.bind(cache),
    [Symbol.asyncIterator]: () => iterate(() => sync),
  }
  for (const name of ['entries', 'keys', 'values'] as const) {
    own[name] = (options?: object) => iterate(() => sync[name](options))
  }
  return new Proxy(cache, {
    get: (target, name) => {
      if (Object.hasOwn(own, name)) return own[name]
      const from = name in sync ? sync : target
      const call = Reflect.get(from, name, from)
      if (typeof call !== 'function') return call
      return from === target ? call.bind(target) : async (...args: unknown[]) => call.apply(sync, args)
    },
  })
}

async function* iterate(open: () => Iterable<unknown>): AsyncIterableIterator<unknown> {
  yield* open()
}
