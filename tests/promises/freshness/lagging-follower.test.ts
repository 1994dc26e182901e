/** While change data capture lags, a shared cache withholds the entries that may have an invalidation outstanding. */
import { CacheConfigError } from '@mtaio/exceptions'
import { describe, expect, it } from 'vitest'
import { INTERVAL, withFollowers } from '#kit/simulated/followers.js'

it("every kind of read misses a followed table's entries while the follower lags, and finds them afterward", () =>
  withFollowers({ servers: 1 }, async (fleet) => {
    await fleet.start(1, '400ms')
    const { cache, follower } = fleet.processes[0]!
    const tags = follower.table('users')
    await cache.setMany({ read: 'old', taken: 'old', loaded: 'old' }, { tags })
    await cache.set('unrelated', 'kept')
    fleet.stall()
    await fleet.testbed.sleep(600)

    expect([await cache.get('read'), await cache.has('read'), await cache.take('taken')]).toEqual([
      undefined,
      false,
      undefined,
    ])
    expect([await cache.getOrSet('loaded', () => 'new', { tags }), await cache.get('unrelated')]).toEqual([
      'new',
      'kept',
    ])
    fleet.recover()
    await fleet.testbed.sleep(300)
    expect(await cache.get('read')).toBe('old')
  }))

it("writes reject a table's tags in a namespace in which no follower would invalidate them", () =>
  withFollowers({ servers: 1 }, async (fleet) => {
    await fleet.start(1)
    const { cache, follower } = fleet.processes[0]!
    const [pages, tags] = [cache.namespace('pages'), follower.table('users')]
    await expect(pages.set('key', 'value', { tags })).rejects.toThrow(CacheConfigError)
    await expect(pages.transaction((txn) => txn.set('key', 'value', { tags }))).rejects.toThrow(CacheConfigError)
  }))

it("polls that succeed too slowly for maxLag don't expire unchanged entries", () =>
  withFollowers({ servers: 1 }, async (fleet) => {
    await fleet.start(1, '400ms')
    const { cache, follower } = fleet.processes[0]!
    await cache.set('user', 'kept', { tags: follower.table('users') })
    fleet.beforeAnswer = () => fleet.testbed.sleep(500)
    await fleet.testbed.sleep(4000)
    fleet.recover()
    await fleet.testbed.sleep(1000)
    expect(await cache.get('user')).toBe('kept')
  }))

describe.each([
  ['the same tables', ['users']],
  ['more tables', ['users', 'posts']],
])("after a slow poller of %s exits, a follower that can't poll", (_, tables) => {
  const MAX_LAG = 500

  it.each([2, 3, 5])('expires entries within seven times maxLag of the last of its %i slow polls', (polls) =>
    withFollowers({ servers: 1 }, async (fleet) => {
      const { testbed } = fleet
      await fleet.add('cut off', `${MAX_LAG}ms`)
      const slow = await fleet.add('slow', `${MAX_LAG}ms`, tables)
      const { cache: reader } = testbed.client('reader')
      await slow.cache.set('user', 'old', { tags: slow.follower.table('users') })
      await reader.set('unrelated', 'kept')
      const starts: number[] = []
      fleet.beforeAnswer = (name) => {
        if (name !== slow.name || starts.length === polls) throw new Error('connection refused')
        starts.push(testbed.time.now)
        return testbed.sleep(2 * MAX_LAG)
      }
      while (starts.length < polls) await testbed.sleep(INTERVAL)
      await slow.follower.close()
      const readAtLag = (lag: number) =>
        testbed.sleep(starts.at(-1)! + lag - testbed.time.now).then(() => reader.get('user'))

      const early = await readAtLag(5 * MAX_LAG)
      expect(await readAtLag(7 * MAX_LAG + 2 * INTERVAL)).toBeUndefined()
      expect([early, await reader.get('unrelated')]).toEqual(['old', 'kept'])
    }),
  )
})
