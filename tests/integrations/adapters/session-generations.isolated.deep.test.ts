/** `SessionStore.compareAndSet`, called directly so that each test controls the order of the calls. */
import { promisify } from 'node:util'
import type { Cache } from '@mtaio/core'
import { SessionStore } from '@mtaio/core/express-session'
import type { SessionData } from 'express-session'
import { describe, expect, it, vi } from 'vitest'
import { logCommands } from '#kit/clients/command-log.js'
import { BACKENDS, startBackend } from '#kit/clients/every-backend.js'
import { openCache } from '#kit/clients/open-cache.js'
import { fillMemory } from '#kit/faults/server-trouble.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'

const HOUR = 3600
const MONTH = 30 * 24 * HOUR

/** Builds a session as `@fastify/session` passes it. It counts as modified if it has `data`. */
function sessionOf(generation: string, seconds: number, data?: object): SessionData {
  const cookie = { originalMaxAge: seconds * 1000, expires: new Date(Date.now() + seconds * 1000) }
  const methods = { sessionId: generation, isModified: () => data !== undefined }
  const padding = 'long enough to be compressed '.repeat(50)
  return Object.assign(Object.create(methods), { cookie, __fastifySessionMetadata: { generation }, padding }, data)
}

function clientOf(cache: Cache) {
  const store = new SessionStore(cache)
  return {
    entries: cache.namespace<string>('session', { originals: true }),
    get: promisify(store.get.bind(store)),
    set: promisify(store.set.bind(store)),
    destroy: promisify(store.destroy.bind(store)),
    /** Resolves to `'saved'` or the error's code. */
    save: (generation: string, session: SessionData) =>
      new Promise<string>((resolve) => {
        store.compareAndSet('id', generation, session, (error) => resolve(error ? Object(error).code : 'saved'))
      }),
  }
}

const REDIS_VARIANTS = [
  ['Redis with a near cache', 'Redis', { nearCache: true }],
  ['Redis with encryption and compression', 'Redis', { encryption: new Uint8Array(32).fill(7), compression: true }],
] as const

describe.each([
  ...BACKENDS.map((backend) => [backend, backend, {}] as const),
  ...(requireRedis() ? REDIS_VARIANTS : []),
])('compareAndSet on %s', (_name, backend, options) => {
  async function loggedIn() {
    const connect = await startBackend(backend, options)
    const [first, second] = [clientOf(connect()), clientOf(connect())]
    await first.set('id', sessionOf('old', HOUR, { user: 'ada' }))
    return { first, second, connect }
  }

  it('rejects a stale save after the session is regenerated, and keeps the data and TTL', async () => {
    const { first, second } = await loggedIn()
    const onError = vi.fn()
    first.entries.on('error', onError)
    const unmodified = sessionOf('old', HOUR)
    for (const late of [unmodified, sessionOf('old', 600), sessionOf('old', HOUR, {}), sessionOf('old', -1)]) {
      await first.set('id', unmodified)
      await first.entries.touch('id', HOUR / 2)
      await first.get('id')
      const current = sessionOf('new', MONTH, { user: 'grace' })
      expect([await second.save('old', current), await first.save('old', late)]).toEqual(['saved', 'ENOENT'])
      expect(await second.entries.get('id')).toBe(JSON.stringify(current))
      expect(await second.entries.ttl('id')).toBeGreaterThan(MONTH - HOUR)
    }
    expect(onError).not.toHaveBeenCalled()
  })

  it('rejects a destroyed session, even if its TTL needs no renewal', async () => {
    const { first, second } = await loggedIn()
    await first.get('id')
    await second.destroy('id')
    for (const late of [sessionOf('old', HOUR), sessionOf('old', HOUR, {}), sessionOf('new', HOUR)]) {
      expect([await first.save('old', late), await second.get('id')]).toEqual(['ENOENT', null])
    }
  })

  it("renews an unmodified session without overwriting another client's change", async () => {
    const { first, second } = await loggedIn()
    for (const seconds of [HOUR, MONTH]) {
      await first.get('id')
      await second.save('old', sessionOf('old', HOUR, { cart: seconds }))
      await second.entries.touch('id', 600)
      expect(await first.save('old', sessionOf('old', seconds))).toBe('saved')
      expect(await first.get('id')).toMatchObject({ cart: seconds, cookie: { originalMaxAge: seconds * 1000 } })
      expect(await first.entries.ttl('id')).toBeGreaterThan(seconds - 600)
    }
  })

  it('deletes a session whose cookie has expired', async () => {
    const { first } = await loggedIn()
    expect([await first.save('old', sessionOf('old', -1)), await first.get('id')]).toEqual(['saved', null])
  })

  it('accepts all concurrent saves from four clients, but only one regeneration', async () => {
    const { first, second, connect } = await loggedIn()
    const clients = [first, second, clientOf(connect()), clientOf(connect())]
    const saves = clients.flatMap(({ save }) =>
      Array.from({ length: 25 }, (_, cart) => save('old', sessionOf('old', HOUR, cart % 5 ? undefined : { cart }))),
    )
    expect(new Set(await Promise.all(saves))).toEqual(new Set(['saved']))
    const results = await Promise.all(
      clients.map(({ save }, user) => save('old', sessionOf(`${user}`, HOUR, { user }))),
    )
    expect([...results].sort()).toEqual(['ENOENT', 'ENOENT', 'ENOENT', 'saved'])
    expect(await clientOf(connect()).get('id')).toMatchObject({ user: results.indexOf('saved') })
  })
})

describe.runIf(requireRedis())('compareAndSet on one Redis server', () => {
  it('renews an unmodified session with one command that does not contain the data', async () => {
    const log = await logCommands(await startRedisServer())
    const { set, get, save, entries } = clientOf(openCache([log], { operationTimeout: 20 }))
    await set('id', sessionOf('old', HOUR, {}))
    await entries.touch('id', 600)
    await get('id')
    log.commands.length = 0
    await save('old', sessionOf('old', HOUR))
    const commands = log.commands.filter((command) => command.includes('mtaio/session:id'))
    expect(commands.map(([name]) => name)).toEqual(['EVALSHA'])
    expect(commands.join()).not.toContain('padding')
    expect(await entries.ttl('id')).toBeGreaterThan(600)
  })

  it("reports a full or stopped server with its own error, because ENOENT would clear the user's cookie", async () => {
    const server = await startRedisServer()
    const cache = openCache([server], { operationTimeout: 20 })
    const { set, get, save } = clientOf(cache)
    await set('id', sessionOf('old', HOUR, { user: 'ada' }))
    await fillMemory(server)
    expect(await save('old', sessionOf('old', HOUR, { user: 'grace' }))).not.toMatch(/saved|ENOENT/)
    expect(await get('id')).toMatchObject({ user: 'ada' })
    await server.kill()
    expect(await clientOf(cache.with({ timeout: '200ms' })).save('old', sessionOf('old', HOUR))).not.toMatch(
      /saved|ENOENT/,
    )
  })
})

it.each(['saved', 'read'])(
  "sees another process's login immediately, despite a near cache that %s the session",
  async (how) => {
    const connect = await startBackend('SQLite', { nearCache: true })
    const [first, second] = [clientOf(connect()), clientOf(connect())]
    await (how === 'saved' ? first : second).set('id', sessionOf('0', HOUR, {}))
    for (let generation = 0; generation < 20; generation++) {
      expect((await first.get('id')).__fastifySessionMetadata).toEqual({ generation: `${generation}` })
      expect(await second.save(`${generation}`, sessionOf(`${generation + 1}`, HOUR, {}))).toBe('saved')
    }
  },
)
