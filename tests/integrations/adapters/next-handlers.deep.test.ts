/** The Next.js handlers under evictions and races. tests/integrations/frameworks runs them in real servers. */
import { adaptive, type Cache, EvictionPolicy, s3Fifo, sieve, TTLCache, wTinyLfu } from '@mtaio/core'
import { createUseCacheHandler } from '@mtaio/core/next'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { build, DATA, many, PAGE, page, serverOver, stateOf } from './next-server.js'
import { KINDS, sharedCaches, twoReplicas } from './shared-cache.js'

const { open } = sharedCaches()
const { LRU, FIFO, LFU } = EvictionPolicy

const clock = () => performance.timeOrigin + performance.now()

/** Removes the revalidation metadata and keeps the entries. */
async function loseBookkeeping(cache: Cache, names = ['next-tags', 'next-log', 'next-summaries']) {
  for (const name of names) await cache.namespace(name).clear()
}

it.each(Object.entries({ LRU, FIFO, LFU, sieve, s3Fifo, wTinyLfu, adaptive }))(
  'a revalidated page never becomes a hit again in a full cache with the %s eviction policy',
  async (_name, evictionPolicy: any) => {
    // The smaller counts evict the revalidation records, which aren't read until the end. The larger ones also evict
    // the pages.
    for (const fillers of [10, 25, 50, 150]) {
      const request = serverOver(new TTLCache({ maxSize: 50, evictionPolicy }))
      const names = many(24, 'p')
      const read = async (name: string) => stateOf(await request().get(name, { softTags: [`reader-${name}`] }))
      for (const name of names) await request().set(name, page('old', name))
      for (const name of [...names, ...names]) expect(await read(name)).toBe('hit')
      for (const [at, name] of names.entries()) {
        await request().revalidateTag(at % 3 === 2 ? `reader-${name}` : name, at % 3 === 1 ? { expire: 60 } : undefined)
      }
      for (const filler of many(fillers, 'filler')) await request().set(filler, DATA)
      expect(await Promise.all(names.map(read))).not.toContain('hit')
    }
  },
)

