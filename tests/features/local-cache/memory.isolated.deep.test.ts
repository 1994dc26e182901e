/** Measures retained memory in a separate process after garbage collection, with counts large enough to expose any leak. */
import { describe, expect, it } from 'vitest'
import { runWithCore, runWithCoreFor } from '../../../packages/core/test-support/core-process.js'
import { fullCollections } from '../../../packages/core/test-support/full-collections.js'

/** Runs `program` once to warm up, runs it again, and returns the megabytes retained. */
async function megabytesLeftBy(program: string): Promise<number> {
  const { code, stdout, stderr } = await runWithCoreFor(
    120_000,
    `
    const used = async () => {
      for (let i = 0; i < 5; i++) {
        gc()
        await new Promise((resolve) => setTimeout(resolve, 10))
      }
      const { heapUsed, arrayBuffers } = process.memoryUsage()
      return (heapUsed + arrayBuffers) / 1e6
    }
    const kept = []
    const run = async (count) => { ${program} }
    kept.push(await run(1000))
    const before = await used()
    kept.push(await run(undefined))
    console.log((await used()) - before)
    process.exit(0)
  `,
    '--expose-gc',
  )
  expect({ code, stderr }).toEqual({ code: 0, stderr: '' })
  return Number(stdout)
}

describe("the cache doesn't leak memory for", () => {
  it.each([
    ['cleared and closed', "await view.set('k', 1); await view.clear(); await view.close()"],
    ['closed, whose entries were deleted before', "await view.set('k', 1); await view.delete('k'); await view.close()"],
    [
      'closed, whose entries were deleted by tag',
      "view.sync.set('k', 1, { tags: ['t'] }); await view.deleteByTag('t'); await view.close()",
    ],
    ['only read', "await view.get('k'); await view.close()"],
    ['held twice', "const again = cache.namespace('namespace ' + i); await view.close(); await again.close()"],
    ['never closed', "await view.namespace('below').getOrSet('k', () => 1); await view.clear()"],
    [
      'with a listener and a load',
      "view.on('set', () => {}); await view.getOrSet('k', () => 1); await view.clear(); await view.close()",
    ],
    [
      'nested',
      "const below = view.namespace('below'); await below.set('k', 1); await below.clear(); await below.close(); await view.close()",
    ],
  ])('30,000 namespaces, each %s', async (_, use) => {
    const left = await megabytesLeftBy(`
      const cache = new TTLCache()
      for (let i = 0; i < (count ?? 30_000); i++) {
        const view = cache.namespace('namespace ' + i)
        ${use}
      }
      return cache
    `)
    // Leaking 4 kB per namespace would retain 120 MB.
    expect(left).toBeLessThan(10)
  })

  it('thousands of namespaces that are never closed, in a cache that is cleared regularly', async () => {
    const left = await megabytesLeftBy(`
      const cache = new TTLCache()
      for (let round = 0; round < 8; round++) {
        for (let i = 0; i < (count ?? 5000); i++) cache.namespace('user ' + round + ' ' + i).sync.set('k', 1)
        await used()
        await cache.clear()
      }
      return cache
    `)
    expect(left).toBeLessThan(10)
  })

  it('half a million handles of one namespace that are never closed', async () => {
    const left = await megabytesLeftBy(`
      const cache = new TTLCache()
      for (let i = 0; i < (count ?? 500_000); i++) await cache.namespace('users').get('k')
      return cache
    `)
    expect(left).toBeLessThan(3)
  })

  it('namespaces whose entries expire after they were closed', async () => {
    const left = await megabytesLeftBy(`
      const clock = new ManualClock()
      const cache = new TTLCache({ clock })
      for (let i = 0; i < (count ?? 30_000); i++) {
        const view = cache.namespace('namespace ' + i)
        await view.set('k', 1, 1)
        await view.close()
      }
      for (let i = 0; i < 100; i++) clock.advance(1_000)
      return cache
    `)
    expect(left).toBeLessThan(10)
  })

  it.each([
    ['deleted', 'for (let i = 0; i < size; i++) cache.sync.delete("key " + i)'],
    [
      'deleted after a keys() iterator was abandoned',
      'cache.sync.keys().next(); for (let i = 0; i < size; i++) cache.sync.delete("key " + i)',
    ],
    ['deleted by prefix', 'cache.sync.deleteByPrefix("key")'],
    ['cleared', 'cache.sync.clear()'],
    ['expired', 'clock.advance(60_000)'],
  ])('a million entries that were %s', async (_, remove) => {
    const left = await megabytesLeftBy(`
      const clock = new ManualClock()
      const cache = new TTLCache({ clock })
      const size = count ?? 1_000_000
      for (let i = 0; i < size; i++) cache.sync.set('key ' + i, i, 30)
      ${remove}
      for (let i = 0; i < 200; i++) clock.advance(1_000)
      return cache
    `)
    // The entries use more than 80 MB while they're cached.
    expect(left).toBeLessThan(10)
  })

  it.each([
    ['deleted by tag', "cache.sync.deleteByTag('all')"],
    ['cleared', 'cache.sync.clear()'],
    ['expired', 'clock.advance(60_000)'],
  ])('the tags of a million entries that were %s', async (_, remove) => {
    const left = await megabytesLeftBy(`
      const clock = new ManualClock()
      const cache = new TTLCache({ clock })
      for (let i = 0; i < (count ?? 1_000_000); i++) cache.sync.set('key ' + i, i, { ttl: 30, tags: ['all', 'row ' + i] })
      ${remove}
      for (let i = 0; i < 200; i++) clock.advance(1_000)
      return cache
    `)
    expect(left).toBeLessThan(10)
  })

  it('a million tags whose entries were overwritten with fewer tags', async () => {
    const left = await megabytesLeftBy(`
      const clock = new ManualClock()
      const cache = new TTLCache({ clock, defaultTtl: '1d' })
      const tagsOf = (page) => Array.from({ length: (count ?? 1_000_000) / 1000 }, (_, row) => page + ':' + row)
      for (let i = 0; i < 1000; i++) cache.sync.set('page ' + i, i, { tags: tagsOf(i) })
      for (let i = 0; i < 1000; i++) cache.sync.set('page ' + i, i, { tags: ['pages'] })
      for (let i = 0; i < 200; i++) clock.advance(1_000)
      return cache
    `)
    expect(left).toBeLessThan(10)
  })

  it('hung loads whose callers timed out', async () => {
    const left = await megabytesLeftBy(`
      const clock = new ManualClock()
      const cache = new TTLCache({ clock })
      for (let i = 0; i < (count ?? 20_000); i++) {
        const row = new Array(500).fill(i)
        const hangs = ({ signal }) => new Promise(() => signal.addEventListener('abort', () => row.length))
        const answer = cache.getOrSet('k', hangs, { timeout: 1 }).catch(() => {})
        clock.advance(1_000)
        await answer
      }
      return cache
    `)
    // Leaking 4 kB per load would retain 80 MB.
    expect(left).toBeLessThan(10)
  })

  it('cached errors whose errorTtl has expired, including their attached responses', async () => {
    const left = await megabytesLeftBy(`
      const clock = new ManualClock()
      const cache = new TTLCache({ clock })
      for (let i = 0; i < (count ?? 5_000); i++) {
        const fails = () => { throw Object.assign(new Error('404'), { response: Buffer.alloc(50_000) }) }
        await cache.getOrSet('key ' + i, fails, { errorTtl: 1 }).catch(() => {})
        clock.advance(100)
      }
      return cache
    `)
    // Keeping every error would retain 250 MB.
    expect(left).toBeLessThan(10)
  })

  it("a million tag invalidations while one load hangs and another's error is cached", async () => {
    const left = await megabytesLeftBy(`
      const cache = new TTLCache()
      void cache.getOrSet('hangs', () => new Promise(() => {}))
      await cache.getOrSet('fails', () => { throw new Error('down') }, { errorTtl: 60 }).catch(() => {})
      for (let i = 0; i < (count ?? 1_000_000); i++) cache.sync.deleteByTag('user ' + i)
      return cache
    `)
    expect(left).toBeLessThan(10)
  })

  it('getOrSet calls with a signal that were aborted or have completed', async () => {
    const left = await megabytesLeftBy(`
      const cache = new TTLCache()
      const { signal } = new AbortController()
      void cache.getOrSet('hangs', () => new Promise(() => {}))
      for (let i = 0; i < (count ?? 30_000); i++) {
        const leaver = new AbortController()
        const left = cache.getOrSet('hangs', () => 1, { signal: leaver.signal }).catch(() => {})
        leaver.abort()
        await left
        await cache.getOrSet('key ' + (i % 10), async () => i, { signal, force: true })
      }
      return [cache, signal]
    `)
    expect(left).toBeLessThan(10)
  })

  it('the AsyncLocalStorage store of the first request that used it', async () => {
    const { stdout } = await runWithCore(
      `
      import { AsyncLocalStorage } from 'node:async_hooks'
      const requests = new AsyncLocalStorage()
      const cache = new TTLCache({ onEvicted: () => {} })
      cache.on('expire', () => {})
      let big = { rows: new Array(1000).fill('row') }
      const held = new WeakRef(big)
      await requests.run(big, async () => {
        await cache.set('k', 1)
        await cache.getOrSet('l', () => 1, { staleWhileRevalidate: 60 })
        await cache.getOrSet('l', () => 1, { refreshAhead: 3000 })
        await cache.getOrSet('m', async () => { throw new Error('down') }, { errorTtl: 60 }).catch(() => {})
      })
      big = undefined
      for (let i = 0; i < 5; i++) {
        await new Promise((resolve) => setTimeout(resolve, 20))
        gc()
      }
      console.log(held.deref() === undefined)
    `,
      '--expose-gc',
    )
    expect(stdout).toBe('true\n')
  })
})

