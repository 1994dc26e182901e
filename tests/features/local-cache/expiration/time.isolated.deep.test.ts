/** Tests TTLs in synchronous code, under fake timers, and with commonly confused units. */
import { mock } from 'node:test'
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { TTLCache } from '../../../../packages/core/src/index.js'
import { ManualClock } from '../../../../packages/core/src/testing/manual-clock.js'
import { runWithCore } from '../../../../packages/core/test-support/core-process.js'

function spin(ms: number): void {
  const end = performance.now() + ms
  while (performance.now() < end);
}

/** Freezes `performance.now()`. Returns a function that advances it without yielding to the event loop. */
function stopClock(): (ms: number) => void {
  let now = performance.now()
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => now)
  onTestFinished(() => clock.mockRestore())
  return (ms) => {
    now += ms
  }
}

describe('in code that never awaits', () => {
  it('every method treats an entry as missing once its TTL has passed', async () => {
    const { sync } = new TTLCache<number>()
    for (let i = 0; i < 100; i++) sync.get('warm')
    sync.setMany({ get: 1, has: 1, peek: 1, ttl: 1, delete: 1, add: 1, getOrSet: 1 }, '50ms')
    sync.set('touched', 1, 60)
    sync.touch('touched', '50ms')
    sync.set('instant', 1, { expiresAt: Date.now() + 50 })
    sync.increment('counted', 5, { ttl: '50ms' })
    spin(100)
    expect({
      get: sync.get('get'),
      has: sync.has('has'),
      peek: sync.peek('peek'),
      ttl: sync.ttl('ttl'),
      delete: sync.delete('delete'),
      add: sync.add('add', 2),
      getOrSet: sync.getOrSet('getOrSet', () => 2),
      touched: sync.get('touched'),
      instant: sync.get('instant'),
      counted: sync.increment('counted'),
      entries: [...sync.keys()].sort(),
    }).toEqual({
      ...{ get: undefined, has: false, peek: undefined, ttl: undefined, delete: false, add: true, getOrSet: 2 },
      ...{ touched: undefined, instant: undefined, counted: 1, entries: ['add', 'counted', 'getOrSet'] },
    })
  })

  it('a subsecond TTL is enforced from the moment the value is stored', () => {
    const advance = stopClock()
    const { sync } = new TTLCache<number>()
    sync.set('k', 1, '700ms')
    advance(400)
    sync.set('later', 1, '700ms')
    advance(350)
    expect([sync.get('k'), sync.get('later')]).toEqual([undefined, 1])
  })

  it('an entry with a 9-second TTL expires on time', () => {
    const { sync } = new TTLCache<number>()
    sync.set('warm', 1, 3600)
    sync.get('warm')
    sync.set('k', 1, 9)
    const real = performance.now.bind(performance)
    const clock = vi.spyOn(performance, 'now').mockImplementation(() => real() + 9000)
    expect(sync.get('k')).toBeUndefined()
    clock.mockRestore()
  })

  it('a 30-second TTL starts when the value is stored', () => {
    const advance = stopClock()
    const { sync } = new TTLCache<number>()
    sync.set('before', 1, 30)
    advance(400)
    sync.set('k', 1, 30)
    expect(sync.ttl('k')).toBeCloseTo(30)
  })

  it('a TTL starts after a loader that blocks the event loop returns, even without listeners', async () => {
    const advance = stopClock()
    const cache = new TTLCache<number>({ defaultTtl: 3600 })
    await cache.getOrSet('k', () => {
      advance(5000)
      return 1
    })
    expect(cache.sync.ttl('k')).toBeCloseTo(3600)
  })
})

