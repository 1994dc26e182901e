/** Tests callbacks, hooks, and subclasses that call back into the cache, fail, or run slowly. */
import { AsyncLocalStorage } from 'node:async_hooks'
import { inspect } from 'node:util'
import vm from 'node:vm'
import { describe, expect, it, vi } from 'vitest'
import { EvictionPolicy, TTLCache } from '../../../../packages/core/src/index.js'
import type { TTLCacheOptions } from '../../../../packages/core/src/options/options.js'
import { ManualClock } from '../../../../packages/core/src/testing/manual-clock.js'
import { runWithCore } from '../../../../packages/core/test-support/core-process.js'

const ALL = ['capacity', 'expired', 'deleted', 'replaced', 'cleared'] as const

describe('onEvicted', () => {
  it("isn't called when any write method stores the same value again", async () => {
    const removals: unknown[] = []
    const cache = new TTLCache({ onEvicted: (...args) => removals.push(args), evictionReasons: ALL })
    const connection = { open: true }
    await cache.set('k', connection)
    await cache.set('k', connection, 60)
    await cache.setMany({ k: connection })
    cache.sync.set('k', connection)
    await cache.getOrSet('k', () => connection, { force: true })
    await cache.transaction((txn) => txn.set('k', connection))
    await cache.touch('k', 60)
    expect(removals).toEqual([])
    await cache.set('k', 'another')
    expect(removals).toEqual([['k', connection, 'replaced']])
    for (const value of [Number.NaN, Number.NaN, 'text', 'text']) await cache.set('k', value)
    expect(removals.slice(1)).toEqual([
      ['k', 'another', 'replaced'],
      ['k', Number.NaN, 'replaced'],
    ])
  })

  it("isn't called when a stale value is stored again, and is called once if it exceeds maxWeight", async () => {
    const removals: unknown[] = []
    const clock = new ManualClock()
    const onEvicted = (...args: unknown[]) => removals.push(args)
    const cache = new TTLCache({ clock, maxWeight: 5, onEvicted, evictionReasons: ALL })
    const connection = { open: true }
    await cache.set('k', connection, 1)
    clock.advance(2_000)
    const options = { ttl: 1, staleIfError: 60 }
    await cache.getOrSet('k', () => connection, options)
    expect(removals.splice(0)).toEqual([['k', connection, 'expired']])
    clock.advance(2_000)
    await cache.getOrSet('k', ({ stale }) => stale, options)
    clock.advance(2_000)
    await cache.set('k', connection)
    await cache.set('n', 1)
    await cache.increment('n', 0)
    expect(removals).toEqual([])
    await cache.set('k', connection, { weight: 6 })
    expect(removals).toEqual([['k', connection, 'capacity']])
  })

  it('is called in order, after the entry is removed, and never reentrantly', async () => {
    const removals: unknown[] = []
    let depth = 0
    const cache = new TTLCache<number>({
      maxSize: 2,
      onEvicted: (key) => {
        depth++
        removals.push([key, depth, cache.sync.has(key)])
        if (key === 'a') cache.sync.set('from the callback', 1)
        depth--
      },
    })
    await cache.setMany({ a: 1, b: 2, c: 3 })
    expect(removals).toEqual([
      ['a', 1, false],
      ['b', 1, false],
    ])
    expect([...cache.sync.keys()].sort()).toEqual(['c', 'from the callback'])
  })

  it("emits 'error' when it fails, without affecting the operation or later callbacks", async () => {
    const [removals, errors]: [string[], unknown[]] = [[], []]
    const cache = new TTLCache<number>({
      evictionReasons: ['deleted'],
      onEvicted: (key, value) => {
        removals.push(key)
        if (value === 1) throw new Error('thrown')
        return Promise.reject(new Error('rejected'))
      },
    })
    cache.on('error', (error) => errors.push((error as Error).message))
    await cache.setMany({ a: 1, b: 2 })
    expect(await cache.deleteMany(['a', 'b'])).toBe(2)
    await cache.stop()
    expect([removals, errors]).toEqual([
      ['a', 'b'],
      ['thrown', 'rejected'],
    ])
  })

  it("prints its error to stderr when there's no error listener", async () => {
    const { stderr } = await runWithCore(`
      const cache = new TTLCache({ maxSize: 1, onEvicted: () => { throw new Error('the disk is full') } })
      await cache.setMany({ a: 1, b: 2 })
    `)
    expect(stderr).toContain('the disk is full')
  })

  it("prints a failed refresh and its cause to stderr when there's no error listener", async () => {
    const { stderr } = await runWithCore(`
      const cache = new TTLCache({ loading: { refreshAhead: 10 } })
      await cache.set('k', 1, 5)
      await cache.getOrSet('k', () => { throw new Error('the source is down') })
    `)
    expect(stderr).toMatch(/refreshing 'k' failed[\s\S]*caused by Error: the source is down/)
  })

  it("is called for a transaction's evictions before the transaction resolves", async () => {
    const evicted: string[] = []
    const cache = new TTLCache({ maxSize: 1, onEvicted: (key) => evicted.push(key) })
    await cache.set('k', 1)
    await cache.transaction((txn) => txn.set('l', 1))
    expect(evicted).toEqual(['k'])
  })

  it('is awaited by stop and close', async () => {
    let isDone = false
    const cache = new TTLCache({
      evictionReasons: ['deleted', 'cleared'],
      onEvicted: async () => {
        await new Promise((resolve) => setTimeout(resolve, 5))
        isDone = true
      },
    })
    for (const [remove, end] of [
      ['delete', 'stop'],
      ['has', 'close'],
    ] as const) {
      isDone = false
      await cache.set('k', 1)
      await cache[remove]('k')
      await cache[end]()
      expect(isDone).toBe(true)
    }
  })

  it("emits 'error' when it fails while the cache is closing", async () => {
    const errors: unknown[] = []
    const cache = new TTLCache({ evictionReasons: ['cleared'], onEvicted: () => Promise.reject('late') })
    cache.on('error', (error) => errors.push(error))
    await cache.set('k', 1)
    await cache.close()
    expect(errors).toEqual(['late'])
  })

  it('runs outside the AsyncLocalStorage context of the request that started the cleanup timer', async () => {
    const requests = new AsyncLocalStorage<string>()
    const seen: unknown[] = []
    const cache = new TTLCache({ cleanupInterval: '10ms', onEvicted: () => seen.push(requests.getStore()) })
    await requests.run('first request', () => cache.set('k', 1, '5ms'))
    await vi.waitFor(() => expect(seen).toHaveLength(1), { timeout: 20_000 })
    expect(seen).toEqual([undefined])
  })
})

