import { promisify } from 'node:util'
import { TTLCache } from '@mtaio/core'
import { SessionStore } from '@mtaio/core/express-session'
import type { SessionData } from 'express-session'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'

const NOW = 1_800_000_000_000
const MINUTE = 60_000

beforeEach(() => void vi.useFakeTimers({ toFake: ['Date', 'performance'], now: NOW }))
afterEach(() => void vi.useRealTimers())

const promised = (store: SessionStore) => ({
  get: promisify(store.get.bind(store)),
  set: promisify(store.set.bind(store)),
  touch: promisify(store.touch.bind(store)),
  destroy: promisify(store.destroy.bind(store)),
  all: promisify(store.all.bind(store)),
  length: promisify(store.length.bind(store)),
  ids: promisify(store.ids.bind(store)),
  clear: promisify(store.clear.bind(store)),
})
const lasting = (minutes: number, values = {}) =>
  ({
    cookie: { originalMaxAge: minutes * MINUTE, expires: new Date(Date.now() + minutes * MINUTE) },
    ...values,
  }) as SessionData

it('expires a session with its cookie, and extends both on touch', async () => {
  const store = promised(new SessionStore(new TTLCache()))
  await store.set('a', lasting(10, { user: 'ada' }))
  vi.advanceTimersByTime(9 * MINUTE)
  await store.touch('a', lasting(10, { user: 'not written' }))
  vi.advanceTimersByTime(9 * MINUTE)
  expect(await store.get('a')).toMatchObject({ user: 'ada', cookie: { expires: new Date(Date.now() + 10 * MINUTE) } })
  vi.advanceTimersByTime(MINUTE + 1)
  expect(await store.get('a')).toBeNull()
})

it('stores the new cookie on touch, but no other session fields', async () => {
  const cache = new TTLCache()
  const store = promised(new SessionStore(cache))
  await store.set('a', lasting(10, { user: 'ada' }))
  await store.touch('a', lasting(600, { user: 'not written' }))
  vi.advanceTimersByTime(590 * MINUTE)
  expect(await store.get('a')).toMatchObject({ user: 'ada', cookie: { originalMaxAge: 600 * MINUTE } })
  const forDay = { cookie: { originalMaxAge: null, expires: null } } as SessionData
  await store.touch('a', forDay)
  expect(await store.get('a')).toEqual({ ...forDay, user: 'ada' })
  await store.touch('a', lasting(-1))
  expect(await store.get('a')).toBeNull()
  await store.touch('none', lasting(1))
  expect(await store.length()).toBe(0)
})

it('accepts the result of get in touch, even when the session is missing', async () => {
  const store = new SessionStore(new TTLCache())
  const beat = () =>
    new Promise((resolve) => store.get('a', (_, session) => store.touch('a', session, (error) => resolve(error))))
  expect(await beat()).toBeNull()
  await promised(store).set('a', lasting(10))
  vi.advanceTimersByTime(9 * MINUTE)
  expect(await beat()).toBeNull()
  vi.advanceTimersByTime(9 * MINUTE)
  expect(await promised(store).get('a')).not.toBeNull()
})

it('stores a changed cookie maxAge when many requests touch the session concurrently', async () => {
  const store = promised(new SessionStore(new TTLCache()))
  await store.set('a', lasting(10, { user: 'ada' }))
  await Promise.all(Array.from({ length: 20 }, () => store.touch('a', lasting(600))))
  expect(await store.get('a')).toMatchObject({ user: 'ada', cookie: { originalMaxAge: 600 * MINUTE } })
})

it("doesn't rewrite a session on touch when its cookie's maxAge differs by only 1 ms", async () => {
  const cache = new TTLCache()
  const store = promised(new SessionStore(cache))
  await store.set('a', lasting(10))
  const { sets } = cache.namespace('session').getStats()
  const touched = lasting(10)
  touched.cookie.originalMaxAge!--
  await store.touch('a', touched)
  expect(cache.namespace('session').getStats().sets).toBe(sets)
})

