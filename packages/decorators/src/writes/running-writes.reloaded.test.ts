import { TTLCache } from '@mtaio/core'
import { CacheConfigError } from '@mtaio/exceptions'
import { expect, it, vi } from 'vitest'
import { cacheEvict, cachePut, memoize } from '../index.js'

const USER = { namespace: 'user', key: (id: string) => id }

function open(cache: Pick<TTLCache, 'getOrSet' | 'set'> = new TTLCache()) {
  const db = { name: 'old', isDown: false }
  const load = vi.fn(async (_id: string) => (db.isDown ? Promise.reject(new Error('down')) : db.name))
  return { cache, db, load, find: memoize(cache, load, { namespace: 'user', staleIfError: '1h', tags: ['users'] }) }
}

it.each([USER, { tags: ['users'] }, { namespace: 'user', all: true }])(
  'a writer reads its own change, while other callers keep getting hits: %j',
  async (options) => {
    const { cache, db, find } = open()
    await find('7')
    let finish = (): void => undefined
    const gate = new Promise<void>((resolve) => (finish = resolve))
    const updating = cacheEvict(
      cache,
      options,
    )(async (id: string) => {
      db.name = 'new'
      await gate
      return find(id)
    })('7')
    expect(await find('7')).toBe('old')
    finish()
    expect([await updating, await find('7')]).toEqual(['new', 'new'])
  },
)

it("a writer's unrelated reads get hits", async () => {
  const { cache, load, find } = open()
  await find('8')
  await cacheEvict(cache, USER)(async (_id: string) => find('8'))('7')
  expect(load).toHaveBeenCalledOnce()
})

it.each([USER, { tags: ['users'] }, { namespace: 'user', all: true }])(
  'a writer that throws expires the result, which staleIfError can still serve: %j',
  async (options) => {
    const { cache, db, find } = open()
    await find('7')
    Object.assign(db, { name: 'new', isDown: true })
    await expect(cacheEvict(cache, options)(async (_id: string) => Promise.reject('lost'))('7')).rejects.toBe('lost')
    expect(await find('7')).toBe('old')
    db.isDown = false
    expect(await find('7')).toBe('new')
  },
)

it('in an originals namespace, a writer that throws or is refused leaves the entry alone', async () => {
  const codes = new TTLCache().namespace('codes', { originals: true })
  await codes.set('user:7', 'code')
  const write = vi.fn(async (_id: string) => Promise.reject('lost'))
  await expect(cachePut(codes, USER)(write)('7')).rejects.toThrow(CacheConfigError)
  expect(write).not.toHaveBeenCalled()
  await expect(cacheEvict(codes, USER)(write)('7')).rejects.toBe('lost')
  expect(await codes.get('user:7')).toBe('code')
})

it('cachePut without its reader evicts, unless it has a ttl and tags', async () => {
  const cache = new TTLCache()
  const write = async (_id: string): Promise<string> => 'new'
  await cachePut(cache, { ...USER, ttl: 60, tags: ['users'] })(write)('7')
  expect(await cache.get('user:7')).toBe('new')
  await cachePut(cache, { ...USER, ttl: 60 })(write)('7')
  expect(await cache.has('user:7')).toBe(false)
})

it('refuses a writer that needs a key, or `all` without a namespace, before it writes', async () => {
  const { cache, find } = open()
  await find('7')
  const save = vi.fn(async (_user: { id: string }) => undefined)
  await expect(cacheEvict(cache, { namespace: 'user' })(save)({ id: '7' })).rejects.toThrow(/pass a `key`/)
  expect(save).not.toHaveBeenCalled()
  expect(() => cacheEvict(cache, { namespace: 'user' })(async (_id: string, _name: string) => 1)).toThrow(
    /pass a `key`/,
  )
  expect(() => cacheEvict(cache, { all: true })).toThrow(CacheConfigError)
})

it("a writer's key can list the arguments of a reader that has no key", async () => {
  const cache = new TTLCache()
  const find = memoize(cache, async (_tenant: string, _id: number) => 'old', { namespace: 'user' })
  await find('acme', 7)
  const key = (tenant: string, id: number): unknown[] => [tenant, id]
  await cachePut(cache, { namespace: 'user', key })(async (_tenant: string, _id: number) => 'new')('acme', 7)
  expect(await find('acme', 7)).toBe('new')
})
