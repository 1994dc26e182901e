/** Ordinary faults and wrong clocks, with real servers. */
import { setTimeout as sleep } from 'node:timers/promises'
import { inspect } from 'node:util'
import { ManualClock } from '@mtaio/core/testing'
import { Redis } from 'ioredis'
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { FaultProxy } from '../../../../../tests/kit/faults/fault-proxy.js'
import { cases } from '../../../../../tests/kit/random-cases.js'
import {
  freePort,
  IN_MEMORY,
  type RedisServer,
  requireRedis,
  startRedisServer,
} from '../../../../../tests/kit/servers/redis-server.js'
import { CacheNode } from '../../embedded/index.js'
import { isTombstone, VERSION_AT } from '../format/envelope.js'
import { compareVersions } from '../format/version.js'
import { CacheClient } from './cache-client.js'
import { DistributedCache } from './distributed-cache.js'
import type { DistributedCacheOptions } from './options.js'

let namespaces = 0

describe.runIf(requireRedis())('a cache on real servers', () => {
  let server: RedisServer
  let redis: Redis
  beforeAll(async () => {
    server = await startRedisServer()
    redis = new Redis(server.port)
  })
  afterAll(async () => {
    redis.disconnect()
    await server.stop()
  })
  beforeEach(() => redis.flushall())

  const caches: DistributedCache[] = []
  const open = (port = server.port, options: Partial<DistributedCacheOptions> = {}) => {
    const cache = new DistributedCache({ nodes: [`127.0.0.1:${port}`], namespace: `test${namespaces}`, ...options })
    const errors: unknown[] = []
    cache.on('error', (error) => errors.push(error))
    caches.push(cache)
    return Object.assign(cache, { errors })
  }
  beforeEach(() => {
    namespaces++
    return async () => {
      vi.restoreAllMocks()
      await Promise.all(caches.splice(0).map((cache) => cache.close()))
    }
  })

  it('returns what was loaded also where it cannot be stored, and reports that with the way out', async () => {
    class Row {
      id = 1
    }
    const cache = open()
    const row = new Row()
    expect(await cache.getOrSet('row', () => row)).toBe(row)
    expect(
      await cache.getOrSetMany(
        ['a', 'b'],
        () =>
          new Map<string, unknown>([
            ['a', row],
            ['b', 2],
          ]),
      ),
    ).toEqual(
      new Map<string, unknown>([
        ['a', row],
        ['b', 2],
      ]),
    )
    expect(cache.errors.map(String)).toEqual([
      expect.stringMatching(/cannot store 'row': .*Row.*(toJSON|plain|codec)/),
      expect.stringMatching(/cannot store 'a': .*Row/),
    ])
    expect([await cache.has('row'), await cache.has('a'), await cache.get('b')]).toEqual([false, false, 2])
    await expect(cache.set('row', row)).rejects.toThrow("cannot store 'row'")
  })

  it('shows no password, whatever of it is logged', () => {
    const cache = open(server.port, { password: 'hunter2' })
    for (const each of [cache, cache.transaction(), new CacheClient({ password: 'hunter2' })]) {
      expect(inspect(each, { depth: 20 }) + JSON.stringify(each)).not.toContain('hunter2')
    }
  })

  it('shares namespaces and statistics among views, and one signal among many calls', async () => {
    const warn = vi.spyOn(process, 'emitWarning')
    const cache = open()
    const controller = new AbortController()
    const view = cache.with({ signal: controller.signal, timeout: 2 }).namespace('users')
    await Promise.all(Array.from({ length: 20 }, (_, i) => view.set(`k${i}`, i)))
    expect(warn).not.toHaveBeenCalled()
    expect(cache.namespace('users').getStats().sets).toBe(20)
    const keys = view.keys()
    await keys.next()
    const first = view.keys().next()
    const reason = new Error('left')
    controller.abort(reason)
    const calls = [
      () => view.get('k1'),
      () => view.getOrSet('k1', () => 0),
      () => keys.next(),
      () => first,
      () => view.transaction((txn) => txn.get('k1')),
    ]
    for (const call of calls) await expect(call()).rejects.toBe(reason)
    const call = view.get('k1')
    controller.abort(new Error('left'))
    await expect(call).rejects.toThrow('left')
    await expect(view.get('k1')).rejects.toThrow('left')
    expect(await cache.namespace('users').get('k1')).toBe(1)
  })

  it('takes the signal of another realm, such as that of jsdom', async () => {
    const signal = Object.assign(new EventTarget(), { aborted: false, throwIfAborted: () => undefined })
    expect(
      await open()
        .with({ signal: signal as unknown as AbortSignal })
        .get('k'),
    ).toBe(undefined)
  })

  it('may have a subclass that overrides any call: the others do not go through it', async () => {
    class Overriding extends DistributedCache<number> {
      override get(key: string): Promise<any> {
        return this.getOrThrow(key)
      }
      override async *entries(): AsyncIterableIterator<[string, number]> {
        yield* this
      }
    }
    await using cache = new Overriding({ nodes: [`127.0.0.1:${server.port}`], namespace: `test${namespaces}` })
    await cache.set('k', 1)
    const seen: unknown[] = [await cache.get('k')]
    for await (const entry of cache.entries()) seen.push(entry)
    for await (const key of cache.keys()) seen.push(key)
    expect(seen).toEqual([1, ['k', 1], 'k'])
  })

  it('tells a load that requests its own key, also through others, instead of waiting for ever', async () => {
    const cache = open()
    const cycle = { code: 'CYCLE' }
    await expect(cache.getOrSet('a', () => cache.getOrSet('a', () => 1))).rejects.toMatchObject(cycle)
    const through = () => cache.getOrSet('b', () => cache.getOrSetMany(['c', 'a'], () => ({ c: 1, a: 1 })))
    await expect(cache.getOrSet('a', through)).rejects.toMatchObject(cycle)
    expect(await cache.getOrSet('a', () => cache.getOrSet('b', () => 1))).toBe(1)
  })

  it('runs calls in their order, also if they are not awaited', async () => {
    const cache = open()
    await cache.set('k', 'old', { tags: ['t'] })
    const answers = [cache.set('k', 1), cache.get('k'), cache.getOrSet('k', () => 'loaded'), cache.delete('k')]
    expect(await Promise.all([...answers, cache.has('k')])).toEqual([undefined, 1, 1, true, false])
    await Promise.all([cache.set('k', 1), cache.increment('k'), cache.set('gone', 1), cache.delete('gone')])
    expect(await cache.getMany(['k', 'gone'])).toEqual(
      new Map([
        ['k', 2],
        ['gone', undefined],
      ]),
    )
    for (const remove of [() => cache.delete('k'), () => cache.clear(), () => cache.deleteByTag('t')]) {
      await Promise.all([cache.set('k', 'old', { tags: ['t'] }), remove(), cache.set('k', 'new', { tags: ['t'] })])
      expect(await cache.get('k')).toBe('new')
    }
    const [clear, get] = [() => cache.clear(), () => cache.get('k')]
    const between = [clear(), cache.set('k', 'between'), get(), clear(), get()]
    expect(await Promise.all([...between, get()])).toEqual([
      undefined,
      undefined,
      'between',
      undefined,
      undefined,
      undefined,
    ])
  })

  it('keeps that order where a value is compressed first', async () => {
    const cache = open(server.port, { compression: true })
    const large = 'large'.repeat(10_000)
    const followers: [() => Promise<unknown>, unknown][] = [
      [() => cache.set('k', 'small'), 'small'],
      [() => cache.delete('k'), undefined],
      [() => cache.deleteByTag('t'), undefined],
      [() => cache.clear(), undefined],
      [() => cache.touch('k', 60), large],
    ]
    for (const [follow, expected] of followers) {
      const [, , read] = await Promise.all([cache.set('k', large, { tags: ['t'] }), follow(), cache.get('k')])
      expect([read, await cache.get('k')]).toEqual([expected, expected])
    }
  })

  it('commits a transaction with a tag that another client has invalidated', async () => {
    const [cache, other] = [open(), open()]
    await other.deleteByTag('t')
    await cache.transaction(async (txn) => {
      await txn.get('{k}')
      await txn.set('{k}', 1, { tags: ['t'] })
    })
    expect(await other.get('{k}')).toBe(1)
  })

  it('completes the changes under way when it is closed', async () => {
    const [cache, other] = [open(), open()]
    await other.set('old', 1)
    const txn = cache.transaction()
    await txn.set('{t}', 1)
    const changes = [cache.set('new', 1), cache.delete('old'), cache.increment('count'), txn.commit()]
    await Promise.all([cache.close(), cache.close()])
    await Promise.all(changes)
    expect([...(await other.getMany(['new', 'old', 'count', '{t}'])).values()]).toEqual([1, undefined, 1, 1])
  })

  describe('whose clients have wrong clocks', () => {
    /** A client on a machine whose date is off. */
    const openAt = (ahead: number) => {
      const now = Date.now.bind(Date)
      const spy = vi.spyOn(Date, 'now').mockImplementation(() => now() + ahead)
      const cache = open()
      spy.mockRestore()
      return cache
    }

    it.each([
      ['an hour ahead', 3_600_000],
      ['six minutes behind', -360_000],
    ])('works for all, with one client %s', async (_name, ahead) => {
      const [wrong, right] = [openAt(ahead), open()]
      for (const [writer, other] of [
        [wrong, right],
        [right, wrong],
      ] as const) {
        await writer.set('k', 'value', { ttl: 60, tags: ['t'] })
        expect([await writer.get('k'), await other.get('k')]).toEqual(['value', 'value'])
        expect(await other.ttl('k')).toBeGreaterThan(55)
        await writer.deleteByTag('t')
        expect(await other.get('k')).toBeUndefined()
        await other.set('k', 'after the tag', { tags: ['t'] })
        expect(await writer.get('k')).toBe('after the tag')
        await writer.clear()
        expect(await other.get('k')).toBeUndefined()
        await other.set('k', 'after the clear')
        expect(await writer.get('k')).toBe('after the clear')
      }
    })

    it('gives servers a duration as the TTL', async () => {
      await openAt(3_600_000).set('k', 1, 120)
      const left = await redis.pttl(`test${namespaces}:k`)
      expect(left).toBeGreaterThan(110_000)
      expect(left).toBeLessThanOrEqual(120_000)
    })
  })

  it('keeps values beyond a TTL that is renewed as long as beyond the first one', async () => {
    const cache = open()
    const renewals = [
      () => cache.touch('k', 60),
      () => cache.transaction((txn) => txn.touch('k', 60)),
      () => cache.increment('k'),
    ]
    for (const renew of renewals) {
      await cache.getOrSet('k', () => 1, { ttl: 60, staleIfError: 3600, tags: ['t'] })
      await renew()
      expect(await redis.pttl(`test${namespaces}:k`)).toBeGreaterThan(3_600_000)
    }
  })

  it('stores values that stay available for ever as stale ones', async () => {
    const cache = open()
    await cache.getOrSet('a', () => 1, { staleIfError: Number.POSITIVE_INFINITY })
    expect([cache.errors, await cache.get('a')]).toEqual([[], 1])
  })

  it('renews the TTL of a number that another client adds to all the time', async () => {
    const [counting, cache] = [open(), open(server.port, { operationTimeout: 60 })]
    await counting.increment('n', 1, { ttl: 60 })
    let isOver = false
    const count = async () => {
      while (!isOver) await counting.increment('n')
    }
    const counts = [count(), count(), count()]
    expect(await cache.touch('n', '1h')).toBe(true)
    isOver = true
    await Promise.all(counts)
    expect(await cache.ttl('n')).toBeGreaterThan(60)
  })

  it('counts no error where an embedded node gets large values', async () => {
    const node = new CacheNode({ port: 0 })
    await node.start()
    const cache = open(node.port)
    await cache.set('k', 'v'.repeat(40_000))
    expect(await cache.get('k')).toBe('v'.repeat(40_000))
    expect(cache.getStats().nodes[0]!.errors).toBe(0)
    await cache.close()
    await node.stop()
  })

  it('leaves no connection behind where a client connects twice at once', async () => {
    const node = new CacheNode({ port: 0 })
    await node.start()
    const client = new CacheClient()
    await Promise.all([client.connect(node.address), client.connect(node.address)])
    await client.disconnect()
    await vi.waitFor(() => expect(node.getStats().clients).toBe(0))
    await node.stop()
  })

  it('gets its memory back after a clear, also where entries live for ever', async () => {
    const cache = open(server.port, { defaultTtl: Number.POSITIVE_INFINITY })
    await cache.setMany(Array.from({ length: 1000 }, (_, i) => [`k${i}`, i] as const))
    await cache.namespace('below').set('k', 1)
    await cache.clear()
    await cache.set('later', 1)
    await vi.waitFor(async () => {
      const left = await redis.keys(`test${namespaces}[:/]*`)
      expect(left.filter((key) => !key.includes('//'))).toEqual([`test${namespaces}:later`])
    }, 20_000)
  })

  it('walks over the keys of a server once at a time, however often a cache is cleared', async () => {
    const proxy = await FaultProxy.open(server.port)
    let walks = 0
    proxy.refuse = ([command, cursor]) => void (command === 'SCAN' && cursor === '0' && walks++)
    const cache = open(proxy.port)
    await cache.setMany(Array.from({ length: 1000 }, (_, i) => [`k${i}`, i] as const))
    await Promise.all(Array.from({ length: 20 }, () => cache.clear()))
    await vi.waitFor(async () => expect(await redis.keys(`test${namespaces}:*`)).toEqual([]), 20_000)
    expect(walks).toBeLessThan(5)
  })

  it('pauses after each step of its walk over the keys of a server, also where they are those of others', async () => {
    await redis.eval("for i = 1, 5000 do redis.call('SET', 'other' .. i, '') end", 0)
    const proxy = await FaultProxy.open(server.port)
    let steps = 0
    proxy.refuse = ([command]) => void (command === 'SCAN' && steps++)
    const clock = new ManualClock()
    const cache = open(proxy.port, { clock })
    // The first call looks at a sample of the keys, for older formats.
    await cache.start()
    // Among so many other keys, only an entry that never expires is worth a walk.
    await cache.set('immortal', 1, { ttl: Number.POSITIVE_INFINITY })
    steps = 0
    await cache.clear()
    for (let i = 0; i < 10; i++) await cache.get('k')
    expect(steps).toBe(1)
    clock.advance(1)
    await vi.waitUntil(() => steps > 1, 20_000)
  })

  it('deletes and renews on a server that is full and evicts nothing', async () => {
    const cache = open()
    await cache.set('k', 'old')
    await cache.increment('n', 1, { ttl: '1h' })
    await redis.config('SET', 'maxmemory', '1')
    try {
      await expect(cache.set('other', 1)).rejects.toMatchObject({ code: 'OOM' })
      const [, added] = await Promise.allSettled([cache.delete('absent'), cache.set('other', 1)])
      expect(added.status).toBe('rejected')
      expect(await cache.increment('n')).toBe(2)
      expect(await redis.pttl(`test${namespaces}:n`)).toBeGreaterThan(3_500_000)
      expect(await cache.touch('k', '1h')).toBe(true)
      await cache.set('k', 'new')
      expect(await cache.get('k')).toBe('new')
      expect(await cache.delete('k')).toBe(true)
      expect(await cache.get('k')).toBeUndefined()
      expect(await cache.getOrSet('other', () => 'loaded')).toBe('loaded')
      expect(cache.getStats().degraded).toBe(1)
    } finally {
      await redis.config('SET', 'maxmemory', '0')
    }
  })

  it('moves large values to their keys, and sends them whole where the server forbids that', async () => {
    const cache = open()
    const moved = async () => Number(/cmdstat_rename:calls=(\d+)/.exec(await redis.info('commandstats'))?.[1] ?? 0)
    const before = await moved()
    const large = (text: string) => text.repeat(40_000)
    await cache.setMany([
      ['a', large('a')],
      ['b', 'small'],
      ['c', large('c')],
    ])
    expect(await redis.pttl(`test${namespaces}:c`)).toBeGreaterThan(250_000)
    await cache.set('a', large('a'), { ttl: Number.POSITIVE_INFINITY })
    expect(await redis.pttl(`test${namespaces}:a`)).toBe(-1)
    expect(await moved()).toBe(before + 3)
    await redis.acl('SETUSER', 'default', '-rename')
    onTestFinished(async () => void (await redis.acl('SETUSER', 'default', '+@all')))
    await cache.set('c', large('d'), { ttl: '1h' })
    expect(await redis.pttl(`test${namespaces}:c`)).toBeGreaterThan(3_500_000)
    expect(await cache.getMany(['a', 'b', 'c'])).toEqual(
      new Map([
        ['a', large('a')],
        ['b', 'small'],
        ['c', large('d')],
      ]),
    )
    await cache.set('a', large('e'))
    expect(await cache.get('a')).toBe(large('e'))
    expect(await moved()).toBe(before + 3)
  })

  it('returns no replaced value from a server that had no memory for the new one', async () => {
    const second = await startRedisServer()
    const nodes = [`127.0.0.1:${server.port}`, `127.0.0.1:${second.port}`]
    const [cache, reader] = [open(server.port, { nodes }), open(server.port, { nodes })]
    const keys = Array.from({ length: 10 }, (_, i) => `k${i}`)
    for (const key of keys) await cache.set(key, 'old')
    await redis.config('SET', 'maxmemory', '1')
    onTestFinished(async () => void (await redis.config('SET', 'maxmemory', '0')))
    for (const key of keys) await cache.set(key, 'longer')
    for (const key of keys) expect(await reader.get(key)).toBe('longer')
  })

  it('returns no replaced value from a server that took no writes for a while', async () => {
    const second = await startRedisServer()
    const nodes = [`127.0.0.1:${server.port}`, `127.0.0.1:${second.port}`]
    const [cache, reader] = [open(server.port, { nodes }), open(server.port, { nodes })]
    const keys = Array.from({ length: 10 }, (_, i) => `k${i}`)
    for (const key of keys) await cache.set(key, 'old')
    await redis.acl('SETUSER', 'default', '-eval', '-evalsha')
    onTestFinished(async () => void (await redis.acl('SETUSER', 'default', '+@all')))
    for (const key of keys) await cache.set(key, 'new')
    const refusals = async () => (await redis.info('commandstats')).match(/evalsha:.*rejected_calls=(\d+)/)?.[1]
    const before = await refusals()
    await vi.waitFor(async () => expect(await refusals()).not.toBe(before), 5000)
    await redis.acl('SETUSER', 'default', '+@all')
    await vi.waitFor(() => expect(cache.getStats().nodes.map(({ hints }) => hints)).toEqual([0, 0]), 5000)
    for (const key of keys) expect(await reader.get(key)).toBe('new')
  })

  it('reports that another client uses other nodes', async () => {
    const second = await startRedisServer()
    const [one, two] = [open(), open(server.port, { nodes: [`127.0.0.1:${server.port}`, `127.0.0.1:${second.port}`] })]
    await one.set('k', 1)
    await vi.waitFor(async () => expect(await redis.exists(`test${namespaces}#//nodes`)).toBe(1), 20_000)
    await two.set('k', 2)
    await vi.waitFor(() => expect(two.errors).toMatchObject([{ code: 'OTHER_NODES' }]), 20_000)
    expect(one.errors).toEqual([])
    const alike = open(server.port, { nodes: [`localhost:${server.port}`] })
    await alike.set('k', 3)
    expect(await one.get('k')).toBe(3)
    expect(alike.errors).toEqual([])
  })

  it('leaves all copies where they are while a new node cannot be reached', async () => {
    const other = await startRedisServer()
    const cache = open(0, { nodes: [server, other].map(({ port }) => `127.0.0.1:${port}`) })
    await cache.setMany(Array.from({ length: 100 }, (_, i) => [`k${i}`, i]))
    cache.addNode(`127.0.0.1:${await freePort()}`)
    await expect(cache.repair()).rejects.toThrow('repair() could not finish')
    expect(await redis.keys(`test${namespaces}:k*`)).toHaveLength(100)
  })

  it('fails only for the key with a value of another application, and replaces it by a load', async () => {
    const cache = open()
    await cache.setMany({ a: 1, b: 2 })
    await redis.set(`test${namespaces}:text`, 'foreign')
    await redis.lpush(`test${namespaces}:list`, 'foreign')
    await open(server.port, { encryption: Buffer.alloc(32) }).set('secret', 1)
    const keys: string[] = []
    for await (const key of cache.keys()) keys.push(key)
    expect(keys.sort()).toEqual(['a', 'b'])
    await expect(cache.get('text')).rejects.toMatchObject({ name: 'CacheSerializationError' })
    for (const key of ['text', 'list', 'secret']) {
      expect(await cache.getOrSet(key, () => 'loaded')).toBe('loaded')
      expect(await cache.get(key)).toBe('loaded')
    }
  })

  it('takes tens of thousands of calls at once', async () => {
    const cache = open(server.port, { operationTimeout: 30 })
    const keys = Array.from({ length: cases(100_000) }, (_, i) => `k${i}`)
    await Promise.all(keys.map((key) => cache.set(key, key)))
    expect(await cache.get('k9999')).toBe('k9999')
    const deleted = await Promise.all(keys.map((key) => cache.delete(key)))
    expect(deleted.every(Boolean)).toBe(true)
  })

  it('counts every increment once, of many clients at once', async () => {
    const clients = [open(), open(), open()]
    const callers = clients.flatMap((cache) => Array.from({ length: 20 }, () => cache))
    const sums = await Promise.all(
      callers.map(async (cache) => {
        const own: number[] = []
        for (let i = 0; i < 20; i++) own.push(await cache.increment('n'))
        return own
      }),
    )
    const all = sums.flat().sort((a, b) => a - b)
    expect(all).toEqual(Array.from({ length: 1200 }, (_, i) => i + 1))
    expect(await clients[0]!.get('n')).toBe(1200)
  })

  it('still knows of a deletion where a loaded value was stored and taken back', async () => {
    const other = await startRedisServer()
    const nodes = [`127.0.0.1:${server.port}`, `127.0.0.1:${other.port}`]
    const [cache, another] = [open(0, { nodes }), open(0, { nodes })]
    await cache.set('k', 'old')
    await cache.delete('k')
    const deletion = (await redis.getBuffer(`test${namespaces}:k`))!
    await cache.getOrSet('k', async () => {
      const markers = await redis.keys('*#//spa*')
      const before = await redis.mgetBuffer(markers)
      await another.deleteByPrefix('k')
      // This server has missed that: it takes the loaded value, and the other one refuses it.
      await redis.mset(new Map(markers.map((key, i) => [key, before[i]!])))
      return 'loaded'
    })
    // Older values may still be on their way there.
    await vi.waitFor(async () => {
      const record = (await redis.getBuffer(`test${namespaces}:k`))!
      expect(isTombstone(record)).toBe(true)
      expect(compareVersions(record, deletion, VERSION_AT, VERSION_AT)).toBeGreaterThan(0)
    })
    expect(await cache.get('k')).toBeUndefined()
  })

  it('goes on counting where a server has lost what the other one has', async () => {
    const second = await startRedisServer()
    const cache = open(server.port, { nodes: [`127.0.0.1:${server.port}`, `127.0.0.1:${second.port}`] })
    const keys = Array.from({ length: 10 }, (_, i) => `n${i}`)
    const count = () => Promise.all(keys.map((key) => cache.increment(key)))
    await count()
    await redis.flushall()
    expect(await count()).toEqual(keys.map(() => 2))
  })

  it('does not repeat an increment whose answer was lost', async () => {
    const proxy = await FaultProxy.open(server.port)
    const cache = open(proxy.port, { operationTimeout: 1 })
    await cache.increment('n')
    proxy.forget('replies')
    await expect(cache.increment('n')).rejects.toMatchObject({ code: 'UNKNOWN_OUTCOME', key: 'n' })
    expect(await cache.get('n')).toBe(2)
  })

  it('counts over another connection where a balancer has forgotten the idle one', async () => {
    const proxy = await FaultProxy.open(server.port)
    const clock = new ManualClock()
    const cache = open(proxy.port, { clock })
    await cache.increment('n')
    clock.advance(60_000)
    proxy.forget()
    const moving = setInterval(() => clock.advance(100), 1)
    expect(await cache.increment('n').finally(() => clearInterval(moving))).toBe(2)
  })

  it('counts after this process was frozen, and the server has closed the connection meanwhile', async () => {
    const cache = open()
    await cache.increment('n')
    const closed = redis.call('CLIENT', 'KILL', 'TYPE', 'normal')
    const end = performance.now() + 100
    while (performance.now() < end);
    // The call comes with the first events after that.
    await new Promise(setImmediate)
    expect(await cache.increment('n')).toBe(2)
    await closed
  })

  it('counts after this process was frozen, and a balancer has forgotten the connection meanwhile', async () => {
    const proxy = await FaultProxy.open(server.port)
    const cache = open(proxy.port)
    await cache.increment('n')
    const now = performance.now.bind(performance)
    vi.spyOn(performance, 'now').mockImplementation(() => now() + 60_000)
    await sleep(100)
    proxy.forget()
    expect(await cache.increment('n')).toBe(2)
  })

  it('counts for those who have time left when a stall ends, also beside others that have waited', async () => {
    const stalled = await startRedisServer()
    const cache = open(stalled.port, { operationTimeout: 1 })
    await cache.increment('k')
    stalled.process.kill('SIGSTOP')
    const calls: Promise<unknown>[] = []
    for (const pause of [300, 600, 500]) {
      calls.push(cache.increment('k').catch((error) => error.code))
      await sleep(pause)
    }
    stalled.process.kill('SIGCONT')
    expect(await calls[0]).toBe('UNKNOWN_OUTCOME')
    expect(await calls[2]).toBeTypeOf('number')
  })

  it('counts for callers with time also beside one that has little', async () => {
    const proxy = await FaultProxy.open(server.port)
    const cache = open(proxy.port)
    await cache.increment('k')
    proxy.delay = 80
    const impatient = cache.with({ timeout: '20ms' })
    const calls = [cache, impatient, cache].map((each) => each.increment('k').catch((error) => error.name))
    expect(await Promise.all(calls)).toEqual([2, 'CacheTimeoutError', expect.any(Number)])
  })

  it('repeats reads and writes over a new connection when one is reset or forgotten', async () => {
    const proxy = await FaultProxy.open(server.port)
    const cache = open(proxy.port)
    await cache.set('k', 0)
    const calls = Array.from({ length: 40 }, (_, i) => (i % 2 === 0 ? cache.get('k') : cache.set('k', i)))
    await new Promise((resolve) => setImmediate(resolve))
    proxy.reset()
    await Promise.all(calls)
    proxy.forget()
    expect(await cache.get('k')).toBeTypeOf('number')
  })

  it('returns its value where it answers late, but before the source does or where that fails', async () => {
    const proxy = await FaultProxy.open(server.port)
    const cache = open(proxy.port)
    await cache.set('k', 'cached')
    proxy.delay = 300
    const never = () => new Promise<string>(() => undefined)
    expect(await cache.getOrSet('k', never)).toBe('cached')
    expect(await cache.getOrSetMany(['k'], () => Promise.reject(new Error('down')))).toEqual(new Map([['k', 'cached']]))
    expect(await cache.getOrSet('absent', () => 'source')).toBe('source')
  })

  it('keeps no caller waiting whose signal aborts or whose time is over, though it has stalled', async () => {
    const proxy = await FaultProxy.open(server.port)
    const cache = open(proxy.port, { operationTimeout: 0.4 })
    await cache.set('k', 'cached')
    proxy.delay = 250
    const never = () => new Promise<string>(() => undefined)
    const controller = new AbortController()
    const { signal } = controller
    const left = [
      cache.getOrSet('k', never, { signal }),
      cache.with({ signal }).getOrSet('k', never),
      cache.getOrSetMany(['k'], never as never, { signal }),
      cache.with({ signal }).transaction((txn) => txn.get('k')),
      cache.with({ signal }).keys().next(),
    ]
    controller.abort('left')
    for (const call of await Promise.allSettled(left)) expect(call).toEqual({ status: 'rejected', reason: 'left' })
    await expect(cache.getOrSet('k', never, { timeout: 0.01 })).rejects.toMatchObject({ code: 'TIMEOUT' })
  })

  describe('that is down', () => {
    it('causes one warning where there is no listener, and reports those of namespaces to that of the cache, not one a key', async () => {
      const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => undefined)
      const nodes = [`127.0.0.1:${await freePort()}`]
      const [silent, heard] = [new DistributedCache({ nodes }), open(0, { nodes })]
      caches.push(silent)
      for (let i = 0; i < 3; i++) {
        await silent.getOrSet('k', () => i)
      }
      const keys = Array.from({ length: 500 }, (_, i) => `k${i}`)
      await heard.namespace('users').getOrSetMany(keys, (missing) => missing.map((key) => [key, 1]))
      expect(warn.mock.calls.map(([text]) => text)).toEqual([expect.stringContaining("cache.on('error', listener)")])
      expect(heard.errors.length).toBeGreaterThan(0)
      expect(heard.errors.length).toBeLessThan(100)
    })

    it('loads every value instead', async () => {
      const cache = open(await freePort())
      expect(await cache.getOrSet('k', () => 'source')).toBe('source')
      expect(await cache.getOrSetMany(['a', 'b'], (keys) => keys.map((key) => [key, key]))).toEqual(
        new Map([
          ['a', 'a'],
          ['b', 'b'],
        ]),
      )
      expect(cache.getStats().degraded).toBe(3)
      expect(cache.errors).not.toEqual([])
      await expect(cache.get('k')).rejects.toMatchObject({ name: 'CacheConnectionError' })
      await expect(cache.set('k', 1)).rejects.toMatchObject({ name: 'CacheConnectionError' })
    })

    it('is reported once while its server loads data, and answers nothing but TIME', async () => {
      const proxy = await FaultProxy.open(server.port)
      proxy.refuse = ([name]) => (name === 'TIME' ? undefined : 'LOADING Redis is loading the dataset in memory')
      const cache = open(proxy.port, { operationTimeout: '500ms' })
      const changes: string[] = []
      cache.on('node-down', () => changes.push('down'))
      cache.on('node-up', () => changes.push('up'))
      await expect(cache.get('k')).rejects.toMatchObject({ code: 'LOADING' })
      expect(changes).toEqual(['down'])
    })

    it('ends a load with the reason of the signal that aborts it', async () => {
      const cache = open(await freePort())
      const controller = new AbortController()
      const load = () => new Promise(() => setTimeout(() => controller.abort('left'), 1))
      await expect(cache.with({ signal: controller.signal }).getOrSet('k', load)).rejects.toBe('left')
    })

    it('is not waited for by loads, nor by any call once it has been away for longer than its timeout', async () => {
      const other = await startRedisServer()
      const [cache, late] = [open(other.port, { operationTimeout: '1h' }), open(other.port, { operationTimeout: '1h' })]
      await cache.set('k', 'cached')
      await other.kill()
      // Each load would wait for 15 min.
      expect(await cache.getOrSet('k', () => 'source')).toBe('source')
      expect(await late.getOrSet('k', () => 'source')).toBe('source')
      const impatient = open(await freePort(), { operationTimeout: 0.5 })
      await expect(impatient.get('k')).rejects.toThrow()
      await expect(impatient.set('k', 1)).rejects.toThrow()
      const ends: string[] = []
      await Promise.all([
        impatient
          .with({ timeout: 3 })
          .get('k')
          .catch(() => ends.push('long timeout')),
        sleep(100).then(() => ends.push('pause')),
        impatient.get('k').catch(({ code }) => ends.push(code)),
      ])
      expect(ends).toEqual(['ECONNREFUSED', 'pause', 'long timeout'])
    })

    it('is found again by a caller that tries without a pause', async () => {
      const other = await startRedisServer()
      const cache = open(other.port, { operationTimeout: 0.3 })
      await cache.set('k', 1)
      await other.kill()
      await expect(cache.get('k')).rejects.toThrow()
      void startRedisServer({ port: other.port })
      let value: unknown = 'none'
      while (value === 'none') value = await cache.get('k').catch(() => 'none')
      expect(value).toBeUndefined()
    })

    it('loads every value while the server drops all data, and uses it again when it is back', async () => {
      const proxy = await FaultProxy.open(server.port)
      const cache = open(proxy.port)
      await cache.set('k', 'cached')
      proxy.lost = 'all'
      proxy.forget()
      expect(await cache.getOrSet('k', () => 'source')).toBe('source')
      proxy.lost = 'nothing'
      proxy.reset()
      await vi.waitFor(async () => expect(await cache.getOrSet('k', () => 'source')).toBe('cached'), 5000)
    })
  })

  it('does not let every load wait for a server that hangs and that a write needs', async () => {
    const hung = await startRedisServer()
    const nodes = [server.port, hung.port].map((port) => `127.0.0.1:${port}`)
    const cache = open(0, { nodes, quorum: 'strict', operationTimeout: 4 })
    await cache.set('k', 1)
    hung.process.kill('SIGSTOP')
    await cache.getOrSet('first', () => 1)
    const timeouts = () => cache.getStats().nodes.reduce((sum, node) => sum + node.timeouts, 0)
    const before = timeouts()
    for (let i = 0; i < 4; i++) expect(await cache.getOrSet(`later${i}`, () => i)).toBe(i)
    // Each load that waited would end in a timeout. A ping in the background may end in one, too.
    expect(timeouts() - before).toBeLessThan(4)
  })

  it('says why a write has too few copies, and does not report a replica as down that serves reads', async () => {
    const replica = await startRedisServer({ args: [...IN_MEMORY, '--replicaof', '127.0.0.1', '1'] })
    const nodes = [server.port, replica.port].map((port) => `127.0.0.1:${port}`)
    const cache = open(0, { nodes, quorum: 'strict', operationTimeout: 1 })
    await cache.start()
    const down = vi.fn()
    cache.on('node-down', down)
    await expect(cache.set('k', 1)).rejects.toThrow(/the first error: 127.0.0.1:/)
    expect(down).not.toHaveBeenCalled()
    // Others do not wait for it.
    const sloppy = open(0, { nodes, operationTimeout: '1h' })
    await sloppy.set('k', 2)
    expect(await sloppy.get('k')).toBe(2)
  })

  it('knows what it has deleted also in the call that finds a server dead', async () => {
    const servers = [await startRedisServer(), await startRedisServer()]
    const cache = open(0, { nodes: servers.map(({ port }) => `127.0.0.1:${port}`) })
    const keys = Array.from({ length: 20 }, (_, i) => `k${i}`)
    await cache.setMany(keys.map((key) => [key, 1]))
    await servers[0]!.kill()
    expect(await cache.deleteMany(keys)).toBe(20)
  })

  it('loses no entry and reports no error while one of two nodes is down', async () => {
    const other = await startRedisServer()
    const nodes = [server.port, other.port].map((port) => `127.0.0.1:${port}`)
    const cache = open(server.port, { nodes })
    const keys = Array.from({ length: 50 }, (_, i) => `k${i}`)
    await cache.setMany(keys.map((key) => [key, 'old'] as const))
    await other.kill()
    expect([...(await cache.getMany(keys)).values()]).toEqual(keys.map(() => 'old'))
    await cache.setMany(keys.slice(0, 25).map((key) => [key, 'new'] as const))
    await cache.deleteMany(keys.slice(25))
    await startRedisServer({ port: other.port })
    await vi.waitFor(
      () =>
        expect(cache.getStats().nodes).toMatchObject([
          { up: true, hints: 0 },
          { up: true, hints: 0 },
        ]),
      5000,
    )
    const expected = keys.map((_, i) => (i < 25 ? 'new' : undefined))
    expect([...(await cache.getMany(keys)).values()]).toEqual(expected)
    expect(cache.errors).toEqual([])
  })
})
