/** Tests how callers wait for loads. These behaviors must survive any optimization that saves promises or objects. */
import { AsyncLocalStorage } from 'node:async_hooks'
import { getEventListeners } from 'node:events'
import { CacheClosedError, CacheConfigError, CacheKeyError } from '@mtaio/exceptions'
import { describe, expect, it } from 'vitest'
import { TTLCache } from '../../../packages/core/src/index.js'
import { Fences } from '../../../packages/core/src/isolation/fences.js'
import type { LoadTarget } from '../../../packages/core/src/loading/load-target.js'
import { Loader } from '../../../packages/core/src/loading/loader.js'
import { checkLoading } from '../../../packages/core/src/loading/options/options.js'
import { ManualClock } from '../../../packages/core/src/testing/manual-clock.js'

const turn = () => new Promise((resolve) => setImmediate(resolve))
const hang = () => new Promise<string>(() => undefined)
const outcomeOf = (call: Promise<unknown>) => call.catch((error: unknown) => error)

async function microtasks(count: number): Promise<void> {
  for (let done = 0; done < count; done++) await undefined
}

/** Creates a loader whose target stores nothing. `Found` is the read's sequence number. */
function openLoader(overrides: Partial<LoadTarget<string, number>>) {
  return new Loader<string, number>({
    shared: { hitListeners: undefined },
    path: '',
    reportError: () => undefined,
    clock: new ManualClock(),
    defaultTtl: 1000,
    fences: new Fences(),
    fill: (_key, value) => value,
    stale: () => undefined,
    servedStale: () => undefined,
    removeOutdated: () => undefined,
    loadFailed: () => undefined,
    ...overrides,
  })
}

/** Starts a load that only sets its tag when it finishes, and invalidates that tag. Later callers need a second load. */
function startOutdatedLoad(cache: TTLCache<string>) {
  let finish!: () => void
  const first = cache.getOrSet('k', async ({ setTags }) => {
    await new Promise<void>((resolve) => {
      finish = resolve
    })
    setTags(['tag'])
    return 'old'
  })
  cache.sync.deleteByTag(['tag'])
  return { first, finish }
}

describe('a caller who joins a load after its tag was invalidated', () => {
  it('reloads in its own AsyncLocalStorage context', async () => {
    const cache = new TTLCache<string>({ clock: new ManualClock() })
    const requests = new AsyncLocalStorage<string>()
    const { first, finish } = requests.run('first', () => startOutdatedLoad(cache))
    const late = requests.run('late', () => cache.getOrSet('k', () => requests.getStore()!))
    requests.run('neither', finish)
    expect([await first, await late]).toEqual(['old', 'late'])
  })

  it('can abort at any point between the two loads without leaving a load in flight', async () => {
    for (let delay = 0; delay < 12; delay++) {
      const cache = new TTLCache<string>({ clock: new ManualClock() })
      const { finish } = startOutdatedLoad(cache)
      const controller = new AbortController()
      const signals: AbortSignal[] = []
      const loadAgain = ({ signal }: { signal: AbortSignal }) => {
        signals.push(signal)
        return hang()
      }
      const late = outcomeOf(cache.getOrSet('k', loadAgain, { signal: controller.signal }))
      finish()
      await microtasks(delay)
      controller.abort('left')
      expect(await Promise.race([late, turn()]), `after ${delay} microtasks`).toBe('left')
      expect(signals.filter(({ aborted }) => !aborted)).toEqual([])
      expect(await cache.getOrSet('k', () => 'new')).toBe('new')
    }
  })

  it('falls back to the stale value for its first read if the second load fails', async () => {
    const loader = openLoader({
      fill(_key, value, storing) {
        storing.wasInvalidated = true
        return value
      },
      findAgain: () => 2,
      staleNow: async (_key, read) => ({ value: `stale by read ${read}`, age: 0 }),
    })
    const options = checkLoading({ staleIfError: 60 })
    const first = loader.load('k', async () => 'old', options, 0)
    const late = loader.load('k', () => Promise.reject(new Error('down')), options, 1)
    expect([await first, await late]).toEqual(['old', 'stale by read 1'])
  })
})

