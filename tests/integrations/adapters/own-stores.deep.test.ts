/**
 * Each adapter must return the same results as its library's built-in store, call by call, over a local and a shared
 * cache. The test suites that libraries publish for stores run in tests/integrations/frameworks.
 */
import { Buffer } from 'node:buffer'
import { once } from 'node:events'
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http'
import { createRequire } from 'node:module'
import type { AddressInfo } from 'node:net'
import { type Cache, TTLCache } from '@mtaio/core'
import { SessionStore } from '@mtaio/core/express-session'
import { HttpCacheStore, WebCacheStorage } from '@mtaio/core/http'
import { KeyvStore } from '@mtaio/core/keyv'
import { RateLimitStore } from '@mtaio/core/rate-limit'
import { cacheDriver } from '@mtaio/core/unstorage'
import { DistributedCache } from '@mtaio/distributed'
import { CacheNode } from '@mtaio/distributed/node'
import { MemoryStore as LimitStore } from 'express-rate-limit'
import session from 'express-session'
import { Keyv } from 'keyv'
import undici8, { Request, Response, caches as undiciCaches } from 'undici'
import { createStorage, prefixStorage } from 'unstorage'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'

type Calls = Record<string, (store: any) => unknown>

// The adapters support two major versions of each library. Those that the root package lacks come from core's tests.
const requireOfCore = createRequire(new URL('../../../packages/core/package.json', import.meta.url))
const KEYVS: Record<string, typeof Keyv> = { 5: Keyv, 6: requireOfCore('keyv6').Keyv }
const UNDICIS: Record<string, typeof undici8> = { 7: requireOfCore('undici'), 8: undici8 }

const node = new CacheNode({ port: 0 })
const caches: Record<string, Cache> = { TTLCache: new TTLCache() }
beforeAll(async () => {
  await node.start()
  caches.DistributedCache = new DistributedCache({ nodes: [node.address] })
})
afterAll(async () => {
  await caches.DistributedCache!.close()
  await node.stop()
})

/** Defines one test per call. The tests share state, so both stores have already received the earlier calls. */
function answersAlike(library: string, open: (cache?: Cache) => unknown, calls: Calls, read = (found: any) => found) {
  describe.each(['TTLCache', 'DistributedCache'])(`${library} over %s`, (kind) => {
    let stores: unknown[]
    beforeAll(() => {
      stores = [open(), open(caches[kind])]
    })
    it.each(Object.entries(calls))("matches the library's built-in store: %s", async (_name, call) => {
      const [theirs, ours] = await Promise.all(
        stores.map(async (store) => {
          try {
            return { found: await read(await call(store)) }
          } catch (error) {
            return { thrown: (error as Error).name }
          }
        }),
      )
      expect(ours).toEqual(theirs)
    })
  })
}

const far = 400 * 86_400_000
const KEYS = ['', '__proto__', 'a*b?[c]\n\0', 'ü/🎉', 'a:b', ' ']
const VALUES = {
  nothing: null,
  absent: undefined,
  zero: 0,
  no: false,
  empty: '',
  bytes: Buffer.from([0, 255]),
  list: [1],
}
const TTLS = [0, undefined, null, Number.NaN, Number.POSITIVE_INFINITY, -1, 1e6, 10 * far]

