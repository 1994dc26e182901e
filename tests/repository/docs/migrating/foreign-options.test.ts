/** Follows the advice that errors give for other libraries' options. */
import { TTLCache } from '@mtaio/core'
import { ManualClock } from '@mtaio/core/testing'
import { cacheEvict, cachePut, memoize } from '@mtaio/decorators'
import { expect, it } from 'vitest'

const find = async (id: string) => ({ id })

it("the replacement for Next.js's revalidate reloads after that many seconds", async () => {
  const clock = new ManualClock()
  const cache = new TTLCache({ clock })
  const advice = "use 'ttl', in seconds, or Infinity instead of false"
  expect(() => memoize(cache, find, { revalidate: 60 } as object)).toThrow(advice)
  await expect(cache.getOrSet('key', () => 1, { revalidate: 60 } as object)).rejects.toThrow(advice)

  const read = (value: string) =>
    Promise.all([60, Infinity].map((ttl) => cache.getOrSet(`${ttl}`, () => value, { ttl })))
  await read('old')
  await clock.advance(61_000)
  expect(await read('new')).toEqual(['new', 'old'])
})

it.each(['cacheKey', 'normalizer'])('the replacement for %s keeps similar IDs apart', async (name) => {
  const cache = new TTLCache()
  const callback = ([id]: [string]) => id
  expect(() => memoize(cache, find, { [name]: callback })).toThrow('write key: (...args) => callback(args)')

  const cached = memoize(cache, find, { key: (...args) => callback(args) })
  expect([await cached('12'), await cached('13')]).toEqual([{ id: '12' }, { id: '13' }])
  await cached.invalidate('12')
  expect(cache.sync.size).toBe(1)
})

it.each(['sliding', 'updateAgeOnGet'])(
  "the replacement for a cache's %s renews set and loaded entries",
  async (name) => {
    expect(() => new TTLCache({ [name]: true })).toThrow(
      'pass { sliding: duration } to each set. For getOrSet, write { loading: { sliding: duration } }',
    )

    const clock = new ManualClock()
    const cache = new TTLCache({ clock, loading: { sliding: '1h' } })
    await cache.set('set', 1, { sliding: '1h' })
    await cache.getOrSet('loaded', () => 1)
    for (const minutes of [50, 50, 70]) {
      await clock.advance(minutes * 60_000)
      for (const key of ['set', 'loaded']) expect(await cache.get(key)).toBe(minutes < 60 ? 1 : undefined)
    }
  },
)

it('the replacement for references invalidates a result by its argument and by its row', async () => {
  const cache = new TTLCache()
  expect(() => memoize(cache, find, { references: () => [] } as object)).toThrow("and 'resultTags' for the result")

  const cached = memoize(cache, find, { tags: (id) => [`query:${id}`], resultTags: ({ id }) => [`row:${id}`] })
  await Promise.all(['1', '2', '3'].map((id) => cached(id)))
  await cache.deleteByTag(['query:1', 'row:2'])
  expect([...cache.sync.keys()]).toEqual([cached.keyOf('3')])
})

it("a misplaced resultTags isn't corrected to tags, whose callback gets the arguments", async () => {
  const cache = new TTLCache()
  const resultTags = ({ id }: { id: string }) => [`row:${id}`]
  const options = { namespace: 'find', key: (id: string) => id, resultTags }
  expect(() => cachePut(cache, options)).toThrow('leave it out here')
  expect(() => cacheEvict(cache, options)).toThrow('leave it out here')
  expect(() => new TTLCache({ loading: { resultTags } as object })).toThrow('setTags')
  await expect(cache.getOrSet('key', () => find('7'), { resultTags } as object)).rejects.toThrow('setTags')

  await cache.getOrSet('key', async ({ setTags }) => {
    const row = await find('7')
    setTags(resultTags(row))
    return row
  })
  await cache.getOrSetMany(['8'], async ([id], { of }) => {
    const row = await find(id)
    of(id).setTags(resultTags(row))
    return [[id, row]]
  })
  expect(await cache.getEntry('key')).toMatchObject({ tags: ['row:7'] })
  expect(await cache.getEntry('8')).toMatchObject({ tags: ['row:8'] })
})