it('an unreferenced cache is garbage collected even if its loaders left timers running', async () => {
  const { stdout } = await runWithCore(
    `
    const open = async () => {
      const cache = new TTLCache({ defaultTtl: Infinity })
      await cache.namespace('users').set('k', 1)
      await cache.getOrSet('l', async () => setInterval(() => {}, 1e6).unref() && 1)
      await cache.getOrSetMany(['m', 'n'], async () => setInterval(() => {}, 1e6).unref() && { m: 1 })
      return new WeakRef(cache.sync)
    }
    const held = await open()
    const clock = new ManualClock()
    await new TTLCache({ clock, onEvicted: (key) => console.log(key) }).set('callbacks still come', 1)
    for (let i = 0; i < 5; i++) {
      await new Promise((resolve) => setTimeout(resolve, 20))
      gc()
    }
    clock.advance(600_000)
    console.log(held.deref() === undefined)
  `,
    '--expose-gc',
  )
  expect(stdout).toBe('callbacks still come\ntrue\n')
})

it("neither the cache nor the caller's signal retains the last loaded value after clear()", async () => {
  const { stdout } = await runWithCore(
    `
    const { signal } = new AbortController()
    const cache = new TTLCache({ loadMany: async (keys) => keys.map((key) => [key, { key }]) })
    const held = new WeakRef((await cache.getOrSetMany(['a'], { signal })).get('a'))
    await cache.clear()
    await new Promise((resolve) => setTimeout(resolve, 20))
    gc()
    console.log(held.deref(), signal.aborted)
  `,
    '--expose-gc',
  )
  expect(stdout).toBe('undefined false\n')
})

