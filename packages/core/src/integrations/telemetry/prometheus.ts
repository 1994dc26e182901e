/** `@mtaio/core/prometheus`: cache metrics for `prom-client`. There's no overhead until you register a cache. */
import { CacheConfigError } from '@mtaio/exceptions'
import { Counter, Gauge, Histogram, type Registry, register } from 'prom-client'
import { quoted } from '../../input/display.js'
import {
  checkCaches,
  hasEvents,
  LOAD_DURATION,
  METRICS,
  type Measured,
  type MeasuredCache,
  type MeasuredFunction,
  onLoads,
  readingsOf,
} from './metrics.js'

export type { MeasuredCache, MeasuredFunction } from './metrics.js'

/** Options for {@link collectCaches}. */
export interface CollectCachesOptions {
  /**
   * The registry to add the metrics to. With `@prometheus-io/client`, pass its `register as never`.
   *
   * @defaultValue the default registry of `prom-client`
   */
  registry?: Registry | undefined
}

/**
 * The load duration histogram also stores the registry's caches, so that the CommonJS and ESM copies of this package
 * share one list.
 */
type Durations = Histogram & { readonly caches: Map<string, Measured> }
const DURATIONS = `${labelOf(LOAD_DURATION.name)}_seconds`

/**
 * Exposes cache statistics and load durations as Prometheus metrics. Statistics are read whenever the registry is
 * scraped. You can call this again to add more caches.
 *
 * @param caches - The caches and memoized functions to monitor. Each property name becomes the `cache_name` label. A
 *   function reports only its requests and loads. For a method, pass `cachedMethod(instance, 'name')`.
 * @returns A function that unregisters these caches.
 * @throws `CacheConfigError` if the registry already has an open cache or a function with the same name.
 * @example
 * collectCaches({ users: cache })
 */
export function collectCaches(
  caches: Readonly<Record<string, MeasuredCache | MeasuredFunction>>,
  options: CollectCachesOptions = {},
): () => void {
  checkCaches(caches, options, ['registry'])
  const { registry = register } = options
  const durations = (registry.getSingleMetric(DURATIONS) as Durations | undefined) ?? registerAll(registry)
  const collected = durations.caches
  const open = readingsOf(collected, METRICS[0]!).map(([, attributes]) => attributes['cache.name']!)
  const taken = Object.keys(caches).find((name) => open.includes(name))
  if (taken !== undefined) {
    throw new CacheConfigError(`the registry already has a cache named ${quoted(taken)}: give this one another name`)
  }
  const undos = onLoads(caches, (seconds, attributes) => durations.observe(labelsOf(attributes), seconds))
  for (const [name, cache] of Object.entries(caches)) {
    // Prometheus sees no increase in a new series, so it would miss the first failures. `zero` needs prom-client 13.2,
    // and would erase the failures of a closed cache that had this name.
    if (hasEvents(cache) && !collected.has(name)) durations.zero?.({ cache_name: name, cache_load_outcome: 'failure' })
    collected.set(name, cache)
    undos.push(() => {
      if (collected.get(name) !== cache) return
      collected.delete(name)
      for (const outcome of ['success', 'failure']) durations.remove(name, outcome)
    })
  }
  return () => {
    for (const undo of undos) undo()
  }
}

function registerAll(registry: Registry): Durations {
  const caches = new Map<string, Measured>()
  const registers = [registry]
  for (const definition of METRICS) {
    const { name, kind, description: help, attribute = [], aggregator = 'sum' } = definition
    const [Metric, suffix] = kind === 'counter' ? [Counter, '_total'] : [Gauge, '']
    const labelNames = ['cache.name'].concat(attribute).map(labelOf)
    const collect = function (this: Counter | Gauge) {
      this.reset()
      for (const [value, attributes] of readingsOf(caches, definition)) this.inc(labelsOf(attributes), value)
    }
    new Metric({ name: labelOf(name) + suffix, help, labelNames, registers, collect, aggregator })
  }
  const { description: help, buckets } = LOAD_DURATION
  const labelNames = ['cache_name', 'cache_load_outcome']
  return Object.assign(new Histogram({ name: DURATIONS, help, buckets, labelNames, registers }), { caches })
}

function labelsOf(attributes: Readonly<Record<string, string>>): Record<string, string> {
  return Object.fromEntries(Object.entries(attributes).map(([name, value]) => [labelOf(name), value]))
}

function labelOf(attribute: string): string {
  return attribute.replaceAll('.', '_')
}