it("sets timers outside Angular's zone, so that they don't trigger rendering", async () => {
  const realTimeout = setTimeout
  let isOutside = false
  const run = (call: () => unknown) => {
    isOutside = true
    const result = call()
    isOutside = false
    return result
  }
  const outside: boolean[] = []
  vi.stubGlobal('Zone', { root: { run } })
  vi.stubGlobal('setTimeout', (...args: Parameters<typeof setTimeout>) => {
    outside.push(isOutside)
    return realTimeout(...args)
  })
  const cache = new TTLCache()
  await cache.set('k', 1)
  await cache.get('k')
  vi.unstubAllGlobals()
  expect(outside).toEqual([true])
})

describe('listeners and onEvicted', () => {
  const calls: Readonly<Record<string, (cache: TTLCache<number>) => unknown>> = {
    setMany: (cache) => cache.setMany({ a: 1, b: 1 }),
    'sync.setMany': (cache) => cache.sync.setMany({ a: 1, b: 1 }),
    transaction: (cache) =>
      cache.transaction(async (txn) => {
        await txn.set('a', 1)
        await txn.set('b', 1)
      }),
  }

  it.each(Object.entries(calls))("run only after all of the operation's writes are visible: %s", async (_, call) => {
    const seen: unknown[] = []
    const look = () => void seen.push([cache.sync.peek('a'), cache.sync.peek('b')])
    const cache = new TTLCache<number>({ onEvicted: look, evictionReasons: ['replaced'] })
    await cache.setMany({ a: 0, b: 0 })
    cache.on('set', look)
    await call(cache)
    expect(seen).toEqual([
      [1, 1],
      [1, 1],
      [1, 1],
      [1, 1],
    ])
  })
})

describe('a listener', () => {
  it("loses only one registration per unsubscribe function, even if that's called repeatedly", async () => {
    const cache = new TTLCache()
    const seen: string[] = []
    const listener = (key: string) => seen.push(key)
    const [remove, removeSecond] = [cache.on('set', listener), cache.on('set', listener)]
    remove()
    remove()
    await cache.set('once', 1)
    removeSecond()
    cache.on('set', listener)
    removeSecond()
    await cache.set('again', 1)
    expect(seen).toEqual(['once', 'again'])
  })
})

