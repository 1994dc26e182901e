/**
 * A kind of stored data. A release runs `write` once, when it's recorded. Every later version runs `read` on the data
 * that this left on the servers. Both use only the public API. You can add cases, but an existing case must keep
 * matching its old recordings.
 */
import { Redis } from 'ioredis'
import { FaultProxy } from '../../kit/faults/fault-proxy.js'
import type { OldModule } from '../old-build.js'

/** Imports an entry point from either the recorded release or the current code. */
export type Load = (specifier: string) => Promise<OldModule>

export interface StoredCase {
  /** How many servers the cache has, at most `MAX_SERVERS`. @defaultValue 1 */
  servers?: number
  /** Options of `DistributedCache`. */
  options?: object
  write(cache: any, load: Load): Promise<void>
  read(cache: any, load: Load): Promise<unknown>
  /** What `read` returns. Part of it must be a stored value, so that a cache that misses everything fails. */
  expected: unknown
  /** Returns what `read` returns instead for a release's recording, if some of its entries have become misses. */
  expectedOfRelease?(version: string): unknown
}

/** Returns what the current code must read from a release's recording. */
export function expectedFrom(version: string, { expected, expectedOfRelease }: StoredCase): unknown {
  return expectedOfRelease?.(version) ?? expected
}

/** What `read` returns if a release's only entry has become a miss. */
export const MISS = 'a miss'

export const MAX_SERVERS = 3

/** A finite TTL that won't expire while anyone runs these tests. */
export const CENTURY = '100y'
export const CENTURY_MS = 100 * 365 * 86_400_000

/** The fake time at which every release is recorded. It's in the past for any machine that reads the recording. */
export const RECORDED_AT = Date.UTC(2025, 0, 1)

/** Runs `use` with the cache of a case, over servers on loopback. */
export async function withCacheOf<R>(
  { servers = 1, options }: StoredCase,
  ports: readonly number[],
  load: Load,
  use: (cache: any) => Promise<R>,
): Promise<R> {
  const { DistributedCache } = await load('@mtaio/distributed')
  const proxies = servers > 1 ? await Promise.all(ports.slice(0, servers).map(withFixedRunId)) : []
  const used = servers > 1 ? proxies.map(({ port }) => port) : ports.slice(0, 1)
  // Keys are assigned to servers by ID, so the ports may differ from those in the recording.
  const nodes = used.map((port, index) => ({ id: `server-${index}`, host: '127.0.0.1', port }))
  const cache = new DistributedCache({ nodes, defaultTtl: CENTURY, operationTimeout: 60, ...options })
  try {
    return await use(cache)
  } finally {
    await cache.close()
    await Promise.all(proxies.map((proxy) => proxy.close()))
  }
}

/**
 * Gives a server a fixed run ID, because a replay simulates upgrading the clients while the servers keep running. If
 * the run IDs differed from the recorded ones, all standalone servers would appear to have restarted from old
 * snapshots, and the cache would correctly distrust them all.
 */
async function withFixedRunId(port: number, index: number): Promise<FaultProxy> {
  const proxy = await FaultProxy.open(port)
  proxy.refuse = () => undefined
  // Releases before 1.4 stored no run ID, so only the uptime shows that the server has run since the recording.
  const info = `run_id:server${index}\r\nuptime_in_seconds:${Math.floor(Date.now() / 1000)}`
  proxy.rewrite = (command) => (String(command[0]) === 'INFO' ? ['ECHO', info] : command)
  return proxy
}

/** A plain Redis client, which doesn't decode mtaio's records. */
export function rawClient(port: number): Redis {
  return new Redis({ host: '127.0.0.1', port, enableReadyCheck: false })
}
