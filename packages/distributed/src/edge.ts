/**
 * `@mtaio/distributed` under the export condition `edge-light`: the edge runtime of Next.js, which has no sockets.
 *
 * Next.js bundles the files of its cache handlers into middleware and edge routes, and with them the module that creates
 * the cache. It loads them there, and then uses the handlers of the Node.js server. So here a cache can be created and
 * configured, and every call that needs a server fails.
 */
import { CacheConfigError } from '@mtaio/exceptions'

export * from '@mtaio/exceptions'
export { MAX_STALENESS } from './store/cache-store.js'
export { markRefused } from './store/outcome.js'

function unavailable(): CacheConfigError {
  const text =
    "a DistributedCache needs sockets, which the edge runtime lacks: use it in the Node.js runtime (proxy.js, or runtime = 'nodejs')"
  return new CacheConfigError(text, { code: 'EDGE_RUNTIME' })
}

/** The methods that work without a server. */
class OfflineCache {
  namespace(): this {
    return this
  }

  with(): this {
    return this
  }

  on(): () => void {
    return () => {}
  }

  async start(): Promise<void> {}

  async stop(): Promise<void> {}

  async close(): Promise<void> {}
}

const CALLS = [
  ...['get', 'getOrThrow', 'getEntry', 'peek', 'has', 'ttl', 'getMany', 'getOrSet', 'getOrSetMany', 'transaction'],
  ...['set', 'add', 'increment', 'touch', 'take', 'expire', 'delete', 'setMany', 'deleteMany'],
  ...['clear', 'deleteByTag', 'expireByTag', 'deleteByPrefix'],
  ...['deleteByTags', 'fetch', 'fetchMany', 'inspect'],
]
const SYNCHRONOUS_CALLS = ['entries', 'items', 'keys', 'values', 'getStats', 'resetStats']

export class DistributedCache extends OfflineCache {
  constructor() {
    super()
    const fail = (): never => {
      throw unavailable()
    }
    for (const name of CALLS) Object.assign(this, { [name]: async () => fail() })
    for (const name of SYNCHRONOUS_CALLS) Object.assign(this, { [name]: fail })
  }
}

export class CacheClient extends DistributedCache {
  async connect(): Promise<void> {
    throw unavailable()
  }

  async disconnect(): Promise<void> {}
}

export async function migrate(): Promise<never> {
  throw unavailable()
}

export async function explain(): Promise<never> {
  throw unavailable()
}

/** Of `@mtaio/distributed/sqlite`. */
export class SqliteCache extends DistributedCache {}

export class StoreCache extends DistributedCache {}

/** Also for memory: the cache of an edge bundle would not be the one of the server. */
export function createCache(): DistributedCache {
  return new DistributedCache()
}

export class CacheNode {
  async start(): Promise<void> {
    throw unavailable()
  }

  async stop(): Promise<void> {}
}
