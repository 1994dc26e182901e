/**
 * Tests a cache in a runtime like Cloudflare Workers. At module scope, there are no timers, random numbers, or I/O, and
 * the clock is frozen. A timer is discarded when the request that set it ends.
 */
import { setImmediate as turn } from 'node:timers/promises'
import vm from 'node:vm'
import { beforeAll, describe, expect, it } from 'vitest'
import { scriptFor } from '../../../packages/core/test-support/core-process.js'

let script: string
beforeAll(async () => {
  script = await scriptFor('edge')
})

/** Runs the core bundle and then `program` in a worker's global scope. `request` runs more code inside a request. */
function startWorker(program: string, lacks: readonly string[] = []) {
  let isInRequest = false
  let now = 0
  const timers = new Map<number, () => void>()
  const onlyInRequests =
    (name: string, call: (...args: never[]) => unknown) =>
    (...args: never[]) => {
      if (isInRequest) return call(...args)
      throw new Error(`Disallowed operation called within global scope: ${name}`)
    }
  const setTimer = onlyInRequests('setTimeout', (fire: () => void) => {
    timers.set(timers.size + 1, fire)
    return timers.size
  })
  const random = onlyInRequests('random', Math.random)
  const scope = vm.createContext({
    console,
    performance: { now: () => now, timeOrigin: 0 },
    navigator: { userAgent: 'Cloudflare-Workers' },
    crypto: { getRandomValues: random, randomUUID: random },
    fetch: onlyInRequests('fetch', () => undefined),
    WebSocketPair: class {},
    setTimeout: setTimer,
    setInterval: setTimer,
    clearTimeout: (id: number) => timers.delete(id),
    clearInterval: (id: number) => timers.delete(id),
    ...{
      AbortController,
      AbortSignal,
      DOMException,
      Event,
      EventTarget,
      TextEncoder,
      TextDecoder,
      queueMicrotask,
      URL,
    },
  })
  scope.random = random
  scope.now = () => now
  vm.runInContext('Math.random = random; Date.now = now; delete globalThis.random; delete globalThis.now', scope)
  for (const name of lacks) vm.runInContext(`delete globalThis.${name}`, scope)
  vm.runInContext(script, scope)
  vm.runInContext(program, scope)
  return {
    timers,
    /** Runs a request. Its timers are discarded when it ends, unless `waitUntil` keeps it alive. */
    request: async (body: string, { after = 0, keepsTimers = false } = {}): Promise<unknown> => {
      now += after
      isInRequest = true
      try {
        return await vm.runInContext(`(async () => { ${body} })()`, scope)
      } finally {
        isInRequest = false
        if (!keepsTimers) timers.clear()
      }
    },
  }
}

const cacheAtModuleScope =
  'const { TTLCache, TTLLFUCache } = mtaio; const cache = new TTLCache({ maxSize: 100, onEvicted: (key) => evicted.push(key) }); const evicted = []'

describe('in a runtime like Cloudflare Workers', () => {
  it.each([[[]], [['WeakRef', 'FinalizationRegistry']], [['navigator']]])(
    'a cache created at module scope works across requests (missing globals: %j)',
    async (lacks) => {
      const worker = startWorker(
        `${cacheAtModuleScope}; const other = new TTLLFUCache({ maxWeight: 5, weigher: () => 1 }); const view = cache.namespace('n')`,
        lacks,
      )
      expect(await worker.request("await cache.set('k', 1, 10); await view.set('k', 2); return cache.get('k')")).toBe(1)
      expect(await worker.request("return cache.getOrSet('l', async () => 3)")).toBe(3)
      expect(await worker.request("return cache.get('k')", { after: 9_999 })).toBe(1)
      expect(await worker.request("return cache.get('k')", { after: 1 })).toBe(undefined)
      expect(await worker.request("return view.get('k')")).toBe(2)
    },
  )

  it('entries written at module scope are readable in a request', async () => {
    const worker = startWorker(`${cacheAtModuleScope}; cache.sync.set('k', 1, 10); cache.sync.getOrSet('l', () => 2)`)
    expect(await worker.request("return [await cache.get('k'), await cache.get('l')].join()")).toBe('1,2')
  })

  it('a later write restarts a cleanup timer that was discarded when its request ended', async () => {
    const worker = startWorker(cacheAtModuleScope)
    await worker.request("await cache.set('a', 1, 1)")
    expect(worker.timers.size).toBe(0)
    for (let request = 0; request < 3; request++) {
      await worker.request(`await cache.set('later ${request}', 1, 1)`, { after: 120_000, keepsTimers: true })
      expect(worker.timers.size).toBeGreaterThan(0)
      await worker.request('return undefined', { after: 120_000, keepsTimers: true })
      const due = [...worker.timers.values()]
      worker.timers.clear()
      await worker.request('return undefined', { keepsTimers: true })
      for (const fire of due) {
        try {
          fire()
        } catch {
          // The callback throws because it sets its next timer outside a request.
        }
      }
    }
    expect(await worker.request('return evicted.includes("a")')).toBe(true)
  })

  it('a waiting call takes over a load whose request has ended', async () => {
    const worker = startWorker(`${cacheAtModuleScope}; const results = []`)
    await worker.request("cache.getOrSet('k', () => new Promise(() => {}))")
    await worker.request("cache.getOrSet('k', () => 'own').then((value) => results.push(value))", { keepsTimers: true })
    expect(await worker.request('return results.join()', { after: 2000, keepsTimers: true })).toBe('')
    for (const fire of worker.timers.values()) fire()
    await turn()
    expect(await worker.request('return results.join()')).toBe('own')
  })

  it('waitUntil receives a promise for each background refresh, which resolves even on failure', async () => {
    const worker = startWorker(`${cacheAtModuleScope}; const waits = []; const waitUntil = (wait) => waits.push(wait)`)
    await worker.request("await cache.getOrSet('k', () => 'old', { ttl: 10, staleWhileRevalidate: 60, waitUntil })")
    expect(await worker.request('return waits.length')).toBe(0)
    const stale = "return cache.getOrSet('k', async () => 'new', { ttl: 10, staleWhileRevalidate: 60, waitUntil })"
    expect(await worker.request(stale, { after: 11_000 })).toBe('old')
    expect(await worker.request("await Promise.all(waits); return [waits.length, await cache.get('k')].join()")).toBe(
      '1,new',
    )
    const failing =
      "return cache.getOrSet('k', async () => { throw new Error('down') }, { refreshAhead: 60, waitUntil })"
    expect(await worker.request(`cache.on('error', () => {}); ${failing}`)).toBe('new')
    expect(await worker.request('await Promise.all(waits); return waits.length')).toBe(2)
  })

  it('getOrSet returns the stale value and emits a refresh error when an unbound waitUntil throws', async () => {
    const worker = startWorker(`${cacheAtModuleScope}; const errors = []; const context = {}
      function waitUntil() { if (this !== context) throw new TypeError('Illegal invocation') }`)
    await worker.request("cache.on('error', (error) => errors.push(error.message + ': ' + error.cause.message))")
    const load = "return cache.getOrSet('k', () => now, { ttl: 10, staleWhileRevalidate: 10, waitUntil })"
    expect(await worker.request(`const now = 'old'; ${load}`)).toBe('old')
    expect(await worker.request(`const now = 'new'; ${load}`, { after: 11_000 })).toBe('old')
    expect(await worker.request('return errors.join()')).toBe("refreshing 'k' failed: Illegal invocation")
    expect(await worker.request(`const now = 'new'; ${load}`, { after: 11_000 })).toBe('new')
  })
})
