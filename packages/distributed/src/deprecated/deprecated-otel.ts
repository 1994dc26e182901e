/** `@mtaio/distributed/otel`, for programs of release 0.1. `@mtaio/core/otel` measures and traces every cache. */
import { TTLCache } from '@mtaio/core'
import {
  type MeterCachesOptions,
  meterCaches as meterAnyCaches,
  observe,
  type TraceAllCachesOptions,
  traceAllCaches,
} from '@mtaio/core/otel'
import { metrics } from '@opentelemetry/api'
import { warnIgnored } from '../front/removed.js'
import { DistributedCache } from '../redis/cache/distributed-cache.js'
import { EARLIER_MEASURES, type MeasuredDistributedCache } from './deprecated-measures.js'

export type { MeterCachesOptions, TracedCalls } from '@mtaio/core/otel'

/** @deprecated Use `TraceCachesOptions` of `@mtaio/core/otel`. */
export type TraceCachesOptions = TraceAllCachesOptions

/** @deprecated Commands are no longer traced. */
export type TraceNodesOptions = Pick<TraceAllCachesOptions, 'tracerProvider' | 'requireParent'>

/** @deprecated Use `meterCaches` of `@mtaio/core/otel`. This one adds metrics of latency, repairs and the near cache. */
export function meterCaches(
  caches: Readonly<Record<string, MeasuredDistributedCache>>,
  options: MeterCachesOptions = {},
): () => void {
  const stopCommon = meterAnyCaches(caches, options)
  const meter = (options.meterProvider ?? metrics.getMeterProvider()).getMeter('@mtaio/distributed')
  const stopEarlier = observe(meter, EARLIER_MEASURES, caches)
  return () => {
    stopCommon()
    stopEarlier()
  }
}

/** @deprecated Traces every cache of the process. Use `traceCaches({ users })` of `@mtaio/core/otel`. */
export function traceCaches(options?: TraceAllCachesOptions): () => void {
  // The calls are those of the base classes, which namespaces have, too.
  const prototypes = [TTLCache, DistributedCache].map(({ prototype }) => Object.getPrototypeOf(prototype))
  return traceAllCaches(options, prototypes)
}

/** @deprecated Has no effect. Use `traceCaches({ users })` of `@mtaio/core/otel` for a span per call. */
export function traceNodes(_options?: TraceNodesOptions): () => void {
  warnIgnored('traceNodes', 'traceCaches({ users }) of @mtaio/core/otel makes a span of each call')
  return () => {}
}
