/**
 * Provides the servers that a snippet uses. The docs show ports 5000 to 5002, which other programs may be using, so
 * they're replaced with free ports.
 */
import { CacheNode } from '@mtaio/distributed/node'
import type { Snippet } from './snippets.js'

const PORTS = ['5000', '5001', '5002']
const SHOWN = new RegExp(`(?<=[:,] ?)(${PORTS.join('|')})\\b`, 'g')

/**
 * Calls `work` with the snippet, after replacing its ports. A snippet that connects to servers gets three empty
 * embedded ones. If it starts its own servers, the ports are left free for them instead.
 */
export async function withNodes<T>(snippet: Snippet, work: (snippet: Snippet) => Promise<T>): Promise<T> {
  const text = snippet.setup + snippet.code
  if (!/\b(DistributedCache|CacheClient|CacheNode)\b/.test(text)) return work(snippet)
  const nodes = PORTS.map(() => new CacheNode({ port: 0 }))
  try {
    for (const node of nodes) await node.start()
    const ports = new Map(PORTS.map((port, index) => [port, `${nodes[index]!.port}`]))
    const here = (code: string) => code.replace(SHOWN, (port) => ports.get(port)!)
    if (/\bnew CacheNode\b/.test(text)) await stopAll(nodes)
    return await work({ ...snippet, setup: here(snippet.setup), code: here(snippet.code) })
  } finally {
    await stopAll(nodes)
  }
}

async function stopAll(nodes: readonly CacheNode[]): Promise<void> {
  await Promise.all(nodes.map((node) => node.stop()))
}
