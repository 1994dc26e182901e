/** Stores a loaded value unless its key has changed, and cleans up if only some replicas reject it. */

import type { FillResult } from '../../../store/cache-store.js'
import { loadedVersionOf, timeOf, type Version } from '../../format/version.js'
import type { OperationContext } from '../../per-server/operation-context.js'
import type { Write } from '../../per-server/write.js'
import { versionToExceed } from '../../replication/reads/staleness.js'
import type { FillRequest, VersionedWrite } from '../../servers/requests.js'
import { readAllReplicas, startReadRepair } from '../reads/all-replicas.js'
import type { ServerSet } from '../server-set.js'
import { writeRecord } from '../writes/write-record.js'
import { MAX_RENEWALS_PASSED } from './false-conflicts.js'

export async function fill(servers: ServerSet, request: FillRequest, call: OperationContext): Promise<FillResult> {
  const { space, name, found, seen } = request
  // Only one of several servers can have missed a write.
  const floor = servers.all.length === 1 ? seen : versionToExceed(servers, found, seen)
  for (let expected = found.version, renewals = 0; ; renewals++) {
    const expectedNow = expected
    const make = (version: Version): Write => request.make(version, expectedNow)
    const version = loadedVersionOf(expected, floor, servers.deps.random())
    const { kind, version: sent } = await writeRecord(
      servers,
      { kind: 'fill', space, name, version, make, isNew: !found.isLive },
      call,
    )
    if (kind !== 'changed') return kind

    // The write hit a conflict, but some replicas may have accepted it. `writeRecord` has batched removals for those,
    // so send them before the key is read again.
    for (const server of servers.all) server.flushWrites()
    // A read may still find this value before its rollback. If it's future-dated, read repair would spread it.
    const skipsRepair = timeOf(sent) > found.at
    if (found.entry === undefined || renewals === MAX_RENEWALS_PASSED) {
      // The conflict may come from a replica with a newer record than the one that was read, so start a read repair.
      if (servers.deps.quorums.replicationFactor > 1 && !skipsRepair) startReadRepair(servers, space, name)
      return kind
    }
    const later = await readAllReplicas(servers, space, name, call, skipsRepair)
    if (!later.isRenewalOf(found)) return kind
    expected = later.version
  }
}

export async function fillInOrder(
  servers: ServerSet,
  request: VersionedWrite,
  call: OperationContext,
): Promise<FillResult> {
  const { kind } = await writeRecord(servers, { kind: 'fill', ...request, isOrdered: true }, call)
  // Some replicas may have accepted a rejected write. Send their rollbacks before the key is read again.
  if (kind !== 'stored') for (const server of servers.all) server.flushWrites()
  return kind
}
