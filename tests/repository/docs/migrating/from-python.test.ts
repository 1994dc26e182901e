/** Tests the Python migration table in docs/migration.md. Each test receives the code from its row. */
import * as core from '@mtaio/core'
import { withCache } from '@mtaio/decorators'
import { CacheNode, DistributedCache } from '@mtaio/distributed'
import { CacheClosedError } from '@mtaio/exceptions'
import { expect, it, onTestFinished, vi } from 'vitest'
import { Gate } from '../../../integrations/adapters/listen.js'
import { evaluate, tableBelow } from '../printed.js'

const { TTLCache } = core
type Cache = core.Cache
const ROWS = tableBelow('migration.md', 'Migrate from the Python API')

/** Returns a cache of a subclass that has this method. */
const subclassWith = (method: string) => evaluate<Cache>(`return new (class extends TTLCache { ${method} })()`, core)

const PROOFS: Record<string, (code: string) => Promise<void>> = {
  async 'TTLCache[str](default_ttl=60, max_size=1000)'(code) {
    const cache = await evaluate<Cache>(`return ${code}`, core)
    for (let key = 0; key <= 1000; key++) await cache.set(`${key}`, 'value')
    expect(cache.getStats().items).toBe(1000)
    expect(await cache.ttl('1000')).toBeLessThan(61)
  },
  async 'nodes=[("localhost", 5000)]'(code) {
    const node = new CacheNode({ port: 0 })
    await node.start()
    onTestFinished(() => node.stop())
    const nodes = code.replace('5000', `${node.port}`)
    const cache = await evaluate<Cache>(`return new DistributedCache({ ${nodes} })`, { DistributedCache })
    onTestFinished(() => cache.close())
    await cache.set('key', 1)
    expect(await cache.get('key')).toBe(1)
    expect(cache.getStats()).toMatchObject({ hits: 1, items: Number.NaN })
  },
  async None(code) {
    expect(await new TTLCache().get('key')).toBe(await evaluate(`return ${code}`, {}))
  },
  async 'get(key, default=0)'(code) {
    expect(await evaluate(`return cache.${code}`, { cache: new TTLCache(), key: 'key' })).toBe(0)
  },
  async TTLLRUCache() {
    const keys = ['oldest', 'idle', 'rare']
    const evicted = [core.TTLLRUCache, core.TTLLFUCache, core.TTLFIFOCache].map((FixedPolicy) => {
      const { sync } = new FixedPolicy({ maxSize: 3 })
      for (const key of keys) sync.set(key, 1)
      for (const key of ['idle', 'idle', 'oldest', 'oldest', 'rare']) sync.get(key)
      sync.set('new', 1)
      return keys.find((key) => !sync.has(key))
    })
    expect(evicted).toEqual(['idle', 'rare', 'oldest'])
  },
  async pre_set(code) {
    const cache = await subclassWith(`async ${code} { if (!value) throw new Error('empty'); return value.trim() }`)
    await cache.set('key', ' Ada ')
    expect(await cache.get('key')).toBe('Ada')
    await expect(cache.set('key', '')).rejects.toThrow('empty')
  },
  async post_get(code) {
    const cache = await subclassWith(`async ${code} { return value?.toUpperCase() ?? 'nobody' }`)
    await cache.set('key', 'Ada')
    expect([await cache.get('key'), await cache.get('absent')]).toEqual(['ADA', 'nobody'])
  },
  async 'get_stats()'(code) {
    const stats = await evaluate(`return new TTLCache().${code}`, core)
    expect(stats).toMatchObject({ hits: 0, misses: 0, hitRate: 0, evictions: 0, expirations: 0, items: 0 })
  },
  async '@with_cache(cache)'(code) {
    const fn = vi.fn(async () => 'Ada')
    const cached = await evaluate<typeof fn>(`return ${code}`, { withCache, cache: new TTLCache(), fn })
    expect([await cached(), await cached()]).toEqual(['Ada', 'Ada'])
    expect(fn).toHaveBeenCalledOnce()
  },
  async 'async with cache'(code) {
    const cache = await evaluate<Cache>(`${code.replace('…', 'new TTLCache()')}; return cache`, core)
    await expect(cache.get('key')).rejects.toThrow(CacheClosedError)
  },
  async 'async with cache.transaction()'(code) {
    const cache = new TTLCache()
    await evaluate(`await ${code.replace('…', "txn.set('callback', 1)")}`, { cache })
    const open = 'await using txn = cache.transaction()'
    await evaluate(`${open}; await txn.set('forgotten', 1)`, { cache })
    await evaluate(`${open}; await txn.set('committed', 1); await txn.commit()`, { cache })
    expect([...cache.sync.keys()].sort()).toEqual(['callback', 'committed'])
  },
}

it('eviction, getMany, and statistics behave as the Python migration guide describes', async () => {
  const gate = new Gate()
  const cache = new TTLCache({ maxSize: 2, onEvicted: () => gate.pass() })
  for (const key of ['replaced', 'idle']) await cache.set(key, 1)
  await cache.set('replaced', 2)
  // This write resolves while its eviction callback is still pending.
  await cache.set('new', 1)
  await gate.reached
  gate.open()
  expect(await cache.getMany(['replaced'])).toEqual(new Map([['replaced', 2]]))
  expect(await cache.has('idle')).toBe(false)
  await cache.clear()
  expect(cache.getStats().hits).toBe(1)
  cache.resetStats()
  expect(cache.getStats().hits).toBe(0)
})

it('every row of the Python migration table has a test', () =>
  expect(ROWS.map(([python]) => python![0])).toEqual(Object.keys(PROOFS)))

it.each(ROWS.map(([python, ours]) => [python![0]!, ours![0]!]))(
  "the documented equivalent of Python's %s works: %s",
  (python, ours) => PROOFS[python]!(ours),
)
