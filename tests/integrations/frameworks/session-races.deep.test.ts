/** Overlapping saves over HTTP, with Express, Passport, and Fastify. */
import { createRequire } from 'node:module'
import type { Cache } from '@mtaio/core'
import { SessionStore } from '@mtaio/core/express-session'
import fastify from 'fastify'
import { describe, expect, it, onTestFinished } from 'vitest'
import { drawnCases } from '#kit/random-cases.js'
import { checkLaterConflict, checkRandomRace } from '../adapters/session-model.js'
import { describeSessionRaces, late } from '../adapters/session-races.js'
import { type Fields, type Handler, type Send, serveExpress, Visitor } from '../adapters/session-visitor.js'
import { KINDS, sharedCaches } from '../adapters/shared-cache.js'

const require = createRequire(import.meta.url)
const { open } = sharedCaches()

/** @param cache - Without one, the plugin uses its own store. */
function fastifyApp(cache?: Cache) {
  const app = fastify()
  app.register(require('@fastify/cookie'))
  app.register(require('@fastify/session'), {
    store: cache && new SessionStore(cache),
    secret: 'a secret with at least 32 characters',
    cookie: { secure: false, maxAge: 600_000 },
  })
  onTestFinished(() => app.close())
  return app
}

function serveFastify(caches: readonly Cache[]): Send {
  const routes: Array<Parameters<Send>[2]> = []
  const apps = caches.map((cache) =>
    fastifyApp(cache).get('/:route', (request: any) => routes[request.params.route]!(request).then(() => 'done')),
  )
  return async (server, cookie, route) =>
    (await apps[server]!.inject({ url: `/${routes.push(route) - 1}`, headers: { cookie } })).headers['set-cookie']
}

describe.each(KINDS)('on %s', (kind) => {
  describe.each([
    ['Express', async () => serveExpress(await open(kind))],
    [
      'Express with `resave` and `rolling`',
      async () => serveExpress(await open(kind), { resave: true, rolling: true }),
    ],
    ['Fastify', async () => serveFastify(await open(kind))],
  ])('%s', (_name, serve) => {
    describeSessionRaces(serve)

    it("in random races, the result is one request's session, or both in some order", async () => {
      const send = await serve()
      for (const seed of drawnCases(300)) await checkRandomRace(send, seed)
    })

    it('a request whose saves were replayed never undoes a later change, or leaves what it has taken back', async () => {
      const send = await serve()
      for (const seed of drawnCases(60)) await checkLaterConflict(send, seed)
    })
  })

  describe('Passport', () => {
    async function loggedIn() {
      const passport = new (require('passport').Passport)()
      passport.serializeUser((user: string, done: any) => done(null, user))
      passport.deserializeUser((user: string, done: any) => done(null, user))
      const oauth = { authorizationURL: 'http://127.0.0.1/', tokenURL: 'http://127.0.0.1/', clientID: 'test' }
      const strategy = new (require('passport-oauth2'))({ ...oauth, state: true }, () => {})
      const visitor = new Visitor(
        await serveExpress(await open(kind), {}, [passport.session(), require('connect-flash')()]),
      )
      await visitor.request((_, request) => new Promise((done) => request.login('ada', done)))
      return { visitor, states: strategy._stateStore }
    }
    const addToCart = late((session, request) => (session.cart = `tea for ${request.user}`))

    it('keeps a cart while the OAuth callback deletes its state', async () => {
      const { visitor, states } = await loggedIn()
      let state = ''
      await visitor.request((_, request) => states.store(request, (_error: unknown, made: string) => (state = made)))
      const callback: Handler = (_, request) =>
        states.verify(request, state, (_error: unknown, isValid: boolean) => expect(isValid).toBe(true))
      expect(await visitor.race({}, addToCart, callback)).toEqual({ passport: { user: 'ada' }, cart: 'tea for ada' })
    })

    it("doesn't let a slower request undo `logout()`", async () => {
      const { visitor } = await loggedIn()
      const logOut: Handler = (_, request) => new Promise((done) => request.logout(done))
      expect(await visitor.race({}, addToCart, logOut)).toEqual({})
    })

    it.each<[string, Fields, Handler, Fields]>([
      ['a top-level message', { message: 'Saved' }, (session) => delete session.message, {}],
      ["connect-flash's message", { flash: { info: ['Saved'] } }, (_, request) => request.flash('info'), { flash: {} }],
    ])('keeps the logout of Passport 0.5 before or after a page takes %s', async (_name, initial, page, left) => {
      const logOut: Handler = (session) => delete session.passport.user
      for (const [slow, fast] of [
        [logOut, page],
        [page, logOut],
      ] as const) {
        const { visitor } = await loggedIn()
        expect(await visitor.race(initial, late(slow), fast)).toEqual({ passport: {}, ...left })
      }
    })
  })

  describe("Fastify acts as with the plugin's own store", () => {
    async function logIn(cache: Cache | undefined, regenerate: (request: any) => Promise<void>): Promise<Fields> {
      const app = fastifyApp(cache)
      const schema = { response: { 200: { type: 'object', additionalProperties: true } } }
      app.get('/cart', async (request: any) => Object.assign(request.session, { cart: 'tea', csrf: 'old' }).cart)
      app.get('/login', async (request: any) => {
        await regenerate(request)
        return Object.assign(request.session, { user: 'ada', csrf: 'new' }).user
      })
      app.get('/session', { schema }, async (request: any) => request.session)
      let [cookie, body] = ['', '']
      for (const url of ['/cart', '/login', '/session']) {
        const response = await app.inject({ url, headers: { cookie } })
        cookie = String(response.headers['set-cookie']).split(';')[0]!
        body = response.body
      }
      return JSON.parse(body)
    }
    const isData = (name: string) => !['cookie', '__fastifySessionMetadata'].includes(name)

    it.each([
      [
        "copies the session's entries back after `regenerate()`",
        async (request: any) => {
          const entries = Object.entries(request.session).filter(([name]) => isData(name))
          await request.session.regenerate()
          Object.assign(request.session, Object.fromEntries(entries))
        },
      ],
      [
        'keeps every key but a CSRF token',
        ({ session }: any) =>
          session.regenerate(Object.keys(session).filter((name) => isData(name) && name !== 'csrf')),
      ],
    ])('if a login %s, and a route returns the session', async (_name, regenerate) => {
      const [cache] = await open(kind)
      const [ours, theirs] = [await logIn(cache, regenerate), await logIn(undefined, regenerate)]
      expect(ours).toMatchObject({ user: 'ada', cart: 'tea', csrf: 'new' })
      expect(Object.keys(ours)).toEqual(Object.keys(theirs))
    })
  })
})