describe('entries expire under fake timers:', () => {
  afterEach(() => {
    vi.useRealTimers()
    mock.timers.reset()
  })

  const fakes: Readonly<Record<string, readonly [install: () => void, advance: (ms: number) => void]>> = {
    'vi.advanceTimersByTime': [() => vi.useFakeTimers(), (ms) => vi.advanceTimersByTime(ms)],
    'vi.setSystemTime under fake timers': [() => vi.useFakeTimers(), (ms) => vi.setSystemTime(Date.now() + ms)],
    'vi.setSystemTime alone': [() => vi.setSystemTime(Date.now()), (ms) => vi.setSystemTime(Date.now() + ms)],
    'vi.useFakeTimers of Date only': [() => vi.useFakeTimers({ toFake: ['Date'] }), (ms) => vi.advanceTimersByTime(ms)],
    'vi.useFakeTimers with a date of its own': [
      () => vi.useFakeTimers({ now: new Date('2001-01-01') }),
      (ms) => vi.advanceTimersByTime(ms),
    ],
    'node:test, Date and timers': [
      () => mock.timers.enable({ apis: ['setTimeout', 'Date'], now: Date.now() }),
      (ms) => mock.timers.tick(ms),
    ],
    'node:test, all at its default date': [() => mock.timers.enable(), (ms) => mock.timers.tick(ms)],
  }

  for (const [name, [install, advance]] of Object.entries(fakes)) {
    it(name, async () => {
      install()
      const cache = new TTLCache<number>()
      await cache.set('k', 1, 10)
      cache.sync.set('hour', 1, 3_600)
      advance(9_000)
      expect([await cache.get('k'), await cache.get('hour')]).toEqual([1, 1])
      advance(1_000)
      expect([await cache.get('k'), await cache.get('hour')]).toEqual([undefined, 1])
      advance(3_590_000)
      expect([cache.sync.get('hour'), cache.sync.has('hour')]).toEqual([undefined, false])
    })
  }

  it.each(Object.entries(fakes))('%s, installed before the cache is imported', async (_, [install, advance]) => {
    install()
    vi.resetModules()
    const { TTLCache } = await import('../../../../packages/core/src/index.js')
    const cache = new TTLCache<number>()
    await cache.set('k', 1, 10)
    await cache.get('k')
    advance(9_000)
    expect(await cache.get('k')).toBe(1)
    advance(1_000)
    expect([await cache.get('k'), cache.sync.has('k')]).toEqual([undefined, false])
  })

  it('if only the global `performance` is replaced, after the cache was imported', async () => {
    vi.useFakeTimers({ toFake: ['performance'] })
    const cache = new TTLCache<number>()
    await cache.set('k', 1, 10)
    vi.advanceTimersByTime(9_000)
    expect(await cache.get('k')).toBe(1)
    vi.advanceTimersByTime(1_000)
    expect(await cache.get('k')).toBeUndefined()
  })

  it('even in a cache that was used before they were installed', async () => {
    const cache = new TTLCache<number>()
    await cache.set('before', 1, 10)
    vi.useFakeTimers()
    await cache.set('k', 1, 10)
    vi.advanceTimersByTime(10_000)
    expect([await cache.get('k'), await cache.get('before')]).toEqual([undefined, undefined])
  })

  it('even though the fake `Date` drops the fractional millisecond of the write', async () => {
    const cache = new TTLCache<number>()
    const now = Date.now()
    const clock = vi.spyOn(performance, 'now').mockReturnValue(now - performance.timeOrigin + 0.9)
    await cache.set('before', 1, '500ms')
    clock.mockRestore()
    vi.useFakeTimers({ now })
    vi.advanceTimersByTime(500)
    expect(await cache.get('before')).toBeUndefined()
  })

  it('and background sweeps resume after real timers are restored', async () => {
    const evicted: string[] = []
    const cache = new TTLCache<number>({ cleanupInterval: '10ms', onEvicted: (key) => evicted.push(key) })
    vi.useFakeTimers()
    await cache.set('fake', 1, '5ms')
    vi.useRealTimers()
    await vi.waitFor(
      async () => {
        await cache.set(`real ${evicted.length}`, 1, '5ms')
        expect(evicted.length).toBeGreaterThan(3)
      },
      { timeout: 20_000, interval: 50 },
    )
    await cache.set('k', 1, 60)
    expect(await cache.get('k')).toBe(1)
  })
})

describe('the sweep removes entries with short TTLs within seconds', () => {
  const ways: Readonly<Record<string, (cache: TTLCache<number>, key: string) => unknown>> = {
    set: ({ sync }, key) => sync.set(key, 1, '100ms'),
    touch: ({ sync }, key) => {
      sync.set(key, 1)
      sync.touch(key, '100ms')
    },
    expiresAt: ({ sync }, key) => sync.set(key, 1, { expiresAt: Date.now() + 100 }),
    getOrSet: (cache, key) => cache.getOrSet(key, () => 1, { ttl: '100ms' }),
    'a transaction': (cache, key) => cache.transaction((txn) => txn.set(key, 1, '100ms')),
  }
  it.each(Object.entries(ways))('when the TTL comes from %s', async (_, store) => {
    const clock = new ManualClock()
    const cache = new TTLCache<number>({ clock })
    // This entry schedules the sweep for much later.
    cache.sync.set('long', 1, 3_600)
    clock.advance(10)
    for (let i = 0; i < 20_000; i++) await store(cache, `key ${i}`)
    for (let step = 0; step < 50; step++) clock.advance(100)
    expect(cache.getStats().items).toBe(1)
  })
})

