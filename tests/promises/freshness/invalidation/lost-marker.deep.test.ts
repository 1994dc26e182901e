/** Loads just after one of two replicas has lost the marker of a tag, and an invalidation with it. */
import { describe, expect, it, vi } from 'vitest'
import { openCache } from '../../../kit/clients/open-cache.js'
import { requireRedis, startRedisServer } from '../../../kit/servers/redis-server.js'
import { command } from '../../../kit/servers/redis-topologies.js'

// The hash tag makes a client read both keys from the same replica.
const FIRST = '{user}first'
const SECOND = '{user}second'
const TAGGED = { tags: ['t'] }

async function openPair(loser: number) {
  const servers = await Promise.all([startRedisServer(), startRedisServer()])
  const writer = openCache(servers, { operationTimeout: 60 })
  const loader = openCache(servers, { operationTimeout: 60 })
  await Promise.all([writer.start(), loader.start()])
  await writer.set('bystander', 'kept', { tags: ['other'] })
  // A read that finds a tombstone does not ask the second replica.
  await writer.deleteMany([FIRST, SECOND])
  const invalidateAndLose = async () => {
    await writer.deleteByTag('t')
    expect(await command(servers[loser]!, 'DEL', 'mtaio#//tag:t')).toBe(1)
  }
  return { writer, loader, invalidateAndLose }
}

describe.runIf(requireRedis()).each([0, 1])('where server %i has lost an invalidation', (loser) => {
  it('a load that began before it does not stay', async () => {
    const { writer, loader, invalidateAndLose } = await openPair(loser)
    expect(await loader.getOrSet(FIRST, () => invalidateAndLose().then(() => 'old'), TAGGED)).toBe('old')
    // The replica that has accepted the value drops it in the background.
    await vi.waitFor(async () => expect(await writer.get(FIRST)).toBeUndefined(), { timeout: 30_000 })
    expect(await writer.get('bystander')).toBe('kept')
  })

  it("a client's second load after it is stored", async () => {
    const { writer, loader, invalidateAndLose } = await openPair(loser)
    await invalidateAndLose()
    for (const key of [FIRST, SECOND]) expect(await loader.getOrSet(key, () => 'new', TAGGED)).toBe('new')
    expect(await writer.with({ consistency: 'all' }).get(SECOND)).toBe('new')
    expect(await writer.get('bystander')).toBe('kept')
  })
})
