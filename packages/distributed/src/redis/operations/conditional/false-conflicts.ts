/** A conditional write is repeated after two kinds of conflict that haven't changed the key's value. */

import { compareVersions, type Version } from '../../format/version.js'
import type { RedisLookup } from '../../per-server/redis-lookup.js'
import type { ServerSet } from '../server-set.js'

/**
 * How many times a conditional write is retried when its only conflict is a TTL renewal. Without a limit, a constantly
 * renewed key would keep the call busy until it times out.
 */
export const MAX_RENEWALS_PASSED = 5

/**
 * Whether a read of all replicas shows that the entry with this version hasn't gone after all. A standalone replica may
 * just never have received it, so the write can be repeated without `Flag.NEEDS_RECORD`.
 */
export function isStillLive(servers: ServerSet, later: RedisLookup, version: Version): boolean {
  return servers.all.length > 1 && later.isLive && compareVersions(later.version, version) === 0
}
