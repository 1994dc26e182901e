/** Keeps this client's view of the state up to date. Calls trigger the poll, so an idle client sends nothing. */
import { LONG_AGO } from '@mtaio/core/engine'
import { MAX_CURRENT_AGE, MAX_STATE_AGE, STATE_TIMEOUT } from '../format/state-limits.js'
import { oldLayoutOf } from '../legacy/old-layout.js'
import type { Replica } from '../per-server/replica.js'
import type { ReplicaSet } from '../replicas/replica-set.js'
import type { AgreedState } from './agreed-state.js'

export class StatePoll {
  /** When the last finished poll began, by `ClusterClock.elapsed`. */
  #readAt = LONG_AGO
  #running: Promise<void> | undefined
  /** Calls wait on this promise while the state is too old. Sharing one promise preserves their order. */
  #waiting: Promise<void> | undefined

  constructor(
    private readonly replicas: ReplicaSet,
    private readonly agreed: AgreedState,
    private readonly readState: (replica: Replica) => Promise<unknown>,
  ) {}

  /**
   * Starts a poll if one is due. Returns a promise if the state is too old for a call to proceed.
   *
   * @param isSettled - True if the key space is current and there's no evidence to the contrary.
   */
  refresh(deadline: number, isSettled: boolean): Promise<void> | undefined {
    const { replicas } = this
    if (this.#waiting === undefined) {
      const age = this.#age
      if (age < (isSettled ? oldLayoutOf(replicas.slotStrategy).pollInterval : MAX_STATE_AGE / 2)) return undefined
      if (age < (this.agreed.state === 'current' ? MAX_CURRENT_AGE : MAX_STATE_AGE)) return void this.#poll()
    }
    if (deadline < replicas.deps.clock.now() + STATE_TIMEOUT) return this.refreshNow(deadline)
    this.#waiting ??= this.refreshNow(deadline).finally(() => {
      this.#excuseNextCalls()
      this.#waiting = undefined
    })
    return this.#waiting
  }

  /** Polls immediately. Waits only briefly for an unresponsive server, and never rejects. */
  refreshNow(deadline: number): Promise<void> {
    const { replicas } = this
    return replicas.timers.until(Math.min(deadline, replicas.deps.clock.now() + STATE_TIMEOUT), this.#poll(), undefined)
  }

  /** Returns a promise if the first read after an idle period must wait for the poll that its call started. */
  beforeJudging(deadline: number): Promise<void> | undefined {
    if (this.#running === undefined || this.#age <= oldLayoutOf(this.replicas.slotStrategy).maxAgeForReads)
      return undefined
    return this.refreshNow(deadline).then(() => this.#excuseNextCalls())
  }

  /** Resolves after a poll that begins after this call. */
  async pollAnew(): Promise<void> {
    await this.#running
    await this.#poll()
  }

  /** @param at - when a read of the state began, by `ClusterClock.elapsed` */
  noteRead(at: number): void {
    this.#readAt = Math.max(this.#readAt, at)
  }

  get #age(): number {
    return this.replicas.time.elapsed() - this.#readAt
  }

  /** Keeps subsequent calls from waiting for an unresponsive server again. */
  #excuseNextCalls(): void {
    this.noteRead(this.replicas.time.elapsed() - MAX_STATE_AGE / 2)
  }

  #poll(): Promise<void> {
    const { replicas } = this
    const began = replicas.time.elapsed()
    this.#running ??= Promise.all(replicas.all.map((replica) => replica.isUp && this.readState(replica))).then(() => {
      this.noteRead(began)
      this.#running = undefined
    })
    return this.#running
  }
}
