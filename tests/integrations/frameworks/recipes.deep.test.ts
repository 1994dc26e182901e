/** The recipes of the manual with their libraries, over a local cache and over Redis. */
import { createHash } from 'node:crypto'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { TTLCache } from '@mtaio/core'
import { KeyvStore } from '@mtaio/core/keyv'
import fastify from 'fastify'
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { plain, RespClient } from '#kit/clients/resp-client.js'
import { tableBelow } from '../../repository/docs/printed.js'
import { snippetsOf } from '../../repository/docs/snippets.js'
import { type DistantRedis, KINDS, startDistantRedis } from '../adapters/shared-cache.js'

const require = createRequire(import.meta.url)
const pages = ['docs/adapters.md', 'docs/frameworks.md']
  .map((page) => readFileSync(new URL(`../../../${page}`, import.meta.url), 'utf8'))
  .join('')
const folder = fileURLToPath(new URL('dist/recipes', import.meta.url))
let redis: DistantRedis | undefined
let modules = 0

/** Returns what the snippet below a heading exports. Only its constructor changes for a cluster. */
async function recipe(heading: string, kind: string): Promise<any> {
  const [snippet] = snippetsOf(heading, pages.slice(pages.indexOf(`## ${heading}\n`)))
  const code = snippet!.code
  const inCluster = code
    .replace("import { TTLCache } from '@mtaio/core'", "import { DistributedCache } from '@mtaio/distributed'")
    .replace(/new TTLCache(<.*?>)\((?:{ (.*?) })?\)/, `new DistributedCache$1({ nodes: ['${redis?.address}'], $2 })`)
    // In a cluster, the servers have the limit.
    .replace('maxSize: 10_000', '')
  expect(inCluster).toContain('new DistributedCache')
  mkdirSync(folder, { recursive: true })
  // A module of its own for each test: it holds the cache.
  const path = join(folder, `adapter-${++modules}.ts`)
  writeFileSync(path, kind === 'TTLCache' ? code : inCluster)
  return import(path)
}

/** Returns a function that returns what the recipes have logged in this test. */
function captureErrors(): () => string {
  const logged = vi.spyOn(console, 'error').mockImplementation(() => {})
  onTestFinished(() => logged.mockRestore())
  return () => logged.mock.calls.join('\n')
}

it.each(tableBelow('adapters.md', 'Library adapters').map(([, names, from]) => [from![0]!, names!] as const))(
  '%s exports %j',
  async (from, names) => {
    expect(Object.keys(await import(from))).toEqual(expect.arrayContaining(names))
  },
)

it('the recipe for cache-manager returns a hit as an instance of its class', async () => {
  const [snippet] = snippetsOf('cache-manager', pages.slice(pages.indexOf('## cache-manager\n')))
  mkdirSync(folder, { recursive: true })
  const path = join(folder, 'cache-manager.ts')
  writeFileSync(path, `${snippet!.code}\nexport { manager }\n`)
  const { manager } = await import(path)
  class User {
    name = 'Ada'
  }
  await manager.set('entity', new User())
  expect(await manager.get('entity')).toStrictEqual(new User())
})

