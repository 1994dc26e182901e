/** HTTP stores: a write to a URL also invalidates responses in flight, and no credential is readable on the server. */
import { Buffer } from 'node:buffer'
import { randomBytes } from 'node:crypto'
import type { Cache } from '@mtaio/core'
import { HttpCacheStore, WebCacheStorage } from '@mtaio/core/http'
import { Hono } from 'hono'
import { cache as honoCache } from 'hono/cache'
import { Agent, interceptors, request } from 'undici'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { Gate, listen } from './listen.js'
import { KINDS, sharedCaches } from './shared-cache.js'

const { open, redis } = sharedCaches()

/** Starts a server with one document, whose version each PUT increments, and creates a client for each cache. */
async function serve(caches: Cache[], vary?: string) {
  const state = {
    version: 1,
    reads: 0,
    beforeHeaders: undefined as Gate | undefined,
    beforeEnd: undefined as Gate | undefined,
  }
  const url = await listen(async ({ method }, response) => {
    if (method === 'PUT') return void response.end(String(++state.version))
    const { version, beforeHeaders, beforeEnd } = state
    Object.assign(state, { reads: state.reads + 1, beforeHeaders: undefined, beforeEnd: undefined })
    await beforeHeaders?.pass()
    response.writeHead(200, { 'cache-control': 'public, max-age=600', ...(vary && { vary }) }).write('version ')
    await beforeEnd?.pass()
    response.end(String(version))
  })
  const clients = caches.map((cache) => {
    const dispatcher = new Agent().compose(interceptors.cache({ store: new HttpCacheStore(cache) }))
    onTestFinished(() => dispatcher.close())
    return async (path: string, method: 'GET' | 'PUT' = 'GET', authorization = 'Bearer ada') =>
      (await request(url + path, { dispatcher, method, headers: { authorization } })).body.text()
  })
  return { url, state, first: clients[0]!, second: clients[1]! }
}

describe.each(KINDS)('undici over %s', (kind) => {
  it("misses on an earlier release's response that isn't public, because it may belong to another user", async () => {
    const caches = await open(kind)
    const { url, first } = await serve(caches)
    const times = { cachedAt: Date.now(), staleAt: Date.now() + 600_000, deleteAt: Date.now() + 600_000 }
    const old = { statusCode: 200, headers: {}, body: Buffer.from('for Grace'), ...times }
    await caches[0].namespace('undici').set(`GET ${url}/a`, { ...old, cacheControlDirectives: { 'max-age': 600 } })
    expect(await first('/a')).toBe('version 1')
  })

  describe.each([
    ['/a', undefined],
    ['/a', 'Authorization'],
    ['/a?b={c}', 'Authorization'],
  ])('%s with Vary: %s', (path, vary) => {
    it('a GET after a PUT returns the new body and caches it', async () => {
      const { first, state } = await serve(await open(kind), vary)
      for (let version = 1; version <= 10; version++) {
        expect(await first(path)).toBe(`version ${version}`)
        await first(path, 'PUT')
      }
      expect([await first(path), await first(path), state.reads]).toEqual(['version 11', 'version 11', 11])
    })

    it.each(['beforeHeaders', 'beforeEnd'] as const)(
      "doesn't cache a response that is paused at %s while another client sends a PUT",
      async (place) => {
        const { first, second, state } = await serve(await open(kind), vary)
        const gate = new Gate()
        state[place] = gate
        const slow = first(path)
        await gate.reached
        await second(path, 'PUT')
        expect([await second(path), await second(path)]).toEqual(['version 2', 'version 2'])
        gate.open()
        expect(await slow).toBe('version 1')
        expect([await first(path), await second(path), state.reads]).toEqual(['version 2', 'version 2', 2])
      },
    )

    it("serves an earlier release's response until a PUT invalidates it, unless its key has a plain query", async () => {
      const caches = await open(kind)
      const { url, first } = await serve(caches, vary)
      const [responses, key] = [caches[0].namespace('undici'), `GET ${url}${path.replace('{', '%7B')}`]
      const [cachedAt, end] = [Date.now(), Date.now() + 600_000]
      const times = { cachedAt, staleAt: end, deleteAt: end }
      const old = {
        statusCode: 200,
        statusMessage: 'OK',
        headers: {},
        body: Buffer.from('earlier'),
        ...times,
        cacheControlDirectives: { public: true },
      }
      const options = { tags: [url + path] }
      if (vary) {
        await responses.set(key, { variesBy: ['authorization'] }, options)
        await responses.set(`${key} [["authorization","Bearer ada"]]`, old, options)
        expect(await first(path, 'GET', 'Bearer bob')).toBe('version 1')
      } else await responses.set(key, old, options)
      if (path.includes('?')) return expect(await first(path)).toBe('version 1')
      expect(await first(path)).toBe('earlier')
      await first(path, 'PUT')
      expect(await first(path)).toBe('version 2')
      for await (const { body } of responses.values()) expect(String(body)).not.toBe('earlier')
    })
  })

  it("an earlier release's PUT invalidates a response that this release stored", async () => {
    const caches = await open(kind)
    const { url, first, state } = await serve(caches, 'Authorization')
    expect([await first('/a'), await first('/a'), state.reads]).toEqual(['version 1', 'version 1', 1])
    state.version++
    await caches[1].namespace('undici').deleteByTag(`${url}/a`)
    expect(await first('/a')).toBe('version 2')
  })
})

