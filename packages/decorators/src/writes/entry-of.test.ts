/** What a writer's callback can name besides a memoized call: tags, and the calls of mocks. */
import { mock as nodeMock } from 'node:test'
import { TTLCache } from '@mtaio/core'
import { CacheConfigError } from '@mtaio/exceptions'
import { describe, expect, it, vi } from 'vitest'
import { describeConventions } from '../../test-support/compile.js'
import * as decorators from '../index.js'

const { cacheEvict, cachePut, entriesTagged, entryOf, memoize } = decorators

describe('entriesTagged', () => {
  async function open() {
    const cache = new TTLCache()
    const db = { name: 'old' }
    const list = memoize(cache, async () => db.name, { namespace: 'list', tags: ['users'], staleIfError: '1h' })
    await list()
    return { cache, db, list }
  }

  it('removes the entries with any of its tags, in its cache only', async () => {
    const cache = new TTLCache()
    const section = cache.namespace('section')
    for (const each of [cache, section]) for (const tag of 'abcd') await each.set(tag, 1, { tags: [tag] })
    await cacheEvict(() => [entriesTagged(section, 'a', ['b', 'c']), entriesTagged(cache, [])])(async () => 0)()
    expect([[...section.sync.keys()], [...cache.sync.keys()]]).toEqual([['d'], ['a', 'b', 'c', 'd']])
  })

  it('lets the writer read its own change', async () => {
    const { cache, db, list } = await open()
    const rename = cacheEvict(() => entriesTagged(cache, 'users'))(async () => {
      db.name = 'new'
      return list()
    })
    expect([await rename(), await list()]).toEqual(['new', 'new'])
  })

  it('expires the entries if the writer throws', async () => {
    const { cache, db, list } = await open()
    const rename = cacheEvict(() => entriesTagged(cache, 'users'))(async () => {
      db.name = 'new'
      throw new Error('lost reply')
    })
    await expect(rename()).rejects.toThrow('lost reply')
    expect(await list()).toBe('new')
  })

  it.each<[string, (cache: any) => any, RegExp]>([
    ['a missing cache', () => cacheEvict(() => entriesTagged('users' as never)), /entriesTagged needs an mtaio cache/],
    ['a missing tag', (cache) => cacheEvict(() => entriesTagged(cache)), /needs a tag/],
    ['an empty tag', (cache) => cacheEvict(() => entriesTagged(cache, '')), /non-empty string/],
    ['cachePut', (cache) => cachePut(() => entriesTagged(cache, 'a') as never), /add cacheEvict/],
    [
      "a callback that doesn't return it",
      (cache) => cacheEvict(() => [entriesTagged(cache, 'a')].slice(1)),
      /doesn't return its entriesTagged/,
    ],
  ])('refuses %s before the write', async (_, decoratorOf, message) => {
    const write = vi.fn(async () => 0)
    const writing = decoratorOf(new TTLCache())(write)()
    await expect(writing).rejects.toThrow(CacheConfigError)
    await expect(writing).rejects.toThrow(message)
    expect(write).not.toHaveBeenCalled()
  })
})

describeConventions(({ run }) => {
  const open = () =>
    run<any>(
      `class Teams {
        @withCache(cache, { namespace: 'size', keyThis: null }) async size(id) { return ++db.loads }
        async uncached(id) {}
        static async count(id) {}
      }
      class Users {
        constructor(teams, member = 'size') { this.teams = teams; this.member = member }
        @withCache(cache, { namespace: 'find', keyThis: null }) async find(id) { return ++db.loads }
        @cacheEvict((self, id) => [entryOf(self, 'find', id), entryOf(self.teams, self.member, id)]) async remove(id) {}
        @cachePut((self, id) => entryOf(self.teams, self.member, id)) async resize(id) { return 5 }
      }
      return { Teams, Users }`,
      { ...decorators, cache: new TTLCache(), db: { loads: 0 } },
    )

  it.each<[string, (Teams: any) => object]>([
    ['an object with a mock function', () => ({ size: vi.fn() })],
    ['an object with a mock function from node:test', () => ({ size: nodeMock.fn() })],
    ['a partial mock without that method', () => ({ notify: vi.fn() })],
    [
      'a class of mock functions',
      () =>
        new (class {
          size = vi.fn()
        })(),
    ],
    ['a mocked instance', (Teams) => vi.mockObject(new Teams())],
    ['an instance of a mocked class', (Teams) => new (vi.mockObject({ Teams }).Teams)()],
    ['a proxy that creates mock functions', () => new Proxy({}, { get: () => vi.fn() })],
  ])('names nothing for %s, and still removes the other results', async (_, mockOf) => {
    const { Teams, Users } = open()
    const users = new Users(mockOf(Teams))
    await users.find(1)
    await users.remove(1)
    expect([await users.find(1), await users.resize(1)]).toEqual([2, 5])
  })

  it('still removes the results behind a spy', async () => {
    const { Teams, Users } = open()
    const teams = new Teams()
    vi.spyOn(teams, 'size')
    await teams.size(1)
    await new Users(teams).remove(1)
    expect(await teams.size(1)).toBe(2)
  })

  it.each<[string, (Teams: any, teams: any) => [service: object, member: unknown]]>([
    ['a spy on an uncached method', (_, teams) => vi.spyOn(teams, 'uncached') && [teams, 'uncached']],
    ['a spy on its prototype', (Teams, teams) => vi.spyOn(Teams.prototype, 'uncached') && [teams, 'uncached']],
    ['that spy as a function', (_, teams) => [teams, vi.spyOn(teams, 'uncached')]],
    ['a spy on an uncached static method', (Teams) => vi.spyOn(Teams, 'count') && [Teams, 'count']],
    ['a misspelled method beside a spy', (_, teams) => vi.spyOn(teams, 'uncached') && [teams, 'sise']],
    ['a plain stub', () => [{ size: async () => 1, notify: vi.fn() }, 'size']],
    ['a missing service', () => [undefined as never, 'size']],
  ])('refuses %s', async (_, serviceOf) => {
    const { Teams, Users } = open()
    await expect(new Users(...serviceOf(Teams, new Teams())).remove(1)).rejects.toThrow(CacheConfigError)
  })
})

it('names nothing for a mock of a memoized function', async () => {
  const real = memoize(new TTLCache(), async (id: number) => id, { namespace: 'find' })
  for (const find of [vi.fn() as unknown as typeof real, vi.mockObject({ real }).real]) {
    expect(await cacheEvict((_self, id: number) => entryOf(find, id))(async (id: number) => id)(7)).toBe(7)
  }
})
