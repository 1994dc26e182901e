/** Tests loads that hang, depend on themselves, or run concurrently in large numbers. */
import { CacheClosedError, CacheLoadError } from '@mtaio/exceptions'
import { describe, expect, it } from 'vitest'
import type { GetOrSetOptions, LoadContext } from '../../../packages/core/src/api/options.js'
import { TTLCache } from '../../../packages/core/src/index.js'
import { ManualClock } from '../../../packages/core/src/testing/manual-clock.js'
import { runWithCore } from '../../../packages/core/test-support/core-process.js'

const turn = () => new Promise((resolve) => setImmediate(resolve))
const timedOut = expect.objectContaining({ code: 'TIMEOUT' })

/** Creates a cache and a loader whose calls resolve after `delays` ms on the cache's clock. `Infinity` hangs. */
function open(...delays: readonly number[]) {
  const clock = new ManualClock()
  const cache = new TTLCache<string>({ clock })
  const calls: LoadContext<string>[] = []
  const load = (context: LoadContext<string>) => {
    const delay = delays[calls.push(context) - 1] ?? 0
    return new Promise<string>((resolve) => {
      if (delay < Number.POSITIVE_INFINITY) clock.setTimer(() => resolve(`load ${calls.indexOf(context) + 1}`), delay)
    })
  }
  const advance = async (ms: number) => {
    // Advance in steps, so that promises settled by one timer are handled before the next timer fires.
    for (let left = ms; left > 0; left -= 100) {
      await turn()
      clock.advance(Math.min(left, 100))
    }
    await turn()
  }
  const getK = (options: GetOrSetOptions = {}) => {
    const answer = cache.getOrSet('k', load, options)
    answer.catch(() => undefined)
    return answer
  }
  return {
    cache,
    clock,
    calls,
    getK,
    load,
    advance,
    running: () => calls.filter(({ signal }) => !signal.aborted).length,
  }
}

const hangs = Number.POSITIVE_INFINITY

