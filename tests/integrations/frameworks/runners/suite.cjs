/** A user's tests, for Jest and Vitest alike. Each uses the built packages under the runner's default fake timers. */
const { randomBytes, randomUUID } = require('node:crypto')
const { once } = require('node:events')
const { join } = require('node:path')
const { pathToFileURL, URL: NodeURL } = require('node:url')
const { promisify } = require('node:util')
const v8 = require('node:v8')

const ENTRIES = [
  ...['core', 'decorators', 'exceptions', 'distributed', 'distributed/sqlite'],
  ...['express-session', 'http', 'keyv', 'next', 'rate-limit', 'unstorage'].map((adapter) => `core/${adapter}`),
]

/**
 * @param runner - `jest` or `vi`
 * @param load - imports a module as that runner's users do
 * @param {'before' | 'after'} faked - when the timers are faked, relative to the import
 */
module.exports = function suite(runner, load, faked) {
  const mtaio = {}
  let node
  let ioredis

  beforeAll(async () => {
    // biome-ignore lint/correctness/useHookAtTopLevel: this is no hook of React
    if (faked === 'before') runner.useFakeTimers()
    for (const entry of ENTRIES) Object.assign(mtaio, await load(`@mtaio/${entry}`))
    runner.useFakeTimers()
    node = new mtaio.CacheNode({ port: 0 })
    await node.start()
    // The user's own client needs real timers to connect.
    runner.useRealTimers()
    ioredis = new (require('ioredis').Redis)(node.address, { lazyConnect: true })
    await ioredis.connect()
  })
  beforeEach(() => void runner.useFakeTimers())
  afterEach(() => void runner.useRealTimers())
  afterAll(async () => {
    ioredis?.disconnect()
    runner.useFakeTimers()
    await node?.stop()
    runner.useRealTimers()
  })

  const onServer = (options) => new mtaio.DistributedCache({ namespace: randomUUID(), ...options })
  const caches = {
    memory: () => new mtaio.TTLCache(),
    'a file': () => new mtaio.SqliteCache({ path: pathToFileURL(join(process.env.CACHE_FOLDER, randomUUID())) }),
    'an embedded server': () => mtaio.createCache(new NodeURL(`redis://${node.address}`), { namespace: randomUUID() }),
    'a near cache with encryption and compression': () =>
      onServer({ nodes: node.address, nearCache: true, compression: true, encryption: randomBytes(32) }),
    'ioredis with a codec': () => onServer({ nodes: ioredis, codec: { encode: v8.serialize, decode: v8.deserialize } }),
    ...(process.env.REDIS_ADDRESS && {
      'a real Redis': () =>
        onServer({ nodes: process.env.REDIS_ADDRESS, encryption: randomBytes(32).toString('base64') }),
    }),
  }

  describe.each(Object.keys(caches))('under fake timers, with %s', (name) => {
    let cache
    beforeEach(() => {
      cache = caches[name]()
    })
    afterEach(() => cache.close())

    test('dates, buffers, and long strings round-trip', async () => {
      const text = 'é'.repeat(22_000)
      await cache.set(text, { at: new Date(), bytes: Buffer.from('ab'), text })
      const found = await cache.get(text)
      expect([found.at.getTime(), `${found.bytes}`, found.text]).toEqual([Date.now(), 'ab', text])
    })

    test('loads, increments, transactions, and invalidations complete without advancing the timers', async () => {
      expect(await cache.getOrSet('tagged', async () => 1, { tags: ['t'] })).toBe(1)
      expect(await Promise.all([cache.increment('count'), cache.increment('count')])).toEqual([1, 2])
      await cache.transaction(async (tx) => tx.set('count', (await tx.get('count')) + 1))
      await cache.set('user:1', 1)
      await cache.deleteByTag('t')
      await mtaio.aroundTransaction(cache, async () => cache.deleteByPrefix('user:'))
      expect([await cache.has('tagged'), await cache.has('user:1'), await cache.get('count')]).toEqual([
        false,
        false,
        3,
      ])
      await cache.clear()
      expect(await cache.has('count')).toBe(false)
    })

    // A real Redis keeps its own time.
    if (name !== 'a real Redis') {
      test("advancing the timers past an entry's TTL expires it", async () => {
        await cache.set('short', 1, '30s')
        await cache.set('long', 2, '1h')
        runner.advanceTimersByTime(31_000)
        expect([await cache.get('short'), await cache.get('long')]).toEqual([undefined, 2])
      })
    }

    test.each(['2001-01-01', '2101-01-01'])('an entry with a TTL is readable when the date is %s', async (date) => {
      runner.setSystemTime(new Date(date))
      await cache.set('k', new Date(), '1h')
      expect((await cache.get('k'))?.toISOString().slice(0, 10)).toBe(date)
    })

    test('withCache builds stable, distinct keys from built-in objects such as Date and URL', async () => {
      let runs = 0
      const find = mtaio.withCache(cache, { namespace: 'find' })(async (_argument) => ++runs)
      const builtIns = () => [
        ...[new Date(), new URL('https://example.com/a'), new NodeURL('https://example.com/b')],
        ...[new URLSearchParams('a=1'), Buffer.alloc(600), randomBytes(0).buffer],
        // Under Jest, these are of another realm.
        ...v8.deserialize(v8.serialize([new Date(5), new Map([[1, 2]]), /a/g, new Uint8Array(2)])),
      ]
      const all = builtIns()
      for (const [index, value] of [...all.entries(), ...builtIns().entries()])
        expect(await find(value)).toBe(index + 1)
      expect(find.keyOf(new Date(5))).toBe('find:1970-01-01T00:00:00.005Z')
    })

    test('cachePut replaces a withCache result, and cacheEvict removes it', async () => {
      const options = { namespace: 'day', key: (day) => day }
      const find = mtaio.withCache(cache, options)(async (_day) => 'loaded')
      await mtaio.cachePut(cache, options)(async (_day) => 'put')(new Date())
      expect(await find(new Date())).toBe('put')
      await mtaio.cacheEvict(cache, options)(async (_day) => {})(new Date())
      expect(await find(new Date())).toBe('loaded')
    })

    test('SessionStore stores and returns a session', async () => {
      const store = new mtaio.SessionStore(cache)
      await promisify(store.set).call(store, 'id', { cookie: {}, user: 7 })
      expect((await promisify(store.get).call(store, 'id')).user).toBe(7)
    })

    test('both rate limit stores count a request, and RateLimitStore accepts a long key', async () => {
      const store = new mtaio.RateLimitStore(cache, { prefix: 'rl:' })
      store.init({ windowMs: 60_000 })
      expect((await store.increment('k'.repeat(5000))).totalHits).toBe(1)
      const throttler = new mtaio.NestThrottlerStorage(cache)
      expect((await throttler.increment('k', 60_000, 5, 60_000, 'default')).totalHits).toBe(1)
    })

    test('the Keyv and unstorage adapters store and return a value', async () => {
      const [keyv, driver] = [new mtaio.KeyvStore(cache), mtaio.cacheDriver(cache)]
      await keyv.set('k', 'of Keyv', 60_000)
      await driver.setItem('k', 'of unstorage')
      expect([await keyv.get('k'), await driver.getItem('k')]).toEqual(['of Keyv', 'of unstorage'])
    })

    test('HttpCacheStore stores and returns a response', async () => {
      const store = new mtaio.HttpCacheStore(cache)
      const key = { origin: 'https://example.com', method: 'GET', path: '/', headers: {} }
      const times = { cachedAt: Date.now(), staleAt: Date.now() + 60_000, deleteAt: Date.now() + 60_000 }
      await once(store.createWriteStream(key, { statusCode: 200, headers: {}, ...times }).end('body'), 'close')
      expect(`${(await store.get(key)).body}`).toBe('body')
    })

    test('the Next.js cache handler returns fetch data until its tag is revalidated', async () => {
      const Handler = mtaio.createCacheHandler(cache)
      const context = { kind: 'FETCH', tags: ['t'] }
      await new Handler().get('k', context)
      runner.advanceTimersByTime(10)
      await new Handler().set('k', { kind: 'FETCH', data: 'data', revalidate: 60 }, context)
      expect((await new Handler().get('k', context))?.value.data).toBe('data')
      await new Handler().revalidateTag('t')
      expect(await new Handler().get('k', context)).toBe(null)
    })

    // Jest's jsdom has none of the globals that supertest, the Cache API and `'use cache'` need themselves.
    if (typeof Response === 'undefined') return

    test('Express keeps a session across requests and enforces a rate limit', async () => {
      const app = require('express')()
      const store = new mtaio.SessionStore(cache)
      app.use(
        require('express-rate-limit').rateLimit({
          limit: 2,
          store: new mtaio.RateLimitStore(cache, { prefix: 'rl:' }),
        }),
      )
      app.use(require('express-session')({ store, secret: 'secret', resave: false, saveUninitialized: false }))
      app.get('/', ({ session }, response) => {
        session.visits = (session.visits ?? 0) + 1
        response.json(session.visits)
      })
      const agent = require('supertest').agent(app)
      const [first, second, third] = [await agent.get('/'), await agent.get('/'), await agent.get('/')]
      expect([first.body, second.body, third.status]).toEqual([1, 2, 429])
    })

    test('WebCacheStorage stores and returns a response', async () => {
      const responses = await new mtaio.WebCacheStorage(cache).open('pages')
      await responses.put('https://example.com/', new Response('body', { headers: { 'cache-control': 'max-age=60' } }))
      expect(await (await responses.match(new NodeURL('https://example.com/'))).text()).toBe('body')
    })

    test("the 'use cache' handler stores and returns a result", async () => {
      const handler = mtaio.createUseCacheHandler(cache)
      await handler.get('k')
      runner.advanceTimersByTime(10)
      const lifetime = { timestamp: performance.timeOrigin + performance.now(), stale: 60, revalidate: 60, expire: 600 }
      await handler.set('k', Promise.resolve({ value: new Response('body').body, tags: [], ...lifetime }))
      expect(await new Response((await handler.get('k'))?.value).text()).toBe('body')
    })
  })

  test('getOrSet falls back to the loader under fake timers when the server has stopped', async () => {
    const stopping = new mtaio.CacheNode({ port: 0 })
    await stopping.start()
    const cache = onServer({ nodes: stopping.address })
    cache.on('error', () => {})
    await cache.set('k', 'cached')
    await stopping.stop()
    expect(await cache.getOrSet('k', async () => 'loaded')).toBe('loaded')
    await cache.close()
  })
}
