/** Tests the replacement of hung and slow loads while calls keep arriving. */
import { AsyncLocalStorage } from 'node:async_hooks'
import { setImmediate as turn } from 'node:timers/promises'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import type { GetOrSetOptions } from '../../../packages/core/src/api/options.js'
import { TTLCache } from '../../../packages/core/src/index.js'
import { ManualClock } from '../../../packages/core/src/testing/manual-clock.js'

const HANGS = Number.POSITIVE_INFINITY

/** @param durationOf - How many milliseconds a load takes, given its index and start time. */
function open(durationOf: (index: number, now: number) => number) {
  const clock = new ManualClock()
  const cache = new TTLCache<string>({ clock })
  const starts: number[] = []
  const load = () => {
    const duration = durationOf(starts.push(clock.now()) - 1, clock.now())
    return new Promise<string>((resolve) => duration < HANGS && clock.setTimer(() => resolve('loaded'), duration))
  }
  /** Resolves to the value, or to the error's code or name. */
  const call = (options?: GetOrSetOptions) =>
    cache
      .getOrSet('key', load, options)
      .catch((error) => (error.name === 'CacheLoadError' ? error.code : error.name) as string)
  const advance = async (ms: number) => {
    await turn()
    clock.advance(ms)
    await turn()
  }
  /** Starts calls at a fixed rate, without waiting for earlier ones. Returns their results. */
  const send = async (count: number, pause: number, optionsOf: (index: number) => GetOrSetOptions) => {
    const calls: Promise<string>[] = []
    for (let index = 0; index < count; index++) {
      calls.push(call(optionsOf(index)))
      await advance(pause)
    }
    await advance(120_000)
    return Promise.all(calls)
  }
  /** Calls every 100 ms until the key is cached, and returns how many seconds that took. */
  const recover = async (optionsOf: (index: number) => GetOrSetOptions) => {
    for (let index = 0; !cache.sync.has('key') && clock.now() < 100_000; index++) {
      void call(optionsOf(index))
      await advance(100)
    }
    return clock.now() / 1000
  }
  const abortAfter = (ms: number): AbortSignal => {
    const controller = new AbortController()
    clock.setTimer(() => controller.abort(), ms)
    return controller.signal
  }
  return { cache, clock, starts, call, advance, send, recover, abortAfter }
}

const firstHangs = (duration: number) => (index: number) => (index === 0 ? HANGS : duration)

describe('a hung load under steady traffic', () => {
  it('is replaced once, and only the earliest callers time out', async () => {
    const { send, starts } = open(firstHangs(300))
    const results = await send(400, 20, () => ({ timeout: '1s' }))
    expect(starts).toEqual([0, 1000])
    expect(results).toEqual([...Array(16).fill('TIMEOUT'), ...Array(384).fill('loaded')])
  })

  it('is replaced at its timeout, even if every caller leaves earlier', async () => {
    const { recover, abortAfter, starts } = open(firstHangs(9000))
    expect(await recover(() => ({ timeout: 10, signal: abortAfter(2000) }))).toBe(19)
    expect(starts).toHaveLength(2)
  })

  it.each(['timeout', 'signal'])("isn't replaced again for each earlier caller's %s", async (limit) => {
    const { recover, abortAfter, starts } = open(firstHangs(9000))
    expect(await recover(() => (limit === 'signal' ? { signal: abortAfter(10_000) } : { timeout: 10 }))).toBe(19)
    expect(starts).toHaveLength(2)
  })

  it.each([{}, { staleWhileRevalidate: 3600 }])('is replaced by a load slower than the timeout: %o', async (stale) => {
    const { cache, recover } = open(firstHangs(3000))
    await cache.getOrSet('key', () => 'old', stale)
    await cache.expire('key')
    expect(await recover(() => ({ ...stale, timeout: 1 }))).toBeLessThan(15)
  })

  it('is replaced although one caller in ten times out before a healthy load can finish', async () => {
    const { recover } = open(firstHangs(3000))
    expect(await recover((index) => ({ timeout: index % 10 === 0 ? 1 : 10 }))).toBeLessThan(15)
  })
})

