/** Copies a key's newest record to the replicas that lack it, for callers that must know whether that worked. */
import type { CacheError } from '@mtaio/exceptions'
import type { KeySpace } from '../../format/keys.js'
import { askingAll } from '../../operations/reads/all-replicas.js'
import { readRecord } from '../../operations/reads/read-record.js'
import type { ServerSet } from '../../operations/server-set.js'
import type { OperationContext } from '../../per-server/operation-context.js'
import type { RedisLookup, ServerResponse } from '../../per-server/redis-lookup.js'
import type { Server } from '../../per-server/server.js'
import { repairReplicas } from '../reads/read-repair.js'

/** Without a limit, a constantly renewed key would hold up a resync. */
const MAX_COPY_ATTEMPTS = 3

/**
 * Like `readAllReplicas`, but waits until the value has been copied. Resolves with an error if a replica may still lack
 * it.
 *
 * @param known - The result of a read that just queried all replicas, to avoid reading again.
 */
export async function repairAllReplicas(
  servers: ServerSet,
  space: KeySpace,
  name: string,
  call: OperationContext,
  known?: RedisLookup,
  attempt = 1,
): Promise<CacheError | undefined> {
  const request = { space, name, key: space.keyOf(name), skipsRepair: true }
  const found = known ?? (await readRecord(servers, request, askingAll(call)))
  const { owners } = servers.routing.routeOf(name)
  const responses = found.responses as readonly ServerResponse<Server>[]
  // Keep a possibly stale value, because it may be the only copy of an unchanged entry. If it did change, the client
  // that delivers the missed writes removes it, or else anti-entropy repair does.
  const copies = found.isPossiblyStale ? [] : repairReplicas(servers, request, found, responses, owners)
  const results = await Promise.all(copies)
  // A renewal keeps a record's stamps, so a restarted replica whose record was just renewed still needs the copy.
  if (results.includes('renewed') && attempt < MAX_COPY_ATTEMPTS)
    return repairAllReplicas(servers, space, name, servers.backgroundCall(), undefined, attempt + 1)
  const error = results.find((result) => result instanceof Error)
  const silent = owners.find((owner) => found.responseFrom(owner) === undefined)
  return error ?? silent?.catchingUp('did not respond while replicas were being compared')
}
