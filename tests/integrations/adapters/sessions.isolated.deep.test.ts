/** No request in flight can undo a logout. */
import { setTimeout as sleep } from 'node:timers/promises'
import { promisify } from 'node:util'
import type { Cache } from '@mtaio/core'
import { SessionStore, type SessionStoreOptions } from '@mtaio/core/express-session'
import express from 'express'
import session from 'express-session'
import { describe, expect, it } from 'vitest'
import { openFile, tempPath } from '#kit/clients/cache-files.js'
import { Gate, listen } from './listen.js'
import { KINDS, sharedCaches, twoReplicas } from './shared-cache.js'

const { open } = sharedCaches()

const promised = (store: any) => ({
  get: promisify(store.get.bind(store)),
  set: promisify(store.set.bind(store)),
  touch: promisify(store.touch.bind(store)),
  destroy: promisify(store.destroy.bind(store)),
})
const lasting = (originalMaxAge: number) => ({
  cookie: { originalMaxAge, expires: new Date(Date.now() + originalMaxAge) },
  user: 'ada',
})

async function serve(cache: Cache, { gate = new Gate(), resave = false, options = {} as SessionStoreOptions } = {}) {
  const app = express()
  const store = new SessionStore(cache, options)
  app.use(session({ store, secret: 'test', resave, saveUninitialized: false, cookie: { maxAge: 3_600_000 } }))
  app.use(async ({ path, session, query }: any, response) => {
    if ('slow' in query) await gate.pass()
    if (path === '/login') session.user = query.user ?? 'ada'
    if (path === '/change') session.cart = query.item
    if (path === '/remember') session.cookie.maxAge = 30 * 86_400_000
    if (path === '/forget') delete session.user
    if (path === '/null') session.user = null
    if (path === '/false') session.user = false
    if (path === '/empty') delete session.cart
    if (path === '/logout') await promisify(session.destroy.bind(session))()
    response.send([session.user || 'nobody', session.cart].join(' ').trim())
  })
  const url = await listen(app)
  const read = async (path: string, cookie: string) => (await fetch(url + path, { headers: { cookie } })).text()
  const login = async () => {
    const response = await fetch(`${url}/login`)
    await response.text()
    return response.headers.get('set-cookie')!.split(';')[0]!
  }
  return { read, login }
}