it('200,000 loads trigger fewer than four major garbage collections', async () => {
  const loads = fullCollections(200_000, "cache.getOrSet('key ' + i, async () => 1)")
  const { stdout, stderr } = await runWithCore(`const cache = new TTLCache({ maxSize: 100 }); ${loads}`, '--expose-gc')
  expect(stderr).toBe('')
  // A `Map` that's never replaced, plus a hidden class per load, would cause nine collections.
  expect(Number(stdout)).toBeLessThan(4)
})

it('namespaces keep listeners and entries after their handles are collected, and statistics while held', async () => {
  const { stdout } = await runWithCore(
    `
    const cache = new TTLCache()
    await cache.namespace('early').get('k')
    for (let i = 0; i < 2000; i++) cache.namespace('filler ' + i)
    cache.namespace('heard').on('set', (key) => console.log(key))
    await cache.namespace('filled').set('k', 'kept')
    const held = cache.namespace('held')
    await held.get('k')
    for (let i = 0; i < 5; i++) {
      await new Promise((resolve) => setTimeout(resolve, 20))
      gc()
    }
    await cache.namespace('heard').set('still heard', 1)
    const misses = ['early', 'held'].map((name) => cache.namespace(name).getStats().misses)
    console.log(await cache.namespace('filled').get('k'), ...misses, held.size)
  `,
    '--expose-gc',
  )
  expect(stdout).toBe('still heard\nkept 1 1 0\n')
})

it('a loop that opens a namespace for each call retains almost nothing, even before finalizers can run', async () => {
  const { stdout } = await runWithCoreFor(
    120_000,
    `
    const cache = new TTLCache()
    const used = () => (gc(), process.memoryUsage().heapUsed / 1e6)
    for (let i = 0; i < 5000; i++) await cache.namespace('tenant ' + i).set('k', i)
    const before = used()
    for (let i = 0; i < 500_000; i++) await cache.namespace('tenant ' + (i % 5000)).get('k')
    console.log(used() - before, cache.size)
  `,
    '--expose-gc',
  )
  const [megabytes, size] = stdout.split(' ').map(Number)
  expect(size).toBe(5000)
  expect(megabytes).toBeLessThan(2)
})
