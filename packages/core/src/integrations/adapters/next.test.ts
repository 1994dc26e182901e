import { Buffer } from 'node:buffer'
import { createHash } from 'node:crypto'
import { TTLCache } from '@mtaio/core'
import { createCacheHandler, createUseCacheHandler, type UseCacheEntry } from '@mtaio/core/next'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'

beforeEach(() => void vi.useFakeTimers({ toFake: ['Date', 'performance'], now: 1_800_000_000_000 }))
afterEach(() => void vi.useRealTimers())
const clock = () => performance.timeOrigin + performance.now()
const later = () => void vi.advanceTimersByTime(10)

describe('the Next.js cache handler for pages and fetch', () => {
  const page = {
    kind: 'APP_PAGE',
    html: '<p>',
    rscData: Buffer.from('rsc'),
    headers: { 'x-next-cache-tags': 'posts,_N_T_/blog' },
    segmentData: new Map([['/_tree', Buffer.from('tree')]]),
  }
  const open = (cache = new TTLCache()) => new (createCacheHandler(cache))()

  it('returns a page with its cacheControl until cacheControl.expire has passed', async () => {
    const handler = open()
    const cacheControl = { revalidate: 10, expire: 60 }
    await handler.set('/blog', page, { cacheControl })
    expect(await handler.get('/blog')).toEqual({ value: page, lastModified: clock(), cacheControl })
    expect(await handler.get('/none')).toBeNull()
    vi.advanceTimersByTime(60_001)
    expect(await handler.get('/blog')).toBeNull()
  })

  it("caches a null value for a page that doesn't exist", async () => {
    const handler = open()
    await handler.set('/none', null)
    expect(await handler.get('/none')).toEqual({ value: null, lastModified: clock() })
  })

  it('misses on entries stored before another handler revalidated their tag', async () => {
    const cache = new TTLCache()
    const [first, second] = [open(cache), open(cache)]
    await first.set('/blog', page)
    await first.set('data', { kind: 'FETCH', data: {}, revalidate: 60 }, { tags: ['users'] })
    later()
    await second.revalidateTag('posts')
    expect(await first.get('/blog')).toBeNull()
    expect(await first.get('data', { tags: ['users'], softTags: ['_N_T_/blog'] })).not.toBeNull()
    await second.revalidateTag(['_N_T_/blog'])
    expect(await first.get('data', { tags: ['users'], softTags: ['_N_T_/blog'] })).toBeNull()
    later()
    await first.set('/blog', page)
    expect(await second.get('/blog')).not.toBeNull()
  })

  it('misses on a page whose tag was revalidated while it was rendering', async () => {
    const cache = new TTLCache()
    const request = open(cache)
    expect(await request.get('/blog')).toBeNull()
    later()
    await open(cache).revalidateTag('posts')
    later()
    await request.set('/blog', page)
    const next = open(cache)
    expect(await next.get('/blog')).toBeNull()
    await next.set('/blog', page)
    expect(await open(cache).get('/blog')).not.toBeNull()
  })

  it('counts the age of slow data from the end of its load, but revalidations from the start', async () => {
    const cache = new TTLCache()
    const request = open(cache)
    await Promise.all(['kept', 'changed'].map((key) => request.get(key, { kind: 'FETCH' })))
    later()
    await open(cache).revalidateTag('changed')
    vi.advanceTimersByTime(6000)
    for (const key of ['kept', 'changed']) await request.set(key, { kind: 'FETCH', revalidate: 5 }, { tags: [key] })
    expect(await open(cache).get('kept', { kind: 'FETCH' })).toMatchObject({ lastModified: clock() })
    expect(await open(cache).get('changed', { kind: 'FETCH' })).toBeNull()
  })

  it('stops repeating a query once its source has caught up after a stall', async () => {
    const Handler = createCacheHandler(new TTLCache())
    const data = { kind: 'FETCH', revalidate: 5 }
    await new Handler().set('data', data)
    const backlog: (() => Promise<void>)[] = []
    let queries = 0
    // Two requests arrive per second. The source stalls for 12 seconds, and then finishes one query per second.
    for (let ms = 0; ms < 60_000; ms += 500) {
      if (ms >= 12_000 && ms % 1000 === 0) await backlog.shift()?.()
      const request = new Handler()
      const found = await request.get('data', { kind: 'FETCH' })
      // Next.js starts a query for every request that finds stale data.
      if (clock() - found!.lastModified > data.revalidate * 1000) {
        queries++
        backlog.push(() => request.set('data', data))
      }
      vi.advanceTimersByTime(500)
    }
    expect(queries).toBeLessThan(25)
    expect(backlog.length).toBeLessThanOrEqual(1)
  })

  it("doesn't let a page become stale before the data that it was rendered with", async () => {
    const cache = new TTLCache()
    const request = open(cache)
    await request.get('/blog')
    later()
    await request.get('data', { kind: 'FETCH' })
    later()
    await request.set('data', { kind: 'FETCH', revalidate: 60 })
    await request.set('/blog', page, { cacheControl: { revalidate: 60 } })
    const data = await open(cache).get('data', { kind: 'FETCH' })
    expect((await open(cache).get('/blog'))?.lastModified).toBeGreaterThanOrEqual(data!.lastModified)
  })

  it('serves a page as stale until the expire period passed to revalidateTag ends', async () => {
    const handler = open()
    await handler.set('/blog', page, { cacheControl: { revalidate: false } })
    later()
    await handler.revalidateTag('posts', { expire: 5 })
    expect(await handler.get('/blog')).toEqual({ value: page, lastModified: -1e15, cacheControl: { revalidate: 1 } })
    vi.advanceTimersByTime(5001)
    expect(await handler.get('/blog')).toBeNull()
  })
})

