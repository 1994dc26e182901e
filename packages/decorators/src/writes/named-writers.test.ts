/** `cacheEvict` and `cachePut` with `entryOf`. */
import { aroundTransaction, TTLCache } from '@mtaio/core'
import { CacheConfigError, CacheKeyError } from '@mtaio/exceptions'
import { beforeEach, describe, expect, it, vi } from 'vitest'
import { describeConventions } from '../../test-support/compile.js'
import * as decorators from '../index.js'

const { cacheEvict, cachePut, entryOf, memoize } = decorators

let cache: TTLCache<unknown>
let rows: Map<unknown, unknown>
beforeEach(() => {
  cache = new TTLCache()
  rows = new Map([
    [1, 'old'],
    [2, 'old'],
  ])
})

const FIND = `@withCache(cache, { namespace: 'find', keyThis: (self) => self.tenant, tags(id) { return [this.tenant + id] } })
  async find(id) { return rows.get(id) ?? null }`

describeConventions(({ run, isLegacy }) => {
  const program = (body: string, names: object = {}) => run<any>(body, { ...decorators, cache, rows, ...names })
  const users = (members: string) =>
    program(`class Users { constructor(tenant) { this.tenant = tenant }; ${FIND}; ${members} }; return Users`)

  it("evicts the named calls of the instance's tenant, and no others", async () => {
    const Users = users(`@cacheEvict((self, ids) => ids.map((id) => entryOf(self, 'find', id))) async touch(ids) {}`)
    const [acme, globex] = [new Users('acme'), new Users('globex')]
    const read = () => Promise.all([acme.find(1), acme.find(2), globex.find(1)])
    await read()
    rows.set(1, 'new').set(2, 'new')
    await acme.touch(['1'])
    expect(await read()).toEqual(['new', 'old', 'old'])
  })

  it("lets the writer's own read see its write", async () => {
    const Users = users(`@cacheEvict((self, id) => entryOf(self, 'find', id))
      async save(id) { rows.set(id, 'new'); return this.find(id) }`)
    await new Users('acme').find(1)
    expect(await new Users('acme').save(1)).toBe('new')
  })

  it.each(['cacheEvict', 'cachePut'])('%s removes the result of a writer that commits and throws', async (name) => {
    const acme = new (users(`@${name}((self, id) => entryOf(self, 'find', id))
      async save(id) { rows.set(id, 'new'); throw new Error('lost reply') }`))('acme')
    await acme.find(1)
    await expect(acme.save(1)).rejects.toThrow('lost reply')
    expect(await acme.find(1)).toBe('new')
  })

  it.each([
    ["@cacheEvict((self, user) => entryOf(self, 'find', user.id))", 'user.id = 3'],
    ["@cachePut((self, user) => entryOf(self, 'find', user.id))", 'user.id = 3'],
    ["@cacheEvict({ result: (self, created) => entryOf(self, 'find', created.id) })", ''],
  ])('%s replaces a cached null for a generated ID', async (decorator, assignment) => {
    const acme = new (users(
      `${decorator} async add(user) { ${assignment}; rows.set(3, { id: 3 }); return { id: 3 } }`,
    ))('acme')
    expect(await acme.find(3)).toBeNull()
    await acme.add({})
    expect(await acme.find(3)).toEqual({ id: 3 })
  })

  it('evicts a row whose ID the writer clears', async () => {
    const acme = new (users(`@cacheEvict((self, user) => entryOf(self, 'find', user.id))
      async remove(user) { rows.delete(user.id); user.id = undefined }`))('acme')
    await acme.find(1)
    await acme.remove({ id: 1 })
    expect(await acme.find(1)).toBeNull()
  })

  it("stores a result with the tags of another class's reader, before that reader's first call", async () => {
    const acme = new (users(''))('acme')
    const admin = program(
      `class Admin { users = acme
      @cachePut((self, id) => entryOf(self.users, 'find', id)) async save(id) { return 'saved' } }; return new Admin()`,
      { acme },
    )
    await admin.save(1)
    expect(await acme.find(1)).toBe('saved')
    await cache.deleteByTag('acme1')
    expect(await acme.find(1)).toBe('old')
  })

  it('stores nothing in a transaction', async () => {
    const acme = new (users(
      `@cachePut((self, id) => entryOf(self, 'find', id)) async save(id) { return 'uncommitted' }`,
    ))('acme')
    await aroundTransaction(cache, () => acme.save(1))
    expect(await acme.find(1)).toBe('old')
  })

  it("stores nothing for an instance whose reader's `when` bypasses the cache", async () => {
    const Users = program(`class Users { constructor(isAdmin) { this.isAdmin = isAdmin }
      @withCache(cache, { namespace: 'find', keyThis: null, when() { return !this.isAdmin } }) async find(id) { return 'public' }
      @cachePut((self, id) => entryOf(self, 'find', id)) async save(id) { return 'secret' } }; return Users`)
    await new Users(true).save(1)
    expect(await new Users(false).find(1)).toBe('public')
  })

  describe.each([
    ['entryOf', "(self, id) => entryOf(self, 'find', id)", 'find'],
    ['entryOf', "(self, id) => entryOf(self, 'find', id)", 'public'],
    ['a namespace', "cache, { namespace: 'find', key: (id) => id }", 'find'],
  ])('a cachePut with %s, and an override that hides a hash', (_form, options, namespace) => {
    const declare = (more = '') =>
      program(`class Users {
        @withCache(cache, { namespace: 'find', keyThis: null }) async find(id) { return { name: rows.get(id), hash: 'x' } }
        @cachePut(${options}) async save(id) { rows.set(id, 'new'); return { name: 'new', hash: 'x' } }
      }
      class PublicUsers extends Users {
        @withCache(cache, { namespace: '${namespace}', keyThis: null }) async find(id) { return { name: (await super.find(id)).name } }
        ${more}
      }
      return [new Users(), new PublicUsers()]`)

    it('evicts if it is inherited', async () => {
      const [base, derived] = declare()
      await Promise.all([base.find(1), derived.find(1)])
      await derived.save(1)
      expect([await derived.find(1), await base.find(1)]).toEqual([{ name: 'new' }, { name: 'new', hash: 'x' }])
    })

    it('stores if the subclass has its own', async () => {
      const [base, derived] = declare(
        `@cachePut(${options}) async save(id) { rows.set(id, 'new'); return { name: 'saved' } }`,
      )
      await base.find(1)
      await derived.save(1)
      expect([await derived.find(1), await base.find(1)]).toEqual([{ name: 'saved' }, { name: 'new', hash: 'x' }])
    })
  })

  it('reaches a getter, a static method, a field, and a method behind a spy', async () => {
    const Shop = program(`class Shop {
      @withCache(cache, { namespace: 'getter' }) get first() { return Promise.resolve(rows.get(1)) }
      @withCache(cache, { namespace: 'static' }) static async find(id) { return rows.get(id) }
      @withCache(cache, { namespace: 'spied' }) async spied(id) { return rows.get(id) }
      field = memoize(cache, async (id) => rows.get(id))
      @cacheEvict((self, id) => [entryOf(self, 'first'), entryOf(Shop, 'find', id), entryOf(self, 'spied', id), entryOf(self, 'field', id)])
      async save(id) { rows.set(id, 'new') }
    }; return Shop`)
    const shop = new Shop()
    vi.spyOn(shop, 'spied')
    const read = () => Promise.all([shop.first, Shop.find(1), shop.spied(1), shop.field(1)])
    await read()
    await shop.save(1)
    expect(await read()).toEqual(Array(4).fill('new'))
  })

  it.skipIf(isLegacy)('reaches one private method from another', async () => {
    const shop = program(`class Shop {
      @withCache(cache, { namespace: 'find' }) async #find(id) { return rows.get(id) }
      @cacheEvict((self, id) => self.entry(id)) async #save(id) { rows.set(id, 'new') }
      entry(id) { return entryOf(this, this.#find, id) }
      async run() { await this.#find(1); await this.#save(1); return this.#find(1) }
    }; return new Shop()`)
    expect(await shop.run()).toBe('new')
  })

  it.each(['cacheEvict', 'cachePut'])('%s updates both caches of stacked decorators', async (name) => {
    const shop = program(
      `class Shop {
      @withCache(near) @withCache(cache) async find(id) { return rows.get(id) }
      @${name}((self, id) => entryOf(self, 'find', id)) async save(id) { rows.set(id, 'new'); return 'new' }
    }; return new Shop()`,
      { near: new TTLCache() },
    )
    await shop.find(1)
    await shop.save(1)
    expect([cache.getStats().items, await shop.find(1)]).toEqual([0, 'new'])
  })
})

