/** `loadMany` runs with one caller's `this`, arguments, and async context, so it must serve only calls that share them. */
import { AsyncLocalStorage } from 'node:async_hooks'
import { setImmediate as turn } from 'node:timers/promises'
import { aroundTransaction, type Cache, TTLCache } from '@mtaio/core'
import { cachedMethod, cacheEvict, entryOf, memoize, withCache } from '@mtaio/decorators'
import { CacheConfigError } from '@mtaio/exceptions'
import { describe, expect, it, vi } from 'vitest'
import { BACKENDS, startBackend } from '#kit/clients/every-backend.js'

const namespace = 'find'
const range = (count: number) => Array.from({ length: count }, (_, id) => id)

/**
 * Memoizes `read`, and records the IDs of each batch and single query. A batch returns its rows in reverse order.
 *
 * @param options - Its `loadMany` replaces the one that calls `read` for each ID.
 */
function shopOn(cache: Cache, read: (id: any, other?: any) => unknown = (id) => `row ${id}`, options: any = {}) {
  const [batches, singles, errors]: [unknown[][], unknown[], unknown[]] = [[], [], []]
  cache.on('error', (error) => errors.push(error))
  const readMany = (ids: unknown[], other: unknown) =>
    Promise.all(ids.toReversed().map(async (id) => [id, await read(id, other)]))
  async function findOne(id: unknown, other?: unknown): Promise<any> {
    singles.push(id)
    await turn()
    return read(id, other)
  }
  const find = memoize(cache, findOne, {
    namespace,
    ...(options as object),
    async loadMany(ids, other) {
      batches.push([...ids])
      await turn()
      return (options.loadMany ?? readMany)(ids, other)
    },
  })
  const findAll = (ids: unknown[], other?: unknown) => Promise.all(ids.map((id) => find(id, other)))
  return { find, findAll, batches, singles, errors }
}

describe.each(BACKENDS)('on %s', (backend) => {
  it('the misses of a list share a query, and keep their own keys, tags, and statistics', async () => {
    const cache = (await startBackend(backend))()
    const { find, findAll, batches, singles } = shopOn(cache, undefined, { tags: (id: number) => [`row:${id}`] })
    const loaded = () => batches.splice(0).flat().toSorted()
    await find(2)
    batches.length = 0
    expect(await findAll([1, 2, 3, 3, 4])).toEqual(['row 1', 'row 2', 'row 3', 'row 3', 'row 4'])
    expect(batches.length).toBeLessThanOrEqual(2)
    expect(loaded()).toEqual([1, 3, 4])
    expect(find.getStats()).toMatchObject({ hits: 1, misses: 5, loads: 4 })
    expect(await cache.getEntry('find:3')).toMatchObject({ value: 'row 3', tags: ['row:3'] })

    await find.invalidate(1)
    await cache.deleteByTag('row:2')
    await cacheEvict((_, id: number) => entryOf(find, id, undefined))(async (_id: number) => undefined)(3)
    await findAll([1, 2, 3, 4])
    expect([loaded(), singles]).toEqual([[1, 2, 3], []])
  })

  it("another client's write during a batch discards only that row", async () => {
    const connect = await startBackend(backend)
    const [cache, other] = [connect(), connect()]
    const evict = cacheEvict(other, { namespace, key: (id: number) => id })(async (_id: number) => undefined)
    await shopOn(cache, async (id) => (id === 1 ? evict(1).then(() => 'old') : 'kept')).findAll([1, 2])
    expect([await cache.get('find:1'), await cache.get('find:2')]).toEqual([undefined, 'kept'])
  })
})

