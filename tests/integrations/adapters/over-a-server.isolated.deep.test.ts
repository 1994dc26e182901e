/** The adapters of `@mtaio/core` over a real cluster, which may be down. packages/core/src/integrations/adapters has the detailed tests. */
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { promisify } from 'node:util'
import { SessionStore } from '@mtaio/core/express-session'
import { HttpCacheStore, WebCacheStorage } from '@mtaio/core/http'
import { KeyvStore } from '@mtaio/core/keyv'
import { cacheDriver } from '@mtaio/core/unstorage'
import { DistributedCache } from '@mtaio/distributed'
import { CacheNode } from '@mtaio/distributed/node'
import { Hono } from 'hono'
import { cache as honoCache } from 'hono/cache'
import { Keyv } from 'keyv'
import { Agent, interceptors, request } from 'undici'
import { createStorage } from 'unstorage'
import { describe, expect, it, onTestFinished, vi } from 'vitest'

/** Returns two clients of one node, like those of two application servers. */
async function twoClients() {
  const node = new CacheNode({ port: 0 })
  await node.start()
  const open = () => new DistributedCache<any>({ nodes: [node.address], operationTimeout: '20s' })
  const caches = [open(), open()] as const
  onTestFinished(async () => {
    await Promise.all(caches.map((cache) => cache.close()))
    await node.stop()
  })
  return caches
}

/** A client whose node has stopped. */
async function clientOfNone() {
  const node = new CacheNode({ port: 0 })
  await node.start()
  const cache = new DistributedCache<any>({ nodes: [node.address], operationTimeout: '50ms' })
  await node.stop()
  onTestFinished(() => cache.close())
  return cache
}

/** Starts an HTTP server that counts its requests, and creates a client for each cache. */
async function serverAndClients(caches: readonly DistributedCache<any>[]) {
  let runs = 0
  const server = createServer((incoming, response) => {
    response.writeHead(200, { 'cache-control': 'max-age=600', vary: 'accept-language' })
    response.end(`${incoming.headers['accept-language']} ${++runs}`)
  }).listen(0, '127.0.0.1')
  await once(server, 'listening')
  const clients = caches.map((cache) => new Agent().compose(interceptors.cache({ store: new HttpCacheStore(cache) })))
  onTestFinished(async () => {
    await Promise.all(clients.map((client) => client.close()))
    server.close()
  })
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  return async (client: number, language: string, method: 'GET' | 'POST' = 'GET') => {
    const headers = { 'accept-language': language }
    return (await request(url, { dispatcher: clients[client]!, method, headers })).body.text()
  }
}

it('SessionStore.touch updates the cookie while one of two replicas is down', async () => {
  const nodes = [new CacheNode({ port: 0 }), new CacheNode({ port: 0 })]
  for (const node of nodes) await node.start()
  const cache = new DistributedCache({ nodes: nodes.map(({ address }) => address) })
  onTestFinished(async () => {
    await cache.close()
    await nodes[0]!.stop()
  })
  const store = new SessionStore(cache)
  const sessionFor = (originalMaxAge: number) => ({ cookie: { originalMaxAge }, user: 'ada' })
  await promisify(store.set.bind(store))('a', sessionFor(60_000))
  await nodes[1]!.stop()
  await promisify(store.touch.bind(store))('a', sessionFor(120_000))
  expect(await promisify(store.get.bind(store))('a')).toMatchObject(sessionFor(120_000))
})

it("two Keyv clients share entries, and clear() keeps the cache's other keys", async () => {
  const caches = await twoClients()
  const [one, two] = caches.map((cache) => new Keyv({ store: new KeyvStore(cache) })) as [Keyv, Keyv]
  await caches[0].set('mine', 1)
  await one.set('a', { b: 1 })
  await one.set('c', 2, 60_000)
  expect(await two.get(['a', 'none', 'c'])).toEqual([{ b: 1 }, undefined, 2])
  const entries = new Map<string, unknown>()
  for await (const [key, value] of two.iterator!(undefined)) entries.set(key, value)
  expect(entries).toEqual(
    new Map<string, unknown>([
      ['a', { b: 1 }],
      ['c', 2],
    ]),
  )
  expect([await two.delete(['a', 'c']), await one.has('a')]).toEqual([true, false])
  await one.set('a', 1)
  await two.clear()
  expect([await one.get('a'), await caches[1].get('mine')]).toEqual([undefined, 1])
})

