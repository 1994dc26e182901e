/** What an invalidation must remove although it fails at first, and what it must leave alone. */

import { describe, expect, it, vi } from 'vitest'
import { presenceKeyOf } from '../../../../packages/distributed/src/redis/legacy/format-1-timestamps.js'
import { MAX_MISSED_WRITES } from '../../../../packages/distributed/src/redis/server/missed-writes.js'
import type { RedisStore } from '../../../../packages/distributed/src/redis/store/redis-store.js'
import { storeOf } from '../../../kit/clients/cache-files.js'
import { openCache } from '../../../kit/clients/open-cache.js'
import { keysOn } from '../../../kit/clients/server-keys.js'
import { FaultProxy } from '../../../kit/faults/fault-proxy.js'
import { closeAfterTest, requireRedis, startRedisServer } from '../../../kit/servers/redis-server.js'
import { command, startOneShardCluster } from '../../../kit/servers/redis-topologies.js'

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

describe.runIf(requireRedis())('a queued change', () => {
  it('removes what a client has written just after it has cleared another namespace', async () => {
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

  it('removes a value that was loaded just after a clear, also behind a later entry with its tag', async () => {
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

  it('deletes by prefix on a replica that was away, and that alone has the key', async () => {
    const [near, far] = [await startBehindProxy(), await startBehindProxy()]
    const a = await openImpatient([near.proxy, far.proxy], { operationTimeout: 2 })
    await a.setMany([
      ['user:1', 1],
      ['kept', 1],
    ])
    await command(near.server, 'DEL', 'mtaio:user:1', 'mtaio:kept')
    far.cut()
    await a.deleteByPrefix('user:')
    far.restore()
    const all = a.with({ consistency: 'all' })
    expect([await eventually(() => all.get('user:1')), await eventually(() => all.get('kept'))]).toEqual([undefined, 1])
  })

  /** Pushes the deletions of keys out of the queue. Real calls would take many seconds to fill it. */
  function overflow(cache: ReturnType<typeof openCache>) {
    const [{ missedWrites }] = (storeOf(cache) as RedisStore).replicas.all
    for (let i = 0; i < MAX_MISSED_WRITES; i++)
      missedWrites.add({ id: `mtaio:{lost}${i}`, send: async () => undefined })
  }

  it('that the queue has no room for costs its slot of a Redis Cluster, and no other', async () => {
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

  it('that the queue has no room for is made up for while old clients are about', async () => {
    const { server, proxy, cut, restore } = await startBehindProxy()
    await command(server, 'SET', presenceKeyOf('mtaio'), 'old client')
    const [a, b] = [await openImpatient([proxy]), openCache([server], PATIENT)]
    await b.set('{lost}key', 'old')
    expect(await command(server, 'GETRANGE', 'mtaio:{lost}key', 0, 0)).toEqual(Uint8Array.of(1))
    cut()
    await expect(a.delete('{lost}key')).rejects.toThrow()
    overflow(a)
    restore()
    expect(await eventually(() => a.get('{lost}key'))).toBeUndefined()
  })
})

describe.runIf(requireRedis())('a cache whose name begins with that of another', () => {
  it.each(['shop:prod', 'shop:p'])('%s keeps its entries through all invalidations of the other', async (namespace) => {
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
  })
})

describe.runIf(requireRedis())('the markers of entries without a TTL', () => {
  it('get a TTL when the last such entry of their namespace has gone, however it went', async () => {
    const { server } = await startBehindProxy()
    const cache = openCache([server], PATIENT)
    const ends = {
      deleted: (space) => space.delete('k'),
      taken: (space) => space.take('k'),
      touched: (space) => space.touch('k', 60),
      prefixed: (space) => space.deleteByPrefix('k'),
      cleared: (space) => space.clear(),
    } satisfies Record<string, (space: ReturnType<typeof cache.namespace>) => Promise<unknown>>
    const kept = cache.namespace('kept')
    await kept.setMany(
      [
        ['k', 1],
        ['stays', 1],
      ],
      Number.POSITIVE_INFINITY,
    )
    await kept.delete('k')
    for (const [name, end] of Object.entries(ends)) {
      const space = cache.namespace(name).namespace('inner')
      await space.set('k', 1, Number.POSITIVE_INFINITY)
      await end(space)
    }
    const immortalKeys = async () => {
      const keys = await keysOn(server, 'mtaio#//spa*')
      const ttls = await Promise.all(keys.map((key) => command(server, 'PTTL', key)))
      return keys.filter((_, i) => ttls[i] === -1).sort()
    }
    const needed = ['mtaio#//space', 'mtaio#//space/kept', 'mtaio#//spare', 'mtaio#//spare/kept']
    await eventually(async () => expect(await immortalKeys()).toEqual(needed))
    expect(await kept.get('stays')).toBe(1)
    await kept.delete('stays')
    await eventually(async () => expect(await immortalKeys()).toEqual([]))
  }, 120_000)
})

describe.runIf(requireRedis())('the markers of entries with a long TTL', () => {
  it.each<[string, () => Promise<readonly { readonly port: number }[]>]>([
    ['on a server', async () => [(await startBehindProxy()).server]],
    ['in a Redis Cluster', async () => (await startOneShardCluster()).masters],
  ])(
    'go soon after a clear %s, unless a later entry needs them',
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
