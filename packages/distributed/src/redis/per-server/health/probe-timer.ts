/** Decides when a server that is down, or has missed writes, gets its next ping. */
import type { CancelTimer, Clock } from '@mtaio/core'
import { backoffDelay } from '../../transport/backoff.js'

/** The initial and maximum delay between pings, in ms. */
export const PROBES = { base: 50, cap: 1000 }
/**
 * Extra backoff for a server that keeps rejecting commands, because hosted services bill per command. While no call
 * needs the server, the ping interval grows to 10% of the time since the rejections began, up to 30 seconds.
 */
const IDLE_PROBES = { share: 0.1, cap: 30_000 }

export class ProbeTimer {
  #cancel: CancelTimer | undefined
  #count = 0
  /** Whether the pending ping uses the extended backoff (`IDLE_PROBES`), which is too long for a call to wait for. */
  #isIdle = false
  /** When the server started rejecting pings or queued writes, in ms on the monotonic clock. */
  #refusedSince: number | undefined
  #isClosed = false

  constructor(
    private readonly deps: { readonly clock: Required<Clock>; readonly random: () => number },
    private readonly probe: () => void,
  ) {}

  get isIdle(): boolean {
    return this.#isIdle
  }

  /** Makes sure that a ping follows within a second. */
  soon(): void {
    if (this.#isIdle) this.#clear()
    this.#schedule(PROBES.cap)
  }

  /** Schedules a ping, with extended backoff, after the server rejected a ping or a queued write. */
  afterRefusal(): void {
    const now = this.deps.clock.now()
    this.#refusedSince ??= now
    const idlePause = Math.min((now - this.#refusedSince) * IDLE_PROBES.share, IDLE_PROBES.cap)
    this.#schedule(Math.max(PROBES.cap, idlePause))
  }

  /** Called when the server has accepted all of its queued writes. */
  refusalsEnded(): void {
    if (this.#refusedSince !== undefined) this.reset()
  }

  /** Resets the backoff to the shortest delay. */
  reset(): void {
    this.#count = 0
    this.#refusedSince = undefined
  }

  close(): void {
    this.#isClosed = true
    this.#clear()
  }

  #schedule(cap: number): void {
    if (this.#isClosed || this.#cancel !== undefined) return
    const { clock, random } = this.deps
    this.#isIdle = cap > PROBES.cap
    const fire = (): void => {
      this.#clear()
      this.probe()
    }
    this.#cancel = clock.setTimer(fire, backoffDelay(this.#count++, { base: PROBES.base, cap }, random))
  }

  #clear(): void {
    this.#cancel?.()
    this.#cancel = undefined
    this.#isIdle = false
  }
}
