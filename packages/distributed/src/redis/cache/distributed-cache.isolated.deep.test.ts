/** Tests `DistributedCache` operations on a healthy real server. */

import { inspect } from 'node:util'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { namespaces, open, redis, server, useSharedServer } from '#kit/servers/shared-server.js'
import { CacheNode } from '../../embedded/index.js'
import { CacheClient } from './cache-client.js'
import { DistributedCache } from './distributed-cache.js'

describe.runIf(requireRedis())('a cache on real servers', () => {
  useSharedServer()

  it("returns a loaded value that can't be serialized, and emits an error that suggests a fix", async () => {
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
      expect.stringMatching(/cannot store 'row': .*Row.*only the fields.*`classes: \{ Row \}`/),
      expect.stringMatching(/cannot store 'a': .*Row/),
    ])
    expect([await cache.has('row'), await cache.has('a'), await cache.get('b')]).toEqual([false, false, 2])
    await expect(cache.set('row', row)).rejects.toThrow("cannot store 'row'")
  })

  it("doesn't reveal its password through inspect or JSON.stringify", () => {
    const cache = open(server.port, { password: 'hunter2' })
    for (const each of [cache, cache.transaction(), new CacheClient({ password: 'hunter2' })]) {
      expect(inspect(each, { depth: 20 }) + JSON.stringify(each)).not.toContain('hunter2')
    }
  })

  it("shares data and statistics with a with() view, whose signal aborts all of the view's calls", async () => {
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

  it('accepts an AbortSignal from another realm, such as jsdom', async () => {
    const signal = Object.assign(new EventTarget(), { aborted: false, throwIfAborted: () => undefined })
    expect(
      await open()
        .with({ signal: signal as unknown as AbortSignal })
        .get('k'),
    ).toBe(undefined)
  })

  it('lets a subclass override get and entries in terms of other methods without recursing', async () => {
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

  it('rejects with CYCLE instead of deadlocking if a loader requests its own key, even indirectly', async () => {
    const cache = open()
    const cycle = { code: 'CYCLE' }
    await expect(cache.getOrSet('a', () => cache.getOrSet('a', () => 1))).rejects.toMatchObject(cycle)
    const through = () => cache.getOrSet('b', () => cache.getOrSetMany(['c', 'a'], () => ({ c: 1, a: 1 })))
    await expect(cache.getOrSet('a', through)).rejects.toMatchObject(cycle)
    expect(await cache.getOrSet('a', () => cache.getOrSet('b', () => 1))).toBe(1)
  })

  it("keeps an entry's stale window after a touch or an increment", async () => {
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

  it('stores a value with an infinite staleIfError window', async () => {
    const cache = open()
    await cache.getOrSet('a', () => 1, { staleIfError: Number.POSITIVE_INFINITY })
    expect([cache.errors, await cache.get('a')]).toEqual([[], 1])
  })

  it('stores a large value on a CacheNode without recording a server error', async () => {
    const node = new CacheNode({ port: 0 })
    await node.start()
    const cache = open(node.port)
    await cache.set('k', 'v'.repeat(40_000))
    expect(await cache.get('k')).toBe('v'.repeat(40_000))
    expect(cache.getStats().nodes[0]!.errors).toBe(0)
    await cache.close()
    await node.stop()
  })

  it('writes large values through a temporary key, or directly if the server forbids RENAME', async () => {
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

  it('emits OTHER_NODES if another client uses a different server list, but not for a host alias', async () => {
    const second = await startRedisServer()
    const [one, two] = [open(), open(server.port, { nodes: [`127.0.0.1:${server.port}`, `127.0.0.1:${second.port}`] })]
    await one.set('k', 1)
    await vi.waitFor(async () => expect(await redis.exists(`test${namespaces}#//nodes`)).toBe(1), 20_000)
    await two.set('k', 2)
    expect(await one.get('k')).toBe(2)
    await vi.waitFor(() => expect(two.errors).toMatchObject([{ code: 'OTHER_NODES' }]), 20_000)
    expect(one.errors).toEqual([])
    const alike = open(server.port, { nodes: [`localhost:${server.port}`] })
    await alike.set('k', 3)
    expect(await one.get('k')).toBe(3)
    expect(alike.errors).toEqual([])
  })

  it("skips another application's value in keys, rejects it in get, and replaces it in getOrSet", async () => {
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
})
