import { aroundTransaction } from '@mtaio/core'
import { cacheEvict, cachePut } from '@mtaio/decorators'
import { DistributedCache } from '@mtaio/distributed'
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { type RedisServer, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { Entries } from '../../../../packages/distributed/src/shared-cache/entries.js'
import { errorsOf, tagsOf, until } from './fixture.js'
import { testSharedCache } from './shared.js'

describe.runIf(requireRedis())('on Redis', () => {
  let server: RedisServer
  beforeAll(async () => {
    server = await startRedisServer()
  })
  afterAll(() => server.stop())

  describe.each([false, true])('nearCache: %s', (nearCache) => {
    testSharedCache((options) => new DistributedCache({ ...options, nearCache, nodes: `127.0.0.1:${server.port}` }))
  })

  it('a forced load with more than 1,000 tags emits an error and removes the old value', async () => {
    const cache = openCache([server], { namespace: 'tags', operationTimeout: 20 })
    const errors = errorsOf(cache)
    const tags = Array.from({ length: 1001 }, (_, n) => `tag ${n}`)
    await cache.getOrSet('k', () => 'old', { tags: tags.slice(1) })
    expect(await tagsOf(cache, 'k')).toHaveLength(1000)
    expect(await cache.getOrSet('k', ({ setTags }) => setTags(tags) ?? 'new', { force: true })).toBe('new')
    expect([await cache.has('k'), errors.length]).toEqual([false, 1])
  })

  describe('during an outage', () => {
    const CUT = { what: 'cut' } as const
    const open = async (namespace: string, options = {}) => {
      const proxy = await FaultProxy.open(server.port)
      onTestFinished(() => proxy.close())
      const cache = openCache([proxy], { namespace, ...options })
      const other = openCache([server], { namespace, operationTimeout: 20 })
      await cache.with({ timeout: 20 }).start()
      cache.on('error', () => undefined)
      return { proxy, cache, other }
    }

    it.each([false, true])(
      "cachePut and cacheEvict inside aroundTransaction don't read from Redis, inheritTags: %s",
      async (inheritTags) => {
        const { proxy, cache, other } = await open(`writers ${inheritTags}`, { inheritTags })
        const options = { namespace: 'user', key: (id: string) => id }
        const write = async (id: string) => id
        await other.setMany({ 'user:a': 'old', 'user:b': 'old' })
        const read = vi.spyOn(Entries.prototype, 'read')
        onTestFinished(() => read.mockRestore())
        proxy.begin(CUT)
        const transaction = async () => [
          await cachePut(cache, options)(write)('a'),
          await cacheEvict(cache, options)(write)('b'),
          read.mock.calls.length,
        ]
        expect(await aroundTransaction(cache, transaction)).toEqual(['a', 'b', 0])
        proxy.end(CUT)
        await until(async () => expect([await other.has('user:a'), await other.has('user:b')]).toEqual([false, false]))
        expect(read).toHaveBeenCalled()
      },
    )

    it.each(['before', 'during'])(
      'that starts %s a forced load, the old value is removed once Redis is back',
      async (when) => {
        const { proxy, cache, other } = await open(when)
        await other.set('k', 'old')
        if (when === 'before') proxy.begin(CUT)
        const load = () => {
          if (when === 'during') proxy.begin(CUT)
          return 'new'
        }
        expect(await cache.getOrSet('k', load, { force: true })).toBe('new')
        proxy.end(CUT)
        await until(async () => expect(await other.get('k')).not.toBe('old'))
      },
    )
  })
})
