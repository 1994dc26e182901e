/** Decides whether a key's newest record counts, given its replicas' responses and the notes about missed changes. */
import { isTombstone, type StoredRecord } from '../../format/envelope.js'
import { classifyRecord } from '../../format/record-status.js'
import type { Verdict } from '../../operations/reads/evaluation.js'
import type { ServerSet } from '../../operations/server-set.js'
import type { ServerResponse } from '../../per-server/redis-lookup.js'
import type { Server } from '../../per-server/server.js'
import { beforeRestarts, isOnAllReplicas } from '../originals/confirmation.js'
import { mayBeOutdated } from './staleness.js'

/** What a read of several servers has found. */
export interface Evidence {
  readonly key: string
  readonly record: StoredRecord
  /** The keys of the record's markers, in the order that it stores their stamps. */
  readonly markers: readonly string[]
  readonly responses: readonly ServerResponse<Server>[]
  readonly owners: readonly Server[]
  /** Whether the entry can't be reloaded. */
  readonly isOriginal: boolean
  /** See `ReadSummary.needsWitness`. */
  readonly needsWitness: boolean
}

/** @param now - The current time, in ms since the epoch. */
export function judgeRecord(servers: ServerSet, evidence: Evidence, now: number): Verdict {
  const verdict = judge(servers, evidence, now, false)
  if (verdict.state !== 'unvouched') return verdict
  const { key, record, markers, owners, isOriginal } = evidence
  const responses = isOriginal ? beforeRestarts(evidence.responses, markers) : evidence.responses
  if (isOnAllReplicas(key, record, markers, responses, owners)) {
    // A gap doesn't overrule a note. It may come from a client that renewed the stale value without having seen the note.
    const isOnAll = !responses.some((response) => response.record !== undefined && isTombstone(response.record))
    const confirmed = judge(servers, { ...evidence, responses }, now, isOnAll)
    return { ...confirmed, needsAllCopies: confirmed.state === 'live' }
  }
  // A replica that hasn't responded may still confirm the entry.
  const isOpen = isOriginal && owners.some((owner) => !responses.some(({ server }) => server === owner))
  return { ...verdict, needsAllCopies: isOpen }
}

function judge(servers: ServerSet, evidence: Evidence, now: number, isOnAll: boolean): Verdict {
  const { key, record, markers, responses, owners, needsWitness } = evidence
  const status = classifyRecord(key, record, markers, responses, now)
  const isPossiblyStale =
    servers.notes.standing.length > 0 &&
    (status.state === 'live' || status.state === 'stale') &&
    mayBeOutdated(servers, record, markers, responses, owners, { isOnAll, needsWitness })
  return isPossiblyStale ? { state: 'unvouched', isPossiblyStale } : status
}
