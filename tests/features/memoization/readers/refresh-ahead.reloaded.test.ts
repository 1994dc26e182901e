import { TTLCache } from '@mtaio/core'
import { ManualClock } from '@mtaio/core/testing'
import { expect, it, vi } from 'vitest'
import { cachePut, memoize } from '../../../../packages/decorators/src/index.js'

const RECIPE = { ttl: '1h', refreshAhead: '59m' } as const

function setUp(loading: object) {
  const clock = new ManualClock()
  const cache = new TTLCache<string>({ clock, loading })
  const load = vi.fn(async () => 'loaded')
  const reader = (options: object) => memoize(cache, (_name: string) => load(), { namespace: 'flag', ...options })
  const put = (options = {}) =>
    cachePut(cache, { namespace: 'flag', key: (name: string) => name, ...options })(async (name: string) => name)('a')
  const expectRefreshAfterOneMinute = async (read: (name: string) => Promise<string>) => {
    clock.advance(59_000)
    await read('a')
    expect(load).not.toHaveBeenCalled()
    clock.advance(2000)
    await read('a')
    expect(load).toHaveBeenCalledTimes(1)
  }
  return { clock, cache, load, reader, put, expectRefreshAfterOneMinute }
}

it.each([
  ["the reader's options", {}, RECIPE, {}],
  ["the cache's options", RECIPE, {}, {}],
  ['a ttl function', { refreshAhead: '59m' }, { ttl: () => '1h' }, {}],
  ["the writer's shorter ttl", {}, RECIPE, { ttl: '2m' }],
])('refreshes a cachePut result on time with %s', async (_, loading, ofReader, ofWriter) => {
  const { reader, put, expectRefreshAfterOneMinute } = setUp(loading)
  const read = reader(ofReader)
  await put(ofWriter)
  await expectRefreshAfterOneMinute(read)
})

it.each([
  [{}, RECIPE],
  [{ refreshAhead: '59m' }, { ttl: '1h' }],
])('refreshes a value from set on time with the defaults %j', async (loading, ofReader) => {
  const { cache, reader, expectRefreshAfterOneMinute } = setUp(loading)
  await cache.set('flag:a', 'set', '1h')
  await expectRefreshAfterOneMinute(reader(ofReader))
})

it("doesn't postpone the refresh if a writer without a reader keeps the remaining TTL", async () => {
  const { clock, cache, load, put } = setUp({ ...RECIPE, staleIfError: '1h' })
  await cache.getOrSet('flag:a', () => 'old')
  clock.advance(120_000)
  await put()
  await cache.getOrSet('flag:a', load)
  expect(load).toHaveBeenCalledTimes(1)
})
