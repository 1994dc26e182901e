/** Three policies evict three different entries after the same requests. */
import { EvictionPolicy, TTLCache } from '@mtaio/core'

for (const [name, evictionPolicy] of Object.entries(EvictionPolicy)) {
  const evicted: string[] = []
  const cache = new TTLCache<number>({
    maxSize: 3,
    evictionPolicy,
    onEvicted: (key, _value, reason) => {
      evicted.push(`${key} (${reason})`)
    },
  })
  await cache.setMany({ a: 1, b: 2, c: 3 })
  for (const key of ['b', 'b', 'a', 'a', 'c']) await cache.get(key)
  await cache.set('d', 4) // one too many
  await cache.stop() // waits for callbacks
  console.log(`${name}: ${evicted}`)
}
// → LRU: b (capacity)
// → LFU: c (capacity)
// → FIFO: a (capacity)
