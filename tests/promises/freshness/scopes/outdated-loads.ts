/** Tests loads that hang, can't be stored, or are invalidated by another process. */
import type { Cache, LoadContext } from '@mtaio/core'
import { describe, expect, it, vi } from 'vitest'
import { errorsOf, gate, type Open, until } from './fixture.js'

const hangs = (): Promise<string> => new Promise(() => undefined)

export function testOutdatedLoads(open: Open): void {
  describe('a load that hangs in the background is replaced after its timeout', () => {
    it.each([
      ['behind a softTimeout', { softTimeout: '10ms', staleIfError: '1h' }],
      ['under staleWhileRevalidate', { staleWhileRevalidate: '1h' }],
      ['under refreshAhead', { refreshAhead: '10m' }],
    ])('%s', async (_how, stale) => {
      const { cache, finish, pass } = await open()
      const options = { ...stale, timeout: '300ms', ttl: '1h' }
      await cache.getOrSet('k', () => 'old', options)
      await ('refreshAhead' in stale ? cache.touch('k', '1m') : cache.expire('k'))
      expect(await finish(cache.getOrSet('k', hangs, options))).toBe('old')
      await pass(350)
      await finish(cache.getOrSet('k', async () => 'new', options))
      await until(async () => expect(await cache.get('k')).toBe('new'))
    })
  })

  describe('a forced load', () => {
    it('overwrites the value of an earlier load that finishes first', async () => {
      const { cache, other } = await open()
      const [early, forced] = [gate(), gate()]
      const first = cache.getOrSet('k', () => early.wait().then(() => 'old'))
      await early.reached
      const second = other.getOrSet('k', () => forced.wait().then(() => 'new'), { force: true })
      await forced.reached
      early.open()
      await first
      forced.open()
      await second
      expect((await other.getEntry('k'))?.value).toBe('new')
    })

    it('is cached even if a transaction touches the old value meanwhile', async () => {
      const { cache, other } = await open()
      const forced = gate()
      await cache.set('k', 'old')
      const loading = cache.getOrSet('k', () => forced.wait().then(() => 'new'), { force: true })
      await forced.reached
      await other.transaction((txn) => txn.touch('k', '1h'))
      forced.open()
      await loading
      expect((await other.getEntry('k'))?.value).toBe('new')
    })

    const invalidations: Record<string, (cache: Cache) => Promise<unknown>> = {
      'a tag of its call': (cache) => cache.deleteByTag('early'),
      'a tag that it names late': (cache) => cache.deleteByTag('late'),
      'a tag of the old entry expires': (cache) => cache.expireByTag('old'),
      'its key expires': (cache) => cache.expire('k'),
    }
    it.each(Object.keys(invalidations))(
      "leaves no old value, even for staleIfError, if it's invalidated in flight: %s",
      async (name) => {
        const { cache, other } = await open()
        for (const client of [cache, other]) {
          await cache.set('k', 'old', { tags: ['old'] })
          const load = ({ setTags }: LoadContext<string>) =>
            invalidations[name]!(client).then(() => setTags(['late']) ?? 'new')
          expect(await cache.getOrSet('k', load, { force: true, tags: ['early'] })).toBe('new')
          await expect(
            cache.getOrSet('k', () => Promise.reject(new Error('down')), { staleIfError: '1h' }),
          ).rejects.toThrow('down')
        }
      },
    )

    it("doesn't overwrite or delete a value that was set while it was in flight", async () => {
      const { cache, other } = await open()
      await cache.set('k', 'old')
      await cache.getOrSet('k', () => other.set('k', 'set').then(() => 'loaded'), { force: true })
      expect((await cache.getEntry('k'))?.value).toBe('set')
    })
  })

  describe('a getOrSet after deleteByTag, when an earlier load sets its tags with setTags', () => {
    const outcomes: [string, (context: LoadContext<unknown>) => unknown][] = [
      ['value', () => 'old'],
      ['absence', () => undefined],
      ['error', () => Promise.reject(new Error('old'))],
      ['value that is not stored', ({ noStore }) => noStore() ?? 'old'],
    ]
    const race = async (tag: string, outcome: (typeof outcomes)[number][1]) => {
      const { cache, other } = await open()
      const held = gate()
      const slow = async (context: LoadContext<unknown>) => {
        await held.wait()
        context.setTags(['user'])
        return outcome(context)
      }
      const options = { allowUndefined: true, errorTtl: '1h' }
      const first = cache.getOrSet('k', slow, options).catch(String)
      await held.reached
      await other.deleteByTag(tag)
      const second = cache.getOrSet('k', () => 'new', options).catch(String)
      await until(() => expect(cache.getStats().misses).toBe(2))
      held.open()
      return { first: await first, second: await second, isShared: other !== cache }
    }

    it.each(outcomes)("doesn't reuse that load's %s if the tag matches", async (_what, outcome) => {
      expect((await race('user', outcome)).second).toBe('new')
    })

    it.each(outcomes)(
      "reuses that load's %s if another process invalidated an unrelated tag",
      async (_what, outcome) => {
        const { first, second, isShared } = await race('unrelated', outcome)
        // Within one process, a load that stores nothing is treated as matching every tag.
        expect(isShared ? [first] : [first, 'new']).toContain(second)
      },
    )

    it("doesn't get the error cached by errorTtl if the tag matches", async () => {
      const { cache, other } = await open()
      errorsOf(cache)
      const fails = vi.fn(({ setTags }: LoadContext<string>): string => {
        setTags(['user'])
        throw new Error('no such user')
      })
      for (const _ of [1, 2, 3]) await expect(cache.getOrSet('k', fails, { errorTtl: '1h' })).rejects.toThrow('no such')
      expect(fails).toHaveBeenCalledTimes(1)
      await other.deleteByTag('user')
      expect(await cache.getOrSet('k', () => 'created', { errorTtl: '1h' })).toBe('created')
    })
  })
}
