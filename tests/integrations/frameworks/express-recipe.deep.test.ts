/** The Express recipe in docs/frameworks.md, with the routes that an application would add. */
import type { RequestListener } from 'node:http'
import type { Cache } from '@mtaio/core'
import { createCache } from '@mtaio/distributed'
import { describe, expect, it, onTestFinished } from 'vitest'
import { evaluate } from '../../repository/docs/printed.js'
import { spanWith } from '../../repository/docs/run-recipe.js'
import { listen } from '../adapters/listen.js'
import { KINDS, sharedCaches, startDistantRedis } from '../adapters/shared-cache.js'
import { loadRecipe } from './framework-recipe.js'

const caches = sharedCaches()

const ROUTES = `
  const logins = new RateLimitStore(cache, { prefix: 'login:' })
  app.get('/login/:name', rateLimit({ limit: 2, store: logins }), (request, response) => {
    request.session.name = request.params.name
    response.end()
  })
  app.get('/unblock', (_request, response) => logins.resetAll().then(() => response.end()))
  app.get('/logout', (request, response) => request.session.destroy(() => response.end()))
  app.get('/logout-all', (request, response) => request.sessionStore.clear(() => response.end()))
  app.get('/me', (request, response) => response.send(request.session.name ?? 'anonymous'))
  export { app }`

async function start(shared: Cache) {
  const { app } = loadRecipe<{ app: RequestListener }>('express-rate-limit', { shared, append: ROUTES })
  const url = await listen(app)
  return async (path: string, cookie = '') => {
    const response = await fetch(url + path, { headers: { cookie } })
    return {
      status: response.status,
      body: await response.text(),
      cookie: response.headers.get('set-cookie')?.split(';')[0],
      remaining: response.headers.get('x-ratelimit-remaining'),
    }
  }
}

describe.each(KINDS)('the Express recipe with %s', (kind) => {
  it('keeps users separate, and a new server sees their logins and logouts', async () => {
    const [first, second] = await caches.open(kind)
    const send = await start(first)
    const cookies = [(await send('/login/ada')).cookie, (await send('/login/grace')).cookie, undefined]
    const namesOn = (get: typeof send) => Promise.all(cookies.map(async (cookie) => (await get('/me', cookie)).body))
    expect(await namesOn(send)).toEqual(['ada', 'grace', 'anonymous'])
    await send('/logout', cookies[0])
    expect(await namesOn(await start(second))).toEqual(['anonymous', 'grace', 'anonymous'])
  })

  it('resets a second limiter without affecting the first one or the sessions', async () => {
    const get = await start((await caches.open(kind))[0])
    const { cookie } = await get('/login/ada')
    expect([(await get('/login/grace')).status, (await get('/login/alan')).status]).toEqual([200, 429])
    await get('/unblock')
    expect((await get('/login/alan')).status).toBe(200)
    expect(await get('/me', cookie)).toMatchObject({ body: 'ada', remaining: '94' })
  })
})

it.runIf(KINDS.includes('Redis'))('Express fails only requests that have a session while Redis is down', async () => {
  const redis = await startDistantRedis()
  const [cache] = await caches.open('Redis', { nodes: redis.address, operationTimeout: '2s' })
  const get = await start(cache)
  const { cookie } = await get('/login/ada')
  await redis.stop()
  expect(await Promise.all([get('/me', cookie), get('/me')])).toMatchObject([{ status: 500 }, { status: 200 }])
})

describe.runIf(KINDS.includes('Redis'))('the Express recipe on Redis', () => {
  it('keeps its sessions when another cache that moved to the same server is cleared', async () => {
    const open = (code: string) => evaluate<Cache>(`return ${code}`, { createCache, url: caches.redis().address })
    const [sessions, pages] = [await open('createCache(url)'), await open(spanWith('frameworks.md', 'createCache('))]
    for (const cache of [sessions, pages]) onTestFinished(() => cache.close())
    const get = await start(sessions.with({ timeout: '20s' }))
    const { cookie } = await get('/login/ada')
    await pages.with({ timeout: '20s' }).clear()
    expect((await get('/me', cookie)).body).toBe('ada')
  })

  it('needs an old encryption key for renewed sessions, until the store is cleared', async () => {
    const [oldKey, newKey] = [new Uint8Array(32).fill(1), new Uint8Array(32).fill(2)]
    const deploy = async (...encryption: Uint8Array[]) =>
      start((await caches.open('Redis', { namespace: 'rotation', encryption }))[0])
    const [before, during, after] = [await deploy(oldKey), await deploy(newKey, oldKey), await deploy(newKey)]
    const { cookie } = await before('/login/ada')
    expect((await during('/me', cookie)).body).toBe('ada')
    expect((await after('/me', cookie)).status).toBe(500)
    await during('/logout-all')
    expect(await after('/me', cookie)).toMatchObject({ status: 200, body: 'anonymous' })
  })
})

it("a second limiter is refused without a prefix, and with one, can't extend the first one's limit", async () => {
  const [shared] = await caches.open('TTLCache')
  const load = (options: string) => {
    const append = `
      app.get('/search', rateLimit({ limit: 5, windowMs: 1, store: new RateLimitStore(cache, ${options}) }), (_, response) => response.end())
      ${ROUTES}`
    return loadRecipe<{ app: RequestListener }>('express-rate-limit', { shared, append }).app
  }
  expect(() => load('undefined')).toThrow('needs a prefix')
  const url = await listen(load("{ prefix: 'search:' }"))
  const statuses: number[] = []
  for (let time = 0; time < 4; time++) {
    await fetch(`${url}/search`)
    statuses.push((await fetch(`${url}/login/ada`)).status)
  }
  expect(statuses).toEqual([200, 200, 429, 429])
})
