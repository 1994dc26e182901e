/** With `singleFlight: 'cluster'`, a lease doesn't outlast the outage in which its load ended. */
import type { Cache } from '@mtaio/core'
import { describe, expect, it, onTestFinished } from 'vitest'
import { onOneServer } from '#kit/simulated/one-server.js'
import { beginLoad, inScenario, ONE_SERVER, REDIS_CLUSTER, TWO_REPLICAS } from '#kit/simulated/scenario.js'
import { inVirtualTime, type Testbed } from '#kit/simulated/virtual-time.js'
import { MAX_MISSED_WRITES } from '../../../../packages/distributed/src/store/overflow.js'
import { SharedFile } from '../../../../simulation/src/deployments/file.js'
import type { Scenario } from '../../../../simulation/src/scenarios.js'
import { SeededRandom } from '../../../../simulation/src/seeded-random.js'

const CLUSTER = { loading: { singleFlight: 'cluster', lease: '2m' } } as const

describe.each([ONE_SERVER, TWO_REPLICAS, REDIS_CLUSTER])('on $name', (servers) => {
  const deployment = { ...servers, settings: CLUSTER }

  it.each([
    ['silent', 0],
    ['silent', 2500],
    ['down', 1000],
  ])('an idle holder releases its lease if the load ends when Redis has been %s for %i ms', (outage, endsAt) =>
    inScenario(deployment, async ({ cache, other, testbed, disconnect }) => {
      const load = await beginLoad(cache, 'key')
      if (outage === 'silent') disconnect()
      else for (const node of testbed.nodes) node.goDown()
      const holding = testbed.sleep(endsAt).then(() => load.finish('lost'))
      await testbed.sleep(3000)
      testbed.endFailures()
      // A client that still considers Redis down would load without asking for the lease.
      await testbed.sleep(500)
      expect(await testbed.durationOf(other.getOrSet('key', () => 'loaded'))).toBeLessThan(1500)
      await holding
    }),
  )

  it('an unlimited lease makes other clients wait, but ends if its holder never releases it', () =>
    inScenario(deployment, async ({ cache, other, testbed }) => {
      await beginLoad(cache, 'key', { lease: Number.POSITIVE_INFINITY })
      const waited = await testbed.durationOf(other.getOrSet('key', () => 'loaded', { timeout: '7m' }))
      expect(Math.round(waited / 60_000)).toBe(5)
    }))

  it("a queued release doesn't delay close", () =>
    inScenario(deployment, async ({ cache, client, testbed, disconnect }) => {
      const load = await beginLoad(cache, 'key')
      disconnect()
      await Promise.all([
        load.finish(Promise.reject(new Error('failed'))).catch(() => undefined),
        testbed.sleep(20_000),
      ])
      expect(client.set.all.flatMap(({ retryQueue }) => retryQueue.list())).toHaveLength(1)
      expect(await testbed.durationOf(cache.close())).toBeLessThan(100)
    }))
})

it('a lease that one replica granted without responding is released if the next replica denies it', () =>
  inScenario({ ...TWO_REPLICAS, settings: CLUSTER }, async ({ cache, other, testbed, serverSetOf, recover }) => {
    const first = serverSetOf('key')[0]!
    testbed.network.cut('other', first.id, 'both')
    await Promise.all([other.set('probe', 1), testbed.sleep(3000)])
    const load = await beginLoad(other, 'key')
    testbed.network.cut('client', first.id, 'back')
    const waiting = cache.getOrSet('key', () => 'duplicate')
    await testbed.sleep(3000)
    await load.finish('shared')
    expect(await waiting).toBe('shared')
    await recover()
    await other.delete('key')
    expect(await testbed.durationOf(other.getOrSet('key', () => 'loaded'))).toBeLessThan(1000)
  }))

it('a lease is released even if its own process was asking for it again', () =>
  onOneServer(CLUSTER, async ({ cache, other, slowLoad, sleep, disconnect, recover, testbed }) => {
    const holding = cache.getOrSet('key', slowLoad(3000, 'outdated'))
    await sleep(100)
    await cache.delete('key')
    const waiting = cache.getOrSet('key', slowLoad(100, 'lost'))
    await sleep(100)
    await Promise.all([holding, waiting, disconnect(), sleep(10_000)])
    await recover()
    expect(await testbed.durationOf(other.getOrSet('key', () => 'loaded'))).toBeLessThan(1000)
  }))