for (const [major, namespace] of Object.keys(KEYVS).flatMap((major) => ['', 'a:b/ü'].map((name) => [major, name]))) {
  const open = (cache?: Cache) => {
    // Both versions use the same Keyv namespace, so keep one's leftovers out of the other's iteration.
    const store = cache && new KeyvStore(cache.namespace(`keyv-${major}`))
    const keyv = new KEYVS[major]({ ...(store && { store }), ...(namespace && { namespace }) })
    return keyv.on('error', () => {})
  }
  const sorted = async (keyv: any) => {
    const entries: [string, unknown][] = []
    for await (const entry of keyv.iterator(keyv.namespace)) entries.push(entry)
    return entries.sort(([a], [b]) => (a < b ? -1 : 1))
  }
  answersAlike(`Keyv ${major}${namespace && ' with a namespace'}`, open, {
    ...Object.fromEntries(
      KEYS.map((key) => [`key ${JSON.stringify(key)}`, async (keyv) => [await keyv.set(key, 1), await keyv.get(key)]]),
    ),
    ...Object.fromEntries(
      Object.entries(VALUES).map(([name, value]) => [
        `value ${name}`,
        async (keyv) => [await keyv.set(name, value), await keyv.get(name), await keyv.has(name)],
      ]),
    ),
    ...Object.fromEntries(
      TTLS.map((ttl) => [`ttl ${ttl}`, async (keyv) => [await keyv.set(`${ttl}`, 1, ttl), await keyv.get(`${ttl}`)]]),
    ),
    'reads several keys': (keyv) => keyv.get(['zero', 'none', 'list']),
    'getMany with no keys': (keyv) => keyv.getMany([]),
    'setMany with a duplicate key': (keyv) =>
      keyv.setMany([
        { key: 'q', value: 1, ttl: 0 },
        { key: 'q', value: 2 },
        { key: 'r', value: null, ttl: 1e5 },
      ]),
    'hasMany with existing and missing keys': (keyv) => keyv.hasMany(['q', 'r', 'none']),
    iterates: sorted,
    'deletes many': async (keyv) => [await keyv.delete(['q', 'r']), await keyv.deleteMany(['zero', 'none'])],
    'deletes one': async (keyv) => [await keyv.delete('list'), await keyv.delete('list')],
    clears: async (keyv) => [await keyv.clear(), await sorted(keyv)],
    'set and get after disconnect': async (keyv) => [
      await keyv.disconnect(),
      await keyv.set('a', 1),
      await keyv.get('a'),
    ],
  })
}

answersAlike('unstorage', (cache) => createStorage(cache && { driver: cacheDriver(cache) }), {
  ...Object.fromEntries(
    KEYS.map((key) => [
      `key ${JSON.stringify(key)}`,
      async (storage) => [await storage.setItem(key, 1), await storage.getItem(key), await storage.hasItem(key)],
    ]),
  ),
  ...Object.fromEntries(
    Object.entries(VALUES).map(([name, value]) => [
      `value ${name}`,
      async (storage) => [await storage.setItem(name, value), await storage.getItem(name), await storage.hasItem(name)],
    ]),
  ),
  ...Object.fromEntries(
    [0, undefined, null, 60, far].map((ttl) => [
      `ttl ${ttl}`,
      async (storage) => [await storage.setItem('ttl', ttl, { ttl }), await storage.getItem('ttl')],
    ]),
  ),
  'raw bytes': async (storage) => {
    await storage.setItemRaw('raw', new Uint8Array([0, 255]))
    return Buffer.from(await storage.getItemRaw('raw')).toString('hex')
  },
  'raw objects': async (storage) => [await storage.setItemRaw('o', { a: new Date(0) }), await storage.getItemRaw('o')],
  'a raw null': async (storage) => [await storage.setItemRaw('n', null), await storage.getItemRaw('n')],
  'setItems and getItems': async (storage) => {
    await storage.setItems([
      { key: 'users:1', value: 1 },
      { key: 'users:2:name', value: null },
    ])
    return storage.getItems(['users:1', 'none', { key: 'users:2:name' }])
  },
  'keys by depth': async (storage) => (await storage.getKeys('', { maxDepth: 1 })).sort(),
  meta: async (storage) => [await storage.setMeta('zero', { a: 1 }), await storage.getMeta('zero')],
  'lists keys with prefixStorage': async (storage) => (await prefixStorage(storage, 'users').getKeys()).sort(),
  clears: async (storage) => [await storage.clear(), await storage.getKeys()],
})

