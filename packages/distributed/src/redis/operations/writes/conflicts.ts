/**
 * Decides what a write does when a server has a newer record or invalidation, because of clock skew or a concurrent
 * write. Each kind of write has its own rule, and `write-attempt.ts` carries out the decision.
 */
import type { CacheError } from '@mtaio/exceptions'
import { isTombstone } from '../../format/envelope.js'
import { isSameClient } from '../../format/marker.js'
import { areSiblings, isDerivedFrom, loadedVersionOf, timeOf, type Version } from '../../format/version.js'
import type { Write, WriteOutcome } from '../../per-server/write.js'
import type { ServerSet } from '../server-set.js'
import { hasLongestLead, leadInCounter, overtakenError, overtakingVersion } from './overtaking.js'
import type { WriteRequest, WriteResult } from './write-request.js'

/** One try at a write, with one version. */
export interface Attempt {
  readonly servers: ServerSet
  readonly request: WriteRequest
  readonly write: Write
  readonly version: Version
  readonly history: History
}

/** What an attempt knows about those before it. */
export interface History {
  /** The versions of the earlier attempts. */
  readonly versions: readonly Version[]
  /** How many of them were retried with a future version. */
  readonly overtakes: number
  /** Whether the previous one was, so that this attempt has a lead. */
  readonly isOvertaking: boolean
}

export const NO_HISTORY: History = { versions: [], overtakes: 0, isOvertaking: false }

export interface Retry {
  readonly kind: 'retry'
  readonly version: Version
  readonly history: History
}

export type Decision =
  Retry | { readonly kind: WriteResult['kind'] } | { readonly kind: 'failed'; readonly error: CacheError }

export type Newer = WriteOutcome & { kind: 'newer' }

interface ConflictRule {
  /**
   * Whether the write counts as stored on this server despite the conflict.
   *
   * @param copies - How many servers have stored the attempt so far.
   */
  countsAsStored(attempt: Attempt, conflict: WriteOutcome, copies: number): boolean
  /** Decides how the write goes on otherwise. */
  decide(attempt: Attempt, conflict: WriteOutcome): Decision
}

/**
 * The maximum number of versions that a write tries. An invalidation gets one more per server. If a `set` or a removal
 * still finds a newer version, it counts as stored even without a quorum, as if a later write had immediately replaced
 * it. `mayLeaveRemovedValue` is the exception, for which a removal gets up to three more.
 */
const MAX_VERSIONS = 5

const RULES: Record<WriteRequest['kind'] | 'deletion', ConflictRule> = {
  set: { countsAsStored: overlapsOwnInvalidation, decide: retrySet },
  deletion: { countsAsStored: isDeletionDone, decide: retryRemoval },
  invalidation: { countsAsStored: () => false, decide: retryRemoval },
  change: { countsAsStored: () => false, decide: giveWay },
  fill: { countsAsStored: lostToConcurrentLoad, decide: retryValidFill },
  copy: { countsAsStored: () => true, decide: () => ({ kind: 'stored' }) },
}

export function conflictRuleOf(attempt: Attempt): ConflictRule {
  return RULES[isDeletion(attempt) ? 'deletion' : attempt.request.kind]
}

function isDeletion({ request, write }: Attempt): boolean {
  return request.kind === 'set' && isTombstone(write.envelope)
}

/** Whether this is an invalidation or an unconditional deletion. */
export function isRemoval(attempt: Attempt): boolean {
  return attempt.request.kind === 'invalidation' || isDeletion(attempt)
}

export function isFirstAttempt({ history }: Attempt): boolean {
  return history.versions.length === 0
}

export function isLastAttempt({ servers, request, history }: Attempt): boolean {
  return history.versions.length + 1 >= MAX_VERSIONS + (request.kind === 'invalidation' ? servers.all.length : 0)
}

export function retryWith(attempt: Attempt, version: Version, isOvertaking = false): Retry {
  const versions = [...attempt.history.versions, attempt.version]
  const overtakes = attempt.history.overtakes + Number(isOvertaking)
  return { kind: 'retry', version, history: { versions, overtakes, isOvertaking } }
}

