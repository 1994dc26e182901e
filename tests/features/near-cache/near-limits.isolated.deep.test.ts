import { Fences } from '@mtaio/core/engine'
import { afterEach, expect, it, vi } from 'vitest'
import { openFile, tempPath } from '#kit/clients/cache-files.js'
import { openCache } from '#kit/clients/open-cache.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import type { SharedCache } from '../../../packages/distributed/src/shared-cache/types.js'

afterEach(() => void vi.restoreAllMocks())

/** Returns whether the near cache still hits after the wall clock advances but the monotonic clock doesn't. */
async function isNearHitAfterSuspend(cache: SharedCache, ms: number): Promise<boolean> {
  const hits = () => cache.getStats().near!.hits
  await cache.start()
  await cache.set('k', 'value', '30s')
  const hitsAtFirst = hits()
  await vi.waitUntil(() => cache.get('k').then(() => hits() > hitsAtFirst), 20_000)
  await cache.start()
  const [before, date] = [hits(), Date.now()]
  const suspend = vi.spyOn(Date, 'now').mockReturnValue(date + ms)
  const read = cache.get('k')
  suspend.mockRestore()
  await read
  return hits() > before
}

it("a SQLite near cache doesn't serve an entry that expired while the machine was suspended", async () => {
  const cache = openFile(tempPath(), { nearCache: true })
  expect([await isNearHitAfterSuspend(cache, 100), await isNearHitAfterSuspend(cache, 31_000)]).toEqual([true, false])
})

it.runIf(requireRedis())(
  "a Redis near cache doesn't serve an entry that expired while the machine was suspended",
  async () => {
    const cache = openCache([await startRedisServer()], { nearCache: true, operationTimeout: 20 })
    expect(await isNearHitAfterSuspend(cache, 31_000)).toBe(false)
  },
)

it('20,000 concurrent near cache misses for one key share one load without quadratic work', async () => {
  const cache = openFile(tempPath(), { nearCache: true, operationTimeout: 120 })
  await cache.start()
  const listed = vi.spyOn(Fences.prototype, 'of')
  const load = vi.fn(async () => 1)
  await Promise.all(Array.from({ length: 20_000 }, () => cache.getOrSet('k', load)))
  const fencesListed = listed.mock.results.reduce((sum, { value }) => sum + value.length, 0)
  expect([load.mock.calls.length, fencesListed < 100_000]).toEqual([1, true])
})