describe('a slow or hung load', () => {
  it('runs once without a timeout, even if callers keep arriving for eight minutes', async () => {
    const { clock, calls, getK } = open(8 * 60_000)
    const answers: Promise<string>[] = []
    for (let minute = 0; minute < 8; minute++) {
      answers.push(getK())
      await clock.advance(60_000)
    }
    expect(calls).toHaveLength(1)
    expect(await Promise.all(answers)).toEqual(Array(8).fill('load 1'))
  })

  it('times out its caller, and is replaced by a new load for the next caller', async () => {
    const { cache, calls, getK, advance } = open(hangs, 10)
    const first = getK({ timeout: 1 })
    await advance(1_000)
    await expect(first).rejects.toEqual(timedOut)
    const second = getK({ timeout: 1 })
    await advance(10)
    expect(await second).toBe('load 2')
    expect(await cache.get('k')).toBe('load 2')
    expect(calls).toHaveLength(2)
    expect(calls[0]!.signal.aborted).toBe(true)
  })

  it("is retried by the next call after a timeout, and callers that are still waiting get the retry's value", async () => {
    const { getK, advance } = open(hangs, 10)
    const patient = getK()
    const hasty = getK({ timeout: 1 })
    await advance(1_000)
    await expect(hasty).rejects.toEqual(timedOut)
    const next = getK()
    await advance(10)
    expect(await Promise.all([patient, next])).toEqual(['load 2', 'load 2'])
  })

  it('leaves at most two loads running, however often callers time out', async () => {
    const { getK, advance, running } = open(...Array.from({ length: 50 }, () => hangs))
    for (let round = 0; round < 20; round++) {
      const answer = getK({ timeout: 1 })
      await advance(1_000)
      await expect(answer).rejects.toEqual(timedOut)
      expect(running()).toBeLessThanOrEqual(2)
    }
  })

  it.each(['delete', 'deleteByTag'] as const)(
    'leaves at most two loads running, even when %s is called between timeouts',
    async (change) => {
      const { cache, getK, advance, running } = open(...Array.from({ length: 50 }, () => hangs))
      for (let round = 0; round < 20; round++) {
        const answer = getK({ timeout: 1 })
        await advance(1_000)
        await expect(answer).rejects.toEqual(timedOut)
        await cache[change]('k')
      }
      expect(running()).toBeLessThanOrEqual(2)
    },
  )

  it('rejects all its callers when the cache closes, even if its key was deleted', async () => {
    const { cache, getK, running } = open(hangs, hangs)
    const callers = [getK()]
    await cache.delete('k')
    callers.push(getK())
    await cache.close()
    for (const caller of callers) await expect(caller).rejects.toThrow(CacheClosedError)
    expect(running()).toBe(0)
  })

  it('still caches its value after callers time out, even while unrelated tags are invalidated', async () => {
    const { cache, getK, advance } = open(...Array.from({ length: 9 }, () => 2_500))
    for (let second = 0; second < 3; second++) {
      void getK({ timeout: 1 })
      await advance(1_000)
      await cache.deleteByTag('other')
    }
    expect(await cache.get('k')).toBe('load 1')
  })

  it('still caches its value after callers time out, and aborts the newer loads', async () => {
    const { cache, calls, getK, advance } = open(2_500, 2_500, 2_500, 2_500)
    const answers = []
    for (let second = 0; second < 4; second++) {
      answers.push(getK({ timeout: 1 }))
      await advance(1_000)
    }
    const settled = await Promise.allSettled(answers)
    expect(settled.map(({ status }) => status)).toEqual(['rejected', 'rejected', 'fulfilled', 'fulfilled'])
    expect(settled[2]).toMatchObject({ value: 'load 1' })
    expect(await cache.get('k')).toBe('load 1')
    expect(calls.length).toBeLessThanOrEqual(3)
    expect(calls.slice(1).every(({ signal }) => signal.aborted)).toBe(true)
  })

  it("doesn't stop a newer load from caching its deleted key while unrelated tags are invalidated", async () => {
    const { cache, getK, advance } = open(hangs, 2_500, 2_500, 2_500, 2_500)
    void getK({ timeout: 1 })
    await advance(1_000)
    await cache.delete('k')
    for (let second = 0; second < 3; second++) {
      void getK({ timeout: 1 })
      await advance(1_000)
      await cache.deleteByTag('other')
    }
    expect(await cache.get('k')).toBe('load 2')
  })

  it("is still shared with later callers after softTimeout when there's no stale value", async () => {
    const { calls, getK, advance } = open(2_500)
    const callers = [getK({ staleIfError: 60, softTimeout: 1 })]
    await advance(1_500)
    callers.push(getK({ staleIfError: 60, softTimeout: 1 }))
    await advance(1_000)
    expect([await Promise.all(callers), calls.length]).toEqual([['load 1', 'load 1'], 1])
  })

  it("started by staleWhileRevalidate doesn't block callers after the stale window ends", async () => {
    const { cache, getK, advance } = open(hangs, 10)
    await cache.getOrSet('k', () => 'old', { ttl: 10, staleWhileRevalidate: 20 })
    await advance(15_000)
    expect(await getK({ staleWhileRevalidate: 20 })).toBe('old')
    await advance(20_000)
    const next = getK({ staleWhileRevalidate: 20 })
    await advance(10)
    expect(await next).toBe('load 2')
  })

  it("that exceeded softTimeout doesn't block callers after the stale window ends", async () => {
    const { cache, getK, advance } = open(hangs, 10)
    await cache.getOrSet('k', () => 'old', { ttl: 10, staleIfError: 20 })
    await advance(15_000)
    const impatient = getK({ staleIfError: 20, softTimeout: 1 })
    await advance(1_000)
    expect(await impatient).toBe('old')
    await advance(20_000)
    const next = getK({ staleIfError: 20, softTimeout: 1 })
    await advance(10)
    expect(await Promise.race([next, turn().then(() => 'still waiting')])).toBe('load 2')
  })

  it.each([{ timeout: 1 }, { softTimeout: 1 }])('falls back to a value that was set meanwhile: %o', async (limit) => {
    const { cache, getK, advance } = open(hangs)
    await cache.getOrSet('k', () => 'old', { staleIfError: 60 })
    await cache.expire('k')
    const caller = getK({ staleIfError: 60, ...limit })
    await cache.set('k', 'new')
    await advance(1_000)
    expect(await Promise.race([caller, turn()])).toBe('new')
  })

  it.each(['stale', 'missing'])(
    'that fails falls back to a value that was set meanwhile, if the key was %s',
    async (before) => {
      const { cache } = open()
      if (before === 'stale') await cache.getOrSet('k', () => 'old', { staleIfError: 60 })
      await cache.expire('k')
      const load = () => cache.set('k', 'new').then(() => Promise.reject(new Error('down')))
      expect(await cache.getOrSet('k', load, { staleIfError: 60 })).toBe('new')
    },
  )

  it('resolves waiting callers, even if a newer load failed while its preSet hook was pending', async () => {
    let open: () => void = () => undefined
    const opened = new Promise<void>((resolve) => {
      open = resolve
    })
    class Hooked extends TTLCache<string> {
      protected override async preSet(): Promise<void> {
        await opened
      }
    }
    const clock = new ManualClock()
    const cache = new Hooked({ clock })
    const slow = () => new Promise<string>((resolve) => void clock.setTimer(() => resolve('slow'), 1_500))
    const first = cache.getOrSet('k', slow, { timeout: 1 })
    clock.advance(1_000)
    await expect(first).rejects.toEqual(timedOut)
    clock.advance(500)
    await turn()
    await expect(cache.getOrSet('k', () => Promise.reject(new Error('down')))).rejects.toThrow('down')
    const last = cache.getOrSet('k', () => new Promise<string>(() => undefined))
    await turn()
    open()
    expect(
      await Promise.race([
        last,
        turn()
          .then(turn)
          .then(() => 'still waiting'),
      ]),
    ).toBe('slow')
  })

  it('in getOrSetMany times out its caller, and is replaced by a new load for the next caller', async () => {
    const { cache, clock } = open()
    let calls = 0
    const load = async (keys: readonly string[]) => {
      if (++calls === 1) await new Promise(() => undefined)
      return keys.map((key) => [key, 'loaded'] as const)
    }
    const first = cache.getOrSetMany(['a', 'b'], load, { timeout: 1 })
    first.catch(() => undefined)
    await turn()
    clock.advance(1_000)
    await expect(first).rejects.toEqual(timedOut)
    expect([...(await cache.getOrSetMany(['a', 'b'], load, { timeout: 1 })).values()]).toEqual(['loaded', 'loaded'])
    expect(calls).toBe(2)
  })

  it('in getOrSetMany is retried as one batch, even when timers fire in separate event loop turns', async () => {
    const timers = new Set<() => void>()
    const setTimer = (fire: () => void) => {
      timers.add(fire)
      return () => timers.delete(fire)
    }
    const cache = new TTLCache({ clock: { now: () => 0, setTimer } })
    const calls: (readonly string[])[] = []
    const load = async (keys: readonly string[]) => {
      if (calls.push(keys) === 1) await new Promise(() => undefined)
      return keys.map((key) => [key, 'loaded'] as const)
    }
    const get = () => cache.getOrSetMany(['a', 'b'], load, { timeout: 1 })
    const second = get().catch(get)
    await turn()
    for (const fire of [...timers]) {
      fire()
      await turn()
    }
    expect(calls).toEqual([
      ['a', 'b'],
      ['a', 'b'],
    ])
    expect((await second).size).toBe(2)
  })

  it('keeps an otherwise idle process alive until its timeout, softTimeout, or signal fires', async () => {
    const { code, stdout } = await runWithCore(`
      const cache = new TTLCache()
      const hangs = () => new Promise(() => {})
      await cache.getOrSet('k', hangs, { timeout: '20ms' }).catch((error) => console.log(error.code))
      await cache.getOrSetMany(['l'], hangs, { timeout: '20ms' }).catch((error) => console.log(error.code))
      await cache.getOrSet('m', hangs, { signal: AbortSignal.timeout(20) }).catch((error) => console.log(error.name))
      await cache.getOrSet('s', () => 'old', { ttl: '1ms', staleIfError: 60 })
      await new Promise((resolve) => setTimeout(resolve, 5))
      console.log(await cache.getOrSet('s', hangs, { softTimeout: '20ms', staleIfError: 60 }))
      console.log(await cache.namespace('n').getOrSet('s', hangs, { timeout: '20ms' }).catch((error) => error.code))
    `)
    expect({ code, lines: stdout.trim().split('\n') }).toEqual({
      code: 0,
      lines: ['TIMEOUT', 'TIMEOUT', 'TimeoutError', 'old', 'TIMEOUT'],
    })
  })

  it("doesn't keep the process alive when it's a background refresh", async () => {
    const { code, stdout } = await runWithCore(`
      const cache = new TTLCache({ cleanupInterval: '10ms', onEvicted: () => {} })
      cache.on('expire', () => {})
      await cache.set('k', 1, 3000)
      await cache.getOrSet('k', () => new Promise(() => {}), { refreshAhead: 3600 })
      console.log(await cache.get('k'))
    `)
    expect({ code, stdout }).toEqual({ code: 0, stdout: '1\n' })
  })
})

