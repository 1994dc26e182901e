/**
 * The timers that declare reads late during congestion. Reads that are sent together share one, so that their loaders
 * start in one tick and can still be batched.
 */
import type { CancelTimer, Clock } from '@mtaio/core'
import { realSetImmediate } from '../../event-loop.js'

export class SharedTimers {
  /** The callbacks of this event loop iteration's timers, by delay. */
  readonly #timers = new Map<number, Set<() => void>>()

  constructor(private readonly clock: Required<Clock>) {}

  /** Calls `callback` once a read that starts now has had `delay` ms to receive its reply. */
  set(callback: () => void, delay: number): CancelTimer {
    const callbacks = this.#timers.get(delay) ?? this.#start(delay)
    callbacks.add(callback)
    return () => void callbacks.delete(callback)
  }

  /**
   * A busy event loop must not make reads late, or the congestion would never end. Two zero-delay timers therefore
   * start the delay after the next iteration, which sends the reads that start in `setImmediate`.
   */
  #start(delay: number): Set<() => void> {
    const callbacks = new Set<() => void>()
    const callAll = (): void => {
      for (const callback of callbacks) callback()
    }
    // Timers run before sockets are read, so the immediate lets replies that have already arrived cancel their callbacks.
    const startDelay = (): void => void this.clock.setTimer(() => realSetImmediate(callAll), delay)
    this.#timers.set(delay, callbacks)
    const stopSharing = (): void => {
      if (this.#timers.get(delay) === callbacks) this.#timers.delete(delay)
    }
    // The timer below never fires if a test discards its fake timers.
    realSetImmediate(stopSharing)
    this.clock.setTimer(() => {
      stopSharing()
      this.clock.setTimer(startDelay, 0)
    }, 0)
    return callbacks
  }
}
