/** Tagged sessions on a real Redis Cluster, while only the shard that tracks their tag fails. */
import type { Duration } from '@mtaio/core'
import { CacheConnectionError } from '@mtaio/exceptions'
import { describe, expect, it, onTestFinished } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { fillMemory, stall } from '#kit/faults/server-trouble.js'
import { requireRedis } from '#kit/servers/redis-server.js'
import { command, startRedisCluster } from '#kit/servers/redis-topologies.js'
import { hashTagForTag } from '../../../packages/distributed/src/redis/format/keys.js'
import { slotOf } from '../../../packages/distributed/src/redis/format/slot.js'

/** The first master holds the session, and the last one its tag's marker. */
const KEY = '{b}session'
const TAG = ['a', 'b', 'c', 'd', 'e', 'f'].find((tag) => slotOf(hashTagForTag(tag)) > 12_000)!

async function logIn() {
  const { masters } = await startRedisCluster({ replicas: false, args: ['--cluster-node-timeout', '60000'] })
  const cache = openCache([masters[0]!], { operationTimeout: 30 })
  cache.on('error', () => undefined)
  const sessions = cache.namespace<string>('logins', { originals: true })
  await sessions.set(KEY, 'old', { ttl: '10m', tags: [TAG] })
  return { sessions, tagShard: masters[2]! }
}

describe.runIf(requireRedis())("a tagged session on a Redis Cluster whose tag's shard", () => {
  it('is full can be renewed, updated, and revoked, without adding keys to that shard', async () => {
    const { sessions, tagShard } = await logIn()
    const update = (ttl: Duration, tags: string[]): Promise<void> =>
      sessions.transaction(async (txn) => {
        if (await txn.get(KEY)) await txn.set(KEY, 'new', { ttl, tags })
      })
    const size = await command(tagShard, 'DBSIZE')
    await fillMemory(tagShard)

    expect(await sessions.touch(KEY, '1h')).toBe(true)
    expect(await sessions.transaction((txn) => txn.touch(KEY, '3h'))).toBe(true)
    await update('9h', [TAG])
    const another = Array.from({ length: 20 }, (_, i) => `user:${i}`)
    await expect(update('1d', [TAG, ...another])).rejects.toMatchObject({ code: 'OOM' })
    expect([await sessions.get(KEY), await command(tagShard, 'DBSIZE')]).toEqual(['new', size])
    expect(await sessions.ttl(KEY)).toBeGreaterThan(20_000)

    await sessions.deleteByTag(TAG)
    expect(await sessions.get(KEY)).toBeUndefined()
  })

  it("is down isn't reported as missing", async () => {
    const { sessions, tagShard } = await logIn()
    await tagShard.kill()
    await expect(sessions.with({ timeout: '2s' }).get(KEY)).rejects.toBeInstanceOf(CacheConnectionError)
  })

  it('hangs survives failed writes and loads', async () => {
    const { sessions, tagShard } = await logIn()
    const resume = stall(tagShard)
    onTestFinished(resume)
    const hasty = sessions.with({ timeout: '500ms' })
    await expect(hasty.get(KEY)).rejects.toThrow()
    await expect(hasty.set(KEY, 'new', { tags: [TAG] })).rejects.toThrow()
    for (const force of [false, true]) expect(await hasty.getOrSet(KEY, () => 'loaded', { force })).toBe('loaded')
    resume()
    await expect.poll(() => sessions.get(KEY), { timeout: 20_000 }).toBe('old')
  })
})
