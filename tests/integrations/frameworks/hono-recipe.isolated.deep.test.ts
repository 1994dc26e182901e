/** The Hono recipe in docs/frameworks.md, with the routes that an application would add. */
import type { Cache } from '@mtaio/core'
import type { WebCacheStorage } from '@mtaio/core/http'
import type { Context, Hono } from 'hono'
import { afterEach, describe, expect, it } from 'vitest'
import { KINDS, sharedCaches, startDistantRedis } from '../adapters/shared-cache.js'
import { loadRecipe } from './framework-recipe.js'

const caches = sharedCaches()
afterEach(() => void Reflect.deleteProperty(globalThis, 'caches'))

function start(shared?: Cache): { app: Hono; storage: WebCacheStorage } {
  return loadRecipe('hono/cache', { shared, append: 'const storage = caches; export { app, storage }' })
}

describe.each(KINDS)('the Hono recipe with %s', (kind) => {
  it('returns the same response on a hit as on the miss, without an Age header', async () => {
    const [first, second] = await caches.open(kind)
    const miss = await start(first).app.request('/products')
    const hit = await start(second).app.request('/products')
    expect(second.namespace('caches').namespace('=products').getStats().hits).toBe(1)
    expect([hit.status, [...hit.headers], await hit.text()]).toEqual([200, [...miss.headers], await miss.text()])
    expect(hit.headers.has('age')).toBe(false)
  })

  it.each(['/users/me', '/products/mine'])('gives each visitor their own response when %s is added', async (path) => {
    const { app } = start((await caches.open(kind))[0])
    app.get(path, (c) => c.text(c.req.header('cookie') ?? 'anonymous'))
    for (const cookie of ['user=ada', 'user=grace', undefined]) {
      const response = await app.request(path, { headers: cookie ? { cookie } : {} })
      expect(await response.text()).toBe(cookie ?? 'anonymous')
    }
  })

  it("a request in flight doesn't undo another server's caches.delete", async () => {
    const [cache, other] = await caches.open(kind)
    const { storage } = start(other)
    const append = 'export { app, publicCache }'
    const { app, publicCache } = loadRecipe<any>('hono/cache', { shared: cache, append })
    let price = 10
    app.get('/price', publicCache, async (c: Context) => {
      const response = c.json(price)
      if (price === 10) {
        price = 20
        await storage.delete('products')
      }
      return response
    })
    const read = async () => (await app.request('/price')).json()
    expect([await read(), await read()]).toEqual([10, 20])
    price = 30
    expect(await read()).toBe(20)
  })

  it('caches.delete removes the responses, and keeps other web caches and sessions', async () => {
    const [cache, other] = await caches.open(kind)
    const { app, storage } = start(cache)
    const sessions = cache.namespace('sessions', { originals: true })
    await sessions.set('ada', 'logged in')
    const [products, articles] = [await storage.open('products'), await storage.open('articles')]
    await articles.put('http://localhost/articles', new Response('news'))
    await app.request('/products')
    expect(await products.keys()).toHaveLength(1)
    await start(other).storage.delete('products')
    expect(await products.keys()).toHaveLength(0)
    expect(await articles.keys()).toHaveLength(1)
    expect(await sessions.get('ada')).toBe('logged in')
  })
})

it("a hit has the visitor's own header only if earlier middleware sets it after `await next()`", async () => {
  const append = 'const Application = Hono; export { Application, publicCache }'
  const { Application, publicCache } = loadRecipe<any>('hono/cache', { append })
  const app: Hono = new Application()
  app.use(async (c, next) => {
    c.header('x-before', c.req.header('cookie'))
    await next()
    c.header('x-after', c.req.header('cookie'))
  })
  app.get('/products', publicCache, (c) => c.json([]))
  await app.request('/products', { headers: { cookie: 'ada' } })
  const { headers } = await app.request('/products', { headers: { cookie: 'grace' } })
  expect([headers.get('x-before'), headers.get('x-after')]).toEqual(['ada', 'grace'])
})

it('the Hono recipe keeps at most 100 MB of responses in memory', async () => {
  const responses = await start().storage.open('products')
  const body = new Uint8Array(4 * 2 ** 20)
  for (let page = 0; page < 30; page++) await responses.put(`http://localhost/${page}`, new Response(body))
  expect((await responses.keys()).length).toBe(24)
})

it.runIf(KINDS.includes('Redis'))('the Hono recipe still responds while Redis is down', async () => {
  const redis = await startDistantRedis()
  const [cache] = await caches.open('Redis', { nodes: redis.address, operationTimeout: '1s' })
  const { app } = start(cache)
  const before = await (await app.request('/products')).json()
  await redis.stop()
  expect(await (await app.request('/products')).json()).toEqual(before)
})

it('caches a streamed page that an error cut short, as the guide warns', async () => {
  const append = `import { stream } from 'hono/streaming'
    let renders = 0
    async function render(page) {
      await page.write('start of render ' + ++renders)
      throw new Error('the query failed')
    }
    app.get('/page', publicCache, (c) => stream(c, render, async () => {}))
    export { app }`
  const { app } = loadRecipe<{ app: Hono }>('hono/cache', { append })
  const read = async () => (await app.request('/page')).text()
  expect([await read(), await read()]).toEqual(['start of render 1', 'start of render 1'])
})
