/** The key-value and GraphQL recipes of docs/adapters.md, with their libraries. */
import { createHash } from 'node:crypto'
import { TTLCache } from '@mtaio/core'
import { KeyvStore } from '@mtaio/core/keyv'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { blockWith, exampleWith, tableBelow } from '../../repository/docs/printed.js'
import { KINDS } from '../adapters/shared-cache.js'
import { type Deployment, deploy, expectByteLimit, require } from './deployment.js'

const itOnRedis = it.runIf(KINDS.includes('Redis'))
const recipe = (text: string): string => blockWith('adapters.md', text)

it.each(tableBelow('adapters.md', 'Library adapters').map(([, names, from]) => [from![0]!, names!] as const))(
  '%s exports %j',
  async (from, names) => {
    expect(Object.keys(await import(from))).toEqual(expect.arrayContaining(names))
  },
)

describe.each([
  { library: 'Keyv 5', text: 'const users = new Keyv', result: 'users', keyv: 'keyv-5', inOutage: undefined },
  { library: 'Keyv 6', text: 'const users = new Keyv', result: 'users', keyv: 'keyv', inOutage: undefined },
  { library: 'cache-manager', text: 'cache-manager', result: 'manager', keyv: 'keyv', inOutage: undefined },
  { library: 'unstorage', text: 'createStorage', result: 'storage', keyv: 'keyv', inOutage: 'rejected' },
])('the $library recipe', ({ text, result, keyv, inOutage }) => {
  function open(app: Deployment, name = 'first') {
    const code = recipe(text).replace(/(namespace|base): '(users|app)'/, `$1: '${name}'`)
    return app.run(`${code}return ${result}`, { console: { ...console, log() {} } }, { keyv: require(keyv) })
  }

  it.each(KINDS)('shares and clears entries only within one namespace, on %s', async (kind) => {
    const app = await deploy(kind)
    const [first, replica, second] = [await open(app), await open(app), await open(app, 'second')]
    const expectUnrelatedEntries = await app.addUnrelatedEntries()
    await first.set('1', { name: 'Ada' })
    await second.set('1', { name: 'Grace' })
    expect(await replica.get('1')).toEqual({ name: 'Ada' })
    await first.clear()
    expect([(await replica.get('1')) ?? null, await second.get('1')]).toEqual([null, { name: 'Grace' }])
    await expectUnrelatedEntries()
  })

  it('keeps at most 100 MiB of values in memory', async () => {
    const store = await open(await deploy('TTLCache'))
    await expectByteLimit(store.set.bind(store), store.get.bind(store))
  })

  itOnRedis(`a read is ${inOutage} while Redis is down`, async () => {
    const app = await deploy('Redis')
    const store = await open(app)
    await app.redis!.stop()
    expect(await store.get('1').catch(() => 'rejected')).toBe(inOutage)
  })
})

describe.each([
  ['cache-manager', 'keyv'],
  ['cache-manager-7', 'keyv'],
  ['cache-manager-7', 'keyv-5'],
])('%s with %s', (managerPackage, keyvPackage) => {
  const modules = { 'cache-manager': require(managerPackage), keyv: require(keyvPackage) }

  it.each(KINDS)('cache-manager caches a listed DTO as an instance, and logs an unlisted one, on %s', async (kind) => {
    const app = await deploy(kind)
    const { manager, UserDto } = await app.run(`${recipe('cache-manager')}return { manager, UserDto }`, {}, modules)
    expect(await manager.wrap('user:7', async () => 'reloaded', 60_000)).toStrictEqual(new UserDto())
    expect(app.errors()).toBe('')
    class PostDto {}
    expect(await manager.wrap('post:7', async () => new PostDto(), 60_000)).toBeInstanceOf(PostDto)
    expect(await manager.wrap('post:7', async () => 'reloaded', 60_000)).toBe('reloaded')
    expect(app.errors()).toMatch(/PostDto.*`classes`/)
  })

  it.each([
    ['as printed', recipe('cache-manager')],
    ['without classes', recipe('cache-manager').replace(', classes: { UserDto }', '')],
  ])('in memory, cache-manager shares a concurrent load, and its hits return copies: %s', async (_name, code) => {
    const app = await deploy('TTLCache')
    const manager = await app.run(`${code}return manager`, {}, modules)
    const find = () => manager.wrap('user:8', async () => ({ name: 'Grace' }), 60_000)
    const [first, second] = await Promise.all([find(), find()])
    expect(first).toBe(second)
    expect(await find()).not.toBe(await find())
  })

  itOnRedis("cache-manager's wrap returns the loader's result while Redis is down", async () => {
    const app = await deploy('Redis')
    const manager = await app.run(`${recipe('cache-manager')}return manager`, {}, modules)
    await app.redis!.stop()
    expect(await manager.wrap('user:8', async () => 'Grace', 60_000)).toBe('Grace')
  })
})

