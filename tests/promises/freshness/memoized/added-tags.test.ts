/** A deploy adds `tags` or `resultTags` to a memoized function, and both versions run for a while. */
import { type Cache, TTLCache } from '@mtaio/core'
import { cachePut, memoize } from '@mtaio/decorators'
import { describe, expect, it, vi } from 'vitest'
import { cachePairs } from '#kit/clients/cache-pairs.js'
import { inScenario, ONE_SERVER } from '#kit/simulated/scenario.js'

type Id = string | number

/** Returns a database with one user, and the versions of a function that reads it. */
function database() {
  const row = { name: 'Ada' }
  const query = vi.fn(async (_id: Id) => ({ ...row }))
  return {
    row,
    query,
    untagged: (cache: Cache) => memoize(cache, query, { namespace: 'find' }),
    withTags: (cache: Cache) => memoize(cache, query, { namespace: 'find', tags: ['users'] }),
    withResultTags: (cache: Cache) => memoize(cache, query, { namespace: 'find', resultTags: () => ['users'] }),
  }
}

const shared = cachePairs().filter(([name]) => ['in a file', 'on Redis'].includes(name))

it('in memory, a reader with `tags` also misses a result without them, as after a hot reload', async () => {
  const cache = new TTLCache()
  const { row, query, untagged } = database()
  await untagged(cache)(7)
  row.name = 'Grace'
  await cache.deleteByTag('users')
  const find = memoize(cache, query, { namespace: 'find', keyThis: null, tags: ['users'] })
  expect([await find(7), await find(7), query.mock.calls.length]).toEqual([{ name: 'Grace' }, { name: 'Grace' }, 2])
})

it.each(['staleIfError', 'staleWhileRevalidate'])("in memory, %s doesn't serve that result either", async (option) => {
  const cache = new TTLCache()
  const options = { namespace: 'find', [option]: '1h' }
  const before = memoize(cache, async (_id: Id) => 'Ada', options)
  await before(7)
  await cache.expire(before.keyOf(7))
  await cache.deleteByTag('users')
  const down = new Error('the database is down')
  const find = memoize(cache, async (_id: Id) => Promise.reject(down), { ...options, keyThis: null, tags: ['users'] })
  await expect(find(7)).rejects.toBe(down)
})

describe.each(shared)('a deploy that adds `tags`, %s', (_, open) => {
  it.each([7, 'ada'])("reloads the result for %o that `deleteByTag` couldn't reach", async (id) => {
    const [old, current] = await open()
    const { row, untagged, withTags } = database()
    await untagged(old)(id)
    row.name = 'Grace'
    await current.deleteByTag('users')
    expect(await withTags(current)(id)).toEqual({ name: 'Grace' })
  })

  it("doesn't serve that result as a stale value either", async () => {
    const [old, current] = await open()
    const options = { namespace: 'find', staleIfError: '1h' }
    const before = memoize(old, async (_id: Id) => 'Ada', options)
    await before(7)
    await old.expire(before.keyOf(7))
    const after = memoize(current, (_id: Id) => Promise.reject(new Error('down')), { ...options, tags: ['users'] })
    await expect(after(7)).rejects.toThrow('down')
  })

  it('loads twice while the old version and callers with different tags all run', async () => {
    const [old, current] = await open()
    const { query, untagged } = database()
    let caller = 0
    const versions = [untagged(old), memoize(current, query, { namespace: 'find', tags: () => [`caller:${caller}`] })]
    for (; caller < 20; caller++) for (const find of versions) await find(7)
    expect(query).toHaveBeenCalledTimes(2)
  })

  it('still uses the results of `cachePut`, of a bare `set` before `getOrSet`, and in `originals`', async () => {
    const [old, current] = await open()
    const { query, untagged, withTags } = database()
    const find = withTags(current)
    await cachePut(current, { namespace: 'find', key: (id: Id) => id })(async (_id: Id) => ({ name: 'Alan' }))(7)
    expect(await find(7)).toEqual({ name: 'Alan' })

    await old.set('primed', 'kept')
    expect(await current.getOrSet('primed', () => 'loaded', { tags: ['users'] })).toBe('kept')

    await untagged(old.namespace('tokens', { originals: true }))(7)
    await withTags(current.namespace('tokens', { originals: true }))(7)
    expect(query).toHaveBeenCalledTimes(1)
  })
})

