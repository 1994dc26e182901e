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
    // Two servers share a cluster. Alone, both addresses are those of one server.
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

  it('answers a route from the cache, whichever server has run it', async () => {
    // The interceptor stores a response after it was sent.
    const first = await get('cached/7')
    await expect.poll(() => get('cached/7', 1)).toEqual(first)
    expect((await get('cached/8')).id).toBe('8')
  })

  it('honours the TTL of a route', async () => {
    const { run } = await get('short')
    await expect.poll(async () => (await get('short')).run).toBeGreaterThan(run as number)
  })

  it('limits the requests of a client to all servers together', async () => {
    const statuses: number[] = []
    for (const server of [0, 1, 0, 1, 0]) statuses.push((await request('limited', server)).status)
    expect(statuses).toEqual([200, 200, 200, 429, 429])
  })

  it('offers the calls of cache-manager', async () => {
    expect(await get('manager')).toEqual({ isShared: true, found: [1, null, { c: 2 }] })
  })

  it('leaves the cache open when Nest disconnects its stores', async () => {
    expect(await get('disconnect')).toEqual({ alive: true })
  })

  it('goes on as on a miss when the cache is stopped, without a limit', async () => {
    await (kind === 'TTLCache' ? get('close') : node.stop())
    const runs = [(await get('cached/9')).run, (await get('cached/9')).run] as number[]
    expect(runs[1]).toBe(runs[0]! + 1)
    for (let time = 0; time < 4; time++) expect((await request('limited')).status).toBe(200)
  })
})
