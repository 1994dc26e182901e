/** An Express logout that checks the session first, while real replicas can't confirm that session. */
import { promisify } from 'node:util'
import { SessionStore } from '@mtaio/core/express-session'
import express from 'express'
import session from 'express-session'
import { expect, it } from 'vitest'
import { openCacheWithFixedIds } from '#kit/clients/open-cache.js'
import { requireRedis } from '#kit/servers/redis-server.js'
import { startDurable } from '#kit/servers/restartable-server.js'
import { listen } from './listen.js'

it.runIf(requireRedis())(
  'a logout fails visibly during the wait, and lasts after it',
  { timeout: 120_000 },
  async () => {
    const servers = await Promise.all([startDurable(), startDurable()])
    const open = () => {
      const cache = openCacheWithFixedIds(servers, { operationTimeout: 10 })
      cache.on('error', () => undefined)
      return cache
    }
    /** Serves one request with a cache of its own, as a serverless function does. */
    const request = async (path: string, cookie = '') => {
      await using cache = open()
      const app = express()
      app.use(session({ store: new SessionStore(cache), secret: 'test', resave: false, saveUninitialized: false }))
      app.use(async ({ session, query }: any, response) => {
        if (query.login) session.user = query.login
        if ('logout' in query && session.user) await promisify(session.destroy.bind(session))()
        response.send(session.user ?? 'nobody')
      })
      const response = await fetch((await listen(app)) + path, { headers: { cookie } })
      const text = await response.text()
      return { user: response.ok ? text : response.status, cookie: response.headers.getSetCookie()[0]?.split(';')[0] }
    }
    const [ada, bystander] = [await request('/?login=ada'), await request('/?login=bystander')]
    await open().repair()

    await servers[1].kill()
    await servers[0].restart()
    expect((await request('/?logout', ada.cookie)).user).toBe(500)

    // Stands in for 30 seconds.
    const countdowns = open().namespace('session-outages', { originals: true })
    const { value: server } = await countdowns.keys().next()
    await countdowns.set(server, true, (await countdowns.ttl(server))! - 30)
    expect((await request('/?logout', ada.cookie)).user).toBe('nobody')
    const again = await request('/?login=ada', ada.cookie)

    await servers[1].start()
    await open().repair()
    const users = await Promise.all(
      [ada, again, bystander].map(async ({ cookie }) => (await request('/', cookie)).user),
    )
    expect(users).toEqual(['nobody', 'ada', 'bystander'])
  },
)
