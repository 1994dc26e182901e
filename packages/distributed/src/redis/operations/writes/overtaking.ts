/**
 * Chooses the version for retrying a removal that a server rejected because it has a newer record.
 *
 * The removal can't leave that record in place, because it may hold the removed value: increments and commits that
 * add a tag both carry a value over to a fresh version. Retrying with the current time isn't
 * enough either. That version is already old when it arrives, so a client that's closer to the server wins every time.
 */
import { CacheTransactionError } from '@mtaio/exceptions'
import { counterOf, FUTURE_DATED, MAX_COUNTER, makeVersion, timeOf, type Version } from '../../format/version.js'
import { MAX_LEAD, type SharedClock } from '../../per-server/clock/shared-clock.js'

/**
 * The first retry is dated this many ms in the future, and each further one multiplies that by the same number. It
 * starts small because other clients' writes need a retry to get past a future version.
 */
const FIRST_LEAD = 16
/** Each retry skips this many more counter values than the previous one. */
const COUNTER_LEAD = 4096

/**
 * Returns a version that should still be the newest when it reaches the server.
 *
 * @param newer - The version that the server reported.
 * @param retry - 1 for the first retry.
 */
export function overtakingVersion(time: SharedClock, newer: Version, retry: number): Version {
  leadInCounter(time, newer, retry)
  return time.versionAhead(leadOf(retry))
}

/** Whether a retry is dated as far ahead as any can be. */
export function hasLongestLead(retry: number): boolean {
  return leadOf(retry) === MAX_LEAD
}

function leadOf(retry: number): number {
  return Math.min(FIRST_LEAD ** retry, MAX_LEAD)
}

/**
 * Makes the client's next version skip some counter values after `newer`. Versions may already be in the future, as after
 * a `clear`. Clients then keep that timestamp and only raise its counter, so a retry needs a lead there.
 */
export function leadInCounter(time: SharedClock, newer: Version, retry: number): void {
  const counter = counterOf(newer) + COUNTER_LEAD * retry
  const carry = counter >>> 16
  time.observe(makeVersion(timeOf(newer) + carry, (counter & MAX_COUNTER) | (carry * FUTURE_DATED), 0))
}

/** The error for a removal whose every attempt was outdated by the time that it arrived. */
export function overtakenError(): CacheTransactionError {
  const text =
    'the removal may not have taken effect, because the server took over a second to respond while other clients kept updating the data: retry the operation'
  return new CacheTransactionError(text, { code: 'CONFLICT' })
}
