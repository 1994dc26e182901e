/** What the store remembers to speed up the next lookup never changes a result, or keeps a request in memory. */
import { describe, expect, it, vi } from 'vitest'
import { TTLCache } from '../../../packages/core/src/index.js'
import { runWithCore } from '../../../packages/core/test-support/core-process.js'

describe('a hit that follows an earlier hit', () => {
  it.each<[string, (cache: TTLCache<number>) => unknown, number | undefined]>([
    ['set', (cache) => cache.set('k', 2), 2],
    ['increment', (cache) => cache.increment('k'), 2],
    ['a transaction', (cache) => cache.transaction((transaction) => transaction.set('k', 2)), 2],
    ['a forced load', (cache) => cache.getOrSet('k', () => 2, { force: true }), 2],
    ['delete', (cache) => cache.delete('k'), undefined],
    ['expire', (cache) => cache.expire('k'), undefined],
    ['clear and set', (cache) => cache.clear().then(() => cache.set('k', 2)), 2],
    ['an eviction and set', (cache) => cache.set('other', 3).then(() => cache.set('k', 2)), 2],
  ])('sees the effect of %s', async (_, change, expected) => {
    const cache = new TTLCache<number>({ maxSize: 1 })
    await cache.set('k', 1)
    expect(await cache.get('k')).toBe(1)
    await change(cache)
    expect(await cache.get('k')).toBe(expected)
  })

  it('runs a stored thenable again', async () => {
    const cache = new TTLCache()
    const then = vi.fn((resolve: (value: number) => void) => resolve(then.mock.calls.length))
    cache.sync.set('query', { then })
    expect([await cache.get('query'), await cache.get('query')]).toEqual([1, 2])
  })
})

it('finds a key in one namespace right after it was missing from another', async () => {
  const cache = new TTLCache()
  const [first, second] = [cache.namespace('first'), cache.namespace('second')]
  await second.set('k', 2)
  expect([await first.get('k'), await second.get('k')]).toEqual([undefined, 2])
  await first.set('k', 1)
  expect([await first.get('k'), await second.get('k')]).toEqual([1, 2])
})

/** Runs `request` for 200 bodies of 100 kB each, and returns how many megabytes stay in memory. */
async function megabytesKeptBy(request: string, ...flags: string[]): Promise<number> {
  const program = `
    import { AsyncLocalStorage } from 'node:async_hooks'
    const requests = new AsyncLocalStorage()
    const cache = new TTLCache()
    const namespaces = Array.from({ length: 200 }, (_, n) => cache.namespace('tenant' + n))
    for (const namespace of namespaces) namespace.sync.set('k', 1)
    const used = () => (gc(), process.memoryUsage().heapUsed / 1e6)
    const before = used()
    for (const namespace of namespaces) {
      const body = Buffer.alloc(100_000, 'body').toString()
      await ${request}
    }
    await new Promise(setImmediate)
    console.log(used() - before)
    await cache.close()`
  const { code, stdout, stderr } = await runWithCore(program, '--expose-gc', ...flags)
  expect({ code, stderr }).toEqual({ code: 0, stderr: '' })
  return Number.parseFloat(stdout)
}

it.each(['--async-context-frame', '--no-async-context-frame'])(
  "doesn't keep the async context of an entry's first hit, with %s",
  async (flag) => {
    expect(await megabytesKeptBy("requests.run(body, () => namespace.get('k'))", flag)).toBeLessThan(5)
  },
)

it("doesn't keep a missing key for each namespace", async () => {
  expect(await megabytesKeptBy('namespace.get(body.slice(0, 40))')).toBeLessThan(5)
})
