/** The entries of each adapter, written and read as its framework calls it. */
import { finished } from 'node:stream/promises'
import { promisify } from 'node:util'
import { CENTURY_MS, type Load, MISS, RECORDED_AT, type StoredCase } from './case.js'

const END = RECORDED_AT + CENTURY_MS

const SESSION = { user: 'Ada', cookie: { expires: new Date(END).toISOString(), httpOnly: true, path: '/' } }

const REQUEST = { origin: 'https://example.org', method: 'GET', path: '/a?q={1}', headers: { accept: 'text/plain' } }
const RESPONSE = {
  statusCode: 200,
  statusMessage: 'OK',
  headers: { 'content-type': 'text/plain' },
  vary: REQUEST.headers,
  cacheControlDirectives: { public: true },
  cachedAt: RECORDED_AT,
  staleAt: END,
  deleteAt: END,
}

const inLanguage = (language: string): Request =>
  new Request('https://example.org/page', { headers: { 'accept-language': language } })

const pageWith = (tag: string): object => ({
  kind: 'APP_PAGE',
  html: '<p>Ada</p>',
  rscData: Buffer.from('flight'),
  segmentData: new Map([['/_tree', Buffer.from('tree')]]),
  headers: { 'x-next-cache-tags': tag },
})

/**
 * The Next.js adapters keep an entry for at most a year. This wrapper removes the TTL, so recorded entries never
 * expire.
 */
function withoutExpiry(cache: any): any {
  const forever = { ttl: Number.POSITIVE_INFINITY }
  const changed: Record<PropertyKey, unknown> = {
    namespace: (name: string) => withoutExpiry(cache.namespace(name)),
    set: (key: string, value: unknown, options: object) => cache.set(key, value, { ...options, ...forever }),
    setMany: (entries: unknown, options: object) => cache.setMany(entries, { ...options, ...forever }),
  }
  return new Proxy(cache, { get: (_, name) => changed[name] ?? cache[name]?.bind?.(cache) ?? cache[name] })
}

async function keyvStore(cache: any, load: Load, namespace?: string): Promise<any> {
  const { KeyvStore } = await load('@mtaio/core/keyv')
  return Object.assign(new KeyvStore(cache), { namespace })
}

async function rateLimitStore(cache: any, load: Load): Promise<any> {
  const { RateLimitStore } = await load('@mtaio/core/rate-limit')
  const store = new RateLimitStore(cache, { prefix: 'rl:' })
  store.init({ windowMs: CENTURY_MS })
  return store
}

async function throttle(cache: any, load: Load): Promise<number> {
  const { NestThrottlerStorage } = await load('@mtaio/core/rate-limit')
  return (await new NestThrottlerStorage(cache).increment('client', CENTURY_MS, 100, 0, 'default')).totalHits
}

