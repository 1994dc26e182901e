/**
 * Bounds how many keys are with the store at a time, because each takes a few kilobytes meanwhile. The other keys wait in a backlog.
 * While the store works off a backlog, the wait of every call is measured from the store's latest answer, and not from the call.
 */
import type { CancelTimer, Clock } from '@mtaio/core'
import { setWaitingTimer } from '@mtaio/core/engine'
import { CacheTimeoutError } from '@mtaio/exceptions'
import type { StoreCall } from '../../store/cache-store.js'
import { markRefused } from '../../store/outcome.js'
import { aboutMs, LIMIT_ADVICE } from '../../store/timeouts.js'
import { Backlog } from './backlog.js'

/** The limit for the calls of one key each. A call for many keys has a smaller window of its own, so that it delays no other call. */
const MAX_KEYS_AT_ONCE = 10_000
const MAX_CLEAN_UPS_AT_ONCE = 1000
/** A call counts as large above this weight, bytes. That is a few percent of the smallest usual backlog. */
const LARGE_CALL = 4 * 2 ** 20
/** A call counts as small up to this weight, bytes. That covers a logout, a counter, and a session of 15 kB. */
const SMALL_CALL = 32 * 2 ** 10
/** The room that only small calls can take, bytes. It holds the logins of about a thousand requests at a time. */
const RESERVE = 2 * 2 ** 20

/** A queue that waits for room in a window. */
export interface Applicant {
  /** Returns `false` if the queue no longer needs the room. Otherwise `Window.leave` has to follow. */
  admit(window: Window): boolean
}

/** What the queues of all namespaces of one client share. */
export class Admission {
  readonly window = new Window(this, MAX_KEYS_AT_ONCE)
  /** For the clean-ups of the calls that a backlog has no room for. */
  readonly cleanUps = new Window(this, MAX_CLEAN_UPS_AT_ONCE)
  /** For those that find no room either. They do not wait for the store, so this window is soon free again. */
  readonly overflow = new Window(this, MAX_CLEAN_UPS_AT_ONCE)
  readonly backlog = new Backlog()
  /** Large calls have a backlog of their own, so that one of them does not get all other calls refused. */
  readonly batchBacklog = new Backlog()
  /** Small calls use this one first, so that they also find room beside a burst of large values. */
  readonly reserve = new Backlog()
  /** False if the latest round has failed to reach the store. */
  isStoreAnswering = true
  #position = 0
  #progressAt = Number.NEGATIVE_INFINITY

  /** @param storeName - returns the servers or the file that calls wait for */
  constructor(
    private readonly clock: Required<Clock>,
    readonly storeName: () => string = () => 'the store',
  ) {}

  /** Returns the backlog that takes or refuses a call. @param weight - of all its keys, bytes */
  backlogFor(weight: number): Backlog {
    const { reserve, backlog, batchBacklog } = this
    if (weight <= SMALL_CALL && reserve.bytes < RESERVE) return reserve
    return weight <= LARGE_CALL || (batchBacklog.isFull && backlog.canSpare(weight)) ? backlog : batchBacklog
  }

  /** Numbers the calls of the client, from 1. */
  nextPosition(): number {
    return ++this.#position
  }

  noteProgress(): void {
    this.#progressAt = this.clock.now()
  }

  deadlineOf({ deadline, timeout, isOptional }: StoreCall): number {
    return isOptional ? deadline : Math.max(deadline, this.#progressAt + timeout)
  }

  /** Returns the limits for a call that has waited for its turn. */
  extended(call: StoreCall): StoreCall {
    const deadline = this.deadlineOf(call)
    return deadline === call.deadline ? call : { ...call, deadline }
  }

  /** Calls `fire` at the deadline of a call, which may move meanwhile. */
  setDeadlineTimer(call: StoreCall, fire: (deadline: number) => void): CancelTimer {
    let cancel: CancelTimer
    const wait = (deadline: number): void => {
      const check = (): void => (this.deadlineOf(call) > deadline ? wait(this.deadlineOf(call)) : fire(deadline))
      cancel = setWaitingTimer(this.clock, check, Math.max(0, deadline - this.clock.now()))
    }
    wait(this.deadlineOf(call))
    return () => cancel()
  }

  /** Nothing was sent, so the call counts as refused. @param what - such as `'a read'` */
  lateError(what: string, { timeout }: StoreCall): Error {
    const text = `${what} has waited ${aboutMs(timeout)} for ${this.storeName()} to answer earlier changes, and was not sent`
    return markRefused(new CacheTimeoutError(`${text}; ${LIMIT_ADVICE}`))
  }

  /**
   * Returns the error for a read that has failed after its turn. A store's timeout names only the time that was left, which is
   * next to nothing behind a write that has timed out.
   *
   * @param timeLeft - when the read went to the store, ms
   */
  errorAfterTurn(error: unknown, { timeout }: StoreCall, timeLeft: number): unknown {
    if (!(error instanceof CacheTimeoutError) || timeLeft >= timeout / 2) return error
    const { code, key, node, causes } = error
    const text = `a read has waited most of its ${aboutMs(timeout)} for ${node ?? this.storeName()} to answer earlier changes`
    return new CacheTimeoutError(`${text}; ${LIMIT_ADVICE}`, { code, key, node, causes, cause: error })
  }

  /** Waits for the turn of a call. @throws CacheTimeoutError at its deadline */
  limit(what: string, turn: Promise<unknown>, call: StoreCall): Promise<unknown> {
    return new Promise((resolve, reject) => {
      const cancel = this.setDeadlineTimer(call, () => reject(this.lateError(what, call)))
      void turn.then(resolve, reject).then(cancel)
    })
  }

  /**
   * Returns the limits for the clean-up of a call that has failed before its turn. If the store answers, the clean-up gets
   * time of its own: the store would take a deadline that has passed for an outage.
   */
  afterLate(call: StoreCall, timeout: number): StoreCall {
    return this.isStoreAnswering ? { ...call, timeout, deadline: this.clock.now() + timeout } : call
  }
}

/** Admits a fixed number of queues, and the others in the order of their arrival. */
export class Window {
  #backlog: (Applicant | undefined)[] = []
  #next = 0
  #isAdmitting = false

  constructor(
    private readonly admission: Admission,
    private free: number,
  ) {}

  enter(applicant: Applicant): void {
    if (this.free > 0 && this.#backlog.length === 0) this.#admit(applicant)
    else this.#backlog.push(applicant)
  }

  /** @param hasAnswer - whether the store has answered the queue that leaves */
  leave(hasAnswer: boolean): void {
    this.free++
    // A queue may leave while it is being admitted. The loop below then goes on, and the stack does not grow.
    if (this.#backlog.length === 0 || this.#isAdmitting) return
    if (hasAnswer) this.admission.noteProgress()
    this.#isAdmitting = true
    while (this.free > 0 && this.#next < this.#backlog.length) {
      const applicant = this.#backlog[this.#next]!
      this.#backlog[this.#next++] = undefined
      this.#admit(applicant)
    }
    this.#isAdmitting = false
    if (this.#next * 2 < this.#backlog.length) return
    this.#backlog = this.#backlog.slice(this.#next)
    this.#next = 0
  }

  #admit(applicant: Applicant): void {
    this.free--
    if (!applicant.admit(this)) this.free++
  }
}