it.each([[[]], [['people']]])("a near cache doesn't serve a result with the earlier tags %j", (tags) =>
  inScenario(ONE_SERVER, async ({ testbed, other, newClient }) => {
    const { row, query } = database()
    await memoize(other, query, { namespace: 'find', tags })(7)
    const current = newClient({ nearCache: true })
    await current.start()
    await testbed.sleep(100)
    const find = memoize(current, query, { namespace: 'find', tags: [...tags, 'users'] })
    await current.get(find.keyOf(7))
    row.name = 'Grace'
    await current.deleteByTag('users')
    expect(current.getStats().near?.items).toBe(1)
    expect(await find(7)).toEqual({ name: 'Grace' })

    await testbed.sleep(100)
    await find(7)
    current.resetStats()
    await find(7)
    expect([current.getStats().near?.hits, query.mock.calls.length]).toEqual([1, 2])
  }),
)

describe.each([...shared, ['in memory', async () => Array(2).fill(new TTLCache())] as const])(
  'a deploy that adds a second tag, %s',
  (_, open) => {
    const version = (cache: Cache, query: (id: Id) => Promise<unknown>, tags: any, more = {}) =>
      memoize(cache, query, { namespace: 'find', keyThis: null, tags, ...more })

    it.each([
      ['an array', ['users', 'people']],
      ['a callback', (id: Id) => ['users', `user:${id}`, 'people']],
    ])("reloads each result that the new tag couldn't reach, if `tags` is %s", async (_kind, tags) => {
      const [old, current] = await open()
      const { row, query } = database()
      const earlier = version(old, query, ['users'])
      for (const id of [7, 'ada']) await earlier(id)
      row.name = 'Grace'
      await current.deleteByTag('people')
      const later = version(current, query, tags)
      expect([await later(7), await later('ada')]).toEqual([{ name: 'Grace' }, { name: 'Grace' }])
    })

    it("doesn't serve such a result as a stale value", async () => {
      const [old, current] = await open()
      const earlier = version(old, database().query, ['users'], { staleIfError: '1h' })
      await earlier(7)
      await old.expire(earlier.keyOf(7))
      const fail = vi.fn((_id: Id) => Promise.reject(new Error('down')))
      await expect(version(current, fail, ['users', 'people'], { staleIfError: '1h' })(7)).rejects.toThrow('down')
    })

    it('loads once per version while both run, even if a tag is listed twice', async () => {
      const [old, current] = await open()
      const { query } = database()
      const versions = [version(old, query, ['users']), version(current, query, ['users', 'people', 'users'])]
      for (let round = 0; round < 10; round++) for (const find of versions) await find(7)
      expect(query).toHaveBeenCalledTimes(2)
    })
  },
)

describe.each([7, 'ada'])('a deploy that adds `resultTags`, called with %o', (id) => {
  it('loads once per version while both run', () =>
    inScenario(ONE_SERVER, async ({ cache, other }) => {
      const { query, untagged, withResultTags } = database()
      const [before, after] = [untagged(cache), withResultTags(other)]
      for (let round = 0; round < 50; round++) {
        await before(id)
        await after(id)
      }
      expect(query).toHaveBeenCalledTimes(2)
    }))

  it("doesn't give the new version a result that lacks its tags", () =>
    inScenario(ONE_SERVER, async ({ cache, other }) => {
      const { row, untagged, withResultTags } = database()
      await untagged(cache)(id)
      row.name = 'Grace'
      await other.deleteByTag('users')
      expect(await withResultTags(other)(id)).toEqual({ name: 'Grace' })
    }))
})

it.each([
  [7, '7'],
  ['7', 7],
])("doesn't return a result with `resultTags` for %o to a call with %o", (stored, asked) =>
  inScenario(ONE_SERVER, async ({ cache, other }) => {
    const typeOf = async (id: Id) => typeof id
    await memoize(other, typeOf, { namespace: 'typeOf', resultTags: () => ['types'] })(stored)
    expect(await memoize(cache, typeOf, { namespace: 'typeOf' })(asked)).toBe(typeof asked)
  }),
)
