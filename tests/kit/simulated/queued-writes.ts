import type { SimulatedClient, SimulatedNode } from './virtual-time.js'

/** Returns how many writes the cache's retry queues hold, for one server or for all of them. */
export function queuedWrites(cache: SimulatedClient['cache'], server?: SimulatedNode): number {
  const { nodes } = cache.getStats()
  if (server !== undefined) return nodes.find(({ node }) => node === server.id)!.hints
  return nodes.reduce((sum, { hints }) => sum + hints, 0)
}
