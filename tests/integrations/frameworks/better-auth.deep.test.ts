/** The recipe of docs/sessions.md as the secondary storage of Better Auth. */
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { setTimeout as sleep } from 'node:timers/promises'
import { pathToFileURL } from 'node:url'
import { type Cache, TTLCache } from '@mtaio/core'
import { createCache } from '@mtaio/distributed'
import { transformSync } from 'esbuild'
import { describe, expect, it, onTestFinished } from 'vitest'
import { openCache, openCacheWithFixedIds } from '#kit/clients/open-cache.js'
import { fillMemory, stall } from '#kit/faults/server-trouble.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { startDurable } from '#kit/servers/restartable-server.js'
import { snippetsOf } from '../../repository/docs/snippets.js'

const load = (name: string) => import(pathToFileURL(createRequire(import.meta.url).resolve(name)).href)
const { betterAuth } = await load('better-auth')
const { createAuthMiddleware } = await load('better-auth/api')
const { memoryAdapter } = await load('better-auth/adapters/memory')

const page = readFileSync(new URL('../../../docs/sessions.md', import.meta.url), 'utf8')
const [snippet] = snippetsOf('sessions.md', page.slice(page.indexOf('## Better Auth')))
const { code } = transformSync(snippet!.code, { loader: 'ts', format: 'iife', globalName: 'recipe' })
const storageOver = new Function('createCache', `${code}\nreturn recipe.secondaryStorage`)

const setup = /## Better Auth.*?```js\n(.*?)```/s.exec(page)![1]!.replace(/^import .*|^export /gm, '')
const authOver = new Function(
  'betterAuth',
  'createAuthMiddleware',
  'secondaryStorage',
  'yourOptions',
  `${setup}\nreturn auth`,
)

const ORIGIN = 'http://localhost:3000'
const DAY = 86_400

/** Replaces `createCache`, and receives the recipe's options. */
type CacheFactory = (url: unknown, options: object) => Cache

/** Returns an application whose requests go straight to the handler of Better Auth. */
function openApp(cache: Cache | CacheFactory, options: object = {}) {
  const resetTokens: string[] = []
  const storage = storageOver(typeof cache === 'function' ? cache : () => cache)
  const withOptions = (recipe: object) => betterAuth({ ...recipe, ...options })
  const auth = authOver(withOptions, createAuthMiddleware, storage, {
    baseURL: ORIGIN,
    secret: 'a secret for this test alone, 0123456789',
    database: memoryAdapter({ user: [], account: [], session: [], verification: [] }),
    session: { expiresIn: 400 * DAY },
    emailAndPassword: {
      enabled: true,
      // Real hashing would take most of the test's time.
      password: { hash: async (text: string) => text, verify: async () => true },
      sendResetPassword: async ({ token }: { token: string }) => void resetTokens.push(token),
    },
    logger: { disabled: true },
    telemetry: { enabled: false },
  })
  const post = (path: string, body: object, cookie = ''): Promise<Response> => {
    const headers = { cookie, origin: ORIGIN, 'content-type': 'application/json' }
    return auth.handler(
      new Request(`${ORIGIN}/api/auth/${path}`, { method: 'POST', headers, body: JSON.stringify(body) }),
    )
  }
  /** Returns the cookie of the new session, or `undefined` if the request has failed. */
  const sign = async (way: 'up' | 'in', name: string): Promise<string | undefined> => {
    const response = await post(`sign-${way}/email`, { name, email: `${name}@example.com`, password: 'long enough' })
    return response.headers.getSetCookie()[0]?.split(';')[0]
  }
  const countValid = async (cookies: (string | undefined)[]): Promise<number> => {
    const sessions = await Promise.all(
      cookies.map((cookie = '') => auth.api.getSession({ headers: new Headers({ cookie }) })),
    )
    return sessions.filter(Boolean).length
  }
  return { post, sign, countValid, resetTokens }
}

