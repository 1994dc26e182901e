/**
 * Limits how much of the disk a cache file uses. SQLite needs free space even to delete, because every commit goes to
 * the write-ahead log (WAL) first.
 *
 * - If the disk has too little space for `maxBytes`, the limits are lowered so that eviction leaves a margin free.
 * - Another program can use up that margin at any time, so the `-reserve` file sets aside enough space to commit
 *   evictions.
 */

import { randomBytes } from 'node:crypto'
import { dirname } from 'node:path'
import { fs } from '../../builtins.js'
import type { CacheFile } from './cache-file.js'
import type { Database } from './database.js'
import { fileSizeLimit, freeBytesIn, sizeOf } from './file-system.js'
import { type Limits, limitsOf } from './limits.js'
import { PAGE_BYTES } from './schema.js'

/** The cache leaves a quarter of its available disk space free, up to this many bytes. */
const MAX_MARGIN = 32 * 1024 * 1024
/**
 * When SQLite starts reusing the write-ahead log, it truncates the log to this multiple of the checkpoint threshold
 * (`limits.wal`).
 */
export const LOG_SLACK = 1.25
/**
 * After the file hits a disk quota, its size at that point is used as the limit for this many ms. The limit then
 * expires, in case the quota has been raised.
 */
const CEILING_TTL = 600_000

export class DiskShare {
  /** The effective limits: those derived from `maxBytes`, or lower ones if disk space is short. */
  limits: Limits
  #ceiling = { bytes: 0, until: 0 }
  /** Waiting for this limit to fail a write is too late: if both files have reached it, no eviction can be committed. */
  #fileSizeLimit: number | undefined

  constructor(
    private readonly file: CacheFile,
    private readonly configured: Limits,
    private readonly now: () => number,
  ) {
    this.limits = configured
  }

  get fileBytes(): number {
    return sizeOf(this.file.realPath)
  }

  get logBytes(): number {
    return sizeOf(`${this.file.realPath}-wal`)
  }

  get freeBytes(): number {
    return freeBytesIn(dirname(this.file.realPath))
  }

  /** The total space available to the cache: its current files plus free disk space, capped by any known limit. */
  get roomBytes(): number {
    this.#fileSizeLimit ??= fileSizeLimit()
    const onDisk = this.fileBytes + this.logBytes + sizeOf(this.#reservePath) + this.freeBytes
    const room = Math.min(onDisk, this.#fileSizeLimit)
    return this.now() < this.#ceiling.until ? Math.min(room, this.#ceiling.bytes) : room
  }

  /** Recomputes the limits from the available disk space, and configures the WAL size to match. */
  measure(database: Database): void {
    const room = this.roomBytes
    const usable = Math.floor(room - Math.min(room / 4, MAX_MARGIN))
    this.limits = usable < this.configured.maxBytes ? limitsOf(usable) : this.configured
    const { wal } = this.limits
    database.exec(`
      PRAGMA wal_autocheckpoint = ${Math.floor(wal / PAGE_BYTES)};
      PRAGMA journal_size_limit = ${Math.floor(wal * LOG_SLACK)}`)
  }

  /**
   * Records that the file couldn't grow. If the disk has free space, the cause is a quota or a similar limit. We can't
   * query those, so the current size becomes the limit.
   */
  noteRefusedGrowth(): void {
    const { logBytes } = this
    if (this.freeBytes <= logBytes) return
    this.#ceiling = { bytes: Math.max(this.fileBytes, logBytes), until: this.now() + CEILING_TTL }
  }

  /**
   * Creates the `-reserve` file, a filler that can be deleted to free space when the disk is full. It's skipped if the
   * cache file is small or the disk is already short of space.
   */
  keepReserve(): void {
    const { wal } = this.limits
    const bytes = Math.floor(Math.min(wal * LOG_SLACK, this.configured.maxBytes / 16))
    const [fileBytes, reserved] = [this.fileBytes, sizeOf(this.#reservePath)]
    if (reserved > 0 || fileBytes < 2 * bytes || this.freeBytes < bytes + wal) return
    try {
      // Write random bytes, because zeros wouldn't reserve any space on a compressing file system.
      fs().writeFileSync(this.#reservePath, randomBytes(bytes), { mode: 0o600, flag: 'wx' })
    } catch {
      // Either another process created the reserve first, or the disk filled up and the partial file serves as the
      // reserve.
    }
  }

  /** Deletes the `-reserve` file if it's now larger than the cache file. */
  dropNeedlessReserve(): void {
    if (this.fileBytes < sizeOf(this.#reservePath)) this.releaseReserve()
  }

  releaseReserve(): void {
    fs().rmSync(this.#reservePath, { force: true })
  }

  get #reservePath(): string {
    return `${this.file.realPath}-reserve`
  }
}
