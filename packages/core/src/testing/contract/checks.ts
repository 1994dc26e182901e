/** Types that the conformance tests in this folder share. */
import type { Cache, Duration, Load, LoadingOptions, LoadMany } from '../../cache.js'

/** The options that the conformance suite passes to `create`. Forward them to your cache's constructor. */
export interface ContractOptions {
  defaultTtl?: Duration
  load?: Load<any>
  loadMany?: LoadMany<any>
  maxBatchSize?: number | string
  loading?: LoadingOptions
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
