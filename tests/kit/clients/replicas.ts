import type { ReplicatedServers } from '../../../packages/distributed/src/redis/cache/replicated-servers.js'
import type { ReplicaSet } from '../../../packages/distributed/src/redis/operations/replica-set.js'
import type { RedisStore } from '../../../packages/distributed/src/redis/store/redis-store.js'
import { stateOf } from '../../../packages/distributed/src/shared-cache/interop/internals.js'

/** Returns what a `DistributedCache` knows about its servers, for a test that must look below its store. */
export function replicasOf(cache: unknown): ReplicaSet {
  const { servers } = stateOf(cache, 'replicasOf').entries.client.dependencies.store as RedisStore
  return servers as ReplicatedServers
}
