/** Copies the records that one replica has accepted to the key's other replicas. */

import { CacheTransactionError } from '@mtaio/exceptions'
import { VERSION_AT } from '../../format/envelope.js'
import type { KeySpace } from '../../format/keys.js'
import { Flag } from '../../format/script-arguments.js'
import { copyVersion } from '../../format/version.js'
import type { ServerSet } from '../../operations/server-set.js'
import { writeRecord } from '../../operations/writes/write-record.js'
import type { WriteResult } from '../../operations/writes/write-request.js'
import type { OperationContext } from '../../per-server/operation-context.js'
import { majorityOf } from '../../per-server/quorums.js'
import type { Write } from '../../per-server/write.js'
import type { NamedWrite } from '../../servers/requests.js'

/**
 * Replicates a conditional write that one replica has already accepted. That replica has decided the outcome, so the
 * conditions (`expected` and `fence`) are removed for the others.
 */
export async function replicateFromCoordinator(
  servers: ServerSet,
  space: KeySpace,
  name: string,
  write: Write,
  call: OperationContext,
): Promise<WriteResult | undefined> {
  if (servers.all.length === 1) return undefined
  const version = copyVersion(write.envelope, VERSION_AT)
  const copy = { ...write, expected: undefined, fence: undefined, flags: Flag.REPLACES_ANYWAY, isCopy: true }
  return writeRecord(servers, { kind: 'copy', space, name, version, make: () => copy }, call)
}

/**
 * Like `replicateFromCoordinator`, for the writes of a commit or a call that holds the commit lock. A majority must
 * store them, so that the lock's next holder is sure to see them.
 *
 * @throws CacheTransactionError with the code `'UNKNOWN_OUTCOME'` if too few replicas do
 */
export async function replicateToMajority(
  servers: ServerSet,
  space: KeySpace,
  writes: readonly NamedWrite[],
  call: OperationContext,
): Promise<void> {
  const { quorums } = call
  const majority = majorityOf(quorums.replicationFactor)
  const most = { ...call, quorums: { ...quorums, write: Math.max(quorums.write, majority) } }
  // A sloppy quorum settles for one replica. That's only enough if every commit runs on the first.
  const fewest = majority < quorums.replicationFactor ? majority : 1
  let cause: unknown
  try {
    const results = await Promise.all(
      writes.map((each) => replicateFromCoordinator(servers, space, each.name, each, most)),
    )
    if (results.every((result) => result === undefined || result.copies >= fewest)) return
  } catch (error) {
    cause = error
  }
  const text =
    'the change was applied, but too few replicas could be reached to copy it: read the keys before you repeat it'
  throw new CacheTransactionError(text, { code: 'UNKNOWN_OUTCOME', cause })
}
