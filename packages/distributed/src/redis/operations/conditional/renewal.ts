/** Changes an entry's lifetime. With replicas, it changes all of them concurrently. */

import { compareVersions, replicatedRenewalOf, successorOf } from '../../format/version.js'
import type { OperationContext } from '../../per-server/operation-context.js'
import type { RenewRequest } from '../../servers/requests.js'
import { readAllReplicas } from '../reads/all-replicas.js'
import type { ServerSet } from '../server-set.js'
import { writeRecord } from '../writes/write-record.js'

export async function renew(
  servers: ServerSet,
  { space, name, found, expiresAt, make }: RenewRequest,
  call: OperationContext,
): Promise<boolean> {
  const version =
    servers.deps.quorums.replicationFactor > 1
      ? replicatedRenewalOf(found.version, found.entry!.expiresAt, expiresAt)
      : successorOf(found.version, servers.deps.random(), 'renewal')
  const request = { kind: 'change', space, name, version, make, isRenewal: true } as const
  const { kind, isPartial } = await writeRecord(servers, request, call)
  if (kind !== 'stored' || !isPartial) return kind === 'stored'
  // Only the new header was sent, and some replica lacks the record that it belongs to. Trigger read repair to copy the
  // whole record there.
  return compareVersions((await readAllReplicas(servers, space, name, call)).version, version) === 0
}
