/** A replica that still responds, but slowly, must not delay the hits that a healthy one can serve. */
import type { DistributedCache } from '@mtaio/distributed'
import { expect, it, vi } from 'vitest'
import { ALL_BYSTANDERS, countBystanders, storeBystanders } from '#kit/simulated/bystanders.js'
import { type LimitedLink, onLimitedLink } from '#kit/simulated/limited-link.js'

const KEYS = Array.from({ length: 20 }, (_, i) => `key ${i}`)
const SIZE = 4000

interface Replicas {
  readonly cache: DistributedCache
  readonly slow: LimitedLink
  readonly healthy: LimitedLink
  /** Reads the keys in turn, one every `interval` ms, and returns the duration of the slowest read. */
  slowestOf(count: number, interval: number, read?: (key: string) => Promise<unknown>): Promise<number>
  /** Reads each key once, and returns how many of the values the slow replica sent. */
  share(): Promise<number>
}

function withReplicas(test: (replicas: Replicas) => Promise<void>): Promise<void> {
  return onLimitedLink(
    async (slow, healthy) => {
      const { testbed } = slow
      const cache = slow.client({ nodes: ['127.0.0.1:1', '127.0.0.1:2'] })
      await cache.setMany(new Map(KEYS.map((key) => [key, 'x'.repeat(SIZE)])))
      await storeBystanders(cache)
      const expectHit = async (key: string) => expect(await cache.get(key)).toHaveLength(SIZE)
      const slowestOf: Replicas['slowestOf'] = async (count, interval, read = expectHit) => {
        const reads = Array.from({ length: count }, (_, i) =>
          testbed.sleep(i * interval).then(() => testbed.durationOf(read(KEYS[i % KEYS.length]!))),
        )
        return Math.max(...(await Promise.all(reads)))
      }
      const share = async () => {
        const { requestedBytes } = slow
        await slowestOf(KEYS.length, 10)
        return Math.floor((slow.requestedBytes - requestedBytes) / SIZE)
      }
      await test({ cache, slow, healthy, slowestOf, share })
      expect(await countBystanders(cache)).toEqual(ALL_BYSTANDERS)
    },
    { servers: 2 },
  )
}

/** Waits for the replies in flight first, because later ones would overtake them. */
async function recover(link: LimitedLink): Promise<void> {
  await link.testbed.sleep(link.roundTrip)
  link.roundTrip = 1
}

it("reads don't time out on a replica whose link can't carry its share", () =>
  withReplicas(async ({ slow, slowestOf }) => {
    slow.bytesPerSecond = 40_000
    expect(await slowestOf(240, 25)).toBeLessThan(1000)
  }))

it("hits average under 100 ms if one replica's link carries three quarters of its share", () =>
  withReplicas(async ({ cache, slow, slowestOf, share }) => {
    const [calls, interval] = [300, 50]
    const bytesPerCall = ((await share()) * SIZE) / KEYS.length
    slow.bytesPerSecond = (0.75 * bytesPerCall * 1000) / interval
    const load = vi.fn(() => 'loaded')
    let total = 0
    await slowestOf(calls, interval, async (key) => {
      const duration = await slow.testbed.durationOf(cache.getOrSet(key, load))
      total += duration
    })
    expect(total / calls).toBeLessThan(100)
    expect(load).not.toHaveBeenCalled()
  }))

it.each([80, 300])("hits take the healthy replica's time if the other is %i ms away", (roundTrip) =>
  withReplicas(async ({ slow, slowestOf }) => {
    const usual = await slowestOf(20, 50)
    slow.roundTrip = roundTrip
    await slowestOf(20, 50)
    expect(await slowestOf(100, 50)).toBeLessThanOrEqual(usual)
  }),
)

it("infrequent calls don't reload cached values because one replica is too slow", () =>
  withReplicas(async ({ cache, slow, slowestOf }) => {
    slow.roundTrip = 600
    await slowestOf(5, 700)
    const load = vi.fn(() => 'loaded')
    await slowestOf(10, 700, (key) => cache.getOrSet(key, load))
    expect(load).not.toHaveBeenCalled()
  }))

it("a hit doesn't join the batch that a miss sends to the slow replica", () =>
  withReplicas(async ({ cache, slow, slowestOf }) => {
    slow.roundTrip = 300
    await slowestOf(20, 50)
    const afterMiss = async (key: string) => {
      void cache.get('absent')
      await cache.get(key)
      await cache.get(key)
    }
    expect(await slowestOf(20, 50, afterMiss)).toBeLessThan(50)
  }))

it('a replica gets its share of the reads back about a second after it recovers', () =>
  withReplicas(async ({ slow, slowestOf, share }) => {
    const usual = await share()
    slow.roundTrip = 150
    await slowestOf(20, 50)
    expect(await share()).toBe(0)
    await recover(slow)
    await slowestOf(24, 50)
    expect(await share()).toBe(usual)
  }))

it('reads stay where they are after a brief delay, and when both replicas are distant', () =>
  withReplicas(async ({ slow, healthy, slowestOf, share }) => {
    const usual = await share()
    slow.roundTrip = 100
    await slowestOf(10, 5)
    await recover(slow)
    expect(await share()).toBe(usual)
    slow.roundTrip = 120
    healthy.roundTrip = 80
    await slowestOf(40, 50)
    expect(await share()).toBe(usual)
  }))

it.each([2, 60])("one large value doesn't move reads between equal replicas that are %i ms away", (roundTrip) =>
  withReplicas(async ({ cache, slow, healthy, slowestOf, share }) => {
    await cache.set('large', 'x'.repeat(500_000))
    for (const link of [slow, healthy]) Object.assign(link, { roundTrip, bytesPerSecond: 1_250_000 })
    // Reads are hedged until the client has learned the new latency.
    await slowestOf(60, 20)
    const usual = await share()
    await slow.testbed.sleep(1300)
    await cache.get('large')
    expect(await share()).toBe(usual)
  }),
)

it('the slow replica takes over when the fast one hangs', () =>
  withReplicas(async ({ slow, healthy, slowestOf }) => {
    slow.roundTrip = 150
    await slowestOf(20, 50)
    healthy.server.stop()
    expect(await slowestOf(20, 50)).toBeLessThan(250)
    expect(await slowestOf(20, 50)).toBeLessThan(175)
  }))

it('a read quorum of two uses the nearer of two distant replicas', () =>
  onLimitedLink(
    async (local, near, far) => {
      const { testbed } = local
      const nodes = ['127.0.0.1:1', '127.0.0.1:2', '127.0.0.1:3']
      const cache = local.client({ nodes, replicationFactor: 3, readQuorum: 2 })
      await cache.setMany(new Map(KEYS.map((key) => [key, 'value'])))
      near.roundTrip = 60
      far.roundTrip = 300
      for (const key of KEYS) await cache.get(key)
      expect(await testbed.durationOf(cache.getMany(KEYS))).toBeLessThan(100)
    },
    { servers: 3 },
  ))
