/** Tests loaders that call the cache recursively, deeper than the call stack allows. */
import { AsyncLocalStorage } from 'node:async_hooks'
import { setImmediate } from 'node:timers/promises'
import { describe, expect, it } from 'vitest'
import type { GetOrSetOptions, LoadContext } from '../../../packages/core/src/api/options.js'
import { aroundTransaction, TTLCache } from '../../../packages/core/src/index.js'
import { ManualClock } from '../../../packages/core/src/testing/manual-clock.js'

/** Far more levels than Node's stack holds. */
const DEPTH = 1000

type Step = (cache: TTLCache<number>, key: string, load: () => Promise<number>) => Promise<number>

const withOptions =
  (options: GetOrSetOptions): Step =>
  (cache, key, load) =>
    cache.getOrSet(key, load, options)
const plain = withOptions({})

/** Loads the keys from `depth` down to 0, each inside the load of the one before. Each level adds 1 to what `bottom` returns. */
function descend(cache: TTLCache<number>, depth: number, bottom: () => number | Promise<number>, step = plain) {
  const level = (n: number): Promise<number> =>
    step(cache, `${n}`, async () => (n === 0 ? bottom() : 1 + (await level(n - 1))))
  return level(depth)
}

describe('deeply nested asynchronous loading', () => {
  it('resolves 10,000 levels and caches each of them', async () => {
    const cache = new TTLCache<number>()
    expect(await descend(cache, 10_000, () => 0)).toBe(10_000)
    expect(cache.getStats()).toMatchObject({ loads: 10_001, sets: 10_001 })
  })

  it.each<[string, Step]>([
    ['with a TTL and tags', withOptions({ ttl: 60, tags: ['a'] })],
    ['with timeouts and a signal', withOptions({ timeout: 60, softTimeout: 60, signal: new AbortController().signal })],
    ['with `force`', withOptions({ force: true })],
    ['in namespaces', (cache, key, load) => cache.namespace<number>(`n${+key % 3}`).getOrSet(key, load)],
    ['in a new cache at each level', (_cache, key, load) => new TTLCache<number>().getOrSet(key, load)],
    [
      'through getOrSetMany',
      async (cache, key, load) => (await cache.getOrSetMany([key], async () => ({ [key]: await load() }))).get(key)!,
    ],
  ])('resolves without a stack overflow %s', async (_name, step) => {
    expect(await descend(new TTLCache(), DEPTH, () => 0, step)).toBe(DEPTH)
  })

  it("coalesces calls for a key whose loader hasn't started yet", async () => {
    const cache = new TTLCache<number>()
    let calls = 0
    const level = (n: number): Promise<number> =>
      cache.getOrSet(`${n}`, async () => {
        calls++
        return n === 0 ? 0 : 1 + Math.max(...(await Promise.all([level(n - 1), level(n - 1)])))
      })
    expect(await level(DEPTH)).toBe(DEPTH)
    expect(calls).toBe(DEPTH + 1)
  })

  it("propagates the innermost loader's error, and lets the keys load again", async () => {
    const cache = new TTLCache<number>()
    await expect(descend(cache, DEPTH, () => JSON.parse('{'))).rejects.toThrow(SyntaxError)
    expect(await descend(cache, DEPTH, () => 0)).toBe(DEPTH)
  })

  it('does not store a key that was deleted before its load began', async () => {
    const cache = new TTLCache<number>()
    const deleting: Step = (_cache, key, load) => {
      const loading = cache.getOrSet(key, load)
      cache.sync.delete(key)
      return loading
    }
    expect(await descend(cache, DEPTH, () => 0, deleting)).toBe(DEPTH)
    expect(cache.size).toBe(0)
  })

  it('propagates an abort to the innermost loader', async () => {
    const cache = new TTLCache<number>()
    const controller = new AbortController()
    let innermost: AbortSignal | undefined
    const level = (n: number, signal: AbortSignal): Promise<number> => {
      const load = (context: LoadContext<number>): Promise<number> => {
        if (n > 0) return level(n - 1, context.signal)
        innermost = context.signal
        return new Promise(() => controller.abort(new Error('left')))
      }
      return cache.getOrSet(`${n}`, load, { signal })
    }
    await expect(level(DEPTH, controller.signal)).rejects.toThrow('left')
    await setImmediate()
    expect(innermost?.aborted).toBe(true)
  })

  it.each([63, 64, 65, DEPTH])(
    'rejects with CYCLE when it requests its first key again after %i levels',
    async (depth) => {
      const clock = new ManualClock()
      const cache = new TTLCache<number>({ clock })
      const failure = descend(cache, depth, () => cache.getOrSet(`${depth}`, () => 0)).catch((error: unknown) => error)
      await setImmediate()
      clock.advance(1000)
      expect(await failure).toMatchObject({ code: 'CYCLE' })
      expect(await descend(cache, depth, () => 0)).toBe(depth)
    },
  )

  it('rejects with CYCLE for a long cycle of forced loads', async () => {
    const cache = new TTLCache<number>()
    const ring = (): Promise<number> => descend(cache, DEPTH, ring, withOptions({ force: true }))
    await expect(ring()).rejects.toMatchObject({ code: 'CYCLE' })
  })

  it("preserves the caller's AsyncLocalStorage context", async () => {
    const requests = new AsyncLocalStorage<number>()
    const request = (id: number) => requests.run(id, () => descend(new TTLCache(), DEPTH, () => requests.getStore()!))
    expect(await Promise.all([request(1), request(2)])).toEqual([DEPTH + 1, DEPTH + 2])
    requests.disable()
  })

  it('inherits the tags of the innermost load', async () => {
    const cache = new TTLCache<number>({ inheritTags: true })
    await descend(cache, DEPTH, () => cache.getOrSet('part', () => 0, { tags: ['inner'] }))
    await cache.set('bystander', 1)
    expect(cache.size).toBe(DEPTH + 3)
    await cache.deleteByTag('inner')
    expect(cache.size).toBe(1)
  })

  it('caches nothing at any level inside aroundTransaction', async () => {
    const cache = new TTLCache<number>()
    expect(await aroundTransaction(cache, () => descend(cache, DEPTH, () => 0))).toBe(DEPTH)
    expect(cache.size).toBe(0)
  })
})
