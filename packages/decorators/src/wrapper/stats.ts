/** The statistics of one memoized function. */
import type { MemoizedStats } from '../types.js'

export class Counts {
  hits = 0
  misses = 0
  loads = 0
  loadFailures = 0
}

export function statsOf({ hits, misses, loads, loadFailures }: Counts): MemoizedStats {
  return { hits, misses, hitRate: hits / (hits + misses || 1), loads, loadFailures }
}
