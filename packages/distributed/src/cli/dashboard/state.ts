/** The state of an observer, and its form in `mtaio top` and on the page: totals, and a row for each node. */

/** Round trips from this process, ms. */
export interface Latency {
  readonly p50: number
  readonly p95: number
  readonly p99: number
}

/**
 * What nodes count since their start, and its name in INFO. `hits` and `misses` count every key that a server looks up, including
 * the bookkeeping keys of a cache, so their ratio is not an application's hit rate.
 */
const COUNTERS = {
  commands: 'total_commands_processed',
  hits: 'keyspace_hits',
  misses: 'keyspace_misses',
  evictions: 'evicted_keys',
  expirations: 'expired_keys',
}
export type Counters = { readonly [name in keyof typeof COUNTERS]: number }

/** Makes a figure for each counter. */
export function countersOf(figure: (name: keyof Counters, field: string) => number): Counters {
  const entries = Object.entries(COUNTERS) as [keyof Counters, string][]
  return Object.fromEntries(entries.map(([name, field]) => [name, figure(name, field)])) as unknown as Counters
}

/** What a node did between two polls, per second. */
export interface Rates extends Counters {
  /** When all nodes were polled, epoch ms. */
  readonly at: number
  readonly latency: Latency
}

/** What a node reported last. */
export interface Sample extends Counters {
  /** Name and version. */
  readonly engine: string
  readonly role: 'master' | 'replica' | 'sentinel'
  /** Seconds. */
  readonly uptime: number
  readonly clients: number
  readonly keys: number
  /** Bytes; `maxMemory` is 0 where there is no limit. */
  readonly memory: number
  readonly maxMemory: number
}

/** How many intervals are kept per node. */
export const MAX_INTERVALS = 300

export interface NodeState {
  readonly node: string
  /** `undefined` while the node does not answer. */
  readonly sample: Sample | undefined
  /** Why it does not answer. */
  readonly error: string | undefined
  /** Oldest first. */
  readonly intervals: readonly Rates[]
}

/** The reads of an application per second, as `getStats()` counts them in its processes. */
export interface Reads {
  /** When all nodes were polled, epoch ms. */
  readonly at: number
  readonly hits: number
  readonly misses: number
}

/** What the clients of one cache have reported. */
export interface CacheState {
  /** The name of the cache. The namespaces within it are included. */
  readonly namespace: string
  /** How many clients have a current report. */
  readonly processes: number
  /** From 0 to 1; `undefined` without a current report. */
  readonly hitRate: number | undefined
  /** Oldest first. */
  readonly intervals: readonly Reads[]
}

export interface ClusterState {
  /** Epoch ms. */
  readonly at: number
  /** Between two polls, ms. */
  readonly interval: number
  readonly nodes: readonly NodeState[]
  readonly caches: readonly CacheState[]
}

const NONE = '–'

const LOOKUPS_NOTE = "lookups/s counts keys that the servers look up, mtaio's bookkeeping keys included."

/** Sentences below the figures, in the terminal and on the page. */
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

/** The headline figures, each with its name. */
export function totalsOf({ nodes, caches }: ClusterState): [name: string, figure: string][] {
  const reads = caches.flatMap(({ processes, intervals }) => (processes > 0 ? intervals.slice(-1) : []))
  const reported: [string, string][] = reads.length === 0 ? [] : [['hit rate', percent(hitRateOf(reads))]]
  const up = nodes.filter(({ sample }) => sample !== undefined)
  const rates = up.flatMap(({ intervals }) => intervals.slice(-1))
  // If no node answers, the figures are unknown, not 0.
  const latest = rates.length === 0 ? undefined : totalOf(rates)
  const sum = (name: 'keys' | 'memory', among = up): number | undefined =>
    among.length === 0 ? undefined : among.reduce((total, { sample }) => total + sample![name], 0)
  const masters = up.filter(({ sample }) => sample!.role === 'master')
  return [
    ['nodes up', `${up.length} of ${nodes.length}`],
    ...reported,
    // The rest is what servers count.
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

/** Two cells for a node that does not answer: its name and the reason. */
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

/** Of several caches together, from 0 to 1. */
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

/** In the units of `maxMemory`. */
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

/** The rates of several nodes together. The latency is that of the slowest. */
export function totalOf(rates: readonly Rates[]): Counters & { readonly p95: number } {
  const total = countersOf((name) => rates.reduce((sum, each) => sum + each[name], 0))
  return { ...total, p95: Math.max(0, ...rates.map(({ latency }) => latency.p95)) }
}
