/** Pauses and deadlines for work that a caller awaits. Unlike the clock's own timers, these keep the process alive. */
import type { Clock } from '@mtaio/core'
import { PROCESS } from '../../../shared-cache/process/keep-alive.js'

export class Timers {
  constructor(private readonly clock: Required<Clock>) {}

  /** Keeps the process alive until `run` settles, even if it's only waiting on unreferenced timers. */
  async keptAlive<R>(run: () => Promise<R>): Promise<R> {
    PROCESS.hold()
    try {
      return await run()
    } finally {
      PROCESS.release()
    }
  }

  pause(ms: number): Promise<void> {
    return this.keptAlive(() => new Promise((resolve) => void this.clock.setTimer(resolve, ms)))
  }

  /** Waits for `promise`, but resolves to `otherwise` if the deadline passes first. */
  until<R, Late>(deadline: number, promise: Promise<R>, otherwise: Late): Promise<R | Late> {
    const { clock } = this
    return this.keptAlive(
      () =>
        new Promise<R | Late>((resolve, reject) => {
          const cancel = clock.setTimer(() => resolve(otherwise), Math.max(0, deadline - clock.now()))
          promise.finally(cancel).then(resolve, reject)
        }),
    )
  }
}
