/** A `DistributedCache` over servers on loopback, closed when its test has ended. */
import { DistributedCache, type DistributedCacheOptions } from '../../../packages/distributed/src/index.js'
import { closeAfterTest } from '../servers/redis-server.js'

/** @param nodes - servers, proxies or nodes that listen on 127.0.0.1 */
export function openCache(
  nodes: readonly { readonly port: number }[],
  options: Omit<DistributedCacheOptions, 'nodes'> = {},
): DistributedCache<unknown> {
  const cache = new DistributedCache<unknown>({ nodes: nodes.map(({ port }) => ['127.0.0.1', port]), ...options })
  closeAfterTest(() => cache[Symbol.asyncDispose]())
  return cache
}
