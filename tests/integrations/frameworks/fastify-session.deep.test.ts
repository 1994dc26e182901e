/** The store of `@mtaio/core/express-session` in Fastify, whose session plugin takes the same stores. */
import { createRequire } from 'node:module'
import type { SessionStore as FastifyStore } from '@fastify/session'
import type { Cache } from '@mtaio/core'
import { SessionStore } from '@mtaio/core/express-session'
import fastify from 'fastify'
import { describe, expect, it, onTestFinished } from 'vitest'
import { Gate } from '../adapters/listen.js'
import { KINDS, sharedCaches } from '../adapters/shared-cache.js'

const require = createRequire(import.meta.url)
const { open } = sharedCaches()

const CURRENT = '@fastify/session'
/** The last version that saves with `set` instead of `compareAndSet`. */
const PREVIOUS = 'fastify-session-11.1'

function serve(plugin: string, cache: Cache, maxAge: number | undefined, gate = new Gate(), disableTouch = false) {
  const app = fastify()
  app.register(require('@fastify/cookie'))
  const secret = 'a secret with at least 32 characters'
  app.register(require(plugin), {
    store: new SessionStore(cache, { disableTouch }) satisfies FastifyStore,
    secret,
    cookie: { secure: false, maxAge },
  })
  app.get('/*', async (request: any) => {
    const { session, query, params } = request
    if ('slow' in query) await gate.pass()
    if (params['*'] === 'login') {
      await session.regenerate()
      request.session.user = query.user ?? 'ada'
    }
    if (params['*'] === 'rename') session.user = 'grace'
    if (params['*'] === 'forget') delete session.user
    if (params['*'] === 'sign-in') session.user = query.user ?? 'ada'
    if (params['*'] === 'show') return JSON.stringify(session)
    if (params['*'] === 'logout') await session.destroy()
    return request.session?.user ?? 'nobody'
  })
  onTestFinished(() => app.close())
  return app
}

/** Returns a function that sends requests and keeps the session cookie between them. */
function openBrowser() {
  let cookie = ''
  return async (app: ReturnType<typeof serve>, url: string): Promise<string> => {
    const { body, headers } = await app.inject({ url, headers: { cookie } })
    cookie = String(headers['set-cookie'] ?? cookie).split(';')[0]!
    return body
  }
}

describe.each(KINDS)('@fastify/session on %s', (kind) => {
  it.each([false, true])('keeps sessions after an upgrade from 11.1, with disableTouch: %s', async (disableTouch) => {
    const [oldCache, newCache] = await open(kind)
    const before = serve(PREVIOUS, oldCache, 3_600_000, undefined, disableTouch)
    const after = serve(CURRENT, newCache, 3_600_000, undefined, disableTouch)
    const [ada, bob, eve, visitor] = [openBrowser(), openBrowser(), openBrowser(), openBrowser()]
    const users = () => Promise.all([ada, bob, eve, visitor].map((visit) => visit(after, '/')))
    await Promise.all([ada(before, '/login'), bob(before, '/login?user=bob'), eve(before, '/login?user=eve')])
    await eve(before, '/logout')
    expect(await users()).toEqual(['ada', 'bob', 'nobody', 'nobody'])
    await Promise.all([ada(after, '/rename'), bob(after, '/login?user=admin')])
    expect(await users()).toEqual(['grace', 'admin', 'nobody', 'nobody'])
  })
})

describe.each(KINDS)('a logout with `delete session.user` on %s', (kind) => {
  it.each([
    ['/rename?slow', 'nobody'],
    ['/?slow', 'nobody'],
    ['/login?user=bob&slow', 'bob'],
  ])('and then a slower request to %s leave %s logged in', async (slowPath, user) => {
    const gate = new Gate()
    const caches = await open(kind)
    const [first, second] = [serve(CURRENT, caches[0], 3_600_000, gate), serve(CURRENT, caches[1], 3_600_000)]
    const visit = openBrowser()
    await visit(first, '/login')
    const slow = visit(first, slowPath)
    await gate.reached
    await visit(second, '/forget')
    gate.open()
    await slow
    expect(await visit(second, '/')).toBe(user)

    await visit(first, '/sign-in')
    expect(await visit(second, '/')).toBe('ada')
    const { value: json } = await caches[0].namespace<string>('session').values().next()
    expect(JSON.parse(json)).not.toHaveProperty('__mtaioLoaded')
    const shown = JSON.parse(await visit(second, '/show'))
    expect(Object.keys(shown).sort()).toEqual(['__fastifySessionMetadata', 'cookie', 'user'])
  })

  it("isn't undone by a slow save after another user has logged in without `regenerate`", async () => {
    const gate = new Gate()
    const caches = await open(kind)
    const [first, second] = [serve(CURRENT, caches[0], 3_600_000, gate), serve(CURRENT, caches[1], 3_600_000)]
    const visit = openBrowser()
    await visit(first, '/login')
    const slow = visit(first, '/rename?slow')
    await gate.reached
    for (const path of ['/forget', '/sign-in?user=bob', '/']) await visit(second, path)
    gate.open()
    await slow
    expect(await visit(second, '/')).toBe('bob')
  })
})

const SETUPS = [CURRENT, PREVIOUS].flatMap((plugin) =>
  KINDS.flatMap((kind) => [undefined, 3_600_000].map((maxAge) => [plugin, kind, maxAge] as const)),
)

describe.each(SETUPS)('servers with %s on %s, maxAge %s', (plugin, kind, maxAge) => {
  async function loggedIn() {
    const gate = new Gate()
    const caches = await open(kind)
    const apps = caches.map((cache) => serve(plugin, cache, maxAge, gate))
    const cookie = String((await apps[0]!.inject('/login')).headers['set-cookie']).split(';')[0]!
    const read = async (server: number, url: string) => (await apps[server]!.inject({ url, headers: { cookie } })).body
    return { gate, read, sessions: caches[0].namespace('session') }
  }

  it('share logins, session changes, and logouts', async () => {
    const { read } = await loggedIn()
    expect([await read(1, '/'), await read(1, '/rename'), await read(0, '/')]).toEqual(['ada', 'grace', 'grace'])
    await read(1, '/logout')
    expect(await read(0, '/')).toBe('nobody')
  })

  it("renew a session's TTL on each request", async () => {
    const { read, sessions } = await loggedIn()
    const { value: id } = await sessions.keys().next()
    await sessions.touch(id, '10m')
    await read(1, '/')
    expect(await sessions.ttl(id)).toBeGreaterThan(3000)
  })

  it.each([
    ['/?slow', '/logout', 'nobody'],
    ['/rename?slow', '/logout', 'nobody'],
    ['/?slow', '/rename', 'grace'],
    ['/?slow', '/login', 'nobody'],
    ['/rename?slow', '/login', 'nobody'],
  ])("an in-flight request to %s doesn't undo a later request to %s", async (slowPath, path, user) => {
    const { read, gate } = await loggedIn()
    const slow = read(0, slowPath)
    await gate.reached
    await read(1, path)
    gate.open()
    await slow
    expect(await read(1, '/')).toBe(user)
  })
})