it('two unstorage clients share JSON and raw items', async () => {
  const caches = await twoClients()
  const [one, two] = caches.map((cache) => createStorage({ driver: cacheDriver(cache) }))
  await one!.setItems([
    { key: 'users:1', value: { name: 'Ada' }, options: { ttl: 60 } },
    { key: 'users:2', value: null },
  ])
  await one!.setItemRaw('raw', new Uint8Array([0, 255]))
  expect(await two!.getItem('users:1')).toEqual({ name: 'Ada' })
  expect(new Uint8Array((await two!.getItemRaw('raw')) as Uint8Array)).toEqual(new Uint8Array([0, 255]))
  expect((await two!.getKeys('users')).sort()).toEqual(['users:1', 'users:2'])
  await two!.clear()
  expect(await one!.getKeys()).toEqual([])
})

it('two undici clients share each Vary variant of a response, until a POST invalidates it', async () => {
  const get = await serverAndClients(await twoClients())
  expect([await get(0, 'de'), await get(0, 'fr')]).toEqual(['de 1', 'fr 2'])
  // A response is stored after its last byte was passed on.
  await expect.poll(() => get(1, 'fr')).toBe(await get(0, 'fr'))
  await expect.poll(() => get(1, 'de')).toBe(await get(0, 'de'))
  const before = await get(1, 'de')
  await get(0, 'de', 'POST')
  await expect.poll(() => get(1, 'de')).not.toBe(before)
})

it('two WebCacheStorage clients share responses and cache names', async () => {
  const caches = await twoClients()
  const [one, two] = caches.map((cache) => new WebCacheStorage(cache)) as [WebCacheStorage, WebCacheStorage]
  const url = 'https://example.com/a'
  await (await one.open('v1')).put(url, new Response('ä', { headers: { 'x-a': 'b' } }))
  const found = (await two.match(url))!
  expect([await found.text(), found.headers.get('x-a')]).toEqual(['ä', 'b'])
  expect(await two.keys()).toEqual(['v1'])
})

it('Hono servers share cached responses, and run the route uncached while the cache is down', async () => {
  const caches = [...(await twoClients()), await clientOfNone()]
  onTestFinished(() => void vi.unstubAllGlobals())
  let runs = 0
  const servers = caches.map((cache) => {
    vi.stubGlobal('caches', new WebCacheStorage(cache))
    const app = new Hono()
    app.get('*', honoCache({ cacheName: 'app', wait: true, cacheControl: 'max-age=60' }))
    app.get('/', (context) => context.text(`run ${++runs}`))
    return async () => {
      vi.stubGlobal('caches', new WebCacheStorage(cache))
      return (await app.request('http://localhost/')).text()
    }
  })
  const [one, two, alone] = servers as [() => Promise<string>, () => Promise<string>, () => Promise<string>]
  expect([await one(), await two(), await one()]).toEqual(['run 1', 'run 1', 'run 1'])
  expect([await alone(), await alone()]).toEqual(['run 2', 'run 3'])
})

describe('when the cache server is down', () => {
  it('Keyv returns misses and emits an error event for each operation', async () => {
    const keyv = new Keyv({ store: new KeyvStore(await clientOfNone()) })
    const errors: unknown[] = []
    keyv.on('error', (error) => errors.push(error))
    const found = [await keyv.get('a'), await keyv.getMany(['a', 'b']), await keyv.has('a'), await keyv.set('a', 1)]
    expect(found).toEqual([undefined, [undefined, undefined], false, false])
    expect(errors).toHaveLength(4)
  })

  it('undici sends every request to the origin server', async () => {
    const get = await serverAndClients([await clientOfNone()])
    expect([await get(0, 'de'), await get(0, 'de')]).toEqual(['de 1', 'de 2'])
  })

  it('WebCacheStorage returns a miss instead of rejecting', async () => {
    const cache = await new WebCacheStorage(await clientOfNone()).open('v1')
    await cache.put('https://example.com/', new Response('a'))
    expect(await cache.match('https://example.com/')).toBeUndefined()
  })
})
