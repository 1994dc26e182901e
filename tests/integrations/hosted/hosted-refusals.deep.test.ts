import { describe, expect, it } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { fillUpstash, PASSING_REFUSALS, startStandIn } from '#kit/servers/hosted-services.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { command, until } from '#kit/servers/redis-topologies.js'
import type { DistributedCache } from '../../../packages/distributed/src/index.js'
import { MAX_MISSED_WRITES } from '../../../packages/distributed/src/redis/per-server/health/retry-queue.js'

type Cache = DistributedCache<unknown>

/** Each operation invalidates the entry `user:1`, which has the tag `users`. */
const INVALIDATIONS = {
  deleteByTag: (cache: Cache) => cache.deleteByTag('users'),
  deleteByPrefix: (cache: Cache) => cache.deleteByPrefix('user:'),
  clear: (cache: Cache) => cache.clear(),
}
const CHANGES = {
  delete: (cache: Cache) => cache.delete('user:1'),
  set: (cache: Cache) => cache.set('user:1', 'new'),
  ...INVALIDATIONS,
}
const OPTIONS = { operationTimeout: '5s' }

const storeOld = (cache: Cache) => cache.set('user:1', 'old', { tags: ['users'] })
const isGone = (cache: Cache, key = 'user:1') => until(async () => (await cache.get(key).catch(String)) === undefined)

describe.runIf(requireRedis())('when a hosted service temporarily rejects commands', () => {
  describe.each(Object.entries(PASSING_REFUSALS))('%s', (_, refusal) => {
    it.each(Object.entries(CHANGES))('a rejected %s removes the stale value after recovery', async (_, change) => {
      const service = await startStandIn()
      const [cache, other] = [openCache([service], OPTIONS), openCache([service.redis], OPTIONS)]
      await storeOld(cache)
      service.refuse = () => refusal
      await expect(change(cache)).rejects.toThrow(refusal)
      service.refuse = () => undefined
      expect(await cache.get('user:1').catch(() => undefined)).toBeUndefined()
      await isGone(other)
    })
  })

  it.each(Object.entries(CHANGES))('a %s with an expired token still invalidates after renewal', async (_, change) => {
    const redis = await startRedisServer()
    await command(redis, 'ACL', 'SETUSER', 'app', 'on', '>valid', '~*', '&*', '+@all')
    const proxy = await FaultProxy.open(redis.port)
    let token = 'valid'
    const cache = openCache([proxy], { ...OPTIONS, username: 'app', password: () => token })
    await storeOld(cache)
    await command(redis, 'ACL', 'SETUSER', 'default', '-@write', '-@scripting')
    token = 'stale'
    proxy.reset()
    await until(async () => (await cache.get('other').catch(({ code }) => code)) === 'WRONGPASS')
    await expect(change(cache)).rejects.toMatchObject({ code: 'WRONGPASS' })
    token = 'valid'
    await isGone(openCache([redis], { ...OPTIONS, username: 'app', password: 'valid' }))
  })

  it('reads of a key with a queued delete reject without each sending a command', async () => {
    const service = await startStandIn()
    const cache = openCache([service], OPTIONS)
    await storeOld(cache)
    service.refuse = ([name]) => (name === 'EVALSHA' ? PASSING_REFUSALS.upstash : undefined)
    await expect(cache.delete('user:1')).rejects.toThrow()
    await expect(cache.get('user:1')).rejects.toThrow(PASSING_REFUSALS.upstash)
    service.commands.length = 0
    for (let i = 0; i < 500; i++) await expect(cache.get('user:1')).rejects.toThrow(PASSING_REFUSALS.upstash)
    expect(service.commands.length).toBeLessThan(50)
  })

  it('the other queued deletes succeed while one keeps being rejected', async () => {
    const service = await startStandIn()
    const [cache, other] = [openCache([service], OPTIONS), openCache([service.redis], OPTIONS)]
    const keys = ['bad', ...Array.from({ length: 20 }, (_, i) => `good:${i}`)]
    for (const key of keys) await cache.set(key, 'old')
    service.refuse = ([name]) => (name === 'EVALSHA' ? 'ERR internal error' : undefined)
    for (const key of keys) await expect(cache.delete(key)).rejects.toThrow()
    service.refuse = (words) => (words.some((word) => word.endsWith(':bad')) ? 'ERR internal error' : undefined)
    for (const key of keys.slice(1)) await Promise.all([isGone(other, key), isGone(cache, key)])
    await expect(cache.get('bad')).rejects.toThrow('ERR internal error')
  })

  it.each(['ERR max key size exceeded. Limit: 4 bytes', 'ERR command is not allowed'])(
    "a delete isn't retried after the permanent error %s",
    async (refusal) => {
      const service = await startStandIn()
      const cache = openCache([service], OPTIONS)
      await storeOld(cache)
      service.refuse = ([name]) => (name === 'EVALSHA' ? refusal : undefined)
      await expect(cache.delete('user:1')).rejects.toThrow(refusal)
      expect(await cache.get('user:1')).toBe('old')
    },
  )
})

