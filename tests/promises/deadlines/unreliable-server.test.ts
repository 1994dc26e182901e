/** A call gets its whole timeout, and no more. */
import { expect, it } from 'vitest'
import { inVirtualTime } from '#kit/simulated/virtual-time.js'

it('a commit with a longer timeout waits out a stall, even after the server is marked as down', () =>
  inVirtualTime({ servers: 1 }, async (testbed) => {
    const [{ process }, { cache }] = [testbed.node('n1:1'), testbed.client('c')]
    await cache.set('k', 'old')
    process.stop()
    await cache.get('other').catch(() => undefined)
    testbed.time.schedule(() => process.resume(), 2000)
    await cache.with({ timeout: 5 }).transaction((txn) => txn.setMany({ k: 'new', other: 'new' }))
    expect(await cache.get('k')).toBe('new')
  }))

it("a new client's deleteByTag settles within its timeout on a lossy network", () =>
  inVirtualTime({ servers: 1 }, async (testbed) => {
    testbed.network.conditions = { loss: 0.3, repetition: 0, tail: 0, longest: 0 }
    for (let client = 0; client < 20; client++) {
      const { cache, process } = testbed.client(`c${client}`)
      const calledAt = testbed.time.now
      await Promise.allSettled([cache.deleteByTag('t')])
      expect(testbed.time.now - calledAt).toBeLessThanOrEqual(2001)
      process.die()
    }
  }))
