/** Each `version` of a memoized function reads only its own results, and every write reaches them all. */
import { aroundTransaction, type Cache, TTLCache, verifyHits } from '@mtaio/core'
import { cacheEvict, cachePut, entryOf, invalidateAll, memoize, withCache } from '@mtaio/decorators'
import { CacheConfigError } from '@mtaio/exceptions'
import { describe, expect, it, vi } from 'vitest'
import { BACKENDS, startBackend } from '#kit/clients/every-backend.js'

const namespace = 'find'
const key = (id: number) => id
type Version = string | number | undefined

/** One deployment. Its results show which version made them. */
function deploy(cache: Cache, version: Version, db = { name: 'Ada' }, options: object = {}) {
  const load = vi.fn(async (_id: number) => `${version}: ${db.name}`)
  const find = memoize(cache, (id: number) => load(id), { namespace, keyThis: null, version, ...options })
  return { cache, find, load }
}
type Deployment = ReturnType<typeof deploy>

const WRITES: Record<string, (app: Deployment) => Promise<unknown>> = {
  invalidate: ({ find }) => find.invalidate(7),
  refresh: ({ find }) => find.refresh(7),
  invalidateAll: ({ find }) => invalidateAll(find),
  cacheEvict: ({ find, load }) => cacheEvict((_, id: number) => entryOf(find, id))((id: number) => load(id))(7),
  cachePut: ({ find, load }) => cachePut((_, id: number) => entryOf(find, id))((id: number) => load(id))(7),
  'cachePut with a key': ({ cache, load }) => cachePut(cache, { namespace, key })((id: number) => load(id))(7),
  aroundTransaction: ({ cache, find }) => aroundTransaction(cache, () => find.invalidate(7)),
}

const range = (count: number) => Array.from({ length: count }, (_, id) => id)
const keysIn = async (cache: Cache) => (await Array.fromAsync(cache.keys())).sort()

it.each(BACKENDS)('on %s, every write of each version reaches all three, which each load once', async (backend) => {
  const connect = await startBackend(backend)
  const db = { name: 'Ada' }
  const versions = [undefined, 2, '2.1']
  const apps = versions.map((version) => deploy(connect(), version, db))
  for (const [name, write] of Object.entries(WRITES)) {
    for (const [index, writer] of apps.entries()) {
      db.name = `${name} by ${index}`
      await write(writer)
      for (const { load } of apps) load.mockClear()
      for (const at of [2, 0, 1, 1, 0, 2]) expect(await apps[at]!.find(7)).toBe(`${versions[at]}: ${db.name}`)
      for (const { load } of apps) expect(load.mock.calls.length).toBeLessThanOrEqual(1)
    }
  }
})

it("a version doesn't get another's result from a stale window or a load that's in flight", async () => {
  const cache = new TTLCache()
  const [one, two] = [1, 2].map((version) => deploy(cache, version, undefined, { staleIfError: '1h' }))
  expect(await Promise.all([one!.find(8), two!.find(8)])).toEqual(['1: Ada', '2: Ada'])
  await one!.find(7)
  await cache.expire('find:7')
  two!.load.mockRejectedValue(new Error('down'))
  await expect(two!.find(7)).rejects.toThrow('down')
})

describe('once the old entries are gone', () => {
  it.each([
    ['deploy', undefined, 2, 3],
    ['rollback', 2, undefined, 3],
    ['deploy with more results than a function remembers', 1, 2, 1200],
  ])('each result of a %s takes its plain key again', async (_, before, after, count) => {
    const cache = new TTLCache()
    const [old, next] = [deploy(cache, before), deploy(cache, after)]
    const readAll = ({ find }: Deployment) => Promise.all(range(count).map((id) => find(id)))
    await readAll(old)
    const plainKeys = await keysIn(cache)
    await readAll(next)
    expect(await keysIn(cache)).toHaveLength(2 * count)

    await invalidateAll(next.find)
    await readAll(next)
    expect(await keysIn(cache)).toEqual(plainKeys)
    const restarted = deploy(cache, after)
    await readAll(restarted)
    expect(restarted.load).not.toHaveBeenCalled()
  })

  it("another process's cachePut fills the reader", async () => {
    const connect = await startBackend('SQLite')
    await deploy(connect(), 1).find(7)
    const [reader, writer] = [deploy(connect(), 2), deploy(connect(), 2, { name: 'Grace' })]
    await reader.find(7)
    await WRITES.cachePut!(writer)
    expect([await reader.find(7), reader.load.mock.calls.length]).toEqual(['2: Grace', 1])
  })
})

it('while the old entry remains, a miss leaves it alone, and verifyHits accepts both', async () => {
  const cache = new TTLCache()
  const [old, next] = [deploy(cache, 1), deploy(cache, 2)]
  await old.find(7)
  await next.find(7)
  await cache.delete(next.find.keyOf(7))
  expect([await next.find(7), await old.find(7), old.load.mock.calls.length]).toEqual(['2: Ada', '1: Ada', 1])

  const secondKey = next.find.keyOf(7)
  verifyHits(cache, { share: 1 })
  await next.find(7)
  await vi.waitFor(() => expect(cache.getStats().mismatches).toBe(0), 10_000)
  expect(next.find.keyOf(7)).toBe(secondKey)
})

it('two spellings of a call keep their keys, so their misses cost one lookup', async () => {
  const cache = new TTLCache()
  const find = memoize(cache, async (id: number | string) => typeof id, { namespace, version: 2 })
  await find(7)
  await find('7')
  await find.invalidate(7)
  const { misses } = cache.getStats()
  expect([await find('7'), await find(7), cache.getStats().misses - misses]).toEqual(['string', 'number', 2])
})

describe("a worker's cachePut", () => {
  const put = (cache: Cache, version: Version) =>
    cachePut(cache, { namespace, key, version, ttl: '1h', tags: [] })(async (_id: number) => 'put')(7)

  it.each<[Version, string]>([
    [2, 'put'],
    [1, '2: Grace'],
    [undefined, '2: Grace'],
  ])('with version %s makes a reader of version 2 return %j', async (version, expected) => {
    const connect = await startBackend('SQLite')
    const db = { name: 'Ada' }
    const { find } = deploy(connect(), 2, db)
    await find(7)
    db.name = 'Grace'
    await put(connect(), version)
    expect(await find(7)).toBe(expected)
  })

  it.each([2, undefined])('only removes the result of a reader in its process that has version %s', async (version) => {
    const cache = new TTLCache()
    await deploy(cache, version).find(7)
    await put(cache, 1)
    expect(await keysIn(cache)).toEqual([])
  })

  it('is refused in originals, which keeps the stored value', async () => {
    const carts = new TTLCache().namespace('carts', { originals: true })
    await carts.set('find:7', 'cart')
    await expect(put(carts, 2)).rejects.toThrow(/originals.*version/)
    expect(await carts.get('find:7')).toBe('cart')
  })
})

it('a version is refused in originals, even if the cache comes from a callback', async () => {
  const carts = new TTLCache().namespace('carts', { originals: true })
  expect(() => deploy(carts, 2)).toThrow(/version.*originals/)
  const find = withCache(() => carts, { namespace: 'versioned carts', version: 2 })(async (id: number) => id)
  await expect(find(7)).rejects.toThrow(CacheConfigError)
})

it.each(['', 'a:b', 'a;b', '{a}', Number.NaN, null, true])('the version %j is refused', (version) => {
  expect(() => deploy(new TTLCache(), version as Version)).toThrow(/version must be/)
})
