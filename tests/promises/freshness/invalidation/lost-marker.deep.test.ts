/** Tests loads right after one of two replicas loses a tag's marker, and with it an invalidation. */
import { describe, expect, it, vi } from 'vitest'
import { openCacheWithFixedIds } from '#kit/clients/open-cache.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { command } from '#kit/servers/redis-topologies.js'

// The hash tag makes a client read all these keys from the same replica.
const FIRST = '{user}first'
const LATER = Array.from({ length: 8 }, (_, i) => `{user}${i}`)
const TAGGED = { tags: ['t'] }

/** Either server can be the one that loses the marker, and either can be the slower one to respond. */
const ROLES = [0, 1].flatMap((loser) => [0, 1].map((slower) => ({ loser, slower })))

async function openPair({ loser, slower }: (typeof ROLES)[number]) {
  const servers = await Promise.all([startRedisServer(), startRedisServer()])
  const proxies = await Promise.all(servers.map(({ port }) => FaultProxy.open(port)))
  proxies[slower]!.delay = 5
  const writer = openCacheWithFixedIds(servers, { operationTimeout: 60 })
  const loader = openCacheWithFixedIds(proxies, { operationTimeout: 60 })
  await Promise.all([writer.start(), loader.start()])
  await writer.set('bystander', 'kept', { tags: ['other'] })
  // A read that finds a tombstone does not ask the second replica.
  await writer.deleteMany([FIRST, ...LATER])
  const invalidateAndLose = async () => {
    await writer.deleteByTag('t')
    expect(await command(servers[loser]!, 'DEL', 'mtaio#//tag:t')).toBe(1)
  }
  return { writer, loader, invalidateAndLose }
}

describe.runIf(requireRedis()).each(ROLES)(
  'when replica $loser loses a tag invalidation and replica $slower responds last',
  (roles) => {
    it("a load that started before the invalidation doesn't stay cached", async () => {
      const { writer, loader, invalidateAndLose } = await openPair(roles)
      expect(await loader.getOrSet(FIRST, () => invalidateAndLose().then(() => 'old'), TAGGED)).toBe('old')
      // The replica that has accepted the value drops it in the background.
      await vi.waitFor(async () => expect(await writer.get(FIRST)).toBeUndefined(), { timeout: 30_000 })
      expect(await writer.get('bystander')).toBe('kept')
    })

    it('loads that start after the invalidation are cached, except possibly the first', async () => {
      const { writer, loader, invalidateAndLose } = await openPair(roles)
      await invalidateAndLose()
      for (const key of [FIRST, ...LATER]) expect(await loader.getOrSet(key, () => 'new', TAGGED)).toBe('new')
      for (const key of LATER) expect(await writer.with({ consistency: 'all' }).get(key)).toBe('new')
      expect(await writer.get('bystander')).toBe('kept')
    })
  },
)
