/** Sizes the limits on pending writes and near caches for this process's heap. */
import { builtin } from '../../builtins.js'

/** The part of the heap that's unavailable: up to 192 MB for V8's young generation, and the rest for in-flight keys. */
const UNUSABLE_HEAP = 256 * 2 ** 20
/** The baseline limit in bytes, which leaves room for the application in a 256 MB heap. */
const USUAL_LIMIT = 96 * 2 ** 20

/** Returns the largest limit in bytes that the heap allows, so that what fits in memory isn't given up needlessly. */
export function limitForHeap(): number {
  try {
    const heap = builtin('node:v8').getHeapStatistics().heap_size_limit || 3 * USUAL_LIMIT
    return Math.max((heap - UNUSABLE_HEAP) / 2, Math.min(USUAL_LIMIT, heap / 3))
  } catch {
    // Heap statistics may be unavailable in runtimes other than Node.js.
    return USUAL_LIMIT
  }
}