describe.each(['memory', 'SQLite'])('on %s', (backend) => {
  const open = async (options = {}) => (await startBackend(backend, options))()

  describe('calls get separate batches', () => {
    it('on instances that share `keyThis`, because one may be in a transaction', async () => {
      const cache = await open()
      const batches: number[][] = []
      class Catalog {
        readonly tenant = 'acme'
        constructor(readonly connection: string) {}

        @withCache(cache, {
          namespace,
          keyThis: (self: Catalog) => self.tenant,
          async loadMany(ids) {
            batches.push(ids)
            return ids.map((id) => [id, `${this.connection} ${id}`])
          },
        })
        async find(id: number) {
          return `${this.connection} ${id}`
        }
      }
      const [writer, visitor] = [new Catalog('uncommitted'), new Catalog('committed')]
      await Promise.all([writer.find(1), visitor.find(2), writer.find(3), visitor.find(4)])
      expect(await Promise.all([visitor.find(2), visitor.find(4)])).toEqual(['committed 2', 'committed 4'])
      await cachedMethod(visitor, 'find').invalidate(1)
      expect(await visitor.find(1)).toBe('committed 1')
      expect(batches).toEqual([[1, 3], [2, 4], [1]])
    })

    it.each(['aroundTransaction', 'a writer'])('inside and outside %s', async (scope) => {
      const cache = await open()
      const connection = new AsyncLocalStorage({ defaultValue: 'committed' })
      const { find, findAll } = shopOn(cache, () => connection.getStore())
      const inTransaction = () => connection.run('uncommitted', () => findAll([1, 2]))
      const writing =
        scope === 'a writer'
          ? cacheEvict(() => entryOf(find, 9, undefined))(inTransaction)()
          : aroundTransaction(cache, inTransaction)
      expect(await Promise.all([writing, findAll([3, 4])])).toEqual([
        ['uncommitted', 'uncommitted'],
        ['committed', 'committed'],
      ])
    })

    it('for tenants that `keyThis` or the cache callback takes from the async context', async () => {
      const cache = await open()
      const tenant = new AsyncLocalStorage<string>()
      const read = async (_id: number) => tenant.getStore()
      const loadMany = async (ids: number[]) => ids.map((id) => [id, tenant.getStore()] as const)
      const byKey = memoize(cache, read, { namespace, loadMany, keyThis: () => tenant.getStore() })
      const ofTenant = () => cache.namespace(tenant.getStore()!)
      const byCache = memoize(ofTenant, read, { namespace: `batched tenants in ${backend}`, loadMany })
      for (const find of [byKey, byCache]) {
        const calls = ['acme', 'zeta', 'acme'].map((name, id) => tenant.run(name, () => find(id)))
        expect(await Promise.all(calls)).toEqual(['acme', 'zeta', 'acme'])
      }
    })

    it('for different further arguments', async () => {
      const { find, batches } = shopOn(await open(), (_, { locale }) => locale)
      const calls = ['en', 'de', 'en'].map((locale, id) => find(id, { locale }))
      expect([await Promise.all(calls), batches]).toEqual([
        ['en', 'de', 'en'],
        [[0, 2], [1]],
      ])
    })

    it("for the ID 7 and the slug '7'", async () => {
      const { findAll, batches, singles } = shopOn(await open(), (id) => typeof id)
      await findAll([1, '2', 3, '4'])
      expect(batches).toEqual([
        [1, 3],
        ['2', '4'],
      ])
      expect([await findAll([7, '7', '8', 8]), singles]).toEqual([['number', 'string', 'string', 'number'], []])
    })

    it('beyond 100 IDs', async () => {
      const { findAll, batches } = shopOn(await open())
      await findAll(range(250))
      expect(batches.flat()).toEqual(range(250))
      expect(Math.max(...batches.map((ids) => ids.length))).toBe(100)
    })
  })

  it('400 results with tagged children are all stored, and inherit their tags', async () => {
    const cache = await open({ inheritTags: true })
    let price = 1
    const read = (id: number) => cache.getOrSet(`price:${id}`, () => price, { tags: [`price:${id}`] })
    const { find, findAll, batches, errors } = shopOn(cache, read)
    await findAll(range(400))
    await findAll(range(400))
    expect([batches.flat().length, errors]).toEqual([400, []])
    price = 2
    await cache.deleteByTag('price:7')
    expect(await find(7)).toBe(2)
  })

  describe('the function decides', () => {
    it("for each ID if one is malformed, and `errorTtl` remembers only that one's error", async () => {
      const malformed = new Error('invalid input syntax')
      const read = (id: string) => (id === 'abc' ? Promise.reject(malformed) : `row ${id}`)
      const { find, singles, errors } = shopOn(await open(), read, { errorTtl: '1h' })
      const findAll = () => Promise.all(['1', 'abc', '2'].map((id) => find(id).catch((error: unknown) => error)))
      expect(await findAll()).toEqual(['row 1', malformed, 'row 2'])
      expect(await findAll()).toEqual(['row 1', malformed, 'row 2'])
      expect([singles, errors]).toEqual([['1', 'abc', '2'], [malformed]])
    })

    it('for a malformed ID that is alone in its batch', async () => {
      const { find } = shopOn(await open(), () => null, { loadMany: () => Promise.reject(new Error('invalid')) })
      expect(await find('abc')).toBeNull()
    })

    it('for an ID with several rows or none, but not for one with null', async () => {
      const loadMany = () => Object.entries({ 1: 'newest', 2: null, 5: 'unrequested' }).concat([['1', 'oldest']])
      const cache = await open()
      const { findAll, singles } = shopOn(cache, undefined, { loadMany })
      expect([await findAll([1, 2, 3]), singles]).toEqual([
        ['row 1', null, 'row 3'],
        [1, 3],
      ])
      expect(await cache.has('find:5')).toBe(false)
    })

    it('only once for an omitted ID, even if it throws a reply', async () => {
      const notFound = () => Promise.reject(new Response(null, { status: 404 }))
      const { find, batches, singles } = shopOn(await open(), notFound, { loadMany: () => [[1, 'row 1']] })
      const [found, missing] = await Promise.all([find(1), find(2).catch(({ status }) => status)])
      expect([found, missing, batches, singles]).toEqual(['row 1', 404, [[1, 2]], [2]])
    })

    it('for a call without an ID', async () => {
      const { findAll, batches } = shopOn(await open())
      expect([await findAll([undefined, null]), batches]).toEqual([['row undefined', 'row null'], []])
    })

    it('if the first caller reuses its options while the batch runs', async () => {
      const emitWarning = vi.spyOn(process, 'emitWarning').mockReturnValue()
      const reused = { locale: 'en' }
      const loadMany = (ids: number[], options: typeof reused) => {
        reused.locale = 'de'
        return ids.map((id) => [id, options.locale])
      }
      const { find } = shopOn(await open(), (_, { locale }) => locale, { loadMany })
      const results = await Promise.all([find(1, reused), find(2, { locale: 'en' })])
      emitWarning.mockRestore()
      expect([...results, await find(2, { locale: 'en' })]).toEqual(['en', 'en', 'en'])
    })
  })

  it("a batch can call its own function for parents that are in it, or in a batch that's waiting for it", async () => {
    const parents: Record<number, number> = { 1: 2, 2: 103, 101: 3, 4: 500, 5: 500 }
    const read = async (id: number): Promise<string> =>
      parents[id] ? `${await shop.find(parents[id])}/${id}` : `${id}`
    const shop = shopOn(await open(), read)
    const paths = await shop.findAll(range(110))
    expect([paths[1], paths[101], paths[4], paths[5], shop.errors]).toEqual(['103/2/1', '3/101', '500/4', '500/5', []])
    expect([shop.singles.includes(500), shop.batches.flat().filter((id) => id === 500)]).toEqual([false, [500]])
  })

  it('a batch is aborted only when all its callers have left, and the function then stays idle', async () => {
    const started = Promise.withResolvers<AbortSignal>()
    const loadMany = (_ids: number[], { signal }: { signal: AbortSignal }) =>
      new Promise((_, reject) => {
        signal.addEventListener('abort', () => reject(signal.reason))
        started.resolve(signal)
      })
    const { find, singles, errors } = shopOn(await open(), undefined, { loadMany })
    const controllers = [new AbortController(), new AbortController()]
    const calls = controllers.map(({ signal }, id) => find(id, { signal }).catch(() => 'left'))
    const signal = await started.promise
    for (const [index, controller] of controllers.entries()) {
      expect(signal.aborted).toBe(false)
      controller.abort()
      await calls[index]
    }
    await turn()
    expect([signal.aborted, singles, errors]).toEqual([true, [], []])
  })
})