describe('a duration in seconds that looks like milliseconds', () => {
  const warningsOf = async (program: string) => {
    const { code, stderr } = await runWithCore(program)
    expect(code).toBe(0)
    return stderr.split('\n').filter((line) => /warning/i.test(line) && !/trace-warnings/.test(line))
  }

  it('is treated as seconds, with one process warning that shows both interpretations', async () => {
    const warnings = await warningsOf(`
      const cache = new TTLCache()
      await cache.set('k', 1, 60_000)
      await cache.set('k', 1, 30_000)
      await cache.getOrSet('l', () => 1, { ttl: 5_000_000 })
      if (Math.round(await cache.ttl('k')) !== 30_000) process.exit(1)
    `)
    expect(warnings).toEqual([expect.stringMatching(/60000 .*seconds.*16\.7 hours.*'60000ms'/)])
  })

  it.each([
    'new TTLCache({ defaultTtl: 300_000 })',
    "await new TTLCache().set('k', 1, { ttl: 10_000 })",
    "await new TTLCache().getOrSet('k', () => 1, { timeout: 5000 })",
    "await new TTLCache().getOrSet('k', () => 1, { softTimeout: 100 })",
    "await new TTLCache().getOrSet('k', ({ setTtl }) => (setTtl(95_000), 1))",
    "new TTLCache().sync.setMany([['k', 1, 1_800_000]])",
  ])('triggers a warning in %s', async (program) => {
    expect(await warningsOf(program)).toHaveLength(1)
  })

  it('causes no warning in whole hours or days, in whole minutes below 10,000, or with a unit', async () => {
    const warnings = await warningsOf(`
      const cache = new TTLCache()
      const plain = [1, 60, 300, 3600, 9000, 9999, 10_001, 12_345, 14_400, 36_000, 86_400, 604_800, 2_592_000, 31_536_000]
      for (const ttl of [...plain, '60000s', '60000ms', Infinity]) await cache.set('k', 1, ttl)
      await cache.set('k', 1, { expiresAt: Date.now() + 60_000_000 })
    `)
    expect(warnings).toEqual([])
  })
})

it('expiresAt accepts a number on a fake clock that starts in 1970', () => {
  mock.timers.enable()
  onTestFinished(() => mock.timers.reset())
  const { sync } = new TTLCache()
  sync.set('k', 1, { expiresAt: Date.now() + 60_000 })
  mock.timers.tick(59_000)
  expect(sync.get('k')).toBe(1)
  mock.timers.tick(2_000)
  expect(sync.get('k')).toBeUndefined()
})

describe('after the event loop was blocked', () => {
  afterEach(() => void vi.restoreAllMocks())

  /** Lets time pass without a turn of the event loop. */
  const block = (ms: number) => {
    const real = performance.now.bind(performance)
    vi.spyOn(performance, 'now').mockImplementation(() => real() + ms)
  }

  it.each<[string, (cache: TTLCache) => Promise<unknown>]>([
    ['get', (cache) => cache.get('k')],
    ['getOrThrow', (cache) => cache.getOrThrow('k').catch(() => undefined)],
    ['getMany', async (cache) => (await cache.getMany(['k'])).get('k')],
    ['getOrSet', (cache) => cache.getOrSet('k', () => undefined, { allowUndefined: true })],
    ['getOrSetMany', async (cache) => (await cache.getOrSetMany(['k'], () => ({}))).get('k')],
    ['take', (cache) => cache.take('k')],
    ['transaction', (cache) => cache.transaction((txn) => txn.get('k'))],
  ])("%s doesn't return an entry that expired in the meantime", async (_, read) => {
    const cache = new TTLCache()
    cache.sync.set('k', 1, 11)
    block(12_000)
    expect(await read(cache)).toBeUndefined()
  })

  it.each<[string, (cache: TTLCache) => Promise<unknown>]>([
    ['set', (cache) => cache.set('k', 1, 60)],
    ['setMany', (cache) => cache.setMany({ k: 1 }, 60)],
    ['add', (cache) => cache.add('k', 1, 60)],
    ['increment', (cache) => cache.increment('k', 1, { ttl: 60 })],
    ['getOrSet', (cache) => cache.getOrSet('k', () => 1, { ttl: 60 })],
    ['transaction', (cache) => cache.transaction((txn) => txn.set('k', 1, 60))],
  ])('%s starts the TTL from the current time', async (_, write) => {
    const cache = new TTLCache()
    cache.sync.set('before', 1, 1)
    block(70_000)
    await write(cache)
    expect(await cache.get('k')).toBe(1)
  })
})
