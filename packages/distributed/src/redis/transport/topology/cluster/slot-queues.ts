/**
 * Keeps each slot's commands in order across redirects. Otherwise, this could happen:
 *
 *   1. `SET k 1` and `SET k 2` are sent to server A.
 *   2. A returns MOVED for the first, so it's resent to B, followed by a new `SET k 3`.
 *   3. A returns MOVED for the second, so B runs it last.
 *
 * To prevent this, a slot gets a queue on its first redirect. Queued commands are released in order, and only when the
 * slot has no commands in flight. They're only released together if they go to the same server. For a slot without a
 * queue, the only overhead is a counter.
 */
import type { Clock } from '@mtaio/core'
import type { CacheError } from '@mtaio/exceptions'
import { runInMicrotask } from '../../../../event-loop.js'
import { SLOT_COUNT } from '../../../format/slot.js'
import type { PendingReply } from '../../pending-reply.js'

/** A command that's waiting in its slot's queue, with any routing instructions from its last redirect. */
export interface Queued {
  readonly pending: PendingReply
  /** The target of an ASK redirect. If omitted, the command goes to the slot's owner. */
  readonly askAt?: string
  /**
   * The backoff for a command that keeps being rejected. It's retried on its own at `until`, or fails with `error` if
   * it can't wait that long.
   */
  readonly pause?: { readonly until: number; readonly error: CacheError }
}

const WAITING = { obstacle: 'its slot is being moved to another server' }

export class SlotQueues {
  /** The number of in-flight commands for each slot. */
  private readonly inFlight = new Uint32Array(SLOT_COUNT)
  private readonly queues = new Map<number, Queued[]>()
  /** The slots whose queues are waiting for a backoff to end. */
  private readonly paused = new Set<number>()

  /** @param send - sends a command to a server */
  constructor(
    private readonly clock: Required<Clock>,
    private readonly send: (pending: PendingReply, askAt?: string) => void,
  ) {}

  /** Sends a new command, or queues the command if its slot has a queue. */
  add(pending: PendingReply): void {
    if (this.queues.size > 0 && this.queues.has(pending.slot)) this.enqueue({ pending })
    else this.release(pending)
  }

  /** Requeues a command that a server has redirected. */
  redirect(queued: Queued): void {
    this.inFlight[queued.pending.slot]!--
    this.enqueue(queued)
  }

  /**
   * Resends a command whose connection was lost. It doesn't wait for the other commands on that connection, which may
   * never complete.
   */
  resend(pending: PendingReply): void {
    this.inFlight[pending.slot]!--
    this.add(pending)
  }

  /**
   * Call this when a slot has a new owner, so that new commands do not overtake those that the old owner has yet to
   * redirect.
   */
  onMoved(slot: number): void {
    if (this.inFlight[slot]! > 0 && !this.queues.has(slot)) this.queues.set(slot, [])
  }

  onSettled({ slot, connection }: PendingReply): void {
    if (connection === WAITING) return
    this.inFlight[slot]!--
    if (this.queues.size > 0) this.drain(slot)
  }

  private enqueue(queued: Queued): void {
    const { pending } = queued
    pending.server = undefined
    pending.connection = WAITING
    const queue = this.queues.get(pending.slot)
    if (queue === undefined) this.queues.set(pending.slot, [queued])
    else queue.push(queued)
    this.drain(pending.slot)
  }

  private release(pending: PendingReply, askAt?: string): void {
    this.inFlight[pending.slot]!++
    pending.connection = undefined
    this.send(pending, askAt)
  }

  private drain(slot: number): void {
    if (this.inFlight[slot]! > 0 || this.paused.has(slot)) return
    const queue = this.queues.get(slot)?.filter(({ pending }) => !pending.isSettled)
    const [first] = queue?.sort((a, b) => a.pending.sequence - b.pending.sequence) ?? []
    if (queue === undefined || first === undefined) return void this.queues.delete(slot)
    this.queues.set(slot, queue)
    if (first.pause !== undefined) return this.sendAfterPause(queue)
    const other = queue.findIndex(({ askAt, pause }) => askAt !== first.askAt || pause !== undefined)
    for (const { pending, askAt } of queue.splice(0, other < 0 ? queue.length : other)) this.release(pending, askAt)
    if (queue.length === 0 && first.askAt === undefined) this.queues.delete(slot)
  }

  private sendAfterPause(queue: Queued[]): void {
    const { pending, askAt, pause } = queue[0]!
    const { slot, sentAt, quarter, options } = pending
    const delay = pause!.until - this.clock.now()
    // After an interrupted resharding, a command can be rejected indefinitely. If others are queued behind it, give up
    // halfway to its deadline so that they still have time to run.
    const giveUpAt = queue.length > 1 ? sentAt + 2 * quarter : options.deadline
    if (pause!.until < giveUpAt && delay <= 1) {
      queue.shift()
      return this.release(pending, askAt)
    }
    this.paused.add(slot)
    const resume = (): void => {
      this.paused.delete(slot)
      this.drain(slot)
    }
    if (pause!.until < giveUpAt) return void this.clock.setTimer(resume, delay)
    pending.failSoon(pause!.error)
    runInMicrotask(resume)
  }
}