const limitStore = (cache?: Cache) => {
  const store = cache ? new RateLimitStore(cache, { prefix: 'rl:' }) : new LimitStore()
  store.init({ windowMs: 60_000 } as never)
  return store
}
answersAlike(
  'express-rate-limit',
  limitStore,
  {
    'no requests yet': (store) => store.get('a'),
    'decrements before the first increment': async (store) => [await store.decrement('a'), await store.increment('a')],
    counts: async (store) => [await store.increment('a'), await store.get('a')],
    'decrements a counter': async (store) => [await store.decrement('a'), await store.get('a')],
    'increments an empty key': (store) => store.increment(''),
    'resets one key': async (store) => [await store.resetKey('a'), await store.get('a')],
    'resets all keys': async (store) => [await store.resetAll(), await store.get('')],
    'increments with windowMs: 0': async (store) => [
      await store.init({ windowMs: 0 }),
      (await store.increment('b')).totalHits,
    ],
  },
  (found) => JSON.parse(JSON.stringify(found ?? null, (name, value) => (name === 'resetTime' ? 'later' : value))),
)

/** Calls a session store's method, and converts its callback to a promise. */
const call =
  (name: string, ...args: unknown[]) =>
  (store: any) =>
    new Promise((resolve, reject) => {
      store[name](...args, (error: unknown, found: unknown) => (error ? reject(error) : resolve(found ?? null)))
    })
const cookie = (change = {}) => Object.assign(new session.Cookie(), change)
const lasting = (maxAge: number) => ({ cookie: cookie({ maxAge, originalMaxAge: maxAge }), user: 'ada' })
answersAlike(
  'express-session',
  (cache) => (cache ? new SessionStore(cache) : new session.MemoryStore()),
  {
    'reads a missing session': call('get', 'a'),
    'stores a session': call('set', 'a', lasting(60_000)),
    'reads a stored session': call('get', 'a'),
    'touches a stored session': call('touch', 'a', lasting(far)),
    'reads the updated cookie after a touch': call('get', 'a'),
    'touches a missing session': call('touch', 'none', lasting(60_000)),
    'stores a session without an expiration': call('set', 'b', { cookie: cookie() }),
    'reads a session without an expiration': call('get', 'b'),
    'stores a session that expires in the distant future': call('set', '__proto__c', lasting(10 * far)),
    'saves an expired session': call('set', 'd', lasting(-1)),
    'lists sessions': call('all'),
    'counts sessions': call('length'),
    'destroys a session': call('destroy', 'b'),
    'destroys a missing session': call('destroy', 'b'),
    clears: call('clear'),
    'counts sessions after clear': call('length'),
  },
  // A session's expiration time moves between two calls.
  (found) =>
    JSON.parse(JSON.stringify(found ?? null, (name, value) => (name === 'expires' && value ? 'later' : value))),
)

