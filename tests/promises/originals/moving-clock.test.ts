/** A counter, session, or lock that expires during a call must count as either live or expired for the whole call. */
import { setImmediate } from 'node:timers/promises'
import { promisify } from 'node:util'
import { type Cache, type Clock, TTLCache, withLock } from '@mtaio/core'
import { SessionStore } from '@mtaio/core/express-session'
import { NestThrottlerStorage, RateLimitStore } from '@mtaio/core/rate-limit'
import type { SessionData } from 'express-session'
import { afterEach, beforeEach, describe, it, vi } from 'vitest'
import { openFile, tempPath } from '#kit/clients/cache-files.js'
import { deepRepeats } from '#kit/deep-repeats.js'
import { holdLock } from '../../../packages/core/test-support/hold-lock.js'
import { expectBeforeOrAfter, type MovingClock, type Trial } from '../../../packages/core/test-support/moving-clock.js'

/** The lifetime of each counter, session, and lock, in ms. */
const TTL = 2000

type Prepare = (cache: Cache, clock: MovingClock) => Promise<Trial>

/** A client has made `requests` requests in its window. */
function expressLimiter(requests: number, method: 'increment' | 'decrement' | 'get'): Prepare {
  const inSeconds = (info: { totalHits: number; resetTime: Date } | undefined | void) =>
    info && [info.totalHits, (info.resetTime.getTime() - Date.now()) / 1000]
  return async (cache) => {
    const store = new RateLimitStore(cache, { prefix: 'rl:' })
    store.init({ windowMs: TTL })
    for (let request = 0; request < requests; request++) await store.increment('client')
    return {
      call: async () => inSeconds(await store[method]('client')),
      look: async () => inSeconds(await store.increment('client')),
    }
  }
}

/** A client has made `requests` requests in its window, whose limit is two. */
function nestLimiter(requests: number, blockDuration: number): Prepare {
  return async (cache) => {
    const storage = new NestThrottlerStorage(cache)
    const request = async () => {
      const { totalHits, isBlocked } = await storage.increment('client', TTL, 2, blockDuration, 'default')
      return { totalHits, isBlocked }
    }
    for (let count = 0; count < requests; count++) await request()
    return { call: request, look: request }
  }
}

/** A request has loaded a session, and changed its user. */
function sessionStore(call: (store: SessionStore, session: SessionData, done: () => void) => void): Prepare {
  return async (cache) => {
    const store = new SessionStore(cache, { ttl: `${TTL}ms` })
    const get = () => promisify(store.get.bind(store))('id')
    await promisify(store.set.bind(store))('id', { cookie: { path: '/' }, user: 'old' } as unknown as SessionData)
    const session = Object.assign(await get(), { user: 'new' })
    return { call: () => promisify(call)(store, session).catch(codeOf), look: get }
  }
}

/** A caller holds a lock, but its process has been too busy to renew it. */
function lock(call: (cache: Cache, clock: MovingClock, finish: () => Promise<string>) => unknown): Prepare {
  return async (cache, clock) => {
    const { signal, finish } = await holdLock(cache, { ttl: `${TTL}ms` })
    const look = async () => {
      clock.time = TTL
      return { isLost: signal.aborted, nextCaller: await tryLock(cache) }
    }
    return { call: () => call(cache, clock, finish), look }
  }
}

async function renew(cache: Cache, clock: MovingClock): Promise<void> {
  clock.fireDueTimers()
  // Nothing can await a renewal, but a later write finishes after it.
  await setImmediate()
  await cache.set('later', 1)
}

const codeOf = (error: { code: string }) => error.code
const tryLock = (cache: Cache) => withLock(cache, 'k', () => 'ran', { timeout: 0 }).catch(codeOf)
const withNewCookie = (session: SessionData) => ({ ...session, cookie: { ...session.cookie, path: '/new' } })

const CALLS: [name: string, prepare: Prepare, deadline?: number][] = [
  ["express-rate-limit's increment", expressLimiter(3, 'increment')],
  ["express-rate-limit's decrement", expressLimiter(3, 'decrement')],
  ["express-rate-limit's decrement to zero", expressLimiter(1, 'decrement')],
  ["express-rate-limit's get", expressLimiter(3, 'get')],
  ['a NestJS request within the limit', nestLimiter(1, TTL)],
  ['a NestJS request that starts a block', nestLimiter(2, TTL)],
  ['a NestJS request during a block', nestLimiter(3, TTL)],
  ['a NestJS request over a limit without blocks', nestLimiter(3, 0)],
  ["a session's get", sessionStore((store, _, done) => store.get('id', done))],
  ["a session's save", sessionStore((store, session, done) => store.set('id', session, done))],
  ["a session's compareAndSet", sessionStore((store, session, done) => store.compareAndSet('id', 'id', session, done))],
  ["a session's touch", sessionStore((store, session, done) => store.touch('id', session, done))],
  [
    'a touch with a new cookie',
    sessionStore((store, session, done) => store.touch('id', withNewCookie(session), done)),
  ],
  ['a list of sessions', sessionStore((store, _, done) => store.all(done))],
  ["an attempt to take another caller's lock", lock((cache) => holdLock(cache, { timeout: 0 }).then(Boolean, codeOf))],
  ["a lock's release", lock((_cache, _clock, finish) => finish())],
  // A holder trusts its lock for 90% of the TTL.
  ["a lock's renewal", lock(renew), 0.9 * TTL],
]

const CACHES: { where: string; open(clock: Clock): Cache }[] = [
  { where: 'in memory', open: (clock) => new TTLCache({ clock }) },
  ...deepRepeats({ where: 'in SQLite', open: (clock: Clock) => openFile(tempPath(), { clock }) }),
]

// The adapters convert TTLs to dates, which must not differ from one trial to the next.
beforeEach(() => void vi.useFakeTimers({ toFake: ['Date'] }))
afterEach(() => void vi.useRealTimers())

describe.each(CACHES)('$where', ({ open }) => {
  it.for(CALLS)('%s acts as if it ran wholly before or wholly after a deadline', ([, prepare, deadline = TTL]) =>
    expectBeforeOrAfter(deadline, (clock) => prepare(open(clock), clock)),
  )
})
