/** Real Next.js servers over the handlers of `@mtaio/core/next`, with a local cache and with Redis. Needs `npm run build`. */
import { execFileSync } from 'node:child_process'
import { readFileSync, rmSync } from 'node:fs'
import { createServer, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { createCacheHandler } from '@mtaio/core/next'
import { DistributedCache } from '@mtaio/distributed'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { fillMemory } from '#kit/faults/server-trouble.js'
import { drawnCases } from '#kit/random-cases.js'
import { command } from '#kit/servers/redis-topologies.js'
import { textOf } from '../../../packages/distributed/src/redis/transport/protocol/reply.js'
import { many } from '../adapters/next-server.js'
import { type DistantRedis, KINDS, startDistantRedis } from '../adapters/shared-cache.js'
import { loadRecipe } from './framework-recipe.js'
import { startServer } from './server.js'

const folder = fileURLToPath(new URL('next', import.meta.url))
const edgeFolder = fileURLToPath(new URL('next-edge', import.meta.url))
const next = fileURLToPath(new URL('node_modules/next/dist/bin/next', import.meta.url))

let runs = 0
/** The data source waits for this promise before it responds. */
let gate = Promise.resolve()
const answer = async (response: ServerResponse, text: string) => {
  await gate
  response.end(text)
}
/** The data source's response to `/version`. */
let version = 'old'
const source = createServer(({ url }, response) => {
  void answer(response, url!.startsWith('/version') ? version : `run ${++runs}`)
}).listen(0, '127.0.0.1')
let redis: DistantRedis | undefined
const stops: (() => void)[] = []
/** What each server has printed, by its address. */
const outputs = new Map<string, () => string>()

beforeAll(async () => {
  if (KINDS.includes('Redis')) redis = await startDistantRedis()
  if (redis) {
    // The builds start with a used cache: its log has dropped rows, and contains a prerendered page's tag.
    const cache = new DistributedCache({ nodes: redis.address, operationTimeout: '20s' })
    await new (createCacheHandler(cache))().revalidateTag([...many(6000, 'past'), 'built-kept'])
    await cache.close()
  }
  for (const cwd of [folder, edgeFolder]) {
    // Build without Redis, as a container image build would. Only the build receives the deployment ID.
    const env = { ...environment(), PHASE: 'build', NEXT_DEPLOYMENT_ID: cwd === folder ? 'monday' : 'tuesday' }
    execFileSync(process.execPath, [next, 'build'], { cwd, stdio: 'pipe', env })
  }
})
const buildIdOf = (cwd: string) => readFileSync(`${cwd}/.next/BUILD_ID`, 'utf8')
afterAll(async () => {
  for (const stop of stops) stop()
  source.close()
  await redis?.stop()
})

const environment = (nodes = '') => ({
  ...process.env,
  NODE_ENV: 'production' as const,
  NEXT_TELEMETRY_DISABLED: '1',
  NODES: nodes,
  PHASE: 'server',
  SOURCE: `http://127.0.0.1:${(source.address() as AddressInfo).port}`,
})

/** Returns the address of a new server. */
async function start(kind: string, cwd = folder, address = redis?.address): Promise<string> {
  const args = [next, 'start', '-H', '127.0.0.1', '-p', '0']
  const { url, stop, output } = startServer(process.execPath, args, {
    cwd,
    env: environment(kind === 'Redis' ? address : ''),
  })
  stops.push(stop)
  outputs.set(await url, output)
  return url
}

async function read(server: string, path: string): Promise<string> {
  const response = await fetch(server + path)
  const text = await response.text()
  expect(response.status, text).toBe(200)
  return /<p[^>]*>(.*?)<\/p>/.exec(text)?.[1] ?? text
}

/** Next.js responds before it forwards a revalidation, so this also revalidates `/witness` and waits for it to change. */
async function revalidate(server: string, query: string): Promise<void> {
  const before = await settled(server, '/witness')
  await read(server, `/revalidate?${query}&witness`)
  await expect.poll(() => read(server, '/witness'), PATIENCE).not.toBe(before)
  await read(server, '/api/revalidated')
}

async function stateOf(server: string, path: string): Promise<string | null> {
  const response = await fetch(server + path)
  await response.arrayBuffer()
  return response.headers.get('x-nextjs-cache')
}

/** Returns a page once it's cached. Next.js responds before it has stored a page's data. */
async function settled(server: string, path: string): Promise<string> {
  // A tagged page from the build is stale on a new cache, and stays the same until it has been regenerated.
  await expect.poll(() => stateOf(server, path), PATIENCE).not.toBe('STALE')
  let page = await read(server, path)
  const isKept = async () => {
    const before = page
    page = await read(server, path)
    return page === before
  }
  await expect.poll(isKept, PATIENCE).toBe(true)
  return page
}

const PATIENCE = { timeout: 20_000 }

const PAGES = [
  ['a page that is rendered once an hour', '/isr', 'revalidate?tag=isr'],
  ['a page that is revalidated by its path', '/isr', 'revalidate?path=/isr'],
  ['a page of the pages router', '/old', 'api/renew'],
  ['a response of fetch', '/fetched', 'revalidate?tag=fetched'],
  ["a function with 'use cache'", '/used', 'revalidate?tag=used'],
  ["a function with 'use cache: remote'", '/remote', 'revalidate?tag=remote'],
] as const

describe.each(KINDS)('Next.js servers over %s', (kind) => {
  let first: string
  let last: string
  beforeAll(async () => {
    const servers = await Promise.all(Array.from({ length: kind === 'Redis' ? 2 : 1 }, () => start(kind)))
    first = servers[0]!
    last = servers.at(-1)!
  })

  // Only Redis has a revalidation log that predates the build, so only there can a tagged page be trusted.
  const kept = kind === 'Redis' ? '/built/kept' : '/built/untagged'

  it.each([kept, '/built-old/kept', '/feed'])('%s is served from the prerendered build', async (path) => {
    const built = await read(first, path)
    expect(built).toMatch(/^build /)
    await revalidate(last, 'tag=unrelated')
    expect(await read(last, path)).toBe(built)
    expect((await fetch(last + path)).headers.get('x-nextjs-cache')).toBe('HIT')
  })

  it('prerendered routes serve their navigation and prefetch payloads, headers, and fallbacks', async () => {
    const built = await read(first, kept)
    const payload = async (headers: Record<string, string>) => (await fetch(first + kept, { headers })).text()
    expect(await payload({ rsc: '1' })).toContain(built)
    const segment = '/built/$d$name/__PAGE__'
    const prefetch = { rsc: '1', 'next-router-prefetch': '1', 'next-router-segment-prefetch': segment }
    expect(await payload(prefetch)).toContain(built)
    expect((await fetch(`${first}/feed`)).headers.get('x-feed')).toBe('yes')
    expect((await fetch(`${first}/built/unknown`)).status).toBe(404)
    expect(await read(first, '/built-old/unknown')).toBe('fallback')
  })

  it.each([
    ['/built/tag', '/revalidate?tag=built-tag'],
    ['/built/stale', '/revalidate?tag=built-stale&profile=max'],
    ['/built/path', '/revalidate?path=/built/path'],
    ['/built-old/renewed', '/api/renew?path=/built-old/renewed'],
  ])('the prerendered %s stays invalid after its revalidated replacement is evicted', async (path, revalidation) => {
    expect(await read(first, path)).toMatch(/^build /)
    await read(last, revalidation)
    await expect.poll(() => read(first, path), PATIENCE).toMatch(/^server /)
    await read(last, '/api/evict')
    expect(await read(first, path)).not.toMatch(/^build /)
  })

  it("a newly started server doesn't serve a prerendered page that was already revalidated", async () => {
    await revalidate(first, 'tag=built-restart')
    const restarted = await start(kind)
    expect(await read(restarted, '/built/restart')).toMatch(/^server /)
    expect(await read(restarted, kept)).toMatch(/^build /)
  })

  it('after the cache restarts empty, a revalidated page is regenerated, and untagged pages stay', async () => {
    await read(first, '/revalidate?tag=built-emptied')
    await expect.poll(() => read(first, '/built/emptied'), PATIENCE).toMatch(/^server /)
    // A new container has only the build's files.
    rmSync(`${folder}/.next/server/mtaio-revalidated`, { recursive: true, force: true })
    const empty = kind === 'Redis' ? await startDistantRedis() : undefined
    onTestFinished(() => empty?.stop())
    const restarted = await start(kind, folder, empty?.address)
    const untagged = () =>
      Promise.all(['/built/untagged', '/built-old/kept', '/feed'].map((path) => read(restarted, path)))
    const built = await untagged()
    await expect.poll(() => read(restarted, '/built/emptied'), PATIENCE).toMatch(/^server /)
    expect(await settled(restarted, '/built/emptied')).toMatch(/^server /)
    expect(await untagged()).toEqual(built)
    for (const page of built) expect(page).toMatch(/^build /)
  })

  it('edge runtime routes share and revalidate cached data', async () => {
    const one = await start(kind, edgeFolder)
    const two = kind === 'Redis' ? await start(kind, edgeFolder) : one
    const before = await settled(one, '/edge')
    expect(await read(two, '/edge')).toBe(before)
    await read(two, '/revalidate')
    await expect.poll(() => read(one, '/edge'), PATIENCE).not.toBe(before)
  })

  it.each(PAGES)("%s is cached for all servers until it's revalidated", async (_name, path, revalidation) => {
    const before = await settled(first, path)
    expect([await read(last, path), await read(first, path)]).toEqual([before, before])
    await read(last, `/${revalidation}`)
    await expect.poll(() => read(first, path), PATIENCE).not.toBe(before)
    // A revalidation's later steps also expire what was rendered after its first.
    await read(last, '/api/revalidated')
    const after = await settled(first, path)
    expect([await read(last, path), await read(first, path)]).toEqual([after, after])
  })

  it("a fetch response is fetched again if its tag is revalidated while it's in flight", async () => {
    await revalidate(first, 'tag=fetched')
    let open = () => {}
    gate = new Promise((resolve) => (open = resolve))
    const runsBefore = runs
    const pending = read(first, '/fetched')
    await expect.poll(() => runs).toBe(runsBefore + 1)
    await revalidate(last, 'tag=fetched')
    open()
    expect(await read(last, '/fetched')).not.toBe(await pending)
    expect(await read(first, '/fetched')).not.toBe(await pending)
  })

  it.each(['isr', 'fetched', 'used'])(
    '/%s is served stale and refreshed in the background after revalidateTag(tag, "max")',
    async (name) => {
      const before = await settled(first, `/${name}`)
      await revalidate(first, `tag=${name}&profile=max`)
      expect(await read(last, `/${name}`)).toBe(before)
      await expect.poll(() => read(last, `/${name}`)).not.toBe(before)
    },
  )

  it('optimized images are cached for all servers', async () => {
    const image = async (server: string) => {
      const response = await fetch(`${server}/_next/image?url=%2Fpicture.png&w=64&q=75`, {
        headers: { accept: 'image/webp' },
      })
      const { length } = new Uint8Array(await response.arrayBuffer())
      return [response.headers.get('content-type'), length, response.headers.get('x-nextjs-cache')]
    }
    const [type, length, state] = await image(first)
    expect([type, state]).toEqual(['image/webp', 'MISS'])
    await expect.poll(() => image(last)).toEqual([type, length, 'HIT'])
  })
})

describe.runIf(KINDS.includes('Redis'))('Next.js servers that share one Redis', () => {
  let first: string
  let last: string
  beforeAll(async () => {
    ;[first, last] = await Promise.all([start('Redis'), start('Redis')])
  })

  it('two builds cache their pages separately, and a revalidation in one applies to the other', async () => {
    expect(buildIdOf(edgeFolder)).toBe(buildIdOf(folder))
    const other = await start('Redis', edgeFolder)
    expect(await settled(first, '/lazy/deployed')).toMatch(/^next /)
    const before = await settled(other, '/lazy/deployed')
    expect(before).toMatch(/^next-edge /)
    expect(await read(last, '/lazy/deployed')).toMatch(/^next /)
    await read(first, '/revalidate?path=/lazy/deployed')
    await expect.poll(() => read(other, '/lazy/deployed'), PATIENCE).not.toBe(before)
  })

  it("the documented freeBuild recipe deletes a build's pages and 'use cache' results, but not fetch data", async () => {
    const cache = new DistributedCache({ nodes: redis!.address, operationTimeout: '20s' })
    onTestFinished(() => cache.close())
    const paths = ['/lazy/freed', '/used']
    const before = await Promise.all(paths.map((path) => settled(first, path)))
    const data = await settled(first, '/fetched')
    // A deleted entry leaves a tombstone for a few minutes.
    const countLasting = async (pattern: string) => {
      const script =
        "local n = 0 for _, k in ipairs(redis.call('KEYS', ARGV[1])) do n = n + (redis.call('TTL', k) > 3600 and 1 or 0) end return n"
      return Number(await command(redis!, 'EVAL', script, '0', pattern))
    }
    const counts = () => Promise.all(['mtaio/next:build:*:monday:*', 'mtaio/next-use-cache:*'].map(countLasting))
    expect(await counts()).not.toContain(0)
    const { freeBuild } = loadRecipe<{ freeBuild(cache: DistributedCache, ...ids: string[]): Promise<void> }>(
      'freeBuild',
      { page: 'nextjs.md' },
    )
    await freeBuild(cache, buildIdOf(folder), 'monday')
    expect(await counts()).toEqual([0, 0])
    for (const [index, path] of paths.entries()) expect(await read(first, path)).not.toBe(before[index])
    expect(await read(first, '/fetched')).toBe(data)
  })

  describe('when one server renders while another revalidates', () => {
    let distant: string
    beforeAll(async () => {
      // The proxy delays each step of this server's revalidations, which gives the other server time to render.
      const proxy = await FaultProxy.open(redis!.port)
      proxy.delay = 10
      distant = await start('Redis', folder, `127.0.0.1:${proxy.port}`)
      return () => proxy.close()
    })

    it.each([
      ['fetch', 'tag'],
      ['fetch', 'path'],
      ['use-cache', 'tag'],
      ['use-cache', 'path'],
    ])('no page stays stale when its %s data is revalidated by %s', async (kind, by) => {
      for (const round of drawnCases(3).map((index) => `${kind}-${by}-${index}`)) {
        const pathOf = (name: number) => `/raced/${kind}/${round}/${name}`
        const paths = [pathOf(0)]
        version = 'old'
        await expect.poll(() => read(last, pathOf(0)).then(() => stateOf(distant, pathOf(0))), PATIENCE).toBe('HIT')
        version = 'new'
        await read(distant, by === 'tag' ? `/revalidate?tag=${round}&profile=max` : `/revalidate?path=${pathOf(0)}`)
        const visit = async () => {
          // With 'max', an existing page isn't rendered again until the revalidation arrives, so also request a new
          // page.
          if (by === 'tag') paths.push(pathOf(paths.length))
          return (await Promise.all([read(last, pathOf(0)), read(last, paths.at(-1)!)]))[0]
        }
        await expect.poll(visit, { ...PATIENCE, interval: 1 }).toBe('new')
        const all = () => Promise.all([last, distant].flatMap((server) => paths.map((path) => read(server, path))))
        await expect.poll(all, PATIENCE).not.toContain('old')
      }
    })
  })

  it("a server action's updateTag succeeds while Redis is down, and takes effect after recovery", async () => {
    const server = await start('Redis')
    const before = await settled(last, '/isr')
    const body = new FormData()
    body.set(/name="(\$ACTION_ID_\w+)"/.exec(await read(server, '/action'))![1]!, '')
    const cut = { what: 'cut' } as const
    redis!.proxy.begin(cut)
    onTestFinished(() => redis!.proxy.end(cut))
    const response = await fetch(`${server}/action`, { method: 'POST', body, headers: { origin: server } })
    expect(response.status, await response.text()).toBe(200)
    await expect.poll(outputs.get(server)!, PATIENCE).toContain('a revalidation has failed')
    redis!.proxy.end(cut)
    // Every render also differs while a server can't reach Redis, so wait for a cached page before comparing.
    const isRenewed = async () => (await settled(last, '/isr')) !== before
    await expect.poll(isRenewed, PATIENCE).toBe(true)
  })

  it('Redis traffic for a miss and a revalidation grows by under 20 kB after 1,000 revalidated tags', async () => {
    const moved = async () => {
      const stats = textOf(await command(redis!, 'INFO', 'stats'))
      return [...stats.matchAll(/^total_net_(?:in|out)put_bytes:(\d+)/gm)].reduce((sum, [, bytes]) => sum + +bytes!, 0)
    }
    const bytesOf = async (name: string) => {
      const before = await moved()
      await read(first, `/lazy/${name}`)
      await expect.poll(() => stateOf(last, `/lazy/${name}`), { ...PATIENCE, interval: 500 }).toBe('HIT')
      await read(first, `/revalidate?path=/lazy/${name}`)
      await expect.poll(() => stateOf(first, `/lazy/${name}`), { ...PATIENCE, interval: 500 }).not.toBe('HIT')
      return (await moved()) - before
    }
    const before = await bytesOf('early')
    await revalidate(first, `tag=${many(1000, 't')}`)
    // That revalidation's background work must not count toward the next measurement.
    const movedInASecond = async () => {
      const start = await moved()
      await sleep(1000)
      return (await moved()) - start
    }
    await expect.poll(movedInASecond, PATIENCE).toBeLessThan(10_000)
    // One copy of all rows would be 25 kB.
    expect(await bytesOf('later')).toBeLessThan(before + 20_000)
  })

  it('unrelated pages stay cached when eight servers revalidate concurrently', async () => {
    const caches = Array.from(
      { length: 6 },
      () => new DistributedCache({ nodes: redis!.address, operationTimeout: '20s' }),
    )
    onTestFinished(async () => void (await Promise.all(caches.map((cache) => cache.close()))))
    const revalidators = [
      ...[first, last].map((server) => (tag: string) => read(server, `/revalidate?tag=${tag}&profile=max`)),
      ...caches
        .map((cache) => new (createCacheHandler(cache))())
        .map((handler) => (tag: string) => handler.revalidateTag(tag)),
    ]
    const kept = await settled(first, '/lazy/kept')
    await Promise.all(
      revalidators.map(async (revalidateTag, server) => {
        for (const tag of many(15, `server-${server}-`)) await revalidateTag(tag)
      }),
    )
    expect(await read(last, '/lazy/kept')).toBe(kept)
    expect(await read(last, '/built/unread')).toMatch(/^build /)
  })

  it.each(['away', 'full'])(
    'revalidations made while Redis is %s apply after recovery, even to prerendered pages',
    async (trouble) => {
      const paths = ['/isr', `/lazy/${trouble}`, `/built/${trouble}-tag`]
      const before = await Promise.all(paths.map((path) => settled(last, path)))
      const kept = await settled(last, '/lazy/kept')
      const cut = { what: 'cut' } as const
      const mend = trouble === 'full' ? await fillMemory(redis!.server) : () => redis!.proxy.end(cut)
      onTestFinished(async () => void (await mend()))
      if (trouble === 'away') redis!.proxy.begin(cut)
      await read(first, `/revalidate?tag=isr,built-${trouble}-tag&profile=max`)
      for (const path of [`/lazy/${trouble}`, `/built/${trouble}-path`]) await read(first, `/revalidate?path=${path}`)
      // Next.js responds before it revalidates, so keep Redis failing until the revalidations have been attempted.
      if (trouble === 'away') await expect.poll(outputs.get(first)!, PATIENCE).toContain('a revalidation has failed')
      else await expect.poll(() => read(last, `/built/${trouble}-path`), PATIENCE).toMatch(/^server /)
      await mend()
      await expect.poll(() => read(last, '/lazy/kept'), PATIENCE).toBe(kept)
      for (const [index, path] of paths.entries()) {
        await expect.poll(() => read(last, path), PATIENCE).not.toBe(before[index])
      }
      await expect.poll(() => read(last, `/built/${trouble}-path`), PATIENCE).toMatch(/^server /)
    },
  )

  it("a page that's regenerated while Redis is full doesn't stay the build's version", async () => {
    const full = await startDistantRedis()
    const cache = new DistributedCache({ nodes: full.address, operationTimeout: '20s' })
    onTestFinished(() => cache.close().then(full.stop))
    const server = await start('Redis', folder, full.address)
    let open = () => {}
    gate = new Promise((resolve) => (open = resolve))
    onTestFinished(() => open())
    const runsBefore = runs
    expect(await read(server, '/timed')).toMatch(/^build /)
    await expect.poll(() => runs, PATIENCE).toBe(runsBefore + 1)
    await fillMemory(full.server)
    // Each revalidation on a full server deletes a shard of the log. This has the effect of many.
    await cache.namespace('next-log').deleteMany(many(256, 'shard:'))
    open()
    await expect.poll(() => read(server, '/timed'), PATIENCE).toMatch(/^server /)
  })

  it('pages are rendered uncached while Redis is down, and only one warning is logged', async () => {
    const server = await start('Redis')
    await read(server, '/isr')
    await redis!.stop()
    for (const [, path] of PAGES) {
      // Next.js shares a render with later requests until its write has failed.
      const before = await read(server, path)
      await expect.poll(() => read(server, path), PATIENCE).not.toBe(before)
    }
    const image = await fetch(`${server}/_next/image?url=%2Fpicture.png&w=64&q=75`)
    expect([image.status, image.headers.get('x-nextjs-cache')]).toEqual([200, 'MISS'])
    const output = outputs.get(server)!()
    expect(output.match(/MTAIOWarning/g), output).toHaveLength(1)
    expect(output).not.toMatch(/^\s+at /m)
  })
})
