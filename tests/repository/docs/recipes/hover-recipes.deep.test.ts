/** The TSDoc examples that load or invalidate data, as printed, with a second loader or cache, writes, and an outage. */
import { describe, expect, it } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { exampleWith } from '../printed.js'
import { runRecipe, userDatabase } from '../run-recipe.js'

const CACHE = 'core/src/api/cache.ts'
const PUT_AND_EVICT = 'decorators/src/writes/put-and-evict.ts'
const load = exampleWith(CACHE, "getOrSet('user:7'")
const loadMany = exampleWith(CACHE, 'getOrSetMany')
const memoize = exampleWith('decorators/src/reads/memoize.ts', 'cache hit')
const deletes = ['delete', 'deleteByTag'].map(
  (method) => [method, exampleWith(CACHE, `cache.${method}('user:7')`)] as const,
)
const constructors = ['create/create-cache.ts', 'redis/cache/distributed-cache.ts']

/** Returns the names that the examples assume, for two clients of one server and database. */
async function twoClients() {
  const [server, db] = [await startRedisServer(), userDatabase()]
  const client = () => ({ cache: openCache([server], { operationTimeout: 60 }), db })
  return [client(), client()] as const
}

describe.runIf(requireRedis())('the TSDoc examples', () => {
  it.each(deletes)("invalidates another client's getOrSet with %s", async (_method, write) => {
    const [reader, writer] = await twoClients()
    expect((await runRecipe(load, writer)).user).toEqual((await runRecipe(load, reader)).user)
    expect(reader.db.findUser).toHaveBeenCalledOnce()
    await runRecipe(write, writer)
    expect((await runRecipe(load, reader)).user.name).toBe('Ada')
  })

  it('avoids key collisions when the getOrSetMany example is reused for another entity type', async () => {
    const [first, second] = await twoClients()
    expect((await runRecipe(loadMany, first)).users).toEqual((await runRecipe(loadMany, second)).users)
    expect(first.db.findUsers).toHaveBeenCalledOnce()
    const db = { findUsers: async (ids: number[]) => ids.map((id) => ({ id, title: 'Hello' })) }
    const { posts } = await runRecipe(loadMany.replaceAll('user', 'post'), { ...second, db })
    expect(posts.get('1')).toEqual({ id: 1, title: 'Hello' })
  })

  it("keeps another writer's update when cachePut saves an older copy of the row", async () => {
    const [reader, writer] = await twoClients()
    const { findUser } = await runRecipe(memoize, reader)
    const { saveUser } = await runRecipe(exampleWith(PUT_AND_EVICT, 'cachePut'), writer)
    const older = await findUser(7)
    await reader.db.addMember(1, 7)
    await findUser.invalidate(7)
    await saveUser({ ...older, name: 'Grace' })
    expect(await findUser(7)).toEqual({ id: 7, name: 'Grace', team: 1 })
  })

  it.each([
    ['cacheEvict((_self', PUT_AND_EVICT],
    ['cacheEvict(cache', PUT_AND_EVICT],
    ['invalidate', 'decorators/src/types.ts'],
  ])("removes only the changed user's result with %s", async (text, source) => {
    const [reader, writer] = await twoClients()
    const { findUser } = await runRecipe(memoize, reader)
    expect(reader.db.findUser).toHaveBeenCalledOnce()
    await Promise.all([findUser(1), findUser(7)])
    await runRecipe(exampleWith(source, text), writer)
    expect(await findUser(7)).toMatchObject({ name: 'Ada' })
    expect(await reader.cache.has(findUser.keyOf(1))).toBe(true)
  })

  it('keeps both updates when two clients run the transaction concurrently', async () => {
    const clients = await twoClients()
    await Promise.all(clients.map((client) => runRecipe(exampleWith(CACHE, "'book'"), client)))
    expect(await clients[0].cache.get('cart:7')).toEqual(['book', 'book'])
  })

  it.each(constructors)("keeps another cache's sessions when the cache in %s is cleared", async (source) => {
    const server = await startRedisServer()
    const sessions = openCache([server]).namespace('auth', { originals: true })
    await sessions.set('session', 'Ada')
    const { users } = await runRecipe(
      exampleWith(`distributed/src/${source}`, 'findUser'),
      { db: userDatabase() },
      server,
    )
    await users.clear()
    expect(await sessions.get('session')).toBe('Ada')
  })

  it.each<readonly [string, string]>([
    ...deletes,
    ['getOrSet', load],
    ['getOrSetMany', loadMany],
    ['aroundTransaction', exampleWith('core/src/freshness/around-transaction.ts', 'rename')],
  ])("doesn't reject while Redis is down: %s", async (_name, example) => {
    const server = await startRedisServer()
    await server.stop()
    const cache = openCache([server], { operationTimeout: '100ms' })
    const inDbTransaction = (body: () => Promise<void>) => body()
    await expect(runRecipe(example, { cache, db: userDatabase(), inDbTransaction })).resolves.toBeDefined()
  })
})
