/** One of two servers crashes and restarts from an old snapshot. No write may be based on its stale data. */
import { withLock } from '@mtaio/core'
import { Redis } from 'ioredis'
import { describe, expect, it } from 'vitest'
import { closeAfterTest, requireRedis } from '#kit/servers/redis-server.js'
import { command } from '#kit/servers/redis-topologies.js'
import { type RestartableServer, startRestartable } from '#kit/servers/restartable-server.js'
import { DistributedCache } from '../../../packages/distributed/src/index.js'
import { Placement } from '../../../packages/distributed/src/redis/operations/placement.js'

type Cache = DistributedCache<number>

const IDS = ['a', 'b']
/** Keys whose coordinator is the first server. */
const KEYS = Array.from({ length: 30 }, (_, index) => `key ${index}`).filter(
  (key) => new Placement(IDS).order(key)[0] === 'a',
)

function ioredisFor(port: number): Redis {
  const client = new Redis(port, '127.0.0.1', { retryStrategy: () => 300 }).on('error', () => undefined)
  closeAfterTest(() => client.disconnect())
  return client
}

async function setUp(usesIoredis = false): Promise<{ a: RestartableServer; cache: Cache; other: Cache }> {
  const servers = await Promise.all(IDS.map(startRestartable))
  const open = (): Cache => {
    const nodes = servers.map(({ port }, i) =>
      usesIoredis ? { id: IDS[i]!, client: ioredisFor(port) } : { id: IDS[i]!, host: '127.0.0.1', port },
    )
    const cache = new DistributedCache<number>({ nodes, operationTimeout: 20, defaultTtl: '1h', writeQuorum: 2 })
    cache.on('error', () => undefined)
    closeAfterTest(() => cache.close())
    return cache
  }
  const cache = open()
  await cache.set('bystander', 1)
  await forAll((key) => cache.increment(key, 10))
  // A connection that closes within 50 ms counts as a failure, which would make the other server the coordinator.
  await new Promise((resolve) => setTimeout(resolve, 60))
  return { a: servers[0]!, cache, other: open() }
}

/** Returns the distinct results. */
async function forAll<R>(call: (key: string) => Promise<R>): Promise<R[]> {
  return [...new Set(await Promise.all(KEYS.map(call)))]
}

describe.runIf(requireRedis())('the first call after one of two replicas restarts from an old snapshot', () => {
  it.each<[string, (cache: Cache, key: string) => Promise<unknown>, unknown, number | undefined]>([
    ['increment', (cache, key) => cache.increment(key), 101, 101],
    [
      'increment with touch',
      (cache, key) => Promise.all([cache.increment(key), cache.touch(key, '2h')]).then(String),
      '101,true',
      101,
    ],
    ['add', (cache, key) => cache.add(key, 1), false, 100],
    ['take', (cache, key) => cache.take(key), 100, undefined],
    ['touch', (cache, key) => cache.touch(key, '2h'), true, 100],
    ['expire', (cache, key) => cache.expire(key), true, undefined],
  ])("uses the newest value, not the snapshot's: %s", async (_, change, result, left) => {
    const { a, cache, other } = await setUp()
    await command(a, 'SAVE')
    await forAll((key) => cache.increment(key, 90))
    await a.restart()
    expect(await forAll((key) => change(cache, key))).toEqual([result])
    expect([await forAll((key) => other.get(key)), await other.get('bystander')]).toEqual([[left], 1])
  })

  it.each([
    { when: 'its poll opens the connection', idle: 1600 },
    { when: 'the snapshot has a tombstone', isDeleted: true },
    { when: 'ioredis is still reconnecting', usesIoredis: true },
  ])('increments the newest value if $when', async ({ idle = 0, isDeleted, usesIoredis }) => {
    const { a, cache, other } = await setUp(usesIoredis)
    if (isDeleted) await cache.deleteMany(KEYS)
    await command(a, 'SAVE')
    await forAll((key) => cache.increment(key, isDeleted ? 100 : 90))
    await a.restart()
    await new Promise((resolve) => setTimeout(resolve, idle))
    expect([await forAll((key) => cache.increment(key)), await forAll((key) => other.get(key))]).toEqual([[101], [101]])
  })

  it("doesn't commit a transaction whose stale read matches the snapshot", async () => {
    const { a, cache, other } = await setUp()
    const key = KEYS[0]!
    await command(a, 'SAVE')
    await cache.transaction(
      async (txn) => {
        const value = (await txn.get(key))!
        if (value === 10) {
          await other.increment(key, 90)
          await a.restart()
        }
        await txn.set(key, value + 1)
      },
      { retries: 1 },
    )
    expect(await other.get(key)).toBe(101)
  })

  it("can't acquire a lock that another client acquired after the snapshot", async () => {
    const { a, cache, other } = await setUp()
    await command(a, 'SAVE')
    const holdAll = async ([key, ...rest]: string[]): Promise<unknown> => {
      if (key !== undefined) return withLock(other, key, () => holdAll(rest), { ttl: '5m' })
      await a.restart()
      return forAll((name) => withLock(cache, name, () => 'taken', { timeout: 0 }).catch((error) => error.name))
    }
    expect(await holdAll(KEYS)).toEqual(['CacheLockError'])
  })
})
