/** A `Response` that a loader creates and throws reaches only one caller, because frameworks add cookies to it. */
import { TTLCache } from '@mtaio/core'
import { ManualClock } from '@mtaio/core/testing'
import { memoize } from '@mtaio/decorators'
import { createCache } from '@mtaio/distributed'
import { HTTPException } from 'hono/http-exception'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { BACKENDS } from '#kit/clients/backends.js'

const VISITORS = ['a', 'b', 'c', 'd', 'e']
const redirect = (headers = {}) => new Response(null, { status: 302, headers: { location: '/about', ...headers } })

describe.each(BACKENDS)('in %s', (_, urlOf) => {
  async function open(options: object = {}) {
    const cache = createCache<unknown>(await urlOf(), { operationTimeout: '30s', ...options })
    onTestFinished(() => cache.close())
    let misses = 0
    /** Resolves once every visitor has missed, so a loader that awaits it is shared. */
    const allWaiting = new Promise<void>((resolve) => {
      cache.on('miss', () => ++misses === VISITORS.length && setImmediate(resolve))
    })
    return { cache, allWaiting }
  }

  /** Calls the cache for all visitors concurrently, and returns what each call returned or threw. */
  const visit = (call: (visitor: string) => Promise<unknown>): Promise<any[]> =>
    Promise.all(VISITORS.map((visitor) => call(visitor).catch((thrown) => thrown)))

  it.each([{}, { errorTtl: '1h' }, { singleFlight: 'cluster' } as const])(
    'gives current and later visitors their own redirect with %j',
    async (options) => {
      const { cache, allWaiting } = await open()
      const load = vi.fn(() => allWaiting.then(() => Promise.reject(redirect())))
      const page = memoize(cache, () => load(), { namespace: 'page', ...options })
      const responses = [...(await visit(page)), ...(await visit(page))]
      expect(responses.map(({ status }) => status)).toEqual(Array(10).fill(302))
      expect(new Set(responses).size).toBe(10)
      expect(load).toHaveBeenCalledTimes(10)
    },
  )

  it("keeps a cookie that the first visitor's loader set from the others", async () => {
    const { cache, allWaiting } = await open()
    const responses = await visit((visitor) =>
      cache.getOrSet('page', () => allWaiting.then(() => Promise.reject(redirect({ 'set-cookie': visitor })))),
    )
    expect(responses.map(({ headers }) => headers.get('set-cookie'))).toEqual(VISITORS)
  })

  it.each([
    ['a Response', (res: Response) => res],
    ["Hono's HTTPException", (res: Response) => new HTTPException(404, { res })],
  ])('lets every visitor read the body of %s that a nested loader throws', async (_, wrap) => {
    const { cache, allWaiting } = await open()
    const row = () => cache.getOrSet('row', () => Promise.reject(wrap(new Response('gone', { status: 404 }))))
    const thrown = await visit(() => cache.getOrSet('page', () => allWaiting.then(row)))
    expect(await Promise.all(thrown.map((each) => (each.res ?? each).text()))).toEqual(Array(5).fill('gone'))
  })

  it("caches the value if a visitor's own loader succeeds", async () => {
    const { cache, allWaiting } = await open()
    const load = vi.fn(async () => 'page')
    load.mockImplementationOnce(() => allWaiting.then(() => Promise.reject(redirect())))
    const results = await visit(() => cache.getOrSet('page', load, { errorTtl: '1h' }))
    expect(results).toEqual([expect.any(Response), 'page', 'page', 'page', 'page'])
    expect(await cache.get('page')).toBe('page')
  })

  it.each([
    ['an error', async () => new Error('down')],
    ['a response from fetch', () => fetch('data:,down')],
  ])('still shares %s, and keeps it for errorTtl', async (_, create) => {
    const { cache } = await open()
    const load = vi.fn(async () => Promise.reject(await create()))
    const call = () => cache.getOrSet('page', load, { errorTtl: '1h' })
    expect(new Set([...(await visit(call)), ...(await visit(call))]).size).toBe(1)
    expect(load).toHaveBeenCalledOnce()
  })

  it.each([
    ['value', () => Promise.resolve('page')],
    ['error', () => Promise.reject(new Error('down'))],
  ])('shares and caches the %s that follows a redirect, despite errorTtl', async (_, next) => {
    const { cache } = await open({ loading: { errorTtl: '1h' } })
    await expect(cache.getOrSet('page', () => Promise.reject(redirect()))).rejects.toBeInstanceOf(Response)
    const load = vi.fn(next)
    await visit(() => cache.getOrSet('page', load))
    await visit(() => cache.getOrSet('page', load))
    expect(load).toHaveBeenCalledOnce()
  })

  it('serves a stale value to all visitors after one load', async () => {
    const { cache } = await open({ loading: { staleIfError: '1h', errorTtl: '1h' } })
    await cache.getOrSet('page', () => 'old')
    await cache.expire('page')
    const load = vi.fn(() => Promise.reject(new Response('down', { status: 503 })))
    const call = () => cache.getOrSet('page', load)
    expect([...(await visit(call)), ...(await visit(call))]).toEqual(Array(10).fill('old'))
    expect(load).toHaveBeenCalledOnce()
  })

  it.each([{}, { errorTtl: '1h' }, { force: true }])(
    "gives each visitor in a loadMany batch their own key's result with %j",
    async (options) => {
      const loadMany = async (keys: readonly string[]) => {
        const missing = keys.find((key) => key === 'b' || key === 'd')
        if (missing) throw new Response(`no ${missing}`, { status: 404 })
        return new Map(keys.map((key) => [key, key]))
      }
      const { cache } = await open({ loadMany })
      const results = await visit((key) => cache.getOrSet(key, options).catch((response) => response.text()))
      expect(results).toEqual(['a', 'no b', 'c', 'no d', 'e'])
      expect(await cache.get('c')).toBe('c')
    },
  )

  it.each(['the cache', 'the call'])("loads one batch per visitor if %s's batch loader redirects", async (whose) => {
    const keys = ['x', 'y', 'z']
    const loadMany = vi.fn((_keys: readonly string[]) => Promise.reject(redirect()))
    const { cache } = await open({ loadMany })
    const call = () => (whose === 'the cache' ? cache.getOrSetMany(keys) : cache.getOrSetMany(keys, loadMany))
    expect(new Set(await visit(call)).size).toBe(5)
    expect(loadMany.mock.calls.map(([batch]) => batch)).toEqual(Array(5).fill(keys))
  })
})

describe('a visitor who has to load alone', () => {
  /** Starts two calls, of which the second shares a redirect and then runs `load`. */
  async function secondCall(cache: TTLCache, load: () => Promise<string>, options = {}) {
    const first = cache.getOrSet('page', () => Promise.reject(redirect()), options)
    const own = vi.fn(load)
    const second = cache.getOrSet('page', own, options).catch((error) => error)
    await expect(first).rejects.toBeInstanceOf(Response)
    await new Promise(setImmediate)
    expect(own).toHaveBeenCalledOnce()
    return { second }
  }

  it('still times out', async () => {
    const clock = new ManualClock()
    const { second } = await secondCall(new TTLCache({ clock }), () => new Promise(() => {}), { timeout: '1s' })
    await clock.advance(1000)
    expect(await second).toMatchObject({ code: 'TIMEOUT' })
  })

  it("doesn't cache a value that was invalidated meanwhile", async () => {
    const cache = new TTLCache()
    let finish!: (value: string) => void
    const { second } = await secondCall(cache, () => new Promise((resolve) => (finish = resolve)))
    await cache.delete('page')
    finish('old')
    expect([await second, await cache.has('page')]).toEqual(['old', false])
  })
})
