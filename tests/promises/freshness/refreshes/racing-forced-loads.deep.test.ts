import { expect, it } from 'vitest'
import { inVirtualTime } from '#kit/simulated/virtual-time.js'

it('keeps the later value when two forced loads of a missing key race on its replicas', () =>
  inVirtualTime({ servers: 3 }, async (testbed) => {
    const [earlier, later] = [testbed.client('earlier').cache, testbed.client('later').cache]
    for (let round = 0; round < 100; round++) {
      const key = `k${round}`
      const endsAt = testbed.time.now + 1000
      const loadUntil = (at: number, value: string) => () =>
        new Promise<string>((resolve) => void testbed.time.schedule(() => resolve(value), at - testbed.time.now))
      const first = earlier.getOrSet(key, loadUntil(endsAt, 'earlier'), { force: true })
      await testbed.sleep(100)
      const second = later.getOrSet(key, loadUntil(endsAt + (round % 5), 'later'), { force: true })
      await Promise.all([first, second])
      expect(await earlier.with({ consistency: 'all' }).get(key)).toBe('later')
    }
  }))
