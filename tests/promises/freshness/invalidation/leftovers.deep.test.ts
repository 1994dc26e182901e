/** Tests which entries an invalidation removes even if it fails at first, and which ones it must leave alone. */

import { ManualClock } from '@mtaio/core/testing'
import { describe, expect, it, vi } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { infoOf, keysOn } from '#kit/clients/server-keys.js'
import { serverSetOf } from '#kit/clients/server-set.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { closeAfterTest, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { command, startOneShardCluster } from '#kit/servers/redis-topologies.js'
import { MAX_MISSED_WRITES } from '../../../../packages/distributed/src/redis/per-server/health/retry-queue.js'

const PATIENT = { operationTimeout: 20 }
const eventually = <R>(call: () => Promise<R>) => vi.waitFor(call, { timeout: 60_000, interval: 20 })

async function startBehindProxy() {
  const server = await startRedisServer()
  closeAfterTest(() => server.stop())
  const proxy = await FaultProxy.open(server.port)
  closeAfterTest(() => proxy.close())
  const fault = { what: 'cut' } as const
  return { server, proxy, cut: () => proxy.begin(fault), restore: () => proxy.end(fault) }
}

async function openImpatient(servers: readonly { port: number }[], options = {}) {
  const cache = openCache(servers, { operationTimeout: 0.5, ...options })
  cache.on('error', () => undefined)
  await eventually(() => cache.start())
  return cache
}

describe.runIf(requireRedis())('a delete or invalidation in the retry queue', () => {
  it('removes its entries after the outage, even if their writer had just cleared an unrelated namespace', async () => {
    const { server, proxy, cut, restore } = await startBehindProxy()
    const [a, b] = [await openImpatient([proxy]), openCache([server], PATIENT)]
    await b.namespace('other').clear()
    await Promise.all([b.set('key', 1), b.set('tagged', 1, { tags: ['t'] }), b.set('prefix:1', 1)])
    cut()
    const brief = a.with({ timeout: 0.05 })
    await Promise.allSettled([brief.delete('key'), brief.deleteByTag('t'), brief.deleteByPrefix('prefix:')])
    restore()
    await eventually(() => a.set('key', 'later'))
    await eventually(() => a.getMany(['key', 'tagged', 'prefix:1']))
    expect([await b.get('key'), await b.get('tagged'), await b.get('prefix:1')]).toEqual([
      'later',
      undefined,
      undefined,
    ])

    await b.namespace('other').clear()
    await b.set('key', 1)
    cut()
    await expect(brief.delete('key')).rejects.toThrow()
    restore()
    expect(await eventually(() => a.get('key'))).toBeUndefined()
  })

  it('removes values loaded right after a clear, but keeps a later entry with the same tag', async () => {
    const { server, proxy, cut, restore } = await startBehindProxy()
    const [a, b] = [await openImpatient([proxy]), openCache([server], PATIENT)]
    await b.clear()
    await b.getOrSetMany(['key', 'tagged'], (keys) => new Map(keys.map((key) => [key, 1])), { tags: ['t'] })
    cut()
    const brief = a.with({ timeout: 0.05 })
    await Promise.allSettled([brief.delete('key'), brief.deleteByTag('t')])
    await new Promise((resolve) => setTimeout(resolve, 1300))
    await b.set('later', 1, { tags: ['t'] })
    restore()
    expect([...(await eventually(() => a.getMany(['key', 'tagged', 'later']))).values()]).toEqual([
      undefined,
      undefined,
      1,
    ])
  })

  it('applies deleteByPrefix to a reconnected replica that is the only one with the key', async () => {
    const [near, far] = [await startBehindProxy(), await startBehindProxy()]
    const a = await openImpatient([near.proxy, far.proxy], { operationTimeout: 2 })
    await a.setMany([
      ['user:1', 1],
      ['kept', 1],
    ])
    await command(near.server, 'DEL', 'mtaio:user:1', 'mtaio:kept')
    far.cut()
    await expect(a.deleteByPrefix('user:')).rejects.toMatchObject({ code: 'UNCONFIRMED' })
    far.restore()
    const all = a.with({ consistency: 'all' })
    expect([await eventually(() => all.get('user:1')), await eventually(() => all.get('kept'))]).toEqual([undefined, 1])
  })

  /** Pushes the key deletes out of the retry queue. Real calls would take many seconds to fill it. */
  function overflow(cache: ReturnType<typeof openCache>) {
    const [{ retryQueue }] = serverSetOf(cache).all
    for (let i = 0; i < MAX_MISSED_WRITES; i++) retryQueue.add({ id: `mtaio:{lost}${i}`, send: async () => undefined })
  }

  it('still takes effect in a Redis Cluster if the queue overflows, and other slots keep their entries', async () => {
    const { masters } = await startOneShardCluster()
    const a = await openImpatient(masters)
    const b = openCache(masters, PATIENT)
    await b.setMany([
      ['{lost}key', 'old'],
      ['kept', 'old'],
    ])
    await command(masters[0], 'CLUSTER', 'DELSLOTS', Number(await command(masters[0], 'CLUSTER', 'KEYSLOT', 'lost')))
    await expect(a.delete('{lost}key')).rejects.toThrow()
    overflow(a)
    await command(masters[0], 'CLUSTER', 'ADDSLOTS', Number(await command(masters[0], 'CLUSTER', 'KEYSLOT', 'lost')))
    expect(await eventually(() => a.get('{lost}key'))).toBeUndefined()
    expect(await eventually(() => b.get('kept'))).toBe('old')
  })
})