describe.each(KINDS)('WebCacheStorage over %s', (kind) => {
  const url = 'https://example.com/a'
  const by = (accept: string, target = url) => new Request(target, { headers: { accept } })
  const varying = (text: string) => new Response(text, { headers: { vary: 'accept' } })

  describe.each<[string, (storage: WebCacheStorage) => Promise<unknown>]>([
    ['the web cache', (storage) => storage.delete('v1')],
    ['the URL', async (storage) => (await storage.open('v1')).delete(`${url}?b`)],
    ['the path', async (storage) => (await storage.open('v1')).delete(url, { ignoreSearch: true })],
  ])('when another client deletes %s', (_name, remove) => {
    it("discards the response of a request in flight, but keeps a later request's", async () => {
      const [first, second] = (await open(kind)).map((cache) => new WebCacheStorage(cache))
      const [slow, later] = [await first!.open('v1'), await first!.open('v1')]
      await slow.match(`${url}?b`)
      await remove(second!)
      await later.match(`${url}?b`)
      await later.put(`${url}?b`, new Response('new'))
      await slow.put(`${url}?b`, new Response('old'))
      expect(await (await later.match(`${url}?b`))?.text()).toBe('new')
    })
  })

  it('stores a response in flight when another URL or web cache is deleted', async () => {
    const storage = new WebCacheStorage((await open(kind))[0])
    const web = await storage.open('v1')
    await web.match(url)
    await Promise.all([web.delete(`${url}?b`), storage.delete('v2')])
    await web.put(url, new Response('kept'))
    expect(await (await web.match(url))?.text()).toBe('kept')
  })

  it("doesn't store the response of an add that was in flight during a delete", async () => {
    const gate = new Gate()
    const origin = await listen((_, response) => void gate.pass().then(() => response.end('old')))
    const [first, second] = (await open(kind)).map((cache) => new WebCacheStorage(cache))
    const web = await first!.open('v1')
    const adding = web.add(origin)
    await gate.reached
    await second!.delete('v1')
    gate.open()
    await adding
    expect([await web.match(origin), await second!.has('v1')]).toEqual([undefined, false])
  })

  it("doesn't return the personal responses or cookies that an earlier release stored", async () => {
    const [cache] = await open(kind)
    const cookie = ['set-cookie', 'session=ada']
    const stored = {
      cookie: [cookie],
      private: [['cache-control', 'private']],
      public: [['cache-control', 'public'], cookie],
    }
    for (const [path, headers] of Object.entries(stored)) {
      const old = { url: `${url}/${path}`, varies: [], status: 200, statusText: '', headers, body: null }
      await cache.namespace('caches').namespace('=v1').set(old.url, old)
    }
    const web = await new WebCacheStorage(cache).open('v1')
    expect([await web.match(`${url}/cookie`), await web.match(`${url}/private`)]).toEqual([undefined, undefined])
    expect((await web.matchAll()).map(({ headers }) => [...headers])).toEqual([[['cache-control', 'public']]])
  })

  it("doesn't resurrect a Vary variant that was deleted after the URL's index was evicted", async () => {
    const [cache] = await open(kind)
    const web = await new WebCacheStorage(cache).open('v1')
    await web.put(by('x'), varying('x'))
    await cache.namespace('caches').namespace('=v1').delete(url)
    await web.delete(by('x'))
    await web.put(by('y'), varying('y'))
    expect(await web.match(by('x'))).toBeUndefined()
    expect(await web.matchAll(url, { ignoreVary: true })).toHaveLength(1)
  })

  it('keeps every Vary variant when two clients store them concurrently', async () => {
    const webs = await Promise.all((await open(kind)).map((cache) => new WebCacheStorage(cache).open('v1')))
    const accepts = ['a', 'b', 'c', 'd']
    await Promise.all(accepts.map((accept, at) => webs[at % 2]!.put(by(accept), varying(accept))))
    expect(await Promise.all(accepts.map(async (accept) => (await webs[0]!.match(by(accept)))?.text()))).toEqual(
      accepts,
    )
  })

  it("misses on an earlier release's response under a plain query, even in a scan", async () => {
    const [cache] = await open(kind)
    const target = `${url}?b`
    const old = { url: target, varies: [], status: 200, statusText: '', headers: [], body: Buffer.from('earlier') }
    await cache.namespace('caches').namespace('=v1').set(target, old)
    const web = await new WebCacheStorage(cache).open('v1')
    const found = [await web.match(target), await web.match(url, { ignoreSearch: true }), await web.keys()]
    expect(found).toEqual([undefined, undefined, []])
  })

  it('reads, replaces, and deletes the responses that an earlier release stored', async () => {
    const [cache] = await open(kind)
    const entries = cache.namespace('caches').namespace('=v1')
    await entries.set(url, { variesBy: ['accept'] })
    for (const accept of ['x', 'y']) {
      const varies = [['accept', accept]]
      const old = { url, varies, status: 200, statusText: '', headers: [], body: Buffer.from('earlier') }
      await entries.set(`${url} ${JSON.stringify(varies)}`, old)
    }
    const web = await new WebCacheStorage(cache).open('v1')
    const read = async (accept: string) => (await web.match(by(accept)))?.text()
    await web.put(by('x'), varying('new'))
    expect([await read('x'), await read('y'), (await web.keys()).length]).toEqual(['new', 'earlier', 2])
    for (const accept of ['x', 'y']) expect(await web.delete(by(accept))).toBe(true)
    expect([await read('x'), await read('y'), await web.keys()]).toEqual([undefined, undefined, []])
  })
})

