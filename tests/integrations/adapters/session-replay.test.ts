/** Overlapping saves through `express-session`. `frameworks/session-races.deep.test.ts` adds Redis and Fastify. */
import { inspect } from 'node:util'
import { TTLCache } from '@mtaio/core'
import { describe, expect, it } from 'vitest'
import { drawnCases } from '#kit/random-cases.js'
import { checkLaterConflict, checkRandomRace } from './session-model.js'
import { describeSessionRaces, late } from './session-races.js'
import { call, type Fields, type Handler, type Send, sessionMiddleware, Visitor } from './session-visitor.js'

/** Calls the middleware without HTTP, which would take most of the time. */
function serve(): Send {
  const cache = new TTLCache()
  const servers: any[] = [sessionMiddleware(cache), sessionMiddleware(cache)]
  return (server, cookie, route) =>
    new Promise((resolve, reject) => {
      const headers: Fields = {}
      const request = { url: '/', headers: { cookie } }
      const response = {
        getHeader: (name: string) => headers[name],
        setHeader: (name: string, value: unknown) => (headers[name] = value),
        writeHead: () => {},
        _implicitHeader: () => response.writeHead(),
        end: () => resolve(headers['Set-Cookie']),
      }
      const finish = () => route(request).then(() => response.end())
      servers[server](request, response, (error: unknown) => (error ? reject(error) : finish()))
    })
}

describeSessionRaces(async () => serve())

it("in random races, the result is one request's session, or both in some order", async () => {
  const [send, seeds] = [serve(), drawnCases(3000)]
  let combined = 0
  for (const seed of seeds) if (await checkRandomRace(send, seed)) combined++
  expect(combined).toBeGreaterThan(seeds.length / 10)
})

it('a request whose saves were replayed never undoes a later change, or leaves what it has taken back', async () => {
  const send = serve()
  for (const seed of drawnCases(500)) await checkLaterConflict(send, seed)
})

it("the save at the end of a replayed request doesn't overwrite the page that it has redirected to", async () => {
  const visitor = new Visitor(serve())
  const slow = late(async (session) => {
    session.cart = ['tea']
    await call(session, 'save')
    await visitor.request((next) => next.cart.push('milk'))
  })
  const result = await visitor.race({ message: 'Saved' }, slow, (session) => delete session.message)
  expect(result).toEqual({ cart: ['tea', 'milk'] })
})

describe('without a race, a loaded session acts as a plain object', () => {
  const INITIAL = { user: 'ada', cart: ['tea'] }

  async function sessionAfter(handler: Handler): Promise<Fields> {
    const visitor = new Visitor(serve())
    await visitor.request((session) => Object.assign(session, structuredClone(INITIAL)))
    await visitor.request(handler)
    return visitor.read()
  }

  const copyDescriptors = (session: Fields): Fields =>
    Object.create(Object.getPrototypeOf(session), Object.getOwnPropertyDescriptors(session))

  it('when it is listed, cloned, compared, or logged', () =>
    sessionAfter((session) => {
      expect(Object.keys(session)).toEqual(['cookie', 'user', 'cart'])
      expect(structuredClone(session)).toMatchObject(INITIAL)
      expect(JSON.parse(JSON.stringify(session))).toEqual({
        ...INITIAL,
        cookie: expect.objectContaining({ path: '/' }),
      })
      expect(inspect(session)).toMatch(/^Session \{.*user: 'ada',\s+cart: \[ 'tea' \]/s)
    }))

  it.each([Object.create, copyDescriptors])('when a copy from %o is assigned to', async (copy) => {
    const result = await sessionAfter((session) =>
      expect(Object.assign(copy(session), { user: 'bob' }).user).toBe('bob'),
    )
    expect(result).toEqual(INITIAL)
  })

  it('when it is assigned to after a copy of its descriptors', () =>
    sessionAfter((session) => {
      const copy = copyDescriptors(session)
      session.user = 'bob'
      expect(copy.user).toBe('ada')
    }))

  it('when it is read through a deep proxy', async () => {
    const wrap = (target: Fields): Fields =>
      new Proxy(target, {
        get(...read) {
          const value = Reflect.get(...read)
          return typeof value === 'object' ? wrap(value) : value
        },
      })
    const result = await sessionAfter((session) => {
      const { cart } = session
      wrap(session).cart.push('milk')
      cart.push('jam')
    })
    expect(result).toEqual({ user: 'ada', cart: ['tea', 'milk', 'jam'] })
  })

  it('when it is changed through a proxy', async () => {
    const result = await sessionAfter((session) =>
      Object.assign(new Proxy(session, {}), { user: 'bob' }).cart.push('milk'),
    )
    expect(result).toEqual({ user: 'bob', cart: ['tea', 'milk'] })
  })

  it('when it is sealed or frozen', async () => {
    const rename = (session: Fields) => Object.assign(session, { user: 'bob' })
    expect(await sessionAfter((session) => rename(Object.seal(session)))).toMatchObject({ user: 'bob' })
    expect(await sessionAfter((session) => expect(() => rename(Object.freeze(session))).toThrow(TypeError))).toEqual(
      INITIAL,
    )
  })

  it('when it gets a `toJSON` of its own', async () => {
    const result = await sessionAfter(
      (session) => (session.toJSON = () => ({ cookie: session.cookie, user: session.user })),
    )
    expect(result).toEqual({ user: 'ada' })
  })
})
