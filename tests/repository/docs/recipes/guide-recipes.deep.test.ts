/** The general guides' recipes, as printed, with a second user or cache, writes, outages, and many keys. */
import { createRequire } from 'node:module'
import { type Cache, TTLCache } from '@mtaio/core'
import { memoize } from '@mtaio/decorators'
import { describe, expect, it, vi } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { freePort, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { blockWith, evaluate } from '../printed.js'
import { runRecipe, spanWith, userDatabase } from '../run-recipe.js'

const { z } = createRequire(new URL('../../../../packages/core/package.json', import.meta.url))('zod')

const MEMOIZATION = '../packages/decorators/README.md'
const SHARED_EXAMPLES = ['../README.md', '../packages/distributed/README.md']
/** On a busy machine, `getOrSet` skips a cache that's slow to respond, so hits may take several tries. */
const PATIENT = { timeout: 20_000 }

async function expectHit(read: () => Promise<unknown>, cache: Cache): Promise<void> {
  const { hits } = cache.getStats()
  const first = await read()
  await vi.waitFor(async () => {
    expect(await read()).toEqual(first)
    expect(cache.getStats().hits).toBeGreaterThan(hits)
  }, PATIENT)
}

describe('memory limits in the documented examples', () => {
  function expectEviction({ sync }: Pick<TTLCache, 'sync'>, count: number, value: string): void {
    for (let id = 0; id < count; id++) sync.set(`key:${id}`, value)
    expect(sync.size).toBeLessThan(count)
  }

  it.each([
    ['../README.md', 'getPrice'],
    ['../README.md', 'createCache'],
    ['../packages/core/README.md', 'getOrSet'],
    ['../packages/distributed/README.md', 'createCache'],
    [MEMOIZATION, 'const findUser'],
    ['choosing.md', 'advise'],
    ['getting-started.md', 'createCache'],
    ['invalidation.md', 'createCache'],
    ['invalidation.md', 'verifyHits'],
    ['loading.md', 'staleIfError'],
    ['loading.md', 'getOrSetMany'],
    ['types.md', 'schema'],
  ])('limits the number of entries in %s: %s', async (page, text) => {
    const { cache } = await runRecipe(blockWith(page, text), { z, db: { users: { find: String } } })
    expectEviction(cache, 10_001, 'value')
  })

  it.each(['invalidation.md', 'tutorial.md'])('limits the bytes of rendered pages in %s', async (page) => {
    const { cache } = await runRecipe(blockWith(page, 'inheritTags'))
    expectEviction(cache, 1000, 'x'.repeat(100_000))
  })

  it.each([
    ['lru-cache', "'1m' }).sync"],
    ['node-cache', '60 }).sync'],
    ['Keyv', "10_000, defaultTtl: '1m'"],
    ['memoizers', 'memoize(new TTLCache'],
  ])('limits the cache that replaces %s', async (_library, text) => {
    const { cache } = await runRecipe(`const cache = ${/new TTLCache\(.*?\)/.exec(spanWith('migration.md', text))}`)
    expectEviction(cache, 10_001, 'value')
  })
})

describe('documented examples with several users or loaders', () => {
  it('avoids key collisions when the getOrSetMany example is reused for another entity type', async () => {
    const recipe = blockWith('loading.md', 'getOrSetMany')
    const { cache } = await runRecipe(recipe)
    const forPosts = recipe
      .replace(/^const cache.*/m, '')
      .replaceAll('user', 'post')
      .replace('Ada', 'Hello')
    const { console } = await runRecipe(forPosts, { cache })
    expect(console.log.mock.calls).toEqual([['Hello', null]])
  })

  it("doesn't reject a getOrSet that joins the getOrSetMany example's load of a missing row", async () => {
    const [setup, call] = blockWith('loading.md', 'getOrSetMany').split(/^const found = await (.*)/m)
    const { users, loadBatch } = await runRecipe(`${setup}const loadBatch = () => ${call}`)
    const loadOne = vi.fn(() => null)
    const [found, joined] = await Promise.all([loadBatch(), users.getOrSet('2', loadOne)])
    expect([found.get('2'), joined, loadOne.mock.calls]).toEqual([null, null, []])
  })

  it("gives each visitor their own /me with the memoization reference's request key", async () => {
    const options = spanWith('memoization-reference.md', 'key: (request)')
    const recipe = `const me = memoize(cache, async (request) => request.user?.id ?? 'anonymous', { namespace: 'me', ${options} })`
    const cache = new TTLCache()
    const { me } = await runRecipe(recipe, { cache })
    for (const user of [{ id: 1 }, { id: 2 }, undefined, { id: 1 }]) {
      expect(await me({ url: '/me', user })).toBe(user?.id ?? 'anonymous')
    }
    expect(cache.getStats().hits).toBe(1)
  })

  it("lets each test build the testing guide's class again on a cleared cache", async () => {
    const { cache, Users } = await runRecipe(blockWith('testing.md', 'class Users'))
    for (const name of ['Ada', 'Grace']) {
      await cache.clear()
      const users = new Users()
      users.names.set(7, name)
      expect(await users.find(7)).toBe(name)
    }
  })

  it("caches results separately per tenant in the memoization guide's class", async () => {
    const db = { orders: { find: vi.fn(async (tenant: string) => tenant) } }
    const { Orders } = await runRecipe(blockWith(MEMOIZATION, 'class Orders'), { cache: new TTLCache(), db })
    for (const tenant of ['a', 'b', 'a']) expect(await new Orders(tenant).find('7')).toBe(tenant)
    expect(db.orders.find).toHaveBeenCalledTimes(2)
  })
})

describe.runIf(requireRedis())('documented examples on Redis', () => {
  const recordAndList = blockWith('invalidation.md', 'function rename') + blockWith('invalidation.md', 'setTags')

  it.each([...SHARED_EXAMPLES, 'invalidation.md', 'tutorial.md'])(
    "keeps another cache's sessions when the cache in %s is cleared",
    async (page) => {
      const server = await startRedisServer()
      const sessions = openCache([server]).namespace('auth', { originals: true })
      await sessions.set('session', 'Ada')
      const { cache } = await runRecipe(blockWith(page, 'createCache'), {}, server)
      await cache.clear()
      expect(await sessions.get('session')).toBe('Ada')
    },
  )

  it("invalidates another client's record and lists after a write", async () => {
    const [server, db] = [await startRedisServer(), userDatabase()]
    const proxy = Object.assign(await FaultProxy.open(server.port), { delay: 2 })
    const reader = await runRecipe(recordAndList, { db }, proxy)
    const writer = await runRecipe(recordAndList, { db }, server)
    for (const id of [1, 2]) {
      await expectHit(() => reader.user(id), reader.cache)
      await expectHit(() => reader.members(id), reader.cache)
    }

    await writer.rename(1, 'Grace')
    expect([await reader.user(1), await reader.members(1)]).toMatchObject([{ name: 'Grace' }, [{ name: 'Grace' }]])
    expect(await reader.cache.has('user:2')).toBe(true)

    await writer.addMember(1, 2)
    expect(await reader.members(1)).toHaveLength(2)
    expect([await reader.user(2), await reader.members(2)]).toMatchObject([{ team: 1 }, []])
  })

  it('completes database writes during an outage, and invalidates afterward', async () => {
    const [server, db] = [await startRedisServer(), userDatabase()]
    const proxy = await FaultProxy.open(server.port)
    const writer = await runRecipe(recordAndList, { db }, proxy)
    const reader = await runRecipe(recordAndList, { db }, server)
    for (const id of [1, 7]) await expectHit(() => writer.user(id), writer.cache)
    await expectHit(() => writer.members(7), writer.cache)

    const cut = { what: 'cut' } as const
    const onError = vi.fn()
    writer.cache.on('error', onError)
    proxy.begin(cut)
    await Promise.all([writer.rename(1, 'Grace'), writer.addMember(7, 2)])
    expect([writer.cache.getStats().degraded, onError.mock.calls.length > 0]).toEqual([2, true])
    expect(await writer.user(1)).toMatchObject({ name: 'Grace' })

    proxy.end(cut)
    await expect.poll(() => reader.user(1), PATIENT).toMatchObject({ name: 'Grace' })
    await expect.poll(() => reader.members(7), PATIENT).toHaveLength(2)
    expect(await reader.cache.has('user:7')).toBe(true)
  })

  it("doesn't serve a rolled-back row in the aroundTransaction example", async () => {
    const cache = openCache([await startRedisServer()])
    const user = (name: string) => cache.getOrSet('user:7', () => name, { tags: ['user:7'] })
    async function transaction(body: (tx: object) => Promise<void>): Promise<void> {
      await body({ rename: (_id: number, name: string) => user(name) })
      await user('uncommitted')
      throw new Error('rolled back')
    }
    const running = runRecipe(blockWith('invalidation.md', 'aroundTransaction'), { cache, db: { transaction } })
    await expect(running).rejects.toThrow('rolled back')
    expect(await user('committed')).toBe('committed')
  })

  it('starts while Redis is down, and connects when it returns', async () => {
    const server = await startRedisServer()
    await server.stop()
    // An invalidation rejects during an outage, as the README says.
    const readsIn = (page: string) => blockWith(page, 'createCache').replace(/^await \w+\.invalidate\(.*/m, '')
    const [{ cache, console }, ...examples] = await Promise.all([
      runRecipe(blockWith('connecting.md', 'start()'), {}, server),
      ...SHARED_EXAMPLES.map((page) => runRecipe(readsIn(page), {}, server)),
    ])
    expect(console.error).toHaveBeenCalledOnce()
    const ada = { name: 'Ada' }
    for (const [index, example] of examples.entries()) {
      // The README's example reads twice.
      const printed = SHARED_EXAMPLES[index] === '../README.md' ? [[ada], [ada]] : [[ada]]
      expect(example.console.log.mock.calls).toEqual(printed)
    }
    const { theme } = await runRecipe(`const theme = await ${spanWith('when-the-cache-is-down.md', '.catch(')}`, {
      cache,
    })
    expect(theme).toBeUndefined()

    await startRedisServer({ port: server.port })
    await expectHit(() => cache.getOrSet('key', () => 'value'), cache)
  })

  it("shows another client's write in the near cache", async () => {
    const server = await startRedisServer()
    const open = () => runRecipe(blockWith('near-cache.md', 'nearCache'), {}, server)
    const [writer, reader] = [await open(), await open()]
    await writer.cache.set('theme', 'blue')
    await expect.poll(() => reader.cache.get('theme'), PATIENT).toBe('blue')
  })

  describe.each<[string, (options?: object) => Promise<Cache>]>([
    ['a local cache', async (options) => new TTLCache(options)],
    ['a shared cache', async (options) => openCache([await startRedisServer()], { operationTimeout: 60, ...options })],
  ])('tags in %s', (_name, open) => {
    it('drops the previous tags on a plain set', async () => {
      const cache = await open()
      await cache.set('key', 1, { tags: ['tag'] })
      await cache.set('key', 2)
      await cache.deleteByTag('tag')
      expect(await cache.get('key')).toBe(2)
    })

    it("replaces loading.tags with a call's tags, but adds those from setTags", async () => {
      const cache = await open({ loading: { tags: ['default'] } })
      await cache.getOrSet('replaced', () => 1, { tags: ['own'] })
      await cache.getOrSet('added', ({ setTags }) => {
        setTags(['own'])
        return 1
      })
      await cache.deleteByTag('default')
      expect([await cache.has('replaced'), await cache.has('added')]).toEqual([true, false])
    })
  })
})

it("the memoization guide's list writer invalidates both the list and the row", async () => {
  const cache = new TTLCache()
  const users = new Map([['7', { id: '7', name: 'Ada' }]])
  const find = memoize(cache, async (id: string) => users.get(id), { namespace: 'user' })
  const code = `${blockWith(MEMOIZATION, 'listUsers')}; return { listUsers, saveUser }`
  const { listUsers, saveUser } = await evaluate<any>(code, { cache, users, memoize, findUser: find })
  await Promise.all([find('7'), listUsers()])
  const renamed = { id: '7', name: 'Grace' }
  await saveUser(renamed)
  expect([await find('7'), await listUsers()]).toEqual([renamed, [renamed]])
})

it("the memoization guide's saveUser succeeds during an outage, with the option that it names", async () => {
  const cache = openCache([{ port: await freePort() }], { resolveQueuedInvalidations: true, operationTimeout: '200ms' })
  const onError = vi.fn()
  cache.on('error', onError)
  const users = new Map()
  const findUser = memoize(cache, async (id: string) => users.get(id), { namespace: 'findUser' })
  const { saveUser } = await runRecipe(blockWith(MEMOIZATION, 'listUsers'), { cache, users, findUser })
  await saveUser({ id: '7', name: 'Grace' })
  expect(users.size).toBe(1)
  expect(onError).toHaveBeenCalled()
})
