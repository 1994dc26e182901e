/** `@mtaio/distributed/prometheus`, for programs of release 0.1. `@mtaio/core/prometheus` measures every cache. */
import { type CollectCachesOptions, collect, collectCaches as collectAnyCaches } from '@mtaio/core/prometheus'
import { register } from 'prom-client'
import { EARLIER_MEASURES, type MeasuredDistributedCache } from './deprecated-measures.js'

export type { CollectCachesOptions } from '@mtaio/core/prometheus'

/** @deprecated Use `collectCaches` of `@mtaio/core/prometheus`. This one adds metrics of latency, repairs and the near cache. */
export function collectCaches(
  caches: Readonly<Record<string, MeasuredDistributedCache>>,
  options: CollectCachesOptions = {},
): () => void {
  const stopCommon = collectAnyCaches(caches, options)
  const stopEarlier = collect(options.registry ?? register, EARLIER_MEASURES, caches)
  return () => {
    stopCommon()
    stopEarlier()
  }
}
