/** The statistics and events of a cache. */
import type { CacheEvents } from '@mtaio/core'
import type { SharedCacheStats } from '../../front/types.js'
import type { Replica } from '../server/replica.js'

/** The events of {@link CacheEvents}, and those of nodes. */
export type DistributedCacheEvents<T> = CacheEvents<T> & {
  /** A node does not answer. Other nodes replace it until it does. */
  'node-down': [node: string, cause: unknown]
  'node-up': [node: string]
}

/** A node as this client sees it. */
export interface NodeStats {
  readonly node: string
  /** Whether it answers. */
  readonly up: boolean
  /** Commands that wait for their answer. */
  readonly inFlight: number
  /** Commands that failed, and those among them that were not answered in time. */
  readonly errors: number
  readonly timeouts: number
  /** Deletions, invalidations and writes that the node missed and will be told of when it is back. */
  readonly hints: number
  /** Percentiles of about the last thousand replies, ms, accurate to 15 %. */
  readonly latency: { readonly p50: number; readonly p95: number; readonly p99: number } | undefined
}

/** `items` and `weight` are `NaN`: a client does not count them. */
export interface DistributedCacheStats extends SharedCacheStats {
  readonly nodes: readonly NodeStats[]
  /** Copies that were sent to replicas where they were missing. */
  readonly repairs: number
}

export function statsOf(replica: Replica): NodeStats {
  const { id, isUp, inFlight, errors, timeouts, missedWrites, latency } = replica
  const [p50, p95, p99] = [0.5, 0.95, 0.99].map((part) => latency.quantile(part)!)
  return Object.freeze({
    node: id,
    up: isUp,
    inFlight,
    errors,
    timeouts,
    hints: missedWrites.size,
    latency: p50 === undefined ? undefined : Object.freeze({ p50, p95: p95!, p99: p99! }),
  })
}
