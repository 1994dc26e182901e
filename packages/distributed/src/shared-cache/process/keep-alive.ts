/**
 * Keeps the process alive while a cache operation is pending. Stores unref their sockets and timers so that an idle
 * cache lets a script exit. Without this module, Node.js could also exit in the middle of an awaited operation.
 */
import { runDetached } from '@mtaio/core/engine'
import { realSetInterval } from '../../event-loop.js'

let holders = 0
let timer: NodeJS.Timeout | undefined

export interface KeepAlive {
  /** Keeps the process alive until the matching call to `release`. */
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

/**
 * A no-op for caches that use a test's timers. Their operations may never finish, because the test can stop advancing
 * the clock.
 */
export const NO_KEEP_ALIVE: KeepAlive = { hold: () => undefined, release: () => undefined }