it('expires a session whose cookie has no expiry after one day, or after the ttl option', async () => {
  const cache = new TTLCache({ defaultTtl: '1m' })
  const day = promised(new SessionStore(cache.namespace('day')))
  const hour = promised(new SessionStore(cache.namespace('hour'), { ttl: '1h' }))
  const session = { cookie: { originalMaxAge: null, expires: null } } as SessionData
  for (const store of [day, hour]) await store.set('a', session)
  vi.advanceTimersByTime(60 * MINUTE + 1)
  expect([await day.get('a'), await hour.get('a')]).toEqual([session, null])
  vi.advanceTimersByTime(23 * 60 * MINUTE)
  expect(await day.get('a')).toBeNull()
})

it('removes a session whose cookie has expired', async () => {
  const store = promised(new SessionStore(new TTLCache()))
  await store.set('a', lasting(1))
  await store.set('a', lasting(-1))
  expect(await store.get('a')).toBeNull()
})

it('lists, counts, destroys, and clears sessions without affecting other cache entries', async () => {
  const cache = new TTLCache()
  await cache.set('mine', 1)
  const store = promised(new SessionStore(cache))
  await store.set('a', lasting(1, { user: 'ada' }))
  await store.set('__proto__', lasting(1, { user: 'grace' }))
  await store.set('c', lasting(1))
  await store.destroy('c')
  expect(Object.entries((await store.all())!)).toMatchObject([
    ['a', { user: 'ada' }],
    ['__proto__', { user: 'grace' }],
  ])
  expect([await store.length(), await store.ids()]).toEqual([2, ['a', '__proto__']])
  await store.clear()
  expect([await store.length(), await cache.get('mine')]).toEqual([0, 1])
})

it('stores and touches a session that has no cookie', async () => {
  const store = promised(new SessionStore(new TTLCache()))
  await store.set('a', { user: 'ada' } as unknown as SessionData)
  await store.touch('a', { user: 'ada' } as unknown as SessionData)
  expect(await store.get('a')).toEqual({ user: 'ada' })
})

it('keeps a stored session unchanged when the caller mutates the object that it set or read', async () => {
  const store = promised(new SessionStore(new TTLCache()))
  const session = lasting(1, { cart: [1] })
  await store.set('a', session)
  Object.assign(session, { cart: [] })
  Object.assign((await store.get('a'))!, { cart: [] })
  expect(await store.get('a')).toMatchObject({ cart: [1] })
})

it('passes cache errors and JSON serialization errors to the callback', async () => {
  const cache = new TTLCache()
  const store = promised(new SessionStore(cache))
  await expect(store.set('a', lasting(1, { big: 1n }))).rejects.toThrow(TypeError)
  const withoutCallback = new SessionStore(cache)
  await cache.close()
  for (const call of [store.get('a'), store.set('a', lasting(1)), store.touch('a', lasting(1)), store.destroy('a')]) {
    await expect(call).rejects.toMatchObject({ name: 'CacheClosedError' })
  }
  for (const call of [store.all(), store.length(), store.clear()]) {
    await expect(call).rejects.toMatchObject({ name: 'CacheClosedError' })
  }
  withoutCallback.destroy('a')
})

it('calls back once, even if the callback throws', async () => {
  const calls: unknown[] = []
  const uncaught = new Promise((resolve) => {
    const listeners = process.rawListeners('uncaughtException')
    process.removeAllListeners('uncaughtException')
    process.once('uncaughtException', (error) => {
      for (const listener of listeners) process.on('uncaughtException', listener as () => void)
      resolve(error)
    })
  })
  new SessionStore(new TTLCache()).get('a', (...results) => {
    calls.push(results)
    throw new Error('of the application')
  })
  expect(await uncaught).toMatchObject({ message: 'of the application' })
  expect(calls).toEqual([[null, null]])
})