describe('a slow load under steady traffic', () => {
  it('fills the cache even if it honors its `signal` and takes an hour', async () => {
    const { cache, clock, advance } = open(() => HANGS)
    const load = ({ signal }: { signal: AbortSignal }) =>
      new Promise<string>((resolve, reject) => {
        clock.setTimer(() => resolve('loaded'), 3_600_000)
        signal.addEventListener('abort', () => reject(signal.reason))
      })
    while (clock.now() < 3_600_000) {
      cache.getOrSet('key', load, { timeout: 10 }).catch(() => {})
      await advance(5000)
    }
    expect(await cache.get('key')).toBe('loaded')
  })

  it.each([200, 20])('is repeated about once per timeout, with calls %i ms apart', async (pause) => {
    const { send, starts } = open((_, now) => 5000 - now)
    await send(6000 / pause, pause, () => ({ timeout: '1s' }))
    expect(starts).toHaveLength(5)
  })

  it('counts as a failure if it rejects after another load has started', async () => {
    const { cache, clock, advance } = open(() => HANGS)
    const failed = vi.fn(() => new Error('the query timed out'))
    const onLoadError = vi.fn()
    cache.on('loadError', onLoadError)
    const load = ({ signal }: { signal: AbortSignal }) =>
      new Promise<string>((_, reject) => {
        const cancel = clock.setTimer(() => reject(failed()), 5000)
        signal.addEventListener('abort', () => [cancel(), reject(signal.reason)])
      })
    while (clock.now() < 60_000) {
      cache.getOrSet('key', load, { timeout: 2 }).catch(() => {})
      await advance(100)
    }
    expect(failed.mock.results.length).toBeGreaterThan(10)
    expect(onLoadError.mock.calls).toEqual(failed.mock.results.map(({ value }) => ['key', value, 5]))
    expect(cache.getStats().loadFailures).toBe(failed.mock.results.length)
  })

  it("isn't repeated for visitors who disconnect while it's within its timeout", async () => {
    const { send, abortAfter, starts } = open(() => 20_000)
    const results = await send(200, 100, (index) => ({
      timeout: '60s',
      signal: index % 10 === 9 ? abortAfter(1500) : undefined,
    }))
    expect(starts).toEqual([0])
    expect(results.filter((_, index) => index % 10 !== 9)).toEqual(Array(180).fill('loaded'))
  })
})

