/**
 * Keeps a file near its limit and free of what has ended. Part of that goes with the writes, so that it keeps up with any load and also
 * happens in a process that lives for a moment. The rest is done in steps that `background.ts` asks for.
 */
import type { CacheError } from '@mtaio/exceptions'
import type { Backlog } from '../entries/backlog.js'
import { fitChanges, forgetOldChanges, hasOldChanges } from '../entries/change-log.js'
import type { OldRow } from '../entries/entry-rows.js'
import { resume, unclaimedInvalidations } from '../entries/invalidation.js'
import { hasEndedLeases, removeEndedLeases } from '../entries/leases.js'
import { forgetRewrites, hasOldRewrites } from '../entries/rewrites.js'
import type { CacheFile } from '../file/cache-file.js'
import type { Database } from '../file/database.js'
import { DiskShare } from '../file/disk-share.js'
import { fileError } from '../file/errors.js'
import type { Obstacle, Purpose, WriteHooks } from '../file/job-queue.js'
import type { Limits } from '../file/limits.js'
import { LogSize } from '../file/log-size.js'
import { freePages, pageCount, releasePages } from '../file/pages.js'
import { PAGE_BYTES } from '../file/schema.js'
import { Eviction } from './eviction.js'
import { ExpirySweep, removeExpired } from './expiry.js'
import { FullDisk } from './full-disk.js'

/** What one commit frees at most beyond twice what it has stored: a file far above its limit shrinks in steps. */
const FREE_STEP_BYTES = 256 * 1024
/** Eviction looks at one row for so many bytes that it is to free, at most. */
const BYTES_PER_CANDIDATE = 32
/** Free pages stay in the file for later writes, up to this many or an eighth of it. */
const SPARE_PAGES = 64

export interface HousekeepingParts {
  readonly file: CacheFile
  readonly limits: Limits
  readonly backlog: Backlog
  now(): number
  onError(error: CacheError): void
  /** Called after the commit that has evicted them. */
  readonly onEvicted?: ((count: number) => void) | undefined
}

/** What a step has to do. */
export interface Chores {
  readonly database: Database
  readonly expired: readonly OldRow[]
}

export class Housekeeping implements WriteHooks {
  /** Whether this process has removed entries in bulk, and so owes the disk their room. */
  hasInvalidated = false
  /** Whether it has deleted anything. A few large values count as bulk once their pages turn out to be surplus. */
  hasDeleted = false
  readonly #eviction = new Eviction()
  readonly #sweep = new ExpirySweep()
  /** `Database.storedBytes` when the transaction began, and when the size was last looked at. */
  #storedAtBegin = 0
  #storedAtCheck = 0
  #evictedAtBegin = 0
  /** Only a process that stores evicts: a tool that looks into a file need not know its limit. */
  #mayBeTooLarge = false
  /** The connection that the size of the log was set for. */
  #configured: Database | undefined
  readonly #disk: DiskShare
  readonly #log: LogSize
  readonly #fullDisk: FullDisk

  constructor(private readonly parts: HousekeepingParts) {
    this.#disk = new DiskShare(parts.file, parts.limits, parts.now)
    this.#log = new LogSize(this.#disk, parts.onError)
    this.#fullDisk = new FullDisk({ ...parts, disk: this.#disk, log: this.#log, eviction: this.#eviction })
  }

  get hasUnsavedUses(): boolean {
    return this.#eviction.hasUnsavedUses
  }

  /** Whether writes fail or wait because no room can be made on the disk. */
  get isOutOfRoom(): boolean {
    return this.#fullDisk.isStuck
  }

  noteUse(id: number): void {
    this.#eviction.noteUse(id)
  }

