/** `@mtaio/core/otel`: OpenTelemetry metrics and traces. There's no overhead until you call one of these functions. */
import { type MeterProvider, metrics, type TracerProvider, trace } from '@opentelemetry/api'
import type { Cache } from '../../api/cache.js'
import { valid } from '../../input/invalid.js'
import { warn } from '../../input/warn.js'
import { observeReadings } from './instruments.js'
import {
  checkCaches,
  hasEvents,
  LOAD_DURATION,
  METRICS,
  type MeasuredCache,
  type MeasuredFunction,
  onLoads,
  readingsOf,
} from './metrics.js'
import { inSpan, noteHit, SCOPE, wrapMethod } from './spans.js'

export type { MeasuredCache, MeasuredFunction } from './metrics.js'

/** Options for {@link meterCaches}. */
export interface MeterCachesOptions {
  /** The OpenTelemetry provider that receives the metrics. @defaultValue the global provider */
  meterProvider?: MeterProvider | undefined
}

/**
 * Reports cache statistics and load durations as OpenTelemetry metrics. Statistics are read whenever metrics are
 * collected.
 *
 * @param caches - The caches and memoized functions to monitor. Each property name becomes the `cache.name` attribute.
 *   A function reports only `cache.requests` and `cache.loads`. For a method, pass `cachedMethod(instance, 'name')`.
 * @returns A function that stops reporting.
 * @throws `CacheConfigError` if `caches` isn't an object of caches and functions, or if an option is unknown.
 * @example
 * const stop = meterCaches({ users: cache })
 */
export function meterCaches(
  caches: Readonly<Record<string, MeasuredCache | MeasuredFunction>>,
  options: MeterCachesOptions = {},
): () => void {
  checkCaches(caches, options, ['meterProvider'])
  const { meterProvider = metrics.getMeterProvider() } = options
  const meter = meterProvider.getMeter(SCOPE)
  const undos = METRICS.map((definition) => {
    // Use a UCUM annotation such as `{entries}` as the unit. Prometheus exporters would append `_ratio` to a gauge
    // whose unit is `1`.
    const unit = `{${definition.name.split('.').at(-1)}}`
    return observeReadings(meter, { ...definition, unit }, () => readingsOf(Object.entries(caches), definition))
  })
  const { name, unit, description, buckets } = LOAD_DURATION
  const durations = meter.createHistogram(name, { unit, description, advice: { explicitBucketBoundaries: buckets } })
  undos.push(...onLoads(caches, (seconds, attributes) => durations.record(seconds, attributes)))
  return () => {
    for (const undo of undos) undo()
  }
}

const TRACED = ['get', 'getMany', 'getOrSet', 'getOrSetMany', 'set', 'setMany', 'add', 'increment', 'delete'] as const

/** Options for {@link traceCaches}. */
export interface TraceCachesOptions {
  /** The OpenTelemetry provider that creates the spans. @defaultValue the global provider */
  tracerProvider?: TracerProvider | undefined
  /**
   * The methods to trace. A span costs many times more than a local cache hit, so you can reduce overhead with a
   * shorter list, such as `['getOrSet']`. @defaultValue all
   */
  calls?: readonly (typeof TRACED)[number][] | undefined
  /**
   * Returns the text to record in a span's `cache.key` attribute. Keys are omitted by default because they can contain
   * personal data. @defaultValue nothing
   */
  showKey?: ((key: string) => string | undefined) | undefined
}

/**
 * Creates an OpenTelemetry span for each call to `get`, `getMany`, `getOrSet`, `getOrSetMany`, `set`, `setMany`, `add`,
 * `increment`, or `delete`. Spans that a loader creates become its children. Calls on a cache's namespaces and on
 * `cache.sync` aren't traced.
 *
 * @param caches - The caches to trace. Each property name becomes the `cache.name` attribute.
 * @returns A function that stops tracing.
 * @throws `CacheConfigError` if `caches` isn't an object of caches, or if an option or method name is unknown.
 * @example
 * const stop = traceCaches({ users: cache }, { showKey: (key) => key.match(/^[a-z]+:/)?.[0] })
 */
export function traceCaches(caches: Readonly<Record<string, Cache>>, options: TraceCachesOptions = {}): () => void {
  checkCaches(caches, options, ['tracerProvider', 'calls', 'showKey'])
  for (const [name, cache] of Object.entries(caches)) {
    valid(
      hasEvents(cache),
      `caches.${name}`,
      'a cache: to trace a memoized function, pass the cache that it uses',
      cache,
    )
  }
  const { tracerProvider = trace.getTracerProvider(), calls = TRACED, showKey } = options
  const areKnown = Array.from(calls).every((call) => TRACED.includes(call))
  valid(areKnown, 'calls', `an array of ${TRACED.join(', ')}`, calls)
  const tracer = tracerProvider.getTracer(SCOPE)
  const shownOf = (key: string) => {
    try {
      return showKey?.(key)
    } catch (error) {
      warn('showKey', `showKey failed: ${error}`, 'MTAIO_CALLBACK_FAILED')
      return undefined
    }
  }
  const undos = Object.entries(caches).flatMap(([cacheName, cache]) =>
    // Wrap the methods on this instance only, so that untraced caches have no overhead.
    calls.map((call) =>
      wrapMethod(cache, call, (original, args) => {
        const shown = typeof args[0] === 'string' ? shownOf(args[0]) : undefined
        return inSpan(tracer, call, { 'cache.name': cacheName, ...(shown && { 'cache.key': shown }) }, async (span) => {
          const result = await original.apply(cache, args)
          noteHit(span, call, args, result)
          return result
        })
      }),
    ),
  )
  return () => {
    for (const undo of undos.reverse()) undo()
  }
}