describe('load cycle detection', () => {
  const cycle = expect.objectContaining({ code: 'CYCLE' })
  const clock = new ManualClock()
  /** Expects a `CYCLE` error within one second. */
  const isCycle = async (call: Promise<unknown>) => {
    const outcome = expect(call).rejects.toEqual(cycle)
    await turn()
    clock.advance(1000)
    await outcome
  }

  it('rejects when a loader requests its own key directly, indirectly, or through getOrSetMany', async () => {
    const cache = new TTLCache({ clock })
    const direct = cache.getOrSet('a', () => cache.getOrSet('a', () => 1))
    await expect(direct).rejects.toBeInstanceOf(CacheLoadError)
    await expect(direct).rejects.toEqual(cycle)
    const a = (): Promise<number> => cache.getOrSet('a', b)
    const b = (): Promise<number> => cache.getOrSet('b', c)
    const c = (): Promise<number> => cache.getOrSet('c', a)
    await expect(a()).rejects.toEqual(cycle)
    await expect(
      cache.getOrSet('a', () => cache.getOrSetMany(['x', 'a'], (keys) => keys.map((key) => [key, 1] as const))),
    ).rejects.toEqual(cycle)
  })

  it('rejects immediately when a loader recurses with force or after deleting its key', async () => {
    const cache = new TTLCache()
    const forced = (): Promise<number> => cache.getOrSet('a', forced, { force: true })
    await expect(forced()).rejects.toEqual(cycle)
    const deleted = (): Promise<number> => {
      cache.sync.delete('a')
      return cache.getOrSet('a', deleted)
    }
    await expect(deleted()).rejects.toEqual(cycle)
  })

  it("rejects when a batch loader requests one of the keys that it's loading", async () => {
    const loadMany = (): Promise<Map<string, number>> => cache.getOrSetMany(['z', 'y'], () => ({}))
    const cache: TTLCache<number> = new TTLCache<number>({ clock, loadMany })
    await isCycle(cache.getOrSetMany(['x', 'y']))
    await isCycle(Promise.all(['x', 'y'].map((key) => cache.getOrSet(key))))
    expect(await cache.getOrSetMany(['x', 'y'], () => cache.getOrSetMany(['z'], () => ({ z: 1 })))).toEqual(new Map())
  })

  it('throws when a sync.getOrSet loader requests its own key', () => {
    const { sync } = new TTLCache()
    const load = (): number => sync.getOrSet('a', load)
    expect(load).toThrow(cycle)
    expect(sync.getOrSet('a', () => 1)).toBe(1)
  })

  it('allows nested loads of one key when one is synchronous and the other is asynchronous', async () => {
    const cache = new TTLCache<number>()
    const inner = () => cache.sync.getOrSet('a', () => 1)
    expect(await cache.getOrSet('a', async () => inner() + 1)).toBe(2)
    expect(await cache.getOrSet('a', async () => turn().then(inner), { force: true })).toBe(1)
    let later: Promise<number> | undefined
    cache.sync.getOrSet('b', () => {
      later = cache.getOrSet('b', async () => 2)
      return 1
    })
    expect(await later).toBe(2)
  })

  it('rejects with CYCLE or TIMEOUT when a loader recurses after an await, and frees the key', async () => {
    const cache = new TTLCache()
    const load = async (): Promise<number> => {
      await turn()
      return cache.getOrSet('a', load, { timeout: '10ms' })
    }
    await expect(cache.getOrSet('a', load, { timeout: '50ms' })).rejects.toEqual(
      expect.objectContaining({ code: expect.stringMatching(/^(CYCLE|TIMEOUT)$/) }),
    )
    expect(await cache.getOrSet('a', () => 1)).toBe(1)
  })

  it('allows requesting the same key in another cache or namespace, or joining another load', async () => {
    const [cache, other] = [new TTLCache(), new TTLCache()]
    const nested = cache.getOrSet('a', () =>
      cache.namespace('n').getOrSet('a', () => other.getOrSet('a', () => cache.getOrSet('b', () => 'deep'))),
    )
    expect(await nested).toBe('deep')
    let answer: (value: string) => void = () => undefined
    const first = cache.getOrSet('c', () => new Promise<string>((resolve) => (answer = resolve)))
    const second = cache.getOrSet('d', () => cache.getOrSet('c', () => 'not run'))
    answer('shared')
    expect(await Promise.all([first, second])).toEqual(['shared', 'shared'])
  })

  // The tests below matter because a load's context propagates past its first `await` to anything it starts.
  it("reports no cycle when a job queue runs one loader in the previous loader's async context", async () => {
    const cache = new TTLCache<string>()
    const waiting: (() => Promise<void>)[] = []
    let isBusy = false
    const queued = (job: () => Promise<string>) =>
      new Promise<string>((resolve) => {
        const run = async () => {
          const answer = job()
          resolve(answer)
          await answer
          await waiting.shift()?.()
        }
        if (isBusy) waiting.push(run)
        else void run()
        isBusy = true
      })
    const parent = () => cache.getOrSet('parent', () => queued(async () => 'parent'))
    const child = () => cache.getOrSet('child', () => queued(async () => `child of ${await parent()}`))
    expect(await Promise.all([parent(), child()])).toEqual(['parent', 'child of parent'])
  })

  it('reports no cycle when a timer started by a loader requests the same key later', async () => {
    const cache = new TTLCache<number>()
    const later: Promise<number>[] = []
    const force = true
    const load = async () => {
      const timer = new Promise<void>((resolve) => setTimeout(resolve, 5))
      later.push(timer.then(() => cache.getOrSet('a', () => 2, { force })))
      later.push(timer.then(() => cache.sync.getOrSet('b', () => 3, { force })))
      return 1
    }
    await cache.getOrSet('a', load)
    await cache.getOrSetMany(['b'], async () => ({ b: await load() }))
    expect(await Promise.all(later)).toEqual([2, 3, 2, 3])
  })
})

