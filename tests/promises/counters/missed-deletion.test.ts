import { DistributedCache } from '@mtaio/distributed'
import { expect, it, onTestFinished } from 'vitest'
import { numbered } from '#kit/clients/cache-files.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { startNodes } from '#kit/servers/started-nodes.js'

/** Notes identify servers by ID, so clients that take different routes need the same IDs. */
function openWithIds(servers: readonly { readonly port: number }[]): DistributedCache<number> {
  const nodes = servers.map(({ port }, index) => ({ id: `server ${index}`, host: '127.0.0.1', port }))
  const cache = new DistributedCache<number>({ nodes, operationTimeout: 20 })
  cache.on('error', () => {})
  onTestFinished(() => cache.close())
  return cache
}

it('another client restarts a deleted counter from zero even if one replica missed the delete', async () => {
  const [first, second] = await startNodes(2)
  const line = await FaultProxy.open(first.port)
  const writer = openWithIds([line, second])
  // With this many keys, each server is the coordinator for some of them.
  const deleted = numbered('deleted ', 20)
  const bystanders = numbered('bystander ', 20)
  await Promise.all([...deleted, ...bystanders].map((key) => writer.increment(key, 100)))
  line.begin({ what: 'cut' })
  await writer.deleteMany(deleted)

  // A new client reads the notes with its first call, so the test need not wait for a poll.
  const other = openWithIds([first, second])
  await other.get('any key')
  expect(await Promise.all(deleted.map((key) => other.increment(key)))).toEqual(deleted.map(() => 1))
  expect(await Promise.all(bystanders.map((key) => other.increment(key)))).toEqual(bystanders.map(() => 101))
})
