/** The metric definitions that the OpenTelemetry and Prometheus integrations share. */
import type { CacheEvents, CacheStats } from '../../api/events.js'
import { invalid } from '../../input/invalid.js'
import { checkKnownOptions, type Listed } from '../../input/option-checks.js'
import { isRecord } from '../../input/predicates.js'

/** The methods needed to collect metrics from a cache. Every local or shared `Cache` has them. */
export interface MeasuredCache {
  /** Returns the current statistics, from which the metrics are read. */
  getStats(): CacheStats
  /** Adds a listener for finished or failed loads, and returns a function that removes it. */
  on<E extends 'load' | 'loadError'>(event: E, listener: (...args: CacheEvents<any>[E]) => unknown): () => void
}

/** A memoized function, or the result of `cachedMethod`. It has some of a cache's statistics, and no events. */
export interface MeasuredFunction {
  /** Returns the current statistics, from which the metrics are read. */
  getStats(): Pick<CacheStats, 'hits' | 'misses' | 'loads' | 'loadFailures'>
}

export type Measured = MeasuredCache | MeasuredFunction

export interface MetricDefinition {
  readonly name: string
  readonly kind: 'counter' | 'gauge'
  readonly description: string
  /** The attribute that splits this metric into several series, in addition to `cache.name`. */
  readonly attribute?: string
  /** How `prom-client` combines the values of a Node.js cluster's workers. @defaultValue 'sum' */
  readonly aggregator?: 'average'
  /** Returns one reading, or one for each value of the attribute. Unknown ones are `undefined` or `NaN`. */
  read(stats: Stats): number | undefined | Readonly<Record<string, number | undefined>>
}

/** Every statistic that a cache or function may report. */
interface Stats extends Partial<CacheStats> {
  readonly degraded?: number
  readonly nodes?: readonly { node: string; up: boolean; errors: number; hints: number }[]
}

const ofNodes = ({ nodes = [] }: Stats, what: 'up' | 'errors' | 'hints') =>
  Object.fromEntries(nodes.map((node) => [node.node, Number(node[what])]))

export const METRICS: readonly MetricDefinition[] = [
  {
    name: 'cache.requests',
    kind: 'counter',
    description: 'Reads, by whether they found a live entry.',
    attribute: 'cache.result',
    read: ({ hits, misses }) => ({ hit: hits, miss: misses }),
  },
  {
    name: 'cache.stale_hits',
    kind: 'counter',
    description: 'Expired values that were returned, as staleWhileRevalidate and staleIfError allow.',
    read: ({ staleHits }) => staleHits,
  },
  {
    name: 'cache.mismatches',
    kind: 'counter',
    description: 'Stale entries that verifyHits has found.',
    // Report 0 before the first check, because Prometheus sees no increase in a series that starts at 1.
    // Only caches count mismatches, and a function's statistics have no `sets`.
    read: ({ mismatches = 0, sets }) => (sets === undefined ? undefined : mismatches),
  },
  {
    // Unlike the histogram of load durations, this starts at 0 in OpenTelemetry, so the first failures show as an
    // increase.
    name: 'cache.loads',
    kind: 'counter',
    description: 'Loads, by how they ended.',
    attribute: 'cache.load.outcome',
    read: ({ loads, loadFailures }) => ({ success: loads, failure: loadFailures }),
  },
  {
    name: 'cache.writes',
    kind: 'counter',
    description: 'Values stored, loaded ones included.',
    read: ({ sets }) => sets,
  },
  {
    name: 'cache.removals',
    kind: 'counter',
    description: 'Entries that left, by reason.',
    attribute: 'cache.removal.reason',
    read: ({ evictions, expirations, deletes }) => ({ capacity: evictions, expired: expirations, deleted: deletes }),
  },
  {
    name: 'cache.entries',
    kind: 'gauge',
    description: 'Entries stored now.',
    read: ({ items }) => items,
  },
  {
    name: 'cache.weight',
    kind: 'gauge',
    description: 'Total weight of the entries; bytes with memoryLimit.',
    read: ({ weight }) => weight,
  },
  {
    name: 'cache.degraded',
    kind: 'counter',
    description: 'Calls that went on without the cache, because it did not answer.',
    read: ({ degraded }) => degraded,
  },
  {
    name: 'cache.node.up',
    kind: 'gauge',
    description: '1 for a node that answers, else 0.',
    attribute: 'cache.node',
    aggregator: 'average',
    read: (stats) => ofNodes(stats, 'up'),
  },
  {
    name: 'cache.node.errors',
    kind: 'counter',
    description: 'Commands to a node that failed.',
    attribute: 'cache.node',
    read: (stats) => ofNodes(stats, 'errors'),
  },
  {
    name: 'cache.node.hints',
    kind: 'gauge',
    description: 'Writes that a node missed and will receive when it is back.',
    attribute: 'cache.node',
    read: (stats) => ofNodes(stats, 'hints'),
  },
]

