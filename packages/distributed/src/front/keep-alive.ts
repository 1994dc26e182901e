/**
 * Keeps the process alive while a caller waits. The sockets and timers of stores do not, so that an idle cache lets a script end.
 * Without this, Node would exit inside an `await` whenever a call waits for one of those alone.
 */
import { runDetached } from '@mtaio/core/engine'
import { realSetInterval } from '../event-loop.js'

let holders = 0
let timer: NodeJS.Timeout | undefined

export interface KeepAlive {
  /** To be followed by one `release`. */
  hold(): void
  release(): void
}

export const PROCESS: KeepAlive = {
  hold() {
    if (holders++ > 0) return
    timer ??= runDetached(() => realSetInterval(() => undefined, 2 ** 30))
    timer.ref()
  },
  release() {
    if (--holders === 0) timer?.unref()
  },
}

/** For a cache on a test's timers. Its calls may never end, because the test may stop moving the clock. */
export const NO_KEEP_ALIVE: KeepAlive = { hold: () => undefined, release: () => undefined }
