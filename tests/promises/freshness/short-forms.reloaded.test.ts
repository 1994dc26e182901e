/** A bare TTL, an array of tags, and `invalidateAll` work on every backend, and through every kind of handle. */
import { aroundTransaction, type Cache } from '@mtaio/core'
import { traceCaches } from '@mtaio/core/otel'
import { cacheEvict, cachePut, invalidateAll, memoize, withCache } from '@mtaio/decorators'
import type { SharedCache } from '@mtaio/distributed'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { cachePairs } from '#kit/clients/cache-pairs.js'

const echo = async (id: string) => id

const HANDLES: Record<string, (cache: Cache) => Cache> = {
  'the cache': (cache) => cache,
  'a namespace with a default TTL': (cache) => cache.namespace('n', { defaultTtl: '10h' }),
  'a traced handle with a timeout'(cache) {
    const handle = 'sync' in cache ? cache : (cache as SharedCache).with({ timeout: '20s' })
    onTestFinished(traceCaches({ handle }))
    return handle
  },
}

const BACKENDS = cachePairs().flatMap(([name, open]) => {
  if (['in memory', 'in a file', 'on Redis', 'on two servers'].includes(name)) return [{ name, open }]
  // A near cache may lag behind other clients, so these use one client.
  if (!name.endsWith('by one client')) return []
  return [{ name: `${name} with a near cache`, open: (options?: object) => open({ ...options, nearCache: true }) }]
})

describe.each(BACKENDS)('$name', ({ open }) => {
  describe.each(Object.entries(HANDLES))('through %s', (_name, handleOf) => {
    async function openPair(options?: object): Promise<[Cache, Cache]> {
      const [one, other] = await open(options)
      return [handleOf(one), handleOf(other)]
    }

    it('a bare TTL replaces the default TTL, keeps the other defaults, and needs a unit on a hit', async () => {
      const [cache, other] = await openPair({ loading: { ttl: '5h', tags: ['all'] } })
      await cache.getOrSet('a', () => 1, '1h')
      await cache.getOrSetMany(['b'], () => ({ b: 1 }), '1h')
      for (const key of ['a', 'b']) {
        expect(await other.getEntry(key)).toMatchObject({ ttl: expect.closeTo(3600, -3), tags: ['all'] })
        expect(await cache.getOrSet(key, () => 2, '1h')).toBe(1)
        await expect(cache.getOrSet(key, () => 2, 500 as never)).rejects.toThrow('with a unit')
      }
    })

    it("an array of tags on cacheEvict removes readers' and writers' results, and their parents", async () => {
      const [cache, other] = await openPair({ inheritTags: true })
      const tags = ['users']
      await cache.set('unrelated', 1)
      await cache.getOrSet('page', () => memoize(cache, echo, { namespace: 'a', tags })('1'))
      await withCache(cache, { namespace: 'b', tags })(echo)('1')
      await cachePut(cache, { namespace: 'c', key: (id: string) => id, ttl: 60, tags })(echo)('1')
      const read = async () => [...(await cache.getMany(['unrelated', 'page', 'a:1', 'b:1', 'c:1'], null)).values()]
      expect(await read()).toEqual([1, '1', '1', '1', '1'])
      await cacheEvict(other, { tags })(echo)('1')
      expect(await read()).toEqual([1, null, null, null, null])
    })

    it('invalidateAll removes keys with the prefix, parents, and in-flight loads, but nothing else', async () => {
      const [cache, other] = await openPair({ inheritTags: true })
      let row = 'old'
      async function query(id: string): Promise<string> {
        const found = row
        if (id === 'in flight' && found === 'old') {
          row = 'new'
          await invalidateAll(memoize(other, query, { namespace: 'find', keyThis: null }))
        }
        return found
      }
      const find = memoize(cache, query, { namespace: 'find' })
      const read = () => Promise.all([find('1'), cache.getOrSet('page', () => find('2'))])
      await cache.setMany({ 'find:handwritten': 1, 'findAll:()': 1 })
      await cache.namespace('find').set('session', 1)
      await read()
      expect(await read()).toEqual(['old', 'old'])

      expect(await find('in flight')).toBe('old')

      expect(await read()).toEqual(['new', 'new'])
      expect(await find('in flight')).toBe('new')
      expect(await cache.has('find:handwritten')).toBe(false)
      expect([await cache.get('findAll:()'), await cache.namespace('find').get('session')]).toEqual([1, 1])
    })
  })

  it('invalidateAll forgets errors that errorTtl keeps', async () => {
    const [cache] = await open()
    const find = memoize(cache, vi.fn(echo).mockRejectedValueOnce(new Error('down')), {
      namespace: 'find',
      errorTtl: '1h',
    })
    for (let call = 0; call < 2; call++) await expect(find('1')).rejects.toThrow('down')
    await invalidateAll(find)
    expect(await find('1')).toBe('1')
  })

  it('invalidateAll in a database transaction also removes what others cache before the commit', async () => {
    const [cache] = await open({ inheritTags: true })
    let row = 'old'
    const find = memoize(cache, async () => row, { namespace: 'find' })
    const page = () => cache.getOrSet('page', () => find())
    let startRequest = (): void => undefined
    const request = new Promise<void>((resolve) => {
      startRequest = resolve
    }).then(page)
    await aroundTransaction(cache, async () => {
      await invalidateAll(find)
      startRequest()
      expect(await request).toBe('old')
      row = 'new'
    })
    expect(await page()).toBe('new')
  })
})