const url = 'https://example.com/a'
const inCache = (work: (cache: any) => unknown) => async (storage: any) => work(await storage.open('v1'))
const by = (accept: string, method = 'GET') => new Request(url, { method, headers: { accept } })
answersAlike(
  "the web's caches",
  (cache) => (cache ? new WebCacheStorage(cache) : undiciCaches),
  {
    'checks for a missing cache': (storage) => storage.has('v1'),
    'looks up a missing response': inCache((cache) => cache.match(url)),
    'stores a response': inCache((cache) =>
      cache.put(url, new Response('ä', { status: 404, statusText: 'Gone', headers: { a: 'b' } })),
    ),
    'ignores the URL fragment': inCache((cache) => cache.match(`${url}#part`)),
    'finds nothing for another query': inCache((cache) => cache.match(`${url}?b`)),
    'ignores the query': inCache((cache) => cache.match(`${url}?b`, { ignoreSearch: true })),
    'finds nothing for POST': inCache((cache) => cache.match(by('x', 'POST'))),
    'ignores the method': inCache((cache) => cache.match(by('x', 'POST'), { ignoreMethod: true })),
    'rejects a POST request': inCache((cache) => cache.put(by('x', 'POST'), new Response())),
    'rejects a 206 response': inCache((cache) => cache.put(url, new Response('', { status: 206 }))),
    'rejects Vary: *': inCache((cache) => cache.put(url, new Response('', { headers: { vary: 'accept, *' } }))),
    'rejects a non-HTTP URL': inCache((cache) => cache.put('ftp://example.com', new Response())),
    'rejects a body that was already read': inCache(async (cache) => {
      const response = new Response('a')
      await response.text()
      return cache.put(url, response)
    }),
    'rejects a body that fails midstream': inCache((cache) => {
      const body = new ReadableStream({
        start(controller) {
          controller.enqueue(new Uint8Array(1))
          controller.error(new Error('half way'))
        },
      })
      return cache.put(`${url}/broken`, new Response(body))
    }),
    'misses after a body fails midstream': inCache((cache) => cache.match(`${url}/broken`)),
    'stores a 204 response': inCache((cache) => cache.put(`${url}/none`, new Response(null, { status: 204 }))),
    'finds a 204 response': inCache((cache) => cache.match(`${url}/none`)),
    'keeps repeated headers': inCache(async (cache) => {
      const headers: [string, string][] = [
        ['link', '<a>'],
        ['link', '<b>'],
      ]
      await cache.put(`${url}/links`, new Response('', { headers }))
      return cache.match(`${url}/links`)
    }),
    'stores variants': inCache(async (cache) => {
      for (const accept of ['x', 'y'])
        await cache.put(by(accept), new Response(accept, { headers: { vary: 'Accept' } }))
    }),
    'finds each variant': inCache(async (cache) => [await cache.match(by('x')), await cache.match(by('y'))]),
    'misses if no variant matches the headers': inCache((cache) => cache.match(url)),
    'ignores vary': inCache(async (cache) => (await cache.matchAll(url, { ignoreVary: true })).length),
    'lists requests': inCache(async (cache) => (await cache.keys()).map((found: any) => found.url).sort()),
    'deletes a variant': inCache((cache) => cache.delete(by('x'))),
    'deletes all variants': inCache((cache) => cache.delete(url, { ignoreVary: true })),
    'deletes a missing response': inCache((cache) => cache.delete(url, { ignoreVary: true })),
    'finds in any cache': (storage) => storage.match(`${url}/none`),
    'lists caches': async (storage) => [await storage.open(''), (await storage.keys()).sort()][1],
    'deletes caches': async (storage) => [
      await storage.delete('v1'),
      await storage.delete('v1'),
      await storage.delete(''),
    ],
  },
  async function read(found: any): Promise<unknown> {
    if (Array.isArray(found)) return Promise.all(found.map(read))
    if (typeof found?.text !== 'function') return found
    return [found.status, found.statusText, [...found.headers], found.body && (await found.text())]
  },
)

