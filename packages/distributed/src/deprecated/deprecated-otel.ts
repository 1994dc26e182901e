/** The deprecated `@mtaio/distributed/otel` entry point. Its replacement, `@mtaio/core/otel`, supports every cache. */
import { TTLCache } from '@mtaio/core'
import {
  type MeterCachesOptions,
  meterCaches as meterAnyCaches,
  observe,
  type TraceAllCachesOptions,
  traceAllCaches,
} from '@mtaio/core/otel'
import { metrics } from '@opentelemetry/api'
import { DistributedCache } from '../redis/cache/distributed-cache.js'
import { warnIgnored } from '../shared-cache/removed-features.js'
import { DEPRECATED_METRICS, type MeasuredDistributedCache } from './deprecated-metrics.js'

export type { MeterCachesOptions, TracedCalls } from '@mtaio/core/otel'

/** @deprecated Use `TraceCachesOptions` from `@mtaio/core/otel`. */
export type TraceCachesOptions = TraceAllCachesOptions

/** @deprecated Commands are no longer traced. */
export type TraceNodesOptions = Pick<TraceAllCachesOptions, 'tracerProvider' | 'requireParent'>

/**
 * @deprecated Use `meterCaches` from `@mtaio/core/otel`. This version also reports latency, repair, and near cache
 *   metrics.
 */
export function meterCaches(
  caches: Readonly<Record<string, MeasuredDistributedCache>>,
  options: MeterCachesOptions = {},
): () => void {
  const stopCommon = meterAnyCaches(caches, options)
  const meter = (options.meterProvider ?? metrics.getMeterProvider()).getMeter('@mtaio/distributed')
  const stopEarlier = observe(meter, DEPRECATED_METRICS, caches)
  return () => {
    stopCommon()
    stopEarlier()
  }
}

/**
 * @deprecated This version traces every cache in the process. Pass each cache and namespace to `traceCaches({ users })`
 *   from `@mtaio/core/otel`. It has no `requireParent`, and its `calls` are method names.
 */
export function traceCaches(options?: TraceAllCachesOptions): () => void {
  // Patch the base classes, which define the cache methods, so that namespaces are traced too.
  const prototypes = [TTLCache, DistributedCache].map(({ prototype }) => Object.getPrototypeOf(prototype))
  return traceAllCaches(options, prototypes)
}

/**
 * @deprecated Has no effect. To get a span for each operation, use `traceCaches({ users })` from `@mtaio/core/otel`.
 */
export function traceNodes(_options?: TraceNodesOptions): () => void {
  warnIgnored('traceNodes', 'use traceCaches({ users }) from @mtaio/core/otel to get a span for each operation')
  return () => {}
}