// This file also runs over SQLite, where no commands can be watched.
const isOverFile = (KINDS as readonly string[]).includes('a file')
const itOnRedis = isOverFile ? () => undefined : it.runIf(KINDS.includes('Redis'))

itOnRedis('with encryption, no credential of a request is sent to Redis', async () => {
  const proxy = await FaultProxy.open(redis().port)
  const sent: string[] = []
  proxy.refuse = (command) => {
    sent.push(command.join(' '))
    return undefined
  }
  const caches = await open('Redis', { nodes: [`127.0.0.1:${proxy.port}`], encryption: randomBytes(32) })

  const { first, state } = await serve(caches, 'Authorization')
  for (const token of ['secret-1', 'secret-2', 'secret-1']) await first('/a?key=secret-3', 'GET', `Bearer ${token}`)
  expect(state.reads).toBe(2)
  await first('/a?key=secret-3', 'PUT')
  expect(await first('/a?key=secret-3')).toBe('version 2')

  vi.stubGlobal('caches', new WebCacheStorage(caches[0]))
  onTestFinished(() => void vi.unstubAllGlobals())
  let runs = 0
  const app = new Hono()
  app.get('*', honoCache({ cacheName: 'app', wait: true, vary: 'Cookie' }), (context) => context.text(`${++runs}`))
  const get = async (cookie: string) =>
    (await app.request('http://localhost/?api_key=secret-6', { headers: { cookie } })).text()
  expect([await get('secret-4'), await get('secret-5'), await get('secret-4')]).toEqual(['1', '2', '1'])

  expect(sent.filter((command) => command.includes('undici'))).not.toEqual([])
  expect(sent.filter((command) => command.includes('secret-'))).toEqual([])
})
