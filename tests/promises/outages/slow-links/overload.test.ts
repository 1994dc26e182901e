/** A slow link must not make the cache read more, or a brief overload would become permanent. */
import dns from 'node:dns'
import { expect, it, onTestFinished, vi } from 'vitest'
import { type LimitedLink, onLimitedLink } from '#kit/simulated/limited-link.js'
import { runOverload } from '#kit/simulated/overload.js'

/** Starts a call every `interval` ms without waiting for earlier ones, and returns their results. */
function steadily<R>({ testbed }: LimitedLink, count: number, interval: number, call: () => Promise<R>) {
  return Promise.all(Array.from({ length: count }, (_, i) => testbed.sleep(i * interval).then(call)))
}

const slowLoad = ({ testbed }: LimitedLink, ms: number) => vi.fn(() => testbed.sleep(ms).then(() => 'loaded'))

it('hits return within five seconds after a link that is 60% busy briefly loses most of its bandwidth', async () => {
  const outcome = await runOverload({ trigger: 'dip', size: 4000, busy: 0.6, rate: 100, together: 1, seed: 1 })
  expect(outcome.recovery).toBeLessThanOrEqual(5)
  expect(outcome.valuesPerCall).toBeLessThan(1.25)
})

it('calls that start together during congestion also load and resume together', () =>
  onLimitedLink(async (link) => {
    const { time } = link.testbed
    const cache = link.client()
    const keys = Array.from({ length: 20 }, (_, i) => `key ${i}`)
    await cache.setMany(new Map(keys.map((key) => [key, 'x'.repeat(1000)])))
    link.bytesPerSecond = 25_000
    const request = async () => {
      const [loadTicks, resumeTicks] = [new Set(), new Set()]
      const load = () => {
        loadTicks.add(time.happened)
        return slowLoad(link, 2000)()
      }
      await Promise.all(keys.map((key) => cache.getOrSet(key, load).then(() => resumeTicks.add(time.happened))))
      return [loadTicks.size, resumeTicks.size]
    }
    await request()
    await link.testbed.sleep(1000)
    // The reply now arrives just after the loaders have started.
    link.bytesPerSecond = 37_000
    expect(await request()).toEqual([1, 1])
  }))

it.each([1, 3])('a hot 1 MB value at 100 Mbit/s joins the other near cache entries (IP addresses: %i)', (count) =>
  onLimitedLink(async (link) => {
    link.addresses = Array.from({ length: count }, (_, i) => `127.0.0.${i + 1}`)
    const found = link.addresses.map((address) => ({ address, family: 4 }))
    const resolve = (_host: string, _options: object, done: (...result: unknown[]) => void) =>
      setImmediate(done, null, found)
    const lookup = vi.spyOn(dns, 'lookup').mockImplementation(resolve as never)
    onTestFinished(() => lookup.mockRestore())
    await link.client().setMany({ small: 'cached', large: 'x'.repeat(1_000_000) })
    const cache = link.client({ nodes: 'cache.test:1', nearCache: true })
    await steadily(link, 5, 100, () => cache.get('small'))
    link.bytesPerSecond = 12_500_000
    link.roundTrip = 50
    const { connections } = link

    await steadily(link, 300, 20, () => cache.getOrSet('large', slowLoad(link, 300)))
    expect(link.connections, 'the congested connection should have been replaced').toBeGreaterThan(connections)
    expect(await link.testbed.durationOf(cache.getMany(['small', 'large']))).toBe(0)
  }),
)

it("one call with a short timeout doesn't make later calls load on a healthy high-latency link", () =>
  onLimitedLink(async (link) => {
    link.roundTrip = 300
    const cache = link.client()
    await cache.start()
    await cache.set('key', 'cached')
    const load = slowLoad(link, 200)
    const impatient = () => cache.with({ timeout: '20ms' }).getOrSet('other', slowLoad(link, 200))
    await Promise.all([
      steadily(link, 500, 4, () => cache.getOrSet('key', load)),
      expect(link.testbed.sleep(500).then(impatient)).rejects.toMatchObject({ code: 'TIMEOUT' }),
    ])
    expect(load).not.toHaveBeenCalled()
  }))

it('hits return when one of two congested replicas recovers', () =>
  onLimitedLink(
    async (first, second) => {
      const cache = first.client({ nodes: ['127.0.0.1:1', '127.0.0.1:2'] })
      await cache.set('key', 'x'.repeat(4000))
      first.bytesPerSecond = second.bytesPerSecond = 20_000
      const [during, after] = [slowLoad(first, 200), slowLoad(first, 200)]
      void first.testbed.sleep(3000).then(() => (first.bytesPerSecond = Number.POSITIVE_INFINITY))
      let calls = 0
      await steadily(first, 160, 50, () => cache.getOrSet('key', calls++ < 100 ? during : after))
      expect(during).toHaveBeenCalled()
      expect(after).not.toHaveBeenCalled()
    },
    { servers: 2 },
  ))
