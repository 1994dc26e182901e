/** Tests the methods that only a local cache has. The cache contract covers the methods that all caches share. */
import vm from 'node:vm'
import { CacheClosedError, CacheConfigError } from '@mtaio/exceptions'
import { POLICIES } from '@mtaio/policies'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { scriptFor } from '../../test-support/core-process.js'
import { type CacheDump, dump, memoryLimit, restore, TTLCache, TTLLFUCache } from '../index.js'
import { ManualClock } from '../testing/manual-clock.js'
import { coreOf } from './tools/core-of.js'

afterEach(() => {
  vi.restoreAllMocks()
  vi.useRealTimers()
})

describe('hooks', () => {
  it('can call super.preSet and super.postGet, which leave the value unchanged', async () => {
    class Upper extends TTLCache<string> {
      protected override async preSet(key: string, value: string) {
        await super.preSet!(key, value)
        return value.toUpperCase()
      }
      protected override postGet(key: string, value: string | undefined) {
        return super.postGet!(key, value && `${value}!`)
      }
    }
    const cache = new Upper()
    await cache.set('k', 'a')
    expect([await cache.get('k'), cache.sync.get('k'), await cache.get('absent')]).toEqual(['A!', 'A!', undefined])
  })

  it("don't unwrap a promise stored through cache.sync when they aren't overridden", () => {
    const { sync } = new TTLCache()
    const promise = Promise.resolve(1)
    sync.set('k', promise, { tags: ['t'] })
    sync.add('l', promise)
    for (const value of [sync.get('k'), sync.peek('l'), sync.getEntry('k')?.value, sync.take('k')]) {
      expect(value).toBe(promise)
    }
  })
})

describe('cache.sync', () => {
  it('commits and rolls back transactions, and retries them after a conflict', () => {
    const { sync } = new TTLCache<number>()
    let runs = 0
    const result = sync.transaction(
      (txn) => {
        txn.set('k', txn.get('k', 0) + 1)
        if (++runs === 1) sync.set('k', 10)
        return 'result'
      },
      { retries: 1 },
    )
    {
      using txn = sync.transaction()
      txn.delete('k')
    }
    expect(() => sync.transaction(async (txn) => txn.set('k', 0))).toThrow(/returned a promise/)
    expect([result, runs, sync.get('k'), coreOf({ sync }).fences.size]).toEqual(['result', 2, 11, 0])
  })

  it('closes only the handle when a namespace is disposed, and the cache when the root is', async () => {
    const cache = new TTLCache<number>()
    const handle = cache.sync.namespace('n')
    {
      using used = handle
      used.set('k', 1, { tags: ['t'] })
    }
    expect(() => handle.get('k')).toThrow(CacheClosedError)
    const again = cache.sync.namespace('n')
    expect([...again.entries()]).toEqual([['k', 1]])
    again.deleteByTag(['t'])
    expect(again.size).toBe(0)
    cache.sync[Symbol.dispose]()
    await expect(cache.get('k')).rejects.toThrow(CacheClosedError)
  })
})

describe('resize', () => {
  it.each(Object.keys(POLICIES))(
    'evicts immediately when maxSize shrinks, and holds more when it grows: %s',
    (evictionPolicy) => {
      const reasons: string[] = []
      const cache = new TTLCache({ maxSize: 100, evictionPolicy, onEvicted: (_key, _value, why) => reasons.push(why) })
      const fill = (count: number) => {
        for (let key = 0; key < count; key++) cache.sync.set(`${count} ${key}`, key)
      }
      fill(100)
      cache.resize({ maxSize: 10 })
      expect([cache.size, reasons]).toEqual([10, Array(90).fill('capacity')])
      cache.resize({ maxSize: 500 })
      fill(1_000)
      expect([cache.size, dump(cache).entries.length]).toEqual([500, 500])
    },
  )

  it("preserves LFU frequencies and any limits that aren't passed", () => {
    const cache = new TTLLFUCache({ maxSize: 3, maxWeight: 10 })
    cache.sync.setMany({ often: 1, a: 1, b: 1 })
    for (let read = 0; read < 3; read++) cache.sync.get('often')
    cache.resize({ maxSize: 2 })
    cache.sync.setMany({ c: 1, d: 1, e: 1 })
    cache.sync.set('heavy', 1, { weight: 11 })
    expect([...cache.sync.keys()].sort()).toEqual(['e', 'often'])
  })

  it('accepts a memory limit only for a memory-limited cache, and rejects invalid limits', () => {
    const cache = new TTLCache(memoryLimit('1mb'))
    for (let key = 0; key < 100; key++) cache.sync.set(`${key}`, 'x'.repeat(1_000))
    cache.resize(memoryLimit('10kb'))
    expect(cache.size).toBe(9)
    for (const limits of [{ maxSize: 0 }, memoryLimit('1mb'), { size: 1 }, null]) {
      expect(() => new TTLCache().resize(limits as never)).toThrow(CacheConfigError)
    }
  })
})

it('restore() restores every entry of a dump from version 0.1', () => {
  const dumped: CacheDump = JSON.parse(
    '{"version":1,"at":1798226571998,"entries":[{"key":"plain","value":{"a":[1,null]},"ttl":60},{"key":"endless","value":"x"},{"key":"tagged","value":2,"ttl":63072000,"tags":["t","u"],"weight":2.5},{"key":"k","value":false,"ttl":300,"namespace":["outer","inner"]}]}',
  )
  vi.setSystemTime(dumped.at)
  const cache = new TTLCache({ clock: new ManualClock() })
  expect([restore(cache, dumped), dump(cache)]).toEqual([4, dumped])
})

it('flush waits for onEvicted', async () => {
  const evicted: string[] = []
  const onEvicted = (key: string) => new Promise(setImmediate).then(() => evicted.push(key))
  const cache = new TTLCache({ maxSize: 1, onEvicted })
  await cache.setMany({ a: 1, b: 2 })
  await cache.flush()
  expect(evicted).toEqual(['a'])
})

it('policies omitted from the browser bundle throw an error that names the required import', async () => {
  const page = { setTimeout, clearTimeout, performance, console, AbortController }
  const mtaio = vm.runInNewContext(`${await scriptFor('other')}; mtaio`, page)
  const cache = new mtaio.TTLCache({ evictionPolicy: 'LRU', load: () => 1 })
  expect(await cache.getOrSet('k')).toBe(1)
  expect(() => new mtaio.TTLCache({ evictionPolicy: mtaio.EvictionPolicy.SIEVE })).toThrow('import { sieve, ')
  expect(() => new mtaio.TTLCache({ evictionPolicy: 'lfu' })).toThrow('EvictionPolicy.')
})
