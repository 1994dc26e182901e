/**
 * Queues the removal of the stale record on a replica that missed a write. The new value is copied from the other
 * servers afterward.
 */
import type { CacheError } from '@mtaio/exceptions'
import type { KeySpace } from '../../format/keys.js'
import { INVALIDATION_TTL } from '../../format/marker.js'
import { MIN_RECORD_RETENTION } from '../../format/note.js'
import { Flag } from '../../format/script-arguments.js'
import { predecessorOf, type Version } from '../../format/version.js'
import type { ServerSet } from '../../operations/server-set.js'
import {
  buildGapWrite,
  buildHardDelete,
  buildPromptGapWrite,
  buildTombstoneWrite,
} from '../../per-server/record-writes.js'
import type { Server } from '../../per-server/server.js'
import type { Write } from '../../per-server/write.js'
import { isOutOfSpace } from '../../transport/errors.js'
import { handOffFromFallback } from './repair.js'
import { repairAllReplicas } from './repair-all-replicas.js'

/**
 * What to send to a replica that missed a write: a tombstone, a gap (a tombstone that makes reads query other
 * replicas), or a plain removal of its old record.
 */
type DiscardMode = 'deletion' | 'gap' | 'removal'

/**
 * How long a queued gap counts as prompt, in ms. A write may have waited for the replica before it's queued, so this
 * stays well below the time for which a later change is sure to leave a trace.
 */
const PROMPT_DELIVERY = MIN_RECORD_RETENTION - 5000
/**
 * The same for a gap that replaces an older value, in ms. That value shows that no later write has come and expired, and
 * a deletion leaves its trace for longer than this.
 */
const PROMPT_REPLACEMENT = INVALIDATION_TTL - 30_000

interface MissedEntry {
  readonly space: KeySpace
  readonly name: string
  readonly key: string
  /** Whether the entry can't be reloaded. */
  readonly isOriginal: boolean | undefined
}

/**
 * Chooses how to discard the old record on a replica that didn't store a new value. It's normally replaced with a
 * tombstone (`'gap'`), but on a full server it's simply deleted, because tombstones would use even more memory.
 */
export function chooseDiscardMode(error: CacheError | undefined): DiscardMode {
  return error !== undefined && isOutOfSpace(error) ? 'removal' : 'gap'
}

/**
 * Queues a missed write for a replica. This is a separate function so that the queued closure doesn't retain the value.
 *
 * @param fallbackServers - The fallback servers that received the write instead of the key's replicas.
 */
export function queueMissedWrite(
  servers: ServerSet,
  replica: Server,
  { space, name, key, isOriginal }: MissedEntry,
  version: Version,
  fallbackServers: readonly Server[],
  mode: DiscardMode,
): void {
  const onArrived = (): void => {
    for (const fallback of fallbackServers) {
      servers.transfers.add({ key, run: () => handOffFromFallback(servers, fallback, space, name) }, replica, fallback)
    }
    if (fallbackServers.length > 0 || !replica.isReplicated) return
    servers.transfers.add(
      { key, run: () => repairAllReplicas(servers, space, name, servers.backgroundCall()) },
      replica,
    )
  }
  const missedAt = servers.time.now()
  const make = (): Write => {
    if (mode === 'deletion') return buildTombstoneWrite(key, version)
    if (mode === 'removal') return buildHardDelete(key, predecessorOf(version))
    const isPrompt = servers.time.now() < missedAt + PROMPT_DELIVERY
    return (isPrompt ? buildPromptGapWrite : buildGapWrite)(key, predecessorOf(version))
  }
  // If the other replicas have restarted, only this one's older value confirms their copy (`../originals/confirmation.ts`).
  // An ordinary gap would destroy that evidence.
  const send = async (): Promise<CacheError | undefined> => {
    const delay = servers.time.now() - missedAt
    if (delay < PROMPT_DELIVERY || delay >= PROMPT_REPLACEMENT) return replica.store(make)
    const gap = buildPromptGapWrite(key, predecessorOf(version))
    const outcome = await replica.apply({ ...gap, flags: Flag.NEEDS_VALUE })
    if ('error' in outcome) return outcome.error
    return outcome.kind === 'missing' ? replica.store(make) : undefined
  }
  replica.queue(make, onArrived, isOriginal && mode === 'gap' ? send : undefined)
}
