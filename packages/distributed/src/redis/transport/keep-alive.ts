/** Keeps the process alive while something is awaited: sockets and timers of this package do not. */
import { runDetached } from '@mtaio/core/engine'

let awaited = 0
let timer: NodeJS.Timeout | undefined

/** To be followed by one `release`. */
export function keepAlive(): void {
  if (awaited++ > 0) return
  timer ??= runDetached(() => setInterval(() => undefined, 2 ** 30))
  timer.ref()
}

export function release(): void {
  if (--awaited === 0) timer?.unref()
}