it.each([
  ['keyv', undefined],
  ['keyv-6', 'rejected'],
])('%s counts in its namespace, and a failed read without a listener is %s', async (name, outcome) => {
  const { Keyv } = require(name)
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

it('DataLoader loads a key once, also for another loader', async () => {
  const DataLoader = require('dataloader')
  const { cacheMap } = await recipe('DataLoader', 'TTLCache')
  const batches: unknown[] = []
  const open = () =>
    new DataLoader(async (ids: number[]) => ids.map((id) => `user ${id} ${batches.push(ids)}`), {
      cacheMap,
      cacheKeyFn: String,
    })
  expect(await open().loadMany([7, 8, 7])).toEqual(['user 7 1', 'user 8 2', 'user 7 1'])
  const loader = open()
  expect(await loader.load(8)).toBe('user 8 2')
  expect(await loader.clear(8).load(8)).toBe('user 8 3')
  expect(await loader.clearAll().load(7)).toBe('user 7 4')
})

/** Returns the names of all keys in Redis. */
async function keysInRedis(): Promise<string> {
  if (!redis) return ''
  const client = await RespClient.open(redis.port)
  const keys = JSON.stringify(plain(await client.send('KEYS', '*')))
  await client.close()
  expect(keys).toContain('mtaio')
  return keys
}

describe.each(KINDS)('over %s', (kind) => {
  beforeEach(async () => {
    redis = kind === 'Redis' ? await startDistantRedis() : undefined
  })
  afterEach(() => redis?.stop())

  it('Apollo Server knows the query that another server has kept', async () => {
    const { ApolloServer } = require('@apollo/server')
    const { cache } = await recipe('Apollo Server', kind)
    const query = '{ user }'
    const sha256Hash = createHash('sha256').update(query).digest('hex')
    const send = async (request: object) => {
      const server = new ApolloServer({ typeDefs: 'type Query { user: String }', rootValue: { user: 'Ada' }, cache })
      const extensions = { persistedQuery: { version: 1, sha256Hash } }
      const { body } = await server.executeOperation({ ...request, extensions })
      await server.stop()
      return body.singleResult.data?.user ?? body.singleResult.errors[0].message
    }
    expect(await send({})).toBe('PersistedQueryNotFound')
    expect(await send({ query })).toBe('Ada')
    await expect.poll(() => send({})).toBe('Ada')
    await cache.set('httpcache:GET https://example.com/?key=secret', 'a')
    expect(await keysInRedis()).not.toContain('secret')
    await redis?.stop()
    expect(await send({ query })).toBe('Ada')
  })

  /** Returns a recipe as two servers of an application see it. */
  async function twice(heading: string) {
    const first = await recipe(heading, kind)
    return [first, redis ? await recipe(heading, kind) : first]
  }

  it('@fastify/rate-limit shares its limits between servers, and keeps those of routes apart', async () => {
    const apps = await Promise.all(
      (await twice('@fastify/rate-limit')).map(async ({ Store }) => {
        const app = fastify()
        onTestFinished(() => app.close())
        await app.register(require('@fastify/rate-limit'), {
          store: Store,
          max: 5,
          timeWindow: '1h',
          skipOnError: true,
        })
        app.get('/', async () => 'ok')
        for (const path of ['/login', '/reset']) app.get(path, { config: { rateLimit: { max: 2 } } }, async () => 'ok')
        return app
      }),
    )
    const admitted = async (path: string) => {
      const responses = await Promise.all(Array.from({ length: 20 }, (_, n) => apps[n % 2]!.inject(path)))
      return responses.filter(({ statusCode }) => statusCode === 200).length
    }
    expect([await admitted('/'), await admitted('/login'), await admitted('/reset')]).toEqual([5, 2, 2])
    const { statusCode, headers } = await apps[0]!.inject('/')
    expect([statusCode, Math.round(Number(headers['retry-after']) / 3600)]).toEqual([429, 1])
    expect((await apps[0]!.inject({ url: '/', remoteAddress: '127.0.0.2' })).statusCode).toBe(200)
    await redis?.stop()
    expect(await admitted('/')).toBe(redis ? 20 : 0)
  })

  it('GraphQL Yoga shares and invalidates responses, and survives those that cannot be stored', async () => {
    const { createSchema, createYoga } = require('graphql-yoga')
    const { useResponseCache } = require('@graphql-yoga/plugin-response-cache')
    const errors = captureErrors()
    let name = 'Ada'
    const schema = createSchema({
      typeDefs: `type User { id: ID, name: String }
        type Query { users(count: Int): [User] }
        type Mutation { save(id: ID): User }`,
      resolvers: {
        Query: {
          users: (_: unknown, { count }: { count: number }) => Array.from({ length: count }, (_, id) => ({ id, name })),
        },
        Mutation: { save: (_: unknown, user: object) => user },
      },
    })
    const recipes = await twice('GraphQL Yoga')
    const stored = vi.spyOn(recipes[0].cache, 'set')
    const servers = recipes.map(({ cache }) =>
      createYoga({ schema, logging: 'warn', plugins: [useResponseCache({ session: () => null, cache, ttl: 60_000 })] }),
    )
    const send = async (server: number, query: string) => {
      const request = {
        method: 'POST',
        headers: { 'content-type': 'application/json' },
        body: JSON.stringify({ query }),
      }
      return (await (await servers[server].fetch('/graphql', request)).json()).data
    }
    const read = async (server: number, count: number) =>
      (await send(server, `{ users(count: ${count}) { id name } }`)).users[0].name

    for (const count of [1, 2, 1200]) expect(await read(0, count)).toBe('Ada')
    // Yoga would leave a rejection among these unhandled.
    await Promise.all(stored.mock.results.map(({ value }) => value))
    expect(errors()).toMatch(redis ? /tags/ : /^$/)
    name = 'Grace'
    expect([await read(1, 2), await read(1, 1200)]).toEqual(['Ada', redis ? 'Grace' : 'Ada'])
    await send(0, 'mutation { save(id: 1) { id } }')
    await expect.poll(() => read(1, 2)).toBe('Grace')
    expect(await read(1, 1)).toBe('Ada')
    await recipes[0].cache.invalidate([{ typename: 'User' }])
    expect(await read(1, 1)).toBe('Grace')

    await redis?.stop()
    const [answer] = await Promise.all([read(0, 3), recipes[0].cache.invalidate([{ typename: 'User' }])])
    expect(answer).toBe('Grace')
  })

  it('TanStack Query restores what another client has kept', async () => {
    const { QueryClient } = require('@tanstack/query-core')
    const { persistQueryClientRestore, persistQueryClientSave } = require('@tanstack/query-persist-client-core')
    const { persisterOf } = await recipe('TanStack Query', kind)
    const restore = async (user: string) => {
      const queryClient = new QueryClient()
      await persistQueryClientRestore({ queryClient, persister: persisterOf(user) })
      return queryClient.getQueryData(['posts'])
    }
    const queryClient = new QueryClient()
    await queryClient.fetchQuery({ queryKey: ['posts'], queryFn: async () => [{ id: 1, at: new Date(0) }] })
    await persistQueryClientSave({ queryClient, persister: persisterOf('ada') })
    expect([await restore('ada'), await restore('grace')]).toEqual([[{ id: 1, at: new Date(0) }], undefined])
    await persisterOf('ada').removeClient()
    expect(await restore('ada')).toBeUndefined()
  })

  it('TypeORM answers from the cache until the result is removed', async () => {
    const { DataSource, EntitySchema } = require('typeorm')
    const { provider } = await recipe('TypeORM', kind)
    const User = new EntitySchema({
      name: 'User',
      columns: { id: { type: Number, primary: true, generated: true }, name: { type: String } },
    })
    const source = new DataSource({
      type: 'sqljs',
      entities: [User],
      synchronize: true,
      cache: { provider, ignoreErrors: true },
    })
    await source.initialize()
    const users = source.getRepository(User)
    await users.save({ name: 'Ada' })
    const count = async (cache: unknown) => (await users.find({ cache })).length
    expect([await count(60_000), await count({ id: 'users', milliseconds: 60_000 })]).toEqual([1, 1])
    await users.save({ name: 'Grace' })
    expect([await count(60_000), await count({ id: 'users', milliseconds: 60_000 }), await count(false)]).toEqual([
      1, 1, 2,
    ])
    await source.queryResultCache.remove(['users'])
    expect([await count(60_000), await count({ id: 'users', milliseconds: 60_000 })]).toEqual([1, 2])
    await source.queryResultCache.clear()
    expect(await count(60_000)).toBe(2)
    await users.find({ where: { name: 'secret' }, cache: 60_000 })
    expect(await keysInRedis()).not.toContain('secret')
    await redis?.stop()
    await users.save({ name: 'Alan' })
    expect(await count(60_000)).toBe(kind === 'TTLCache' ? 2 : 3)
    await source.destroy()
  })

  it('MikroORM answers from the cache until the result is removed', async () => {
    const { defineEntity, MikroORM, p } = await import(require.resolve('@mikro-orm/libsql'))
    const { ResultCache } = await recipe('MikroORM', kind)
    const errors = captureErrors()
    await new ResultCache().set('links', [new URL('https://example.com')], '')
    expect(errors()).toMatch(redis ? /CacheSerializationError/ : /^$/)
    const User = defineEntity({
      name: 'User',
      properties: { id: p.integer().primary(), name: p.string(), born: p.datetime() },
    })
    const orm = await MikroORM.init({ entities: [User], dbName: ':memory:', resultCache: { adapter: ResultCache } })
    await orm.schema.create()
    const em = () => orm.em.fork()
    const add = (name: string) =>
      em()
        .persist(em().create(User, { name, born: new Date(0) }))
        .flush()
    const find = async () =>
      (await em().find(User, {}, { cache: ['users', 60_000] })).map(({ name, born }: any) => [name, born])
    await add('Ada')
    expect(await find()).toEqual([['Ada', new Date(0)]])
    await add('Grace')
    expect(await find()).toEqual([['Ada', new Date(0)]])
    expect(await em().findOne(User, { name: 'secret' }, { cache: 60_000 })).toBeNull()
    expect(await keysInRedis()).not.toContain('secret')
    await em().clearCache('users')
    expect(await find()).toHaveLength(2)
    await redis?.stop()
    await add('Alan')
    expect(await find()).toHaveLength(kind === 'TTLCache' ? 2 : 3)
    await orm.close()
  })
})
