/**
 * Acquiring a lock makes the near cache check its subscription. That check must not cause extra connections or make
 * other reads miss.
 */
import { withLock } from '@mtaio/core'
import type { SharedCache } from '@mtaio/distributed'
import { Redis } from 'ioredis'
import { describe, expect, it, onTestFinished } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { IN_MEMORY, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { errorsOf, until } from '../freshness/scopes/fixture.js'

const PATIENT = { operationTimeout: 20 }
const NEAR = { ...PATIENT, nearCache: true }
const WITHOUT_TRACKING = { args: [...IN_MEMORY, '--rename-command', 'CLIENT', ''] }

async function isNearHit(cache: SharedCache, key: string): Promise<boolean> {
  const before = cache.getStats().near!.hits
  await cache.get(key)
  return cache.getStats().near!.hits > before
}

const untilNearHit = (cache: SharedCache, key: string) =>
  until(async () => expect(await isNearHit(cache, key)).toBe(true))

describe.runIf(requireRedis())('locks with a near cache', () => {
  it("don't cause a reconnect storm while a server at maxclients rejects the subscription", async () => {
    const server = await startRedisServer()
    const proxy = await FaultProxy.open(server.port)
    // The 250 ms between attempts count from the first subscription, so the measurement has to include it.
    const startedAt = performance.now()
    const cache = openCache([proxy], NEAR)
    errorsOf(cache)
    await cache.set('bystander', 1)
    await untilNearHit(cache, 'bystander')
    // This connection stays open, because the full server would accept no new one.
    const admin = new Redis({ host: '127.0.0.1', port: server.port })
    onTestFinished(() => admin.disconnect())
    await admin.call('CONFIG', 'SET', 'maxclients', '2')
    expect(await admin.call('CLIENT', 'KILL', 'TYPE', 'pubsub')).toBe(1)
    // Losing the subscription replaces the command connection too, which takes more attempts the later the server sees
    // the old one close. Wait for a read over the new connection, so that only attempts to subscribe are counted.
    await until(async () => expect(await isNearHit(cache, 'bystander')).toBe(false))

    const acceptedBefore = proxy.accepted
    for (let count = 0; count < 100; count++) await withLock(cache, 'k', () => {})
    // The limit is a rate, so a slow machine is allowed more attempts.
    const seconds = (performance.now() - startedAt) / 1000
    expect(proxy.accepted - acceptedBefore).toBeLessThanOrEqual(4 * seconds)
    expect(await isNearHit(cache, 'bystander')).toBe(false)

    await admin.call('CONFIG', 'SET', 'maxclients', '100')
    await untilNearHit(cache, 'bystander')
  })

  it('leave most other reads as near cache hits on a server without client tracking', async () => {
    const server = await startRedisServer(WITHOUT_TRACKING)
    // The subscription connects last and gets the faster link, so its check is only late if it takes a second round
    // trip.
    let lot = 0
    const proxy = await FaultProxy.open(server.port, { random: () => lot })
    const cache = openCache([proxy], NEAR)
    await cache.set('unrelated', 1)
    lot = 0.5
    await untilNearHit(cache, 'unrelated')
    proxy.begin({ what: 'latency', direction: 'replies', ms: 20 }, 0.5)

    let hits = 0
    const call = async (key: string): Promise<void> => {
      for (let count = 0; count < 10; count++) {
        await withLock(cache, key, async () => {
          const { near } = cache.getStats()
          const reading = cache.get('unrelated')
          hits += cache.getStats().near!.hits - near!.hits
          await reading
        })
      }
    }
    await Promise.all(Array.from({ length: 8 }, (_, caller) => call(`k${caller}`)))
    // A busy machine makes some of these 80 reads miss. If the check took a second round trip, nearly all would miss.
    expect(hits).toBeGreaterThan(40)
  })

  it("let a holder read the previous holder's write on a server without client tracking", async () => {
    const server = await startRedisServer(WITHOUT_TRACKING)
    let lot = 0.9
    const proxy = await FaultProxy.open(server.port, { random: () => lot })
    const [cache, other] = [openCache([proxy], NEAR), openCache([server], PATIENT)]
    await cache.set('count', 1)
    // The subscription connects at the first read, so the fault below hits that connection alone.
    lot = 0
    await untilNearHit(cache, 'count')
    const silence = { what: 'silence', direction: 'replies' } as const
    proxy.begin(silence, 0.5)
    await withLock(other, 'k', () => other.set('count', 2))
    expect(await withLock(cache, 'k', () => cache.get('count'))).toBe(2)
    proxy.end(silence)
    await untilNearHit(cache, 'count')
  })
})
