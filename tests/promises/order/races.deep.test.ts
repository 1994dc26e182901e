/** Tests races between two clients whose outcome must not depend on the order of arrival. */
import { ManualClock } from '@mtaio/core/testing'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { type RedisServer, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { command, startOneShardCluster } from '#kit/servers/redis-topologies.js'

/** A loader that returns when the test says so. */
function heldLoad(value: string) {
  let finish!: () => void
  let onBegun!: () => void
  const begun = new Promise<void>((resolve) => {
    onBegun = resolve
  })
  const load = () =>
    new Promise<string>((resolve) => {
      finish = () => resolve(value)
      onBegun()
    })
  return { load, begun, finish: () => finish() }
}

const numbered = (count: number) => Array.from({ length: count }, (_, i) => `k${i}`)
const failing = () => Promise.reject(new Error('the source is down'))

describe.runIf(requireRedis())('races between two clients', () => {
  let servers: RedisServer[]
  let caches = 0
  beforeAll(async () => {
    servers = await Promise.all([startRedisServer(), startRedisServer()])
  })
  afterAll(() => Promise.all(servers.map((server) => server.stop())))

  describe.each<[string, () => Promise<readonly RedisServer[]>]>([
    ['one server', async () => servers.slice(0, 1)],
    ['two servers', async () => servers],
    ['a Redis Cluster', async () => (await startOneShardCluster()).masters],
  ])('on %s', (_, start) => {
    async function openPair(options = {}) {
      const used = await start()
      const all = { namespace: `c${caches++}`, operationTimeout: 20, ...options }
      const [a, b] = [openCache(used, all), openCache(used, all)]
      await Promise.all([a.start(), b.start()])
      return { a, b, used, namespace: all.namespace }
    }

    it('a forced load is cached despite an earlier in-flight load or a sliding renewal', async () => {
      const { a, b } = await openPair()
      const [old, forced] = [heldLoad('old row'), heldLoad('new row')]
      const loading = a.getOrSet('k', old.load)
      await old.begun
      const refreshing = b.getOrSet('k', forced.load, { force: true })
      await forced.begun
      old.finish()
      await loading
      forced.finish()
      await refreshing
      expect([await a.get('k'), await b.get('k')]).toEqual(['new row', 'new row'])

      await a.set('sliding', 'old', { ttl: 3600, sliding: 10 })
      const held = heldLoad('new')
      const second = b.getOrSet('sliding', held.load, { force: true })
      await held.begun
      // A read renews the entry once a tenth of its window has passed.
      await vi.waitFor(async () => expect(await a.ttl('sliding')).toBeLessThan(8.9), { timeout: 5000 })
      expect(await a.get('sliding')).toBe('old')
      expect(await a.ttl('sliding')).toBeGreaterThan(8.9)
      held.finish()
      await second
      expect(await a.get('sliding')).toBe('new')
    })

    it("expire wins over a concurrent touch, and doesn't undo a concurrent deleteByTag", async () => {
      const { a, b } = await openPair()
      for (const key of numbered(15)) {
        await a.set(key, 'old', 600)
        await Promise.all([a.expire(key), b.touch(key, 600)])
        expect([await a.get(key), await b.with({ consistency: 'all' }).get(key)]).toEqual([undefined, undefined])

        const options = { tags: [key], ttl: 600, staleIfError: 600 }
        await a.getOrSet(key, () => 'old', options)
        await a.expire(key)
        await Promise.all([a.expire(key), b.deleteByTag(key)])
        await expect(b.getOrSet(key, failing, options)).rejects.toThrow('the source is down')
      }
    })

    it('staleIfError still serves a value after repeated expireByTag calls', async () => {
      const { a, b } = await openPair()
      const options = { tags: ['t'], ttl: 600, staleIfError: 600 }
      await a.getOrSet('k', () => 'stale', options)
      for (let i = 0; i < 20; i++) {
        await b.expireByTag('t')
        expect(await a.getOrSet('k', failing, options)).toBe('stale')
      }
    })

    it('a slow load is cached unless the key was set meanwhile, even if that value has since expired', async () => {
      const clock = new ManualClock()
      const { a, b, used, namespace } = await openPair({ clock })
      const loads = { quiet: heldLoad('loaded'), written: heldLoad('loaded') }
      const loading = Object.entries(loads).map(([key, { load }]) => a.getOrSet(key, load, { timeout: 600 }))
      await Promise.all([loads.quiet.begun, loads.written.begun])
      await b.set('written', 'newer', 5)
      for (let seconds = 5; seconds <= 60; seconds += 5) {
        clock.advance(5000)
        // The servers' clocks barely advance, so simulate the expiration.
        if (seconds === 30) for (const server of used) await command(server, 'DEL', `${namespace}:written`)
        for (let i = 0; i < 3; i++) await a.with({ consistency: 'all' }).has('quiet')
      }
      for (const { finish } of Object.values(loads)) finish()
      await Promise.all(loading)
      expect([await b.get('quiet'), await b.get('written')]).toEqual(['loaded', undefined])
    })
  })

  it('a transaction on unrelated keys works on one server, but fails with CROSS_PLACEMENT when sharded', async () => {
    const transfer = (used: readonly RedisServer[]) =>
      openCache(used, { namespace: `c${caches++}`, operationTimeout: 20 }).transaction(async (txn) => {
        await txn.set('a', await txn.get('b', 1))
        await txn.set('b', 2)
      })
    await transfer(servers.slice(0, 1))
    const reader = openCache(servers.slice(0, 1), { namespace: `c${caches - 1}`, operationTimeout: 20 })
    expect([await reader.get('a'), await reader.get('b')]).toEqual([1, 2])
    for (const used of [servers, (await startOneShardCluster()).masters]) {
      await expect(transfer(used)).rejects.toMatchObject({ code: 'CROSS_PLACEMENT' })
    }
  })
})