describe('loads', () => {
  it("accept a minimal AbortSignal, like React Native's", async () => {
    const signal = Object.assign(new EventTarget(), { aborted: false }) as AbortSignal
    expect(await new TTLCache().getOrSet('k', () => 1, { signal })).toBe(1)
  })

  it('can share one AbortSignal without a listener leak warning', async () => {
    const warnings: Error[] = []
    const listen = (warning: Error) => warnings.push(warning)
    process.on('warning', listen)
    try {
      const cache = new TTLCache<string>()
      const { signal } = new AbortController()
      const keys = Array.from({ length: 50 }, (_, index) => `key ${index}`)
      await cache.getOrSetMany(keys.slice(0, 25), async (missing) => missing.map((key) => [key, key] as const), {
        signal,
      })
      await Promise.all(keys.map((key) => cache.getOrSet(key, async () => turn().then(() => key), { signal })))
      const { load } = open(1)
      const waiting = keys.map(() => cache.getOrSet('one key', load, { signal, timeout: '1ms' }))
      await Promise.allSettled(waiting)
      await turn()
      expect(warnings).toEqual([])
    } finally {
      process.off('warning', listen)
    }
  })

  it('started concurrently by getOrSet and getOrSetMany are batched into one loadMany call', async () => {
    const requested: unknown[] = []
    const loadMany = async (keys: readonly string[]) => {
      requested.push(keys)
      return keys.map((key) => [key, `row ${key}`] as const)
    }
    const cache = new TTLCache<string>({ loadMany })
    const callers = [cache.getOrSet('a'), cache.getOrSet('b'), cache.getOrSetMany(['b', 'c'])] as const
    expect((await Promise.all(callers)).slice(0, 2)).toEqual(['row a', 'row b'])
    expect([...(await callers[2]).values()]).toEqual(['row b', 'row c'])
    expect([await cache.getOrSet('d'), requested]).toEqual(['row d', [['a', 'b', 'c'], ['d']]])
  })

  it('in one getOrSetMany call get the same context.signal for every key', async () => {
    const signals = new Set<AbortSignal>()
    await new TTLCache<string>().getOrSetMany(['a', 'b'], (keys, context) =>
      keys.map((key) => [key, signals.add(context.signal) && key]),
    )
    expect(signals.size).toBe(1)
  })

  it('in sync.getOrSet throw and cache nothing when the loader returns a promise', async () => {
    const { sync } = new TTLCache()
    const fails = async () => {
      throw new Error('down')
    }
    expect(() => sync.getOrSet('k', fails)).toThrow(/async/)
    // biome-ignore lint/suspicious/noThenProperty: a promise of another library
    expect(() => sync.getOrSet('k', () => ({ then: () => undefined }))).toThrow(/async/)
    await turn()
    expect(sync.has('k')).toBe(false)
    expect(sync.getOrSet('k', () => 'loaded')).toBe('loaded')
  })
})
