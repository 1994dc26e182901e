/** Tests the API that the README documented in version 0.1. */
import { TTLCache } from '@mtaio/core'
import { CacheConfigError } from '@mtaio/exceptions'
import { beforeEach, expect, it, vi } from 'vitest'
import { argumentKey, cacheEvict, cachePut, withCache } from './index.js'

interface User {
  id: string
  name: string
}

let cache: TTLCache<User>
beforeEach(() => {
  cache = new TTLCache<User>()
})
const reader = () =>
  withCache(cache)(async function findUser(id: string): Promise<User> {
    return { id, name: 'loaded' }
  })

it('cachePut without a namespace derives the full key from the result, with a deprecation warning', async () => {
  using warned = vi.spyOn(process, 'emitWarning').mockImplementation(() => undefined)
  const findUser = reader()
  const options = { key: (user: User) => findUser.keyOf(user.id), tags: (user: User, by: string) => [user.id, by] }
  const create = cachePut(cache, { ...options, ttl: 10 })(async (name: string) => ({ id: '7', name }))
  await create('Grace')
  expect((await findUser('7')).name).toBe('Grace')
  expect(await cache.getEntry('findUser:7')).toMatchObject({ tags: ['7', 'Grace'], ttl: expect.closeTo(10, -1) })
  await cachePut(cache, { ...options, unless: () => true })(async (name: string) => ({ id: '7', name }))('Ada')
  expect((await findUser('7')).name).toBe('Grace')
  expect(warned.mock.calls.map(([text]) => text)).toEqual([expect.stringMatching(/without `namespace` is deprecated/)])
})

it('cacheEvict with `keys` derives full keys and tags from the result and the arguments', async () => {
  const findUser = reader()
  await Promise.all([findUser('7'), findUser('8'), cache.set('list', { id: '', name: '' }, { tags: ['true 7'] })])
  const remove = cacheEvict(cache, {
    keys: (_: boolean, id: string) => findUser.keyOf(id),
    tags: (isDeleted: boolean, id: string) => [`${isDeleted} ${id}`],
    unless: (isDeleted: boolean) => !isDeleted,
  })(async (id: string) => id === '7')
  expect([await remove('7'), await remove('8')]).toEqual([true, false])
  expect([...cache.sync.keys()]).toEqual(['findUser:8'])
})

it('cacheEvict with `before` deletes entries even if the function throws', async () => {
  await reader()('7')
  const fail = cacheEvict(cache, { all: true, before: true })(async () => Promise.reject(new Error('no')))
  await expect(fail()).rejects.toThrow('no')
  expect(cache.size).toBe(0)
})

it('cachePut and cacheEvict reject invalid combinations of deprecated and current options', () => {
  const invalid = [
    { keys: () => 'k', namespace: 'n' },
    { before: true },
    { all: true, before: true, unless: () => true },
  ]
  for (const options of [...invalid, { keys: 'k' }]) {
    expect(() => cacheEvict(cache, options as never)).toThrow(CacheConfigError)
  }
  expect(() => cachePut(cache, { key: () => 'k', keyThis: () => 1 } as never)).toThrow(/no option 'keyThis'/)
})

it("argumentKey returns the same key as a withCache function's keyOf", () => {
  const { keyOf } = withCache(cache, { namespace: 'Users.find' })(async (..._args: unknown[]) => undefined)
  for (const args of [['7'], [7, { deep: true }, undefined]])
    expect(argumentKey('Users.find', args)).toBe(keyOf(...args))
})
