import { describe, expect, it } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { startKvrocks } from '#kit/servers/kvrocks.js'
import { requireRedis } from '#kit/servers/redis-server.js'
import { command } from '#kit/servers/redis-topologies.js'

describe.runIf(requireRedis())('on Kvrocks', () => {
  it("operations that read only a record's header treat a nil GETRANGE response as a missing key", async () => {
    const server = await startKvrocks()
    expect(await command(server, 'GETRANGE', 'absent', 0, 15)).toBeNull()
    const [cache, other] = [
      openCache([server], { operationTimeout: 30 }),
      openCache([server], { operationTimeout: 30 }),
    ]
    expect([await cache.has('key'), await cache.delete('gone'), await cache.touch('key')]).toEqual([
      false,
      false,
      false,
    ])
    expect(await cache.ttl('key')).toBeUndefined()
    expect([await cache.add('key', 1, { tags: ['tag'] }), await other.add('key', 2)]).toEqual([true, false])
    expect([await other.has('key'), await other.touch('key'), await other.get('key')]).toEqual([true, true, 1])
    await other.deleteByTag('tag')
    expect(await cache.has('key')).toBe(false)
    expect([await cache.increment('count'), await other.increment('count')]).toEqual([1, 2])
    expect([await cache.delete('count'), await other.has('count')]).toEqual([true, false])
  }, 60_000)
})
