/** Writers and `invalidate` calls that are certain to miss their results. */
import { TTLCache } from '@mtaio/core'
import { CacheConfigError, CacheKeyError } from '@mtaio/exceptions'
import { describe, expect, it, vi } from 'vitest'
import { cacheEvict, cachePut, entryOf, memoize } from '../index.js'

const namespace = 'find'
type Reader = (...args: any[]) => Promise<string>

describe.each([cacheEvict, cachePut] as any[])('$name', (writer) => {
  function setUp(reader: Reader, key: (id: number) => unknown, options = {}) {
    const cache = new TTLCache()
    const write = vi.fn(async (_id: number) => 'new')
    const find = memoize(cache, reader, { namespace, ...options })
    return { find, write, save: writer(cache, { namespace, key })(write) }
  }

  it.each<[string, Reader, (id: number) => unknown]>([
    ['a key for a reader without parameters', async () => 'old', (id) => id],
    ['a number for a reader that destructures', async ({ id }) => id, (id) => id],
    ['a string for a reader that destructures with a default', async ({ id = 1 } = {}) => id, String],
    ['an ID as the first of several arguments', async ({ id }, _locale) => id, (id) => [id, 'en']],
  ])('refuses %s, and shows entryOf', async (_name, reader, key) => {
    const { save, write } = setUp(reader, key)
    const error = await save(7).catch((caught: unknown) => caught)
    expect(error).toBeInstanceOf(CacheConfigError)
    expect(error.message).toContain('entryOf(')
    expect(write).not.toHaveBeenCalled()
  })

  it.each<[string, Reader, (id: number) => unknown, unknown[], object?]>([
    ['an empty key for a reader without parameters', async () => 'old', () => [], []],
    ['a reader whose parameter has a default', async (_id = 1) => 'old', (id) => id, [7]],
    ['a reader with a rest parameter', async (..._ids) => 'old', (id) => id, [7]],
    ['an object for a reader that destructures', async ({ id }) => id && 'old', (id) => ({ id }), [{ id: 7 }]],
    ["a reader that destructures a string's length", async ({ length }) => length && 'old', String, ['7']],
    ['a reader with its own key', async ({ id }) => id && 'old', (id) => id, [{ id: 7 }], { key: ({ id }: any) => id }],
  ])('accepts %s', async (_name, reader, key, args, options) => {
    const { find, save } = setUp(reader, key, options)
    await find(...args)
    await save(7)
    await find(...args)
    expect(find.getStats().loads).toBe(writer === cachePut ? 1 : 2)
  })

  it.each(['pipe', '@@observable'])('refuses a cold Observable with %s, naming firstValueFrom', async (marker) => {
    const cache = new TTLCache()
    const find = memoize(cache, async (_id: number): Promise<unknown> => 'old', { namespace })
    const write = async (_id: number) => ({ subscribe() {}, [marker]() {} })
    for (const save of [writer(cache, { namespace, key: (id: number) => id }), writer(() => entryOf(find, 7))]) {
      await expect(save(write)(7)).rejects.toThrow(/firstValueFrom/)
      expect(await find(7)).toBe('old')
    }
  })
})

it('invalidate refuses an ID for a reader that destructures an object', async () => {
  const find = memoize(new TTLCache(), async function find({ id }: { id: number }) {
    return id
  })
  await find({ id: 7 })
  const error = await find.invalidate(7 as never).catch((caught) => caught)
  expect(error).toBeInstanceOf(CacheKeyError)
  expect(error.message).toContain('entryOf(find, { id })')
  await find.invalidate({ id: 7 })
  await find({ id: 7 })
  expect(find.getStats().loads).toBe(2)
})
