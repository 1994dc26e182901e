/**
 * Gives `take` one winner even if clients choose different coordinators, which they do while only some of them can use a
 * key's first replica.
 *
 * A client that takes an entry on any other replica stores a *receipt* there in the same script: a short-lived key that
 * names the entry's version. A client that takes it on an earlier replica looks for that receipt after copying its
 * tombstone. If the copy arrives first, the rival's write fails as usual. Otherwise, the receipt shows that the rival won.
 * The rival's tombstone alone wouldn't, because a `delete` or a `take` that lost also leaves one.
 *
 * This doesn't suit `add`. An absent key has no version to tell one race from the next, and the loser's value would have
 * to be undone.
 */

import { MIN_TTL } from '../../format/envelope.js'
import type { KeySpace } from '../../format/keys.js'
import { Opcode } from '../../format/script-arguments.js'
import { compareVersions, NO_VERSION, type Version } from '../../format/version.js'
import type { Write } from '../../per-server/format.js'
import type { Replica, WriteHandler } from '../../per-server/replica.js'
import { buildTombstoneWrite } from '../../replicas/removal.js'
import type { ReplicaSet } from '../../replicas/replica-set.js'

export class TakeReceipt {
  /** Whether a copy has found that another client took the same entry. */
  hasRivalWon = false
  readonly #record: Write
  /** The replicas after the coordinator. A rival on an earlier one concedes to this client, so they never both lose. */
  #witnesses: readonly Replica[] = []

  /**
   * @param taken - The entry's version.
   * @param own - The version of this client's tombstone.
   */
  constructor(
    private readonly replicas: ReplicaSet,
    private readonly space: KeySpace,
    private readonly name: string,
    taken: Version,
    private readonly own: Version,
  ) {
    this.#record = { ...buildTombstoneWrite(replicas, space.receiptOf(name, taken), own), ttl: MIN_TTL }
  }

  /** Notes that a server is about to coordinate the write, and returns what it must store along with it. */
  readonly storeOn = (coordinator: Replica, isUncertain: boolean): readonly Write[] => {
    const { routing, slotStrategy } = this.replicas
    const keys = [this.space.keyOf(this.name), this.#record.key]
    if (!coordinator.isReplicated || slotStrategy.groupsOf(keys).length > 1) return []
    const { owners } = routing.routeOf(this.name)
    const position = owners.indexOf(coordinator)
    this.#witnesses = position < 0 ? [] : owners.slice(position + 1)
    // Read repair may have put an earlier attempt's tombstone over the rival's, which leaves only the receipt to show it.
    return position > 0 ? [{ ...this.#record, expected: isUncertain ? NO_VERSION : undefined }] : []
  }

  /** Sends the tombstone's copy to a replica. A witness counts as having it once its receipt has been checked too. */
  readonly sendCopy = (replica: Replica, copy: WriteHandler): void => {
    if (!this.#witnesses.includes(replica)) return replica.write(copy)
    replica.write({
      write: copy.write,
      deadline: copy.deadline,
      onOutcome: async (_, outcome) => {
        const receipt = await checking
        if ('error' in receipt) return copy.onWriteError(replica, receipt.error, true)
        this.hasRivalWon ||= receipt.kind === 'newer' && compareVersions(receipt.version, this.own) !== 0
        copy.onOutcome(replica, outcome)
      },
      onWriteError: (_, error, mayHaveRun) => copy.onWriteError(replica, error, mayHaveRun),
      onSlow: () => copy.onSlow(replica),
    })
    // This normally shares the copy's command.
    const checking = replica.apply({ ...this.#record, action: Opcode.check, expected: NO_VERSION }, copy.deadline)
  }
}
