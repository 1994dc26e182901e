/** Types that the conformance tests in this folder share. */
import type { Cache } from '../../api/cache.js'
import type { Load, LoadingOptions, LoadMany } from '../../api/options.js'
import type { Duration } from '../../api/values.js'

/** The options that the conformance suite passes to `create`. Forward them to your cache's constructor. */
export interface ContractOptions {
  /** The TTL for entries stored without one, in seconds or as a string such as `'5m'`. */
  defaultTtl?: Duration
  /** The default loader, used when `getOrSet(key)` is called without one. */
  load?: Load<any>
  /** The default batch loader, used when `getOrSetMany(keys)` is called without one. */
  loadMany?: LoadMany<any>
  /** The maximum number of keys per call to `loadMany`. Larger batches must be split into several calls. */
  maxBatchSize?: number | string
  /** Default options for calls that load values, such as `getOrSet` and `getOrSetMany`. */
  loading?: LoadingOptions
  /** Whether caching is on. If it's `false` or `'false'`, nothing is stored and every read is a miss. */
  enabled?: boolean | string
}

/**
 * Tests one behavior on a new cache. `tools.open` creates more caches, and `tools.advance` advances all of their
 * clocks.
 */
export type Check = (cache: Cache, tools: Tools) => Promise<void>

export interface Tools {
  advance(ms: number): Promise<void>
  open(options: ContractOptions): Promise<Cache>
  /** A second client for the same data, or the cache itself if the fixture doesn't provide one. */
  readonly second: Cache
  /** Resolves once all completed changes have reached both clients. */
  settle(): Promise<void>
}

export type Checks = Readonly<Record<string, Check>>
