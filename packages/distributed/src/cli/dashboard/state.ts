/** Defines the observer's state, and formats it as the totals and per-server rows in `mtaio top` and the dashboard. */

/** Percentiles of the round-trip time from this process to a server, in milliseconds. */
export interface Latency {
  readonly p50: number
  readonly p95: number
  readonly p99: number
}

/**
 * Maps each cumulative server counter to its INFO field. `hits` and `misses` count every key lookup, including mtaio's
 * internal keys, so their ratio isn't the application's hit rate.
 */
const COUNTERS = {
  commands: 'total_commands_processed',
  hits: 'keyspace_hits',
  misses: 'keyspace_misses',
  evictions: 'evicted_keys',
  expirations: 'expired_keys',
}
export type Counters = { readonly [name in keyof typeof COUNTERS]: number }

/** Builds a `Counters` object by calling `figure` for each counter. */
export function countersOf(figure: (name: keyof Counters, field: string) => number): Counters {
  const entries = Object.entries(COUNTERS) as [keyof Counters, string][]
  return Object.fromEntries(entries.map(([name, field]) => [name, figure(name, field)])) as unknown as Counters
}

/** A server's per-second rates between two polls. */
export interface Rates extends Counters {
  /** When all nodes were polled, epoch ms. */
  readonly at: number
  readonly latency: Latency
}

/** The statistics from a server's latest INFO reply. */
export interface Sample extends Counters {
  /** The server software's name and version. */
  readonly engine: string
  readonly role: 'master' | 'replica' | 'sentinel'
  /** The server's uptime, in seconds. */
  readonly uptime: number
  readonly clients: number
  readonly keys: number
  /** Memory usage in bytes. `maxMemory` is also in bytes, and is 0 if there's no limit. */
  readonly memory: number
  readonly maxMemory: number
}

/** How many intervals are kept per node. */
export const MAX_INTERVALS = 300

export interface NodeState {
  readonly node: string
  /** The latest statistics, or `undefined` while the server isn't responding. */
  readonly sample: Sample | undefined
  /** The error message if the latest poll failed. */
  readonly error: string | undefined
  /** Oldest first. */
  readonly intervals: readonly Rates[]
}

/** An application's cache reads per second, as counted by `getStats()` in its processes. */
export interface Reads {
  /** When all nodes were polled, epoch ms. */
  readonly at: number
  readonly hits: number
  readonly misses: number
}

/** What the clients of one cache have reported. */
export interface CacheState {
  /** The cache's root namespace. The statistics include its nested namespaces. */
  readonly namespace: string
  /** How many clients have a current report. */
  readonly processes: number
  /** The hit rate from 0 to 1, or `undefined` if no client has reported recently. */
  readonly hitRate: number | undefined
  /** Oldest first. */
  readonly intervals: readonly Reads[]
}

export interface ClusterState {
  /** Epoch ms. */
  readonly at: number
  /** The time between polls, in milliseconds. */
  readonly interval: number
  readonly nodes: readonly NodeState[]
  readonly caches: readonly CacheState[]
}

const NONE = '–'

const LOOKUPS_NOTE = "lookups/s counts keys that the servers look up, including mtaio's bookkeeping keys."

/** Returns the notes shown below the statistics in `mtaio top` and the dashboard. */
export function notesOf({ caches }: ClusterState): string[] {
  const reporting = caches.filter(({ processes }) => processes > 0)
  const notes = reporting.map(({ namespace, processes, intervals }) => {
    const latest = intervals.slice(-1)
    const reporters = `${processes} ${processes === 1 ? 'process' : 'processes'}`
    return `${namespace}: hit rate ${percent(hitRateOf(latest))} of ${count(readsOf(latest))} reads/s, counted by ${reporters} of the application.`
  })
  if (notes.length === 0)
    notes.push('No application is reporting its hits and misses. If one is active, specify its cache with --namespace.')
  return [...notes, LOOKUPS_NOTE]
}

