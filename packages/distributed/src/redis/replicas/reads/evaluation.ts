/**
 * Evaluates the responses of a quorum read: decodes the newest record, and validates it against the markers
 * (`../../format/marker.ts`). It returns the result, or what `quorum-read.ts` must do to get one.
 */
import type { CacheError, CacheSerializationError } from '@mtaio/exceptions'
import { markRefused } from '../../../store/outcome.js'
import {
  decodeHeader,
  FORMAT,
  invalidRecordError,
  NO_TAGS,
  type StoredRecord,
  VERSION_AT,
} from '../../format/envelope.js'
import { decodeRecordOrGap, FORMAT_1, isOldEnvelope } from '../../format/old-data.js'
import { findLostMarker, hasRead, hasSameVersion } from '../../format/record-status.js'
import { copyVersion, NO_VERSION, type Version } from '../../format/version.js'
import type { OperationContext } from '../../per-server/operation-context.js'
import { RedisLookup, type ReplicaResponse } from '../../per-server/redis-lookup.js'
import { allServersFailedError } from '../failures.js'
import { needsMigrationError } from '../format-check.js'
import type { ReplicaSet } from '../replica-set.js'
import type { ReadRequest } from './read-request.js'
import type { ReadTargets } from './read-targets.js'
import type { Verdict } from './verdict.js'

/** One try at a read. */
export interface ReadAttempt {
  readonly replicas: ReplicaSet
  readonly request: ReadRequest
  readonly call: OperationContext
  readonly targets: ReadTargets
  /** How many leading bytes of the record were fetched, or 0 for all. */
  readonly headerBytes: number
  /** Decides whether the newest record counts, or what it takes to find out. `now` is in ms since the epoch. */
  judge(record: StoredRecord, markers: readonly string[], now: number, isFinal: boolean): Verdict | NextStep
}

export type NextStep =
  | { readonly kind: 'ask-all' }
  | { readonly kind: 'await-silent-replicas' }
  | { readonly kind: 'fetch-markers'; readonly record: StoredRecord; readonly markers: readonly string[] }
  | { readonly kind: 'retry-with-longer-header' }
  | { readonly kind: 'retry-with-tags'; readonly tags: readonly string[] }
  | { readonly kind: 'reject'; readonly error: CacheError }

/** Evaluates responses of which none has a record. */
export function evaluateAbsence(read: ReadAttempt): RedisLookup | NextStep {
  const { replicas, request, targets } = read
  const foreign = targets.responses.find(({ fetched }) => fetched.bytes !== null)
  if (foreign !== undefined)
    return unreadable(read, NO_VERSION, invalidRecordError(foreign.fetched.bytes!, request.key, foreign.server.id))
  // A fallback server only knows what it was sent during the outage.
  if (request.mustConfirm && targets.silentOwners.length === targets.owners.length)
    return { kind: 'await-silent-replicas' }
  return new RedisLookup('absent', NO_VERSION, undefined, targets.responses, replicas.time.now())
}

/**
 * Evaluates the responses, of which `newest` has the newest record.
 *
 * @param isFinal - Whether there are no more replicas to ask.
 */
export function evaluateRecord(read: ReadAttempt, newest: ReplicaResponse, isFinal: boolean): RedisLookup | NextStep {
  const { key } = read.request
  const bytes = newest.record!
  const isTruncated = read.headerBytes > 0 && bytes.length >= read.headerBytes
  const oldFormatStep = checkOldFormat(read, newest, isTruncated)
  if (oldFormatStep !== undefined) return oldFormatStep
  const decode = isTruncated && bytes[0] === FORMAT ? decodeHeader : decodeRecordOrGap
  let record: StoredRecord | undefined
  try {
    record = decode(bytes, key, newest.server.id)
  } catch (error) {
    return unreadable(read, copyVersion(bytes, VERSION_AT), error as CacheSerializationError)
  }
  if (record === undefined) return { kind: 'retry-with-longer-header' }
  read.replicas.time.observe(record.version)
  return validate(read, record, isFinal)
}

/** Rejects a record in format 1, which only `mtaio migrate` can read. */
function checkOldFormat(
  read: ReadAttempt,
  { record, server }: ReplicaResponse,
  isTruncated: boolean,
): NextStep | undefined {
  if (record![0] !== FORMAT_1) return undefined
  // Another program's value may start with the same byte, and only the whole value's checksum tells them apart.
  if (isTruncated) return { kind: 'retry-with-longer-header' }
  if (!isOldEnvelope(record!, read.request.key)) return undefined
  return { kind: 'reject', error: needsMigrationError(read.replicas.deps.root, server.id, read.request.name) }
}

function unreadable({ replicas, targets }: ReadAttempt, version: Version, error: CacheSerializationError): RedisLookup {
  const found = new RedisLookup('unreadable', version, undefined, targets.responses, replicas.time.now())
  found.error = error
  return found
}

function validate(read: ReadAttempt, record: StoredRecord, isFinal: boolean): RedisLookup | NextStep {
  const { replicas, request, targets } = read
  const markers = record.isTombstone ? NO_TAGS : replicas.stampingKeys(request.space, request.key, record)
  for (const response of targets.responses)
    if (isIncomplete(response, record, markers)) return { kind: 'fetch-markers', record, markers }
  const now = replicas.time.now()
  const verdict = read.judge(record, markers, now, isFinal)
  if ('kind' in verdict) return verdict
  const { state } = verdict
  if (state === 'unknown' && request.mustKnow) return onUnreachableMarker(read, record)
  const found = new RedisLookup(state, record.version, record, targets.responses, now)
  found.by = verdict.by
  found.staleSince = verdict.staleSince
  found.isPossiblyStale = verdict.isPossiblyStale === true
  found.needsAllCopies = verdict.needsAllCopies === true
  if (state === 'live' || state === 'stale') found.entry = record
  return found
}

/**
 * Whether validating the record takes another read from this server. Either a marker wasn't fetched, or it was fetched
 * separately from the record, possibly just before a concurrent write created it.
 */
export function isIncomplete(response: ReplicaResponse, record: StoredRecord, markers: readonly string[]): boolean {
  if (response.fetched.failure !== undefined) return false
  if (!hasRead(response, markers)) return true
  if (response.fetched.isAtomic || response.hasSecondStep || !hasSameVersion(response, record)) return false
  return findLostMarker(response.record!, markers, response) !== undefined
}

function onUnreachableMarker({ replicas, request, call, targets }: ReadAttempt, { tags }: StoredRecord): NextStep {
  const { server, fetched } = targets.responses.find(({ fetched }) => fetched.failure)!
  // The shard that failed may only track a tag that the record no longer has. Retry only with enough time for a
  // response, or the error would blame a healthy shard.
  const hasTime = call.deadline - replicas.deps.clock.now() > server.slowAfter()
  if (hasTime && request.tags?.some((tag, index) => tag !== tags[index])) return { kind: 'retry-with-tags', tags }
  // Mark a new error as not applied, because the same one may also have failed a write that was sent.
  const error = allServersFailedError(replicas, new Map([[server.id, fetched.failure!]]))
  return { kind: 'reject', error: markRefused(error) }
}
