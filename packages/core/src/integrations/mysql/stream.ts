/** Feeds binary log events from a connection to a `LogReader`, yielding regularly to avoid blocking the event loop. */
import { setBackgroundTimer, systemClock } from '../../async/clock.js'
import type { Position } from './binlog/position.js'
import type { Connection } from './connection.js'
import { isServerError } from './errors.js'
import type { LogReader } from './reader.js'

/**
 * If the backlog exceeds this size, the follower skips it and invalidates all its tables instead. The value is the
 * maximum size of a binary log file.
 */
const MAX_BACKLOG_BYTES = 1024 ** 3
/** How long to process events before yielding to the event loop, in milliseconds. */
const SLICE = 8

export class LogStream {
  /** Events that haven't been processed yet, in reverse order so that `pop` returns the next one. */
  #pending: Uint8Array[] = []

  constructor(
    readonly connection: Pick<Connection, 'events' | 'isBroken' | 'close'>,
    readonly reader: LogReader,
  ) {}

  /** Reads events up to `end`. Returns `false` if the log was purged or replaced, or the backlog is too large. */
  async readTo(end: Position): Promise<boolean> {
    const { reader } = this
    let bytes = 0
    let breakAt = systemClock.now() + SLICE
    while (!reader.hasReached(end)) {
      const event = this.#pending.pop() ?? (await this.#receive())
      if (event === undefined) return false
      reader.take(event)
      bytes += event.length
      if (reader.isLost || bytes > MAX_BACKLOG_BYTES) return false
      if (systemClock.now() < breakAt) continue
      await new Promise<void>((resolve) => setBackgroundTimer(resolve, 0))
      breakAt = systemClock.now() + SLICE
    }
    return true
  }

  /** Waits for the next event. Returns `undefined` if the server does not have it. */
  async #receive(): Promise<Uint8Array | undefined> {
    try {
      this.#pending = (await this.connection.events()).reverse()
    } catch (error) {
      if (!isServerError(error, 'ER_SOURCE_FATAL_ERROR_READING_BINLOG')) throw error
    }
    return this.#pending.pop()
  }
}
