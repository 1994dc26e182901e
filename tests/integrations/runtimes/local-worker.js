// A Worker with a cache at module scope. Its loaders fetch from a source whose answers the test holds back.
import { TTLCache } from '@mtaio/core'
import { withCache } from '@mtaio/decorators'

const cache = new TTLCache({ maxSize: 20_000 })
cache.sync.set('config', 'from module scope', Infinity)

const pause = (ms) => new Promise((resolve) => setTimeout(resolve, ms))
const read = async (url, signal) => (await fetch(url, { signal })).text()
const decorated = withCache(cache, { namespace: 'read' })((url) => read(url))
let arrivals = 0

const routes = {
  async basics(_url, waitUntil) {
    const options = { ttl: '200ms', staleWhileRevalidate: 60, waitUntil }
    const loaded = await cache.getOrSet('k', () => pause(5).then(() => 'old'), options)
    const timeout = await cache.getOrSet('h', () => new Promise(() => {}), { timeout: '20ms' }).catch((e) => e.code)
    await cache.namespace('n').set('short', 1, '50ms')
    await pause(250)
    const stale = await cache.getOrSet('k', async () => 'new', { ...options, ttl: 60 })
    await pause(20)
    const values = { fresh: await cache.get('k'), short: await cache.namespace('n').get('short', null) }
    return { config: await cache.get('config'), loaded, timeout, stale, ...values }
  },
  getOrSet: (url) => cache.getOrSet(url, ({ signal }) => read(url, signal)),
  withCache: (url) => decorated(url),
  async getOrSetMany(url) {
    // More keys than a request may have timers.
    const keys = Array.from({ length: url.includes('large') ? 10_001 : 3 }, (_, index) => `${url}:${index}`)
    const values = await cache.getOrSetMany(keys, async (missing) => {
      const value = await read(url)
      return new Map(missing.map((key) => [key, value]))
    })
    return values.size === keys.length && values.get(keys[0])
  },
  async expired(url) {
    await cache.getOrSet(url, () => 'old', { ttl: '1ms', staleWhileRevalidate: 60 })
    return pause(5).then(() => 'old')
  },
  forgetsWaitUntil: (url) => cache.getOrSet(url, () => pause(60_000), { staleWhileRevalidate: 60 }),
  refreshes: (url) => cache.getOrSet(url, () => 'new', { staleWhileRevalidate: 60 }),
  softTimeout: (url, waitUntil) =>
    cache.getOrSet(url, () => read(url), { softTimeout: '10ms', staleIfError: 60, waitUntil }),
  get: (url) => cache.get(url, null),
}

export default {
  async fetch(request, env, context) {
    const { pathname, searchParams } = new URL(request.url)
    const [, route, name] = pathname.split('/')
    if (route === 'arrivals') return Response.json(arrivals)
    arrivals++
    const answer = routes[route](`${env.SOURCE}/${name}`, (refresh) => context.waitUntil(refresh))
    // This request ends when the test releases it, which cancels its load.
    if (searchParams.has('leaves')) return Response.json(await read(`${env.SOURCE}/${name}-leaves`))
    return Response.json(await answer)
  },
}
