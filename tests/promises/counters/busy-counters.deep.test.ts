/** Resetting a counter while other clients keep incrementing it. */
import { describe, expect, it } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { SINGLE_COPY } from '#kit/clients/single-copy.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'

type Cache = ReturnType<typeof openCache>

/** Each reset starts a range of this size, so a sum shows which reset it followed. */
const RANGE = 1e6

async function expectResetsToWin(setter: Cache, counters: readonly Cache[], options = {}): Promise<void> {
  await setter.set('visits', 0, options)
  const sums: number[] = []
  let isOver = false
  const counting = counters.map(async (cache) => {
    while (!isOver) sums.push(await cache.increment('visits'))
  })
  const seen: number[] = []
  try {
    for (let round = 1; round <= 30; round++) {
      await setter.set('visits', round * RANGE, options)
      seen.push(Math.floor(((await setter.get('visits')) as number) / RANGE))
    }
  } finally {
    isOver = true
    await Promise.all(counting)
  }
  expect(seen).toEqual(seen.map((_, i) => i + 1))
  expect(new Set(sums).size).toBe(sums.length)
  expect(await setter.get('visits')).toBe(30 * RANGE + sums.filter((sum) => sum > 30 * RANGE).length)
}

describe.runIf(requireRedis())('every set of a busy counter takes effect, and no increment is lost,', () => {
  it.each(SINGLE_COPY)('on %s', async (_, start) => {
    const { open } = await start()
    await expectResetsToWin(await open(), [await open(), await open()])
  })

  it.each([{}, { sliding: '1h' }])('from a distant client, with the options %j', async (options) => {
    const server = await startRedisServer()
    const proxy = await FaultProxy.open(server.port)
    proxy.delay = 4
    const [far, near] = [proxy, server].map((each) => openCache([each], { operationTimeout: 20 }))
    await expectResetsToWin(far, [near], options)
  })
})
