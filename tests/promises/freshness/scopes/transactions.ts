/** `aroundTransaction`. */
import { aroundTransaction, type Cache } from '@mtaio/core'
import { cacheEvict, cachePut, withCache } from '@mtaio/decorators'
import { describe, expect, it, vi } from 'vitest'
import { gate, lazy, type Open, tagsOf, turn } from './fixture.js'

const failure = new Error('rolled back')

/** Each of these invalidates the entry `user:7`, which has the tag `u`. */
const changes: Record<string, (cache: Cache) => Promise<unknown>> = {
  delete: (cache) => cache.delete('user:7'),
  deleteMany: (cache) => cache.deleteMany(['user:7', 'absent']),
  deleteByTag: (cache) => cache.deleteByTag('u'),
  expire: (cache) => cache.expire('user:7'),
  expireByTag: (cache) => cache.expireByTag(['u']),
  deleteByPrefix: (cache) => cache.deleteByPrefix('user:'),
  clear: (cache) => cache.clear(),
  set: (cache) => cache.set('user:7', 'uncommitted'),
  setMany: (cache) => cache.setMany({ 'user:7': 'uncommitted' }),
  'a forced load': (cache) => cache.getOrSet('user:7', () => 'uncommitted', { force: true }),
  'a forced load of nothing': (cache) =>
    cache.getOrSet('user:7', () => undefined, { force: true, allowUndefined: true }),
  'a forced batch': (cache) => cache.getOrSetMany(['user:7'], () => ({ 'user:7': 'uncommitted' }), { force: true }),
  'touch with an instant in the past': (cache) => cache.touch('user:7', { expiresAt: Date.now() - 60_000 }),
  'a transaction of the cache': (cache) => cache.transaction((txn) => txn.set('user:7', 'uncommitted')),
  cacheEvict: (cache) => cacheEvict(cache, { tags: () => ['u'] })(async () => 1)(),
}

