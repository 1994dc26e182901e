/** The statistics and events that `DistributedCache` adds to those of other caches. */
import type { CacheEvents } from '@mtaio/core'
import type { SharedCacheStats } from '../../shared-cache/types.js'
import type { Server } from '../per-server/server.js'

/** The events of a `DistributedCache`. It's the only cache that emits `'node-down'` and `'node-up'`. */
export type DistributedCacheEvents<T> = CacheEvents<T>

/** The health of one server, as seen by this client. */
export interface NodeStats {
  readonly node: string
  /** Whether the server is responding. */
  readonly up: boolean
  /** The number of commands awaiting a reply. */
  readonly inFlight: number
  /** The number of failed commands, including timeouts. */
  readonly errors: number
  /** The number of commands that timed out. */
  readonly timeouts: number
  /** The number of missed deletions, invalidations, and writes that are queued until the server recovers. */
  readonly hints: number
  /** Latency percentiles in milliseconds, over roughly the last 1,000 replies. Accurate to within 15%. */
  readonly latency: { readonly p50: number; readonly p95: number; readonly p99: number } | undefined
}

/**
 * Statistics for a `DistributedCache`, as seen by this client. `items` and `weight` are `NaN` because clients don't
 * track them.
 */
export interface DistributedCacheStats extends SharedCacheStats {
  readonly nodes: readonly NodeStats[]
  /** The number of copies sent to replicas that were missing them. An entry can count more than once. */
  readonly repairs: number
}

export function statsOf(server: Server): NodeStats {
  const { id, isUp, inFlight, errors, timeouts, retryQueue, latency } = server
  const [p50, p95, p99] = [0.5, 0.95, 0.99].map((part) => latency.quantile(part)!)
  return Object.freeze({
    node: id,
    up: isUp,
    inFlight,
    errors,
    timeouts,
    hints: retryQueue.size,
    latency: p50 === undefined ? undefined : Object.freeze({ p50, p95: p95!, p99: p99! }),
  })
}
