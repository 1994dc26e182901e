/** Loads inside loads: stale parts, and `inheritTags`. */
import type { Cache, LoadContext } from '@mtaio/core'
import { cachePut, withCache } from '@mtaio/decorators'
import { describe, expect, it } from 'vitest'
import { errorsOf, gate, lazy, type Open, tagsOf, turn, until, warningsOf } from './fixture.js'

const names = (prefix: string, count: number): string[] => Array.from({ length: count }, (_, n) => `${prefix}${n}`)

export function testParts(open: Open): void {
  describe('a page inherits the tags', () => {
    it.each(['has', 'ttl'] as const)('of an entry that it asks about with %s', async (read) => {
      const { cache, other } = await open({ inheritTags: true })
      await other.set('banned', true, { tags: ['u'] })
      await cache.getOrSet('page', () => cache[read]('banned'))
      expect(await tagsOf(other, 'page')).toEqual(['u'])
    })

    it('of a part that is invalidated while its schema checks it', async () => {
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

    it.each([() => false, async () => false])('of a call that `when` keeps from the cache', async (when) => {
      const { cache } = await open({ inheritTags: true })
      const tags = (user?: { id: number }) => [`user:${user!.id}`]
      const greet = withCache(cache, { namespace: 'greet', when, tags })(async (_user?: { id: number }) => 'hello')
      await cache.getOrSet('page', async () => [await greet({ id: 7 }), await greet()])
      expect(await tagsOf(cache, 'page')).toEqual(['user:7'])
    })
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

    it.each([false, true])('leaves no page without the tags of its parts; it was cached: %s', async (wasCached) => {
      const { cache, rows, post, savePost } = await blog()
      if (wasCached) await post(1)
      rows.author = 'bob'
      await savePost(1)
      rows.names.bob = 'Robert'
      await cache.deleteByTag('bob')
      expect(await post(1)).toBe('by Robert')
    })

    it('replaces a result without parts, and one whose tags it names', async () => {
      const { cache, user, post, savePost } = await blog({ tags: () => ['named'] })
      await post(1)
      await savePost(1)
      expect(await tagsOf(cache, post.keyOf(1))).toEqual(['ada', 'named'])
      await cachePut(cache, { namespace: 'user', key: (id: string) => id })(async (_id: string) => 'Countess')('ada')
      expect(await cache.getEntry(user.keyOf('ada'))).toMatchObject({ value: 'Countess', tags: ['ada'] })
    })
  })

  describe.each([false, true])('a page that is built from a stale part, inheritTags: %s', (inheritTags) => {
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

    it('is new after one refresh', async () => {
      const { cache, page } = await site({ staleWhileRevalidate: '1h' })
      expect(await page()).toBe('<Ada>')
      await until(async () => expect(await cache.has('page')).toBe(true))
      expect([await page(), cache.getStats().loads]).toEqual(['<Grace>', 4])
    })

    it('is returned but not stored while the source is down, and the old page stays', async () => {
      const { cache, database, page } = await site({ staleIfError: '1h' })
      database.isDown = true
      expect([await page(), await cache.has('page')]).toEqual(['<Ada>', false])
      const fails = () => Promise.reject(new Error('down'))
      expect(await cache.getOrSet('page', fails, { staleIfError: '1h' })).toBe('<Ada>')
      database.isDown = false
      expect(await page()).toBe('<Grace>')
    })

    it('keeps every load around it from being stored, also one that has joined it', async () => {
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

    it('is never stored from a near copy that another process has just invalidated', async () => {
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

  describe('tags of a load', () => {
    it('are those of the call, of each setTags, and of its entry in a batch', async () => {
      const { cache } = await open()
      await cache.getOrSet('k', ({ setTags }) => setTags(['b']) ?? setTags(['c', 'a']) ?? 1, { tags: ['a'] })
      await cache.getOrSetMany(['m'], () => [['m', 1, { tags: ['own'] }]], { tags: ['a'] })
      expect(await tagsOf(cache, 'k')).toEqual(['a', 'b', 'c'])
      expect(await tagsOf(cache, 'm')).toEqual(['a', 'own'])
    })

    it('are not inherited without the option', async () => {
      const { cache } = await open()
      await cache.getOrSet('page', () => cache.getOrSet('user', () => 1, { tags: ['u'] }))
      expect(await tagsOf(cache, 'page')).toEqual([])
    })
  })

  describe('with inheritTags a load carries the tags of', () => {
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

    it.each(Object.keys(calls))('%s', async (name) => {
      const { cache, other } = await open({ inheritTags: true })
      await cache.set('stored', 1, user)
      await cache.get('stored')
      const render = () => lazy(() => turn().then(() => calls[name]!(cache).then(() => 'page')))
      await cache.getOrSet('page', render, { tags: ['own'] })
      expect(await tagsOf(cache, 'page')).toEqual(['own', 'u'])
      await other.deleteByTag('u')
      expect(await cache.has('page')).toBe(false)
    })

    it('a load that it has joined, and of no call beside it', async () => {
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

    it('the calls in loadMany, for each of its keys', async () => {
      const { cache } = await open({ inheritTags: true })
      await cache.getOrSetMany(['a', 'b'], async (keys) => {
        const team = await cache.getOrSet('team', () => 1, { tags: ['team'] })
        return keys.map((key) => [key, team, { tags: [key] }])
      })
      expect(await tagsOf(cache, 'a')).toEqual(['a', 'team'])
      expect(await tagsOf(cache, 'b')).toEqual(['b', 'team'])
    })

    it('any handle of its namespace', async () => {
      const { cache } = await open({ inheritTags: true })
      const shop = () => cache.namespace('a').namespace('b')
      await shop().getOrSet('page', () => shop().getOrSet('user', () => 1, user))
      await shop().getOrSet('foreign', () => cache.getOrSet('user', () => 1, user))
      expect([await tagsOf(shop(), 'page'), await tagsOf(shop(), 'foreign')]).toEqual([['u'], []])
    })

    it('no other namespace, and warns once for each pair of namespaces', async () => {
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

    it('no entry that it writes without having read it', async () => {
      const { cache } = await open({ inheritTags: true })
      const rows = names('row', 1001).map((key) => [key, 1, { tags: [key] }] as const)
      await cache.getOrSet('list', () => cache.get('other').then(() => cache.setMany(rows).then(() => 1)))
      expect(await tagsOf(cache, 'list')).toEqual([])
    })

    it('no background refresh, and no call that ends after it', async () => {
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

    it('a part that is invalidated before the load ends, and so is not stored', async () => {
      const { cache, other } = await open({ inheritTags: true })
      await cache.getOrSet('page', async () => {
        await cache.getOrSet('user', () => 1, user)
        await other.deleteByTag('u')
        return 1
      })
      expect(await cache.has('page')).toBe(false)
    })

    it('up to 1,000 tags; with more the value is returned, not stored, and reported', async () => {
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
