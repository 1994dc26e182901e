/** Embedded nodes that end with their test. */
import { CacheNode, type CacheNodeOptions } from '../../../packages/distributed/src/embedded/index.js'
import { closeAfterTest } from './redis-server.js'

export async function startNodes(count: number, options: CacheNodeOptions = {}): Promise<CacheNode[]> {
  const nodes = Array.from({ length: count }, () => new CacheNode({ port: 0, ...options }))
  for (const node of nodes) closeAfterTest(() => node.stop())
  await Promise.all(nodes.map((node) => node.start()))
  return nodes
}
