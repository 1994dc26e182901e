/**
 * Runs housekeeping in small steps on a timer, and again when the cache closes. The timer doesn't keep the process
 * alive.
 */
import type { CancelTimer, Clock } from '@mtaio/core'
import { type CacheError, CacheTimeoutError } from '@mtaio/exceptions'
import type { SqliteRetryQueue } from '../entries/retries/retry-queue.js'
import type { CacheFile } from '../file/cache-file.js'
import type { JobQueue } from '../file/job-queue.js'
import type { Housekeeping } from './housekeeping.js'

export interface BackgroundParts {
  readonly file: CacheFile
  readonly queue: JobQueue
  readonly housekeeping: Housekeeping
  readonly retryQueue: SqliteRetryQueue
  readonly clock: Required<Clock>
  onError(error: CacheError): void
}

/**
 * The delay between housekeeping steps, in ms: `urgent` when a lot of work remains, `unsaved` when LRU updates or
 * deletions are waiting to be written, and `idle` otherwise.
 */
const PAUSE = { urgent: 5, unsaved: 200, idle: 1000 }
/** How long a housekeeping step waits for the write lock, in ms. */
const LOCK_WAIT = 20
/**
 * How long `close` can spend on housekeeping, in ms. The limit is higher after a bulk invalidation, because this
 * process might be the last to use the file, leaving no other to reclaim the space.
 */
const CLOSING_TIME = { usual: 250, afterInvalidation: 30_000 }

export class Background {
  #cancelTimer: CancelTimer | undefined
  #isStarted = false
  #isClosed = false
  /** The code of the last reported error, so that a persistent failure is only reported once. */
  #reported: string | undefined

  constructor(private readonly parts: BackgroundParts) {}

  /** Starts the housekeeping timer. It's called when the file is opened, so an unused cache never creates a timer. */
  start(): void {
    if (this.#isStarted) return
    this.#isStarted = true
    this.#schedule(PAUSE.unsaved)
  }

  /**
   * Stops the timer and runs final housekeeping. This is a short-lived process's only chance to write its LRU updates
   * and queued deletions.
   */
  async close(): Promise<void> {
    const { clock, housekeeping } = this.parts
    this.#isClosed = true
    this.#cancelTimer?.()
    const began = clock.now()
    const hasTime = (): boolean =>
      clock.now() - began < (housekeeping.hasInvalidated ? CLOSING_TIME.afterInvalidation : CLOSING_TIME.usual)
    try {
      while (((await this.#step()) || (housekeeping.hasUnsavedUses && this.parts.file.isOpen)) && hasTime());
    } catch {
      // Leave the remaining housekeeping to another process or the next run.
    }
  }

  #schedule(pause: number): void {
    if (!this.#isClosed) this.#cancelTimer = this.parts.clock.setTimer(() => void this.#run(), pause)
  }

  async #run(): Promise<void> {
    const { housekeeping, retryQueue, file, onError } = this.parts
    try {
      const isUrgent = await this.#step()
      this.#reported = undefined
      const hasUnsaved = file.isOpen && housekeeping.hasUnsavedUses
      this.#schedule(isUrgent ? PAUSE.urgent : hasUnsaved ? PAUSE.unsaved : PAUSE.idle)
    } catch (cause) {
      const error = file.failure(cause)
      const isLocked = error instanceof CacheTimeoutError
      this.#schedule(isLocked ? PAUSE.unsaved : PAUSE.idle)
      // If deletions are queued for retry, their callers already received this error, so don't report it again.
      if (isLocked || this.#isClosed || retryQueue.hasDeletions || error.code === this.#reported) return
      this.#reported = error.code
      onError(error)
    }
  }

  /** Runs one housekeeping step. Returns `true` if urgent work remains. */
  async #step(): Promise<boolean> {
    const { file, queue, housekeeping, retryQueue, clock } = this.parts
    file.closeIfReplaced()
    if (!file.isOpen && retryQueue.isEmpty) return false
    const deadline = clock.now() + LOCK_WAIT
    const chores = await queue.read({
      deadline,
      run: (database) => database.read(() => housekeeping.findChores(database)),
    })
    if (chores === undefined) return false
    return queue.write({ purpose: 'upkeep', deadline, run: (database) => housekeeping.doChores(database, chores) })
  }
}