/** Returns the summary statistics as pairs of a label and a formatted value. */
export function totalsOf({ nodes, caches }: ClusterState): [name: string, figure: string][] {
  const reads = caches.flatMap(({ processes, intervals }) => (processes > 0 ? intervals.slice(-1) : []))
  const reported: [string, string][] = reads.length === 0 ? [] : [['hit rate', percent(hitRateOf(reads))]]
  const up = nodes.filter(({ sample }) => sample !== undefined)
  const rates = up.flatMap(({ intervals }) => intervals.slice(-1))
  // If no server responds, show the totals as unknown rather than 0.
  const latest = rates.length === 0 ? undefined : totalOf(rates)
  const sum = (name: 'keys' | 'memory', among = up): number | undefined =>
    among.length === 0 ? undefined : among.reduce((total, { sample }) => total + sample![name], 0)
  const masters = up.filter(({ sample }) => sample!.role === 'master')
  return [
    ['nodes up', `${up.length} of ${nodes.length}`],
    ...reported,
    // Unlike the hit rate, the remaining totals come from the servers' own counters.
    ['commands/s', count(latest?.commands)],
    ['lookups/s', count(latest && lookupsOf(latest))],
    ['keys', count(sum('keys', masters) ?? sum('keys'))],
    ['memory', bytes(sum('memory'))],
    ['evictions/s', count(latest?.evictions)],
    ['expirations/s', count(latest?.expirations)],
  ]
}

export const COLUMNS = [
  ...['node', 'server', 'commands/s', 'lookups/s', 'keys', 'memory', 'limit', 'evictions/s', 'expirations/s'],
  ...['p50 ms', 'p95 ms', 'p99 ms', 'clients', 'uptime'],
]

/** Formats a server's table row. A server that's down gets only two cells: its name and the error. */
export function rowOf({ node, sample, error, intervals }: NodeState): string[] {
  if (sample === undefined) return [node, `down: ${error}`]
  const rates = intervals.at(-1)
  const server = sample.role === 'master' ? sample.engine : `${sample.engine} ${sample.role}`
  return [
    ...[node, server, count(rates?.commands), count(rates && lookupsOf(rates)), count(sample.keys)],
    ...[bytes(sample.memory), sample.maxMemory === 0 ? 'none' : bytes(sample.maxMemory)],
    ...[count(rates?.evictions), count(rates?.expirations)],
    ...(['p50', 'p95', 'p99'] as const).map((rank) => rates?.latency[rank].toFixed(2) ?? NONE),
    ...[count(sample.clients), duration(sample.uptime)],
  ]
}

export function lookupsOf({ hits, misses }: Counters): number {
  return hits + misses
}

function readsOf(reads: readonly Reads[]): number {
  return reads.reduce((sum, { hits, misses }) => sum + hits + misses, 0)
}

/** Returns the combined hit rate of several caches, from 0 to 1. */
export function hitRateOf(reads: readonly Reads[]): number {
  return reads.reduce((sum, { hits }) => sum + hits, 0) / readsOf(reads)
}

function percent(share: number): string {
  return `${(100 * share).toFixed(1)} %`
}

export function count(value: number | undefined): string {
  if (value === undefined) return NONE
  if (value < 1000) return value.toFixed(Number.isInteger(value) || value >= 10 ? 0 : 1)
  return value.toLocaleString('en-US', { notation: 'compact', maximumFractionDigits: 1 })
}

/** Formats a byte count in powers of 1,024, matching the `maxMemory` option. */
function bytes(value: number | undefined): string {
  if (value === undefined) return NONE
  const unit = value < 1024 ? 0 : Math.min(4, Math.floor(Math.log2(value) / 10))
  return `${(value / 1024 ** unit).toFixed(unit === 0 ? 0 : 1)} ${['B', 'kB', 'MB', 'GB', 'TB'][unit]}`
}

function duration(seconds: number): string {
  if (seconds < 120) return `${seconds} s`
  if (seconds < 7200) return `${Math.floor(seconds / 60)} min`
  return seconds < 172_800 ? `${Math.floor(seconds / 3600)} h` : `${Math.floor(seconds / 86_400)} d`
}

/** Sums the rates of several servers, and takes the p95 latency from the slowest one. */
export function totalOf(rates: readonly Rates[]): Counters & { readonly p95: number } {
  const total = countersOf((name) => rates.reduce((sum, each) => sum + each[name], 0))
  return { ...total, p95: Math.max(0, ...rates.map(({ latency }) => latency.p95)) }
}
