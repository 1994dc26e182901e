import { expect, it } from 'vitest'
import { TTLCache } from '../../local/ttl-cache.js'
import { SessionStore } from './express-session.js'
import { HttpCacheStore, WebCacheStorage } from './http.js'
import { KeyvStore } from './keyv.js'
import { createCacheHandler, createUseCacheHandler } from './next.js'
import { NestThrottlerStorage, RateLimitStore } from './rate-limit.js'
import { cacheDriver } from './unstorage.js'

const stores = { HttpCacheStore, KeyvStore, NestThrottlerStorage, RateLimitStore, SessionStore, WebCacheStorage }
const functions = { cacheDriver, createCacheHandler, createUseCacheHandler }

const adapters = [
  ...Object.entries(stores).map(([name, Store]) => [name, (...given: any[]) => new (Store as any)(...given)] as const),
  ...Object.entries(functions),
]

it.each(adapters)("%s throws when its first argument isn't a cache", (_name, open: (...given: any[]) => unknown) => {
  for (const other of [undefined, 'redis://localhost', { client: {} }, new Map()]) {
    expect(() => open(other)).toThrow(/^cache must be a TTLCache or another cache, not /)
  }
})

it.each(adapters)('%s rejects unknown options', (_name, open: (...given: any[]) => unknown) => {
  expect(() => open(new TTLCache(), { client: {} })).toThrow(/has no option.*client/)
  expect(() => open(new TTLCache(), null)).toThrow(/must be an object, not null/)
})

it('adapters reject invalid option values', () => {
  const cache = new TTLCache()
  const maxEntrySize: any = '5mb'
  expect(() => new HttpCacheStore(cache, { maxEntrySize })).toThrow("maxEntrySize must be a number of bytes, not '5mb'")
  for (const ttl of ['', 'soon', -1, Number.NaN]) expect(() => cacheDriver(cache, { ttl })).toThrow(/^ttl must be/)
  expect(() => cacheDriver(cache, { base: 7 as any })).toThrow('base must be a string, not 7')
  expect(() => new RateLimitStore(cache, { prefix: 7 as any })).toThrow('prefix must be a string, not 7')
  expect(() => new SessionStore(cache, { disableTouch: 'false' as any })).toThrow(/^disableTouch must be true or false/)
  expect(() => createCacheHandler(cache, { onError: 'log' as any })).toThrow(/^onError must be a function/)
  for (const Store of [HttpCacheStore, NestThrottlerStorage]) {
    expect(() => new Store(cache, { onError: 'log' as any })).toThrow(/^onError must be a function/)
  }
})

it("adapters on two handles of one in-memory namespace see each other's invalidations", async () => {
  const cache = new TTLCache()
  const open = () => new HttpCacheStore(cache.namespace('acme'))
  const [reader, writer] = [open(), open()]
  const request = { origin: 'https://example.com', method: 'GET', path: '/users/7' }
  const response = { statusCode: 200, headers: {}, deleteAt: Date.now() + 3_600_000 }
  const respond = () => new Promise((resolve) => reader.createWriteStream(request, response).end(resolve))
  await reader.get(request)
  await writer.delete(request)
  await respond()
  expect(await reader.get(request)).toBeUndefined()
  await respond()
  expect(await writer.get(request)).toMatchObject({ statusCode: 200 })
})
