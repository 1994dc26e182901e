/** Generates the mixed workload's calls, which are the same for every library. */
import { seededRandom } from '../../measure/random.js'
import { zipfSequence } from '../../measure/zipf.js'
import { sharedIntegers } from './database.js'

export const ROWS = 1000
/** Each row is cached under two keys, so that a tag is the natural way to invalidate it. */
export const VIEWS = ['profile', 'orders'] as const
/** The action after those that read a view. */
export const WRITE = VIEWS.length

const WRITE_PERCENT = 10
/** The default of the Yahoo! Cloud Serving Benchmark (YCSB). */
const ZIPF_EXPONENT = 0.99

/** A queue of calls. Instances take the next one whenever they have room, as if behind a load balancer. */
export interface Traffic {
  /** The row of each call. */
  readonly ids: Uint32Array
  /** For each call, an index of `VIEWS`, or `WRITE`. */
  readonly actions: Uint8Array
  /** Holds the index of the next call, in shared memory. */
  readonly cursor: Int32Array
}

export function createTraffic(calls: number, seed: number): Traffic {
  const random = seededRandom(seed)
  const nextAction = (): number => (random() % 100 < WRITE_PERCENT ? WRITE : random() % VIEWS.length)
  return {
    ids: zipfSequence(ROWS, ZIPF_EXPONENT, calls, random),
    actions: Uint8Array.from({ length: calls }, nextAction),
    cursor: sharedIntegers(1),
  }
}
