/**
 * The extra `DistributedCache` metrics that the deprecated entry points report in addition to those of `@mtaio/core`.
 */
import type { Attributes, Measure, MeasuredCache, Reading } from '@mtaio/core/otel'
import type { DistributedCacheStats, NodeStats } from '../redis/cache/statistics.js'

export interface MeasuredDistributedCache extends MeasuredCache {
  getStats(): DistributedCacheStats
}

const SERVER = ['server.address', 'server.port']

/** Converts a server's `host:port` name to OpenTelemetry's standard server attributes. */
function serverOf(node: string): Attributes {
  const [, bracketed, host = bracketed, port] = /^(?:\[(.+)\]|(.+?)):(\d+)$/.exec(node) ?? []
  return host === undefined ? { 'server.address': node } : { 'server.address': host, 'server.port': Number(port) }
}

function latenciesOf({ node, latency }: NodeStats): Reading[] {
  if (latency === undefined) return []
  const quantiles = { '0.5': latency.p50, '0.95': latency.p95, '0.99': latency.p99 }
  return Object.entries(quantiles).map(([quantile, ms]) => [
    ms / 1000,
    { ...serverOf(node), 'cache.quantile': quantile },
  ])
}

export const DEPRECATED_METRICS: readonly Measure<DistributedCacheStats>[] = [
  {
    name: 'cache.node.in_flight',
    kind: 'gauge',
    unit: '{command}',
    description: 'Commands that wait for their reply.',
    attributes: SERVER,
    read: ({ nodes }) => nodes.map(({ node, inFlight }) => [inFlight, serverOf(node)]),
  },
  {
    name: 'cache.node.latency',
    kind: 'gauge',
    unit: 's',
    description: 'Percentiles of about the last thousand replies.',
    attributes: [...SERVER, 'cache.quantile'],
    read: ({ nodes }) => nodes.flatMap(latenciesOf),
  },
  {
    name: 'cache.repairs',
    kind: 'counter',
    unit: '{replica}',
    description: 'Copies that were sent to replicas where they were missing.',
    attributes: ['cache.repair.outcome'],
    read: ({ repairs }) => [[repairs, { 'cache.repair.outcome': 'sent' }]],
  },
  {
    name: 'cache.near.requests',
    kind: 'counter',
    unit: '{request}',
    description: 'Reads of a near cache, by whether it answered them.',
    attributes: ['cache.result'],
    read: ({ near }) =>
      near === undefined
        ? []
        : [
            [near.hits, { 'cache.result': 'hit' }],
            [near.misses, { 'cache.result': 'miss' }],
          ],
  },
  {
    name: 'cache.near.entries',
    kind: 'gauge',
    unit: '{entry}',
    description: 'Entries that the near cache holds.',
    attributes: [],
    read: ({ near }) => (near === undefined ? [] : [[near.items]]),
  },
  {
    name: 'cache.near.invalidations',
    kind: 'counter',
    unit: '{entry}',
    description: 'Entries that the near cache dropped because they changed.',
    attributes: [],
    read: ({ near }) => (near === undefined ? [] : [[near.invalidations]]),
  },
]
