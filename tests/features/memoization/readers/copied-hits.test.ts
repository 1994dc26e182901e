/** Hits in `createCache()`'s memory skip the loader's machinery, but must still behave like a normal read. */

import { memoize, withCache } from '@mtaio/decorators'
import { createCache } from '@mtaio/distributed'
import { expect, it, onTestFinished, vi } from 'vitest'

/** Opens a cache with a JSON codec whose `decode` the test can change. */
function open() {
  const decode = vi.fn((bytes: Uint8Array): unknown => JSON.parse(Buffer.from(bytes).toString()))
  const encode = (value: unknown) => Buffer.from(JSON.stringify(value))
  const cache = createCache('memory:', { codec: { encode, decode } })
  onTestFinished(() => cache.close())
  const load = vi.fn(async (email: string) => ({ email }))
  return { cache, decode, load, find: memoize(cache, load, { namespace: 'copied-hits' }) }
}

it('gives each hit its own copy, and counts it once', async () => {
  const { cache, decode, find } = open()
  await find('ada')
  decode.mockClear()
  const key = find.keyOf('ada')
  const hits = await Promise.all([find('ada'), find('ada'), cache.getOrSet(key, () => 0), cache.getOrSet(key, () => 0)])
  expect(hits).toEqual(Array(4).fill({ email: 'ada' }))
  expect([new Set(hits).size, decode.mock.calls.length, cache.getStats().hits]).toEqual([4, 4, 4])
})

it("keeps the arguments out of the error if a hit can't be decoded", async () => {
  const { decode, find } = open()
  await find('ada@example.com')
  decode.mockImplementation(() => {
    throw new Error('unreadable')
  })
  const error = await find('ada@example.com').catch((error) => error)
  expect(error.name).toBe('CacheSerializationError')
  expect(error.message).not.toContain('ada@example.com')
})

it('loads again if a hit decodes to undefined', async () => {
  const { decode, find, load } = open()
  await find('ada')
  decode.mockReturnValue(undefined)
  await find('ada')
  expect(load).toHaveBeenCalledTimes(2)
})

it('misses an entry that is removed while its hit is decoded', async () => {
  const { cache, decode, find, load } = open()
  await find('ada')
  decode.mockImplementationOnce(() => {
    void cache.delete(find.keyOf('ada'))
    return { email: 'removed' }
  })
  expect(await find('ada')).toEqual({ email: 'ada' })
  expect(load).toHaveBeenCalledTimes(2)
})

it('refuses a subclass that has a namesake, even if its call would be a hit', async () => {
  class Base {
    async find(id: number) {
      return id
    }
  }
  const descriptor = Object.getOwnPropertyDescriptor(Base.prototype, 'find')!
  withCache(open().cache, { namespace: 'namesake-hits', keyThis: null })(Base.prototype, 'find', descriptor)
  Object.defineProperty(Base.prototype, 'find', descriptor)
  const [users, orders] = [1, 2].map(() => new (class Repository extends Base {})())
  await users!.find(1)
  await orders!.find(2)
  await expect(users!.find(1)).rejects.toThrow(/two classes named 'Repository'/)
})
