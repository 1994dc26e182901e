/** Deprecated exports of `@mtaio/core/prometheus`. */
import { CacheConfigError } from '@mtaio/exceptions'
import { Counter, Gauge, type Registry } from 'prom-client'
import { quoted } from '../input/display.js'
import { type Measure, type Measured, type Named, readingsOf } from './deprecated-metrics.js'

/** The caches of each metric that `collect` has registered. */
const cachesByMetric = new WeakMap<object, Map<string, Measured<unknown>>>()

/**
 * Registers custom metrics that are read from each cache when `registry` is scraped. Returns a function that
 * unregisters the caches.
 *
 * @throws `CacheConfigError` if one of the metrics already has a cache with the same name.
 * @deprecated Use `collectCaches`, or create your own metrics.
 */
export function collect<Stats>(
  registry: Registry,
  measures: readonly Measure<Stats>[],
  caches: Named<Stats>,
): () => void {
  const collected = measures.map((measure) => cachesOf(registry, measure))
  const taken = Object.keys(caches).find((name) => collected.some((known) => known.has(name)))
  if (taken !== undefined) {
    throw new CacheConfigError(`the registry already has a cache named ${quoted(taken)}: give this one another name`)
  }
  for (const known of collected) for (const [name, cache] of Object.entries(caches)) known.set(name, cache)
  return () => {
    for (const known of collected) for (const name of Object.keys(caches)) known.delete(name)
  }
}

/** Returns the caches that a metric reports on, registering the metric first if necessary. */
function cachesOf(registry: Registry, measure: Measure<unknown>): Map<string, Measured<unknown>> {
  const labelOf = (attribute: string): string => attribute.replaceAll('.', '_')
  const isCounter = measure.kind === 'counter'
  const name = labelOf(measure.name) + (measure.unit === 's' ? '_seconds' : '') + (isCounter ? '_total' : '')
  const known = cachesByMetric.get(registry.getSingleMetric(name) ?? {})
  if (known) return known
  const caches = new Map<string, Measured<unknown>>()
  function read(this: Counter | Gauge): void {
    this.reset()
    for (const [value, attributes] of readingsOf(caches, measure)) {
      this.inc(Object.fromEntries(Object.entries(attributes).map(([label, of]) => [labelOf(label), of])), value)
    }
  }
  const labelNames = ['cache.name', ...measure.attributes].map(labelOf)
  const settings = { name, help: measure.description, labelNames, registers: [registry], collect: read }
  cachesByMetric.set(isCounter ? new Counter(settings) : new Gauge(settings), caches)
  return caches
}
