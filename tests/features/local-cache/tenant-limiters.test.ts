/** Limiters that are spread over many tenants don't evict the sessions of a full in-memory cache. */
import { type Cache, dump, memoryLimit, restore, TTLCache, withLock } from '@mtaio/core'
import { NestThrottlerStorage, RateLimitStore } from '@mtaio/core/rate-limit'
import { createCache } from '@mtaio/distributed'
import { describe, expect, it } from 'vitest'

const ORIGINALS = { originals: true }
const SESSIONS = 200
const TENANTS = 50

type Limiter = (client: string) => Promise<unknown>

const limitsOf = (tenant: Cache) => tenant.namespace<any>('limits', ORIGINALS)

const LIMITERS: Record<string, (tenant: Cache) => Limiter> = {
  increment: (tenant) => (client) => limitsOf(tenant).increment(client, 1, { ttl: '1m', entry: true }),
  'a daily quota': (tenant) => (client) => limitsOf(tenant).increment(client, 1, { ttl: '1d' }),
  add: (tenant) => (client) => limitsOf(tenant).add(client, true, '1d'),
  RateLimitStore(tenant) {
    const store = new RateLimitStore(tenant, { prefix: 'api:' })
    return (client) => store.increment(client)
  },
  NestThrottlerStorage(tenant) {
    const storage = new NestThrottlerStorage(tenant)
    return (client) => storage.increment(client, 60_000, 10, 0, 'default')
  },
}

async function logIn(cache: Cache, count = SESSIONS): Promise<Cache> {
  const sessions = cache.namespace('sessions', ORIGINALS)
  for (let id = 0; id < count; id++) await sessions.set(`session ${id}`, { user: id }, '1h')
  return sessions
}

async function flood(cache: Cache, kinds = [LIMITERS.increment], tenants = TENANTS): Promise<void> {
  const limiters = Array.from({ length: tenants }, (_, id) => kinds[id % kinds.length](cache.namespace(`tenant ${id}`)))
  for (let id = 0; id < 2500; id++) await limiters[id % tenants](`client ${id}`)
}

const countOf = async (cache: Cache): Promise<number> => (await Array.fromAsync(cache.keys())).length

describe.each<[string, () => Cache]>([
  ['maxSize', () => new TTLCache({ maxSize: 1000 })],
  ['memoryLimit', () => new TTLCache(memoryLimit('128kb'))],
  ["createCache's maxBytes", () => createCache(undefined, { maxBytes: '128kb' })],
])('with %s', (_, open) => {
  it.each([...Object.keys(LIMITERS), 'all of these'])('every session survives limiters that use %s', async (name) => {
    await using cache = open()
    const sessions = await logIn(cache)
    await flood(cache, name in LIMITERS ? [LIMITERS[name]] : Object.values(LIMITERS))
    expect(await countOf(sessions)).toBe(SESSIONS)
    expect((cache as TTLCache).size).toBeLessThan(1500)
  })
})

it('2,000 sessions that start after 100 limiters have filled the cache all stay', async () => {
  await using cache = new TTLCache({ maxSize: 10_000 })
  const limiters = Array.from({ length: 100 }, (_, id) => cache.sync.namespace(`limit ${id}`, ORIGINALS))
  const sessions = cache.sync.namespace('sessions', ORIGINALS)
  for (let id = 0; id < 20_000; id++) {
    limiters[id % 100].increment(`client ${id}`)
    if (id >= 10_000 && id % 5 === 0) sessions.set(`session ${id}`, { user: id })
  }
  expect([sessions.size, cache.size]).toEqual([2000, 10_000])
})

it('sessions stay if their namespace also has counters and short-lived entries', async () => {
  await using cache = new TTLCache({ maxSize: 1000 })
  await cache.namespace('sessions', ORIGINALS).increment('logins')
  const sessions = await logIn(cache)
  await sessions.increment('logouts')
  await sessions.set('state', 1, '1m')
  await flood(cache)
  expect(await countOf(sessions)).toBe(SESSIONS + 3)
})

it('sessions stay after they have been restored from a dump', async () => {
  await using before = new TTLCache()
  await logIn(before)
  await using cache = new TTLCache({ maxSize: 1000 })
  const sessions = cache.namespace('sessions', ORIGINALS)
  restore(cache, dump(before))
  await flood(cache, [LIMITERS.add])
  expect(await countOf(sessions)).toBe(SESSIONS)
})

it("one limiter's flood spares another limiter, a claim, a lock, and tenants' sessions that fill most of the cache", async () => {
  await using cache = new TTLCache({ maxSize: 1000 })
  const spared = await Promise.all(Array.from({ length: 20 }, (_, id) => logIn(cache.namespace(`shop ${id}`), 35)))
  const [logins, jobs] = [cache.namespace('logins', ORIGINALS), cache.namespace('jobs', ORIGINALS)]
  await logins.increment('ada')
  await jobs.add('nightly', true)
  await withLock(cache, 'import', async () => {
    await flood(cache, [LIMITERS.increment], 1)
    await expect(withLock(cache, 'import', () => {}, { timeout: 0 })).rejects.toThrow(/lock/)
  })
  expect(await Promise.all([logins, jobs, ...spared].map(countOf))).toEqual([1, 1, ...spared.map(() => 35)])
})

it("a flood of sessions spares tenants' counters that hold less than half", async () => {
  await using cache = new TTLCache({ maxSize: 1000 })
  const limiters = Array.from({ length: 40 }, (_, id) => cache.sync.namespace(`limit ${id}`, ORIGINALS))
  for (let id = 0; id < 400; id++) limiters[id % 40].increment(`client ${id}`)
  await logIn(cache, 2500)
  expect(limiters.map(({ size }) => size)).toEqual(limiters.map(() => 10))
})

it("a flood of long-lived entries spares tenants' short sessions that fill most of the cache", async () => {
  await using cache = new TTLCache({ maxSize: 1000 })
  const shops = await Promise.all(Array.from({ length: 20 }, (_, id) => logIn(cache.namespace(`shop ${id}`), 35)))
  const receipts = cache.sync.namespace('receipts', ORIGINALS)
  for (let id = 0; id < 2500; id++) receipts.set(`order ${id}`, id, '30d')
  expect(await Promise.all(shops.map(countOf))).toEqual(shops.map(() => 35))
})

it("a flood of sessions spares tokens and claims beside tenants' counters that hold about half", async () => {
  await using cache = new TTLCache({ maxSize: 1000 })
  const [tokens, jobs] = [cache.sync.namespace('tokens', ORIGINALS), cache.sync.namespace('jobs', ORIGINALS)]
  const limiters = Array.from({ length: 70 }, (_, id) => cache.sync.namespace(`limit ${id}`, ORIGINALS))
  for (let id = 0; id < 490; id++) limiters[id % 70].increment(`client ${id}`)
  for (let id = 0; id < 50; id++) tokens.set(`token ${id}`, id, '5m')
  for (let id = 0; id < 20; id++) jobs.add(`job ${id}`, true)
  await logIn(cache, 2500)
  expect([tokens.size, jobs.size]).toEqual([50, 20])
})