describe('timeouts and cancellation while waiting for a load', () => {
  it("rejects with CacheClosedError when the loader synchronously closes the caller's namespace", async () => {
    const cache = new TTLCache<string>({ clock: new ManualClock() })
    const [handle, other] = [cache.namespace('users'), cache.namespace('users')]
    const call = handle.getOrSet('k', () => {
      void handle.close()
      return hang()
    })
    expect(await Promise.race([outcomeOf(call), turn()])).toBeInstanceOf(CacheClosedError)
    expect(await other.getOrSet('k', () => 'new')).toBe('new')
  })

  it.each([{ timeout: 1 }, { softTimeout: 1 }])(
    '%o excludes the time that the loader runs synchronously',
    async (limit) => {
      const clock = new ManualClock()
      const cache = new TTLCache<string>({ clock, loading: { ttl: 1, staleIfError: 60 } })
      await cache.getOrSet('k', () => 'stale')
      clock.advance(1000)
      const busy = () => {
        clock.advance(5000)
        return turn().then(() => 'new')
      }
      expect(await cache.getOrSet('k', busy, limit)).toBe('new')
    },
  )

  it('keeps the process alive while a caller waits with a signal but no timeout', async () => {
    const timers = () => process.getActiveResourcesInfo().filter((name) => name === 'Timeout').length
    const cache = new TTLCache<string>()
    const controller = new AbortController()
    const before = timers()
    const call = outcomeOf(cache.getOrSet('k', hang, { signal: controller.signal }))
    expect(timers()).toBe(before + 1)
    controller.abort()
    await call
    expect(timers()).toBe(before)
  })

  it('rejects on an abort before the value is stored, and keeps the entry on a later abort', async () => {
    const outcomes: unknown[] = []
    for (let delay = 0; delay < 12; delay++) {
      const cache = new TTLCache<string>({ clock: new ManualClock() })
      const controller = new AbortController()
      let signalOfLoad!: AbortSignal
      const load = async ({ signal }: { signal: AbortSignal }) => {
        signalOfLoad = signal
        await microtasks(2)
        return 'value'
      }
      const call = outcomeOf(cache.getOrSet('k', load, { signal: controller.signal }))
      await microtasks(delay)
      const wasStored = cache.sync.has('k')
      controller.abort('left')
      const outcome = await call
      outcomes.push(outcome)
      if (wasStored) expect([cache.sync.get('k'), signalOfLoad.aborted]).toEqual(['value', false])
      else expect(outcome).toBe('left')
      expect(getEventListeners(controller.signal, 'abort')).toEqual([])
    }
    expect(outcomes.join(' ')).toMatch(/^(left )+value( value)*$/)
  })
})

describe('getOrSet rejects instead of throwing synchronously', () => {
  const fail = () => {
    throw new RangeError('failed')
  }
  const closed = (cache: TTLCache<string>) => {
    void cache.close()
    return cache
  }
  it.each<[string, (cache: TTLCache<string>) => Promise<unknown>, unknown]>([
    ['for an invalid key', (cache) => cache.getOrSet('', hang), CacheKeyError],
    ['for an invalid option', (cache) => cache.getOrSet('k', hang, { ttl: 'soon' as never }), CacheConfigError],
    ['without a loader', (cache) => cache.getOrSet('k', undefined as never), CacheConfigError],
    ['in a closed cache', (cache) => closed(cache).getOrSet('k', hang), CacheClosedError],
    ['for a loader that throws', (cache) => cache.getOrSet('k', fail), RangeError],
    ['for an aborted signal', (cache) => cache.getOrSet('k', hang, { signal: AbortSignal.abort() }), DOMException],
    ['if it was taken off its cache', (cache) => cache.getOrSet.call(undefined, 'k', hang), TypeError],
  ])('%s', async (_name, call, Type) => {
    await expect(call(new TTLCache<string>())).rejects.toBeInstanceOf(Type)
  })
})

