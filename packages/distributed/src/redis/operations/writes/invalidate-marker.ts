/** Records an invalidation in a tag's or namespace's *marker* on all servers, and queues it for those that miss it. */
import type { KeySpace } from '../../format/keys.js'
import { instantOf, type Version } from '../../format/version.js'
import type { OperationContext } from '../../per-server/operation-context.js'
import type { Server } from '../../per-server/server.js'
import type { Write } from '../../per-server/write.js'
import type { ServerSet } from '../server-set.js'
import { writeRecord } from './write-record.js'
import type { WriteRequest } from './write-request.js'

export interface MarkerTarget {
  /** Deduplicates queued invalidations: if two have the same ID, only the newer one is kept. */
  readonly id: string
  readonly marker: string
  write(version: Version): Write
}

/** Sends an invalidation to all servers. Resolves to `true` if it affected records that never expire. */
export function invalidateMarker(
  servers: ServerSet,
  space: KeySpace,
  { id, marker, write }: MarkerTarget,
  version: Version,
  call: OperationContext,
): Promise<boolean> {
  const queue = (server: Server, missed: Version): void => {
    server.retryQueue.add({ id, marker, version: missed, send: () => server.store(() => write(missed)) })
  }

  const request: WriteRequest = {
    kind: 'invalidation',
    isForAllServers: true,
    space,
    name: '',
    version,
    make: write,
    queue,
  }
  return writeRecord(servers, request, call).then((result) => {
    // A `clear` isn't repeated, because it may cover originals in nested namespaces.
    if (!call.isOriginal && !space.markers.includes(marker)) {
      for (const { recentRemovals } of servers.all) recentRemovals.add({ id, marker, version: result.version, write })
    }
    servers.known.learn(marker, instantOf(result.version))
    return result.isImmortal
  })
}
