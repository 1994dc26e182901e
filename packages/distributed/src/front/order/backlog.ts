/**
 * Bounds the memory of the changes that a client has accepted and the store has not answered. Their timeouts do not: those restart
 * while the store makes progress, so callers who never wait could outrun it until the process dies.
 */
import { CacheConnectionError } from '@mtaio/exceptions'
import { builtin } from '../../builtins.js'
import { markRefused } from '../../store/outcome.js'
import type { Request } from './step.js'

/** What a waiting call counts for. With the caller's own promises it takes about half as much again. */
const BYTES_PER_STEP = 1024
/** What the clean-up of a refused change counts for. It has neither a value nor a caller. */
export const BYTES_PER_CLEAN_UP = 512
/** Clean-ups may exceed the limit by this fraction of it. */
const CLEAN_UP_RESERVE = 1 / 8
/** Nothing can wait in this much of a heap: V8's young generation has up to 192 MB, and the keys that are with the store take the rest. */
const UNUSABLE_HEAP = 256 * 2 ** 20
/** Leaves room for the application in a heap of 256 MB. */
const USUAL_LIMIT = 96 * 2 ** 20
/** Every limit is higher, so the heap is only asked above this many bytes. */
const MIN_LIMIT = 16 * 2 ** 20

/** Returns about how many bytes a change keeps in memory. A value counts twice, because the caller's own is kept for the event. */
export function weightOf(request: Request, overhead = BYTES_PER_STEP): number {
  return request.kind === 'set' ? overhead + 2 * request.encoded.payload.length : overhead
}

export class Backlog {
  bytes = 0
  #limit: number | undefined
  /** One for all calls that are refused in a row, because an error with its stack takes more memory than a waiting call. */
  #error: Error | undefined

  /** Returns the error for a further call, if there is no room. A call that finds room is accepted whole, however large it is. */
  refusal(): Error | undefined {
    this.#error = this.isFull ? (this.#error ?? fullError(this.bytes)) : undefined
    return this.#error
  }

  /** Clean-ups take the room of later changes. The store's own queue is small, and its overflow costs a namespace its entries. */
  get hasRoomForCleanUp(): boolean {
    return this.#isBelow(1 + CLEAN_UP_RESERVE)
  }

  get isFull(): boolean {
    return !this.#isBelow(1)
  }

  /** Whether a call of this weight would leave half of the room to others. */
  canSpare(weight: number): boolean {
    return this.#isBelow(1 / 2, this.bytes + weight)
  }

  #isBelow(timesLimit: number, bytes = this.bytes): boolean {
    if (bytes < MIN_LIMIT) return true
    this.#limit ??= limitForHeap()
    return bytes < this.#limit * timesLimit
  }
}

function fullError(bytes: number): Error {
  const cause = `about ${Math.round(bytes / 2 ** 20)} MiB of changes are waiting for the store`
  return markRefused(
    new CacheConnectionError(`${cause}: await your calls, or give the process a larger heap`, { code: 'FULL' }),
  )
}

/** As high as the heap allows, because a burst that fits would succeed without any limit. */
function limitForHeap(): number {
  try {
    const heap = builtin('node:v8').getHeapStatistics().heap_size_limit || 3 * USUAL_LIMIT
    return Math.max((heap - UNUSABLE_HEAP) / 2, Math.min(USUAL_LIMIT, heap / 3))
  } catch {
    // The runtime is not Node.
    return USUAL_LIMIT
  }
}
