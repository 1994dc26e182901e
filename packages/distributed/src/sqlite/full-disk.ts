/**
 * Makes room after a transaction has failed on a full disk.
 *
 * Commits need room in the log. The log can be used again from its start once it is copied into the file, and that needs room if the
 * file has grown. So entries are evicted until the copy fits. If not even an eviction can be committed, the cache starts anew, as it
 * could otherwise never delete again.
 */
import type { CacheFile } from './cache-file.js'
import type { Database } from './database.js'
import type { DiskShare } from './disk-share.js'
import { fileError, mayLackRoom } from './errors.js'
import type { Eviction } from './eviction.js'
import { freePages, pageCount, releasePages } from './pages.js'
import { PAGE_BYTES } from './schema.js'

export interface RecoveryParts {
  readonly file: CacheFile
  readonly disk: DiskShare
  readonly eviction: Eviction
  now(): number
  onEvicted(count: number): void
}

/** The log needs this much room for a small commit. */
const MIN_COMMIT_BYTES = 64 * 1024
/** What one commit frees at most. Its own pages have to fit into what is left of the log. */
const MAX_STEP_BYTES = 256 * 1024

/**
 * @param attempted - the bytes that the failed transaction was to store
 * @throws an error that means `'BUSY'` while another process keeps the log from being copied
 */
export function recoverFromFullDisk(parts: RecoveryParts, attempted: number): void {
  const { file, disk } = parts
  const database = file.database()
  // A value is in the log and in the file for a moment. One that would take most of the disk is no reason to evict.
  const wanted = MIN_COMMIT_BYTES + (3 * attempted <= disk.roomBytes ? 2 * attempted : 0)
  let isCopied = restartLog(file, database)
  if (!isCopied) disk.noteRefusedGrowth()
  disk.measure(database)
  while (!isCopied || disk.freeBytes + disk.logBytes < wanted) {
    const result = shrink(parts, database)
    if (result === 'shrunk') {
      isCopied = restartLog(file, database)
      continue
    }
    if (result === 'no room' || !isCopied) file.discard()
    return
  }
}

/** Copies the log into the file, and returns whether that has fitted. Unlike a truncation, this keeps the log's room on the disk. */
function restartLog(file: CacheFile, database: Database): boolean {
  try {
    if (database.number('PRAGMA wal_checkpoint(RESTART)') !== 0) throw fileError(file.path, 'BUSY')
    return true
  } catch (cause) {
    if (mayLackRoom(file.failure(cause))) return false
    throw cause
  }
}

/** Evicts some entries, and gives their pages back. */
function shrink(
  { file, disk, eviction, now, onEvicted }: RecoveryParts,
  database: Database,
): 'shrunk' | 'empty' | 'no room' {
  const bytes = Math.min(MAX_STEP_BYTES, disk.limits.wal / 4)
  const evictedBefore = eviction.evicted
  try {
    const released = database.write(() => {
      const before = pageCount(database)
      if (freePages(database) * PAGE_BYTES < bytes) eviction.evict(database, bytes, Number.POSITIVE_INFINITY, now())
      releasePages(database, Math.ceil(bytes / PAGE_BYTES))
      return before - pageCount(database)
    })
    const evicted = eviction.evicted - evictedBefore
    onEvicted(evicted)
    return evicted > 0 || released > 0 ? 'shrunk' : 'empty'
  } catch (cause) {
    if (mayLackRoom(file.failure(cause))) return 'no room'
    throw cause
  }
}