describe.each(KINDS)('express-session over %s', (kind) => {
  it.each([
    ['is touched', (store: any, id: string) => store.touch(id, lasting(60_000))],
    ['is touched with another cookie', (store: any, id: string) => store.touch(id, lasting(120_000))],
    ['is saved', (store: any, id: string, loaded: object) => store.set(id, Object.assign(loaded, { cart: 1 }))],
  ])('a logout deletes the session even if it %s up to 20 ms earlier', async (_name, use) => {
    const [first, second] = (await open(kind)).map((cache) => promised(new SessionStore(cache))) as any[]
    let left = 0
    for (let round = 0; round < 5; round++) {
      const race = async (delay: number) => {
        const id = `${round} ${delay}`
        await first.set(id, lasting(60_000))
        const using = use(first, id, await first.get(id))
        if (delay > 0) await sleep(delay)
        await Promise.all([using, (round % 2 ? first : second).destroy(id)])
        if (await second.get(id)) left++
      }
      await Promise.all(Array.from({ length: 20 }, (_, delay) => race(delay)))
    }
    expect(left).toBe(0)
  })

  it.each([
    ['reads', '/', false],
    ['reads, with resave', '/', true],
    ['changes its session', '/change', false],
    ['changes its cookie', '/remember', false],
  ])('a slow request that %s does not undo a logout', async (_name, path, resave) => {
    const [one, two] = await open(kind)
    const gate = new Gate()
    const [first, second] = [await serve(one, { gate, resave }), await serve(two)]
    const cookie = await first.login()
    const slow = first.read(`${path}?slow&item=tea`, cookie)
    await gate.reached
    await second.read('/logout', cookie)
    gate.open()
    await slow
    expect([await first.read('/', cookie), await second.read('/', cookie)]).toEqual(['nobody', 'nobody'])
  })

  describe.each(['the same server', 'another server'])('beside a quicker request on %s', (where) => {
    it.each([
      ['is discarded after `delete session.user`', '/change?item=rice&slow', '/forget', 'nobody tea'],
      ['is discarded after `session.user = null`', '/change?item=rice&slow', '/null', 'nobody tea'],
      ['is discarded after `session.user = false`', '/change?item=rice&slow', '/false', 'nobody tea'],
      ['is discarded if it only changes its cookie', '/remember?slow', '/forget', 'nobody tea'],
      ['is kept if it logs out after another field was cleared', '/forget?slow', '/empty', 'nobody tea'],
      ['is kept if no field was cleared', '/change?item=rice&slow', '/change?item=jam', 'ada rice'],
    ])('a slow save %s', async (_name, slowPath, quickPath, expected) => {
      const [one, two] = await open(kind)
      const gate = new Gate()
      const first = await serve(one, { gate, resave: true })
      const second = where === 'the same server' ? first : await serve(two)
      const cookie = await first.login()
      await first.read('/change?item=tea', cookie)
      const slow = first.read(slowPath, cookie)
      await gate.reached
      await second.read(quickPath, cookie)
      gate.open()
      await slow
      expect([await first.read('/', cookie), await second.read('/', cookie)]).toEqual([expected, expected])
      await first.read('/login', cookie)
      expect(await second.read('/', cookie)).toMatch(/^ada/)
    })
  })

  it.each(['/forget', '/null', '/false'])('a slow save is discarded after %s and another login', async (logout) => {
    const [one, two] = await open(kind)
    const gate = new Gate()
    const [first, second] = [await serve(one, { gate }), await serve(two)]
    const cookie = await first.login()
    // An earlier logout must not be mistaken for the one that follows.
    for (const path of [logout, '/login']) await first.read(path, cookie)
    const slow = first.read('/change?item=rice&slow', cookie)
    await gate.reached
    for (const path of [logout, '/login?user=bob', '/remember', '/change?item=jam']) await second.read(path, cookie)
    gate.open()
    await slow
    expect([await first.read('/', cookie), await second.read('/', cookie)]).toEqual(['bob jam', 'bob jam'])
  })

  describe('the record of cleared fields', () => {
    async function loggedIn() {
      const [one, two] = await open(kind)
      const [first, second] = [one, two].map((cache) => promised(new SessionStore(cache))) as any[]
      await first.set('a', lasting(60_000))
      const change = async (fields: object) => second.set('a', Object.assign(await second.get('a'), fields))
      return { cache: one, first, change }
    }

    it('is hidden from `get` and `all`', async () => {
      const { cache, first, change } = await loggedIn()
      await change({ user: undefined })
      const store = new SessionStore(cache)
      const all: any = await promisify(store.all.bind(store))()
      expect([Reflect.ownKeys(await first.get('a')), Reflect.ownKeys(all.a)]).toEqual([['cookie'], ['cookie']])
    })

    it("doesn't discard a save because of earlier logouts, or a field that the request never saw", async () => {
      const { first, change } = await loggedIn()
      for (const user of [undefined, 'bob']) await change({ user })
      const slow = await first.get('a')
      for (let round = 0; round < 20; round++) for (const message of ['saved', undefined]) await change({ message })
      await first.set('a', Object.assign(slow, { cart: 'tea' }))
      expect(await first.get('a')).toMatchObject({ user: 'bob', cart: 'tea' })
    })

    it.each([{}, { csrf: 'again' }])("doesn't mistake an older copy's save for a clear (then %o)", async (later) => {
      const { first, change } = await loggedIn()
      // These fill the record.
      for (let at = 0; at < 20; at++) await change({ [`nonce${at}`]: true, [`nonce${at - 1}`]: undefined })
      const feed = await first.get('a')
      await change({ csrf: 'token' })
      const login = await first.get('a')
      await first.set('a', Object.assign(feed, { seen: 1 }))
      await change(later)
      await first.set('a', Object.assign(login, { user: 'bob' }))
      expect(await first.get('a')).toMatchObject({ user: 'bob', csrf: 'token' })
    })

    it('protects a logout whose field an older copy had already overwritten', async () => {
      const { first, change } = await loggedIn()
      const feed = await first.get('a')
      await change({ admin: true })
      const [slow, logout] = [await first.get('a'), await first.get('a')]
      await first.set('a', Object.assign(feed, { seen: 1 }))
      await first.set('a', Object.assign(logout, { admin: undefined }))
      await first.set('a', Object.assign(slow, { cart: 'tea' }))
      expect(await first.get('a')).not.toHaveProperty('admin')
    })

    it('protects a logout by `null` that loaded the session after the field was overwritten', async () => {
      const { first, change } = await loggedIn()
      const feed = await first.get('a')
      await change({ admin: true })
      const slow = await first.get('a')
      await first.set('a', Object.assign(feed, { seen: 1 }))
      await change({ admin: null })
      await first.set('a', Object.assign(slow, { cart: 'tea' }))
      expect((await first.get('a')).admin).toBeNull()
    })

    it("discards only the save from before a logout, and keeps the next user's", async () => {
      const { first, change } = await loggedIn()
      const slow = await first.get('a')
      await change({ user: undefined })
      const visitor = await first.get('a')
      await first.set('a', Object.assign(visitor, { user: 'bob' }))
      await first.set('a', Object.assign(slow, { cart: 'tea' }))
      expect((await first.get('a')).user).toBe('bob')
      await first.set('a', Object.assign(visitor, { page: 2 }))
      expect(await first.get('a')).toEqual({ cookie: expect.anything(), user: 'bob', page: 2 })
    })

    it('stays small, and still protects a logout that it no longer lists', async () => {
      const { cache, first, change } = await loggedIn()
      const slow = await first.get('a')
      for (const user of [undefined, 'bob']) await change({ user })
      for (let at = 0; at < 60; at++) await change({ [`nonce${at}`]: true, [`nonce${at - 1}`]: undefined })
      await first.set('a', Object.assign(slow, { cart: 'tea' }))
      expect((await first.get('a')).user).toBe('bob')
      expect((await cache.namespace<string>('session').get('a'))!.length).toBeLessThan(500)
    })
  })

  it("a request's later saves are discarded too, even if they clear a field that only it had set", async () => {
    const [first, second] = (await open(kind)).map((cache) => promised(new SessionStore(cache))) as any[]
    await first.set('a', lasting(60_000))
    const slow = await first.get('a')
    await second.set('a', Object.assign(await second.get('a'), { user: null }))
    for (const step of [1, 2, undefined]) await first.set('a', Object.assign(slow, { step }))
    expect(await second.get('a')).toEqual({ cookie: expect.anything(), user: null })
  })

  it.each(['awaited', 'unawaited'])('a request can restore a field that its own %s save has cleared', async (how) => {
    const store = promised(new SessionStore((await open(kind))[0]))
    await store.set('a', lasting(60_000))
    const loaded = await store.get('a')
    const first = store.set('a', Object.assign(loaded, { user: null }))
    if (how === 'awaited') await first
    await Promise.all([first, store.set('a', Object.assign(loaded, { user: 'bob' }))])
    expect(await store.get('a')).toMatchObject({ user: 'bob' })
  })

  it('a change is kept while other requests renew the session and change its cookie', async () => {
    const [first, second] = await Promise.all((await open(kind)).map((cache) => serve(cache)))
    const cookie = await first!.login()
    const others = Array.from({ length: 20 }, (_, at) => second!.read(at % 2 ? '/' : '/remember', cookie))
    await Promise.all([first!.read('/change?item=tea', cookie), ...others])
    expect(await second!.read('/', cookie)).toBe('ada tea')
  })

  it('unawaited saves apply in call order, and the next read sees the last one', async () => {
    const store = promised(new SessionStore((await open(kind))[0]))
    await store.set('a', lasting(60_000))
    const loaded = await store.get('a')
    const saves = [1, 2, 3, 4].map((step) => store.set('a', Object.assign(loaded, { step })))
    expect(await store.get('a')).toMatchObject({ step: 4 })
    await Promise.all(saves)
  })

  it('an ID can be used for a new session after a logout', async () => {
    const store = promised(new SessionStore((await open(kind))[0]))
    await store.set('a', lasting(60_000))
    await store.get('a')
    await store.destroy('a')
    await store.set('a', lasting(60_000))
    expect(await store.get('a')).toMatchObject({ user: 'ada' })
  })

  it.each([
    [false, 3500],
    [true, 0],
  ])('with disableTouch: %s, a 10-minute session TTL is above %i s after a request', async (disableTouch, least) => {
    const [cache] = await open(kind)
    const server = await serve(cache, { options: { disableTouch } })
    const cookie = await server.login()
    const sessions = cache.namespace('session')
    const { value: id } = await sessions.keys().next()
    await sessions.touch(id, '10m')
    expect(await server.read('/', cookie)).toBe('ada')
    const ttl = (await sessions.ttl(id))!
    expect([ttl > least, ttl <= 600]).toEqual([true, disableTouch])
  })
})

