/**
 * Evaluates the responses of a read: decodes the newest record, and validates it against the markers
 * (`../../format/marker.ts`). It returns the result, or what the attempt must do to get one.
 */
import type { CacheError, CacheSerializationError } from '@mtaio/exceptions'
import { markRefused } from '../../../store/outcome.js'
import {
  decodeHeader,
  FORMAT,
  hasVersion,
  invalidRecordError,
  NO_TAGS,
  type StoredRecord,
  VERSION_AT,
} from '../../format/envelope.js'
import { decodeRecordOrGap, FORMAT_1, isOldEnvelope } from '../../format/old-data.js'
import { findLostMarker, hasRead, hasSameVersion, type RecordStatus } from '../../format/record-status.js'
import { copyVersion, NO_VERSION, type Version } from '../../format/version.js'
import type { Fetched } from '../../per-server/commands/fetch.js'
import { RedisLookup, ServerResponse } from '../../per-server/redis-lookup.js'
import type { Server } from '../../per-server/server.js'
import { allServersFailedError } from '../failures.js'
import { needsMigrationError } from '../format-check.js'
import type { ReadAttempt, ReadChange } from './read-attempt.js'

/** If a header is longer than what was fetched, the next attempt fetches this many times as much. */
const HEADER_GROWTH = 16

/** See `RedisLookup` for the additional fields, which only replicas set. A possibly stale record is `'unvouched'`. */
export interface Verdict extends RecordStatus {
  readonly isPossiblyStale?: boolean
  readonly needsAllCopies?: boolean
}

export type NextStep =
  | { readonly kind: 'fetch-markers'; readonly record: StoredRecord; readonly markers: readonly string[] }
  | { readonly kind: 'retry'; readonly change: ReadChange }
  | { readonly kind: 'reject'; readonly error: CacheError }

/** @typeParam OwnStep - What else it can take to reach a verdict, such as asking further replicas. */
interface JudgingAttempt<OwnStep> extends ReadAttempt {
  /** Decides whether the newest record counts. `now` is in ms since the epoch. */
  judge(record: StoredRecord, markers: readonly string[], now: number, isFinal: boolean): Verdict | OwnStep
}

export function responseOf(server: Server, fetched: Fetched): ServerResponse<Server> {
  const record = fetched.bytes !== null && hasVersion(fetched.bytes) ? fetched.bytes : undefined
  return new ServerResponse(server, fetched, record)
}

/** Evaluates responses of which none has a record. */
export function evaluateAbsence(read: ReadAttempt): RedisLookup {
  const { servers, request, responses } = read
  const foreign = responses.find(({ fetched }) => fetched.bytes !== null)
  if (foreign !== undefined)
    return unreadable(read, NO_VERSION, invalidRecordError(foreign.fetched.bytes!, request.key, foreign.server.id))
  return new RedisLookup('absent', NO_VERSION, undefined, responses, servers.time.now())
}

/**
 * Evaluates the responses, of which `newest` has the newest record.
 *
 * @param isFinal - Whether there are no more servers to ask.
 */
export function evaluateRecord<OwnStep extends { kind: string }>(
  read: JudgingAttempt<OwnStep>,
  newest: ServerResponse,
  isFinal = true,
): RedisLookup | NextStep | OwnStep {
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
  if (record === undefined) return withLongerHeader(read)
  read.servers.time.observe(record.version)
  return validate(read, record, isFinal)
}

function withLongerHeader({ headerBytes }: ReadAttempt): NextStep {
  return { kind: 'retry', change: { headerBytes: headerBytes * HEADER_GROWTH } }
}

/** Rejects a record in format 1, which only `mtaio migrate` can read. */
function checkOldFormat(
  read: ReadAttempt,
  { record, server }: ServerResponse,
  isTruncated: boolean,
): NextStep | undefined {
  if (record![0] !== FORMAT_1) return undefined
  // Another program's value may start with the same byte, and only the whole value's checksum tells them apart.
  if (isTruncated) return withLongerHeader(read)
  if (!isOldEnvelope(record!, read.request.key)) return undefined
  return { kind: 'reject', error: needsMigrationError(read.servers.deps.root, server.id, read.request.name) }
}

function unreadable(
  { servers, responses }: ReadAttempt,
  version: Version,
  error: CacheSerializationError,
): RedisLookup {
  const found = new RedisLookup('unreadable', version, undefined, responses, servers.time.now())
  found.error = error
  return found
}

function validate<OwnStep extends { kind: string }>(
  read: JudgingAttempt<OwnStep>,
  record: StoredRecord,
  isFinal: boolean,
): RedisLookup | NextStep | OwnStep {
  const { servers, request, responses } = read
  const markers = record.isTombstone ? NO_TAGS : servers.stampingKeys(request.space, request.key, record)
  for (const response of responses)
    if (isIncomplete(response, record, markers)) return { kind: 'fetch-markers', record, markers }
  const now = servers.time.now()
  const verdict = read.judge(record, markers, now, isFinal)
  if ('kind' in verdict) return verdict
  const { state } = verdict
  if (state === 'unknown' && request.mustKnow) return onUnreachableMarker(read, record)
  const found = new RedisLookup(state, record.version, record, responses, now)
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
export function isIncomplete(response: ServerResponse, record: StoredRecord, markers: readonly string[]): boolean {
  if (response.fetched.failure !== undefined) return false
  if (!hasRead(response, markers)) return true
  if (response.fetched.isAtomic || response.hasSecondStep || !hasSameVersion(response, record)) return false
  return findLostMarker(response.record!, markers, response) !== undefined
}

function onUnreachableMarker({ servers, request, call, responses }: ReadAttempt, { tags }: StoredRecord): NextStep {
  const { server, fetched } = responses.find(({ fetched }) => fetched.failure)!
  // The shard that failed may only track a tag that the record no longer has. Retry only with enough time for a
  // response, or the error would blame a healthy shard.
  const hasTime = call.deadline - servers.deps.clock.now() > server.slowAfter()
  if (hasTime && request.tags?.some((tag, index) => tag !== tags[index]))
    return { kind: 'retry', change: { request: { ...request, tags } } }
  // Mark a new error as not applied, because the same one may also have failed a write that was sent.
  const error = allServersFailedError(servers, new Map([[server.id, fetched.failure!]]))
  return { kind: 'reject', error: markRefused(error) }
}