describe.each(requireRedis() ? ['memory', 'Redis'] : ['memory'])('Better Auth over %s', (kind) => {
  const open = async (): Promise<Cache> =>
    kind === 'memory' ? new TTLCache() : openCache([await startRedisServer()], { operationTimeout: 20 })

  it('keeps a session for 400 days, or until the logout', async () => {
    const cache = await open()
    const { post, sign, countValid } = openApp(cache)
    const cookie = await sign('up', 'ada')
    const token = /=(\w+)/.exec(cookie!)![1]!
    expect((await cache.namespace('better-auth').ttl(token))! / DAY).toBeCloseTo(400)
    expect(await countValid([cookie])).toBe(1)
    await post('sign-out', {}, cookie)
    expect(await countValid([cookie])).toBe(0)
  })

  it('keeps logins and logouts when the application restarts and another namespace is cleared', async () => {
    const cache = await open()
    const { post, sign } = openApp(cache)
    const cookies = [await sign('up', 'ada'), await sign('up', 'bob'), undefined]
    await post('sign-out', {}, cookies[0])
    await cache.namespace('pages').clear()
    const { countValid } = openApp(cache)
    expect(await Promise.all(cookies.map((cookie) => countValid([cookie])))).toEqual([0, 1, 0])
  })

  it('ignores an empty session token, as it does without secondary storage', async () => {
    const cache = await open()
    const statuses: number[][] = []
    for (const { post, sign, countValid } of [openApp(cache, { secondaryStorage: undefined }), openApp(cache)]) {
      const cookie = await sign('up', 'ada')
      statuses.push([(await post('revoke-session', { token: '' }, cookie)).status, await countValid([cookie])])
    }
    expect(statuses).toEqual([
      [200, 1],
      [200, 1],
    ])
    await expect(storageOver(() => cache).delete('')).resolves.toBeUndefined()
  })

  it('accepts only one of two concurrent uses of a password reset token', async () => {
    const { post, sign, resetTokens } = openApp(await open())
    await sign('up', 'ada')
    await post('request-password-reset', { email: 'ada@example.com' })
    const reset = () => post('reset-password', { token: resetTokens[0], newPassword: 'another password' })
    expect((await Promise.all([reset(), reset()])).map(({ status }) => status).sort()).toEqual([200, 400])
  })

  it('allows only 3 of 10 concurrent requests with a rate limit of 3', async () => {
    const rateLimit = { enabled: true, storage: 'secondary-storage', window: 600, max: 3 }
    const { post } = openApp(await open(), { rateLimit })
    const responses = await Promise.all(Array.from({ length: 10 }, () => post('sign-out', {})))
    expect(responses.filter(({ status }) => status === 429)).toHaveLength(7)
  })
})

it.runIf(requireRedis())('Better Auth still revokes other sessions after a login fails on a full Redis', async () => {
  const server = await startRedisServer()
  const { post, sign, countValid } = openApp(openCache([server], { operationTimeout: 20 }))
  const users = Array.from({ length: 20 }, (_, index) => `user${index}`)
  const signAll = (way: 'up' | 'in') => Promise.all(users.map((name) => sign(way, name)))
  const bystander = await sign('up', 'bystander')
  const earlier = await signAll('up')
  const end = await fillMemory(server)
  expect(await signAll('in')).toEqual(users.map(() => undefined))
  await end()
  expect(await countValid(earlier)).toBe(20)
  const current = await signAll('in')
  for (const cookie of current) expect((await post('revoke-other-sessions', {}, cookie)).status).toBe(200)
  expect([await countValid(earlier), await countValid(current), await countValid([bystander])]).toEqual([0, 20, 1])
})

describe.runIf(requireRedis())('a Better Auth sign-out', () => {
  async function openWithTwoUsers(overrides: object = {}) {
    const server = await startRedisServer()
    const app = openApp((_url, options) => {
      const cache = createCache(`redis://127.0.0.1:${server.port}`, { ...options, ...overrides })
      onTestFinished(() => cache.close())
      return cache
    })
    // Another process signs the users up, and later checks which of their sessions are still valid.
    const other = openApp((_url, options) => openCache([server], options))
    const cookies = [await other.sign('up', 'ada'), await other.sign('up', 'bystander')]
    return {
      server,
      signOut: async () => (await app.post('sign-out', {}, cookies[0])).status,
      sessions: () => Promise.all(cookies.map((cookie) => other.countValid([cookie]))),
    }
  }

  it('still ends the session when Redis stalls for five seconds', async () => {
    const { server, signOut, sessions } = await openWithTwoUsers()
    const resume = stall(server)
    const [status] = await Promise.all([signOut(), sleep(5000).then(resume)])
    expect([status, await sessions()]).toEqual([200, [0, 1]])
  })

  it('responds with 500 when Redis stalls past the timeout', async () => {
    const { server, signOut, sessions } = await openWithTwoUsers({ operationTimeout: '100ms' })
    const resume = stall(server)
    const status = await signOut()
    resume()
    expect([status, (await sessions())[1]]).toEqual([500, 1])
  })

  it("ends a session that replicas can confirm, even if they can't confirm its user's list", async () => {
    const servers = await Promise.all([startDurable(), startDurable()])
    const open = () => {
      const cache = openCacheWithFixedIds(servers, { operationTimeout: 10 })
      cache.on('error', () => undefined)
      return cache
    }
    const before = open()
    const { sign } = openApp(before)
    const cookies = [await sign('up', 'ada'), await sign('up', 'bystander')]
    const token = /=(\w+)/.exec(cookies[0]!)![1]!
    const session = await storageOver(() => before).get(token)
    await before.repair()
    await before.close()

    await servers[1].kill()
    await servers[0].restart()
    const during = open()
    // A session that's written after the restart, as by a refresh, needs no confirmation.
    await storageOver(() => during).set(token, session, DAY)
    const app = openApp(during)
    expect(await app.countValid([cookies[0]])).toBe(1)
    expect((await app.post('sign-out', {}, cookies[0])).status).toBe(200)

    await servers[1].start()
    await during.repair()
    const { countValid } = openApp(open())
    expect([await countValid([cookies[0]]), await countValid([cookies[1]])]).toEqual([0, 1])
  }, 90_000)
})
