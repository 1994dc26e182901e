/** Runs the recipes in docs/transactions.md that keep an entry's TTL and tags, and update one busy key. */
import { type Cache, withLock } from '@mtaio/core'
import { describe, expect, it, vi } from 'vitest'
import { BACKENDS, startBackend } from '#kit/clients/every-backend.js'
import { blockWith, evaluate } from './printed.js'
import { spanWith } from './run-recipe.js'

const DAY = 86_400

const addPointsIn = (accounts: Cache) =>
  evaluate<(key: string, points: number) => Promise<void>>(
    `${blockWith('transactions.md', 'getEntry')}return addPoints`,
    { accounts },
  )

describe.each(BACKENDS)('a transaction that copies the TTL and tags, on %s', (backend) => {
  it.each([1, 400, Infinity])('keeps both through concurrent updates, with a TTL of %d days', async (days) => {
    const connect = await startBackend(backend)
    const cache = connect()
    const clients = [await addPointsIn(cache), await addPointsIn(connect())]
    await cache.set('ada', 0, { ttl: days === Infinity ? days : `${days}d`, tags: ['team:1'] })
    await Promise.all(Array.from({ length: 6 }, (_, index) => clients[index % 2]!('ada', 5)))
    const { value, ttl, tags } = (await cache.getEntry('ada'))!
    expect([value, tags]).toEqual([30, ['team:1']])
    expect(ttl / DAY).toBeCloseTo(days)
    await cache.deleteByTag('team:1')
    expect(await cache.has('ada')).toBe(false)
  })

  it('needs no retries inside withLock, when two clients make 60 concurrent updates', async () => {
    const connect = await startBackend(backend)
    const addPoints = blockWith('transactions.md', 'getEntry').replace(/retries: \d+/, 'retries: 0')
    const recipe = `${addPoints}return (key) => ${spanWith('transactions.md', 'withLock(')}`
    const caches = [connect(), connect()]
    const clients = await Promise.all(
      caches.map((accounts) => evaluate<(key: string) => Promise<void>>(recipe, { accounts, withLock })),
    )
    await caches[0].set('ada', 0)
    await Promise.all(Array.from({ length: 60 }, (_, index) => clients[index % 2]('ada')))
    expect((await caches[0].getEntry('ada'))?.value).toBe(300)
  })

  it('keeps the TTL and tags of an entry that replaces the one that it read', async () => {
    const connect = await startBackend(backend)
    const [cache, other] = [connect(), connect()]
    await cache.set('ada', 0, { ttl: '2d', tags: ['team:1'] })
    const getEntry = cache.getEntry.bind(cache)
    const replaceOnce = vi.fn().mockImplementationOnce(() => other.set('ada', 100, { ttl: '1d', tags: ['team:2'] }))
    Object.assign(cache, { getEntry: (key: string) => getEntry(key).finally(replaceOnce) })
    await (await addPointsIn(cache))('ada', 5)
    const { value, ttl, tags } = (await getEntry('ada'))!
    expect([value, tags]).toEqual([105, ['team:2']])
    expect(ttl / DAY).toBeCloseTo(1)
  })

  it("doesn't restore an entry whose tag is invalidated before the commit", async () => {
    const connect = await startBackend(backend)
    const [cache, other] = [connect(), connect()]
    await cache.set('ada', 0, { tags: ['team:1'] })
    const getEntry = cache.getEntry.bind(cache)
    Object.assign(cache, { getEntry: (key: string) => getEntry(key).finally(() => other.deleteByTag('team:1')) })
    await (await addPointsIn(cache))('ada', 5)
    expect(await other.has('ada')).toBe(false)
  })
})
