/**
 * Tests `inheritTags` with parent entries built from `withCache` results, and the functions that change those results
 * by key.
 */
import { aroundTransaction, type Cache } from '@mtaio/core'
import { cacheEvict, cachePut, withCache } from '@mtaio/decorators'
import { describe, expect, it, vi } from 'vitest'
import { errorsOf, gate, type Open, tagsOf, warningsOf } from './fixture.js'

const range = (length: number): number[] => Array.from({ length }, (_, n) => n)

/** Creates one process's functions for reading and changing user names. */
function usersIn(cache: Cache, names: Map<number, string>, options = {}) {
  const read = async (id: number) => names.get(id) ?? 'nobody'
  const find = withCache(cache, { namespace: 'user', keyThis: null, ...options })(read)
  const byId = { namespace: 'user', key: (id: number) => id }
  const writers: Record<string, (id: number) => Promise<unknown>> = {
    invalidate: (id) => find.invalidate(id),
    refresh: (id) => find.refresh(id),
    cachePut: cachePut(cache, byId)(read),
    cacheEvict: cacheEvict(cache, byId)(read),
    'cacheEvict with all': cacheEvict(cache, { namespace: 'user', all: true })(read),
  }
  return { find, writers }
}

const WRITERS = ['invalidate', 'refresh', 'cachePut', 'cacheEvict', 'cacheEvict with all']

export function testDecoratedParts(open: Open): void {
  const site = async (options?: object) => {
    const { cache, other } = await open({ inheritTags: true })
    const names = new Map([[7, 'Ada']])
    const { find } = usersIn(cache, names, options)
    const box = withCache(cache, { namespace: 'box' })(async (id: number) => `[${await find(id)}]`)
    const page = (id: number) => cache.getOrSet(`page:${id}`, async () => `<${await box(id)}>`)
    return { cache, other, names, find, box, page, writers: usersIn(other, names, options).writers }
  }

  describe.each(WRITERS)('%s on a child entry', (writer) => {
    it('removes its parent entries, whether they loaded the child or found it cached', async () => {
      const { cache, other, names, page, writers } = await site()
      await Promise.all([page(8), cache.getOrSet('unrelated', () => 1)])
      for (const [before, after] of [
        ['Ada', 'Grace'],
        ['Grace', 'Barbara'],
      ] as const) {
        expect(await page(7)).toBe(`<[${before}]>`)
        names.set(7, after)
        await writers[writer]!(7)
        expect([await other.has('page:7'), await other.has('box:7')]).toEqual([false, false])
      }
      expect([await other.has('page:8'), await other.has('unrelated')]).toEqual([!writer.endsWith('all'), true])
    })

    it('inside aroundTransaction removes the parent entry only when the transaction ends', async () => {
      const { other, page, writers } = await site()
      await page(7)
      await aroundTransaction(other, async () => {
        await writers[writer]!(7)
        expect(await other.has('page:7')).toBe(true)
      })
      expect(await other.has('page:7')).toBe(false)
    })

    it('prevents caching a parent entry that is still loading with the old child value', async () => {
      const { cache, find, writers } = await site()
      const held = gate()
      const page = cache.getOrSet('page', () => find(7).then((name) => held.wait().then(() => name)))
      await held.reached
      await writers[writer]!(7)
      held.open()
      expect([await page, await cache.has('page')]).toEqual(['Ada', false])
    })

    it("doesn't remove the parent entry without inheritTags", async () => {
      const { cache } = await open()
      const { find, writers } = usersIn(cache, new Map())
      await cache.getOrSet('page', () => find(7))
      await writers[writer]!(7)
      expect(await cache.has('page')).toBe(true)
    })
  })

  describe('a parent entry built from withCache results', () => {
    it("doesn't expose internal tags through getEntry", async () => {
      const { cache, page } = await site({ tags: (id: number) => [`user:${id}`] })
      await page(7)
      expect(await cache.getEntry('page:7')).toEqual({ value: '<[Ada]>', ttl: expect.any(Number), tags: ['user:7'] })
    })

    it('is removed by cacheEvict on a child even if `when` made that child bypass the cache', async () => {
      const { other, page, writers } = await site({ when: () => false })
      await page(7)
      await writers.cacheEvict!(7)
      expect(await other.has('page:7')).toBe(false)
    })

    it("can't be rebuilt from a stale child while that child is being invalidated", async () => {
      const { cache, names, find, page } = await site()
      await page(7)
      names.set(7, 'Grace')
      const held = gate()
      const remove = cache.delete.bind(cache)
      vi.spyOn(cache, 'delete').mockImplementation((key) => held.wait().then(() => remove(key)))
      const invalidated = find.invalidate(7)
      await held.reached
      await page(7)
      held.open()
      await invalidated
      expect(await page(7)).toBe('<[Grace]>')
    })

    it('stays cached if refreshing a child fails', async () => {
      const { cache, names, find, page } = await site()
      await page(7)
      vi.spyOn(names, 'get').mockImplementation(() => JSON.parse('{'))
      await expect(find.refresh(7)).rejects.toThrow(SyntaxError)
      expect(await cache.has('page:7')).toBe(true)
    })

    it('is returned but not cached if its loader invalidates a child that it reads', async () => {
      const { cache, find } = await site()
      const page = await cache.getOrSet('page', () => find.invalidate(7).then(() => find(7)))
      expect([page, await cache.has('page')]).toEqual(['Ada', false])
    })

    it("is deleted instead of replaced by cachePut, which can't know the new value's children", async () => {
      const { cache, box } = await site()
      await box(7)
      await cachePut(cache, { namespace: 'box', key: (id: number) => id })(async (_id: number) => 'new')(7)
      expect(await cache.has(box.keyOf(7))).toBe(false)
    })

    it.each([
      [1100, 'no tag', {}],
      [600, 'a tag', { tags: (id: number) => [`${id}`] }],
    ])(
      'is cached with %i children that have %s each, and is removed when a child is invalidated',
      async (count, _name, options) => {
        const { cache, other, find, writers } = await site(options)
        const errors = errorsOf(cache)
        const list = () => cache.getOrSet('list', () => Promise.all(range(count).map((id) => find(id))))
        for (const writer of ['invalidate', 'cacheEvict with all']) {
          await cache.getOrSet('page', list)
          expect([await other.has('page'), errors]).toEqual([true, []])
          await writers[writer]!(count - 1)
          expect([await other.has('page'), await other.has('list')]).toEqual([false, false])
          await cache.deleteMany(['page', 'list'])
        }
      },
    )

    it('is stored with 1,000 inherited tags, which leave no room for internal ones', async () => {
      warningsOf(/no room/)
      const { cache, page } = await site({ tags: () => range(1000).map(String) })
      await page(7)
      expect(await tagsOf(cache, 'page:7')).toHaveLength(1000)
    })
  })
}
