/**
 * The deprecated `@mtaio/distributed/prometheus` entry point. Its replacement, `@mtaio/core/prometheus`, supports every
 * cache.
 */
import { type CollectCachesOptions, collect, collectCaches as collectAnyCaches } from '@mtaio/core/prometheus'
import { register } from 'prom-client'
import { DEPRECATED_METRICS, type MeasuredDistributedCache } from './deprecated-metrics.js'

export type { CollectCachesOptions } from '@mtaio/core/prometheus'

/**
 * @deprecated Use `collectCaches` from `@mtaio/core/prometheus`. This version also reports latency, repair, and near
 *   cache metrics.
 */
export function collectCaches(
  caches: Readonly<Record<string, MeasuredDistributedCache>>,
  options: CollectCachesOptions = {},
): () => void {
  const stopCommon = collectAnyCaches(caches, options)
  const registry = options.registry ?? register
  const stopEarlier = collect(registry, DEPRECATED_METRICS, caches)
  // By default, prom-client would add up the percentiles of a Node.js cluster's workers.
  Object.assign(registry.getSingleMetric('cache_node_latency_seconds')!, { aggregator: 'max' })
  return () => {
    stopCommon()
    stopEarlier()
  }
}
