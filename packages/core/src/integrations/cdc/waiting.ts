/**
 * A follower's timers and sockets don't keep the process alive, because nobody waits for a background poll. Only the
 * calls that the application awaits do, such as `sync` and `close`.
 */
import { setBackgroundTimer, systemClock, withTimeout } from '../../async/clock.js'
import { FOREVER } from '../../input/duration.js'

/** Keeps the process alive until `outcome` settles. */
export function keepingAlive<T>(outcome: Promise<T>): Promise<T> {
  return withTimeout(systemClock, outcome, FOREVER, () => undefined)
}

/** Applies a timeout to a database's response, without keeping the process alive. */
export function within<T>(
  timeout: number,
  answer: Promise<T>,
  late: (reason: string) => Error = (reason) => new Error(reason),
): Promise<T> {
  return new Promise((resolve, reject) => {
    const cancel = setBackgroundTimer(() => reject(late(`no answer within ${timeout} ms`)), timeout)
    answer.finally(cancel).then(resolve, reject)
  })
}