describe.runIf(requireRedis())("a cache whose namespace starts with another cache's namespace", () => {
  it.each(['shop:prod', 'shop:p'])(
    '%s keeps its entries when the other cache calls deleteByPrefix, deleteByTag, or clear',
    async (namespace) => {
      const { server, proxy, cut, restore } = await startBehindProxy()
      const shop = await openImpatient([proxy], { namespace: 'shop', operationTimeout: 2 })
      const longer = openCache([server], { namespace, ...PATIENT })
      await Promise.all([longer.set('k', 1, { tags: ['t'] }), longer.namespace('n').set('k', 2)])
      const queued = async () => {
        cut()
        await expect(shop.with({ timeout: 0.05 }).deleteByPrefix('p')).rejects.toThrow()
        restore()
      }
      const changes = [() => shop.deleteByPrefix('p'), () => shop.deleteByTag('t'), () => shop.clear(), queued]
      for (const change of changes) {
        await eventually(() => shop.set('page', 0, { tags: ['t'] }))
        await change()
        expect(await eventually(() => shop.get('page'))).toBeUndefined()
        await shop.repair()
        expect([await longer.get('k'), await longer.namespace('n').get('k')], `${change}`).toEqual([1, 2])
      }
    },
  )
})

describe.runIf(requireRedis()).each<[string, () => Promise<{ readonly port: number }>]>([
  ['on a server', () => startRedisServer()],
  ['in a Redis Cluster', async () => (await startOneShardCluster()).masters[0]!],
])('entries without a TTL %s', { timeout: 120_000 }, (_, start) => {
  const ttl = Number.POSITIVE_INFINITY
  const ends = {
    deleted: (space) => space.delete('k'),
    taken: (space) => space.take('k'),
    touched: (space) => space.touch('k', 60),
  } satisfies Record<string, (space: ReturnType<ReturnType<typeof openCache>['namespace']>) => Promise<unknown>>

  async function open() {
    const server = await start()
    const clock = new ManualClock()
    // The clock also advances automatically, because a jump can time out a connection, and reconnecting waits for a
    // backoff.
    const running = setInterval(() => clock.advance(10), 10)
    closeAfterTest(() => clearInterval(running))
    const cache = openCache([server], { clock, operationTimeout: '1d' })
    await cache.set('bystander', 1, '1d')
    /** Lets a second pass, and waits for a round trip. */
    const tick = async () => {
      clock.advance(1000)
      await cache.get('bystander')
    }
    const immortalKeys = async (pattern: string) => {
      await tick()
      const keys = await keysOn(server, pattern)
      const ttls = await Promise.all(keys.map((key) => command(server, 'PTTL', key)))
      return keys.filter((_, i) => ttls[i] === -1).map((key) => key.replace(/^.*tag/, 'tag'))
    }
    /** Stores an entry and then deletes, takes, or touches it, in turn. Returns the number of resulting SCANs. */
    const scansAfterEnds = async (tags: string[]) => {
      const before = await infoOf(server, 'cmdstat_scan')
      for (const end of Object.values(ends)) {
        await cache.set('k', 1, { ttl, tags })
        await end(cache)
        for (let second = 0; second < 10; second++) await tick()
      }
      return (await infoOf(server, 'cmdstat_scan')) - before
    }
    return { cache, clock, immortalKeys, scansAfterEnds }
  }

  it("don't trigger a scan when removed if untagged, and clear() lets the namespace markers expire", async () => {
    const { cache, immortalKeys, scansAfterEnds } = await open()
    expect(await scansAfterEnds([])).toBe(0)
    await cache.clear()
    await eventually(async () => expect(await immortalKeys('*//spa*')).toEqual([]))
  })

  it('leave no permanent tag markers after delete, take, touch, deleteByPrefix, or clear', async () => {
    const { cache, immortalKeys } = await open()
    await cache.setMany(['k', 'stays'].map((key) => [key, 1, { ttl, tags: ['t'] }] as const))
    await cache.delete('k')
    for (const name of [...Object.keys(ends), 'prefixed', 'cleared']) {
      await cache.namespace(name).set('k', 1, { ttl, tags: ['t'] })
    }
    for (const [name, end] of Object.entries(ends)) await end(cache.namespace(name))
    await cache.namespace('prefixed').deleteByPrefix('k')
    await cache.namespace('cleared').clear()
    await eventually(async () => expect(await immortalKeys('*//*tag[/:]*')).toEqual(['tag:t']))
    expect(await cache.get('stays')).toBe(1)
  })

  it('have their tag markers cleaned up by a deferred scan if they are removed repeatedly', async () => {
    const { cache, clock, immortalKeys, scansAfterEnds } = await open()
    await cache.set('k', 1, { ttl, tags: ['first'] })
    await cache.delete('k')
    await eventually(async () => expect(await immortalKeys('*:first')).toEqual([]))
    expect(await scansAfterEnds(['later'])).toBe(0)
    expect(await immortalKeys('*:later')).toHaveLength(1)
    clock.advance(12 * 3_600_000)
    await eventually(async () => expect(await immortalKeys('*:later')).toEqual([]))
  })
})