it('BigInts, dates, and Buffers are IDs, which the driver may return as copies', async () => {
  const loadMany = (ids: unknown[]) => new Map(ids.map((id) => [Buffer.isBuffer(id) ? Buffer.from(id) : id, 'batched']))
  const { findAll, batches, singles } = shopOn(new TTLCache(), undefined, { loadMany })
  await findAll([1n, 2n, new Date(1), new Date(2), Buffer.from('a'), Buffer.from('b'), 'x'.repeat(600), '(y)'])
  expect([batches.map((ids) => ids.length), singles]).toEqual([[2, 2, 2, 2], []])
})

describe('with ids.map(find) on a bound function', () => {
  const findOne = (async (id: number) => `row ${id}`).bind(undefined)

  it("the calls share a batch if loadMany can't see their indexes", async () => {
    const batches: number[][] = []
    const find = memoize(new TTLCache(), findOne, {
      loadMany(ids) {
        batches.push(ids)
        return ids.map((id) => [id, `row ${id}`])
      },
    })
    expect(await Promise.all([7, 8, 9].map(find))).toEqual(['row 7', 'row 8', 'row 9'])
    expect(batches).toEqual([[7, 8, 9]])
  })

  it('each call has its own batch if it can', async () => {
    const find = memoize(new TTLCache(), findOne as (id: number, index: number) => Promise<string>, {
      loadMany: (ids, index) => ids.map((id) => [id, `${index}: row ${id}`]),
    })
    expect(await Promise.all([7, 8].map(find))).toEqual(['0: row 7', '1: row 8'])
  })
})