it('keeps an entry expired when a background revalidation follows an immediate one', async () => {
  const cache = new TTLCache()
  const handler = new (createCacheHandler(cache))()
  const entry = { kind: 'FETCH', data: {}, revalidate: 60 }
  await handler.set('a', entry, { tags: ['posts'] })
  later()
  await handler.revalidateTag('posts')
  await handler.revalidateTag('posts', { expire: 60 })
  expect(await handler.get('a')).toBeNull()
  expect(await createUseCacheHandler(cache).getExpiration(['posts'])).toBe(clock())
})

describe("the Next.js 'use cache' handler", () => {
  const entry = (text: string, change: Partial<UseCacheEntry> = {}): UseCacheEntry => ({
    value: new Response(text).body!,
    tags: ['posts'],
    stale: 30,
    timestamp: clock(),
    expire: 3600,
    revalidate: 900,
    ...change,
  })
  const read = async (found: UseCacheEntry | undefined) => found && (await new Response(found.value).text())

  it('returns a new stream each time', async () => {
    const handler = createUseCacheHandler(new TTLCache())
    const { value: _, ...rest } = entry('')
    await handler.set('a', Promise.resolve(entry('text')))
    for (let time = 0; time < 2; time++) {
      const found = await handler.get('a')
      expect(found).toMatchObject(rest)
      expect(await read(found)).toBe('text')
    }
    expect(await handler.get('none')).toBeUndefined()
  })

  it('stores entries with very long keys without collisions', async () => {
    const handler = createUseCacheHandler(new TTLCache())
    const text = 'ü'.repeat(100_000)
    await handler.set(text, Promise.resolve(entry('text')))
    expect(await read(await handler.get(text))).toBe('text')
    expect(await handler.get(`${text}!`)).toBeUndefined()
  })

  it('waits in get for a pending set of the same key', async () => {
    const handler = createUseCacheHandler(new TTLCache())
    let finish!: (made: UseCacheEntry) => void
    const setting = handler.set('a', new Promise((resolve) => (finish = resolve)))
    const reading = handler.get('a')
    finish(entry('text'))
    expect(await read(await reading)).toBe('text')
    await setting
  })

  it("doesn't store an entry whose stream or promise fails, or whose expire is 0", async () => {
    const handler = createUseCacheHandler(new TTLCache())
    const broken = new ReadableStream({ pull: (controller) => controller.error(new Error('lost')) })
    await handler.set('a', Promise.resolve(entry('', { value: broken })))
    await handler.set('b', Promise.reject(new Error('lost')))
    await handler.set('c', Promise.resolve(entry('', { expire: 0 })))
    expect([await handler.get('a'), await handler.get('b'), await handler.get('c')]).toEqual([
      undefined,
      undefined,
      undefined,
    ])
  })

  it('marks entries stale or expired on updateTags, and reports only expiry in getExpiration', async () => {
    const handler = createUseCacheHandler(new TTLCache())
    await handler.set('a', Promise.resolve(entry('text')))
    expect(await handler.getExpiration(['posts', 'users'])).toBe(0)
    later()
    await handler.updateTags(['posts'], { expire: 60 })
    expect(await handler.get('a')).toMatchObject({ revalidate: -1 })
    expect(await handler.getExpiration(['posts'])).toBe(0)
    await handler.updateTags(['posts'])
    expect(await handler.get('a')).toBeUndefined()
    expect(await handler.getExpiration(['users', 'posts'])).toBe(clock())
  })
})

