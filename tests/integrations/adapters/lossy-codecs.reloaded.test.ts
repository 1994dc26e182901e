/** Some codecs don't return the bytes that they were given. Adapters must not serve the result as a body. */
import type { Cache } from '@mtaio/core'
import { HttpCacheStore, WebCacheStorage } from '@mtaio/core/http'
import { createCacheHandler, createUseCacheHandler } from '@mtaio/core/next'
import { cacheDriver } from '@mtaio/core/unstorage'
import { type CreateCacheOptions, createCache } from '@mtaio/distributed'
import { CacheConfigError } from '@mtaio/exceptions'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { convertingCodec } from './converting-codec.js'
import { DATA, PAGE, page, serverOver, stateOf } from './next-server.js'

type Options = { onError?: (error: unknown) => void }
/** Stores a body, and returns a function that reads it. */
type Store = (cache: Cache, body: Buffer<ArrayBuffer>, options: Options) => Promise<() => Promise<unknown>>

const BODY = Buffer.from([0, 255, 128, 10])
const URL = 'https://example.com/'
const REQUEST = { origin: 'https://example.com', method: 'GET', path: '/' }
const open = (codec: CreateCacheOptions['codec']) => createCache(undefined, { codec })
const bufferOf = async (response?: Response) => response && Buffer.from(await response.arrayBuffer())

const inUndici: Store = async (cache, body, options) => {
  const store = new HttpCacheStore(cache, options)
  const response = { deleteAt: Date.now() + 60_000 }
  await new Promise<void>((resolve) => store.createWriteStream(REQUEST, response).end(body, resolve))
  return async () => {
    const chunks: unknown[] | undefined = (await store.get(REQUEST))?.body
    expect(chunks?.every(Buffer.isBuffer)).not.toBe(false)
    return chunks && Buffer.concat(chunks as Buffer[])
  }
}

const inWebCache: Store = async (cache, body, options) => {
  const responses = await new WebCacheStorage(cache, options).open('v1')
  await responses.put(URL, new Response(body))
  return async () => bufferOf(await responses.match(URL))
}

const inUseCache: Store = async (cache, body, options) => {
  const results = createUseCacheHandler(cache, options)
  const times = { timestamp: Date.now(), stale: 30, revalidate: 900, expire: 3600 }
  await results.set('key', Promise.resolve({ value: new Response(body).body!, tags: [], ...times }))
  return async () => {
    const found = await results.get('key')
    return bufferOf(found && new Response(found.value))
  }
}

const inNext =
  (kind: string, field: string, wrap = (body: Buffer): unknown => body): Store =>
  async (cache, body, options) => {
    const request = serverOver(cache, {}, createCacheHandler, options)
    await request().set('/a', { kind, [field]: wrap(body) }, { kind })
    return async () => (await request().get('/a', { kind }))?.value[field]
  }

const STORES = {
  undici: inUndici,
  'the Web Cache API': inWebCache,
  "'use cache'": inUseCache,
  'a route handler': inNext('APP_ROUTE', 'body'),
  'an image': inNext('IMAGE', 'buffer'),
  'a page': inNext('APP_PAGE', 'rscData'),
  "a page's segments": inNext('APP_PAGE', 'segmentData', (body) => new Map([['/_tree', body]])),
}

const CODECS = {
  JSON: 'json',
  'base64 strings': convertingCodec((bytes) => bytes.toString('base64')),
  nothing: convertingCodec(() => undefined),
  arrays: convertingCodec((bytes) => [...bytes]),
  ArrayBuffers: convertingCodec((bytes) => new Uint8Array(bytes).buffer),
  Uint8Arrays: convertingCodec((bytes) => new Uint8Array(bytes)),
} as const

const LOSSLESS: (keyof typeof CODECS)[] = ['arrays', 'ArrayBuffers', 'Uint8Arrays']
const LOSSY: (keyof typeof CODECS)[] = ['JSON', 'base64 strings']

describe.each([
  ['undici', LOSSLESS, [...LOSSY, 'nothing']],
  ['the Web Cache API', LOSSLESS, [...LOSSY, 'nothing']],
  ["'use cache'", LOSSLESS, [...LOSSY, 'nothing']],
  ['a route handler', ['Uint8Arrays'], [...LOSSY, 'arrays']],
  ['an image', ['Uint8Arrays'], [...LOSSY, 'arrays']],
  ['a page', [], [...LOSSY, ...LOSSLESS]],
  ["a page's segments", [], [...LOSSY, ...LOSSLESS]],
] as const)('a body for %s', (name, usable, unusable) => {
  it.each([...usable])('is served if the codec converts bytes to %s', async (codec) => {
    const onError = vi.fn()
    for (const body of [BODY, Buffer.alloc(0)]) {
      const read = await STORES[name](open(CODECS[codec]), body, { onError })
      expect(Buffer.from((await read()) as Uint8Array)).toEqual(body)
    }
    expect(onError).not.toHaveBeenCalled()
  })

  it.each([...unusable])('is a miss with one report if the codec converts bytes to %s', async (codec) => {
    for (const body of [BODY, Buffer.alloc(0)]) {
      const onError = vi.fn()
      const read = await STORES[name](open(CODECS[codec]), body, { onError })
      expect(await read()).toBeUndefined()
      expect(onError).toHaveBeenCalledExactlyOnceWith(expect.any(CacheConfigError))
      expect(onError.mock.calls[0]![0].message).toContain("codec: 'json'")
    }
  })
})

