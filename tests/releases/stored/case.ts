/**
 * A kind of stored data. A release runs `write` once, when it is recorded. Every later version runs `read` on what that left
 * on the servers. Both use the public API only. Add cases; an existing case must go on describing its old recordings.
 */
import { Redis } from 'ioredis'
import { FaultProxy } from '../../kit/faults/fault-proxy.js'
import type { OldModule } from '../old-build.js'

/** Imports an entry point, of the release or of today. */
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
}

export const MAX_SERVERS = 3

/** A TTL that ends, but not while anyone runs these tests. */
export const CENTURY = '100y'
export const CENTURY_MS = 100 * 365 * 86_400_000

/** When every release believes that it is recorded: in the past of any machine that reads the recording. */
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
  // Keys are placed by the ids, so the ports may differ from those of the recording.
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
 * A replay stands for an upgrade of the clients while the servers keep running. With other run ids than in the recording,
 * independent servers would all seem to have restarted from old snapshots, and a cache rightly trusts none of them then.
 */
async function withFixedRunId(port: number, index: number): Promise<FaultProxy> {
  const proxy = await FaultProxy.open(port)
  proxy.refuse = () => undefined
  proxy.rewrite = (command) => (command.join(' ') === 'INFO server' ? ['ECHO', `run_id:server${index}`] : command)
  return proxy
}

/** A plain client, which knows nothing of records. */
export function rawClient(port: number): Redis {
  return new Redis({ host: '127.0.0.1', port, enableReadyCheck: false })
}
