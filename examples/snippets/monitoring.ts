/** Best practice: watch the hit rate, and listen to events. */
import { TTLCache } from '@mtaio/core'

const cache = new TTLCache<string>({ maxSize: 1 })
cache.on('evict', (key) => console.log(`${key} was evicted`))

await cache.set('one', '1')
await cache.set('two', '2')
await cache.get('one')
await cache.stop() // waits for listeners
// → one was evicted

const stats = cache.getStats()
if (stats.hitRate < 0.5) console.warn('Low cache hit rate') // → Low cache hit rate
