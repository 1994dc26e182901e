/** The check for old data must cost a cache without any very little, and never stand in its way. */
import { ManualClock } from '@mtaio/core/testing'
import { describe, expect, it, vi } from 'vitest'
import { logCommands } from '#kit/clients/command-log.js'
import { openCache } from '#kit/clients/open-cache.js'
import { addForeignKeys } from '#kit/clients/server-keys.js'
import { closeAfterTest, IN_MEMORY, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { command, startRedisCluster } from '#kit/servers/redis-topologies.js'
import { slotOf } from '../../../packages/distributed/src/redis/format/slot.js'

const PATIENT = { operationTimeout: 30 }
const SOON = { timeout: 30_000, interval: 50 }

describe.runIf(requireRedis())('on one server', () => {
  it('a process that reads one key of a cache in use sends at most 6 commands, and no SCAN', async () => {
    const server = await startRedisServer()
    const running = openCache([server], PATIENT)
    await running.set('key', 1)
    const log = await logCommands(server)
    // With a frozen clock, a slow response to TIME doesn't trigger another measurement.
    const cache = openCache([log], { ...PATIENT, clock: new ManualClock() })
    expect(await cache.get('key')).toBe(1)
    await cache.close()
    const names = log.commands.map(([name]) => name)
    expect(names.length, names.join(' ')).toBeLessThanOrEqual(6)
    expect(names).not.toContain('SCAN')
  })

  it('a new cache works at once beside 300,000 foreign keys, with a timeout of 200 ms', async () => {
    const server = await startRedisServer()
    await addForeignKeys(server, 296_000)
    // Binary names, and values under the cache's own prefix that start like an old record.
    const script = `for i = 1, 2000 do
      redis.call('SET', '\\255\\0' .. struct.pack('>I4', i), '\\1')
      redis.call('SET', 'mtaio:digest ' .. i, '\\1' .. redis.sha1hex(i))
    end`
    await command(server, 'EVAL', script, 0)
    const log = await logCommands(server)
    // The frozen clock keeps a busy test machine from using up the timeout. The count of commands bounds the time.
    const cache = openCache([log], { operationTimeout: 0.2, clock: new ManualClock() })
    await cache.set('key', 1, { tags: ['tag'] })
    expect([await cache.get('key'), await cache.get('digest 1'), await cache.has('digest 2')]).toEqual([
      1,
      undefined,
      false,
    ])
    await cache.deleteByTag('tag')
    expect(await cache.get('key')).toBeUndefined()
    expect(log.count('SCAN')).toBeLessThanOrEqual(4)
    expect(log.count('GETRANGE')).toBeLessThanOrEqual(70)
  }, 60_000)
})

describe.runIf(requireRedis())("while the Redis Cluster shard with the format's key is away", () => {
  it.each(['is down', 'hangs'])(
    'because it %s, only invalidations wait for it',
    async (fault) => {
      const args = [...IN_MEMORY, '--cluster-require-full-coverage', 'no']
      const cluster = await startRedisCluster({ replicas: false, args })
      const away = await cluster.ownerOf(slotOf('mtaio#//format'))
      const seed = cluster.masters.find((master) => master !== away)!
      const isHealthy = async (key: string) => (await cluster.ownerOf(slotOf(key))) !== away
      const names = Array.from({ length: 20 }, (_, i) => `{${i}}`)
      const health = await Promise.all(names.map(isHealthy))
      // Each name is a hash tag, so it places both a key and a tag's marker.
      const [key, tag, other] = names.filter((_, i) => health[i]) as [string, string, string]
      const earlier = openCache([seed], PATIENT)
      await earlier.set(key, 1, { tags: [tag] })
      await earlier.set(other, 2)

      if (fault === 'is down') await away.kill()
      else away.process.kill('SIGSTOP')
      closeAfterTest(() => away.process.kill('SIGCONT'))
      const cache = openCache([seed], { operationTimeout: 3 })
      cache.on('error', () => undefined)
      expect([await cache.get(key), await cache.get(other)]).toEqual([1, 2])
      await cache.set(other, 3)
      expect(await cache.get(other)).toBe(3)
      await expect(cache.deleteByTag(tag)).rejects.toMatchObject({ name: expect.stringMatching(/Connection|Timeout/) })
      expect([await earlier.get(key), await cache.get(other)]).toEqual([1, 3])

      if (fault === 'is down') return
      away.process.kill('SIGCONT')
      await vi.waitFor(async () => expect(await earlier.get(key)).toBeUndefined(), SOON)
    },
    90_000,
  )
})