describe.runIf(requireRedis())('the markers of entries with a long TTL', () => {
  it.each<[string, () => Promise<readonly { readonly port: number }[]>]>([
    ['on a server', async () => [(await startBehindProxy()).server]],
    ['in a Redis Cluster', async () => (await startOneShardCluster()).masters],
  ])(
    'expire soon after a clear %s, unless a later entry needs them',
    async (_, start) => {
      const [server] = await start()
      const cache = openCache([server!], PATIENT)
      const [pages, other] = [cache.namespace('pages'), cache.namespace('other')]
      const entries = Array.from({ length: 20 }, (_, i) => [`k${i}`, i, { ttl: '365d', tags: [`t${i}`] }] as const)
      await Promise.all([pages.setMany(entries), pages.namespace('inner').setMany(entries), other.set(...entries[0]!)])
      await pages.clear()
      await pages.set(...entries[1]!)
      const lastingKeys = async (pattern: string) => {
        const keys = await keysOn(server!, pattern)
        const ttls = await Promise.all(keys.map((key) => command(server!, 'PTTL', key)))
        return keys.filter((_, i) => Number(ttls[i]) > 600_000).map((key) => key.replace(/^.*tag/, 'tag'))
      }
      await eventually(async () => {
        expect((await lastingKeys('*tag/*')).sort()).toEqual(['tag/other:t0', 'tag/pages:t1'])
        expect(await lastingKeys('*/inner*')).toEqual([])
      })
      expect([await pages.get('k1'), await other.get('k0')]).toEqual([1, 0])
    },
    120_000,
  )
})
