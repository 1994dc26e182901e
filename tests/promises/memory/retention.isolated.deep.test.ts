/**
 * Whatever keeps data under a limit uses at most twice that much real memory. Entries arrive as in a server: one at a
 * time, between other traffic, and with their bytes in Node.js's buffer pool. Add a row for each new holder,
 * here or, if it needs SQLite or a real server, in one of the other `retention-*` files.
 *
 * Keys and tags are whole strings here. A substring would keep its parent in memory, which no limit counts
 * (`docs/choosing.md`).
 */
import { randomUUID } from 'node:crypto'
import { finished } from 'node:stream/promises'
import { type Cache, type Clock, memoryLimit, TTLCache } from '@mtaio/core'
import { SessionStore } from '@mtaio/core/express-session'
import { HttpCacheStore, WebCacheStorage } from '@mtaio/core/http'
import { KeyvStore } from '@mtaio/core/keyv'
import { createCacheHandler, createUseCacheHandler } from '@mtaio/core/next'
import { RateLimitStore } from '@mtaio/core/rate-limit'
import { cacheDriver } from '@mtaio/core/unstorage'
import { memoize } from '@mtaio/decorators'
import { type CreateCacheOptions, createCache } from '@mtaio/distributed'
import { CacheNode } from '@mtaio/distributed/node'
import Keyv from 'keyv'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { Shapes } from '../../../packages/core/src/integrations/query-cache/sql/shape.js'
import {
  type Add,
  besideLargeRead,
  expectWithinTwice,
  fail,
  failedWrites,
  failing,
  failWhenStale,
  inRequest,
  LIMIT,
  manual,
  NEAR,
  type Open,
  pooled,
  type Row,
  read,
  received,
  SLOW,
  set,
  tagged,
  timed,
  user,
} from './retention.js'

const server = new CacheNode({ port: 0 })
beforeAll(() => server.start())
afterAll(() => server.stop())

class Attachment {
  constructor(readonly bytes: Buffer) {}
}

const local: Open = () => new TTLCache({ ...memoryLimit(LIMIT), defaultTtl: '1h' })
const encoding = (codec: 'json' | 'msgpack') => () => createCache('memory:', { codec, maxBytes: LIMIT })
const withClasses: Open = () => createCache('memory:', { classes: { Attachment }, maxBytes: LIMIT })
const redis = (options?: CreateCacheOptions<unknown>) => () =>
  createCache(`redis://127.0.0.1:${server.port}`, { namespace: randomUUID(), operationTimeout: '1m', ...options })
const near = (options?: object) => redis({ ...NEAR, ...options })

const unlimited = (options: { clock: Clock }) => () => new TTLCache(options)

const fields = (count: number, fieldAt: (i: number) => unknown) =>
  Object.fromEntries(Array.from({ length: count }, (_, i) => [`column${i}`, fieldAt(i)]))
const wideRow = () => fields(60, (i) => (i === 2 ? received(20_000) : i))
const upload = () => ({ id: 7, bytes: pooled(1500) })
const view = (bytes: Buffer) => new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.length)
const page = () => ({ kind: 'APP_PAGE', html: received(2000), rscData: pooled(999), segmentData: segments() })
const segments = () => new Map([['/_tree', pooled(300)]])
/** Next.js gives a route handler's response its own memory. */
const route = () => ({ kind: 'APP_ROUTE', status: 200, headers: {}, body: Buffer.from(new ArrayBuffer(2500)) })
const image = () => ({ kind: 'IMAGE', etag: received(43), extension: 'svg', buffer: pooled(2000) })
const data = () => ({ kind: 'FETCH', revalidate: 3600, data: { headers: {}, body: pooled(1500).toString('base64') } })
const session = () => ({ cookie: { originalMaxAge: null }, user: received(200) })

const load = (cache: Cache, key: string, request = received(20_000)) =>
  cache.getOrSet(key, () => request.length, { staleIfError: '1h' })
const redirect = (path: string) => Response.redirect(`https://example.test/${path}`, 302)
const failWithTags: Add = (cache, key) => fail(RangeError, { tags: [received(36)] })(cache, key)
const failInBackground: Add = async (cache, key) => {
  const options = { ttl: '1h', staleWhileRevalidate: '1h' }
  await cache.getOrSet(key, () => 1, options)
  await cache.expire(key)
  await new Promise((waitUntil) => fail(RangeError, { ...options, waitUntil })(cache, key))
}
const memoized: Add = (cache) =>
  memoize(cache, async (_: string) => 1, { namespace: 'ids', keyThis: null, ttl: '1h' })(received(36))
const render = (create: () => unknown) => (cache: Cache, key: string) =>
  new (createCacheHandler(cache))().set(`/${key}`, create())
const useCache: Add = (cache, key) => {
  const times = { timestamp: Date.now(), stale: 300, revalidate: 3600, expire: 3600 }
  const value = new Blob([]).stream().pipeThrough(new TransformStream({ start: (out) => out.enqueue(pooled(2000)) }))
  return createUseCacheHandler(cache).set(key, Promise.resolve({ ...times, tags: [], value }))
}
const fetched: Add = async (cache, key) =>
  (await new WebCacheStorage(cache).open('pages')).put(`https://example.test/${key}`, new Response(pooled(500)))
