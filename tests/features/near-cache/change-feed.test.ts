/** Tests the near cache against a custom store whose change feed the test controls. */
import { withLock } from '@mtaio/core'
import { systemClock } from '@mtaio/core/engine'
import { ManualClock } from '@mtaio/core/testing'
import { expect, it, onTestFinished, vi } from 'vitest'
import { isNearHit, keep } from '#kit/clients/near-hits.js'
import { StoreCache, type StoreCacheOptions } from '../../../packages/distributed/src/shared-cache/store-cache.js'
import { EMPTY_STORE } from '../../../packages/distributed/src/shared-cache/stores/empty-store.js'
import type { CacheStore, ChangeListener, StoredEntry } from '../../../packages/distributed/src/store/cache-store.js'

const HOUR = 3_600_000

/** Each check of the feed is valid for two hours, so that no test depends on the speed of the machine. */
function open(options: Partial<StoreCacheOptions> = {}) {
  const entries = new Map<string, StoredEntry | undefined>()
  let listener!: ChangeListener
  const verify = vi.fn(async () => void listener.onVerified((options.clock ?? systemClock).now() + 2 * HOUR, false))
  const store: CacheStore = {
    ...EMPTY_STORE,
    namespace: () => ({
      ...EMPTY_STORE.namespace([]),
      read: async (key) => ({ entry: entries.get(key), staleSince: undefined, error: undefined }),
      write: async (key, entry) => void entries.set(key, entry),
      async commit(_, writes) {
        for (const [key, entry] of writes) entries.set(key, entry)
        return undefined
      },
    }),
    watch(given) {
      listener = given
      return { verify, close: () => undefined }
    },
  }
  const cache = new StoreCache({ store, nearCache: { ttl: '1d' }, defaultTtl: '1d', operationTimeout: 60, ...options })
  onTestFinished(() => cache.close())
  return { cache, store, listener, verify }
}

it.each([
  ['still serves an entry after a short suspend', '1d', 1.5, true],
  ["doesn't serve an entry that expired during a suspend", '1h', 1.5, false],
  ["doesn't serve an entry after a suspend that outlasted the feed's last check", '1d', 3, false],
])('%s, which advances only the wall clock', async (_, ttl, hours, isServed) => {
  const { cache } = open()
  await cache.set('key', 1, ttl)
  await keep(cache, 'key')
  const later = Date.now() + hours * HOUR
  const date = vi.spyOn(Date, 'now').mockReturnValue(later)
  onTestFinished(() => date.mockRestore())
  expect(await isNearHit(cache, 'key')).toBe(isServed)
})

it('drops only the matching entries when the store reports a deleted prefix', async () => {
  const { cache, listener } = open()
  await cache.setMany({ 'user:7': 1, page: 1 })
  await keep(cache, 'user:7', 'page')
  listener.onPrefix('', 'user:')
  expect([await isNearHit(cache, 'user:7'), await isNearHit(cache, 'page')]).toEqual([false, true])
})

it('drops a cleared namespace and those within it, without visiting the others', async () => {
  const { cache, listener } = open()
  const [outer, lookalike] = [cache.namespace('a'), cache.namespace('ab')]
  const spaces = [outer, outer.namespace('b').namespace('c'), lookalike, cache]
  for (const space of spaces) {
    await space.set('key', 1)
    await keep(space, 'key')
  }
  for (let tenant = 0; tenant < 200; tenant++) cache.namespace(`tenant${tenant}`)
  const startsWith = vi.spyOn(String.prototype, 'startsWith')
  listener.onClear('a')
  const comparisons = startsWith.mock.calls.length
  startsWith.mockRestore()
  expect(comparisons).toBeLessThan(20)
  const hits: boolean[] = []
  for (const space of spaces) hits.push(await isNearHit(space, 'key'))
  expect(hits).toEqual([false, false, true, true])
})

it("emits an 'error' event if the store's watch method immediately reports that it can't watch", async () => {
  const refusal = new Error('notifications are turned off')
  const watch = (listener: ChangeListener) => {
    listener.onRefused(refusal)
    return { verify: async () => refusal, close: () => undefined }
  }
  const { cache } = open({ store: { ...EMPTY_STORE, watch } })
  expect(await new Promise((resolve) => cache.on('error', resolve))).toBe(refusal)
})

it('checks the feed twice a second however many reads miss, until a minute after the last one', async () => {
  const clock = new ManualClock()
  const { cache, verify } = open({ clock })
  await cache.getMany(['a', 'b', 'c'])
  clock.advance(1000)
  expect(verify).toHaveBeenCalledTimes(3)
  await cache.get('d')
  verify.mockClear()
  clock.advance(600_000)
  expect([verify.mock.calls.length, clock.pendingTimers]).toEqual([121, 0])
})

it('withLock checks the feed only if the near cache is in use, and then keeps using it', async () => {
  const { cache, verify } = open({ clock: new ManualClock() })
  await withLock(cache, 'lock', () => expect(verify).not.toHaveBeenCalled())
  await cache.set('key', 1)
  await keep(cache, 'key')
  verify.mockClear()
  await withLock(cache, 'lock', async () => {
    expect([verify.mock.calls.length, await isNearHit(cache, 'key')]).toEqual([1, true])
  })
})

it("doesn't subscribe to changes if the cache is closed while start() is connecting", async () => {
  const { cache, store, verify } = open()
  let connect!: () => void
  vi.spyOn(store, 'start').mockReturnValue(new Promise((resolve) => (connect = resolve)))
  const starting = cache.start()
  await cache.close()
  connect()
  await starting
  expect(verify).not.toHaveBeenCalled()
})