describe.each([
  ['keyv-5', undefined],
  ['keyv', 'rejected'],
])('%s', (name, outcome) => {
  const { Keyv } = require(name)

  it(`counts hits in its namespace, and a failed read without an error listener is ${outcome}`, async () => {
    const cache = new TTLCache()
    const users = new Keyv({ store: new KeyvStore(cache), namespace: 'users' })
    await users.set('7', 'Ada')
    await users.get('7')
    expect(cache.namespace('keyv').namespace('users').getStats().hits).toBe(1)
    await cache.close()
    expect(await users.get('7').catch(() => 'rejected')).toBe(outcome)
    const listener = vi.fn()
    users.on('error', listener)
    expect(await users.get('7')).toBeUndefined()
    expect(listener).toHaveBeenCalled()
  })

  it("KeyvStore's example clears only its own entries, and misses when the cache fails", async () => {
    const cache = new TTLCache()
    const code = `${exampleWith('core/src/integrations/adapters/keyv.ts', 'new KeyvStore')}return keyv`
    const keyv = await (await deploy('TTLCache')).run(code, { cache, KeyvStore }, { keyv: Keyv })
    const sessions = new Keyv({ store: new KeyvStore(cache), namespace: 'sessions' })
    await sessions.set('1', 'Ada')
    await keyv.clear()
    expect(await sessions.get('1')).toBe('Ada')
    await cache.close()
    expect(await keyv.get('1')).toBeUndefined()
  })
})

describe('Apollo Server', () => {
  const { ApolloServer } = require('@apollo/server')
  const responseCache = require('@apollo/server-plugin-response-cache').default
  const typeDefs = `enum CacheControlScope { PUBLIC PRIVATE }
    directive @cacheControl(maxAge: Int, scope: CacheControlScope!, inheritMaxAge: Boolean)
      on FIELD_DEFINITION | OBJECT | INTERFACE | UNION
    type Query {
      api: String @cacheControl(maxAge: 60, scope: PUBLIC)
      me: String @cacheControl(maxAge: 60, scope: PRIVATE)
    }`

  async function open(app: Deployment, name = 'shop') {
    const me = vi.fn((_root: unknown, _args: unknown, { user }: { user?: string }) => user ?? 'anonymous')
    const names = { ApolloServer, typeDefs, resolvers: { Query: { api: () => name, me } } }
    const server = await app.run(recipe('new ApolloServer').replace("'shop'", `'${name}'`), names)
    server.addPlugin(responseCache({ sessionId: async ({ contextValue }: any) => contextValue.user ?? null }))
    await server.start()
    onTestFinished(() => server.stop())
    const writes = vi.spyOn(server.cache, 'set')
    async function send(request: object, user?: string): Promise<unknown> {
      const { data, errors } = (await server.executeOperation(request, { contextValue: { user } })).body.singleResult
      await Promise.allSettled(writes.mock.results.map(({ value }) => value))
      return data ? Object.values(data)[0] : errors[0].message
    }
    return { send, me, cache: server.cache }
  }

  const query = '{ api }'
  const extensions = { persistedQuery: { version: 1, sha256Hash: createHash('sha256').update(query).digest('hex') } }

  it.each(KINDS)('shares responses between servers, but not between users or APIs, on %s', async (kind) => {
    const app = await deploy(kind)
    const [shop, replica, admin] = [await open(app), await open(app), await open(app, 'admin')]
    for (const { send } of [shop, replica]) {
      for (const user of ['ada', 'grace', undefined]) {
        expect(await send({ query: '{ me }' }, user)).toBe(user ?? 'anonymous')
      }
    }
    expect(replica.me).toHaveBeenCalledOnce()
    expect([await admin.send({ query }), await shop.send({ query })]).toEqual(['admin', 'shop'])
  })

  it.each(KINDS)('shares persisted queries between servers, and lets them expire, on %s', async (kind) => {
    const app = await deploy(kind)
    const [shop, replica] = [await open(app), await open(app)]
    expect(await shop.send({ extensions })).toBe('PersistedQueryNotFound')
    expect([await shop.send({ query, extensions }), await replica.send({ extensions })]).toEqual(['shop', 'shop'])
    const entries = app.caches[0]!.namespace('apollo-shop')
    const expires: boolean[] = []
    for await (const key of entries.keys()) expires.push(Number.isFinite(await entries.ttl(key)))
    expect(expires).toEqual([true, true])
  })

  it('keeps at most 100 MiB of values in memory', async () => {
    const { cache } = await open(await deploy('TTLCache'))
    await expectByteLimit(cache.set, cache.get)
  })

  itOnRedis('hashes its keys, and responds while Redis is down', async () => {
    const app = await deploy('Redis')
    const { cache, send } = await open(app)
    await cache.set('httpcache:GET https://example.com/?key=secret', 'a')
    expect(await app.keysInRedis()).not.toContain('secret')
    await app.redis!.stop()
    expect(await send({ query, extensions })).toBe('shop')
  })
})

