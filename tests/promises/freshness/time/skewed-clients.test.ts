/** A client whose wall clock differs from the servers' sees and stores the same data as any other. */
import { expect, it } from 'vitest'
import { inVirtualTime } from '#kit/simulated/virtual-time.js'

const NODES = ['n1:1', 'n2:1', 'n3:1']

it('clear() removes an entry that another client set right after deleteByTag, despite clock skew', async () => {
  for (let behind = 0; behind < 15; behind++) {
    await inVirtualTime({ servers: 3 }, async (testbed) => {
      const [one, other] = [testbed.client('one'), testbed.client('other')]
      await Promise.all([one.cache.get('a'), other.cache.get('a')])
      const { time } = other.set
      const now = time.now.bind(time)
      time.now = () => now() - behind
      await one.cache.deleteByTag('t')
      await one.cache.set('a', 'old')
      await other.cache.clear()
      expect(await other.cache.get('a'), `${behind} ms behind`).toBeUndefined()
    })
  }
})

it.each([
  { outage: 300, stored: 'short' },
  { outage: 1930, stored: undefined },
])(
  "an entry doesn't outlive its TTL if its writer has a fast clock and connects after $outage ms",
  ({ outage, stored }) =>
    inVirtualTime({ servers: 3 }, async (testbed) => {
      const { cache } = testbed.client('c', {}, { skew: 3_600_000 })
      for (const id of NODES) testbed.network.cut('c', id, 'both')
      testbed.time.schedule(() => testbed.network.heal(), outage)
      await cache.set('a', 'short', 3).catch(() => undefined)
      const other = testbed.client('other').cache
      expect(await other.get('a')).toBe(stored)
      await testbed.sleep(4000)
      expect(await other.get('a')).toBeUndefined()
    }),
)

it("a client with a fast clock reads its own write before it has learned the servers' time", () =>
  inVirtualTime({ servers: 3 }, async (testbed) => {
    const { cache } = testbed.client('c', {}, { skew: 3_600_000 })
    expect((await Promise.all([cache.set('k', 'v', 60), cache.get('k')]))[1]).toBe('v')
  }))
