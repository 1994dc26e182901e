/** Express servers that share sessions and limits, over each kind of cache. */
import { once } from 'node:events'
import type { AddressInfo } from 'node:net'
import { type Cache, TTLCache } from '@mtaio/core'
import { SessionStore } from '@mtaio/core/express-session'
import { RateLimitStore } from '@mtaio/core/rate-limit'
import { DistributedCache } from '@mtaio/distributed'
import { CacheNode } from '@mtaio/distributed/node'
import express, { type Express, type NextFunction, type Request, type Response } from 'express'
import { rateLimit } from 'express-rate-limit'
import session from 'express-session'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest'

declare module 'express-session' {
  interface SessionData {
    user: string
  }
}

const nodes = [new CacheNode({ port: 0 }), new CacheNode({ port: 0 }), new CacheNode({ port: 0 })]
const ends: (() => unknown)[] = []

beforeAll(() => Promise.all(nodes.map((node) => node.start())))
afterAll(() => Promise.all(nodes.map((node) => node.stop())))
afterEach(async () => {
  for (const end of ends.splice(0).reverse()) await end()
})

async function listen(app: Express) {
  app.use((error: Error & { code?: string }, _: Request, response: Response, _next: NextFunction) => {
    response.status(500).send(error.name)
  })
  const server = app.listen(0, '127.0.0.1')
  await once(server, 'listening')
  const stop = async () => {
    server.closeAllConnections()
    if (server.listening) await once(server.close(), 'close')
  }
  ends.push(stop)
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, stop }
}

const withSessions = (cache: Cache) => {
  const app = express()
  const store = new SessionStore(cache)
  const cookie = { maxAge: 3_600_000 }
  app.use(session({ store, secret: 'test', resave: false, saveUninitialized: false, cookie }))
  app.get('/login/:user', (request, response) => {
    request.session.user = request.params.user
    response.send('welcome')
  })
  app.get('/remember', (request, response) => {
    request.session.cookie.maxAge = 30 * 86_400_000
    response.send('remembered')
  })
  app.get('/age', (request, response) => void response.send(String(request.session.cookie.originalMaxAge)))
  app.get('/logout', (request, response, next) => {
    request.session.destroy((error) => (error ? next(error) : response.send('bye')))
  })
  app.get('/', (request, response) => void response.send(request.session.user ?? 'nobody'))
  return listen(app)
}
const login = async (url: string) => {
  const response = await fetch(`${url}/login/ada`)
  // The session is stored before the last byte is sent.
  await response.text()
  return response.headers.get('set-cookie')!.split(';')[0]!
}
const read = async (url: string, cookie: string) => (await fetch(url, { headers: { cookie } })).text()

const shared = new TTLCache()

describe.each<[string, () => Cache]>([
  ['one cache', () => shared],
  [
    'a cluster',
    () => {
      const cache = new DistributedCache({ nodes: nodes.map(({ address }) => address) })
      ends.push(() => cache.close())
      return cache
    },
  ],
])('Express servers backed by %s', (_kind, open) => {
  beforeEach(() => open().clear())

  it('share logins and logouts, and keep a login across a restart', async () => {
    const [first, second] = [await withSessions(open()), await withSessions(open())]
    const cookie = await login(first.url)
    expect(await read(second.url, cookie)).toBe('ada')
    await first.stop()
    const restarted = await withSessions(open())
    expect(await read(restarted.url, cookie)).toBe('ada')
    expect(await read(`${second.url}/logout`, cookie)).toBe('bye')
    expect(await read(restarted.url, cookie)).toBe('nobody')
  })

  it("save the session when only its cookie's maxAge changes", async () => {
    const [first, second] = [await withSessions(open()), await withSessions(open())]
    const cookie = await login(first.url)
    await read(`${first.url}/remember`, cookie)
    expect(Math.ceil(Number(await read(`${second.url}/age`, cookie)) / 1000)).toBe(30 * 86_400)
    expect(await read(second.url, cookie)).toBe('ada')
  })

  it('count each concurrent request once toward a shared rate limit', async () => {
    const limited = () => {
      const app = express()
      app.use(
        rateLimit({
          windowMs: 3_600_000,
          limit: 60,
          store: new RateLimitStore(open(), { prefix: 'rl:' }),
          legacyHeaders: true,
        }),
      )
      app.get('/', (_, response) => void response.send('ok'))
      return listen(app)
    }
    const servers = [await limited(), await limited()]
    const answers = await Promise.all(Array.from({ length: 100 }, (_, at) => fetch(servers[at % 2]!.url)))
    expect(answers.filter(({ status }) => status === 200)).toHaveLength(60)
    expect(answers.filter(({ status }) => status === 429)).toHaveLength(40)
    const left = answers.map(({ headers }) => Number(headers.get('x-ratelimit-remaining'))).sort((a, b) => b - a)
    expect(left.slice(0, 60)).toEqual(Array.from({ length: 60 }, (_, at) => 59 - at))
  })
})

describe.each<[string, string, () => Promise<[Cache, stop: () => Promise<unknown>, patient?: Cache]>]>([
  [
    'a cache that is closed',
    'CacheClosedError',
    async () => {
      const cache = new TTLCache()
      return [cache, () => cache.close()]
    },
  ],
  [
    'a cluster that is down',
    'CacheConnectionError',
    async () => {
      const node = new CacheNode({ port: 0 })
      await node.start()
      const cache = new DistributedCache({ nodes: [node.address], operationTimeout: '200ms' })
      cache.on('error', () => {})
      ends.push(() => cache.close())
      // On a busy machine, calls that should succeed can take longer than the short timeout.
      const patient = cache.with({ timeout: '20s' })
      await patient.set('connected', true)
      return [cache, () => node.stop(), patient]
    },
  ],
])('Express backed by %s', (_kind, name, open) => {
  /** On a busy machine, the operation can time out before the connection is refused. */
  const classOf = (text: string) => text.replace('CacheTimeoutError', 'CacheConnectionError')

  it("fails a request that has a session with the cache's error", async () => {
    const [cache, stop, patient = cache] = await open()
    const { url } = await withSessions(cache)
    const cookie = await login((await withSessions(patient)).url)
    await stop()
    expect(classOf(await read(url, cookie))).toBe(name)
  })

  it.each([
    [true, 200, 'ok'],
    [false, 500, name],
  ])('the rate limiter honors passOnStoreError: %s', async (passOnStoreError, status, text) => {
    const [cache, stop] = await open()
    const app = express()
    app.use(
      rateLimit({
        store: new RateLimitStore(cache, { prefix: 'rl:' }),
        passOnStoreError,
        logger: { warn() {}, error() {} } as never,
      }),
    )
    app.get('/', (_, response) => void response.send('ok'))
    const { url } = await listen(app)
    await stop()
    const answer = await fetch(url)
    expect([answer.status, classOf(await answer.text())]).toEqual([status, text])
  })
})