/** The histogram of loader durations. A value is recorded when each load finishes. */
export const LOAD_DURATION = {
  name: 'cache.load.duration',
  unit: 's',
  description: 'How long loads take, by how they ended.',
  /** The buckets' upper bounds, which follow OpenTelemetry's conventions for database calls. */
  buckets: [0.001, 0.005, 0.01, 0.05, 0.1, 0.5, 1, 5, 10],
}

type Reading = [value: number, attributes: Readonly<Record<string, string>>]

/**
 * Reads a metric's current values from each cache or function. Skips closed caches and unknown values, such as the
 * entry count on Redis.
 */
export function readingsOf(
  caches: Iterable<[name: string, cache: Measured]>,
  { read, attribute = '' }: MetricDefinition,
): Reading[] {
  return Array.from(caches).flatMap(([name, cache]): Reading[] => {
    try {
      const found = read(cache.getStats())
      const values = typeof found === 'object' ? found : { '': found }
      const known = Object.entries(values).filter(([, value]) => Number.isFinite(value))
      return known.map(([of, value]) => [value!, { 'cache.name': name, ...(attribute && { [attribute]: of }) }])
    } catch {
      return []
    }
  })
}

/**
 * Validates the arguments of a telemetry function. Passing a cache directly instead of `{ name: cache }` would
 * otherwise silently measure nothing.
 *
 * @throws `CacheConfigError` if `caches` isn't an object of caches and memoized functions, or if an option is unknown.
 */
export function checkCaches<Given, Known extends string>(
  caches: Readonly<Record<string, Measured>>,
  options: Listed<Given, Known>,
  known: readonly Known[],
): void {
  checkKnownOptions<Given, Known>(options, known, 'the call')
  if (isRecord(caches) && !hasStats(caches) && Object.values(caches).every(hasStats)) return
  const expected = "an object of caches, such as { users }, memoized functions, or cachedMethod(instance, 'name')"
  throw invalid('caches', expected, caches)
}

function hasStats(value: unknown): boolean {
  return (isRecord(value) || typeof value === 'function') && 'getStats' in value
}

/** Tells a cache from a memoized function. */
export function hasEvents(measured: Measured): measured is MeasuredCache {
  return 'on' in measured
}

/** Calls `record` whenever a load finishes in one of these caches. Returns functions that remove the listeners. */
export function onLoads(
  caches: Readonly<Record<string, Measured>>,
  record: (seconds: number, attributes: { 'cache.name': string; 'cache.load.outcome': string }) => void,
): (() => void)[] {
  return Object.entries(caches).flatMap(([name, cache]) => {
    if (!hasEvents(cache)) return []
    const recordAs = (outcome: string) => (_key: string, _found: unknown, seconds: number) =>
      record(seconds, { 'cache.name': name, 'cache.load.outcome': outcome })
    return [cache.on('load', recordAs('success')), cache.on('loadError', recordAs('failure'))]
  })
}
