import { mock } from 'node:test'

mock.timers.enable({ now: Date.now() })
const { CacheNode, DistributedCache } = await import('@mtaio/distributed')

const node = new CacheNode({ port: 0 })
await node.start()
const cache = new DistributedCache({ nodes: node.address })
await cache.set('key', 'value')
console.log('found:', await cache.get('key'))
await cache.close()
await node.stop()
