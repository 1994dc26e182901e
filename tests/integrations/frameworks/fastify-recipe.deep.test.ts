/** The store for @fastify/rate-limit in docs/frameworks.md. */

import { createRequire } from 'node:module'
import type { Cache } from '@mtaio/core'
import fastify, { type FastifyInstance, type InjectOptions, type onRequestAsyncHookHandler } from 'fastify'
import { describe, expect, it, onTestFinished } from 'vitest'
import { KINDS, sharedCaches, startDistantRedis } from '../adapters/shared-cache.js'
import { loadRecipe } from './framework-recipe.js'

const rateLimit = createRequire(import.meta.url)('@fastify/rate-limit')
const RECIPE = 'FastifyRateLimitStore'
const caches = sharedCaches()
const ok = async () => 'ok'

type Setup = (app: FastifyInstance, options: object) => Promise<void>

/** Without a cache, the server uses the plugin's own store. */
async function startServer(shared: Cache | undefined, setup: Setup): Promise<FastifyInstance> {
  const app = fastify()
  onTestFinished(() => app.close())
  const store = shared && { store: loadRecipe<{ Store: unknown }>(RECIPE, { shared }).Store }
  await setup(app, { ...store, max: 5, timeWindow: '1h', skipOnError: true })
  return app
}

/** Sends each request ten times, spread over the servers, and returns how often each was allowed. */
async function countAllowed(apps: FastifyInstance[], ...requests: (string | InjectOptions)[]): Promise<number[]> {
  const counts: number[] = []
  for (const request of requests) {
    const responses = await Promise.all(Array.from({ length: 10 }, (_, n) => apps[n % apps.length]!.inject(request)))
    counts.push(responses.filter(({ statusCode }) => statusCode === 200).length)
  }
  return counts
}

const routeLimits: Setup = async (app, options) => {
  await app.register(rateLimit, options)
  for (const path of ['/', '/about']) app.get(path, ok)
  for (const path of ['/login', '/reset']) app.get(path, { config: { rateLimit: { max: 2 } } }, ok)
}

const manualLimits =
  (limits: Record<string, number>): Setup =>
  async (app, options) => {
    await app.register(rateLimit, { ...options, global: false })
    const limiter = app.getDecorator<(options: object) => onRequestAsyncHookHandler>('rateLimit')
    for (const [path, max] of Object.entries(limits)) app.get(path, { onRequest: limiter({ max }) }, ok)
  }

describe.each([...KINDS, "the plugin's own store"])('@fastify/rate-limit with %s', (kind) => {
  async function startServers(setup: Setup): Promise<FastifyInstance[]> {
    const shared = KINDS.includes(kind) ? await caches.open(kind) : [undefined]
    return Promise.all(shared.map((cache) => startServer(cache, setup)))
  }

  it('counts each client and each route limit separately, across servers', async () => {
    const apps = await startServers(routeLimits)
    const otherClient = { url: '/', remoteAddress: '127.0.0.2' }
    expect(await countAllowed(apps, '/', '/about', '/login', '/reset', otherClient)).toEqual([5, 0, 2, 2, 5])
    const { statusCode, headers } = await apps[0]!.inject('/')
    expect([statusCode, Math.round(Number(headers['retry-after']) / 3600)]).toEqual([429, 1])
  })

  it('gives each app.rateLimit() limiter its own counter, even if their settings are equal', async () => {
    const apps = await startServers(manualLimits({ '/search': 4, '/login': 2, '/reset': 2 }))
    expect(await countAllowed(apps, '/search', '/login', '/reset')).toEqual([4, 2, 2])
  })

  it('gives each registration of the plugin its own counter', async () => {
    const apps = await startServers(async (app, options) => {
      for (const prefix of ['/api', '/admin']) await app.register((scope) => routeLimits(scope, options), { prefix })
    })
    expect(await countAllowed(apps, '/api', '/admin')).toEqual([5, 5])
  })
})

it.each(KINDS)('keeps the counts in %s when a deployment adds a limiter with other settings', async (kind) => {
  const [first, second] = await caches.open(kind)
  const before = await startServer(first, manualLimits({ '/login': 2 }))
  expect(await countAllowed([before], '/login')).toEqual([2])
  const after = await startServer(second, manualLimits({ '/search': 4, '/login': 2 }))
  expect(await countAllowed([after], '/search', '/login')).toEqual([4, 0])
})

it.runIf(KINDS.includes('Redis'))('the Fastify rate limit recipe allows requests while Redis is down', async () => {
  const redis = await startDistantRedis()
  const [cache] = await caches.open('Redis', { nodes: redis.address, operationTimeout: '2s' })
  const app = await startServer(cache, routeLimits)
  await redis.stop()
  expect(await countAllowed([app], '/')).toEqual([10])
})

it('the Fastify rate limit recipe keeps at most 100,000 counters in memory', async () => {
  const { counts } = loadRecipe<{ counts: Cache<number> }>(RECIPE, { append: 'export { counts }' })
  for (let client = 0; client <= 100_000; client++) await counts.increment(String(client))
  expect(counts.getStats().evictions).toBe(1)
})