describe('is refused', () => {
  class Query {
    tenant = 'acme'
  }

  it.each([[{ tenant: 'acme', id: 7 }], [['acme', 7]], [[7]], [new Query()], [new Map([['tenant', 'acme']])]])(
    'for the first argument %o, which may hold a tenant',
    async (query) => {
      const { find, batches } = shopOn(new TTLCache())
      const [refused, other] = await Promise.all([find(query).catch((error: unknown) => error), find(8)])
      expect([refused, other, batches]).toEqual([expect.any(CacheConfigError), 'row 8', [[8]]])
    },
  )

  it('if it reads `this` without `keyThis`', async () => {
    const find = memoize(new TTLCache(), async (_id: number) => 'row', {
      async loadMany(ids) {
        return ids.map((id) => [id, (this as { tenant: string }).tenant])
      },
    })
    const acme = { tenant: 'acme', find }
    for (const call of [acme.find(1), acme.find(2)]) await expect(call).rejects.toThrow('needs `keyThis`')
  })

  it('beside `key`', () => {
    expect(() => shopOn(new TTLCache(), undefined, { key: (id: number) => id })).toThrow(/loadMany.*key/)
  })

  it.each([[[{ id: 1 }]], [{ 1: 'row' }], [undefined], [['ab']], [[[undefined, 'row']]]])(
    'if it returns %j instead of pairs',
    async (answer) => {
      const { findAll } = shopOn(new TTLCache(), undefined, { loadMany: () => answer })
      await expect(findAll([1, 2])).rejects.toThrow('[row.id, row]')
    },
  )
})
