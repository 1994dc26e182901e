/** Reads that ask all of a key's replicas, to compare or repair them. With one server, they're plain reads. */
import type { KeySpace } from '../../format/keys.js'
import type { OperationContext } from '../../per-server/operation-context.js'
import type { RedisLookup } from '../../per-server/redis-lookup.js'
import type { ServerSet } from '../server-set.js'
import { readRecord } from './read-record.js'

/** Reads a key from all its replicas, which triggers read repair on any that are behind. */
export function readAllReplicas(
  servers: ServerSet,
  space: KeySpace,
  name: string,
  call: OperationContext,
  skipsRepair = false,
): Promise<RedisLookup> {
  return readRecord(servers, { space, name, key: space.keyOf(name), skipsRepair }, askingAll(call))
}

export function startReadRepair(servers: ServerSet, space: KeySpace, name: string): void {
  readAllReplicas(servers, space, name, servers.backgroundCall()).catch(() => undefined)
}

/** Returns a context whose reads ask all of a key's replicas, but don't fail if some are down. */
export function askingAll(call: OperationContext): OperationContext {
  return { ...call, quorums: { ...call.quorums, read: call.quorums.replicationFactor, isStrict: false } }
}
