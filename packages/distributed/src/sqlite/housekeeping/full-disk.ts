/**
 * Frees space after a transaction fails because the disk is full.
 *
 * Commits need space in the write-ahead log (WAL). The WAL can be reused after a checkpoint, but the checkpoint itself
 * needs space if the database has grown. A failed write therefore evicts entries until the checkpoint fits. Reads and
 * housekeeping only attempt the checkpoint, unless deletions are queued for retry.
 *
 * If even an eviction can't be committed, writes wait briefly, because disks are often only full for a moment. After
 * that, they fail until there's space, and deletions go to the retry queue. Replacing the file would free space too, but
 * it may hold sessions.
 */
import type { CacheError } from '@mtaio/exceptions'
import type { SqliteRetryQueue } from '../entries/retries/retry-queue.js'
import type { CacheFile } from '../file/cache-file.js'
import type { Database } from '../file/database.js'
import type { DiskShare } from '../file/disk-share.js'
import { fileError, mayLackRoom } from '../file/errors.js'
import type { Obstacle, Purpose } from '../file/job-queue.js'
import { freePages, pageCount, releasePages } from '../file/pages.js'
import { MIN_COMMIT_BYTES, PAGE_BYTES } from '../file/schema.js'
import type { LogSize } from '../file/wal-size.js'
import type { Eviction } from './eviction.js'

export interface FullDiskParts {
  readonly file: CacheFile
  readonly disk: DiskShare
  readonly log: LogSize
  readonly eviction: Eviction
  readonly retryQueue: SqliteRetryQueue
  now(): number
  readonly onEvicted?: ((count: number) => void) | undefined
}

/**
 * `'log in use'` means that another connection prevents the WAL from restarting, so evicting would only make the WAL
 * grow.
 */
type Outcome = 'done' | 'no room' | 'log in use'

/** The maximum number of bytes to free per commit. The commit itself must fit in the remaining WAL space. */
const MAX_STEP_BYTES = 256 * 1024
/** How long writes wait when no space can be freed, in ms. This is less than the default `operationTimeout`. */
const MAX_WAIT = 1500

export class FullDisk {
  /** When we first failed to free space for a caller's write, or `undefined` if writes are succeeding. */
  #stuckSince: number | undefined

  constructor(private readonly parts: FullDiskParts) {}

  get isStuck(): boolean {
    return this.#stuckSince !== undefined
  }

  /** Records that callers' writes are succeeding again. */
  noteProgress(): void {
    this.#stuckSince = undefined
  }

  /**
   * Tries to free disk space. Returns `undefined` if the jobs can be retried, or else the reason they're still blocked.
   *
   * @param attempted - The number of bytes that the failed transaction tried to store.
   */
  recover(error: CacheError, purpose: Purpose, attempted: number): Obstacle | undefined {
    const { file, retryQueue, now } = this.parts
    const database = file.database()
    let outcome = this.#restartLog(database)
    // Reads and background cleanup don't justify evicting live entries, unless failed deletions are waiting to be
    // retried.
    const mayEvict = purpose !== 'upkeep' || retryQueue.hasDeletions
    if (mayEvict && outcome !== 'log in use') outcome = this.#makeRoom(database, attempted)
    if (outcome === 'done') return undefined
    const cause =
      outcome === 'log in use' ? fileError(file.path, 'DISK_FULL', fileError(file.path, 'LOG_PINNED')) : error
    if (purpose === 'upkeep') return { error: cause, mayPass: outcome === 'log in use' }
    this.#stuckSince ??= now()
    return { error: cause, mayPass: now() - this.#stuckSince < MAX_WAIT }
  }

  #makeRoom(database: Database, attempted: number): Outcome {
    const { disk } = this.parts
    disk.releaseReserve()
    // Make room for twice the size of the failed write, because its data is briefly in both the WAL and the database. A
    // write that exceeds a third of the space available to the cache isn't worth the evictions, so in that case, only
    // make room for a small commit.
    const wanted = MIN_COMMIT_BYTES + (3 * attempted <= disk.roomBytes ? 2 * attempted : 0)
    let outcome = this.#restartLog(database)
    if (outcome === 'no room') disk.noteRefusedGrowth()
    disk.measure(database)
    while (outcome === 'no room' || (outcome === 'done' && disk.freeBytes + disk.logBytes < wanted)) {
      const result = this.#shrink(database)
      if (result === 'no room') return result
      if (result === 'empty') break
      outcome = this.#restartLog(database)
    }
    return outcome
  }

  /** Checkpoints and restarts the WAL. Unlike truncating it, this keeps its disk space allocated for later commits. */
  #restartLog(database: Database): Outcome {
    const { file, log } = this.parts
    try {
      return log.restart(database) ? 'done' : 'log in use'
    } catch (cause) {
      if (mayLackRoom(file.failure(cause))) return 'no room'
      throw cause
    }
  }

  /** Evicts a batch of entries and returns their pages to the file system. */
  #shrink(database: Database): 'shrunk' | 'empty' | 'no room' {
    const { file, disk, eviction, now, onEvicted } = this.parts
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
      onEvicted?.(evicted)
      return evicted > 0 || released > 0 ? 'shrunk' : 'empty'
    } catch (cause) {
      if (mayLackRoom(file.failure(cause))) return 'no room'
      throw cause
    }
  }
}