describe('a mistake is refused before the write', () => {
  const reader = () => memoize(cache, async (id: number) => rows.get(id))

  it.each<[string, (find: ReturnType<typeof reader>) => unknown, RegExp]>([
    ['a real call', (find) => find(1), /must return entryOf/],
    ['an async callback', async (find) => entryOf(find, 1), /can't be async/],
    ['a callback without return', (find) => void entryOf(find, 1), /must return entryOf/],
    ['an entry that is left out', (find) => [entryOf(find, 1), entryOf(find, 2)][1], /doesn't return its entryOf/],
    ['a mock', () => entryOf({ find: async () => 1 }, 'find'), /needs a memoized function/],
  ])('%s', async (_name, select, message) => {
    const [find, write] = [reader(), vi.fn(async () => 'new')]
    for (const writer of [cacheEvict, cachePut]) {
      const error = await (writer as any)(() => select(find))(write)().catch((caught: unknown) => caught)
      expect(error).toBeInstanceOf(CacheConfigError)
      expect(error.message).toMatch(message)
    }
    expect(write).not.toHaveBeenCalled()
  })

  it('an argument that cannot be part of a key', async () => {
    const [find, write] = [memoize(cache, async (_filter: unknown) => 1), vi.fn(async () => 1)]
    await expect(cacheEvict(() => entryOf(find, () => 1))(write)()).rejects.toThrow(CacheKeyError)
    await expect(cachePut(() => entryOf(find, () => 1))(write)()).rejects.toThrow(CacheKeyError)
    expect(write).not.toHaveBeenCalled()
  })
})

it('cachePut stores a new row in originals', async () => {
  const tokens = cache.namespace('tokens', { originals: true })
  const find = memoize(tokens, async (_id: number | undefined) => 'loaded', { namespace: 'find', keyThis: null })
  const save = cachePut((_self, token: { id?: number }) => entryOf(find, token.id))(async (token: { id?: number }) => {
    token.id = 3
    return 'saved'
  })
  await save({})
  expect(await find(3)).toBe('saved')
})
