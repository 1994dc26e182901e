/** Compares `NestThrottlerStorage` with the built-in storage of `@nestjs/throttler`. */
import { createRequire } from 'node:module'
import { NestThrottlerStorage } from '@mtaio/core/rate-limit'
import { DistributedCache } from '@mtaio/distributed'
import { describe, expect, it, onTestFinished } from 'vitest'
import { fillMemory } from '#kit/faults/server-trouble.js'
import { IN_MEMORY, startRedisServer } from '#kit/servers/redis-server.js'
import { KINDS, sharedCaches } from '../adapters/shared-cache.js'

const require = createRequire(import.meta.url)
const { ThrottlerStorageService } = require('@nestjs/throttler')
const { open } = sharedCaches()

const HOUR = 3_600_000
const LIMITS = [0, -1, 1, 2.5, Number.POSITIVE_INFINITY]

/** Returns what the guard shows a client, with times in hours. */
async function answersOf(storage: any, key: string, ttl: number, limits: number[], blockDuration: number) {
  const answers: unknown[] = []
  for (const limit of limits) {
    const record = await storage.increment(key, ttl, limit, blockDuration, 'default')
    const seconds = record.isBlocked ? record.timeToBlockExpire : record.timeToExpire
    answers.push([record.isBlocked || record.totalHits, Math.max(0, Math.round(seconds / 3600))])
  }
  return answers
}

describe.each(KINDS)('NestThrottlerStorage over %s', (kind) => {
  const expectAlike = async (key: string, ttl: number, limits: number[], blockDuration: number) => {
    const own = new ThrottlerStorageService()
    onTestFinished(() => own.onApplicationShutdown())
    const ours = new NestThrottlerStorage((await open(kind))[0])
    const expected = await answersOf(own, key, ttl, limits, blockDuration)
    expect(await answersOf(ours, key, ttl, limits, blockDuration), `limits ${limits}`).toEqual(expected)
  }

  it.each([
    [0, 0],
    [0, HOUR],
    [-1, -1],
    [HOUR, 0],
    [HOUR + 0.5, 2 * HOUR],
    [20_000 * HOUR, 20_000 * HOUR],
    [Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY],
  ])("matches Nest's built-in storage with ttl %d and blockDuration %d", async (ttl, blockDuration) => {
    await Promise.all(LIMITS.map((limit) => expectAlike('a', ttl, Array(5).fill(limit), blockDuration)))
  })

  it('blocks a client when its limit is lowered, and keeps the block when the limit is raised', () =>
    expectAlike('a', HOUR, [9, 9, 9, 1, 9], 2 * HOUR))

  it.each(['a'.repeat(70_000), '\ud800'])('limits a client with an overlong or malformed key (case %#)', (key) =>
    expectAlike(key, HOUR, [1, 1], HOUR),
  )

  it('allows exactly the limit when two servers receive concurrent requests', async () => {
    const storages = (await open(kind)).map((cache) => new NestThrottlerStorage(cache))
    const request = (_: unknown, at: number) => storages[at % 2]!.increment('a', HOUR, 20, HOUR, 'default')
    const records = [...(await Promise.all(Array.from({ length: 60 }, request))), await request(0, 0)]
    expect(records.filter(({ isBlocked }) => !isBlocked)).toHaveLength(20)
  })

  it("rejects with CacheValueError when the stored counter isn't a number", async () => {
    const [cache] = await open(kind)
    await cache.namespace('throttler').set('default:a', 'text')
    const increment = new NestThrottlerStorage(cache).increment('a', HOUR, 1, HOUR, 'default')
    await expect(increment).rejects.toMatchObject({ name: 'CacheValueError' })
  })
})

it.runIf(KINDS.includes('Redis'))(
  'NestThrottlerStorage rejects on a wrong password, but counts in the process in an outage',
  async () => {
    const server = await startRedisServer({ args: [...IN_MEMORY, '--requirepass', 'right'] })
    const storageWith = (password: string) => {
      const cache = new DistributedCache({ nodes: [`127.0.0.1:${server.port}`], password })
      cache.on('error', () => {})
      onTestFinished(() => cache.close())
      return new NestThrottlerStorage(cache)
    }
    await expect(storageWith('wrong').increment('a', HOUR, 1, HOUR, 'default')).rejects.toMatchObject({
      message: expect.stringContaining('WRONGPASS'),
    })
    const storage = storageWith('right')
    await storage.increment('a', HOUR, 1, HOUR, 'default')
    await server.kill()
    expect(await storage.increment('a', HOUR, 1, HOUR, 'default')).toMatchObject({ isBlocked: false })
    expect(await storage.increment('a', HOUR, 0, HOUR, 'default')).toMatchObject({ isBlocked: true })
  },
)

it.runIf(KINDS.includes('Redis')).each(['down', 'full'])(
  'NestThrottlerStorage allows 5 of 50 requests while Redis is %s',
  async (trouble) => {
    const server = await startRedisServer()
    const cache = new DistributedCache({ nodes: [`127.0.0.1:${server.port}`] })
    cache.on('error', () => {})
    onTestFinished(() => cache.close().then(() => server.kill()))
    await cache.start()
    const storage = new NestThrottlerStorage(cache)
    await (trouble === 'down' ? server.kill() : fillMemory(server))
    let allowed = 0
    for (let burst = 0; burst < 2; burst++) {
      const requests = Array.from({ length: 25 }, () => storage.increment('a', HOUR, 5, HOUR, 'default'))
      allowed += (await Promise.all(requests)).filter(({ isBlocked }) => !isBlocked).length
    }
    expect(allowed).toBe(5)
    expect(await storage.increment('b', HOUR, 5, HOUR, 'default')).toMatchObject({ isBlocked: false })
  },
)
