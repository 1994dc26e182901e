/** Tests nested loads: stale child entries, and `inheritTags`. */
import type { Cache, LoadContext } from '@mtaio/core'
import { cachePut, withCache } from '@mtaio/decorators'
import { describe, expect, it } from 'vitest'
import { errorsOf, gate, lazy, type Open, tagsOf, turn, until, warningsOf } from './fixture.js'

const names = (prefix: string, count: number): string[] => Array.from({ length: count }, (_, n) => `${prefix}${n}`)

export function testParts(open: Open): void {
  describe('with inheritTags, a parent entry', () => {
    it.each(['has', 'ttl'] as const)('inherits the tags of an entry that its loader checks with %s', async (read) => {
      const { cache, other } = await open({ inheritTags: true })
      await other.set('banned', true, { tags: ['u'] })
      await cache.getOrSet('page', () => cache[read]('banned'))
      expect(await tagsOf(other, 'page')).toEqual(['u'])
    })

    it("isn't cached if a child's tag is invalidated during that child's schema validation", async () => {
      const { cache, other } = await open({ inheritTags: true })
      await cache.set('user', 'old', { tags: ['u'] })
      const held = gate()
      const validate = (value: unknown) => held.wait().then(() => ({ value }))
      const schema = { '~standard': { version: 1 as const, validate } }
      const page = cache.getOrSet('page', () => cache.getOrSet('user', () => 'new', { schema }))
      await held.reached
      await other.deleteByTag('u')
      held.open()
      expect([await page, await cache.has('page')]).toEqual(['old', false])
    })

    it.each([() => false, async () => false])(
      'inherits the tags of a withCache call that bypasses the cache because of `when`',
      async (when) => {
        const { cache } = await open({ inheritTags: true })
        const tags = (user?: { id: number }) => [`user:${user!.id}`]
        const greet = withCache(cache, { namespace: 'greet', when, tags })(async (_user?: { id: number }) => 'hello')
        await cache.getOrSet('page', async () => [await greet({ id: 7 }), await greet()])
        expect(await tagsOf(cache, 'page')).toEqual(['user:7'])
      },
    )
  })

  describe('cachePut with inheritTags', () => {
    const blog = async (options?: { tags: () => string[] }) => {
      const { cache } = await open({ inheritTags: true })
      const rows = { author: 'ada', names: { ada: 'Ada', bob: 'Bob' } as Record<string, string> }
      const findUser = async (id: string) => rows.names[id]
      const user = withCache(cache, { namespace: 'user', tags: (id: string) => [id] })(findUser)
      const render = async (_id: number) => `by ${await user(rows.author)}`
      const post = withCache(cache, { namespace: 'post' })(render)
      const savePost = cachePut(cache, { namespace: 'post', key: (id: number) => id, ...options })(render)
      return { cache, rows, user, post, savePost }
    }

    it.each([false, true])(
      "leaves no stale parent entry when a new child's tag is invalidated (previously cached: %s)",
      async (wasCached) => {
        const { cache, rows, post, savePost } = await blog()
        if (wasCached) await post(1)
        rows.author = 'bob'
        await savePost(1)
        rows.names.bob = 'Robert'
        await cache.deleteByTag('bob')
        expect(await post(1)).toBe('by Robert')
      },
    )

    it("stores the result if it's given explicit tags or the entry has no children", async () => {
      const { cache, user, post, savePost } = await blog({ tags: () => ['named'] })
      await post(1)
      await savePost(1)
      expect(await tagsOf(cache, post.keyOf(1))).toEqual(['ada', 'named'])
      await cachePut(cache, { namespace: 'user', key: (id: string) => id })(async (_id: string) => 'Countess')('ada')
      expect(await cache.getEntry(user.keyOf('ada'))).toMatchObject({ value: 'Countess', tags: ['ada'] })
    })
  })

  describe.each([false, true])('a parent entry built from a stale child entry, inheritTags: %s', (inheritTags) => {
    const site = async (stale: object) => {
      const clients = await open({ inheritTags })
      const { cache } = clients
      const database = { name: 'Ada', isDown: false }
      const find = async () => (database.isDown ? Promise.reject(new Error('down')) : database.name)
      const user = () => cache.getOrSet('user', find, { tags: ['u'], ...stale })
      const render = async () => {
        await turn()
        return `<${await user()}>`
      }
      const page = () => cache.getOrSet('page', render, { tags: ['u'], ...stale })
      await page()
      database.name = 'Grace'
      await cache.expireByTag('u')
      return { ...clients, database, page }
    }

    it('is up to date after one background refresh', async () => {
      const { cache, page } = await site({ staleWhileRevalidate: '1h' })
      expect(await page()).toBe('<Ada>')
      await until(async () => expect(await cache.has('page')).toBe(true))
      expect([await page(), cache.getStats().loads]).toEqual(['<Grace>', 4])
    })

    it('is returned but not cached while the source is down, and the old parent remains for staleIfError', async () => {
      const { cache, database, page } = await site({ staleIfError: '1h' })
      database.isDown = true
      expect([await page(), await cache.has('page')]).toEqual(['<Ada>', false])
      const fails = () => Promise.reject(new Error('down'))
      expect(await cache.getOrSet('page', fails, { staleIfError: '1h' })).toBe('<Ada>')
      database.isDown = false
      expect(await page()).toBe('<Grace>')
    })

    it('prevents all its ancestors from being cached, including one that joined its load', async () => {
      const { cache, database } = await site({ staleWhileRevalidate: '1h' })
      database.isDown = true
      const held = gate()
      const fails = () => held.wait().then(() => Promise.reject(new Error('down')))
      const box = () => cache.getOrSet('box', () => cache.getOrSet('user', fails, { staleWhileRevalidate: '1h' }))
      cache.resetStats()
      const pages = Promise.all([cache.getOrSet('one', box), cache.getOrSet('two', box)])
      await until(() => expect(cache.getStats().misses).toBe(5))
      expect(await cache.getOrSet('unrelated', () => 1)).toBe(1)
      held.open()
      expect(await pages).toEqual(['Ada', 'Ada'])
      const stored = await cache.getMany(['box', 'one', 'two', 'unrelated'])
      expect([...stored.values()]).toEqual([undefined, undefined, undefined, 1])
    })

    it('is never built from a near cache entry that another process has just invalidated', async () => {
      const { cache, other } = await open({ inheritTags })
      for (let version = 0; version < 20; version++) {
        const user = () => cache.getOrSet('user', () => version, { tags: ['u'] })
        await other.deleteByTag('u')
        const render = () => Promise.resolve().then(user)
        expect(await cache.getOrSet(`page ${version}`, render, { tags: ['u'] })).toBe(version)
        await user()
      }
    })
  })

  describe('the tags of a loaded entry', () => {
    it("combine the tags option, every setTags call, and the entry's own tags in getOrSetMany", async () => {
      const { cache } = await open()
      await cache.getOrSet('k', ({ setTags }) => setTags(['b']) ?? setTags(['c', 'a']) ?? 1, { tags: ['a'] })
      await cache.getOrSetMany(['m'], () => [['m', 1, { tags: ['own'] }]], { tags: ['a'] })
      expect(await tagsOf(cache, 'k')).toEqual(['a', 'b', 'c'])
      expect(await tagsOf(cache, 'm')).toEqual(['a', 'own'])
    })

    it("don't include a child entry's tags without inheritTags", async () => {
      const { cache } = await open()
      await cache.getOrSet('page', () => cache.getOrSet('user', () => 1, { tags: ['u'] }))
      expect(await tagsOf(cache, 'page')).toEqual([])
    })
  })

  describe('with inheritTags, a load', () => {
    const user = { tags: ['u'] }
    const calls: Record<string, (cache: Cache) => Promise<unknown>> = {
      get: (cache) => cache.get('stored'),
      getOrThrow: (cache) => cache.getOrThrow('stored'),
      peek: (cache) => cache.peek('stored'),
      getEntry: (cache) => cache.getEntry('stored'),
      getMany: (cache) => cache.getMany(['stored', 'absent']),
      'a miss of get, and then set': (cache) => cache.get('k').then(() => cache.set('k', 1, user)),
      'a miss of has, and then add': (cache) => cache.has('k').then(() => cache.add('k', 1, user)),
      'a miss of getMany, and then setMany': (cache) => cache.getMany(['k']).then(() => cache.setMany({ k: 1 }, user)),
      'a miss in a transaction, and then set': (cache) =>
        cache.transaction((txn) => txn.get('k').then(() => txn.set('k', 1, user))),
      'a hit': (cache) => cache.getOrSet('stored', () => 1),
      'a hit in a batch': (cache) => cache.getOrSetMany(['stored'], () => ({})),
      'a load': (cache) => cache.getOrSet('k', ({ setTags }) => setTags(['u']) ?? 1),
      'a load in a load': (cache) => cache.getOrSet('box', () => cache.getOrSet('k', () => 1, user)),
      'a load that stores nothing': (cache) => cache.getOrSet('k', ({ noStore }) => noStore() ?? 1, user),
      'an absence': (cache) => cache.getOrSet('k', () => undefined, { ...user, allowUndefined: true }),
      'a failure': (cache) => cache.getOrSet('k', ({ setTags }) => setTags(['u']) ?? Promise.reject(1)).catch(String),
      'a load in a batch': (cache) => cache.getOrSetMany(['k'], () => [['k', 1, user]]),
      withCache: (cache) => withCache(cache, { namespace: 'f', tags: () => ['u'] })(async () => 1)(),
    }

    it.each(Object.keys(calls))('inherits tags from a nested cache call: %s', async (name) => {
      const { cache, other } = await open({ inheritTags: true })
      await cache.set('stored', 1, user)
      await cache.get('stored')
      const render = () => lazy(() => turn().then(() => calls[name]!(cache).then(() => 'page')))
      await cache.getOrSet('page', render, { tags: ['own'] })
      expect(await tagsOf(cache, 'page')).toEqual(['own', 'u'])
      await other.deleteByTag('u')
      expect(await cache.has('page')).toBe(false)
    })

    it('inherits the tags of an in-flight load that it joins, but not of unrelated concurrent loads', async () => {
      const { cache } = await open({ inheritTags: true })
      const held = gate()
      const load = ({ setTags }: LoadContext<number>) => held.wait().then(() => setTags(['u']) ?? 1)
      const first = cache.getOrSet('user', load)
      await held.reached
      const page = cache.getOrSet('page', () => cache.getOrSet('user', () => 2))
      await until(() => expect(cache.getStats().misses).toBe(3))
      await cache.getOrSet('beside', () => 1, { tags: ['other'] })
      held.open()
      expect([await first, await page, await tagsOf(cache, 'page')]).toEqual([1, 1, ['u']])
    })

    it('in getOrSetMany passes inherited tags to every key in the batch', async () => {
      const { cache } = await open({ inheritTags: true })
      await cache.getOrSetMany(['a', 'b'], async (keys) => {
        const team = await cache.getOrSet('team', () => 1, { tags: ['team'] })
        return keys.map((key) => [key, team, { tags: [key] }])
      })
      expect(await tagsOf(cache, 'a')).toEqual(['a', 'team'])
      expect(await tagsOf(cache, 'b')).toEqual(['b', 'team'])
    })

    it('inherits tags through any handle of its own namespace, but not from the root namespace', async () => {
      const { cache } = await open({ inheritTags: true })
      const shop = () => cache.namespace('a').namespace('b')
      await shop().getOrSet('page', () => shop().getOrSet('user', () => 1, user))
      await shop().getOrSet('foreign', () => cache.getOrSet('user', () => 1, user))
      expect([await tagsOf(shop(), 'page'), await tagsOf(shop(), 'foreign')]).toEqual([['u'], []])
    })

    it("warns once per pair of namespaces that it can't inherit tags from another namespace", async () => {
      const { cache } = await open({ inheritTags: true })
      const warnings = warningsOf(/cannot inherit/)
      const part = (name: string) => cache.namespace(name).getOrSet('k', () => 1, user)
      for (const key of ['one', 'two']) {
        await cache.namespace('pages').getOrSet(key, async () => (await part('users')) + (await part('posts')))
      }
      expect(warnings).toEqual([
        expect.stringContaining("in the namespace 'pages' uses a tagged entry of the namespace 'users'"),
        expect.stringContaining("in the namespace 'pages' uses a tagged entry of the namespace 'posts'"),
      ])
    })

    it("doesn't inherit the tags of entries that it writes without reading", async () => {
      const { cache } = await open({ inheritTags: true })
      const rows = names('row', 1001).map((key) => [key, 1, { tags: [key] }] as const)
      await cache.getOrSet('list', () => cache.get('other').then(() => cache.setMany(rows).then(() => 1)))
      expect(await tagsOf(cache, 'list')).toEqual([])
    })

    it("doesn't inherit tags from a background refresh, or from a call that finishes after it", async () => {
      const { cache } = await open({ inheritTags: true })
      await cache.set('due', 1, { ttl: '1m', tags: ['old'] })
      const held = gate()
      let late: Promise<unknown> | undefined
      const refreshed = new Promise((resolve) => cache.on('load', (key) => key === 'due' && resolve(key)))
      await cache.getOrSet('page', async () => {
        late = cache.getOrSet('late', () => held.wait().then(() => 1), { tags: ['late'] })
        await cache.getOrSet('due', ({ setTags }) => setTags(['new']) ?? 2, { ttl: '1h', refreshAhead: '10m' })
        await refreshed
        return 1
      })
      held.open()
      await late
      expect(await tagsOf(cache, 'page')).toEqual(['old'])
    })

    it("isn't cached if a child's tag is invalidated before it finishes", async () => {
      const { cache, other } = await open({ inheritTags: true })
      await cache.getOrSet('page', async () => {
        await cache.getOrSet('user', () => 1, user)
        await other.deleteByTag('u')
        return 1
      })
      expect(await cache.has('page')).toBe(false)
    })

    it('that inherits more than 1,000 tags returns its value uncached and emits an error', async () => {
      const { cache } = await open({ inheritTags: true })
      const errors = errorsOf(cache)
      const part = (name: string, count: number) => cache.getOrSet(name, () => 1, { tags: names(name, count) })
      await cache.getOrSet('page', async () => (await part('a', 500)) + (await part('b', 500)))
      expect(await tagsOf(cache, 'page')).toHaveLength(1000)
      const larger = async () => (await part('a', 500)) + (await part('b', 500)) + (await part('c', 1))
      expect([await cache.getOrSet('page', larger, { force: true }), await cache.has('page')]).toEqual([3, false])
      expect(errors).toMatchObject([{ key: 'page', message: expect.stringContaining('1000 tags') }])
    })
  })
}
