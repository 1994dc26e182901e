/** Writes and reads an entry at the address in its argument, and ends without closing the cache. */
import { argv } from 'node:process'
import { DistributedCache } from '@mtaio/distributed'

const cache = new DistributedCache({ nodes: [argv[2]], nearCache: true, operationTimeout: '20s' })
await cache.set('key', 'value')
console.log(await cache.get('key'))
