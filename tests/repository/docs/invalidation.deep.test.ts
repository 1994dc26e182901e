/** What docs/invalidation.md advises for paginated lists, renamed rows, and data that changes constantly. */
import { type Cache, TTLCache } from '@mtaio/core'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { BACKENDS, startBackend } from '#kit/clients/every-backend.js'
import { blockWith, evaluate } from './printed.js'
import { runRecipe, spanWith, userDatabase } from './run-recipe.js'

const PAGE = 'invalidation.md'

describe.each(BACKENDS.filter((backend) => backend !== 'two Redis servers'))('with %s', (backend) => {
  const open = async () => (await startBackend(backend))()

  it('moving a row updates every page and total of both lists, and keeps other lists cached', async () => {
    const [cache, db] = [await open(), userDatabase()]
    await db.addMember(1, 2)
    const paginated = blockWith(PAGE, 'setTags')
      .replace('(team: number) =>', '(team: number, page: number) =>')
      .replace(/`members:.*`/, "$& + ':' + page")
      .replace(/const users = (.*)/, 'const all = $1, users = all.slice(page, page + 1)')
      .replace('return users', 'return { ids: users.map(({ id }) => id), total: all.length }')
    const { members, addMember } = await runRecipe(paginated, { cache, db })
    const pagesOf = (team: number) => Promise.all([members(team, 0), members(team, 1)])
    await Promise.all([1, 3, 7].map(pagesOf))

    await addMember(7, 1)
    expect(await pagesOf(1)).toEqual([
      { ids: [2], total: 1 },
      { ids: [], total: 1 },
    ])
    expect(await pagesOf(7)).toEqual([
      { ids: [1], total: 2 },
      { ids: [7], total: 2 },
    ])
    expect(await cache.has('members:3:0')).toBe(true)
  })

  it("a rename replaces the new slug's cached null, which the row's tag doesn't reach", async () => {
    const cache = await open()
    const row = { id: 7, slug: 'old' }
    const findId = (slug: string) =>
      cache.getOrSet(
        slug,
        ({ setTags }) => {
          if (slug !== row.slug) return null
          setTags([`post:${row.id}`])
          return row.id
        },
        { tags: [`slug:${slug}`] },
      )
    await Promise.all(['old', 'new', 'other'].map(findId))

    row.slug = 'new'
    await cache.deleteByTag('post:7')
    expect(await findId('new')).toBeNull()
    await evaluate(`await cache.${spanWith(PAGE, 'slug:')}`, { cache })
    expect([await findId('old'), await findId('new')]).toEqual([null, 7])
    expect(await cache.has('other')).toBe(true)
  })

  describe.each(['expire', 'expireByTag'] as const)('%s during a refresh', (method) => {
    it.each([
      ['keeps the previous value', false, 'previous'],
      ['deletes the previous value if the refresh was forced', true, 'missing'],
    ])('%s, as docs/rare-cases.md says', async (_outcome, force, expected) => {
      const cache = await open()
      const options = { tags: ['price'], staleIfError: '1h' } as const
      await cache.getOrSet('price', () => 'previous', options)
      await cache[method]('price')
      await cache.getOrSet('price', () => cache[method]('price').then(() => 'discarded'), { ...options, force })
      expect(await cache.getOrSet('price', ({ stale }) => stale ?? 'missing', options)).toBe(expected)
    })
  })
})

it('a short TTL keeps up with data that changes faster than it loads, whereas expireByTag never does', async () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  /** Writes once a second for a minute, with loads of two seconds, and returns the last version that a reader got. */
  async function lastVersionSeen(afterWrite?: (cache: Cache) => Promise<void>) {
    const cache = new TTLCache<number>()
    const options = { ttl: '1s', staleWhileRevalidate: '1h', tags: ['prices'] } as const
    let seen = await cache.getOrSet('price', () => 0, options)
    for (let version = 1; version <= 60; version++) {
      await afterWrite?.(cache)
      seen = await cache.getOrSet(
        'price',
        () => new Promise<number>((done) => setTimeout(done, 2000, version)),
        options,
      )
      await vi.advanceTimersByTimeAsync(1000)
    }
    return seen
  }
  expect(await lastVersionSeen((cache) => cache.expireByTag('prices'))).toBe(0)
  expect(await lastVersionSeen()).toBeGreaterThanOrEqual(55)
})

it("a lookup by email follows an insert through the email's tag, and an update through the row's", async () => {
  const cache = new TTLCache()
  const selectByEmail = vi.fn().mockResolvedValue(null)
  const { findByEmail } = await runRecipe(blockWith(PAGE, 'findByEmail'), { cache, selectByEmail })
  expect(await findByEmail('ada@example.com')).toBeNull()
  for (const [name, tag] of [
    ['Ada', 'email:ada@example.com'],
    ['Grace', 'user:7'],
  ]) {
    selectByEmail.mockResolvedValue({ id: 7, name })
    expect(await findByEmail('ada@example.com')).not.toEqual({ id: 7, name })
    await cache.deleteByTag(tag)
    expect(await findByEmail('ada@example.com')).toEqual({ id: 7, name })
  }
})
