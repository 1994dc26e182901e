/** The recipes of docs/adapters.md with the libraries that they are for, over a local cache and over Redis. */
import { createHash } from 'node:crypto'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { plain, RespClient } from '../../packages/distributed/test-support/resp-client.js'
import { type DistantRedis, KINDS, startDistantRedis } from '../adapters/shared-cache.js'
import { snippetsOf } from '../docs/snippets.js'

const require = createRequire(import.meta.url)
const page = readFileSync(new URL('../../docs/adapters.md', import.meta.url), 'utf8')
const folder = fileURLToPath(new URL('dist/recipes', import.meta.url))
let redis: DistantRedis | undefined
let modules = 0

/** Returns what the snippet below a heading exports. Only its constructor changes for a cluster. */
async function recipe(heading: string, kind: string): Promise<any> {
  const [snippet] = snippetsOf(heading, page.slice(page.indexOf(`\n## ${heading}\n`)))
  const code = snippet!.code
  const inCluster = code
    .replace("import { TTLCache } from '@mtaio/core'", "import { DistributedCache } from '@mtaio/distributed'")
    .replace(/new TTLCache(<.*?>)\((?:{ (.*?) })?\)/, `new DistributedCache$1({ nodes: ['${redis?.address}'], $2 })`)
    // In a cluster, the servers have the limit.
    .replace('maxSize: 10_000', '')
  expect(inCluster).toContain('new DistributedCache')
  mkdirSync(folder, { recursive: true })
  // A module of its own for each test: it holds the cache.
  const path = join(folder, `${heading}-${++modules}.ts`)
  writeFileSync(path, kind === 'TTLCache' ? code : inCluster)
  return import(path)
}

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