describe('weights', () => {
  const weighted = (options: TTLCacheOptions<number> = {}) =>
    new TTLCache<number>({ maxWeight: 10, weigher: (value) => value, ...options })

  it('are validated for a whole batch before any entry is stored', async () => {
    const cache = weighted()
    for (const bad of [-1, Number.NaN, Number.POSITIVE_INFINITY, '5']) {
      await expect(cache.setMany({ good: 1, bad: bad as number })).rejects.toThrow(/bad/)
      expect(() => cache.sync.setMany({ good: 1, bad: bad as number })).toThrow(/bad/)
      await expect(cache.transaction((txn) => txn.setMany({ good: 1, bad: bad as number }))).rejects.toThrow(/bad/)
    }
    await expect(
      cache.setMany([
        ['good', 1],
        ['bad', 1, { weight: -1 }],
      ]),
    ).rejects.toThrow(/weight/)
    expect(cache.size).toBe(0)
  })

  it('can be set per entry by a getOrSetMany loader', async () => {
    const cache = weighted()
    await cache.getOrSetMany(['a', 'b'], () => [
      ['a', 1, { weight: 4 }],
      ['b', 2],
    ])
    expect(cache.getStats().weight).toBe(6)
  })

  it('of 0 exempt an entry from maxWeight eviction', async () => {
    for (const evictionPolicy of Object.values(EvictionPolicy)) {
      const evicted: string[] = []
      const cache = weighted({ evictionPolicy, onEvicted: (key) => evicted.push(key) })
      await cache.setMany({ free: 0, 'free, too': 0, heavy: 6 })
      await cache.set('heavier', 7)
      expect(evicted).toEqual(['heavy'])
      expect(cache.getStats()).toMatchObject({ items: 3, weight: 7 })
    }
  })

  it("of 0 don't exempt an entry from maxSize eviction", async () => {
    const cache = weighted({ maxSize: 2 })
    await cache.setMany({ a: 0, b: 0, c: 0 })
    expect([...cache.sync.keys()].sort()).toEqual(['b', 'c'])
  })
})