it('while one of two servers is down, a save is stored and does not undo a logout', async () => {
  const { cache, stopOne } = await twoReplicas()
  const store = promised(new SessionStore(cache))
  await store.set('a', lasting(60_000))
  await stopOne()
  const loaded = await store.get('a')
  await store.set('a', Object.assign(loaded, { cart: 1 }))
  expect(await store.get('a')).toMatchObject({ cart: 1 })
  await Promise.all([store.set('a', loaded), store.destroy('a')])
  await store.set('a', loaded)
  expect(await store.get('a')).toBeNull()
})

it('a logout that clears a field works even if a full SQLite file has no room to record it', async () => {
  const store = promised(new SessionStore(openFile(tempPath(), { maxBytes: '1mb' })))
  const field = 'authenticatedUserOfTheCurrentOrganization'
  const session = (): object => ({ ...lasting(600_000), [field]: 1, notes: 'n'.repeat(2000) })
  let count = 0
  const filling = async () => {
    for (; count < 2000; count++) await store.set(`${count}`, session())
  }
  await expect(filling()).rejects.toMatchObject({ code: 'FULL' })
  for (let id = 0; id < count; id++) {
    await store.set(`${id}`, Object.assign(await store.get(`${id}`), { [field]: null }))
    expect((await store.get(`${id}`))[field]).toBeNull()
  }
})
