/** Best practice: choose the TTL by how often the data changes. */
import { TTLCache } from '@mtaio/core'

// Short for data that changes often, long for stable data.
const volatileCache = new TTLCache<string>({ maxSize: 1000, defaultTtl: '1m' })
const stableCache = new TTLCache<string>({ maxSize: 1000, defaultTtl: '1h' })

await volatileCache.set('price', '12.30')
await stableCache.set('country', 'CH')
console.log(Math.round((await volatileCache.ttl('price'))!)) // → 60
console.log(Math.round((await stableCache.ttl('country'))!)) // → 3600
