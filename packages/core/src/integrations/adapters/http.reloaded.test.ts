import { once } from 'node:events'
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { TTLCache } from '@mtaio/core'
import { HttpCacheStore, type HttpStoreOptions, WebCacheStorage } from '@mtaio/core/http'
import { Hono } from 'hono'
import { cache as honoCache } from 'hono/cache'
import { Agent, type Dispatcher, interceptors, request, Request as UndiciRequest } from 'undici'
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest'

describe('HttpCacheStore, with undici and a real server', () => {
  async function open(
    answer: (request: IncomingMessage, response: ServerResponse, run: number) => void,
    options: HttpStoreOptions = {},
    cache = new TTLCache<any>(),
  ) {
    let runs = 0
    const server = createServer((request, response) => answer(request, response, ++runs)).listen(0, '127.0.0.1')
    await once(server, 'listening')
    const store = new HttpCacheStore(cache, options)
    const dispatcher = new Agent().compose(interceptors.cache({ store }))
    onTestFinished(async () => {
      await dispatcher.close()
      server.close()
    })
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
    const get = async (path = '/', init: { method?: Dispatcher.HttpMethod; headers?: Record<string, string> } = {}) => {
      const { body, statusCode, headers } = await request(url + path, { dispatcher, ...init })
      return { statusCode, headers, text: await body.text() }
    }
    return { cache, store, get, runs: () => runs }
  }
  const cacheable = { 'cache-control': 'max-age=60' }

  it('serves a repeated request from the cache with its status, headers, and body', async () => {
    const { get, runs } = await open((_request, response, run) => {
      response.writeHead(203, { ...cacheable, 'x-run': run, link: ['<a>', '<b>'] }).end(`run ${run} ✓`)
    })
    const first = await get('/a?b=c')
    const second = await get('/a?b=c')
    expect(second).toMatchObject({ statusCode: 203, text: 'run 1 ✓', headers: { 'x-run': '1' } })
    expect(second.headers.link).toEqual(first.headers.link)
    await get('/a?b=d')
    expect(runs()).toBe(2)
  })

  it('stores a small body without retaining its larger backing buffer', async () => {
    const { cache, get } = await open((_request, response) => response.writeHead(200, cacheable).end('text'))
    await get()
    const responses = [...cache.namespace('undici').sync.values()].filter(({ body }) => body)
    expect(responses.map(({ body }) => body.buffer.byteLength)).toEqual([4])
  })

  it("updates a stale response's headers when background revalidation returns 304", async () => {
    const control = { 'cache-control': 'max-age=0, stale-while-revalidate=60', etag: '"1"' }
    const { get } = await open((request, response, run) => {
      response.writeHead(request.headers['if-none-match'] ? 304 : 200, { ...control, 'x-run': run })
      response.end(run === 1 ? 'text' : undefined)
    })
    expect((await get()).headers['x-run']).toBe('1')
    await vi.waitFor(async () => {
      const { text, headers } = await get()
      expect([text, Number(headers['x-run']) > 1]).toEqual(['text', true])
    }, 20_000)
  })

  it('caches a separate response for each value of a header listed in Vary', async () => {
    const { get, runs } = await open((request, response) => {
      response.writeHead(200, { ...cacheable, vary: 'Accept-Language' })
      response.end(request.headers['accept-language'] ?? 'none')
    })
    const languages = [{ 'accept-language': 'de' }, { 'accept-language': 'fr' }, {}]
    for (let time = 0; time < 3; time++) {
      for (const headers of languages) {
        expect((await get('/', { headers })).text).toBe(headers['accept-language'] ?? 'none')
      }
    }
    expect(runs()).toBe(3)
  })

  it.each(['Cookie', 'X-API-Key', 'apikey', 'X-Auth-Token', 'X-Session-Id', 'X-Password', 'Cf-Access-Jwt-Assertion'])(
    'caches a separate response for each %s, although the origin omits Vary',
    async (name) => {
      const { get, runs } = await open((request, response) => {
        response.writeHead(200, cacheable).end(request.headers[name.toLowerCase()] ?? 'anonymous')
      })
      for (const user of ['ada', 'anonymous', 'grace', 'ada', 'anonymous', 'grace']) {
        const headers = { 'x-request-id': crypto.randomUUID(), ...(user !== 'anonymous' && { [name]: user }) }
        expect((await get('/me', { headers })).text).toBe(user)
      }
      expect(runs()).toBe(3)
    },
  )

  it.each(['X-User-Id', 'X-Tenant', 'Stripe-Account', 'OpenAI-Organization', 'X-Forwarded-Email', 'X-Hasura-Role'])(
    'caches a separate response for each %s that shares an API key, whatever the user agent and trace',
    async (name) => {
      const { get, runs } = await open((request, response) => {
        response.writeHead(200, cacheable).end(request.headers[name.toLowerCase()])
      })
      for (const user of ['ada', 'grace', 'ada', 'grace']) {
        const id = crypto.randomUUID()
        const others = { 'user-agent': id, 'x-amz-user-agent': id, 'x-ms-client-request-id': id, traceparent: id }
        expect((await get('/me', { headers: { ...others, 'x-api-key': 'same', [name]: user } })).text).toBe(user)
      }
      expect(runs()).toBe(2)
    },
  )

  it.each(['X-Payment-Request-Id', 'X-Shipment-Trace-Id', 'X-Datadog-Org'])(
    "caches a separate response for each %s, although its name looks like a tracer's",
    async (name) => {
      const { get, runs } = await open((request, response) => {
        response.writeHead(200, cacheable).end(request.headers[name.toLowerCase()])
      })
      for (const id of ['1', '2', '1', '2']) {
        expect((await get('/status', { headers: { [name]: id } })).text).toBe(id)
      }
      expect(runs()).toBe(2)
    },
  )

  it.each([
    ['request IDs', ['request-id', 'x-correlation-id', 'x-trace-id', 'client-request-id']],
    ['AWS X-Ray', ['x-amzn-trace-id']],
    ['Datadog', ['x-datadog-trace-id', 'x-datadog-parent-id', 'x-datadog-sampling-priority', 'x-datadog-tags']],
    ['Dynatrace', ['x-dynatrace']],
    ['Elastic APM', ['traceparent', 'elastic-apm-traceparent']],
    ['Instana', ['x-instana-t', 'x-instana-s', 'x-instana-l']],
    ['Jaeger', ['uber-trace-id']],
    ['New Relic', ['newrelic', 'x-newrelic-transaction']],
    ['OpenTracing', ['ot-tracer-traceid', 'ot-tracer-spanid', 'ot-tracer-sampled']],
    ['SkyWalking', ['sw8']],
    ['Zipkin', ['x-b3-traceid', 'x-b3-spanid', 'x-b3-parentspanid', 'x-b3-sampled']],
  ])('reuses a response for requests that are traced with %s', async (_tracer, names) => {
    const { get, runs } = await open((_request, response) => {
      response.writeHead(200, cacheable).end('same')
    })
    for (let time = 0; time < 2; time++) {
      const headers = Object.fromEntries(names.map((name) => [name, crypto.randomUUID()]))
      expect((await get('/', { headers })).text).toBe('same')
    }
    expect(runs()).toBe(1)
  })

  it.each(['X-Shop', 'X-Store-Code', 'X-Forwarded-Host', 'Origin', 'Uid'])(
    "caches a separate response for each %s, although its name doesn't look like a credential",
    async (name) => {
      const { get, runs } = await open((request, response) => {
        response.writeHead(200, cacheable).end(request.headers[name.toLowerCase()])
      })
      for (const shop of ['north', 'south', 'north', 'south']) {
        expect((await get('/orders', { headers: { [name]: shop } })).text).toBe(shop)
      }
      expect(runs()).toBe(2)
    },
  )

  it('separates API keys when the origin only varies by another credential, in any header order', async () => {
    const { get, runs } = await open((request, response) => {
      response.writeHead(200, { ...cacheable, vary: 'Cookie' }).end(request.headers['x-api-key'])
    })
    for (const key of ['a', 'b']) {
      expect((await get('/', { headers: { cookie: 'same', 'x-api-key': key } })).text).toBe(key)
      expect((await get('/', { headers: { 'x-api-key': key, cookie: 'same' } })).text).toBe(key)
    }
    expect(runs()).toBe(2)
  })

  it.each(['public, max-age=60', 's-maxage=60'])(
    'shares one "%s" response between rotating tokens',
    async (control) => {
      const { cache, get, runs } = await open((_request, response) => {
        response.writeHead(200, { 'cache-control': control }).end()
      })
      for (let token = 0; token < 5; token++) await get('/', { headers: { authorization: `Bearer ${token}` } })
      expect([runs(), cache.size]).toEqual([1, 1])
    },
  )

  it('salts the hash of a credential, so its key differs each time', async () => {
    const { cache, get } = await open((_request, response) => response.writeHead(200, cacheable).end())
    const keys = new Set<string>()
    for (let time = 0; time < 2; time++) {
      await cache.clear()
      await get('/', { headers: { 'x-password': 'hunter2' } })
      for (const [key, { body }] of cache.namespace('undici').sync.entries()) if (body) keys.add(key)
    }
    expect(keys.size).toBe(2)
    expect([...keys].join()).not.toContain('hunter2')
  })

  it('invalidates all variants of a resource after a POST to it', async () => {
    const { get, runs } = await open((request, response, run) => {
      response.writeHead(200, { ...cacheable, vary: 'accept' }).end(`${request.headers.accept} ${run}`)
    })
    const read = async (accept: string) => (await get('/', { headers: { accept } })).text
    expect([await read('a'), await read('b'), await read('a')]).toEqual(['a 1', 'b 2', 'a 1'])
    await get('/', { method: 'POST' })
    expect([await read('b'), await read('a')]).toEqual(['b 4', 'a 5'])
    expect(runs()).toBe(5)
  })

  it.each<[string, (response: ServerResponse) => unknown]>([
    ['gets an uncacheable error', (response) => response.writeHead(503, { 'cache-control': 'no-store' }).end()],
    ['gets a private response', (response) => response.writeHead(200, { 'cache-control': 'private' }).end()],
    ['is cut off', (response) => response.writeHead(200, cacheable).write('a', () => response.destroy())],
  ])('caches a slow response although a concurrent request %s', async (_name, answerOther) => {
    const { get, runs } = await open(async (_request, response, run) => {
      if (run > 1) return answerOther(response)
      await get().catch(() => undefined)
      return response.writeHead(200, cacheable).end('slow')
    })
    expect([(await get()).text, (await get()).text, runs()]).toEqual(['slow', 'slow', 2])
  })

  it("deletes the URL's responses for other methods when it's given a key that missed", async () => {
    const { store, get } = await open((_request, response, run) => response.writeHead(200, cacheable).end(`run ${run}`))
    const reads = vi.spyOn(store, 'get')
    await get()
    const head = { ...reads.mock.calls[0]![0], method: 'HEAD' }
    await store.get(head)
    await store.delete(head)
    expect((await get()).text).toBe('run 2')
  })

  it("invalidates an uncacheable URL that has no responses only if it can't check for them", async () => {
    const { cache, get } = await open((_request, response) =>
      response.writeHead(200, { 'cache-control': 'no-store' }).end(),
    )
    // The store has its own handle for the namespace.
    const responses: typeof cache = Object.getPrototypeOf(cache.namespace('undici'))
    onTestFinished(() => void vi.restoreAllMocks())
    const deletions = vi.spyOn(responses, 'deleteByTag')
    await get().then(() => get())
    expect(deletions).not.toHaveBeenCalled()
    vi.spyOn(responses, 'has').mockRejectedValue(new Error('unreachable'))
    await get().then(() => get())
    expect(deletions).toHaveBeenCalled()
  })

  it('discards a response in flight after a PUT, although a concurrent request got an uncacheable error', async () => {
    const { get } = await open(async (_request, response, run) => {
      if (run === 2) return response.writeHead(503, { 'cache-control': 'no-store' }).end()
      if (run === 1) await get().then(() => get('/', { method: 'PUT' }))
      return response.writeHead(200, cacheable).end(`run ${run}`)
    })
    expect([(await get()).text, (await get()).text]).toEqual(['run 1', 'run 4'])
  })

  it('discards a response in flight when the application deletes a key that it kept from an earlier one', async () => {
    const { store, get } = await open(async (_request, response, run) => {
      if (run === 2) await store.delete(writes.mock.calls[0]![0])
      response.writeHead(200, cacheable).end(`run ${run}`)
    })
    const writes = vi.spyOn(store, 'createWriteStream')
    await get()
    await get('/', { headers: { 'cache-control': 'no-cache' } })
    expect((await get()).text).toBe('run 3')
  })

  it("discards a response in flight when the application deletes its request's key", async () => {
    const { store, get } = await open(async (_request, response, run) => {
      if (run === 1) await store.delete(reads.mock.calls[0]![0])
      response.writeHead(200, cacheable).end(`run ${run}`)
    })
    const reads = vi.spyOn(store, 'get')
    await get()
    expect((await get()).text).toBe('run 2')
  })

  it('returns a body larger than maxEntrySize in full without caching it', async () => {
    const { get, runs } = await open(
      (request, response) => response.writeHead(200, cacheable).end(Buffer.alloc(Number(request.url!.slice(1)), 'x')),
      { maxEntrySize: 100_000 },
    )
    for (let time = 0; time < 2; time++) expect((await get('/100001')).text).toHaveLength(100_001)
    expect(runs()).toBe(2)
    for (let time = 0; time < 2; time++) expect((await get('/100000')).text).toHaveLength(100_000)
    expect(runs()).toBe(3)
  })

  it('treats a cache failure as a miss, even when onError throws', async () => {
    const emitWarning = vi.spyOn(process, 'emitWarning').mockReturnValue()
    onTestFinished(() => emitWarning.mockRestore())
    const onError = vi.fn(async () => {
      throw new Error('of the application')
    })
    const { cache, get, runs } = await open((_request, response) => response.writeHead(200, cacheable).end('a'), {
      onError,
    })
    await get()
    await cache.close()
    for (let time = 0; time < 2; time++) expect((await get()).text).toBe('a')
    expect((await get('/', { method: 'POST' })).text).toBe('a')
    expect(runs()).toBe(4)
    expect(onError).toHaveBeenCalled()
    expect(emitWarning).toHaveBeenCalledExactlyOnceWith(
      expect.stringMatching(/^onError failed/),
      'MTAIOWarning',
      'MTAIO_CALLBACK_FAILED',
    )
  })
})