describe('the backoff between replacements', () => {
  /** Leaves two loads hanging. The second starts after an hour, and its caller times out a second later. */
  async function hangTwice(opened: ReturnType<typeof open>, call: (options: GetOrSetOptions) => unknown = opened.call) {
    for (const pause of [3_600_000, 1000]) {
      call({ timeout: 1 })
      await opened.advance(pause)
    }
  }
  const twoHang = (index: number) => (index < 2 ? HANGS : 10)

  it('ends after 30 seconds with one load for the calls that arrived meanwhile', async () => {
    const opened = open(twoHang)
    await hangTwice(opened)
    const calls = [opened.call(), opened.call({ timeout: 60 })]
    for (const ms of [28_999, 1, 10]) await opened.advance(ms)
    expect(opened.starts).toEqual([0, 3_600_000, 3_630_000])
    expect(await Promise.all(calls)).toEqual(['loaded', 'loaded'])
  })

  it('ends with a load in the async context of a call that is still waiting', async () => {
    const opened = open(twoHang)
    await hangTwice(opened)
    const visitor = new AsyncLocalStorage<string>()
    const visit = (name: string, options?: GetOrSetOptions) =>
      visitor.run(name, () => opened.cache.getOrSet('key', () => visitor.getStore()!, options).catch(() => 'left'))
    const calls = [visit('hasty', { timeout: 1 }), visit('patient')]
    await opened.advance(29_000)
    visitor.disable()
    expect(await Promise.all(calls)).toEqual(['left', 'patient'])
  })

  it('leaves no timer and starts no load once its callers have left', async () => {
    const opened = open(twoHang)
    await hangTwice(opened)
    const timersBefore = opened.clock.pendingTimers
    const call = opened.call({ timeout: 1 })
    await opened.advance(1000)
    expect([await call, opened.clock.pendingTimers]).toEqual(['TIMEOUT', timersBefore])
    await opened.advance(60_000)
    expect(opened.starts).toHaveLength(2)
  })

  it('ends under fake timers that round delays down', async () => {
    vi.useFakeTimers()
    onTestFinished(() => void vi.useRealTimers())
    const cache = new TTLCache()
    const call = (load: () => unknown, timeout?: number) => cache.getOrSet('key', load, { timeout }).catch(() => {})
    // A head start of 10,001 ms gives a backoff of 4,000.4 ms.
    for (const pause of [10_001, 1000]) {
      void call(() => new Promise(() => {}), 1)
      await vi.advanceTimersByTimeAsync(pause)
    }
    const last = call(() => 'loaded')
    await vi.runAllTimersAsync()
    expect(await last).toBe('loaded')
  })

  // A call with both new keys and keys that are backing off may need two queries.
  it('keeps overlapping batches within 10% of one query per call', async () => {
    const { cache, advance } = open(twoHang)
    const loadMany = vi.fn(() => new Promise<never>(() => {}))
    for (let call = 0; call < 100; call++) {
      const keys = Array.from({ length: 20 }, (_, index) => `${(call * 37 + index * (1 + (call % 7))) % 101}`)
      cache.getOrSetMany(keys, loadMany, { timeout: 1 }).catch(() => {})
      for (let step = 0; step < 10; step++) await advance(20)
    }
    expect(loadMany.mock.calls.length).toBeLessThanOrEqual(110)
  })

  it('ends with one batch for a call whose keys are due at different times', async () => {
    const { cache, advance } = open(twoHang)
    const hang = () => new Promise<never>(() => {})
    const hangFor = async (keys: string, pause: number) => {
      cache.getOrSetMany([...keys], hang, { timeout: 1 }).catch(() => {})
      await advance(pause)
    }
    await hangFor('ab', 20_000)
    await hangFor('a', 1000)
    await hangFor('b', 1000)
    const loadMany = vi.fn((keys: readonly string[]) => keys.map((key) => [key, 'loaded'] as const))
    const call = cache.getOrSetMany([...'ab'], loadMany, { timeout: 60 })
    for (let second = 0; second < 8; second++) await advance(1000)
    expect(loadMany.mock.calls.map(([keys]) => keys)).toEqual([['a', 'b']])
    expect((await call).size).toBe(2)
  })

  it('ends at the same time for separate calls from one tick, whose loaders may use a DataLoader', async () => {
    const { cache, clock, advance } = open(twoHang)
    const hangFor = async (keys: string, pause: number) => {
      for (const key of keys) cache.getOrSet(key, () => new Promise<never>(() => {}), { timeout: 1 }).catch(() => {})
      await advance(pause)
    }
    await hangFor('ab', 20_000)
    await hangFor('a', 1000)
    await hangFor('b', 1000)
    const starts = [...'ab'].map((key) => cache.getOrSet(key, () => `${clock.now()}`))
    for (let second = 0; second < 8; second++) await advance(1000)
    expect(await Promise.all(starts)).toEqual(['30000', '30000'])
  })

  it('ends with a load for each waiting batch, even one that also had new keys', async () => {
    const opened = open(twoHang)
    const hang = () => new Promise<never>(() => {})
    await hangTwice(opened, (options) => opened.cache.getOrSetMany([...'abc'], hang, options).catch(() => {}))
    const loadMany = (keys: readonly string[]) => keys.map((key) => [key, 'loaded'] as const)
    const calls: Promise<Map<string, string>>[] = []
    for (const keys of ['a', 'bd', 'c']) {
      calls.push(opened.cache.getOrSetMany([...keys], loadMany, { timeout: 60 }))
      await opened.advance(1000)
    }
    for (const ms of [26_000, 60_000]) await opened.advance(ms)
    expect((await Promise.all(calls)).map(({ size }) => size)).toEqual([1, 2, 1])
  })

  it('ends with one batch for all keys of a call, even when timers fire in separate event loop turns', async () => {
    let now = 0
    const timers = new Map<() => void, number>()
    const setTimer = (fire: () => void, delay: number) => {
      const timer = () => fire()
      timers.set(timer, now + delay)
      return () => timers.delete(timer)
    }
    const advance = async (ms: number) => {
      await turn()
      now += ms
      for (const [fire, at] of timers) if (at <= now && timers.delete(fire)) await turn(fire())
    }
    const opened = { ...open(twoHang), advance }
    const cache = new TTLCache({ clock: { now: () => now, setTimer } })
    const batches: string[] = []
    const loadMany = async (keys: readonly string[]) => {
      if (batches.push(keys.join('')) < 3) await new Promise(() => {})
      return keys.map((key) => [key, 'loaded'] as const)
    }
    await hangTwice(opened, (options) => cache.getOrSetMany([...'abc'], loadMany, options).catch(() => {}))
    const call = cache.getOrSetMany([...'abc'], loadMany)
    await advance(1000)
    // A later call that gives up early must not leave the first without a load.
    cache.getOrSetMany([...'abc'], loadMany, { timeout: 1 }).catch(() => {})
    await advance(27_000)
    expect(batches).toEqual(['abc', 'abc'])
    await advance(1000)
    expect(batches).toEqual(['abc', 'abc', 'abc'])
    expect((await call).size).toBe(3)
  })
})
