/** Visitors who share a miss or a stale value don't see each other's changes. `own-copies.deep.test.ts` draws random cases. */
import { memoize } from '@mtaio/decorators'
import { createCache } from '@mtaio/distributed'
import { expect, it, onTestFinished } from 'vitest'
import { startNodes } from '#kit/servers/started-nodes.js'
import { onOneServer } from '#kit/simulated/one-server.js'

it("waiters keep an array's extra property if `unless` skips storing it", () =>
  onOneServer({}, async ({ cache, sleep }) => {
    const findRows = () => sleep(50).then(() => Object.assign([1], { count: 9 }))
    const find = memoize(cache, findRows, { namespace: 'find', unless: () => true })
    expect((await Promise.all([find(), find()])).map(({ count }) => count)).toEqual([9, 9])
  }))

it("a refresh that returns a compressed `stale` value doesn't store a visitor's change", async () => {
  const cache = createCache<any>((await startNodes(1))[0]!.address, { compression: true, operationTimeout: '30s' })
  onTestFinished(() => cache.close())
  const post = () => ({ text: 'long '.repeat(1000) })
  const refreshes: Promise<unknown>[] = []
  const options = { staleWhileRevalidate: 600, waitUntil: (refresh: Promise<unknown>) => void refreshes.push(refresh) }
  await cache.getOrSet('key', post, options)
  await cache.expire('key')
  const visit: Promise<unknown> = cache
    .getOrSet('key', ({ stale }) => visit.then(() => stale), options)
    .then((served) => Object.assign(served, { viewer: 'a' }))
  await visit
  await Promise.all(refreshes)
  expect(await cache.get('key')).toEqual(post())
})
