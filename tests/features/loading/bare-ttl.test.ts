import { expect, expectTypeOf, it } from 'vitest'
import { type Cache, type GetOrSetOptions, TTLCache } from '../../../packages/core/src/index.js'

it('a TTL after the loader means { ttl }, and keeps the other defaults', async () => {
  const cache = new TTLCache({ loading: { tags: ['all'] } })
  expectTypeOf(await cache.getOrSet('a', async ({ key }) => key.length, '1h')).toBeNumber()
  expectTypeOf(cache.sync.getOrSet('b', () => 'text', '1h')).toBeString()
  await cache.getOrSetMany(['c'], (keys) => keys.map((key) => [key, 1]), '1h')
  for (const key of 'abc')
    expect(await cache.getEntry(key)).toMatchObject({ ttl: expect.closeTo(3600, -2), tags: ['all'] })
})

it.each(['hit', 'miss'])("cache-manager's bare 500 is an error that shows both working forms, on a %s", async (key) => {
  const cache = new TTLCache()
  await cache.set('hit', 1)
  const bothForms = /\{ ttl: seconds \}.*'250ms', not 500/
  // @ts-expect-error The number may be milliseconds.
  await expect(cache.getOrSet(key, () => 1, 500)).rejects.toThrow(bothForms)
  // @ts-expect-error The number may be milliseconds.
  await expect(cache.getOrSetMany([key], () => ({ [key]: 1 }), 500)).rejects.toThrow(bothForms)
  // @ts-expect-error The number may be milliseconds.
  expect(() => cache.sync.getOrSet(key, () => 1, 500)).toThrow(bothForms)
  expect(await cache.has('miss')).toBe(false)
})

it.each(['500', '5e2', ''])("the string '%s' is an error, because it has no unit", async (ttl) => {
  await expect(new TTLCache().getOrSet('a', () => 1, ttl)).rejects.toThrow('with a unit')
})

it('an explicit value type works with a bare TTL, and with mocks that only accept an object', async () => {
  const cache = new TTLCache()
  const mock: typeof cache.getOrSet<string> = async (
    key: string,
    _load?: unknown,
    _options?: GetOrSetOptions,
  ): Promise<any> => key
  expect(await cache.getOrSet<string>('a', () => mock('a'), '5m')).toBe('a')
})

it('code that overrides getOrSet or reads its option type still compiles', async () => {
  class InSeconds extends TTLCache {
    override getOrSet(key: string, load?: any, options?: number | GetOrSetOptions): Promise<any> {
      return super.getOrSet(key, load, typeof options === 'number' ? { ttl: options } : options)
    }
  }
  expectTypeOf<Parameters<Cache['getOrSet']>[2]>().toEqualTypeOf<GetOrSetOptions | undefined>()
  expect(await new InSeconds().getOrSet('a', () => 1, 60)).toBe(1)
})