it('Next.js handlers miss on reads but reject revalidations when the cache is closed', async () => {
  const cache = new TTLCache()
  const pages = new (createCacheHandler(cache))()
  const data = createUseCacheHandler(cache)
  await cache.close()
  expect([await pages.get('/'), await data.get('a')]).toEqual([null, undefined])
  await data.set('a', Promise.reject(new Error('lost')))
  expect(await data.getExpiration(['posts'])).toBe(clock())
  await expect(pages.revalidateTag('posts')).rejects.toMatchObject({ name: 'CacheClosedError' })
  await expect(data.updateTags(['posts'])).rejects.toMatchObject({ name: 'CacheClosedError' })
})

it('passes a read error to onError while returning a miss to Next.js', async () => {
  const cache = new TTLCache()
  const onError = vi.fn()
  const pages = new (createCacheHandler(cache, { onError }))()
  await cache.close()
  expect(await pages.get('/')).toBeNull()
  expect(onError).toHaveBeenCalledExactlyOnceWith(expect.objectContaining({ name: 'CacheClosedError' }))
})

it("doesn't track read times for images, so the long-lived image handler doesn't grow", async () => {
  const images = new (createCacheHandler(new TTLCache()))()
  await images.get('a', { kind: 'IMAGE' })
  expect(images.readAt.size).toBe(0)
})

it("keeps 'use cache' keys apart that differ only in a lone surrogate, as binary arguments can", async () => {
  const handler = createUseCacheHandler(new TTLCache())
  const keys = ['id:\ud800', 'id:\ud900', 'id:\ufffd', 'id:\\ud800', JSON.stringify('id:\ud800')]
  const rest = { tags: [], stale: 60, timestamp: clock(), expire: 60, revalidate: 60 }
  for (const [index, key] of keys.entries())
    await handler.set(key, Promise.resolve({ ...rest, value: new Response(`${index}`).body! }))
  const read = async (key: string) => new Response((await handler.get(key, []))?.value).text()
  expect(await Promise.all(keys.map(read))).toEqual(['0', '1', '2', '3', '4'])
})

it("stores any other 'use cache' key under its SHA-256, so that existing entries stay readable", async () => {
  const [cache, key] = [new TTLCache(), 'id:\u{1f600}\ufffd']
  const entry = { value: new Response('a').body!, tags: [], stale: 60, timestamp: clock(), expire: 60, revalidate: 60 }
  await createUseCacheHandler(cache).set(key, Promise.resolve(entry))
  const digest = createHash('sha256').update(key).digest('base64')
  expect([...cache.namespace('next-use-cache').sync.keys()]).toEqual([digest])
})