/**
 * `'older'` means that the record is older than an invalidation. If this client issued that invalidation, it overlapped
 * the write and can count as the later call, so no retry is needed. The server has still replaced the key's previous
 * record (`REPLACES_ANYWAY`).
 */
function overlapsOwnInvalidation({ servers }: Attempt, conflict: WriteOutcome): boolean {
  return conflict.kind === 'older' && isSameClient(conflict.clientId, servers.time.clientId)
}

function retrySet(attempt: Attempt, conflict: WriteOutcome): Decision {
  if (isLastAttempt(attempt)) return { kind: 'stored' }
  const { time } = attempt.servers
  // A counter that's dated in the future stays ahead of the clock while it's being incremented.
  const isOutrun = conflict.kind === 'newer' && !isFirstAttempt(attempt) && timeOf(conflict.version) > time.now()
  if (isOutrun) leadInCounter(time, conflict.version, 1)
  return retryWith(attempt, time.nextVersion())
}

function isDeletionDone(attempt: Attempt, conflict: WriteOutcome, copies: number): boolean {
  if (conflict.kind !== 'newer') return overlapsOwnInvalidation(attempt, conflict)
  // The counter was restarted after the first replica accepted its deletion, and just reached this replica sooner. A
  // retry would reset it again.
  return attempt.request.isOrdered === true && copies > 0 && isDerivedFrom(conflict.version, attempt.version)
}

function retryRemoval(attempt: Attempt, conflict: WriteOutcome): Decision {
  if (isLastAttempt(attempt)) {
    if (!mayLeaveRemovedValue(attempt, conflict)) return { kind: 'stored' }
    // Losing to other removals uses up attempts that have no lead. Only the longest lead shows that the server is slow.
    const { isOvertaking, overtakes } = attempt.history
    if (isOvertaking && hasLongestLead(overtakes)) return { kind: 'failed', error: overtakenError() }
  }
  if (conflict.kind === 'newer') return overtake(attempt, conflict)
  return retryWith(attempt, attempt.servers.time.nextVersion())
}

/**
 * Whether a removal's last attempt may have lost to an update of the value that it was to remove. While its version is
 * still in the future, only another removal can have led to a newer one.
 */
function mayLeaveRemovedValue({ servers, request, version }: Attempt, conflict: WriteOutcome): boolean {
  if (conflict.kind !== 'newer' || conflict.isInvalidation || request.isAbsent) return false
  return timeOf(version) < servers.time.now()
}

/**
 * Retries a removal. It only gets a future version (`overtaking.ts`) if there's a live value that another client could
 * keep updating. Otherwise, racing removals would push each other's versions a second ahead, along with their clients'
 * later writes.
 *
 * The retry itself is always needed, to stop in-flight loads and to cover a record that ties with the other removal.
 */
export function overtake(attempt: Attempt, conflict: Newer): Retry {
  const { time } = attempt.servers
  if (conflict.isInvalidation || attempt.request.isAbsent) return retryWith(attempt, time.nextVersion())
  return retryWith(attempt, overtakingVersion(time, conflict.version, attempt.history.overtakes + 1), true)
}

function giveWay(_: Attempt, conflict: WriteOutcome): Decision {
  return { kind: conflict.kind === 'newer' ? 'changed' : 'invalidated' }
}

/**
 * If another client loaded the same key concurrently, its newer value wins, and this write counts as stored. An
 * invalidated value must not, or the callers that joined its load after the invalidation would receive it.
 */
function lostToConcurrentLoad({ request, version }: Attempt, conflict: WriteOutcome): boolean {
  if (conflict.kind !== 'newer' || conflict.isFenced) return false
  return request.isNew === true && areSiblings(conflict.version, version)
}

/**
 * For a loaded value, `'older'` means that the invalidation happened before the load began, because a later one gives a
 * different outcome. The value is therefore valid, and is resent with a higher version.
 */
function retryValidFill(attempt: Attempt, conflict: WriteOutcome): Decision {
  if (conflict.kind !== 'older' || isLastAttempt(attempt)) return giveWay(attempt, conflict)
  const { servers, write } = attempt
  return retryWith(attempt, loadedVersionOf(write.expected!, conflict.version, servers.deps.random()))
}