it("a late release leaves the next holder's lease alone", () =>
  onOneServer(CLUSTER, async ({ cache, other, slowLoad, sleep, disconnect, recover }) => {
    const holding = cache.getOrSet('key', slowLoad(1000, 'lost'), { lease: '2s' })
    await sleep(100)
    await Promise.all([holding, disconnect()])
    void other.getOrSet('key', slowLoad(10_000, 'loaded'))
    await sleep(1000)
    await recover()
    expect(await cache.getOrSet('key', () => 'duplicate')).toBe('loaded')
  }))

it('a refused lease adds nothing to the retry queue', () =>
  onOneServer(CLUSTER, async ({ cache, client, node, sleep }) => {
    node.refusal = 'MISCONF'
    await cache.getOrSet('key', () => 'loaded')
    await sleep(100)
    expect(client.set.all[0]!.retryQueue.size).toBe(0)
  }))

it('a release leaves the second half of the retry queue to deletions', () =>
  onOneServer(CLUSTER, async ({ cache, client, slowLoad, sleep, disconnect }) => {
    const holding = cache.getOrSet('key', slowLoad(5000, 'lost'))
    await sleep(100)
    await disconnect()
    const { retryQueue } = client.set.all[0]!
    for (let i = 0; i < MAX_MISSED_WRITES / 2; i++) retryQueue.add({ id: `other ${i}`, send: async () => undefined })
    await Promise.all([holding, sleep(10_000)])
    expect(retryQueue.size).toBe(MAX_MISSED_WRITES / 2)
  }))

it('clients share one load if Redis is full only when it starts', () =>
  onOneServer(CLUSTER, async ({ cache, other, node, slowLoad, sleep, recover }) => {
    node.refusal = 'OOM'
    const load = slowLoad(1000, 'loaded')
    await Promise.all([cache.getOrSet('key', load), other.getOrSet('key', load), sleep(500).then(recover)])
    expect(load).toHaveBeenCalledOnce()
  }))

describe('in SQLite', () => {
  /** Runs `interrupt`, which locks the file, and checks that another process can load the key once it's unlocked. */
  function expectRecovery(interrupt: (holder: Cache, file: SharedFile, testbed: Testbed) => Promise<void>) {
    return inVirtualTime({ servers: 0 }, async (testbed) => {
      const file = new SharedFile({} as Scenario, testbed.time, new SeededRandom(1))
      onTestFinished(() => file.end())
      const { cache } = file.start('holder', CLUSTER)
      const { cache: other } = file.start('other', CLUSTER)
      await other.set('unrelated', 'kept')
      await interrupt(cache, file, testbed)
      await testbed.sleep(3000)
      expect(await cache.get('unrelated')).toBe('kept')
      file.heal()
      expect(await testbed.durationOf(other.getOrSet('key', () => 'loaded', { timeout: 5 }))).toBeLessThan(2000)
      expect(await other.get('unrelated')).toBe('kept')
      await Promise.all([cache.close(), other.close()])
    })
  }

  it('an idle holder releases its lease once the file is unlocked', () =>
    expectRecovery(async (cache, file) => {
      const load = await beginLoad(cache, 'key')
      file.takeLock()
      await load.finish('lost')
    }))

  it('an unlimited lease ends if its holder never releases it', () =>
    expectRecovery(async (cache, _file, testbed) => {
      await beginLoad(cache, 'key', { lease: Number.POSITIVE_INFINITY })
      await cache.touch('unrelated', '1h')
      await testbed.sleep(300_000)
    }))

  it("the release of an expired lease doesn't replace the holder's", () =>
    expectRecovery(async (cache, file, testbed) => {
      const expired = await beginLoad(cache, 'key', { lease: '1s' })
      await testbed.sleep(2000)
      await cache.delete('key')
      const holding = await beginLoad(cache, 'key')
      file.takeLock()
      await holding.finish('lost')
      await testbed.sleep(1000)
      await expired.finish('outdated')
    }))
})
