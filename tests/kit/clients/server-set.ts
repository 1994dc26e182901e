import type { RedisServers } from '../../../packages/distributed/src/redis/cache/redis-servers.js'
import type { ServerSet } from '../../../packages/distributed/src/redis/operations/server-set.js'
import type { RedisStore } from '../../../packages/distributed/src/redis/store/redis-store.js'
import { stateOf } from '../../../packages/distributed/src/shared-cache/interop/internals.js'

/** Returns what a `DistributedCache` knows about its servers, for a test that must look below its store. */
export function serverSetOf(cache: unknown): ServerSet {
  const { servers } = stateOf(cache, 'serverSetOf').entries.client.dependencies.store as RedisStore
  return servers as RedisServers
}
