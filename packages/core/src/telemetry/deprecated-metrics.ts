/** Custom metric definitions for the deprecated `observe` and `collect` functions. */
import type { CacheStats } from '../cache.js'

export type Attributes = Readonly<Record<string, string | number>>

/** A metric value, with the attributes that identify its time series. */
export type Reading = readonly [value: number, attributes?: Attributes]

/**
 * The definition of a custom metric.
 *
 * @deprecated Create instruments directly with OpenTelemetry or `prom-client`, and call `getStats()` in their
 *   callbacks.
 */
export interface Measure<Stats> {
  readonly name: string
  readonly kind: 'counter' | 'gauge'
  readonly unit: string
  readonly description: string
  /** The names of the metric's attributes, in addition to `cache.name`. */
  readonly attributes: readonly string[]
  /** Returns one reading for each combination of attribute values. */
  read(stats: Stats): readonly Reading[]
}

export interface Measured<Stats = CacheStats> {
  /** Returns the current statistics, from which the metrics are read. */
  getStats(): Stats
}

/** Caches, keyed by the name to report in the `cache.name` attribute. */
export type Named<Stats> = Readonly<Record<string, Measured<Stats>>>

/** Reads a metric from each cache and adds the `cache.name` attribute. Skips closed caches and non-finite values. */
export function readingsOf<Stats>(
  caches: Iterable<[name: string, cache: Measured<Stats>]>,
  measure: Measure<Stats>,
): [number, Attributes][] {
  return [...caches].flatMap(([name, cache]) => {
    let stats: Stats
    try {
      stats = cache.getStats()
    } catch {
      return []
    }
    const known = measure.read(stats).filter(([value]) => Number.isFinite(value))
    return known.map(([value, attributes]): [number, Attributes] => [value, { 'cache.name': name, ...attributes }])
  })
}
