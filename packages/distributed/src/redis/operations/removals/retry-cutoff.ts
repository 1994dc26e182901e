/**
 * Chooses the version for a failed deletion or invalidation (a *change*) that's retried later. The version acts as a
 * cutoff: older records are removed. The retry must remove everything stored before the failure, and should keep what
 * other clients have stored since.
 *
 * The time of the failure isn't always a sufficient cutoff, because after a `clear` or another failed change, clients
 * timestamp their writes up to `MAX_LEAD` ms in the future. The retry normally starts with the time of the failure. If
 * the server reports a newer record, the retry is resent with a later cutoff. The cutoff stays below that record if it
 * was provably written after the call began.
 */
import type { CacheError } from '@mtaio/exceptions'
import {
  clientIdOf,
  compareVersions,
  counterOf,
  hasActualTimestamp,
  MAX_COUNTER,
  makeVersion,
  timeOf,
  type Version,
} from '../../format/version.js'
import { MAX_DISAGREEMENT, MAX_LEAD } from '../../per-server/clock/shared-clock.js'
import { versionOfFailure } from '../../per-server/clock/version-of-failure.js'
import { buildTombstoneWrite } from '../../per-server/record-writes.js'
import type { Server } from '../../per-server/server.js'
import type { Failure, Write, WriteOutcome } from '../../per-server/write.js'
import type { ServerSet } from '../server-set.js'

/**
 * A deletion or invalidation is resent if the server reports a newer version. That doesn't keep happening, so a few
 * attempts are enough.
 */
const MAX_ATTEMPTS = 5

/** The start of a removal's call. Its retry must cover every write that had completed by then. */
export interface CallStart {
  /** In ms on the machine's monotonic clock. */
  readonly at: number
  /** A version between the client's earlier and later writes, if it may have written during the call. */
  readonly version?: Version | undefined
}

export class RetryCutoff {
  /** Returns a version that's newer than anything any client wrote before the call. */
  readonly limit: () => Version
  readonly #start: CallStart
  /** The cutoff time, in ms on the machine's monotonic clock. */
  readonly #failedAt: number
  /**
   * The version of this client's newest `set` that failed with an unknown outcome. That write may still reach a server
   * late, so the retry must cover it even though no server reports it yet.
   */
  readonly #inFlight: Version | undefined

  /**
   * @param start - The margins for future timestamps and other clients' clocks count from here, so they have usually
   *   passed by the time that a call times out.
   * @param failedAt - the cutoff time. The default spares later writes from clients whose clocks are behind. For a long
   *   operation such as `deleteByPrefix`, pass its start time, so that the retry keeps entries written while it ran.
   */
  constructor(
    private readonly servers: ServerSet,
    start: CallStart = { at: servers.time.clock.now() },
    failedAt = Math.max(start.at, servers.time.clock.now() - MAX_DISAGREEMENT),
  ) {
    this.#start = start
    this.#failedAt = failedAt
    this.#inFlight = servers.newestFailedWrite
    // Add 1 ms to also exceed versions that are exactly `MAX_LEAD` ms ahead and have a higher tie-breaking counter.
    this.limit = versionOfFailure(servers.time, leadLeftSince(servers, start) + 1)
  }

  async sendTo(server: Server, make: (version: Version) => Write): Promise<WriteOutcome | Failure> {
    const { time, random } = this.servers.deps
    const failedAt = Math.floor(time.timeAt(this.#failedAt))
    // Put a random client ID in the version, so that it differs on each delivery attempt. If an invalidation repeated
    // its version, the server would ignore it as a duplicate, without reporting newer records.
    let version = makeVersion(failedAt, 0, Math.floor(random() * 2 ** 32))
    // If one of this client's failed writes has a timestamp after the cutoff, it could arrive late and undo this
    // deletion or invalidation. Use the highest allowed version to prevent that.
    if (this.#inFlight !== undefined && timeOf(this.#inFlight) > failedAt) version = this.limit()
    for (let attempt = 1; ; attempt++) {
      const outcome = await server.apply(make(version))
      if ('error' in outcome || attempt === MAX_ATTEMPTS) return outcome
      if (outcome.kind !== 'newer') return outcome
      const next = this.#versionAgainst(outcome.version, failedAt, attempt)
      if (compareVersions(next, version) <= 0) return outcome
      version = next
    }
  }

  /** Writes a tombstone for the key to one server. Resolves to an error on failure. */
  async deleteOn(server: Server, key: string): Promise<CacheError | undefined> {
    const outcome = await this.sendTo(server, (version) => buildTombstoneWrite(key, version))
    return 'error' in outcome ? outcome.error : undefined
  }

  /**
   * Returns the version to retry with after the server has reported a newer one.
   *
   * @param newer - the version of the key's record or, for a tag, of its newest record. Even if that record was written
   *   after the failure, the tag's other records may still need invalidating.
   */
  #versionAgainst(newer: Version, failedAt: number, attempt: number): Version {
    const limit = this.limit()
    const { clientId } = this.servers.time
    if (compareVersions(newer, limit) > 0) return limit
    if (this.#isLater(newer, failedAt)) return makeVersion(timeOf(newer) - 1, MAX_COUNTER, clientId)
    // A higher version than necessary could outrank a later write that only another replica has. But a small step
    // doesn't get past a counter that keeps being incremented.
    const next = makeVersion(timeOf(newer), counterOf(newer) + 1, 0)
    return attempt === 1 && counterOf(newer) < MAX_COUNTER ? next : limit
  }

  /** Whether a version was provably created after the call began, and isn't from before the cutoff time. */
  #isLater(version: Version, failedAt: number): boolean {
    const { time } = this.servers
    const start = this.#start
    if (start.version !== undefined && clientIdOf(version) === time.clientId)
      return compareVersions(version, start.version) > 0
    // Another client's estimate of the time may be ahead of ours, which makes an earlier write look later.
    const certainFrom = Math.max(failedAt, Math.floor(time.timeAt(start.at)) + MAX_DISAGREEMENT)
    return hasActualTimestamp(version) && timeOf(version) > certainFrom
  }
}

/**
 * Returns how far in the future a version from before a call can still be, in ms. After a long call, it's slightly
 * negative, which spares later writes from clients whose clocks are behind.
 */
export function leadLeftSince({ time }: ServerSet, start: CallStart): number {
  return Math.max(-MAX_DISAGREEMENT, start.at + MAX_LEAD - time.clock.now())
}
