import { TTLCache } from '@mtaio/core'
import { expect, it } from 'vitest'
import { cachePut, memoize } from '../index.js'

it.each<[string, (cache: TTLCache) => Promise<unknown>, string]>([
  ['deleteByTag', (cache) => cache.deleteByTag('users'), 'loaded'],
  ['expireByTag', (cache) => cache.expireByTag('users'), 'loaded'],
  ['deleteByTag of another tag', (cache) => cache.deleteByTag('orders'), 'saved'],
])('a cachePut of an uncached key overlaps %s', async (_name, invalidate, expected) => {
  const cache = new TTLCache()
  const find = memoize(cache, async (_id: string) => 'loaded', { namespace: 'user', tags: ['users'] })
  const save = cachePut(cache, { namespace: 'user', key: (id: string) => id })(async (_id: string) => {
    await invalidate(cache)
    return 'saved'
  })
  await save('7')
  expect(await find('7')).toBe(expected)
})
