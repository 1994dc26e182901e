/** Entries expire on time when the thread is blocked, the machine is suspended, or the date changes. */
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { systemClock, TTLCache, withLock } from '../../../../packages/core/src/index.js'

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

describe('within one millisecond of the date', () => {
  /** Loads the module again, so that it takes these functions for the real clocks. */
  async function withClocks(time: { date: number; monotonic: number }) {
    const now = vi.fn(() => time.monotonic)
    vi.stubGlobal('performance', Object.create({ now, timeOrigin: time.date }))
    const dateNow = vi.spyOn(Date, 'now').mockImplementation(() => time.date)
    const { toString: sourceOf } = Function.prototype
    vi.spyOn(Function.prototype, 'toString').mockImplementation(function (this: unknown) {
      return sourceOf.call(this === dateNow ? realDate : this)
    })
    onTestFinished(() => void vi.unstubAllGlobals())
    vi.resetModules()
    const { TTLCache: Reloaded } = await import('../../../../packages/core/src/index.js')
    return { sync: new Reloaded().sync, now }
  }

  it("hits and writes with a long TTL don't read the monotonic clock again", async () => {
    const { sync, now } = await withClocks({ date: 1e12, monotonic: 0 })
    sync.set('a', 1, '1h')
    now.mockClear()
    sync.set('b', 2, '1h')
    expect([sync.get('a'), sync.get('b'), now.mock.calls.length]).toEqual([1, 2, 0])
  })

  it('an entry expires exactly at its deadline, and a short TTL starts exactly at its write', async () => {
    const time = { date: 1e12, monotonic: 0 }
    const { sync } = await withClocks(time)
    sync.set('long', 1, '1h')
    time.date += HOUR
    time.monotonic = HOUR - 0.5
    expect(sync.get('long')).toBe(1)
    time.monotonic = HOUR
    sync.set('short', 2, '1ms')
    expect(sync.get('long')).toBeUndefined()
    time.monotonic = HOUR + 0.75
    expect(sync.get('short')).toBe(2)
  })

  it.each([
    ['a blocked thread', 2 * HOUR],
    ['a suspend', 0],
  ])("a hit before %s doesn't hide it from the next read", async (_, elapsed) => {
    const time = { date: 1e12, monotonic: 0 }
    const { sync } = await withClocks(time)
    sync.set('k', 1, '1h')
    expect(sync.get('k')).toBe(1)
    time.date += 2 * HOUR
    time.monotonic += elapsed
    expect(sync.get('k')).toBeUndefined()
  })

  it('a spy on the monotonic clock takes effect immediately, and so does restoring it', async () => {
    const { sync } = await withClocks({ date: 1e12, monotonic: 0 })
    sync.set('before', 1, '1h')
    performance.now = () => 2 * HOUR
    expect(sync.get('before')).toBeUndefined()
    Reflect.deleteProperty(performance, 'now')
    sync.set('after', 1, '1h')
    expect(sync.ttl('after')).toBe(3600)
  })
})

it('expires entries while a spy freezes the date', () => {
  const { sync } = new TTLCache()
  vi.spyOn(Date, 'now').mockReturnValue(realDate())
  sync.set('k', 1, '1h')
  vi.spyOn(performance, 'now').mockImplementation(() => realTime() + 2 * HOUR)
  expect(sync.get('k')).toBeUndefined()
})

it('keeps a lock with its holder when the date steps forward', async () => {
  const cache = new TTLCache()
  await withLock(cache, 'job', async ({ signal }) => {
    shiftDate(HOUR)
    await expect(withLock(cache, 'job', () => 'second', { timeout: 0 })).rejects.toMatchObject({ code: 'LOCKED' })
    expect(signal.aborted).toBe(false)
  })
})

it('expires an entry when a test fakes only `performance`, within a millisecond of the last real reading', async () => {
  onTestFinished(() => void vi.useRealTimers())
  for (let round = 0; round < 50; round++) {
    const cache = new TTLCache()
    await cache.set('before', 1, 60)
    vi.useFakeTimers({ toFake: ['performance'] })
    await cache.getOrSet('token', () => 1, { ttl: 60 })
    vi.advanceTimersByTime(60_001)
    expect(await cache.get('token')).toBeUndefined()
    vi.useRealTimers()
  }
})