export function testTransactions(open: Open): void {
  describe('aroundTransaction', () => {
    it.each(Object.keys(changes))(
      'defers the invalidation from %s until its function resolves or rejects',
      async (name) => {
        const { cache: root } = await open()
        for (const [cache, isCommitted] of [
          [root, true] as const,
          [root.namespace('a').namespace('b'), false] as const,
        ]) {
          await cache.set('user:7', 'old', { tags: ['u'] })
          const held = gate()
          const outcome = aroundTransaction(root, async () => {
            await turn()
            await changes[name]!(cache)
            await held.wait()
            return isCommitted ? 'committed' : Promise.reject(failure)
          }).catch((error) => error)
          await held.reached
          expect(await cache.get('user:7')).toBe('old')
          held.open()
          expect(await outcome).toBe(isCommitted ? 'committed' : failure)
          expect(await cache.get('user:7')).toBeUndefined()
        }
      },
    )

    it('makes loads inside it bypass the cache and request coalescing, without affecting other callers', async () => {
      const { cache } = await open({ loading: { staleWhileRevalidate: '1h', staleIfError: '1h', errorTtl: '1h' } })
      await cache.setMany({ live: 'old', stale: 'old' })
      await cache.expire('stale')
      const held = gate()
      const outside = cache.getOrSet('loading', () => held.wait().then(() => 'committed'))
      await held.reached
      await aroundTransaction(cache, async () => {
        for (const key of ['live', 'stale', 'loading', 'absent']) {
          expect(await cache.getOrSet(key, async ({ stale }) => stale ?? 'own')).toBe('own')
          expect(await cache.getOrSet(key, () => undefined, { allowUndefined: true })).toBeUndefined()
          expect((await cache.getOrSetMany([key], () => ({ [key]: 'own' }))).get(key)).toBe('own')
          await expect(cache.getOrSet(key, () => Promise.reject(failure))).rejects.toBe(failure)
        }
        expect(await Promise.all([1, 2].map((n) => cache.getOrSet('twice', async () => n)))).toEqual([1, 2])
      })
      const joined = cache.getOrSet('loading', () => 'a second load')
      held.open()
      expect([await outside, await joined]).toEqual(['committed', 'committed'])
      expect([...(await cache.getMany(['live', 'absent'])).values()]).toEqual(['old', undefined])
      expect(await cache.getOrSet('stale', () => 'new')).toBe('old')
    })

    it("doesn't share its loads or loadMany batches with outside callers", async () => {
      const loadMany = vi.fn(async (keys: readonly string[]) => keys.map((key) => [key, 1] as const))
      const { cache } = await open({ loadMany })
      const held = gate()
      const inside = aroundTransaction(cache, () => cache.getOrSet('k', () => held.wait().then(() => 'own')))
      await held.reached
      expect(await cache.getOrSet('k', () => 'committed')).toBe('committed')
      held.open()
      expect([await inside, await cache.get('k')]).toEqual(['own', 'committed'])
      await Promise.all([cache.getOrSet('a'), aroundTransaction(cache, () => cache.getOrSet('b'))])
      expect(loadMany.mock.calls.map(([keys]) => keys).sort()).toEqual([['a'], ['b']])
    })

    it('keeps withCache and cachePut from caching uncommitted rows, even in a lazy thenable', async () => {
      const { cache } = await open()
      let row = 'Ada'
      const find = withCache(cache, { namespace: 'user' })(async (_id: number) => row)
      const save = cachePut(cache, { namespace: 'user', key: (id: number) => id })(async (_id: number) => row)
      await find(7)
      const transaction = async () => {
        row = 'uncommitted'
        expect(await find(7)).toBe('uncommitted')
        await save(7)
        row = 'Ada'
        throw failure
      }
      await expect(aroundTransaction(cache, () => lazy(transaction))).rejects.toBe(failure)
      expect(await cache.has(find.keyOf(7))).toBe(false)
      expect(await find(7)).toBe('Ada')
    })

    it('makes cachePut delete the entry without reading it, even if this process has no matching withCache', async () => {
      const { cache } = await open()
      await cache.set('user:a', 'old')
      const getEntry = vi.spyOn(cache, 'getEntry')
      const save = cachePut(cache, { namespace: 'user', key: (id: string) => id })(async (id: string) => id)
      await aroundTransaction(cache, () => save('a'))
      expect([await cache.has('user:a'), getEntry.mock.calls]).toEqual([false, []])
    })

    it('leaves no stale withCache result after a refresh() inside it', async () => {
      const { cache } = await open()
      let row = 'Ada'
      const find = withCache(cache, { namespace: 'user' })(async (_id: number) => row)
      await find(7)
      await aroundTransaction(cache, () => {
        row = 'Grace'
        return find.refresh(7)
      })
      expect(await find(7)).toBe('Grace')
    })

    it('defers deletes in nested transactions until the outermost one ends', async () => {
      const { cache } = await open()
      const [a, b] = [cache.namespace('a'), cache.namespace('b')]
      await Promise.all([a.set('k', 1), a.set('l', 1), b.set('k', 1), cache.set('k', 1)])
      const left = () => Promise.all([a.has('k'), a.has('l'), b.has('k'), cache.has('k')])
      await aroundTransaction(a, async () => {
        await a.delete('l')
        await aroundTransaction(a, () => a.delete('k'))
        await aroundTransaction(b, () => b.delete('k'))
        // The root namespace isn't part of any of these transactions.
        await cache.delete('k')
        expect(await left()).toEqual([true, true, true, false])
      })
      expect(await left()).toEqual([false, false, false, false])
    })

    it('applies increment, add, and take immediately, and delete still returns whether the key exists', async () => {
      const { cache, other } = await open()
      await cache.setMany({ token: 1, k: 1 })
      await aroundTransaction(cache, async () => {
        expect([await cache.increment('n'), await cache.add('lock', 1), await cache.take('token')]).toEqual([
          1,
          true,
          1,
        ])
        expect([await other.has('n'), await other.has('lock'), await other.has('token')]).toEqual([true, true, false])
        expect([await cache.delete('k'), await cache.delete('absent')]).toEqual([true, false])
        await expect(cache.delete('')).rejects.toThrow('key')
      })
      expect([await cache.get('n'), await cache.get('lock')]).toEqual([1, 1])
    })

    it('applies a deferred delete even if its namespace was closed, and caches writes made after the commit', async () => {
      const { cache } = await open()
      const held = gate()
      let later: Promise<unknown> | undefined
      await aroundTransaction(cache, async () => {
        await using tenant = cache.namespace('tenant')
        await tenant.delete('k')
        later = held.wait().then(() => cache.set('later', 1))
        await tenant.close()
        await cache.namespace('tenant').add('k', 'read before the commit')
      })
      held.open()
      await later
      expect([await cache.namespace('tenant').has('k'), await cache.has('later')]).toEqual([false, true])
    })

    it('passes the tags of loads inside it to an enclosing load', async () => {
      const { cache } = await open({ inheritTags: true })
      await cache.getOrSet('page', () => aroundTransaction(cache, () => cache.getOrSet('k', () => 1, { tags: ['u'] })))
      expect([await tagsOf(cache, 'page'), await cache.has('k')]).toEqual([['u'], false])
    })
  })
}
