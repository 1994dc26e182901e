/** Entries expire on time when the thread is blocked, the machine is suspended, or the date changes. */
import { afterEach, describe, expect, it, vi } from 'vitest'
import { systemClock, TTLCache, withLock } from '../index.js'

const HOUR = 3_600_000
const realDate = Date.now
const realTime = performance.now.bind(performance)

afterEach(() => void vi.restoreAllMocks())

/** Puts the date `ms` ahead of the real one. A suspend does the same, because it stops only the monotonic clock. */
function shiftDate(ms: number): void {
  vi.spyOn(Date, 'now').mockImplementation(() => realDate() + ms)
}

/** Lets time pass without a turn of the event loop. */
function block(ms: number): void {
  shiftDate(ms)
  vi.spyOn(performance, 'now').mockImplementation(() => realTime() + ms)
}

describe.each([
  ['a blocked thread', block],
  ['a suspend', shiftDate],
])('after %s', (_, pass) => {
  it.each<[string, (cache: TTLCache, key: string) => unknown]>([
    ['sync.get', ({ sync }, key) => sync.get(key)],
    ['sync.getMany', ({ sync }, key) => sync.getMany([key]).get(key)],
    ['sync.getOrSet', ({ sync }, key) => sync.getOrSet(key, () => undefined, { allowUndefined: true })],
    ['get', (cache, key) => cache.get(key)],
    ['peek', (cache, key) => cache.peek(key)],
    ['take', (cache, key) => cache.take(key)],
    ['getOrSet', (cache, key) => cache.getOrSet(key, () => undefined, { allowUndefined: true })],
    ['a transaction', (cache, key) => cache.transaction((txn) => txn.get(key))],
  ])('%s misses only the entries that have expired', async (_, read) => {
    const cache = new TTLCache()
    cache.sync.set('token', 1, '1h')
    cache.sync.set('session', 2, '1d')
    pass(8 * HOUR)
    expect([await read(cache, 'token'), await read(cache, 'session')]).toEqual([undefined, 2])
  })

  it('a new entry gets its whole TTL', () => {
    const { sync } = new TTLCache()
    sync.set('before', 1, '1h')
    pass(8 * HOUR)
    sync.set('k', 1, '1h')
    expect(Math.round(sync.ttl('k')! / 60)).toBe(60)
  })
})

it('counts a suspend if systemClock is passed explicitly, but not with a custom clock', () => {
  const caches = [new TTLCache({ clock: systemClock }), new TTLCache({ clock: { now: () => 0 } })]
  for (const { sync } of caches) sync.set('k', 1, '1h')
  shiftDate(2 * HOUR)
  expect(caches.map(({ sync }) => sync.get('k'))).toEqual([undefined, 1])
})

it('expires nothing when the date is set back and restored, even in a cache created in between', () => {
  const earlier = new TTLCache().sync
  earlier.set('k', 1, '1h')
  shiftDate(-1000 * HOUR)
  const later = new TTLCache().sync
  later.set('k', 1, '1h')
  expect(earlier.get('k')).toBe(1)
  vi.restoreAllMocks()
  expect([earlier, later].map((cache) => Math.round(cache.ttl('k')! / 60))).toEqual([60, 60])
})

it("doesn't revive or extend entries when a date that was ahead is restored", () => {
  const { sync } = new TTLCache()
  sync.set('old', 1, '1h')
  shiftDate(2 * HOUR)
  sync.set('new', 1, '1h')
  vi.restoreAllMocks()
  expect([sync.get('old'), Math.round(sync.ttl('new')! / 60)]).toEqual([undefined, 60])
})

it('keeps a lock with its holder when the date steps forward', async () => {
  const cache = new TTLCache()
  await withLock(cache, 'job', async ({ signal }) => {
    shiftDate(HOUR)
    await expect(withLock(cache, 'job', () => 'second', { timeout: 0 })).rejects.toMatchObject({ code: 'LOCKED' })
    expect(signal.aborted).toBe(false)
  })
})
