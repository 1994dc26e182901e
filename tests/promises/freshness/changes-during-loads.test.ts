/** A write or invalidation discards the results of loads that read their source before it, and no others. */
import { type Cache, type GetOrSetOptions, TTLCache } from '@mtaio/core'
import { ManualClock } from '@mtaio/core/testing'
import { describe, expect, it } from 'vitest'
import { openFile, tempPath } from '#kit/clients/cache-files.js'
import { openCache } from '#kit/clients/open-cache.js'
import { startNodes } from '#kit/servers/started-nodes.js'

/** Lets a loader set its tags and return its value. Resolves with the result of `getOrSet`. */
type FinishLoad = (value: string, tags?: string[]) => Promise<unknown>

/** Resolves once the loader runs. */
function beginLoad(cache: Cache<unknown>, key: string, options?: GetOrSetOptions): Promise<FinishLoad> {
  return new Promise((onBegun, reject) => {
    const result = cache.getOrSet(
      key,
      (context) =>
        new Promise((answer) => {
          onBegun((value, tags = []) => {
            context.setTags(tags)
            answer(value)
            return result
          })
        }),
      options,
    )
    result.catch(reject)
  })
}

describe.each<[string, () => Promise<Cache<unknown>>]>([
  ['in memory', async () => new TTLCache()],
  ['in a file', async () => openFile(tempPath())],
  ['on a server', async () => openCache(await startNodes(1), { operationTimeout: 20 })],
])('%s', (_, open) => {
  it('deleteByPrefix prevents in-flight loads from being cached only if their keys match', async () => {
    const cache = await open()
    const finishUser = await beginLoad(cache, 'user:7')
    const finishPost = await beginLoad(cache, 'post:7')
    await cache.deleteByPrefix('user:')
    expect([await finishUser('old'), await finishPost('kept')]).toEqual(['old', 'kept'])
    expect([await cache.get('user:7'), await cache.get('post:7')]).toEqual([undefined, 'kept'])
  })

  it('neither of two overlapping loads is cached if the key is deleted after each one starts', async () => {
    const cache = await open()
    const finishFirst = await beginLoad(cache, 'price')
    await cache.delete('price')
    const finishSecond = await beginLoad(cache, 'price')
    await cache.delete('price')
    await finishSecond('old')
    await finishFirst('older')
    expect(await cache.get('price')).toBeUndefined()
  })

  it('deleteByTag prevents an in-flight load from being cached only if its loader later sets that tag', async () => {
    const cache = await open()
    const finishUser = await beginLoad(cache, 'user')
    const finishPost = await beginLoad(cache, 'post')
    await cache.deleteByTag('users')
    await finishUser('old', ['users'])
    await finishPost('kept', ['posts'])
    expect([await cache.get('user'), await cache.get('post')]).toEqual([undefined, 'kept'])
  })

  it('a forced load removes the old value if deleteByTag prevents the new one from being cached', async () => {
    const cache = await open()
    await cache.set('price', 'older')
    const finish = await beginLoad(cache, 'price', { force: true })
    await cache.deleteByTag('prices')
    await finish('old', ['prices'])
    expect(await cache.get('price')).toBeUndefined()
  })

  it('a forced load that returns undefined removes the old value, even if it was touched meanwhile', async () => {
    const cache = await open()
    await cache.setMany({ price: 'old', name: 'kept' }, { ttl: '1m' })
    const load = async (): Promise<undefined> => {
      expect(await cache.touch('price', '1h')).toBe(true)
    }
    await cache.getOrSet('price', load, { force: true, allowUndefined: true })
    expect([await cache.get('price'), await cache.get('name')]).toEqual([undefined, 'kept'])
  })

  it('a transaction fails with CONFLICT if a forced load replaces a value that it read', async () => {
    const cache = await open()
    await cache.set('price', 'old')
    const finish = await beginLoad(cache, 'price', { force: true })
    const txn = cache.transaction()
    await txn.set('price', `${await txn.get('price')}, reduced`)
    await finish('new')
    await expect(txn.commit()).rejects.toMatchObject({ code: 'CONFLICT' })
    expect(await cache.get('price')).toBe('new')
  })
})

it('a load that calls setTags is cached if another client invalidated that tag before it started', async () => {
  const nodes = await startNodes(1)
  const [cache, other] = [openCache(nodes, { operationTimeout: 20 }), openCache(nodes, { operationTimeout: 20 })]
  await other.deleteByTag('users')
  const finish = await beginLoad(cache, 'user')
  // The server rejects the write after any invalidation in the namespace, and the client then checks each marker.
  await other.deleteByPrefix('post:')
  await finish('kept', ['users'])
  expect(await cache.get('user')).toBe('kept')
})

it("a forced load isn't cached if the old entry's tag is invalidated, even after that entry expires", async () => {
  const clock = new ManualClock()
  const cache = new TTLCache({ clock })
  await cache.set('price', 'first', { ttl: '1s', tags: ['prices'] })
  await cache.set('name', 'first', { ttl: '1s', tags: ['names'] })
  const finishPrice = await beginLoad(cache, 'price', { force: true })
  const finishName = await beginLoad(cache, 'name', { force: true })
  await clock.advance(2000)
  expect([await cache.get('price'), await cache.get('name')]).toEqual([undefined, undefined])
  await cache.deleteByTag('prices')
  expect([await finishPrice('old'), await finishName('kept')]).toEqual(['old', 'kept'])
  expect([await cache.get('price'), await cache.get('name')]).toEqual([undefined, 'kept'])
})
