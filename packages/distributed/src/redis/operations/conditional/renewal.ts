/** Changes an entry's lifetime on all of its replicas concurrently. */

import { compareVersions, replicatedRenewalOf, successorOf } from '../../format/version.js'
import type { OperationContext } from '../../per-server/operation-context.js'
import type { RenewRequest } from '../../servers/requests.js'
import { readAllReplicas } from '../reads/all-replicas.js'
import type { ReplicaSet } from '../replica-set.js'
import { replicate } from '../writes/replicate.js'

export async function renew(
  replicas: ReplicaSet,
  { space, name, found, expiresAt, make }: RenewRequest,
  call: OperationContext,
): Promise<boolean> {
  const version =
    replicas.deps.quorums.replicationFactor > 1
      ? replicatedRenewalOf(found.version, found.entry!.expiresAt, expiresAt)
      : successorOf(found.version, replicas.deps.random(), 'renewal')
  const request = { kind: 'change', space, name, version, make, isRenewal: true } as const
  const { kind, isPartial } = await replicate(replicas, request, call)
  if (kind !== 'stored' || !isPartial) return kind === 'stored'
  // Only the new header was sent, and some replica lacks the record that it belongs to. Trigger read repair to copy the
  // whole record there.
  return compareVersions((await readAllReplicas(replicas, space, name, call)).version, version) === 0
}
