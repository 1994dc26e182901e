/** The built packages in Cloudflare's runtime. Needs `npm run build`. */
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { type RedisServer, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { blockWith } from '../../repository/docs/printed.js'
import { installWorkerd, startWorker, type Worker } from './workerd.js'

const folder = mkdtempSync(join(tmpdir(), 'mtaio-worker-'))
const until = (check: () => unknown) => vi.waitFor(check, { timeout: 15_000, interval: 20 })

/** The requests that the data source has received, by name. The test responds to them. */
const requests = new Map<string, ServerResponse[]>()
const source = createServer(({ url }, response) => {
  requests.set(url!.slice(1), [...(requests.get(url!.slice(1)) ?? []), response])
})

/** Waits for the data source's nth request for `name`, counting from 1. */
async function sourceRequest(name: string, number = 1): Promise<ServerResponse> {
  await until(() => expect(requests.get(name)?.[number - 1]).toBeDefined())
  return requests.get(name)![number - 1]!
}

let program: string
let SOURCE: string
beforeAll(async () => {
  program = installWorkerd(folder)
  await once(source.listen(0, '127.0.0.1'), 'listening')
  SOURCE = `text = "http://127.0.0.1:${(source.address() as AddressInfo).port}"`
}, 600_000)

afterAll(() => {
  source.close().closeAllConnections()
  rmSync(folder, { recursive: true, force: true })
})

// The first date predates `navigator`, the second predates `WeakRef`, and the third has both.
describe.each(['2021-11-03', '2024-01-01', '2026-04-01'])(
  'a module-scope cache in a Cloudflare Worker, with compatibility date %s',
  (date) => {
    let worker: Worker
    beforeAll(async () => {
      requests.clear()
      const fields = date < '2024-10-14' ? 'compatibilityFlags = ["handle_cross_request_promise_resolution"],' : ''
      worker = await startWorker(program, folder, { file: 'local-worker.js', date, bindings: { SOURCE }, fields })
    })
    afterAll(() => worker.stop())

    /** Sends requests, and waits until the Worker has them all. */
    async function overlapping(count: number, path: string): Promise<{ answers: Promise<unknown[]> }> {
      const before = (await worker.ask('/arrivals')) as number
      const answers = Promise.all(Array.from({ length: count }, () => worker.ask(path)))
      await until(async () => expect(await worker.ask('/arrivals')).toBe(before + count))
      return { answers }
    }

    it('supports loading, load timeouts, expiration, and stale-while-revalidate', async () => {
      expect(await worker.ask('/basics')).toEqual({
        config: 'from module scope',
        loaded: 'old',
        timeout: 'TIMEOUT',
        stale: 'old',
        fresh: 'new',
        short: null,
      })
    })

    it.each(['getOrSet', 'withCache', 'getOrSetMany'])(
      '%s coalesces five concurrent requests into one load',
      async (call) => {
        const { answers } = await overlapping(5, `/${call}/${call}`)
        ;(await sourceRequest(call)).end('page')
        expect(await answers).toEqual(Array(5).fill('page'))
        expect(requests.get(call)).toHaveLength(1)
      },
    )

    it('getOrSetMany loads 10,001 keys without exceeding the per-request timer limit', async () => {
      const answer = worker.ask('/getOrSetMany/large')
      ;(await sourceRequest('large')).end('page')
      expect(await answer).toBe('page')
    })

    it.each(['getOrSet', 'getOrSetMany'])('a waiting %s takes over a load whose request has ended', async (call) => {
      const name = `ended-${call}`
      const first = worker.ask(`/${call}/${name}?leaves`)
      await sourceRequest(name)
      const { answers } = await overlapping(3, `/${call}/${name}`)
      ;(await sourceRequest(`${name}-leaves`)).end('left')
      expect(await first).toBe('left')
      ;(await sourceRequest(name, 2)).end('taken over')
      expect(await answers).toEqual(Array(3).fill('taken over'))
      expect(requests.get(name)).toHaveLength(2)
    })

    // The tests below take seconds and don't depend on the compatibility date, so they run only for the latest one.
    if (date < '2026') return

    describe('slow loads', () => {
      it("aren't taken over while the request that started them is still active", async () => {
        const { answers } = await overlapping(3, '/getOrSet/slow')
        const request = await sourceRequest('slow')
        // The Worker's clock cannot be injected.
        setTimeout(() => request.end('page'), 1600)
        expect(await answers).toEqual(Array(3).fill('page'))
        expect(requests.get('slow')).toHaveLength(1)
      })

      it('restart if a background refresh was canceled when its request ended', async () => {
        await worker.ask('/expired/lost')
        expect(await worker.ask('/forgetsWaitUntil/lost')).toBe('old')
        await until(async () => expect(await worker.ask('/refreshes/lost')).toBe('new'))
      })

      it('finish through waitUntil after softTimeout returns the stale value', async () => {
        await worker.ask('/expired/soft')
        expect(await worker.ask('/softTimeout/soft')).toBe('old')
        ;(await sourceRequest('soft')).end('new')
        await until(async () => expect(await worker.ask('/get/soft')).toBe('new'))
      })
    })
  },
)

describe.runIf(requireRedis())('DistributedCache on Redis in a Cloudflare Worker', () => {
  let redis: RedisServer
  let worker: Worker
  beforeAll(async () => {
    redis = await startRedisServer()
    worker = await startWorker(program, folder, {
      file: 'redis-worker.js',
      date: '2026-04-01',
      bindings: { SOURCE, REDIS: `text = "redis://127.0.0.1:${redis.port}"`, ROOM: 'durableObjectNamespace = "Room"' },
      fields: `compatibilityFlags = ["nodejs_compat"], durableObjectStorage = (inMemory = void),
        durableObjectNamespaces = [(className = "Room", uniqueKey = "rooms")],`,
    })
  })
  afterAll(() => Promise.all([worker.stop(), redis.stop()]))

  it('works with one cache per request and in a Durable Object, even with concurrent requests', async () => {
    for (const path of ['/own', '/room']) {
      expect(await worker.ask(path)).toEqual([{ name: 'Ada' }, 'loaded', expect.any(Number)])
      const answers = await Promise.all(Array.from({ length: 5 }, () => worker.ask(path)))
      expect(answers).toEqual(Array(5).fill([{ name: 'Ada' }, 'loaded', expect.any(Number)]))
    }
  })

  it('fails with EDGE_RUNTIME if a second request uses the cache', async () => {
    expect(await worker.ask('/shared')).toEqual([{ name: 'Ada' }, 'loaded', expect.any(Number)])
    for (const call of ['', 'get', 'getOrSet', 'delete']) {
      expect(await worker.ask(`/shared/${call}`), call).toBe('EDGE_RUNTIME')
    }
  })

  it('close() waits for a background refresh in waitUntil, which can still use the cache', async () => {
    const first = worker.ask('/refresh/renewed')
    ;(await sourceRequest('renewed')).end('old')
    expect(await first).toBe('old')
    await until(async () => {
      expect(await worker.ask('/refresh/renewed')).toBe('old')
      expect(requests.get('renewed')!.length).toBeGreaterThan(1)
    })
    ;(await sourceRequest('renewed', 2)).end('new')
    await until(async () => expect(await worker.ask('/refresh/renewed')).toBe('new'))
  })
})

it.runIf(requireRedis())("the manual's Worker gets hits, and responds while Redis is down", async () => {
  const redis = await startRedisServer()
  const file = 'dist/printed-worker.ts'
  // A random name identifies each load.
  const recipe = blockWith('frameworks.md', 'ctx.waitUntil').replace("'Tea'", 'crypto.randomUUID()')
  mkdirSync(new URL('dist', import.meta.url), { recursive: true })
  writeFileSync(new URL(file, import.meta.url), recipe)
  const worker = await startWorker(program, folder, {
    file,
    date: '2026-04-01',
    bindings: { REDIS_URL: `text = "redis://127.0.0.1:${redis.port}"` },
    fields: 'compatibilityFlags = ["nodejs_compat"],',
  })
  onTestFinished(() => worker.stop())
  const products = [{ name: expect.any(String) }]
  expect(await worker.ask('/')).toEqual(products)
  await until(async () => expect(await worker.ask('/')).toEqual(await worker.ask('/')))
  await redis.kill()
  expect(await worker.ask('/')).toEqual(products)
})