describe('GraphQL Yoga', () => {
  const { createSchema, createYoga } = require('graphql-yoga')
  const { useResponseCache: responseCache } = require('@graphql-yoga/plugin-response-cache')
  const session = (request: Request) => request.headers.get('cookie')

  async function open(app: Deployment, row = { name: 'Ada' }, api = 'shop') {
    const code = recipe('useResponseCache').replace("'shop'", `'${api}'`)
    const options = await app.run(code, { session, useResponseCache: (given: object) => given })
    const me = vi.fn((_root: unknown, _args: unknown, { request }: { request: Request }) => session(request))
    const users = (_: unknown, { count }: { count: number }) =>
      Array.from({ length: count }, (_, id) => ({ id, ...row }))
    const schema = createSchema({
      typeDefs: `type User { id: ID, name: String }
        type Query { users(count: Int): [User], me: String }
        type Mutation { save(count: Int): [User], saveOne(id: ID): User }`,
      resolvers: { Query: { users, me }, Mutation: { save: users, saveOne: (_: unknown, user: object) => user } },
    })
    const unawaited = [vi.spyOn(options.cache, 'set'), vi.spyOn(options.cache, 'invalidate')]
    const yoga = createYoga({ schema, logging: 'warn', plugins: [responseCache(options)] })
    async function send(query: string, cookie?: string | null) {
      const headers = { 'content-type': 'application/json', ...(cookie && { cookie }) }
      const response = await yoga.fetch('/graphql', { method: 'POST', headers, body: JSON.stringify({ query }) })
      // Yoga doesn't await these calls, so a rejection would go unhandled.
      await Promise.all(unawaited.flatMap(({ mock }) => mock.results.map(({ value }) => value)))
      return (await response.json()).data
    }
    const read = async (count: number) => (await send(`{ users(count: ${count}) { id name } }`)).users[0].name
    return { send, read, me, cache: options.cache }
  }

  it.each(KINDS)("shares and invalidates responses, and survives those that can't be stored, on %s", async (kind) => {
    const app = await deploy(kind)
    const row = { name: 'Ada' }
    const [shop, replica] = [await open(app, row), await open(app, row)]
    const expectUnrelatedEntries = await app.addUnrelatedEntries()
    for (const count of [1, 2, 1200]) expect(await shop.read(count)).toBe('Ada')
    expect(app.errors()).toMatch(app.redis ? /tags/ : /^$/)
    row.name = 'Grace'
    expect([await replica.read(2), await replica.read(1200)]).toEqual(['Ada', app.redis ? 'Grace' : 'Ada'])
    await shop.send('mutation { saveOne(id: 1) { id } }')
    expect([await replica.read(2), await replica.read(1)]).toEqual(['Grace', 'Ada'])
    await shop.cache.invalidate([{ typename: 'User' }])
    expect(await replica.read(1)).toBe('Grace')
    row.name = 'Alan'
    await shop.send('mutation { save(count: 1200) { id } }')
    expect(await replica.read(1)).toBe('Alan')
    await expectUnrelatedEntries()
  })

  it.each(KINDS)('keeps users and APIs separate, on %s', async (kind) => {
    const app = await deploy(kind)
    const [shop, admin] = [await open(app), await open(app, { name: 'Root' }, 'admin')]
    const visitors = ['ada', 'grace', null]
    for (const me of [...visitors, ...visitors]) expect(await shop.send('{ me }', me)).toEqual({ me })
    expect(shop.me).toHaveBeenCalledTimes(3)
    expect([await admin.read(1), await shop.read(1)]).toEqual(['Root', 'Ada'])
  })

  it('keeps at most 100 MiB of responses in memory', async () => {
    const { cache } = await open(await deploy('TTLCache'))
    await expectByteLimit((key, text) => cache.set(key, { data: { text } }, [], 60_000), cache.get)
  })

  itOnRedis('responds to queries and mutations while Redis is down', async () => {
    const app = await deploy('Redis')
    const { read, send } = await open(app)
    await read(1)
    await app.redis!.stop()
    const responses = await Promise.all([read(1), send('mutation { saveOne(id: 1) { id } }')])
    expect(responses).toEqual(['Ada', { saveOne: { id: '1' } }])
  })
})