const requested: Add = (cache, key) => {
  const request = { origin: 'https://example.test', method: 'GET', path: `/${key}` }
  const stream = new HttpCacheStore(cache).createWriteStream(request, { deleteAt: Date.now() + 3_600_000 })
  return finished(stream.end(pooled(1500)))
}
const logIn: Add = (cache, key) => new Promise((resolve) => new SessionStore(cache).set(key, session(), resolve))
const throughKeyv: Add = (cache, key) => new Keyv({ store: new KeyvStore(cache) }).set(key, upload())
const throughUnstorage: Add = (cache, key) => cacheDriver(cache).setItem(key, JSON.stringify(user()))
const limited: Add = (cache) => new RateLimitStore(cache, { prefix: 'rl:' }).increment(received(36))

/** Errors and remembered tags have higher limits, so their rows add only as many as should fit in this one. */
const HOLDERS: Row[] = [
  ['loaded values', 2000, local, load],
  ['keys and tags', 1500, local, tagged],
  ['wide rows', 400, local, set(wideRow)],
  ['memoized calls', 2000, local, memoized],
  ['values encoded as JSON', 800, encoding('json'), set(user)],
  ['values encoded as MessagePack', 800, encoding('msgpack'), set(user)],
  ['tiny encoded values', 3000, encoding('json'), set(() => ({ ok: true }))],
  ['encoded Buffers', 500, encoding('msgpack'), set(() => pooled(500))],
  ['encoded Uint8Arrays', 500, encoding('msgpack'), set(() => view(pooled(500)))],
  ['encoded objects with Buffers', 300, encoding('msgpack'), set(upload)],
  ['encoded instances with Buffers', 300, withClasses, set(() => new Attachment(pooled(1500)))],
  ['near copies of objects', 800, near(), read(user)],
  ['near copies of Buffers', 300, near(), read(() => pooled(1500))],
  ['near copies of Uint8Arrays', 300, near(), read(() => view(pooled(1500)))],
  ['near copies of objects with Buffers', 300, near(), read(upload)],
  ['near copies of compressed Buffers', 300, near({ compression: true }), read(() => pooled(1500))],
  ['near copies of encrypted Buffers', 300, near({ encryption: new Uint8Array(32) }), read(() => pooled(1500))],
  ['remembered tags', 500, redis(), tagged],
  ['local errors', 200, manual(unlimited), fail(RangeError)],
  ['local errors from requests', 200, timed(unlimited), inRequest(fail(RangeError))],
  ['local errors with waitUntil', 200, timed(unlimited), inRequest(failInBackground)],
  ['errors on Redis', 200, manual(redis), fail(RangeError)],
  ['errors on Redis from requests', 200, timed(redis), inRequest(fail(RangeError))],
  ['errors on Redis with waitUntil', 150, timed(redis), inRequest(failInBackground)],
  ['errors on Redis with tags', 150, manual(redis), besideLargeRead(failWithTags)],
  ['errors on Redis with a lease', 200, manual(redis), fail(RangeError, { singleFlight: 'cluster' })],
  ['errors on Redis with a stale value', 150, manual(redis), failWhenStale],
  ['redirects on Redis', 150, manual(redis), fail(redirect)],
  ['Next.js pages', 150, local, render(page)],
  ['Next.js route responses', 200, local, render(route)],
  ['Next.js images', 200, local, render(image)],
  ['Next.js fetch responses', 200, local, render(data)],
  ["'use cache' results", 200, local, useCache],
  ['web responses', 400, local, fetched],
  ['undici responses', 300, local, requested],
  ['sessions', 1000, local, logIn],
  ['Keyv entries', 300, local, throughKeyv],
  ['unstorage items', 1500, local, throughUnstorage],
  ['rate limit counters', 4000, local, limited],
]

it.each(HOLDERS)('%s use at most twice the limit', SLOW, (_, ...holder) => expectWithinTwice(LIMIT, ...holder))

it("the embedded server's entries use at most twice maxMemory, while it notifies a near cache", SLOW, () => {
  const maxMemory = 2 ** 21
  const open = async () => {
    const node = new CacheNode({ port: 0, maxMemory })
    await node.start()
    const cache = createCache(`redis://127.0.0.1:${node.port}`, { operationTimeout: '1m', nearCache: { maxSize: 1 } })
    const close = async () => {
      await cache.close()
      const { evictions } = node.getStats()
      await node.stop()
      expect(evictions).toBeGreaterThan(0)
    }
    return { cache, [Symbol.asyncDispose]: close }
  }
  const write = read(() => pooled(5000))
  return expectWithinTwice(maxMemory, 1200, open, ({ cache }, key) => write(cache, key))
})

it("the query cache's parsed statements use at most twice its 4,000,000 characters", SLOW, () => {
  const open = () => ({ shapes: new Shapes(), async [Symbol.asyncDispose]() {} })
  const columns = Array.from({ length: 30 }, (_, i) => `"t0"."column${i}" as "t0_column${i}"`).join(', ')
  return expectWithinTwice(4_000_000, 5000, open, ({ shapes }) => {
    const sql = Buffer.from(`select ${columns} from users "t0" where id = '${randomUUID()}'`).toString()
    return shapes.of(sql)!.digest
  })
})

/** A retry queue is limited by count, so this adds only as many items as should fit in `LIMIT`. */
it("Redis's retry queue keeps neither the values nor the requests of failed writes", SLOW, async () => {
  const node = new CacheNode({ port: 0 })
  await node.start()
  const url = `redis://127.0.0.1:${node.port}`
  await node.stop()
  const open = () => failing(createCache(url, { operationTimeout: '10ms' }))
  await expectWithinTwice(LIMIT, 10, open, failedWrites(40))
})
