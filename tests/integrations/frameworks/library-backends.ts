/** Helpers for comparing a memoized library call with the uncached call, on each kind of backend. */
import { type Cache, TTLCache } from '@mtaio/core'
import type { CreateCacheOptions } from '@mtaio/distributed'
import { BACKENDS as ALL_BACKENDS, startBackend } from '#kit/clients/every-backend.js'

/** Sharding doesn't affect how arguments or results are handled, so one Redis server is enough. */
export const BACKENDS = ALL_BACKENDS.filter((backend) => backend !== 'two Redis servers')

/** Opens an empty cache, and collects the messages of its `'error'` events. */
export async function openBackend(
  backend: string,
  options: CreateCacheOptions = {},
): Promise<{ cache: Cache; errors: string[] }> {
  const cache: Cache = backend === 'a TTLCache' ? new TTLCache() : (await startBackend(backend, options))()
  const errors: string[] = []
  cache.on('error', (error) => void errors.push((error as Error).message))
  return { cache, errors }
}

/** Returns four results: a miss, two calls that are concurrent with it, and a later call that can hit. */
export async function missJoinAndHit<R>(call: () => Promise<R>): Promise<R[]> {
  const concurrent = await Promise.all([call(), call(), call()])
  return [...concurrent, await call()]
}
