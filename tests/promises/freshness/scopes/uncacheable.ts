/** Calls still return a result when user input prevents caching. */
import { aroundTransaction } from '@mtaio/core'
import { cacheEvict, cachePut, withCache } from '@mtaio/decorators'
import { describe, expect, it, vi } from 'vitest'
import { errorsOf, type Open } from './fixture.js'

const HALF_AN_EMOJI = '🙂'.slice(0, 1)

export function testUncacheable(open: Open): void {
  describe('calls with unusual user input', () => {
    it('a load whose tag has a lone surrogate returns its value, and either caches it or emits an error', async () => {
      const { cache } = await open({ inheritTags: true })
      const errors = errorsOf(cache)
      const tags = ['users', HALF_AN_EMOJI]
      const find = withCache(cache, { namespace: 'find', tags: () => tags })(async () => 1)
      expect(await Promise.all([1, 2].map(() => cache.getOrSet('k', () => 1, { tags })))).toEqual([1, 1])
      expect([...(await cache.getOrSetMany(['many'], () => ({ many: 1 }), { tags })).values()]).toEqual([1])
      expect(await cache.getOrSet('page', () => find())).toBe(1)
      await cache.set('forced', 'old')
      expect(await cache.getOrSet('forced', () => 1, { tags, force: true })).toBe(1)
      const stored = await cache.getMany(['k', 'many', 'page', 'forced', find.keyOf()])
      expect(new Set(stored.values())).toEqual(new Set([errors.length === 0 ? 1 : undefined]))
      for (const { message } of errors) expect(message).toMatch(/a tag must be well-formed/)
    })

    it('an invalidation still applies its other tags if one tag has a lone surrogate', async () => {
      const { cache } = await open()
      const tags = ['users', HALF_AN_EMOJI]
      const save = cacheEvict(cache, { tags: () => tags })(async () => 'saved')
      for (const invalidate of [() => save(), () => aroundTransaction(cache, save), () => cache.expireByTag(tags)]) {
        await cache.set('list', 'old', { tags: ['users'] })
        await invalidate()
        expect(await cache.get('list')).toBeUndefined()
      }
    })

    it.each([
      ['70,000 letters', ['t'.repeat(70_000)]],
      ['1,001 tags', Array.from({ length: 1001 }, (_, n) => `${n}`)],
    ])(
      'a load with oversized tags (%s) returns its value, and either caches it or emits an error',
      async (_name, tags) => {
        const { cache } = await open()
        const errors = errorsOf(cache)
        expect(await cache.getOrSet('k', () => 1, { tags })).toBe(1)
        expect(await cache.has('k')).toBe(errors.length === 0)
      },
    )

    it.each([
      ['500,001 numbers', () => Array(500_001).fill(1), /this large/],
      ['101 levels', () => JSON.parse('['.repeat(101) + ']'.repeat(101)), /deeper than 100/],
    ])('withCache bypasses the cache and emits a CacheKeyError for an argument of %s', async (_name, make, reason) => {
      const { cache } = await open()
      const errors = errorsOf(cache)
      const source = vi.fn(async (_argument: unknown) => 'answer')
      const options = { namespace: 'find', key: (argument: unknown) => argument }
      const find = withCache(cache, { namespace: 'find' })(source)
      const argument = make()
      expect(await find(argument)).toBe('answer')
      expect(errors).toMatchObject([{ name: 'CacheKeyError', message: expect.stringMatching(reason) }])
      for (const call of [
        find,
        find.refresh.bind(find),
        cachePut(cache, options)(source),
        cacheEvict(cache, options)(source),
      ]) {
        expect(await call(argument)).toBe('answer')
      }
      await find.invalidate(argument)
      expect(source).toHaveBeenCalledTimes(5)
    })

    it('an argument of ten million Cyrillic letters is cached', async () => {
      const { cache } = await open()
      let runs = 0
      const count = withCache(cache, { namespace: 'count' })(async (_text: string) => ++runs)
      const text = 'я'.repeat(10_000_000)
      expect([await count(text), await count(text)]).toEqual([1, 1])
    })
  })
}
