/** The store of `@mtaio/core/express-session` in Fastify, whose session plugin takes the same stores. */
import { createRequire } from 'node:module'
import type { Cache } from '@mtaio/core'
import { SessionStore } from '@mtaio/core/express-session'
import fastify from 'fastify'
import { describe, expect, it, onTestFinished } from 'vitest'
import { Gate } from '../adapters/listen.js'
import { KINDS, sharedCaches } from '../adapters/shared-cache.js'

const require = createRequire(import.meta.url)
const { open } = sharedCaches()

function serve(cache: Cache, maxAge: number | undefined, gate: Gate) {
  const app = fastify()
  app.register(require('@fastify/cookie'))
  const secret = 'a secret with at least 32 characters'
  app.register(require('@fastify/session'), {
    store: new SessionStore(cache),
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
    if (params['*'] === 'logout') await session.destroy()
    return request.session?.user ?? 'nobody'
  })
  onTestFinished(() => app.close())
  return app
}

describe.each(KINDS.flatMap((kind) => [[kind, undefined] as const, [kind, 3_600_000] as const]))(
  'servers over %s, maxAge %s',
  (kind, maxAge) => {
    async function loggedIn() {
      const gate = new Gate()
      const caches = await open(kind)
      const apps = caches.map((cache) => serve(cache, maxAge, gate))
      const cookie = String((await apps[0]!.inject('/login')).headers['set-cookie']).split(';')[0]!
      const read = async (server: number, url: string) =>
        (await apps[server]!.inject({ url, headers: { cookie } })).body
      return { gate, read, sessions: caches[0].namespace('session') }
    }

    it('share logins, changes and logouts', async () => {
      const { read } = await loggedIn()
      expect([await read(1, '/'), await read(1, '/rename'), await read(0, '/')]).toEqual(['ada', 'grace', 'grace'])
      await read(1, '/logout')
      expect(await read(0, '/')).toBe('nobody')
    })

    it('renew a session with each request', async () => {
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
    ])('%s does not undo %s', async (slowPath, path, user) => {
      const { read, gate } = await loggedIn()
      const slow = read(0, slowPath)
      await gate.reached
      await read(1, path)
      gate.open()
      await slow
      expect(await read(1, '/')).toBe(user)
    })
  },
)