describe('WebCacheStorage', () => {
  afterEach(() => void vi.useRealTimers())
  const url = 'https://example.com/a'
  const open = async (options: HttpStoreOptions = {}, cache = new TTLCache<any>()) => {
    const caches = new WebCacheStorage(cache, options)
    return { cache, caches, web: await caches.open('v1') }
  }

  it('stores, finds, lists and deletes responses', async () => {
    const { web } = await open()
    expect(await web.match(url)).toBeUndefined()
    await web.put(url, new Response('ä', { status: 201, statusText: 'Made', headers: { 'x-a': 'b' } }))
    await web.put(new Request(`${url}?page=2`), new Response(null, { status: 204 }))
    const found = (await web.match(`${url}#part`))!
    expect([found.status, found.statusText, found.headers.get('x-a'), await found.text()]).toEqual([
      201,
      'Made',
      'b',
      'ä',
    ])
    expect((await web.match(new URL(`${url}?page=2`)))!.status).toBe(204)
    expect(await web.matchAll(url, { ignoreSearch: true })).toHaveLength(2)
    expect((await web.keys()).map((request) => request.url).sort()).toEqual([url, `${url}?page=2`])
    expect([await web.delete(url), await web.delete(url)]).toEqual([true, false])
    expect(await web.match(url)).toBeUndefined()
  })

  it('fetches and stores responses with add and addAll, and stores none if one fails', async () => {
    const server = createServer((request, response) => {
      response.writeHead(request.url === '/missing' ? 404 : 200).end(request.url)
    }).listen(0, '127.0.0.1')
    onTestFinished(() => void server.close())
    await once(server, 'listening')
    const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
    const { web } = await open()
    await web.add(`${origin}/a`)
    await web.addAll([new URL(`${origin}/b`), new Request(`${origin}/c`)])
    await expect(web.addAll([`${origin}/d`, `${origin}/missing`])).rejects.toThrow(TypeError)
    const bodyOf = async (path: string) => (await web.match(origin + path))?.text()
    expect(await Promise.all(['/a', '/b', '/c', '/d'].map(bodyOf))).toEqual(['/a', '/b', '/c', undefined])
  })

  it("matches by the new headers after a URL's Vary header changes", async () => {
    const { web } = await open()
    const requestIn = (language: string) => new Request(url, { headers: { accept: 'a', 'accept-language': language } })
    await web.put(requestIn('de'), new Response('any', { headers: { vary: 'accept' } }))
    await web.put(requestIn('de'), new Response('German', { headers: { vary: 'accept-language' } }))
    expect(await (await web.match(requestIn('de')))?.text()).toBe('German')
    expect(await web.match(requestIn('fr'))).toBeUndefined()
  })

  it("accepts undici's Request objects, and rejects a non-HTTP URL", async () => {
    const { web } = await open()
    const request = new UndiciRequest(url, { headers: { accept: 'a' } }) as unknown as Request
    await web.put(request, new Response('a', { headers: { vary: 'accept' } }))
    expect(await (await web.match(request))!.text()).toBe('a')
    await expect(web.put('ftp://example.com/', new Response())).rejects.toThrow(TypeError)
  })

  it('matches, lists, and deletes variants according to the Vary header', async () => {
    const { web } = await open()
    const by = (language: string) => new Request(url, { headers: { 'accept-language': language } })
    for (const language of ['de', 'fr']) {
      await web.put(by(language), new Response(language, { headers: { vary: 'Accept-Language, Accept' } }))
    }
    expect(await (await web.match(by('de')))!.text()).toBe('de')
    expect(await (await web.match(by('fr')))!.text()).toBe('fr')
    expect(await web.match(url)).toBeUndefined()
    expect(await web.matchAll(url, { ignoreVary: true })).toHaveLength(2)
    expect((await web.keys()).map((request) => request.headers.get('accept-language')).sort()).toEqual(['de', 'fr'])
    expect(await web.delete(by('de'))).toBe(true)
    expect(await (await web.match(by('fr')))!.text()).toBe('fr')
  })

  it('expires each variant of a URL according to its own max-age', async () => {
    vi.useFakeTimers({ toFake: ['Date', 'performance'] })
    const { web } = await open()
    for (const [accept, seconds] of Object.entries({ long: 60, short: 5, never: 0 })) {
      const headers = { vary: 'accept', 'cache-control': `max-age=${seconds}` }
      await web.put(new Request(url, { headers: { accept } }), new Response(accept, { headers }))
    }
    const find = async (accept: string) => (await web.match(new Request(url, { headers: { accept } })))?.text()
    expect([await find('long'), await find('short'), await find('never')]).toEqual(['long', 'short', undefined])
    vi.advanceTimersByTime(59_999)
    expect([await find('long'), await find('short')]).toEqual(['long', undefined])
    vi.advanceTimersByTime(2)
    expect(await find('long')).toBeUndefined()
  })

  it('expires a response after its s-maxage or max-age, and never if it has neither', async () => {
    vi.useFakeTimers({ toFake: ['Date', 'performance'] })
    const { web } = await open({}, new TTLCache({ defaultTtl: 1 }))
    await web.put(`${url}/short`, new Response('', { headers: { 'cache-control': 'public, max-age=5, s-maxage=10' } }))
    await web.put(`${url}/never`, new Response('', { headers: { 'cache-control': 'max-age=0' } }))
    await web.put(url, new Response())
    vi.advanceTimersByTime(9_999)
    expect(await web.match(`${url}/short`)).toBeDefined()
    expect(await web.match(`${url}/never`)).toBeUndefined()
    vi.advanceTimersByTime(2)
    expect(await web.match(`${url}/short`)).toBeUndefined()
    expect(await web.match(url)).toBeDefined()
  })

  it('uses the Expires header when a response has no max-age', async () => {
    vi.useFakeTimers({ toFake: ['Date', 'performance'], now: Date.UTC(2030, 0, 1) })
    const { web } = await open()
    const inSeconds = (seconds: number) => new Date(Date.now() + 1000 * seconds).toUTCString()
    for (const expires of [inSeconds(-1), '0', '-1', '3600', 'never']) {
      await web.put(url, new Response())
      await web.put(url, new Response('', { headers: { expires } }))
      expect(await web.match(url), expires).toBeUndefined()
    }
    await web.put(url, new Response('', { headers: { expires: inSeconds(5) } }))
    await web.put(`${url}/age`, new Response('', { headers: { expires: '0', 'cache-control': 'max-age=60' } }))
    vi.advanceTimersByTime(4_999)
    expect(await web.match(url)).toBeDefined()
    vi.advanceTimersByTime(2)
    expect(await web.match(url)).toBeUndefined()
    expect(await web.match(`${url}/age`)).toBeDefined()
  })

  it("subtracts the Age header from the TTL, and doesn't cache a response with an invalid max-age", async () => {
    vi.useFakeTimers({ toFake: ['Date', 'performance'] })
    const { web } = await open()
    for (const control of ['max-age=50', 'max-age=soon', 's-maxage=']) {
      await web.put(url, new Response('', { headers: { 'cache-control': control, age: '55' } }))
      expect(await web.match(url), control).toBeUndefined()
    }
    await web.put(url, new Response('', { headers: { 'cache-control': 'max-age=60', age: '55' } }))
    vi.advanceTimersByTime(4_999)
    expect(await web.match(url)).toBeDefined()
    vi.advanceTimersByTime(2)
    expect(await web.match(url)).toBeUndefined()
  })

  it("rejects put calls that the Cache API forbids, and doesn't store a body over maxEntrySize", async () => {
    const { web } = await open({ maxEntrySize: 3 })
    await expect(web.put(new Request(url, { method: 'POST' }), new Response())).rejects.toThrow(TypeError)
    await expect(web.put(url, new Response('', { status: 206 }))).rejects.toThrow(TypeError)
    await expect(web.put(url, new Response('', { headers: { vary: '*' } }))).rejects.toThrow(TypeError)
    await expect(web.put(url, Response.error())).rejects.toThrow(TypeError)
    const read = new Response('abc')
    const reader = read.body!.getReader()
    await reader.read()
    reader.releaseLock()
    await expect(web.put(url, read)).rejects.toThrow(TypeError)
    await web.put(url, new Response('abc'))
    expect(await (await web.match(url))!.text()).toBe('abc')
    // Hono stores a clone before it sends the response.
    const response = new Response('abcd')
    await web.put(url, response.clone())
    expect([await web.match(url), await response.text()]).toEqual([undefined, 'abcd'])
  })

  it.each([
    { 'set-cookie': 'session=ada' },
    { 'set-cookie': 'session=ada', 'cache-control': 'max-age=60, x-public' },
    { 'cache-control': 'max-age=60, Private' },
    { 'cache-control': 'public, private="x-user"' },
    { 'cache-control': 'no-store' },
  ] as Record<string, string>[])(
    "doesn't store a response with %j, and removes the one it replaces",
    async (headers) => {
      const { cache, web } = await open()
      await web.put(url, new Response('earlier'))
      await web.put(url, new Response('for Ada', { headers }))
      expect([await web.match(url), cache.namespace('caches').namespace('=v1').size]).toEqual([undefined, 0])
    },
  )

  describe('for a request with `Authorization`', () => {
    const from = (user: string) => new Request(url, { headers: { authorization: `Bearer ${user}` } })

    it.each([
      {},
      { 'cache-control': 'max-age=60' },
      { 'cache-control': 'max-age=60, must-revalidate, x-public, public-ish' },
      { 'cache-control': 'max-age=60', vary: 'Accept, X-Authorization' },
    ] as Record<string, string>[])(
      "doesn't store a response with %j, and removes the one it replaces",
      async (headers) => {
        const { web } = await open()
        await web.put(url, new Response('earlier'))
        await web.put(from('ada'), new Response('for Ada', { headers }))
        expect([await web.match(from('bob')), await web.keys()]).toEqual([undefined, []])
      },
    )

    it.each(['max-age=60, Public', 's-maxage=60'])('shares a response with `%s`', async (control) => {
      const { web } = await open()
      await web.put(from('ada'), new Response('news', { headers: { 'cache-control': control } }))
      expect(await (await web.match(from('bob')))?.text()).toBe('news')
    })

    it('returns a response with `Vary: Authorization` only to its user', async () => {
      const { web } = await open()
      await web.put(from('ada'), new Response('for Ada', { headers: { vary: 'Accept, Authorization' } }))
      expect([await web.match(from('bob')), await web.match(url)]).toEqual([undefined, undefined])
      expect(await (await web.match(from('ada')))?.text()).toBe('for Ada')
    })
  })

  it('stores a public response without its cookies', async () => {
    const { cache, web } = await open()
    await web.put(url, new Response('news', { headers: { 'cache-control': 'public', 'set-cookie': 'server=7' } }))
    const found = (await web.match(url))!
    expect([await found.text(), found.headers.has('set-cookie')]).toEqual(['news', false])
    expect(JSON.stringify([...cache.namespace('caches').namespace('=v1').sync.values()])).not.toContain('server=7')
  })

  describe('with a handle for each call', () => {
    it.each([
      ['another handle', async (caches: WebCacheStorage) => (await caches.open('v1')).match(url)],
      ['the storage', (caches: WebCacheStorage) => caches.match(url)],
    ])("doesn't undo a delete that follows a miss on %s", async (_where, match) => {
      const { caches, web } = await open()
      const put = async (body: string) => (await caches.open('v1')).put(url, new Response(body))
      for (const remove of [() => web.delete(url), () => caches.delete('v1')]) {
        await match(caches)
        await remove()
        await put('outdated')
        expect(await web.keys()).toEqual([])
      }
      await match(caches)
      await put('fresh')
      expect(await (await match(caches))?.text()).toBe('fresh')
    })

    it("stores a put that replaces a deleted response, once the earlier request's miss has been answered", async () => {
      const { caches, web } = await open()
      await web.match(url)
      await web.put(url, new Response('first'))
      await web.delete(url)
      await (await caches.open('v1')).put(url, new Response('second'))
      expect(await (await web.match(url))?.text()).toBe('second')
    })

    it("doesn't blame a request that has its own handle for another request's miss", async () => {
      const { caches, web } = await open()
      await caches.match(url)
      await web.delete(url)
      await web.match(url)
      await web.put(url, new Response('fresh'))
      expect(await (await web.match(url))?.text()).toBe('fresh')
    })
  })

  describe('with one handle for all requests', () => {
    it.each([
      ['outdated', 'fresh'],
      ['fresh', 'outdated'],
    ])("doesn't keep a response from before a delete when the %s one is put first", async (...bodies) => {
      const { web } = await open()
      await web.match(url)
      await web.delete(url)
      await web.match(url)
      for (const body of bodies) {
        await web.put(url, new Response(body))
        expect(await web.keys()).toEqual([])
      }
      await web.match(url)
      await web.put(url, new Response('later'))
      expect(await (await web.match(url))?.text()).toBe('later')
    })

    it('removes an outdated response that it mistook for a fresh one, once all requests have finished', async () => {
      const { web } = await open()
      await web.match(url)
      await web.delete(url)
      await web.match(url)
      await web.put(url, new Response('fresh'))
      await web.match(url)
      await web.put(url, new Response('outdated'))
      await web.put(url, new Response('fresh'))
      expect(await web.match(url)).toBeUndefined()
    })

    it('discards only one put, of the same URL, for a miss that stored nothing before a delete', async () => {
      const { caches, web } = await open()
      await web.match(url)
      await caches.delete('v1')
      const load = async (target: string) => {
        await web.match(target)
        await web.put(target, new Response('fresh'))
        return (await web.keys(target)).length
      }
      expect([await load(`${url}/other`), await load(url), await load(url)]).toEqual([1, 0, 1])
    })
  })

  it('shares named caches between instances that use the same underlying cache', async () => {
    const { cache, caches, web } = await open()
    await web.put(url, new Response('1'))
    await (await caches.open('a/b:c')).put(`${url}2`, new Response('2'))
    const others = new WebCacheStorage(cache)
    expect((await others.keys()).sort()).toEqual(['a/b:c', 'v1'])
    expect(await (await others.match(`${url}2`))!.text()).toBe('2')
    expect(await others.match(`${url}2`, { cacheName: 'v1' })).toBeUndefined()
    expect([await others.delete('v1'), await others.has('v1'), await others.has('a/b:c')]).toEqual([true, false, true])
    expect(await web.match(url)).toBeUndefined()
  })

  it('lists a nonempty cache even after its name was evicted or deleted by another instance', async () => {
    const { cache, caches, web } = await open({}, new TTLCache({ maxSize: 5 }))
    for (let page = 0; page < 9; page++) await web.put(`${url}?${page}`, new Response('1'))
    expect([await caches.keys(), await caches.has('v1'), !!(await caches.match(`${url}?8`))]).toEqual([
      ['v1'],
      true,
      true,
    ])
    await new WebCacheStorage(cache).delete('v1')
    await web.put(url, new Response('1'))
    expect(await caches.keys()).toEqual(['v1'])
  })

  it('lists a reopened cache even if the store failed the first time it was opened', async () => {
    const cache = new TTLCache()
    vi.spyOn(Object.getPrototypeOf(cache.namespace('any')), 'add').mockRejectedValueOnce(new Error('down'))
    const { caches } = await open({}, cache)
    await caches.open('v1')
    expect(await caches.keys()).toEqual(['v1'])
  })

  it.each([{}, { vary: 'Accept' }])(
    "deletes a response with the headers %j even if it can't be read",
    async (headers) => {
      const { cache, web } = await open({ onError: () => {} })
      for (const query of ['?page=1', '?page=2']) await web.put(url + query, new Response('1', { headers }))
      vi.spyOn(Object.getPrototypeOf(cache.namespace('any')), 'get').mockRejectedValueOnce(new Error('down'))
      await web.delete(`${url}?page=1`)
      expect((await web.keys()).map((request) => request.url)).toEqual([`${url}?page=2`])
    },
  )

  it("returns misses from a cache that's opened after the underlying store was closed", async () => {
    const cache = new TTLCache()
    const caches = new WebCacheStorage(cache)
    await cache.close()
    const web = await caches.open('v1')
    await web.put(url, new Response('1'))
    expect([await web.match(url), await caches.match(url, { cacheName: 'v1' })]).toEqual([undefined, undefined])
  })

  it("works with Hono's cache middleware, even when the cache fails", async () => {
    const onError = vi.fn()
    const { cache, caches } = await open({ onError })
    vi.stubGlobal('caches', caches)
    onTestFinished(() => void vi.unstubAllGlobals())
    let runs = 0
    const app = new Hono()
    app.get('*', honoCache({ cacheName: 'app', wait: true, cacheControl: 'max-age=60', vary: 'Accept' }))
    app.get('/', (context) => context.text(`run ${++runs}`))
    const get = async (accept: string) => (await app.request('http://localhost/', { headers: { accept } })).text()
    expect([await get('a'), await get('a'), await get('b'), await get('a')]).toEqual([
      'run 1',
      'run 1',
      'run 2',
      'run 1',
    ])
    await cache.close()
    expect([await get('a'), await get('a')]).toEqual(['run 3', 'run 4'])
    expect(onError).toHaveBeenCalled()
  })
})