it('warns once per entry point without onError, however many requests miss', async () => {
  const emitWarning = vi.spyOn(process, 'emitWarning').mockReturnValue()
  onTestFinished(() => emitWarning.mockRestore())
  for (const store of Object.values(STORES)) {
    const read = await store(open('json'), BODY, {})
    for (let request = 0; request < 3; request++) expect(await read()).toBeUndefined()
  }
  expect(emitWarning.mock.calls.map(([text]) => text)).toEqual([
    expect.stringMatching(/^@mtaio\/core\/http: .*codec: 'json'/),
    expect.stringMatching(/^@mtaio\/core\/next: .*codec: 'json'/),
  ])
})

it("misses on a page if the codec keeps its bytes, but not its segments' Map", async () => {
  const onError = vi.fn()
  const cache = open(convertingCodec((bytes) => bytes, Object.fromEntries))
  const request = serverOver(cache, {}, createCacheHandler, { onError })
  await request().set('/a', { ...page('<p>'), rscData: BODY, segmentData: new Map([['/_tree', BODY]]) }, PAGE)
  expect(await request().get('/a', PAGE)).toBeNull()
  expect(onError).toHaveBeenCalledExactlyOnceWith(expect.any(CacheConfigError))
})

it('still serves fetch data and responses without a body with the JSON codec', async () => {
  const cache = open('json')
  const request = serverOver(cache)
  await request().set('data', DATA)
  expect(stateOf(await request().get('data', { kind: 'FETCH' }))).toBe('hit')

  const responses = await new WebCacheStorage(cache, { onError: () => {} }).open('v1')
  await responses.put(`${URL}lost`, new Response(BODY))
  await responses.put(`${URL}empty`, new Response(null, { status: 204 }))
  expect((await responses.matchAll()).map(({ status }) => status)).toEqual([204])
})

it('WebCache deletes a response whose body is lost', async () => {
  const responses = await new WebCacheStorage(open('json')).open('v1')
  await responses.put(URL, new Response(BODY))
  expect(await responses.delete(URL)).toBe(true)
  expect(await responses.keys()).toEqual([])
})

it('undici replaces a response whose body is lost, once the codec has been fixed', async () => {
  let isFixed = false
  const cache = open(convertingCodec((bytes) => (isFixed ? bytes : bytes.toJSON())))
  const read = await inUndici(cache, BODY, { onError: () => {} })
  const store = new HttpCacheStore(cache, { onError: () => {} })
  // undici passes the same key object to both calls.
  const key = { ...REQUEST }
  expect(await store.get(key)).toBeUndefined()
  isFixed = true
  const response = { deleteAt: Date.now() + 60_000 }
  await new Promise<void>((resolve) => store.createWriteStream(key, response).end('new', resolve))
  expect(await read()).toEqual(Buffer.from('new'))
})

describe("unstorage's raw items", () => {
  it.each(Object.entries(CODECS))('keep their bytes if the codec converts bytes to %s', async (_name, codec) => {
    const driver = cacheDriver(open(codec))
    for (const item of [BODY, new Uint8Array(BODY), Buffer.alloc(0)]) {
      await driver.setItemRaw('item', item)
      expect([...(await driver.getItemRaw('item'))]).toEqual([...item])
    }
    await driver.setItemRaw('item', { id: 7 })
    expect([await driver.getItemRaw('item'), await driver.getItemRaw('missing')]).toEqual([{ id: 7 }, null])
  })

  it('are restored if an earlier release stored a Buffer as JSON', async () => {
    const cache = open('json')
    await cache.namespace('unstorage').set('item', BODY)
    expect(await cacheDriver(cache).getItemRaw('item')).toEqual(BODY)
  })

  it("are left to a codec that keeps a Buffer but not a Uint8Array, as Keyv's does", async () => {
    const cache = open({
      encode: (value) => (Buffer.isBuffer(value) ? `#${value.toString('base64')}` : JSON.stringify(value)),
      decode: (text: string) => (text.startsWith('#') ? Buffer.from(text.slice(1), 'base64') : JSON.parse(text)),
    })
    const driver = cacheDriver(cache)
    await driver.setItemRaw('buffer', BODY)
    await driver.setItemRaw('array', new Uint8Array(BODY))
    // This is what releases before 1.19.2 return.
    expect(await cache.namespace('unstorage').get('buffer')).toEqual(BODY)
    expect([await driver.getItemRaw('buffer'), await driver.getItemRaw('array')]).toEqual([BODY, BODY])
  })

  it('survive a codec that stores a Buffer as UTF-8', async () => {
    const driver = cacheDriver(
      open({
        encode: (value) => (Buffer.isBuffer(value) ? `#${value.toString()}` : JSON.stringify(value)),
        decode: (text: string) => (text.startsWith('#') ? Buffer.from(text.slice(1)) : JSON.parse(text)),
      }),
    )
    const image = Buffer.of(0x47, 0x89, 0xff)
    await driver.setItemRaw('item', image)
    expect(await driver.getItemRaw('item')).toEqual(image)
  })

  it('survive a codec that changes a Buffer in place', async () => {
    const invert = (bytes: Buffer) => bytes.fill(bytes.map((byte) => ~byte))
    const driver = cacheDriver(
      open({
        encode: (value) => (Buffer.isBuffer(value) ? `#${invert(value).toString('hex')}` : JSON.stringify(value)),
        decode: (text: string) => (text.startsWith('#') ? invert(Buffer.from(text.slice(1), 'hex')) : JSON.parse(text)),
      }),
    )
    await driver.setItemRaw('item', Buffer.from(BODY))
    expect(await driver.getItemRaw('item')).toEqual(BODY)
  })

  it('keep their type with the default codec, even if they look like a Buffer in JSON', async () => {
    const driver = cacheDriver(createCache(undefined))
    for (const item of [BODY.toJSON(), new Uint8Array(BODY)]) {
      await driver.setItemRaw('item', item)
      expect(await driver.getItemRaw('item')).toStrictEqual(item)
    }
  })
})
