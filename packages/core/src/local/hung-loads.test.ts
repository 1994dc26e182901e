/** What loads do to the callers of a cache when they hang, wait for themselves, or are many. */
import { CacheClosedError, CacheLoadError } from '@mtaio/exceptions'
import { describe, expect, it } from 'vitest'
import { runWithCore } from '../../test-support/core-process.js'
import type { GetOrSetOptions, LoadContext } from '../cache.js'
import { TTLCache } from '../index.js'
import { ManualClock } from '../testing/manual-clock.js'

const turn = () => new Promise((resolve) => setImmediate(resolve))
const timedOut = expect.objectContaining({ code: 'TIMEOUT' })

/** A cache, and a source whose answers come after `delays` ms of its clock; `Infinity` hangs. */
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
    // In steps, so that what one timer settles is seen before the next fires.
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

describe('a load that hangs', () => {
  it('costs one TIMEOUT; the next caller gets the value of a second load', async () => {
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

  it('answers callers without a timeout, too, once another caller has started a second load', async () => {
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
    'leaves at most two running, too, where %s comes in between',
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

  it('is over for all callers when the cache closes, also if the key has changed since', async () => {
    const { cache, getK, running } = open(hangs, hangs)
    const callers = [getK()]
    await cache.delete('k')
    callers.push(getK())
    await cache.close()
    for (const caller of callers) await expect(caller).rejects.toThrow(CacheClosedError)
    expect(running()).toBe(0)
  })

  it('does not keep a source from filling the cache that is slower than the timeout, while other tags are invalidated', async () => {
    const { cache, getK, advance } = open(...Array.from({ length: 9 }, () => 2_500))
    for (let second = 0; second < 3; second++) {
      void getK({ timeout: 1 })
      await advance(1_000)
      await cache.deleteByTag('other')
    }
    expect(await cache.get('k')).toBe('load 1')
  })

  it('does not keep a source that is only slower than the timeout from filling the cache', async () => {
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

  it('does not keep others from filling the cache after its key was deleted, while other tags are invalidated', async () => {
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

  it('for longer than softTimeout is shared by later callers where there is no stale value', async () => {
    const { calls, getK, advance } = open(2_500)
    const callers = [getK({ staleIfError: 60, softTimeout: 1 })]
    await advance(1_500)
    callers.push(getK({ staleIfError: 60, softTimeout: 1 }))
    await advance(1_000)
    expect([await Promise.all(callers), calls.length]).toEqual([['load 1', 'load 1'], 1])
  })

  it('in the background does not block the next caller once its stale value is over', async () => {
    const { cache, getK, advance } = open(hangs, 10)
    await cache.getOrSet('k', () => 'old', { ttl: 10, staleWhileRevalidate: 20 })
    await advance(15_000)
    expect(await getK({ staleWhileRevalidate: 20 })).toBe('old')
    await advance(20_000)
    const next = getK({ staleWhileRevalidate: 20 })
    await advance(10)
    expect(await next).toBe('load 2')
  })

  it('behind a softTimeout does not block the next caller then, either', async () => {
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

  it('answers all who wait, also where a newer load failed while a hook changed its value', async () => {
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

  it('of many keys costs one TIMEOUT, too', async () => {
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

  it('of many keys does so, too, where their timers fire one after another, as those of runtimes do', async () => {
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

  it('ends by its timeout in a script that does nothing else, and a stale value is returned there', async () => {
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

  it('in the background keeps no process alive, nor do entries and listeners', async () => {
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

describe('a load that waits for itself', () => {
  const cycle = expect.objectContaining({ code: 'CYCLE' })
  const clock = new ManualClock()
  /** Expects the error, a second later at the latest. */
  const isCycle = async (call: Promise<unknown>) => {
    const outcome = expect(call).rejects.toEqual(cycle)
    await turn()
    clock.advance(1000)
    await outcome
  }

  it('is a CacheLoadError, directly, through others, and among many', async () => {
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

  it('is one at once where it would run again for ever', async () => {
    const cache = new TTLCache()
    const forced = (): Promise<number> => cache.getOrSet('a', forced, { force: true })
    await expect(forced()).rejects.toEqual(cycle)
    const deleted = (): Promise<number> => {
      cache.sync.delete('a')
      return cache.getOrSet('a', deleted)
    }
    await expect(deleted()).rejects.toEqual(cycle)
  })

  it('is one also where a call that loads many keys requests any of them', async () => {
    const loadMany = (): Promise<Map<string, number>> => cache.getOrSetMany(['z', 'y'], () => ({}))
    const cache: TTLCache<number> = new TTLCache<number>({ clock, loadMany })
    await isCycle(cache.getOrSetMany(['x', 'y']))
    await isCycle(Promise.all(['x', 'y'].map((key) => cache.getOrSet(key))))
    expect(await cache.getOrSetMany(['x', 'y'], () => cache.getOrSetMany(['z'], () => ({ z: 1 })))).toEqual(new Map())
  })

  it('is one without promises, too', () => {
    const { sync } = new TTLCache()
    const load = (): number => sync.getOrSet('a', load)
    expect(load).toThrow(cycle)
    expect(sync.getOrSet('a', () => 1)).toBe(1)
  })

  it('is none where one of both is synchronous: neither waits for the other', async () => {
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

  it('ends by its timeout where it cannot be seen, and blocks its key no longer', async () => {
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

  it('is none where the same key belongs to another cache or namespace, or another caller loads it', async () => {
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

  // From here on: Node 24 and later follow a load beyond its first `await`, to whatever it starts.
  it('is none where a queue runs the next function within the load whose turn came before', async () => {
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

  it('is none where a load has started a timer, or a connection, that requests the key later', async () => {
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

describe('many loads', () => {
  it('take the signals of React Native, which can do less', async () => {
    const signal = Object.assign(new EventTarget(), { aborted: false }) as AbortSignal
    expect(await new TTLCache().getOrSet('k', () => 1, { signal })).toBe(1)
  })

  it('share one AbortSignal without a warning', async () => {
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

  it('that begin together share one call of loadMany, also those of getOrSet', async () => {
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

  it('of one call have one signal, which their loader may pass on for each key', async () => {
    const signals = new Set<AbortSignal>()
    await new TTLCache<string>().getOrSetMany(['a', 'b'], (keys, context) =>
      keys.map((key) => [key, signals.add(context.signal) && key]),
    )
    expect(signals.size).toBe(1)
  })

  it('cannot be asynchronous without promises: the value is refused and its failure handled', async () => {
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
