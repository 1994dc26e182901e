import type { CacheError } from '@mtaio/exceptions'
import { isGap, isTombstone } from '../../format/envelope.js'
import { unconfirmedError } from '../../operations/failures.js'
import type { RedisLookup } from '../../per-server/redis-lookup.js'
import type { Server } from '../../per-server/server.js'
import type { NotePoller } from '../missed-write-notes/note-poller.js'

/**
 * Whether a possibly stale record may yet turn out to be valid, as when its server is full and the other replica has
 * restarted, or just after a partition in which each side missed writes. The replicas that lack it are behind
 * themselves, so that doesn't prove a deletion. If there was one, its client may still deliver it.
 */
export function isUndecided(notes: NotePoller, found: RedisLookup, owners: readonly Server[]): boolean {
  if (!found.isPossiblyStale) return false
  return owners.every((owner) => {
    const record = found.responseFrom(owner)?.record
    if (record === undefined) return notes.mayLackEntries(owner)
    if (isTombstone(record)) return isGap(record) || notes.mayLackEntries(owner)
    return !notes.hasLostChanges(owner)
  })
}

export function undecidedError(): CacheError {
  return unconfirmedError(
    "this key's replicas have restarted or have yet to receive writes that they missed, so none can confirm the entry; retry when they have recovered, and free some memory if one is full",
  )
}
