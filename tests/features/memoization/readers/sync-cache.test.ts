/** `cache.sync` has the methods of a cache, but cannot wait for the promise of a wrapped function. */
import { type Cache, TTLCache } from '@mtaio/core'
import { CacheConfigError } from '@mtaio/exceptions'
import { expect, it } from 'vitest'
import { cacheEvict, cachePut, withCache } from '../../../../packages/decorators/src/index.js'

const REFUSAL = new CacheConfigError(
  'a memoized function returns a promise, so it cannot use cache.sync: ' +
    'pass the cache itself, or call cache.sync.getOrSet inside a synchronous function',
)
const syncOf = (cache: { sync: unknown }): Cache<number> => cache.sync as Cache<number>

it('withCache rejects cache.sync and suggests cache.sync.getOrSet', () => {
  const cache = new TTLCache()
  expect(() => withCache(syncOf(cache))((n: number) => n)).toThrow(REFUSAL)
  expect(() => withCache(syncOf(cache.namespace('a')), { namespace: 'n' })((n: number) => n)).toThrow(REFUSAL)
})

it.each([{}, { namespace: 'n' }, { when: async () => true }])(
  'withCache rejects a call when its cache callback returns cache.sync, with the options %o',
  async (options) => {
    const sync = syncOf(new TTLCache())
    await expect(withCache(() => sync, options)((n: number) => n)(1)).rejects.toThrow(REFUSAL)
  },
)

it('cachePut and cacheEvict reject cache.sync', () => {
  const [sync, options] = [syncOf(new TTLCache()), { namespace: 'n', key: (n: number) => n }]
  expect(() => cachePut(sync, options)).toThrow(REFUSAL)
  expect(() => cacheEvict(sync, options)).toThrow(REFUSAL)
})