  beforeBegin(database: Database): void {
    const { backlog, now } = this.parts
    if (this.#configured !== database) {
      this.#disk.measure(database)
      this.#log.noteOpened()
    }
    this.#configured = database
    this.#storedAtBegin = database.storedBytes
    this.#evictedAtBegin = this.#eviction.evicted
    if (backlog.isEmpty) return
    backlog.write(database, now(), () => this.#log.checkRoom(database, 0))
    this.#log.checkAfterCommit()
  }

  isFull(database: Database): boolean {
    return database.storedBytes - this.#storedAtBegin > this.#disk.limits.wal / 4
  }

  beforeCommit(database: Database): void {
    const isFirstWrite = this.#storedAtBegin === 0 && database.storedBytes > 0
    if (isFirstWrite) this.#storedAtCheck = 0
    const unchecked = database.storedBytes - this.#storedAtCheck
    // While the disk counts as full, each commit measures it again, so that the limits rise as soon as it has room.
    if (isFirstWrite || unchecked >= this.#disk.limits.unchecked || this.isOutOfRoom) {
      // A commit that cannot fit in both the log and the file would fill the disk before it fails.
      if (2 * (database.storedBytes - this.#storedAtBegin) > this.#disk.roomBytes)
        throw fileError(database.path, 'DISK_FULL')
      const now = this.parts.now()
      this.#storedAtCheck = database.storedBytes
      this.#mayBeTooLarge = true
      this.#disk.measure(database)
      this.#disk.keepReserve()
      this.#log.checkAfterCommit()
      this.#tidy(database, this.#sweep.findExpired(database, now), now)
    }
    if (this.#mayBeTooLarge) this.#makeRoom(database, Math.max(0, unchecked))
    fitChanges(database, this.#disk.limits.changes)
    this.#log.checkRoom(database, database.storedBytes - this.#storedAtBegin)
  }

  afterCommit(database: Database, purpose: Purpose): void {
    // Behind a blocked log, deletions go on while other writes are refused.
    const hasStored = database.storedBytes > this.#storedAtBegin
    if (hasStored || (purpose !== 'upkeep' && !this.#log.isBlocked)) this.#fullDisk.noteProgress()
    this.parts.onEvicted?.(this.#eviction.evicted - this.#evictedAtBegin)
    try {
      this.#log.afterCommit(database)
    } catch {
      // The commit stands. The next write meets the same trouble, if it lasts, and reports it.
    }
  }

  recover(error: CacheError, purpose: Purpose): Obstacle | undefined {
    const { file } = this.parts
    if (!file.isOpen) {
      // Opening the file takes room, too.
      this.#disk.releaseReserve()
      return undefined
    }
    const { storedBytes } = file.database()
    this.#mayBeTooLarge ||= purpose !== 'upkeep' && storedBytes > 0
    return this.#fullDisk.recover(error, purpose, storedBytes - this.#storedAtBegin)
  }

  /** The last connection that closes copies the log into the file, which may shrink only then. */
  afterClose(): void {
    try {
      if (this.#configured !== undefined) this.#disk.dropNeedlessReserve()
    } catch {
      // The next process that tidies up removes it.
    }
  }

  /** Looks for work without taking the write lock; `undefined` if there is none. */
  findChores(database: Database): Chores | undefined {
    const now = this.parts.now()
    database.checkVersion()
    const expired = this.#sweep.findExpired(database, now)
    const isDue =
      expired.length > 0 ||
      this.hasUnsavedUses ||
      !this.parts.backlog.isEmpty ||
      this.#log.isTooLong ||
      hasEndedLeases(database, now) ||
      hasOldRewrites(database, now)
    return isDue || this.#hasUrgentWork(database, now) ? { database, expired } : undefined
  }

  /** Takes one step in a write transaction. Returns whether the next one should follow at once. */
  doChores(database: Database, chores: Chores): boolean {
    const now = this.parts.now()
    const hasMoreExpired = this.#tidy(database, chores.database === database ? chores.expired : [], now)
    const surplus = surplusPages(database)
    if (surplus > 0) {
      this.hasInvalidated ||= this.hasDeleted
      releasePages(database, Math.min(surplus + SPARE_PAGES, FREE_STEP_BYTES / PAGE_BYTES))
      // The file gets shorter with a checkpoint.
      if (surplusPages(database) <= 0) this.#log.shrinkAfterCommit()
    }
    this.#log.checkAfterCommit()
    this.#disk.dropNeedlessReserve()
    return hasMoreExpired || this.#hasUrgentWork(database, now)
  }

  #hasUrgentWork(database: Database, now: number): boolean {
    if (this.#mayBeTooLarge || hasOldChanges(database, now)) return true
    return unclaimedInvalidations(database, now).length > 0 || surplusPages(database) > 0
  }

  /** Returns whether more entries have probably expired. */
  #tidy(database: Database, expired: readonly OldRow[], now: number): boolean {
    this.#eviction.saveUses(database)
    resume(database, unclaimedInvalidations(database, now), now)
    forgetOldChanges(database, now)
    forgetRewrites(database, this.#disk.limits.rewrites, now)
    removeEndedLeases(database, now)
    return removeExpired(database, expired, now)
  }

  /** @param stored - what this process has stored since it last looked at the size */
  #makeRoom(database: Database, stored: number): void {
    const { used } = this.#disk.limits
    const maxBytes = FREE_STEP_BYTES + 2 * stored
    const usedBytes = (): number => (pageCount(database) - freePages(database)) * PAGE_BYTES
    // A disk may be short of room for a moment only, so its margin is regained no faster than entries are stored.
    const target = Math.min(this.parts.limits.used, Math.max(used, usedBytes() - 2 * stored))
    const excess = (): number => usedBytes() - target
    const wanted = excess()
    let isDone = wanted <= maxBytes
    if (wanted > 0) {
      const now = this.parts.now()
      // What is invalidated already goes before what is live.
      const invalidated = unclaimedInvalidations(database, now)
      if (invalidated.length > 0) resume(database, invalidated, now)
      const bytes = Math.min(invalidated.length > 0 ? excess() : wanted, maxBytes)
      if (bytes > 0 && !this.#eviction.evict(database, bytes, maxBytes / BYTES_PER_CANDIDATE, now)) isDone = false
    }
    // A large value makes the file grow before room is made for it.
    const overshoot = Math.min(pageCount(database) * PAGE_BYTES - used, freePages(database) * PAGE_BYTES)
    if (overshoot > this.#disk.limits.wal / 2) {
      releasePages(database, Math.ceil(Math.min(overshoot, maxBytes) / PAGE_BYTES))
      isDone &&= overshoot <= maxBytes
    }
    this.#mayBeTooLarge = !isDone
  }
}

function surplusPages(database: Database): number {
  // A copy that a tool has made may lack incremental vacuum, and could never get rid of them.
  if (database.number('PRAGMA auto_vacuum') === 0) return 0
  return freePages(database) - Math.max(SPARE_PAGES, Math.floor(pageCount(database) / 8))
}
