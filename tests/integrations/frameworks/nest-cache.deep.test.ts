/** Nest's cache module, interceptor and throttler over our adapters, locally and in a cluster. Needs `npm run build`. */
import { CacheNode } from '@mtaio/distributed/node'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { compile } from './compile.js'
import { startServer } from './server.js'

describe.each(['TTLCache', 'DistributedCache'])('a NestJS application that caches in a %s', (kind) => {
  const node = new CacheNode({ port: 0 })
  const servers: ReturnType<typeof startServer>[] = []
  let urls: string[]

  beforeAll(async () => {
    await node.start()
    const app = compile('nest-cache/app.ts', 'tsc')
    // Two servers share a distributed cache. With a local cache, both URLs point to the same server.
    const args = kind === 'TTLCache' ? [[app]] : [1, 2].map(() => [app, node.address])
    servers.push(...args.map((each) => startServer(process.execPath, each, {})))
    const [first, second = first] = await Promise.all(servers.map(({ url }) => url))
    urls = [first!, second!]
  }, 120_000)
  afterAll(async () => {
    for (const { stop } of servers) stop()
    await node.stop()
  })

  const request = (path: string, server = 0) => fetch(`${urls[server]}/${path}`)
  const get = async (path: string, server = 0) =>
    (await request(path, server)).json() as Promise<Record<string, unknown>>

  it('serves a route from the cache, regardless of which server ran it', async () => {
    // The interceptor stores a response after it was sent.
    const first = await get('cached/7')
    await expect.poll(() => get('cached/7', 1)).toEqual(first)
    expect((await get('cached/8')).id).toBe('8')
  })

  it('runs a route again after its @CacheTTL expires', async () => {
    const { run } = await get('short')
    await expect.poll(async () => (await get('short')).run).toBeGreaterThan(run as number)
  })

  it('enforces one rate limit per client across all servers', async () => {
    const statuses: number[] = []
    for (const server of [0, 1, 0, 1, 0]) statuses.push((await request('limited', server)).status)
    expect(statuses).toEqual([200, 200, 200, 429, 429])
  })

  it("supports cache-manager's mset, mget, wrap, del, and clear", async () => {
    expect(await get('manager')).toEqual({ isShared: true, found: [1, null, { c: 2 }] })
  })

  it('leaves the cache open when Nest disconnects its stores', async () => {
    expect(await get('disconnect')).toEqual({ alive: true })
  })

  it('serves requests uncached, and limits them in the process, when the cache is unavailable', async () => {
    await (kind === 'TTLCache' ? get('close') : node.stop())
    const runs = [(await get('cached/9')).run, (await get('cached/9')).run] as number[]
    expect(runs[1]).toBe(runs[0]! + 1)
    for (let time = 0; time < 4; time++) expect((await request('limited')).status).toBe(429)
    const statuses: number[] = []
    for (let time = 0; time < 5; time++) statuses.push((await request('limited-too')).status)
    expect(statuses).toEqual([200, 200, 200, 429, 429])
  })
})