/** The test server's responses, by path. */
const RESPONSES: Record<string, (response: ServerResponse, run: number, request: IncomingMessage) => unknown> = {
  '/plain': (response, run) => response.writeHead(200, { 'cache-control': 'max-age=60' }).end(`run ${run}`),
  '/binary': (response) => response.writeHead(200, { 'cache-control': 'max-age=60' }).end(Buffer.from([0, 255, 10])),
  '/none': (response) => response.writeHead(204, { 'cache-control': 'max-age=60' }).end(),
  '/moved': (response) => response.writeHead(301, { 'cache-control': 'max-age=60', location: '/plain' }).end(),
  '/missing': (response, run) => response.writeHead(404, { 'cache-control': 'max-age=60' }).end(`run ${run}`),
  '/private': (response, run) => response.writeHead(200, { 'cache-control': 'private, max-age=60' }).end(`run ${run}`),
  '/long': (response, run) => response.writeHead(200, { 'cache-control': 'max-age=99999999999' }).end(`run ${run}`),
  '/any': (response, run) => response.writeHead(200, { 'cache-control': 'max-age=60', vary: '*' }).end(`run ${run}`),
  '/cookies': (response, run) =>
    response.writeHead(200, { 'cache-control': 'max-age=60', 'set-cookie': ['a=1', 'b=2'] }).end(`run ${run}`),
  '/varies': (response, run) =>
    response.writeHead(200, { 'cache-control': 'max-age=60', vary: 'Accept, Accept-Language' }).end(`run ${run}`),
  '/tagged': (response, run, { headers }) =>
    headers['if-none-match'] === '"a"'
      ? response.writeHead(304, { 'cache-control': 'no-cache', etag: '"a"' }).end()
      : response.writeHead(200, { 'cache-control': 'no-cache', etag: '"a"' }).end(`run ${run}`),
  '/breaks': (response, run) => {
    response.writeHead(200, { 'cache-control': 'max-age=60', 'content-length': 8 }).write('half')
    if (run === 1) setImmediate(() => response.destroy())
    else response.end('rest')
  },
}

/** Returns a client with a server of its own. */
function client({ Agent, cacheStores, interceptors, request }: typeof undici8, cache?: Cache) {
  const runs: Record<string, number> = {}
  const server = createServer((request, response) => {
    const path = request.url!
    runs[path] = (runs[path] ?? 0) + 1
    RESPONSES[path.split('?')[0]!]!(response, runs[path], request)
  }).listen(0, '127.0.0.1')
  const store = cache ? new HttpCacheStore(cache) : new cacheStores.MemoryCacheStore()
  const dispatcher = new Agent().compose(interceptors.cache({ store: store as never, methods: ['GET', 'HEAD'] }))
  afterAll(async () => {
    await dispatcher.close()
    server.close()
  })
  return async (path: string, init: object = {}) => {
    if (!server.listening) await once(server, 'listening')
    const { port } = server.address() as AddressInfo
    const { statusCode, headers, body } = await request(`http://127.0.0.1:${port}${path}`, { dispatcher, ...init })
    const bytes = Buffer.from(await body.arrayBuffer()).toString('latin1')
    // A response is stored after its last byte was passed on.
    await new Promise((resolve) => setTimeout(resolve, 20))
    return [statusCode, bytes, headers.vary, headers.etag, headers.location, headers['set-cookie']]
  }
}
const twice =
  (path: string, init = {}) =>
  async (get: any) => [await get(path, init).catch((error: any) => error.code), await get(path, init), await get(path)]
const REQUESTS: Calls = {
  ...Object.fromEntries(Object.keys(RESPONSES).map((path) => [path, twice(path)])),
  'a query': twice('/plain?a=ü&b'),
  variants: async (get) => {
    const answers: unknown[] = []
    for (const accept of ['a', 'b', 'a']) {
      for (const language of ['x', 'y']) {
        answers.push(await get('/varies', { headers: { accept, 'accept-language': language } }))
      }
    }
    return answers
  },
  HEAD: twice('/plain?head', { method: 'HEAD' }),
  'no-cache': twice('/plain', { headers: { 'cache-control': 'no-cache' } }),
  'no-store': twice('/plain?stored', { headers: { 'cache-control': 'no-store' } }),
  'only-if-cached': twice('/plain?cached', { headers: { 'cache-control': 'only-if-cached' } }),
  authorization: twice('/plain?secret', { headers: { authorization: 'a' } }),
  ...Object.fromEntries(['POST', 'PUT', 'PATCH', 'DELETE'].map((method) => [method, twice('/plain', { method })])),
}
for (const [major, undici] of Object.entries(UNDICIS)) {
  answersAlike(`undici ${major}`, (cache) => client(undici, cache), REQUESTS)
}
