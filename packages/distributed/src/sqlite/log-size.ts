/**
 * Keeps the write-ahead log short.
 *
 * SQLite starts the log anew only if all of it was copied when a write begins. While several processes write without a pause that
 * never happens, and the log would grow without end. A truncating checkpoint keeps the other writers out while it copies. No
 * checkpoint gets past the snapshot of an open read transaction, though: that can only be reported.
 */
import type { CacheError } from '@mtaio/exceptions'
import type { Database } from './database.js'
import type { DiskShare } from './disk-share.js'
import { fileError } from './errors.js'
import { PAGE_BYTES } from './schema.js'

/** The log is looked at after so many commits, also if they stored nothing. */
const COMMITS_PER_CHECK = 256
/** A reader is reported when the log has grown by half of `maxBytes` behind it, within these bounds. */
const PINNED_BYTES = { min: 1024 * 1024, max: 64 * 1024 * 1024 }

export class LogSize {
  #mustShrink = false
  #commitsSinceCheck = 0
  /** The frame that checkpoints do not get past, and the length of the log in frames when that was first seen. */
  #pin: { readonly frame: number; readonly length: number; isReported: boolean } | undefined

  constructor(
    private readonly disk: DiskShare,
    private readonly onError: (error: CacheError) => void,
  ) {}

  get isTooLong(): boolean {
    return this.disk.logBytes > 2 * this.disk.limits.wal
  }

  checkAfterCommit(): void {
    this.#commitsSinceCheck = COMMITS_PER_CHECK
  }

  shrinkAfterCommit(): void {
    this.#mustShrink = true
  }

  /** Does not wait for other processes, and tries again after the next commit. */
  afterCommit(database: Database): void {
    if (++this.#commitsSinceCheck > COMMITS_PER_CHECK) {
      this.#commitsSinceCheck = 0
      this.#mustShrink ||= this.isTooLong
    }
    if (!this.#mustShrink) return
    this.#mustShrink = false
    const [isBusy, length, copied] = database.sql('PRAGMA wal_checkpoint(TRUNCATE)').get<[number, number, number]>()!
    this.#mustShrink = isBusy !== 0
    if (!isBusy) this.#pin = undefined
    // The numbers are -1 while another process is making a checkpoint.
    else if (length >= 0) this.#notePin(database, copied, length)
  }

  #notePin({ path }: Database, frame: number, length: number): void {
    if (this.#pin?.frame !== frame) this.#pin = { frame, length, isReported: false }
    const limit = Math.min(Math.max(this.disk.limits.maxBytes / 2, PINNED_BYTES.min), PINNED_BYTES.max)
    if (this.#pin.isReported || (length - this.#pin.length) * PAGE_BYTES < limit) return
    this.#pin.isReported = true
    this.onError(fileError(path, 'LOG_PINNED'))
  }
}