describe.each(KINDS)('Next.js handlers over %s', (kind) => {
  const twoServers = async (context?: object) => {
    const caches = await open(kind)
    return [serverOver(caches[0], context), serverOver(caches[1], context), caches[0]] as const
  }

  it('never serve a revalidated entry as a hit when revalidation metadata is lost at random', async () => {
    const tag = fc.constantFrom('a', 'b', '_N_T_/x')
    const step = fc.oneof(
      fc.record({ revalidate: tag, expire: fc.constantFrom(undefined, 0, 600) }),
      fc.record({ lose: fc.subarray(['next-tags', 'next-log', 'next-summaries'], { minLength: 1 }) }),
      fc.record({ begin: fc.constantFrom('a', 'b') }),
      fc.constantFrom({ finish: true }, { restart: true }),
    )
    const [root] = await open(kind)
    let runs = 0
    const law = fc.property(fc.array(step, { minLength: 6, maxLength: 12 }), async (steps: any[]) => {
      const cache = root.namespace(`run-${runs++}`)
      let request = serverOver(cache)
      const versions: Record<string, number> = { a: 0, b: 0, '_N_T_/x': 0 }
      const contentOf = (key: string) => `${versions[key]} ${versions['_N_T_/x']}`
      const renders: (() => Promise<void>)[] = []
      for (const { revalidate, expire, lose, begin, finish, restart } of [{ begin: 'a' }, { finish: true }, ...steps]) {
        if (revalidate) {
          versions[revalidate]!++
          await request().revalidateTag(revalidate, expire === undefined ? undefined : { expire })
        }
        if (lose) await loseBookkeeping(cache, lose)
        // Renders in flight end with their process.
        if (restart) [request, renders.length] = [serverOver(cache), 0]
        if (begin) {
          const handler = request()
          await handler.get(begin)
          const value = { ...DATA, data: contentOf(begin) }
          renders.push(() => handler.set(begin, value, { tags: [begin] }))
        }
        if (finish) await renders.pop()?.()
        const check = async (key: string) => {
          const found = await request().get(key, { softTags: ['_N_T_/x'] })
          if (stateOf(found) === 'hit') expect(found!.value.data).toBe(contentOf(key))
        }
        await Promise.all(['a', 'b'].map(check))
      }
    })
    await fc.assert(law, { numRuns: kind === 'Redis' ? 12 : 100 })
  })

  it('keep a page fresh when revalidations of unrelated tags overflow the revalidation log', async () => {
    const [first, second] = await twoServers()
    await first().set('/a', page('a', 'a'))
    await first().set('/b', page('b', 'b'))
    await second().revalidateTag('b', { expire: 600 })
    await second().revalidateTag(many(6000, 'other'), { expire: 600 })
    expect([stateOf(await first().get('/a')), stateOf(await first().get('/b'))]).toEqual(['hit', 'stale'])
  })

  it('apply all of 30 concurrent path revalidations without affecting another path', async () => {
    const [first, second, cache] = await twoServers()
    await first().set('data', DATA)
    const paths = many(30, '_N_T_/')
    await Promise.all(paths.map((path, at) => (at % 2 ? first : second)().revalidateTag(path)))
    await loseBookkeeping(cache, ['next-tags'])
    const read = async (path: string) => stateOf(await first().get('data', { softTags: [path] }))
    expect(await Promise.all([...paths, '_N_T_/other'].map(read))).toEqual([...paths.map(() => 'miss'), 'hit'])
  })

  it("don't serve a page that read stale data while a revalidation was in flight", async () => {
    const [first, second] = await twoServers()
    for (const tag of many(8, 'tag')) {
      await first().set(tag, DATA, { tags: [tag] })
      const render = first()
      await render.get(`/${tag}`)
      const [data] = await Promise.all([render.get(tag, { tags: [tag] }), second().revalidateTag(tag)])
      await render.set(`/${tag}`, page(data ? 'old' : 'new', tag))
      expect((await second().get(`/${tag}`))?.value.html).not.toBe('old')
    }
  })

  it('cache a page with 600 tags, and invalidate it when the last tag is revalidated', async () => {
    const [first, second, cache] = await twoServers()
    await first().set('/a', page('a', ...many(600, 'tag')))
    expect(stateOf(await second().get('/a'))).toBe('hit')
    await second().revalidateTag('tag599')
    await loseBookkeeping(cache, ['next-tags'])
    expect(stateOf(await first().get('/a'))).toBe('miss')
  })

  it("don't let a slow render overwrite the page that res.revalidate() generated", async () => {
    const [first, second] = await twoServers()
    const slow = first()
    await slow.get('/a')
    const onDemand = second({ _requestHeaders: { 'x-prerender-revalidate': 'id' } })
    await onDemand.get('/a')
    await onDemand.set('/a', { kind: 'PAGES', html: 'new' })
    await slow.set('/a', { kind: 'PAGES', html: 'old' })
    expect((await first().get('/a'))?.value.html).toBe('new')
  })

  it("keep a 'use cache' result invalid after its path's revalidation record is evicted", async () => {
    const caches = await open(kind)
    const [first, second] = caches.map((cache) => createUseCacheHandler(cache))
    const times = { stale: 30, timestamp: clock(), expire: 3600, revalidate: 900 }
    await first!.set('key', Promise.resolve({ value: new Response('a').body!, tags: [], ...times }))
    await second!.updateTags(['_N_T_/a'])
    await loseBookkeeping(caches[0], ['next-tags'])
    expect([await first!.get('key', ['_N_T_/a']), !!(await first!.get('key', ['_N_T_/b']))]).toEqual([undefined, true])
  })

  it('honor the entries and revalidations that an earlier release stored', async () => {
    const [first, , cache] = await twoServers()
    const [entries, records] = [cache.namespace('next'), cache.namespace('next-tags')]
    for (const tag of ['kept', 'theirs', 'ours']) {
      await entries.set(`/${tag}`, { value: page('old', tag), tags: [tag], timestamp: clock() - 1000 })
    }
    await records.set('expired:theirs', { since: clock(), until: clock() })
    await first().revalidateTag('ours', { expire: 0 })
    await first().revalidateTag('ours', { expire: 600 })
    const read = async (key: string) => stateOf(await first().get(key))
    expect(await Promise.all(['/kept', '/theirs', '/ours'].map(read))).toEqual(['hit', 'miss', 'miss'])
  })

  it("don't read an earlier release's revalidations for this release's entries or a prerendered page", async () => {
    const [first, , cache] = await twoServers(await build())
    const records = cache.namespace('next-tags')
    const results = createUseCacheHandler(cache)
    const times = { stale: 30, timestamp: clock(), expire: 3600, revalidate: 900 }
    await results.set('key', Promise.resolve({ value: new Response('a').body!, tags: ['a'], ...times }))
    await first().set('/a', page('a', 'a'))
    const hits = [await first().get('/a'), await first().get('/built', PAGE), await results.get('key', ['_N_T_/a'])]
    await results.getExpiration(['_N_T_/a'])
    expect([hits.map(Boolean), records.getStats().misses]).toEqual([[true, true, true], 0])
  })

  it.each([
    ['revalidated', (handler: any) => handler.revalidateTag('built')],
    ['rendered again', (handler: any) => handler.set('/built', page('new', 'built'), PAGE)],
  ])("don't serve a prerendered page that was %s, even after evictions and a restart", async (_name, outdate) => {
    const context = await build()
    const [first, second, cache] = await twoServers(context)
    await first().revalidateTag('other')
    expect((await second().get('/built', PAGE))?.value.html).toBe('of the build')
    await outdate(first())
    await loseBookkeeping(cache, ['next', 'next-tags', 'next-summaries'])
    const restarted = serverOver(kind === 'TTLCache' ? new TTLCache() : cache, context)
    expect([await second().get('/built', PAGE), await restarted().get('/built', PAGE)]).toEqual([null, null])
    await cache.clear()
    expect(await second().get('/built', PAGE)).toBeNull()
  })
})

it("returns a miss for a key with '..' instead of resolving it to a prerendered file", async () => {
  const request = serverOver(new TTLCache(), await build())
  expect(await request().get('/../app/built', PAGE)).toBeNull()
})

it('revalidateTag still invalidates a page while one of two replicas is down', async () => {
  const { cache, stopOne } = await twoReplicas()
  const request = serverOver(cache)
  for (const tag of ['a', 'b']) await request().set(`/${tag}`, page(tag, tag))
  await stopOne()
  await request().revalidateTag('a')
  expect([stateOf(await request().get('/a')), stateOf(await request().get('/b'))]).toEqual(['miss', 'hit'])
  await request().set('/a', page('new', 'a'))
  expect(stateOf(await request().get('/a'))).toBe('hit')
})