describe('a subclass', () => {
  /** Lists an object's own and inherited property names, except those from `Object.prototype`. */
  function membersOf(object: object): string[] {
    const names = new Set<string>()
    for (let at = object; at !== Object.prototype; at = Object.getPrototypeOf(at)) {
      for (const name of Object.getOwnPropertyNames(at)) names.add(name)
    }
    names.delete('constructor')
    return [...names].sort()
  }

  const CALLS =
    `add clear close delete deleteByPrefix deleteByTag deleteMany entries expire expireByTag get getEntry getMany
    getOrSet getOrSetMany getOrThrow getStats has increment keys namespace on peek resetStats set setMany size start stop
    sync take toJSON touch transaction ttl values with
    flush postGet preSet resize`.split(/\s+/)

  it('inherits only public API members from TTLCache, and the flag that Vue reads', () => {
    expect(membersOf(new TTLCache()).filter((name) => !CALLS.includes(name))).toEqual(['__v_skip'])
  })

  it("can define members such as store or loader without breaking the cache's internals", async () => {
    const names = `read write load fetch find store loader hooks options clock events engine space counter timer state
      closed check flush emit tell weigh put fill own views shared name size_ callbacks tracer internal _cache`.split(
      /\s+/,
    )
    class Named extends TTLCache<number> {
      loader = 'mine'
      hooks = 'mine'
      read(): string {
        return 'mine'
      }
    }
    for (const name of names) Object.defineProperty(Named.prototype, name, { value: 'mine', writable: true })
    const cache = new Named({ load: () => 7, maxSize: 10 })
    for (const name of names) Object.defineProperty(cache, name, { value: 'mine', configurable: true })
    await cache.set('k', 1)
    expect([await cache.get('k'), await cache.getOrSet('l'), cache.sync.increment('k')]).toEqual([1, 7, 2])
    await cache.transaction((txn) => txn.set('m', 3))
    await cache.namespace('n').set('k', 4)
    expect([cache.size, await cache.getMany(['k', 'm'])]).toEqual([
      4,
      new Map([
        ['k', 2],
        ['m', 3],
      ]),
    ])
    await cache.close()
  })

  it('can override a public method without affecting the other methods', async () => {
    const calls: Readonly<Record<string, (cache: TTLCache) => unknown>> = {
      get: (cache) => cache.get('k'),
      getOrThrow: (cache) => cache.getOrThrow('k'),
      getMany: (cache) => cache.getMany(['k']),
      getOrSet: (cache) => cache.getOrSet('k'),
      getOrSetMany: (cache) => cache.getOrSetMany(['k']),
      setMany: (cache) => cache.setMany({ k: 1 }),
      deleteMany: (cache) => cache.deleteMany(['-']),
      keys: (cache) => cache.keys().next(),
      values: (cache) => cache.values().next(),
      [Symbol.asyncIterator]: (cache: TTLCache) => cache[Symbol.asyncIterator]().next(),
      transaction: (cache) => cache.transaction((txn) => txn.get('k')),
    }
    for (const name of Reflect.ownKeys(calls) as string[]) {
      for (const options of [{ load: () => 1 }, { loadMany: () => ({ k: 1 }) }]) {
        class Overriding extends TTLCache {}
        const cache = new Overriding(options)
        cache.sync.set('k', 1)
        for (const other of CALLS) {
          if (other === name || ['sync', 'preSet', 'postGet'].includes(other)) continue
          const refuse = () => expect.unreachable(`${String(name)} called ${other}`)
          Object.defineProperty(Overriding.prototype, other, { value: refuse })
        }
        await calls[name]!(cache)
        cache.sync.delete('k')
        if (/^getOr/.test(String(name)) && name !== 'getOrThrow') await calls[name]!(cache)
      }
    }
  })

  it('can return promises from another realm in its preSet hook', async () => {
    const plusOne = vm.runInNewContext('async (value) => value + 1')
    class Counting extends TTLCache<number> {
      protected override preSet(_key: string, value: number): Promise<number> {
        return plusOne(value)
      }
    }
    const cache = new Counting()
    await cache.set('set', 1)
    await cache.getOrSet('loaded', () => 1)
    await cache.increment('counted')
    expect(cache.sync.getMany(['set', 'loaded', 'counted'])).toEqual(
      new Map(Object.entries({ set: 2, loaded: 2, counted: 2 })),
    )
  })

  it('has preSet and postGet called by every write and read method, with this bound to the cache', async () => {
    const seen: string[] = []
    class Hooked extends TTLCache<number> {
      label = 'mine'
      protected override preSet(key: string, value: number): number {
        seen.push(`${this.label} ${key}`)
        return value * 10
      }
      protected override postGet(_key: string, value: number | undefined): number | undefined {
        return value === undefined ? undefined : value + 1
      }
    }
    const cache = new Hooked()
    await cache.set('set', 1)
    await cache.setMany({ setMany: 1 })
    await cache.add('add', 1)
    await cache.getOrSet('getOrSet', () => 1)
    await cache.getOrSetMany(['getOrSetMany'], () => ({ getOrSetMany: 1 }))
    await cache.transaction((txn) => txn.set('transaction', 1))
    await cache.namespace('n').set('namespace', 1)
    cache.sync.set('sync', 1)
    const keys = ['set', 'setMany', 'add', 'getOrSet', 'getOrSetMany', 'transaction']
    expect(seen).toEqual([...keys, 'namespace', 'sync'].map((key) => `mine ${key}`))
    expect([...(await cache.getMany(keys)).values()]).toEqual(keys.map(() => 11))
    expect([await cache.get('set'), cache.sync.get('set'), await cache.getOrSet('set', () => 5)]).toEqual([11, 11, 11])
    expect(await cache.transaction((txn) => txn.get('set'))).toBe(11)
    expect([await cache.peek('set'), cache.sync.peek('set')]).toEqual([11, 11])
    expect([(await cache.getEntry('set'))?.value, cache.sync.getEntry('set')?.value]).toEqual([11, 11])
    expect(cache.sync.getEntry('absent')).toBeUndefined()
    expect([...cache.sync.entries()]).toEqual(keys.map((key) => [key, 11]).concat([['sync', 11]]))
    for await (const value of cache.values()) expect(value).toBe(11)
    Object.assign(cache, { postGet: () => undefined })
    expect([await cache.getEntry('set'), cache.sync.getEntry('set')]).toEqual([undefined, undefined])
  })
})

describe('console.log and JSON.stringify', () => {
  it("show a cache's name, size, and hit rate, but not its keys or values", async () => {
    const cache = new TTLCache({ name: 'users', onEvicted: () => undefined })
    const view = cache.namespace('n')
    await cache.set('secret key', { secret: 'value' })
    await cache.get('secret key')
    for (const shown of [cache, cache.sync, view]) {
      const text = inspect(shown)
      expect(text).toMatch(/users/)
      expect(text).toMatch(/size: \d/)
      expect(text).toMatch(/hitRate: [01]/)
      expect(text).not.toMatch(/secret/)
      expect(text.split('\n').length).toBeLessThan(6)
      expect(JSON.parse(JSON.stringify({ shown }))).toEqual({
        shown: { name: expect.stringContaining('users'), size: expect.any(Number), hitRate: expect.any(Number) },
      })
    }
    expect(JSON.parse(JSON.stringify(cache))).toEqual({ name: 'users', size: 1, hitRate: 1 })
    expect(inspect({ deep: { down: { cache } } }, { depth: 0 })).not.toMatch(/secret/)
    await cache.close()
    expect(() => inspect(cache) + JSON.stringify(cache)).not.toThrow()
  })
})
