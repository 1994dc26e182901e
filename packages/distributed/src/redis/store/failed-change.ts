/**
 * Chooses the version for a failed deletion or invalidation that's retried later. The retry must remove everything
 * stored before the failure, and should keep what other clients have stored since.
 *
 * Versions alone can't distinguish the two, because after a `clear`, a client's versions run up to `maxLead` ms ahead.
 * The change is therefore first sent with the time of the failure. If the server has a newer record within that window,
 * the change is resent with a higher version, stopping short only of a version that's known to have been generated
 * after the failure.
 */
import type { CacheError } from '@mtaio/exceptions'
import { compareVersions, isOfItsTime, MAX_COUNTER, makeVersion, timeOf, type Version } from '../format/version.js'
import { deletionOf } from '../replicas/removal.js'
import type { ReplicaSet } from '../replicas/replica-set.js'
import { versionOfFailure } from '../server/clock/version-of-failure.js'
import type { Failure, Write, WriteOutcome } from '../server/format.js'
import type { Replica } from '../server/replica.js'

/**
 * A change is resent if the record format switches or a newer version turns up. Neither keeps happening, so a few
 * attempts are enough.
 */
const MAX_ATTEMPTS = 5

export class FailedChange {
  /** Returns a version that's newer than anything any client wrote before the failure. */
  readonly limit: () => Version
  /** When the change failed, in ms on the machine's monotonic clock. */
  readonly #failedAt: number
  /**
   * How far versions could run ahead of the servers' time, in ms, under the record format in use at the time of the
   * failure.
   */
  readonly #lead: number
  /**
   * The version of this client's newest failed write. That write may still be in flight, so no server can report it as
   * a conflict yet.
   */
  readonly #inFlight: Version | undefined

  /** @param failedAt - for a multi-step change, pass its start time so that the retry doesn't undo later calls */
  constructor(
    private readonly replicas: ReplicaSet,
    failedAt = replicas.time.clock.now(),
  ) {
    this.#failedAt = failedAt
    this.#inFlight = replicas.newestFailedWrite
    this.#lead = replicas.formats.current.invalidations.maxLead
    // The extra millisecond makes the limit newer than any version within the lead, whatever that version's counter.
    this.limit = versionOfFailure(replicas.time, this.#lead + 1)
  }

  async sendTo(replica: Replica, make: (version: Version) => Write): Promise<WriteOutcome | Failure> {
    const { time, random } = this.replicas.deps
    const failedAt = Math.floor(time.timeAt(this.#failedAt))
    // Use a random writer ID. With the same ID, the server would treat the write as a duplicate and wouldn't report a
    // newer version.
    let version = makeVersion(failedAt, 0, Math.floor(random() * 2 ** 32))
    // After an earlier failure, this client's versions run ahead of the clock. Use the upper limit so that a delayed
    // write can't override this change.
    if (this.#inFlight !== undefined && timeOf(this.#inFlight) > failedAt) version = this.limit()
    for (let attempt = 1; ; attempt++) {
      const outcome = await replica.apply(make(version))
      if ('error' in outcome || attempt === MAX_ATTEMPTS) return outcome
      if (outcome.kind === 'format-changed') continue
      if (outcome.kind !== 'newer') return outcome
      const next = this.#versionAgainst(outcome.version, failedAt)
      if (compareVersions(next, version) <= 0) return outcome
      version = next
    }
  }

  /** Writes a tombstone for the key to one replica. Resolves to an error on failure. */
  async deleteOn(replica: Replica, key: string): Promise<CacheError | undefined> {
    const outcome = await this.sendTo(replica, (version) => deletionOf(this.replicas, key, version))
    return 'error' in outcome ? outcome.error : undefined
  }

  /**
   * Returns the version to retry with after the server has reported a newer one.
   *
   * @param newer - the version of the key's record or, for a tag, of its newest record, which says nothing about the
   *   tag's other records
   */
  #versionAgainst(newer: Version, failedAt: number): Version {
    // If this client hadn't reached a server before the failure, it may since have detected an older record format with
    // a larger `maxLead`.
    const { maxLead } = this.replicas.formats.current.invalidations
    const limit =
      maxLead > this.#lead ? makeVersion(failedAt + maxLead + 1, 1, this.replicas.time.writer) : this.limit()
    const isLater = timeOf(newer) > failedAt && isOfItsTime(newer)
    if (!isLater || compareVersions(newer, limit) > 0) return limit
    return makeVersion(timeOf(newer) - 1, MAX_COUNTER, this.replicas.time.writer)
  }
}
