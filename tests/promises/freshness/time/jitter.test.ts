import { type Cache, TTLCache } from '@mtaio/core'
import { expect, it, onTestFinished, vi } from 'vitest'
import { inVirtualTime } from '#kit/simulated/virtual-time.js'
import { Process } from '../../../../simulation/src/deployments/process.js'

const loading = { refreshAhead: '59m', jitter: 0.1 } as const
const rows = ['memory', 'Redis', 'a near cache'].flatMap((backend) => [
  [backend, 'getOrSet'],
  [backend, 'getOrSetMany'],
])

it.each(rows)("`jitter` doesn't postpone a refresh that's due early in the TTL (%s, %s)", (backend, method) =>
  inVirtualTime({ servers: 1 }, async (testbed) => {
    const random = vi.spyOn(Math, 'random').mockReturnValue(0.5)
    onTestFinished(() => random.mockRestore())
    const cache: Cache =
      backend === 'memory'
        ? new TTLCache({ clock: new Process(testbed.time).clock, loading })
        : testbed.client('app', { loading, nearCache: backend !== 'Redis' }).cache
    const load = vi.fn(() => 'flag')
    const loadsAfter = async (pause: number) => {
      await testbed.sleep(pause)
      if (method === 'getOrSet') await cache.getOrSet('key', load, { ttl: '1h' })
      else await cache.getOrSetMany(['key'], () => new Map([['key', load()]]), { ttl: '1h' })
      await testbed.sleep(100)
      return load.mock.calls.length
    }
    // Jitter takes 5% off the minute until the refresh.
    expect([await loadsAfter(0), await loadsAfter(56_000), await loadsAfter(2000)]).toEqual([1, 1, 2])
    await cache.close()
  }),
)
