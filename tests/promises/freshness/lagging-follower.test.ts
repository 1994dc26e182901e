/** While change data capture lags, a shared cache withholds the entries that may have an invalidation outstanding. */
import { CacheConfigError } from '@mtaio/exceptions'
import { expect, it } from 'vitest'
import { withFollowers } from '#kit/simulated/followers.js'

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
