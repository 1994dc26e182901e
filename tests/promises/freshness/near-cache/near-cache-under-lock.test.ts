import { withLock } from '@mtaio/core'
import { ManualClock } from '@mtaio/core/testing'
import { type CacheStore, StoreCache } from '@mtaio/distributed'
import { expect, it, onTestFinished } from 'vitest'
import { openFile, storeOf, tempPath } from '#kit/clients/cache-files.js'

/** Opens a near cache that stops receiving invalidations after `holdReports`, as if its subscription were slow. */
function openNearCache(path: string, clock: ManualClock) {
  const inner = storeOf(openFile(path, { clock }))
  let isHeld = false
  const store: CacheStore = {
    clock: inner.clock,
    now: () => inner.now(),
    start: (call) => inner.start(call),
    namespace: (names) => inner.namespace(names),
    close: () => undefined,
    watch(listener) {
      const feed = inner.watch!(listener)
      return {
        verify: (...args) => (isHeld ? new Promise(() => undefined) : feed.verify(...args)),
        close: () => feed.close(),
      }
    },
  }
  const near = new StoreCache({ store, clock, nearCache: true })
  onTestFinished(() => near.close())
  const holdReports = () => {
    isHeld = true
  }
  return { near, holdReports }
}

it("a read inside withLock sees the previous holder's write even if the near cache is stale", async () => {
  const [path, clock] = [tempPath(), new ManualClock()]
  const other = openFile(path, { clock })
  const { near, holdReports } = openNearCache(path, clock)
  await other.set('balance', 'old')
  await near.start()
  await near.get('balance')

  holdReports()
  await withLock(other, 'account', () => other.set('balance', 'new'))

  expect(await near.get('balance')).toBe('old')
  expect(await withLock(near, 'account', () => near.get('balance'))).toBe('new')
})
