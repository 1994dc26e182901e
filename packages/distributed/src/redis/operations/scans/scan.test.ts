import { Redis } from 'ioredis'
import { expect, it } from 'vitest'
import { CacheNode } from '../../../embedded/index.js'
import { DistributedCache } from '../../cache/distributed-cache.js'

it("repair() removes a corrupted entry from a server that doesn't own the key, without failing", async () => {
  const nodes = [new CacheNode({ port: 0 }), new CacheNode({ port: 0 })]
  await Promise.all(nodes.map((node) => node.start()))
  const clients = nodes.map(({ port }) => new Redis(port))
  const cache = new DistributedCache({ nodes: nodes.map(({ address }) => address), replicationFactor: 1 })
  await cache.set('k', 'value')
  const [own, other] = (await clients[0]!.exists('mtaio:k')) === 1 ? clients : clients.reverse()
  const damaged = (await own!.getBuffer('mtaio:k'))!
  damaged[damaged.length - 1]! ^= 1
  await other!.set('mtaio:k', damaged)
  expect(await cache.repair()).toMatchObject({ compared: 1, removed: 1 })
  expect([await other!.exists('mtaio:k'), await cache.get('k')]).toEqual([0, 'value'])
  for (const client of clients) client.disconnect()
  await cache.close()
  await Promise.all(nodes.map((node) => node.stop()))
})
