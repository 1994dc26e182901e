import { cacheEvict, cachePut, withCache } from '@mtaio/decorators'
import { CacheConnectionError } from '@mtaio/exceptions'
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { type RedisServer, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { rawClient } from '../../../releases/stored/case.js'

const WAIT = { timeout: 30_000 }
const key = (id: string) => id

describe.runIf(requireRedis())('decorators on Redis', () => {
  let server: RedisServer
  beforeEach(async () => {
    server = await startRedisServer()
    return () => server.stop()
  })
  const client = () => openCache([server], { operationTimeout: 30 })

  describe('a write during an outage rejects, and the stale result is removed once the server is back', () => {
    it.each<[string, (cache: any) => any, string[]]>([
      ['cacheEvict by key and tags', (c) => cacheEvict(c, { namespace: 'user', key, tags: () => ['t'] }), ['other']],
      [
        'cacheEvict of all and tags',
        (c) => cacheEvict(c, { namespace: 'user', all: true, tags: () => ['t'] }),
        ['other'],
      ],
      ['cachePut without a reader', (c) => cachePut(c, { namespace: 'user', key }), ['list', 'other']],
    ])('%s', async (_name, decoratorOf, kept) => {
      const proxy = await FaultProxy.open(server.port)
      const [writing, reading] = [openCache([proxy]), client()]
      writing.on('error', () => undefined)
      await writing.start()
      await reading.setMany([
        ['user:7', 'old'],
        ['list', 'old', { tags: ['t'] }],
        ['other', 'kept'],
      ])
      const outage = { what: 'cut' } as const
      proxy.begin(outage)
      await expect(decoratorOf(writing)(async (_id: string) => 'new')('7')).rejects.toThrow(CacheConnectionError)
      proxy.end(outage)
      await vi.waitFor(async () => {
        const entries = [...(await reading.getMany(['user:7', 'list', 'other']))]
        expect(entries.flatMap(([name, value]) => (value === undefined ? [] : [name]))).toEqual(kept)
      }, WAIT)
    })
  })

  it('cachePut removes the old result if the new one cannot be encoded', async () => {
    const [writing, reading] = [client(), client()]
    await reading.set('user:7', 'old')
    const save = cachePut(writing, { namespace: 'user', key, ttl: 60, tags: [] })(async (_id: string) => ({
      greet() {},
    }))
    await expect(save('7')).rejects.toThrow()
    expect(await reading.has('user:7')).toBe(false)
  })

  it("a call after deleteByTag doesn't reuse an earlier in-flight load that returns undefined", async () => {
    const [reading, writing] = [client(), client()]
    let row: string | undefined
    let finish = () => {}
    const load = vi.fn(async (_id: string) => {
      const found = row
      if (found === undefined) await new Promise<void>((resolve) => (finish = resolve))
      return found
    })
    const find = withCache(reading, { namespace: 'user', tags: () => ['users'] })(load)
    const before = find('7')
    await vi.waitFor(() => expect(load).toHaveBeenCalled(), WAIT)
    row = 'created'
    await writing.deleteByTag('users')
    const after = find('7')
    await vi.waitFor(() => expect(reading.getStats().misses).toBe(2), WAIT)
    finish()
    expect([(await before) ?? 'created', await after]).toEqual(['created', 'created'])
  })

  it.each(['this process', 'both processes'])(
    'cachePut preserves the staleIfError window set by withCache in %s',
    async (where) => {
      const reading = client()
      const load = vi.fn(async (_id: string) => 'loaded')
      const find = withCache(reading, { namespace: 'user', ttl: '1h', staleIfError: '1d' })(load)
      await find('7')
      const writing = where === 'this process' ? reading : client()
      withCache(writing, { namespace: 'user', keyThis: null, ttl: '1h', staleIfError: '1d' })(load)
      await cachePut(writing, { namespace: 'user', key })(async (_id: string) => 'saved')('7')
      const raw = rawClient(server.port)
      onTestFinished(() => raw.disconnect())
      const [record] = (await raw.keys('*user:7')).filter((name) => !name.includes('#//tag'))
      expect(await raw.ttl(record)).toBeGreaterThan(86_400)
      await writing.expire('user:7')
      load.mockRejectedValue(new Error('down'))
      expect(await find('7')).toBe('saved')
    },
  )

  it.each<[string, (cache: any) => any]>([['a tag', (cache) => cacheEvict(cache, { tags: () => ['users'] })]])(
    "cacheEvict of %s doesn't scan 300,000 unrelated keys",
    async (_name, decoratorOf) => {
      const raw = rawClient(server.port)
      onTestFinished(() => raw.disconnect())
      const [reading, writing] = [client(), client()].map((cache) => cache.namespace('users'))
      const find = withCache(reading, { namespace: 'user', ttl: '1h', tags: () => ['users'] })(async (id: string) => id)
      const write = decoratorOf(writing)(async () => undefined)
      // Let both clients connect first.
      await Promise.all([find('7'), writing.has('any')])
      await raw.eval("for i = 1, 300000 do redis.call('SET', 'other:' .. i, 1) end", 0)
      await raw.config('RESETSTAT')
      const writes = 5
      for (let time = 0; time < writes; time++) {
        await find('7')
        await write()
        expect(await reading.has(find.keyOf('7'))).toBe(false)
      }
      // After a `clear()`, a one-page sample determines whether a sweep is worthwhile.
      const scans = /cmdstat_scan:calls=(\d+)/.exec(await raw.info('commandstats'))?.[1] ?? 0
      expect(Number(scans)).toBeLessThanOrEqual(writes)
    },
  )
})
