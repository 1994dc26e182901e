import { afterEach, describe, expect, it } from 'vitest'
import { RespClient } from '#kit/clients/resp-client.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { Observer, percentilesOf, sampleOf } from '../../../packages/distributed/src/cli/dashboard/observer.js'
import { type DashboardOptions, serveDashboard } from '../../../packages/distributed/src/cli/dashboard/server.js'
import { Info } from '../../../packages/distributed/src/cli/survey/info.js'
import { CacheNode } from '../../../packages/distributed/src/embedded/index.js'
import { parseNodes } from '../../../packages/distributed/src/redis/transport/addresses/node-address.js'
import { observed } from '../../../packages/distributed/test-support/observed-node.js'

const closers: (() => Promise<unknown>)[] = []
afterEach(async () => {
  for (const close of closers.splice(0).reverse()) await close()
})

describe("the dashboard's server poller", () => {
  it("reports a node's activity between two polls, and the error for an unreachable node", async () => {
    const { observer, poll, downAddress } = await observed(closers)
    await poll(['SET', 'a', '1'])
    await poll(['GET', 'a'], ['GET', 'a'], ['GET', 'a'], ['GET', 'b'])
    const [up, down] = observer.state().nodes
    expect(up).toMatchObject({ sample: { engine: 'mtaio', keys: 1, clients: 2 }, error: undefined })
    // The count includes the observer's own six commands and its search for caches.
    expect(up!.intervals).toMatchObject([{ commands: 11, hits: 3, misses: 1, evictions: 0 }])
    expect(up!.intervals[0]!.latency.p50).toBeGreaterThan(0)
    expect(down).toMatchObject({ sample: undefined, error: expect.stringContaining(downAddress) })
  })

  it("gives every node's sample from one poll the same timestamp", async () => {
    const nodes = [new CacheNode({ port: 0 }), new CacheNode({ port: 0 })]
    closers.push(...nodes.map((node) => () => node.stop()))
    for (const node of nodes) await node.start()
    let now = 0
    const observer = new Observer(parseNodes(nodes.map(({ address }) => address)), 1000, () => (now += 300))
    closers.push(() => observer.stop())
    await observer.poll()
    await observer.poll()
    const [one, other] = observer.state().nodes.map(({ intervals }) => intervals.map(({ at }) => at))
    expect([one!.length, one]).toEqual([1, other])
  })

  it.runIf(requireRedis())('parses the INFO response of a real Redis server', async () => {
    const client = await RespClient.open(
      (await startRedisServer({ args: ['--maxmemory', '100mb', '--save', ''] })).port,
    )
    await client.pipeline([
      ['SET', 'a', '1'],
      ['GET', 'a'],
      ['GET', 'b'],
    ])
    const info = Buffer.from((await client.send('INFO')) as Uint8Array).toString()
    await client.close()
    expect(sampleOf(new Info(info))).toMatchObject({
      keys: 1,
      hits: 1,
      misses: 1,
      maxMemory: 100 * 2 ** 20,
      clients: 1,
    })
    expect(sampleOf(new Info(info)).engine).toMatch(/^(redis|valkey) \d+\.\d+/)
  })

  it('computes percentiles with the nearest-rank method', () => {
    expect(percentilesOf(Array.from({ length: 100 }, (_, i) => i + 1))).toEqual({ p50: 50, p95: 95, p99: 99 })
    expect(percentilesOf([7])).toEqual({ p50: 7, p95: 7, p99: 7 })
  })
})

describe('the dashboard', () => {
  async function served(options: Partial<DashboardOptions> = {}) {
    const state = () => ({ at: 0, interval: 1000, nodes: [], caches: [] })
    const server = await serveDashboard({ host: '127.0.0.1', port: 0, token: undefined, page: '/', state, ...options })
    closers.push(server.close)
    return server.url
  }

  it('without a token, serves only localhost and rejects a foreign Host header', async () => {
    const url = await served()
    expect(await (await fetch(`${url}api/state`)).json()).toMatchObject({ interval: 1000 })
    const { request } = await import('node:http')
    const status = await new Promise((resolve) =>
      request(`${url}api/state`, { headers: { host: 'evil.example' } }, ({ statusCode }) => resolve(statusCode)).end(),
    )
    expect(status).toBe(403)
    await expect(served({ host: '0.0.0.0' })).rejects.toThrow(/needs a token/)
  })

  it.each(['', ' '])('rejects the blank token %j', async (token) => {
    await expect(served({ host: '0.0.0.0', token })).rejects.toThrow(/dashboard token is empty/)
  })

  it('requires the configured token, as a bearer token or a Basic auth password', async () => {
    const url = await served({ token: 'a b;c' })
    const get = async (headers = {}) => (await fetch(`${url}api/state`, { headers })).status
    expect(await get()).toBe(401)
    expect(await get({ authorization: 'Bearer wrong' })).toBe(401)
    expect(await get({ authorization: 'Bearer a b;c' })).toBe(200)
    const basic = (text: string) => ({ authorization: `Basic ${Buffer.from(text).toString('base64')}` })
    expect([await get(basic('me:a b;c')), await get(basic('me:wrong')), await get(basic(''))]).toEqual([200, 401, 401])
    expect((await fetch(url)).headers.get('www-authenticate')).toMatch(/^Basic /)
    expect((await fetch(`${url}nothing`, { headers: { authorization: 'Bearer a b;c' } })).status).toBe(404)
  })
})