describe.runIf(requireRedis())('when an Upstash database is full', () => {
  it.each(Object.entries(INVALIDATIONS))('a rejected %s is retried once space is available', async (_, invalidate) => {
    const service = await startStandIn()
    const [cache, other] = [openCache([service], OPTIONS), openCache([service.redis], OPTIONS)]
    await storeOld(cache)
    const makeRoom = fillUpstash(service)
    const refusal = { code: 'OOM', message: expect.stringContaining('enable eviction') }
    await expect(invalidate(cache)).rejects.toMatchObject(refusal)
    await expect(cache.get('user:1')).rejects.toMatchObject(refusal)
    expect(await cache.getOrSet('user:1', () => 'loaded')).toBe('loaded')
    makeRoom()
    await Promise.all([isGone(other), isGone(cache)])
  })

  it.each(
    Object.entries({
      increment: (cache: Cache) => cache.increment('k'),
      touch: (cache: Cache) => cache.touch('k', '2h'),
      take: (cache: Cache) => cache.take('k'),
      'transaction that sets': (cache: Cache) => cache.transaction(async (tx) => void (await tx.set('k', 8))),
      'transaction that deletes': (cache: Cache) => cache.transaction(async (tx) => void (await tx.delete('k'))),
    }),
  )('a rejected %s leaves the entry unchanged', async (_, change) => {
    const service = await startStandIn()
    const [cache, other] = [openCache([service], OPTIONS), openCache([service.redis], OPTIONS)]
    await cache.set('k', 7, '1h')
    fillUpstash(service)
    await expect(change(cache)).rejects.toThrow('enable eviction')
    expect([await cache.get('k'), await other.get('k')]).toEqual([7, 7])
  })

  it.each(['delete', 'set'] as const)('a key is a miss instead of stale after a rejected %s', async (name) => {
    const service = await startStandIn()
    const cache = openCache([service], OPTIONS)
    await storeOld(cache)
    const makeRoom = fillUpstash(service)
    await expect(CHANGES[name](cache)).rejects.toThrow('enable eviction')
    expect(await cache.get('user:1')).toBeUndefined()
    makeRoom()
    if (name === 'delete') await until(async () => (await command(service.redis, 'EXISTS', 'mtaio:user:1')) === 1)
  })

  it("get rejects instead of returning a value that couldn't be deleted", async () => {
    const service = await startStandIn()
    const cache = openCache([service], OPTIONS)
    await storeOld(cache)
    service.refuse = ([name]) => (name === 'EVALSHA' ? 'ERR DB capacity quota exceeded' : undefined)
    await expect(cache.delete('user:1')).rejects.toThrow('enable eviction')
    await expect(cache.get('user:1')).rejects.toThrow('enable eviction')
  })

  it('other entries stay readable after more failed deletes than the retry queue can hold', async () => {
    const service = await startStandIn()
    const cache = openCache([service], { operationTimeout: '20s' })
    await cache.set('session', 'kept')
    fillUpstash(service)
    for (let from = 0; from <= MAX_MISSED_WRITES; from += 1000) {
      await Promise.allSettled(Array.from({ length: 1000 }, (_, i) => cache.delete(`k:${from + i}`)))
    }
    expect(await cache.get('session')).toBe('kept')
  }, 180_000)

  it('entries that no queued invalidation affects stay readable', async () => {
    const service = await startStandIn()
    const cache = openCache([service], OPTIONS)
    await Promise.all([storeOld(cache), cache.set('post:1', 'kept', { tags: ['posts'] })])
    fillUpstash(service)
    await expect(cache.deleteByTag('users')).rejects.toThrow('enable eviction')
    await expect(cache.set('post:2', 'new')).rejects.toThrow('enable eviction')
    expect([await cache.get('post:1'), await cache.get('post:2')]).toEqual(['kept', undefined])
  })
})
