/** Tags count toward limits that are measured in bytes. */
import { dump, memoryLimit, restore, TTLCache } from '@mtaio/core'
import { CacheNode, createCache, DistributedCache } from '@mtaio/distributed'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { runWithCoreFor } from '../../../packages/core/test-support/core-process.js'

const ownTags = (n: number): string[] => Array.from({ length: 30 }, (_, row) => `products:${30 * n + row}`)
const keys = Array.from({ length: 100 }, (_, n) => `k${n}`)
const open = () => new TTLCache<string>(memoryLimit('1mb'))

/** Returns the total weight of a new cache after `write`. */
async function weightAfter(write: (cache: TTLCache<string>) => unknown): Promise<number> {
  const cache = open()
  await write(cache)
  return cache.getStats().weight
}

describe('memoryLimit', () => {
  it('keeps the heap near the limit, whether entries have their own tags, shared tags or none', async () => {
    const program = `
      const list = (count, tagOf) => Array.from({ length: count }, (_, at) => tagOf(at))
      const shared = list(30, (at) => 'table:' + at)
      const kinds = [() => undefined, (n) => list(30, (at) => 'products:' + (30 * n + at)), () => shared]
      const used = () => (gc(), gc(), process.memoryUsage().heapUsed + process.memoryUsage().arrayBuffers)
      const caches = []
      for (const tagsOf of kinds) {
        const before = used()
        const cache = new TTLCache(mtaio.memoryLimit('2mb'))
        caches.push(cache)
        for (let n = 0; cache.getStats().evictions < 100; n++) cache.sync.set('k' + n, { n }, { tags: tagsOf(n) })
        console.log((used() - before) / 2 ** 21)
      }`
    // Background compilation makes the heap size vary by hundreds of kilobytes between runs.
    const { stdout } = await runWithCoreFor(120_000, program, '--expose-gc', '--no-concurrent-recompilation')
    const ratios = stdout.trim().split('\n').map(Number)
    expect(ratios).toHaveLength(3)
    for (const ratio of ratios) expect(ratio).toSatisfy((share: number) => share > 0.6 && share < 1.6)
  })

  it('gives a tagged entry the same weight regardless of which method wrote it', async () => {
    const options = { tags: ownTags(0) }
    const weight = await weightAfter((cache) => cache.set('k', 'v', options))
    expect(weight).toBeGreaterThan(2000)
    const source = open()
    await source.set('k', 'v', options)
    const weights = [
      await weightAfter((cache) => cache.add('k', 'v', options)),
      await weightAfter((cache) => cache.setMany({ k: 'v' }, options)),
      await weightAfter((cache) => cache.getOrSet('k', () => 'v', options)),
      await weightAfter((cache) => cache.sync.getOrSet('k', () => 'v', options)),
      await weightAfter((cache) => cache.transaction((transaction) => transaction.set('k', 'v', options))),
      await weightAfter((cache) => restore(cache, dump(source))),
      // The replaced entry doesn't count as sharing the tags with its replacement.
      await weightAfter((cache) => [1, 2].map(() => cache.sync.set('k', 'v', options))),
    ]
    expect(weights).toEqual(weights.map(() => weight))
  })

  it('adds little weight for tags that many entries share, even within one setMany', async () => {
    const entries = keys.map((key) => [key, 'x'.repeat(2000)] as const)
    const tags = ['a', 'b', 'c'].map((letter) => letter.repeat(200))
    const without = await weightAfter((cache) => cache.setMany(entries))
    const withTags = await weightAfter((cache) => cache.setMany(entries, { tags }))
    expect(withTags).toBeGreaterThan(without)
    expect(withTags).toBeLessThan(1.15 * without)
  })

  it("doesn't add tag overhead to an explicit weight or a custom weigher's result", async () => {
    expect(await weightAfter((cache) => cache.set('k', 'v', { weight: 7, tags: ownTags(0) }))).toBe(7)
    const weigher = vi.fn(() => 5)
    const cache = new TTLCache({ maxWeight: 100, weigher })
    await cache.set('k', 'v', { tags: ownTags(0) })
    expect(weigher.mock.calls).toEqual([['v', 'k']])
    expect(cache.getStats().weight).toBe(5)
  })
})

// Thirty tags take over 2 kB, so 50 kB hold about 20 of these entries. Without their tags all 100 would fit.
describe('the memory used by tags counts', () => {
  it('toward `maxBytes` in an in-memory cache that serializes values', async () => {
    const cache = createCache('memory:', { maxBytes: '50kb', classes: {} })
    for (const [n, key] of keys.entries()) await cache.set(key, n, { tags: ownTags(n) })
    expect(cache.getStats().items).toSatisfy((items: number) => items > 10 && items < 30)
  })

  it('toward `maxMemory` in a near cache', async () => {
    const node = new CacheNode({ port: 0 })
    await node.start()
    const cache = new DistributedCache({ nodes: [node.address], nearCache: { maxMemory: '50kb' } })
    onTestFinished(() => cache.close().then(() => node.stop()))
    await cache.setMany(keys.map((key, n) => [key, n, { tags: ownTags(n) }] as const))
    await cache.start()
    for (const [n, key] of keys.entries()) expect(await cache.get(key)).toBe(n)
    expect(cache.getStats().near?.items).toSatisfy((items: number) => items > 10 && items < 30)
  })
})