describe('loadEnded is called exactly once', () => {
  const fail = () => {
    throw new Error('down')
  }
  it.each<[string, () => string | Promise<string>, Partial<LoadTarget<string, number>>]>([
    ['for a value', async () => 'value', {}],
    ['for a value that is stored later', () => 'value', { fill: (_key, value) => turn().then(() => value) }],
    ['if the loader throws', fail, {}],
    ['if the loader rejects', async () => fail(), {}],
    ['if the loader returns nothing', () => undefined as never, {}],
    ['if storing fails', () => 'value', { fill: async () => fail() }],
  ])('before the caller resumes, %s', async (_name, load, overrides) => {
    const events: string[] = []
    const loader = openLoader({ ...overrides, loadEnded: () => events.push('ended') })
    const note = () => events.push('caller')
    await loader.load('k', load, checkLoading(), 0).then(note, note)
    await turn()
    expect(events).toEqual(['ended', 'caller'])
  })

  it('for an aborted load, when its loader finishes', async () => {
    let ends = 0
    const loader = openLoader({ loadEnded: () => ends++ })
    const call = loader.load('k', () => turn().then(() => 'late'), checkLoading(), 0)
    loader.abortAll('closed')
    expect([await outcomeOf(call), ends]).toEqual(['closed', 0])
    await turn()
    expect(ends).toBe(1)
  })
})

describe('with 1,000 concurrent callers or fences on one key', () => {
  const MANY = 1000

  /** Counts the elements of all arrays and sets that `work` searches, shifts or copies. */
  async function elementsVisitedBy(work: () => unknown): Promise<number> {
    const arrayMethods = ['indexOf', 'lastIndexOf', 'includes', 'findIndex', 'filter', 'splice', 'slice']
    const methods: [any, PropertyKey][] = [
      ...arrayMethods.map((name): [unknown, string] => [Array.prototype, name]),
      [Set.prototype, Symbol.iterator],
    ]
    let visited = 0
    const undos = methods.map(([prototype, name]) => {
      const original = prototype[name]
      prototype[name] = function (this: any, ...args: unknown[]) {
        visited += this.length ?? this.size
        return original.apply(this, args)
      }
      return () => Object.assign(prototype, { [name]: original })
    })
    try {
      await work()
    } finally {
      for (const undo of undos) undo()
    }
    return visited
  }

  it('aborting all callers takes linear work', async () => {
    const cache = new TTLCache<string>({ clock: new ManualClock() })
    const controller = new AbortController()
    const { signal } = controller
    const calls = Array.from({ length: MANY }, () => outcomeOf(cache.getOrSet('k', hang, { signal })))
    const visited = await elementsVisitedBy(() => {
      controller.abort()
      return Promise.all(calls)
    })
    expect(visited).toBeLessThan(10 * MANY)
  })

  it('closing all fences takes linear work, even when they share a tag', async () => {
    const fences = new Fences()
    const open = Array.from({ length: MANY }, () => fences.open('k'))
    for (const fence of open) fences.watch(fence, ['tag'])
    fences.invalidate(['other'])
    const visited = await elementsVisitedBy(() => {
      for (const fence of open) fences.close(fence)
    })
    expect([visited < 10 * MANY, fences.size]).toEqual([true, 0])
  })
})

describe('the tags of a load', () => {
  it("aren't affected when the caller mutates the tags array during the load", async () => {
    const cache = new TTLCache<string>({ clock: new ManualClock() })
    const tags = ['given']
    const call = cache.getOrSet('k', () => turn().then(() => 'old'), { tags })
    tags[0] = 'changed'
    await cache.deleteByTag(['given'])
    expect([await call, await cache.has('k')]).toEqual(['old', false])
  })

  it("aren't affected when another load's fence shares the array and adds a tag", () => {
    const fences = new Fences()
    const shared = ['shared']
    const [wider, other] = [fences.open('a'), fences.open('b')]
    for (const fence of [wider, other]) fences.watch(fence, shared)
    fences.watch(wider, ['more'])
    fences.invalidate(['more'])
    expect([shared, wider.isBroken, other.isBroken]).toEqual([['shared'], true, false])
  })
})
