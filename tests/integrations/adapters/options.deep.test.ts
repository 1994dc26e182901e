/** Options of drivers and limiters take effect over each kind of cache. */
import { RateLimitStore } from '@mtaio/core/rate-limit'
import { cacheDriver } from '@mtaio/core/unstorage'
import express from 'express'
import { rateLimit } from 'express-rate-limit'
import { createStorage } from 'unstorage'
import { describe, expect, it } from 'vitest'
import { listen } from './listen.js'
import { KINDS, sharedCaches } from './shared-cache.js'

const { open } = sharedCaches()

describe.each(KINDS)('unstorage over %s', (kind) => {
  it("mounts with different base options can't read or clear each other's items", async () => {
    const [cache, other] = await open(kind)
    const bases = { none: undefined, app: 'app', users: 'app:users', odd: 'a/{b}' }
    const storage = createStorage()
    for (const [mount, base] of Object.entries(bases)) storage.mount(mount, cacheDriver(cache, { base }))
    for (const mount of Object.keys(bases)) await storage.setItem(`${mount}:key`, mount)
    expect(await createStorage({ driver: cacheDriver(other, { base: 'app:' }) }).getItem('key')).toBe('app')
    const left = Object.keys(bases)
    while (left.length > 0) {
      expect((await storage.getKeys()).sort()).toEqual(left.map((mount) => `${mount}:key`).sort())
      for (const mount of left) expect(await storage.getItem(`${mount}:key`)).toBe(mount)
      await storage.clear(left.shift())
    }
    expect(await storage.getKeys()).toEqual([])
  })

  it.each([600, '600', '10m'])("uses the driver's ttl of %j unless the item or its batch sets one", async (ttl) => {
    const [cache] = await open(kind)
    const storage = createStorage({ driver: cacheDriver(cache, { ttl }) })
    await storage.setItem('default', 1)
    await storage.setItemRaw('raw', new Uint8Array(1))
    await storage.setItem('own', 1, { ttl: '1h' })
    await storage.setItem('forever', 1, { ttl: 0 })
    const batch = [
      { key: 'batch', value: 1 },
      { key: 'item', value: 1, options: { ttl: 300 } },
    ]
    await storage.setItems(batch, { ttl: 1200 })
    const minutes = async (key: string) => Math.round((await cache.namespace('unstorage').ttl(key))! / 60)
    const found = await Promise.all(['default', 'raw', 'own', 'forever', 'batch', 'item'].map(minutes))
    expect(found).toEqual([10, 10, 60, Number.POSITIVE_INFINITY, 20, 5])
  })
})

describe.each(KINDS)('express-rate-limit over %s', (kind) => {
  it.each([
    ['very long', 'a'.repeat(70_000)],
    ['half of a surrogate pair', '\ud800'],
  ])('limits a client whose key is %s, even with passOnStoreError', async (_name, key) => {
    const store = new RateLimitStore((await open(kind))[0], { prefix: 'rl:' })
    const app = express()
    app.use(rateLimit({ store, limit: 1, passOnStoreError: true, keyGenerator: () => key }))
    app.use((_, response) => void response.end())
    const url = await listen(app)
    expect([(await fetch(url)).status, (await fetch(url)).status]).toEqual([200, 429])
  })

  it('with skipSuccessfulRequests, decrements the counter before counting the next request', async () => {
    const app = express()
    const store = new RateLimitStore((await open(kind))[0], { prefix: 'rl:' })
    app.use(rateLimit({ store, limit: 1, skipSuccessfulRequests: true }))
    app.use((_, response) => void response.end())
    const url = await listen(app)
    for (let time = 0; time < 10; time++) expect((await fetch(url)).status).toBe(200)
    // Wait for the last decrement before the cache closes.
    await store.increment('127.0.0.1')
  })

  it('ignores decrements of a missing counter, so the next window allows no extra requests', async () => {
    const [first, second] = (await open(kind)).map((cache) => new RateLimitStore(cache, { prefix: 'rl:' }))
    const late = Array.from({ length: 5 }, () => first!.decrement('a'))
    await Promise.all(late)
    expect(await first!.get('a')).toBeUndefined()
    const counts = await Promise.all([1, 2, 3].map(async () => (await second!.increment('a')).totalHits))
    expect(counts.sort()).toEqual([1, 2, 3])
  })
})
