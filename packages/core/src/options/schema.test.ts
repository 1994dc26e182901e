/** Schemas of real libraries: their types, transforms, defaults and asynchronous checks. */
import { CacheConfigError, CacheValueError } from '@mtaio/exceptions'
import * as v from 'valibot'
import { describe, expect, expectTypeOf, it } from 'vitest'
import { z } from 'zod'
import type { Cache } from '../api/cache.js'
import type { StandardSchema } from '../api/schema.js'
import { TTLCache } from '../local/ttl-cache.js'
import { ManualClock } from '../testing/manual-clock.js'

interface Row {
  joined: string
  role?: string | undefined
}
interface User {
  joined: Date
  role: string
}

const toDate = (text: string) => new Date(text)
const zodUser = z.object({ joined: z.string().transform(toDate), role: z.string().default('guest') })
const valibotUser = v.object({ joined: v.pipe(v.string(), v.transform(toDate)), role: v.optional(v.string(), 'guest') })
const later = () => new Promise<true>((resolve) => setImmediate(resolve, true))
const synchronous: Record<string, StandardSchema<Row, User>> = { zod: zodUser, valibot: valibotUser }
const asynchronous: Record<string, StandardSchema<Row, User>> = {
  'zod, asynchronous': zodUser.refine(later),
  'valibot, asynchronous': v.pipeAsync(valibotUser, v.checkAsync<User>(later)),
}

const row = { joined: '2020-01-01' }
const user = { joined: new Date('2020-01-01'), role: 'guest' }

describe.each(Object.entries({ ...synchronous, ...asynchronous }))('a schema from %s', (name, schema) => {
  it('returns the same transformed value on a miss and on a hit', async () => {
    const cache = new TTLCache()
    const users = cache.namespace('users', { schema })
    for (let call = 0; call < 2; call++) {
      expect(await cache.getOrSet('k', () => row, { schema })).toEqual(user)
      expect(await users.getOrSet('k', () => row)).toEqual(user)
    }
    await users.set('set', row)
    expect([await users.get('set'), await users.transaction((txn) => txn.get('set'))]).toEqual([user, user])
    expect(cache.getStats()).toMatchObject({ hits: 1, misses: 1, loads: 1 })
  })

  it('reloads fresh or stale values that fail validation, once for all concurrent callers', async () => {
    const clock = new ManualClock()
    const cache = new TTLCache({ clock, loading: { staleWhileRevalidate: 60 } })
    await cache.getOrSetMany(['stale', 'stale, too'], (keys) => keys.map((key) => [key, { joined: 2020 }, 10]))
    await cache.setMany({ live: { joined: 2020 }, current: row })
    clock.advance(20_000)
    const calls: (readonly string[])[] = []
    const load = async (keys: readonly string[]) => {
      calls.push(keys)
      await later()
      return keys.map((key) => [key, row])
    }
    const keys = ['stale', 'stale, too', 'live', 'current', 'absent']
    const answers = await Promise.all([1, 2].map(() => cache.getOrSetMany(keys, load, { schema })))
    for (const values of answers) expect([...values.values()]).toEqual(keys.map(() => user))
    expect(calls.flat().sort()).toEqual(['absent', 'live', 'stale', 'stale, too'])
    // Keys don't wait for the asynchronous validation of another key's stale value.
    if (name in synchronous) expect(calls).toHaveLength(1)
  })

  it("rejects an invalid loaded value with the field's path, unless staleIfError has a fallback", async () => {
    const cache = new TTLCache()
    const refused = await cache.getOrSet('k', () => ({ joined: 5 }), { schema }).catch((error) => error)
    expect(refused).toBeInstanceOf(CacheValueError)
    expect(refused).toMatchObject({ key: 'k', message: expect.stringContaining('value.joined: '), cause: [{}] })
    await cache.set('k', row)
    expect(await cache.getOrSet('k', () => ({}), { schema, force: true, staleIfError: 60 })).toEqual(user)
  })

  it("doesn't cache a loaded value whose key is deleted during validation", async () => {
    const cache = new TTLCache()
    const load = () => {
      queueMicrotask(() => cache.sync.delete('k'))
      return row
    }
    expect([await cache.getOrSet('k', load, { schema }), await cache.has('k')]).toEqual([user, false])
  })
})

describe('cache.sync', () => {
  it.each(Object.entries(synchronous))('validates values with a synchronous %s schema', (_, schema) => {
    const { sync } = new TTLCache()
    sync.set('k', 'an older shape')
    expect([1, 2].map(() => sync.getOrSet('k', () => row, { schema }))).toEqual([user, user])
    expect(() => sync.getOrSet('l', () => 5, { schema })).toThrow(CacheValueError)
    expect(sync.has('l')).toBe(false)
  })

  it.each(Object.entries(asynchronous))('rejects a schema that returns a promise: %s', (_, schema) => {
    const users = new TTLCache().sync.namespace('users', { schema })
    expect(() => users.set('k', row)).toThrow(CacheConfigError)
    expect(() => users.getOrSet('k', () => row)).toThrow(/schema returned a promise/)
    expect(users.has('k')).toBe(false)
  })
})

it("treats a cached value as a miss when the schema's transform throws", async () => {
  const parse = (text: string) => JSON.parse(text)
  for (const schema of [z.string().transform(parse), v.pipe(v.string(), v.transform(parse))]) {
    const cache = new TTLCache()
    await cache.set('k', 'no JSON')
    expect(await cache.getOrSet('k', () => '[1]', { schema })).toEqual([1])
  }
})

it('applies a schema before preSet and after postGet', async () => {
  class Wrapping extends TTLCache {
    protected override preSet(_key: string, value: unknown) {
      return { value }
    }
    protected override postGet(_key: string, stored: any) {
      return stored?.value
    }
  }
  const users = new Wrapping().namespace('users', { schema: zodUser })
  const options = { staleIfError: 60 }
  expect([await users.getOrSet('k', () => row, options), await users.get('k')]).toEqual([user, user])
  await users.expire('k')
  expect(await users.getOrSet('k', () => Promise.reject(new Error('down')), options)).toEqual(user)
})

it("types writes as the schema's input and reads as its output", async () => {
  const cache = new TTLCache()
  const users = cache.namespace('users', { schema: zodUser })
  expectTypeOf(await users.get('k')).toEqualTypeOf<User | undefined>()
  expectTypeOf(await users.getOrSet('k', () => row)).toEqualTypeOf<User>()
  expectTypeOf(cache.sync.namespace('users', { schema: valibotUser }).get('k')).toEqualTypeOf<User | undefined>()
  expectTypeOf(await cache.getOrSet('k', (): unknown => row, { schema: valibotUser })).toEqualTypeOf<User>()
  const optional = cache.getOrSet('k', () => undefined, { schema: zodUser, allowUndefined: true })
  expectTypeOf(await optional).toEqualTypeOf<User | undefined>()
  expectTypeOf(await cache.getOrSetMany(['k'], () => ({}), { schema: zodUser })).toEqualTypeOf<Map<string, User>>()
  expectTypeOf(cache.namespace('names', { schema: z.string() })).toExtend<Cache<string>>()
  // @ts-expect-error: the schema takes text here
  await expect(users.set('k', user)).rejects.toThrow(CacheValueError)
})
