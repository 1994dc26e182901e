/** `HttpCacheStore` relieves an overloaded origin as soon as undici's own store does. */
import { setImmediate } from 'node:timers/promises'
import { TTLCache } from '@mtaio/core'
import { HttpCacheStore } from '@mtaio/core/http'
import { cacheStores, type Dispatcher, interceptors } from 'undici'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'

beforeEach(() => void vi.useFakeTimers({ toFake: ['Date', 'performance', 'setTimeout', 'clearTimeout'] }))
afterEach(() => void vi.useRealTimers())

/** The origin takes a second per response, and rejects a request if it's already working on this many. */
const CAPACITY = 4

function respond(handler: Dispatcher.DispatchHandler, status: number, cacheControl: string): void {
  const controller = { aborted: false, paused: false, reason: null, abort() {}, pause() {}, resume() {} }
  handler.onRequestStart?.(controller, {})
  handler.onResponseStart?.(controller, status, { 'cache-control': cacheControl }, '')
  handler.onResponseData?.(controller, Buffer.from('body'))
  handler.onResponseEnd?.(controller, {})
}

/** Sends 40 requests per second for six seconds, and returns how many reach the origin. */
async function countOriginRequests(options: Parameters<typeof interceptors.cache>[0], cacheControl: string) {
  let requests = 0
  let working = 0
  const dispatch = interceptors.cache(options)((_request, handler) => {
    requests++
    if (working === CAPACITY) {
      respond(handler, 503, 'no-store')
      return true
    }
    working++
    setTimeout(() => {
      working--
      respond(handler, 200, cacheControl)
    }, 1000)
    return true
  })
  for (let i = 0; i < 240; i++) {
    dispatch({ origin: 'http://origin.test', method: 'GET', path: '/' }, {})
    await setImmediate()
    vi.advanceTimersByTime(25)
    await setImmediate()
  }
  vi.clearAllTimers()
  return requests
}

it.each([
  ["isn't cached yet", 'max-age=60', 40],
  ['becomes stale', 'max-age=2', 80],
  ['is revalidated in the background', 'max-age=2, stale-while-revalidate=60', 80],
])('caches the first response from an overloaded origin when a URL %s', async (_name, cacheControl, expected) => {
  expect(await countOriginRequests({ store: new cacheStores.MemoryCacheStore() }, cacheControl)).toBe(expected)
  expect(await countOriginRequests({ store: new HttpCacheStore(new TTLCache()) }, cacheControl)).toBe(expected)
})