export const ADAPTER_CASES: Record<string, StoredCase> = {
  Keyv: {
    async write(cache, load) {
      await (await keyvStore(cache, load)).set('user', '{"value":"Ada"}')
      await (await keyvStore(cache, load, 'app/v1')).set('app/v1:user', '{"value":"Grace"}', CENTURY_MS)
    },
    read: async (cache, load) => [
      await (await keyvStore(cache, load)).get('user'),
      await (await keyvStore(cache, load, 'app/v1')).get('app/v1:user'),
    ],
    expected: ['{"value":"Ada"}', '{"value":"Grace"}'],
  },
  'express-session': {
    async write(cache, load) {
      const store = new (await load('@mtaio/core/express-session')).SessionStore(cache)
      await promisify(store.set).call(store, 'session-id', SESSION)
    },
    async read(cache, load) {
      const store = new (await load('@mtaio/core/express-session')).SessionStore(cache)
      return [await promisify(store.get).call(store, 'session-id'), await promisify(store.ids).call(store)]
    },
    expected: [SESSION, ['session-id']],
  },
  'express-session, after a logout that deletes a field': {
    async write(cache, load) {
      const store = new (await load('@mtaio/core/express-session')).SessionStore(cache)
      await promisify(store.set).call(store, 'session-id', SESSION)
      const session = await promisify(store.get).call(store, 'session-id')
      delete session.user
      await promisify(store.set).call(store, 'session-id', session)
    },
    async read(cache, load) {
      const store = new (await load('@mtaio/core/express-session')).SessionStore(cache)
      return await promisify(store.get).call(store, 'session-id')
    },
    expected: { cookie: SESSION.cookie },
  },
  'express-rate-limit': {
    async write(cache, load) {
      const store = await rateLimitStore(cache, load)
      await store.increment('client')
      await store.increment('client')
    },
    read: async (cache, load) => (await (await rateLimitStore(cache, load)).increment('client')).totalHits,
    expected: 3,
  },
  '@nestjs/throttler': {
    write: async (cache, load) => void (await throttle(cache, load)),
    read: throttle,
    expected: 2,
  },
  unstorage: {
    async write(cache, load) {
      const driver = (await load('@mtaio/core/unstorage')).cacheDriver(cache)
      await driver.setItem('users:7', '{"name":"Ada"}')
      await driver.setItemRaw('files:logo', Uint8Array.of(1, 2, 3))
    },
    async read(cache, load) {
      const driver = (await load('@mtaio/core/unstorage')).cacheDriver(cache)
      return [await driver.getItem('users:7'), await driver.getItemRaw('files:logo'), await driver.getKeys('users:')]
    },
    expected: ['{"name":"Ada"}', Uint8Array.of(1, 2, 3), ['users:7']],
  },
  undici: {
    async write(cache, load) {
      const store = new (await load('@mtaio/core/http')).HttpCacheStore(cache)
      await finished(store.createWriteStream(REQUEST, RESPONSE).end(Buffer.from('the body')))
    },
    async read(cache, load) {
      const store = new (await load('@mtaio/core/http')).HttpCacheStore(cache)
      const found = await store.get(REQUEST)
      if (found === undefined) return MISS
      const { body, ...response } = found
      const otherVariant = await store.get({ ...REQUEST, headers: { accept: 'text/html' } })
      await store.delete(REQUEST)
      return [response, await new Response(new Blob([body].flat())).text(), otherVariant, await store.get(REQUEST)]
    },
    expected: [RESPONSE, 'the body', undefined, undefined],
    // Its key has the plain query, so looking it up would send every request's query to the server.
    expectedOfRelease: (version) => (version === '0.2' ? MISS : undefined),
  },
  "the web's caches": {
    async write(cache, load) {
      const pages = await new (await load('@mtaio/core/http')).WebCacheStorage(cache).open('pages/v1')
      await pages.put(inLanguage('de'), new Response('Hallo', { status: 203, headers: { vary: 'Accept-Language' } }))
    },
    async read(cache, load) {
      const caches = new (await load('@mtaio/core/http')).WebCacheStorage(cache)
      const response = await caches.match(inLanguage('de'))
      return [await caches.keys(), response.status, await response.text(), await caches.match(inLanguage('fr'))]
    },
    expected: [['pages/v1'], 203, 'Hallo', undefined],
  },
  'the cacheHandler of Next.js': {
    async write(cache, load) {
      const handler = new ((await load('@mtaio/core/next')).createCacheHandler(withoutExpiry(cache)))()
      for (const tag of ['kept', 'revalidated']) {
        await handler.set(`/${tag}`, pageWith(tag), { cacheControl: { revalidate: false } })
      }
      await handler.revalidateTag('revalidated')
    },
    async read(cache, load) {
      const handler = new ((await load('@mtaio/core/next')).createCacheHandler(cache))()
      return [(await handler.get('/kept')).value, await handler.get('/revalidated')]
    },
    expected: [pageWith('kept'), null],
  },
  "'use cache' of Next.js": {
    async write(cache, load) {
      const handler = (await load('@mtaio/core/next')).createUseCacheHandler(withoutExpiry(cache))
      const times = { timestamp: RECORDED_AT, stale: 300, revalidate: CENTURY_MS / 1000, expire: CENTURY_MS / 1000 }
      for (const tag of ['kept', 'revalidated']) {
        await handler.set(tag, Promise.resolve({ value: new Response('flight').body, tags: [tag], ...times }))
      }
      await handler.updateTags(['revalidated'])
    },
    async read(cache, load) {
      const handler = (await load('@mtaio/core/next')).createUseCacheHandler(cache)
      const { value, tags, timestamp } = await handler.get('kept', [])
      return [await new Response(value).text(), tags, timestamp, await handler.get('revalidated', [])]
    },
    expected: ['flight', ['kept'], RECORDED_AT, undefined],
  },
}
