/**
 * The Next.js handlers during outages, deployments, and upgrades. tests/integrations/frameworks runs the main cases in
 * real servers.
 */
import { copyFile, readdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { type Cache, TTLCache } from '@mtaio/core'
import { createCacheHandler, createUseCacheHandler } from '@mtaio/core/next'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { fillMemory } from '#kit/faults/server-trouble.js'
import { command } from '#kit/servers/redis-topologies.js'
import { oldBuild } from '../../releases/old-build.js'
import { build, DATA, many, PAGE, page, serverOver, stateOf } from './next-server.js'
import { KINDS, sharedCaches } from './shared-cache.js'

const { open, redis } = sharedCaches()
const PATIENCE = { timeout: 15_000 }
const MAX = { expire: 31_536_000 }
const CUT = { what: 'cut' } as const

describe('Next.js builds that share a namespace', () => {
  async function twoBuilds() {
    const cache = new TTLCache()
    const contexts = [await build('old'), await build('new')].map((context) => ({ ...context, flushToDisk: false }))
    return contexts.map((context) => serverOver(cache, context)) as [
      ReturnType<typeof serverOver>,
      ReturnType<typeof serverOver>,
    ]
  }

  it('keep their pages separate, but share fetch data', async () => {
    const [older, newer] = await twoBuilds()
    for (const key of ['/a', '/built']) await older().set(key, page('old', 'a'), PAGE)
    await older().set('data', DATA)
    expect(await newer().get('/a', PAGE)).toBeNull()
    expect((await newer().get('/built', PAGE))?.value.html).toBe('of the build')
    expect(stateOf(await newer().get('data', { kind: 'FETCH' }))).toBe('hit')
    await newer().set('/a', page('new', 'a'), PAGE)
    expect((await older().get('/a', PAGE))?.value.html).toBe('old')
  })

  it("see each other's revalidateTag and res.revalidate() calls", async () => {
    const [older, newer] = await twoBuilds()
    for (const name of ['a', 'b', 'c']) await newer().set(`/${name}`, page('new', name), PAGE)
    await older().revalidateTag(['a', 'built'])
    await older().revalidateTag('b', MAX)
    await older({ _requestHeaders: { 'x-prerender-revalidate': 'id' } }).set('/c', page('old', 'c'), PAGE)
    const read = async (key: string) => stateOf(await newer().get(key, PAGE))
    expect(await Promise.all(['/a', '/b', '/c', '/built'].map(read))).toEqual(['miss', 'stale', 'miss', 'miss'])
  })

  it('keep their pages separate by deploymentId when they have the same BUILD_ID', async () => {
    onTestFinished(() => void vi.unstubAllEnvs())
    const [cache, context] = [new TTLCache(), await build()]
    vi.stubEnv('NEXT_DEPLOYMENT_ID', 'monday')
    await serverOver(cache, context)().set('/a', page('old'), PAGE)
    expect(stateOf(await serverOver(cache, context)().get('/a', PAGE))).toBe('hit')
    vi.stubEnv('NEXT_DEPLOYMENT_ID', 'tuesday')
    expect(await serverOver(cache, context)().get('/a', PAGE)).toBeNull()
  })

  async function deployment(deploymentId: string) {
    const context = await build('same')
    await writeFile(join(context.serverDistDir, '../routes-manifest.json'), JSON.stringify({ deploymentId }))
    return context
  }

  /** Returns a build's 'use cache' results. Each call creates a request handler first, as Next.js does. */
  function resultsOf(cache: Cache, context: object, create = createUseCacheHandler) {
    const [request, results] = [serverOver(cache, context), create(cache)]
    const times = { stale: 30, timestamp: Date.now() - 1000, expire: 3600, revalidate: 900 }
    const keyOf = (id: string) => request() && JSON.stringify(['function', [], [id]])
    return {
      set: (id: string) =>
        results.set(keyOf(id), Promise.resolve({ value: new Response('a').body!, tags: [], ...times })),
      has: async (id: string) => (await results.get(keyOf(id))) !== undefined,
    }
  }

  it('keep their entries separate by a deploymentId that was set only at build time', async () => {
    const [cache, monday, tuesday] = [new TTLCache(), await deployment('monday'), await deployment('tuesday')]
    await serverOver(cache, monday)().set('/a', page('old'), PAGE)
    expect(await serverOver(cache, tuesday)().get('/a', PAGE)).toBeNull()
    // In this case, Next.js puts only the BUILD_ID in its 'use cache' keys.
    await resultsOf(cache, monday).set('same')
    expect([await resultsOf(cache, monday).has('same'), await resultsOf(cache, tuesday).has('same')]).toEqual([
      true,
      false,
    ])
    onTestFinished(() => void vi.unstubAllEnvs())
    vi.stubEnv('NEXT_DEPLOYMENT_ID', 'monday')
    expect(stateOf(await serverOver(cache, monday)().get('/a', PAGE))).toBe('hit')
  })

  it("share 'use cache' results whose keys contain no build ID", async () => {
    const cache = new TTLCache()
    await resultsOf(cache, await deployment('monday')).set('hash of the code')
    expect(await resultsOf(cache, await deployment('tuesday')).has('hash of the code')).toBe(true)
  })

  it("read 'use cache' results stored by release 1.2.0, unless they could belong to another build", async () => {
    const release = await (await oldBuild('1.2.0')).load('@mtaio/core/next')
    const [cache, context] = [new TTLCache(), await deployment('monday')]
    const ids = ['monday', 'same']
    for (const id of ids) await resultsOf(cache, context, release.createUseCacheHandler).set(id)
    expect(await Promise.all(ids.map(resultsOf(cache, context).has))).toEqual([true, false])
    expect(await resultsOf(cache, await build('same')).has('same')).toBe(true)
  })
})

describe.each(KINDS)('a new Next.js build over %s', (kind) => {
  const htmlOf = async (server: ReturnType<typeof serverOver>) => (await server().get('/built', PAGE))?.value.html
  const clock = () => performance.timeOrigin + performance.now()
  async function buildAt(time: number | string) {
    const context = await build('new')
    await writeFile(join(context.serverDistDir, 'app/mtaio-build-time'), `${time}`)
    return context
  }

  const PASTS: Record<string, (cache: Cache, server: ReturnType<typeof serverOver>) => Promise<unknown>> = {
    'a revalidation of their tag': (_, server) => server().revalidateTag('built'),
    'more revalidations than the log holds': (_, server) => server().revalidateTag(many(6000, 'other')),
    'a loss of all data': async (cache, server) => {
      await server().get('/built', PAGE)
      await cache.clear()
      await server().get('/built', PAGE)
    },
  }

  it.each(Object.keys(PASTS))('serves its prerendered page despite %s before the build', async (past) => {
    const [first, second] = await open(kind)
    await PASTS[past]!(first, serverOver(first, await build('old')))
    const context = { ...(await buildAt(clock())), flushToDisk: false }
    const server = serverOver(second, context)
    expect(stateOf(await server().get('/built', PAGE))).toBe('hit')
    expect(await htmlOf(server)).toBe('of the build')
    await server().set('/built', page('new', 'built'), PAGE)
    await second.namespace('next').clear()
    expect(await htmlOf(server)).toBeUndefined()
  })

  it.each([
    ['stale', '_N_T_/built,products'],
    ['hit', '_N_T_/layout,_N_T_/built'],
    ['hit', ''],
  ])('reads a prerendered page as %s with the tags "%s" if the cache started empty afterward', async (state, tags) => {
    const [cache] = await open(kind)
    const server = serverOver(cache, await build('new', tags))
    const request = server()
    expect(stateOf(await request.get('/built', PAGE))).toBe(state)
    await request.set('/built', page('new', tags), PAGE)
    expect([stateOf(await server().get('/built', PAGE)), await htmlOf(server)]).toEqual(['hit', 'new'])
  })

  it.each([
    ['began before it', () => clock() - 1000],
    ['has a time that is yet to come', () => clock() + 3_600_000],
    ['has no time', () => 'damaged'],
  ])('stops serving a prerendered page after a revalidation if the build %s', async (_name, timeOf) => {
    const [first, second] = await open(kind)
    const context = await buildAt(timeOf())
    await serverOver(first)().revalidateTag('built')
    expect(await htmlOf(serverOver(second, context))).toBeUndefined()
  })
})

it('the cache handler writes the build time file only during next build', async () => {
  const context = await build()
  const files = () => readdir(join(context.serverDistDir, 'app'))
  await serverOver(new TTLCache(), context)().get('/built', PAGE)
  expect(await files()).not.toContain('mtaio-build-time')
  onTestFinished(() => void vi.unstubAllEnvs())
  vi.stubEnv('NEXT_PHASE', 'phase-production-build')
  serverOver(new TTLCache(), context)()
  await expect.poll(files, PATIENCE).toContain('mtaio-build-time')
})

describe.runIf(KINDS.includes('Redis'))('Next.js handlers on Redis', () => {
  async function twoServers() {
    const caches = await open('Redis', { operationTimeout: '2s' })
    for (const cache of caches) cache.on('error', () => {})
    const context = await build()
    const onError = vi.fn()
    const first = serverOver(caches[0], context, createCacheHandler, { onError })
    return [first, serverOver(caches[1], context), caches, onError] as const
  }

  function cut(): () => void {
    const mend = () => redis().proxy.end(CUT)
    redis().proxy.begin(CUT)
    onTestFinished(mend)
    return mend
  }

  it.each([
    ['miss', undefined],
    ['stale', MAX],
  ])('after an outage, only the entries revalidated during it read as %s', async (state, durations) => {
    const [first, second, , onError] = await twoServers()
    for (const name of ['a', 'b']) await first().set(`/${name}`, page(name, name), PAGE)
    await first().set('data', DATA)
    const mend = cut()
    await first().revalidateTag(['a', 'built', '_N_T_/path'], durations)
    expect(onError).toHaveBeenCalledOnce()
    mend()
    const states = async (server: typeof first) => {
      const reads: [string, object?][] = [
        ['/b'],
        ['/a'],
        ['/built'],
        ['data', { kind: 'FETCH', softTags: ['_N_T_/path'] }],
      ]
      return Promise.all(reads.map(async ([key, context = PAGE]) => stateOf(await server().get(key, context))))
    }
    // The server that revalidated never reports a hit for these entries, even right after the outage.
    const seen: string[] = []
    await expect
      .poll(async () => {
        const [own, others] = await Promise.all([states(first), states(second)])
        seen.push(...own.slice(1))
        return [own, others]
      }, PATIENCE)
      .toEqual(Array(2).fill(['hit', state, state, state]))
    expect(seen).not.toContain('hit')
  })

  it("a revalidation during an outage marks a 'use cache' result stale after recovery", async () => {
    const [, , caches, onError] = await twoServers()
    const [first, second] = caches.map((cache) => createUseCacheHandler(cache, { onError }))
    const times = { stale: 30, timestamp: Date.now() - 1000, expire: 3600, revalidate: 900 }
    await first!.set('key', Promise.resolve({ value: new Response('a').body!, tags: ['a'], ...times }))
    const mend = cut()
    await first!.updateTags(['a'], MAX)
    expect(onError).toHaveBeenCalledOnce()
    mend()
    await expect.poll(() => second!.get('key'), PATIENCE).toMatchObject({ revalidate: -1 })
  })

  it('onError reports a queued revalidation that is lost because the cache closes', async () => {
    const [first, , [cache], onError] = await twoServers()
    cut()
    await first().revalidateTag('a')
    await cache.close()
    await expect.poll(() => onError.mock.lastCall?.[0].name, PATIENCE).toBe('CacheClosedError')
  })

  it('revalidating more than 10,000 tags during an outage invalidates every page', async () => {
    const [first, second] = await twoServers()
    for (const name of ['a', 'b']) await first().set(`/${name}`, page(name, name), PAGE)
    const mend = cut()
    await first().revalidateTag([...many(10_000, 'tag'), 'a'], MAX)
    mend()
    const render = async () => {
      const request = first()
      if (!(await request.get('/a', PAGE))) await request.set('/a', page('new', 'a'), PAGE)
      return (await second().get('/a', PAGE))?.value.html
    }
    await expect.poll(render, PATIENCE).toBe('new')
    expect(await second().get('/b', PAGE)).toBeNull()
  })

  it.each([[undefined], [MAX]])(
    'a revalidation with %j applies immediately while Redis is full, and persists afterward',
    async (durations) => {
      const [first, second] = await twoServers()
      for (const name of ['a', 'b']) await first().set(`/${name}`, page(name, name), PAGE)
      const free = await fillMemory(redis().server)
      onTestFinished(async () => void (await free()))
      await first().revalidateTag(['a', 'built'], durations)
      const states = () =>
        Promise.all(['/a', '/built', '/b'].map(async (key) => stateOf(await second().get(key, PAGE))))
      expect(await states()).toEqual(['miss', 'miss', 'hit'])
      await free()
      expect(await states()).toEqual(['miss', 'miss', 'hit'])
    },
  )

  it("none of 300 pages that are regenerated while Redis is full stays the build's version", async () => {
    const [cache] = await open('Redis')
    cache.on('error', () => {})
    const context = await build('first', '')
    const paths = many(300, '/page-')
    const fileOf = (path: string, extension: string) => `${context.serverDistDir}/app${path}.${extension}`
    for (const extension of ['html', 'rsc', 'meta']) {
      await Promise.all(paths.map((path) => copyFile(fileOf('/built', extension), fileOf(path, extension))))
    }
    const server = serverOver(cache, context, createCacheHandler, { onError: () => {} })
    const countBuilt = async () => {
      const found = await Promise.all(paths.map((path) => server().get(path, PAGE)))
      return found.filter((entry) => entry?.value.html === 'of the build').length
    }
    expect(await countBuilt()).toBe(300)
    const free = await fillMemory(redis().server)
    onTestFinished(async () => void (await free()))
    for (let from = 0; from < paths.length; from += 30) {
      await Promise.all(paths.slice(from, from + 30).map((path) => server().set(path, page('new'), PAGE)))
    }
    expect(await countBuilt()).toBe(0)
    await free()
    expect(await countBuilt()).toBe(0)
  })

  it('a revalidation that a Redis ACL rejects is retried once the permission is restored', async () => {
    const [first, second, , onError] = await twoServers()
    await first().set('/a', page('a', 'a'), PAGE)
    const scripts = (rule: string) => command(redis().server, 'ACL', 'SETUSER', 'default', rule)
    onTestFinished(async () => void (await scripts('+@all')))
    await scripts('-@scripting')
    await first().revalidateTag('a', MAX)
    expect(onError).toHaveBeenCalledOnce()
    await scripts('+@all')
    await expect.poll(async () => stateOf(await second().get('/a', PAGE)), PATIENCE).toBe('stale')
  })

  it('evicting every shard of the revalidation log causes one extra miss, not one per shard', async () => {
    const [first, second, [cache]] = await twoServers()
    await first().revalidateTag('built')
    await cache.namespace('next-log').deleteMany(many(256, 'shard:'))
    const states: string[] = []
    for (const key of many(10, '/')) {
      const request = first()
      await request.get(key, PAGE)
      await request.set(key, page('new', key), PAGE)
      states.push(stateOf(await second().get(key, PAGE)))
    }
    expect(states).toEqual(['miss', ...Array(9).fill('hit')])
    expect(await second().get('/built', PAGE)).toBeNull()
  })

  it('other tags stay valid when eight servers revalidate one tag concurrently', async () => {
    const [first, , [cache]] = await twoServers()
    await first().set('data', DATA)
    const servers = Array.from({ length: 8 }, () => serverOver(cache))
    for (const durations of [MAX, undefined, MAX]) {
      await Promise.all([...servers, ...servers, ...servers].map((server) => server().revalidateTag('hot', durations)))
    }
    // With this many tags, every shard is covered.
    expect(stateOf(await first().get('data', { kind: 'FETCH', softTags: many(2000, '_N_T_/') }))).toBe('hit')
    expect(await first().get('data', { kind: 'FETCH', softTags: ['hot'] })).toBeNull()
  })

  it('entries stored by release 1.1.0 stay readable, and its revalidations still apply', async () => {
    const [, newer, [cache]] = await twoServers()
    const release = await (await oldBuild('1.1.0')).load('@mtaio/core/next')
    const older = serverOver(cache, await build(), release.createCacheHandler)
    const html = (id: string) => `<script src="/_next/static/chunks/1.js"></script>"b":"${id}"`
    for (const name of ['kept', 'expired', 'stale', 'later'])
      await older().set(`/${name}`, page(html('first'), name), PAGE)
    await older().set('/other-build', page(html('other')), PAGE)
    await older().set('data', DATA, { tags: ['data'] })
    await older().revalidateTag(['expired', 'built', '_N_T_/path'])
    await older().revalidateTag('stale', MAX)
    // Leave that release's log as the only record of the revalidations.
    await cache.namespace('next-tags').clear()
    await newer().revalidateTag('later', MAX)
    const read = async (key: string, context: object = PAGE) => [key, stateOf(await newer().get(key, context))]
    const keys = ['/kept', '/expired', '/stale', '/later', '/other-build', '/built']
    expect(Object.fromEntries(await Promise.all(keys.map((key) => read(key))))).toEqual({
      '/kept': 'hit',
      '/expired': 'miss',
      '/stale': 'stale',
      '/later': 'stale',
      '/other-build': 'miss',
      '/built': 'miss',
    })
    expect(await read('data', { kind: 'FETCH', softTags: ['_N_T_/other'] })).toEqual(['data', 'hit'])
    expect(await read('data', { kind: 'FETCH', softTags: ['_N_T_/path'] })).toEqual(['data', 'miss'])
  })
})
