/**
 * Implements virtual time as an event queue. The clock only moves when the next event is taken, and jumps straight to
 * that event's time. Simultaneous events run in the order they were scheduled.
 */
import type { CancelTimer } from '@mtaio/core'

interface Event {
  readonly at: number
  readonly order: number
  fire: (() => void) | undefined
}

export class VirtualTime {
  /** ms since the beginning. */
  now = 0
  /** How many events have happened. */
  happened = 0
  private readonly heap: Event[] = []
  private order = 0

  /** Schedules `fire` to run `delay` ms from now. */
  schedule(fire: () => void, delay: number): CancelTimer {
    const event: Event = { at: this.now + Math.max(0, delay), order: this.order++, fire }
    this.push(event)
    return () => {
      event.fire = undefined
    }
  }

  /**
   * Runs the next event, or returns false if there's none. The caller must wait for any promises that the event
   * settles.
   */
  step(): boolean {
    for (let event = this.pop(); event !== undefined; event = this.pop()) {
      if (event.fire === undefined) continue
      this.now = event.at
      this.happened++
      event.fire()
      return true
    }
    return false
  }

  private push(event: Event): void {
    const { heap } = this
    let i = heap.length
    while (i > 0) {
      const parent = (i - 1) >> 1
      if (!isBefore(event, heap[parent]!)) break
      heap[i] = heap[parent]!
      i = parent
    }
    heap[i] = event
  }

  private pop(): Event | undefined {
    const { heap } = this
    const first = heap[0]
    const last = heap.pop()
    if (last === undefined || heap.length === 0) return first
    let i = 0
    for (;;) {
      let child = 2 * i + 1
      if (child >= heap.length) break
      if (child + 1 < heap.length && isBefore(heap[child + 1]!, heap[child]!)) child++
      if (!isBefore(heap[child]!, last)) break
      heap[i] = heap[child]!
      i = child
    }
    heap[i] = last
    return first
  }
}

function isBefore(a: Event, b: Event): boolean {
  return a.at < b.at || (a.at === b.at && a.order < b.order)
}
