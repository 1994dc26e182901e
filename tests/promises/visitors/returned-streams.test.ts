/** A value that reading uses up never reaches two visitors. */
import { Socket } from 'node:net'
import { Duplex, PassThrough, Readable } from 'node:stream'
import { setImmediate } from 'node:timers/promises'
import { type Cache, type LoadContext, TTLCache } from '@mtaio/core'
import { memoize } from '@mtaio/decorators'
import { createCache } from '@mtaio/distributed'
import { CacheValueError } from '@mtaio/exceptions'
import { describe, expect, it, onTestFinished } from 'vitest'
import { BACKENDS } from '#kit/clients/backends.js'

/** Like NestJS's class of the same name. */
class StreamableFile {
  stream = Readable.from(['page'])
  getStream(): Readable {
    return this.stream
  }
}

const READ_ONCE: Record<string, () => unknown> = {
  response: () => new Response('page', { headers: { 'set-cookie': 'id=ada' } }),
  webStream: () => new Blob(['page']).stream(),
  nodeStream: () => Readable.from(['page']),
  transform: () => new PassThrough(),
  // `got.stream(url)` is a duplex stream too.
  request: () => new Duplex({ read() {} }),
  file: () => new StreamableFile(),
  sdkStream: () => ({ abort() {}, async *[Symbol.asyncIterator]() {} }),
  iterator: () => new Map().values(),
  generator: async function* () {},
  download: () => ({ ContentLength: 4, Body: Readable.from(['page']) }),
}

const OPENERS: [string, () => Promise<Cache>][] = [
  ['a TTLCache', async () => new TTLCache()],
  ['a disabled cache', async () => createCache('memory:', { enabled: false })],
  ...BACKENDS.map(([name, urlOf]): [string, () => Promise<Cache>] => [
    name,
    async () => createCache(await urlOf(), { operationTimeout: '30s' }),
  ]),
]

describe.each(OPENERS)('in %s', (_, create) => {
  async function open(): Promise<Cache> {
    const cache = await create()
    onTestFinished(() => cache.close())
    return cache
  }

  it('every caller is refused a response, a stream, or an iterator', async () => {
    const cache = await open()
    for (const [key, load] of Object.entries(READ_ONCE)) {
      const calls = [
        cache.getOrSet(key, load),
        cache.getOrSet(key, load),
        cache.getOrSetMany(['k'], () => ({ k: load() })),
      ]
      const errors = await Promise.all(calls.map((call) => call.catch((error: unknown) => error)))
      expect(errors, key).toEqual(Array(3).fill(expect.any(CacheValueError)))
      expect(await cache.has(key)).toBe(false)
    }
  })

  it("each caller gets its own response if the loader doesn't store it", async () => {
    const cache = await open()
    const visit = (name: string): Promise<Response> =>
      cache.getOrSet('page', async ({ noStore }: LoadContext<Response>) => {
        noStore()
        await setImmediate()
        return new Response(name)
      })
    const names = ['Ada', 'Bob', 'Cy']
    expect(await Promise.all(names.map(async (name) => (await visit(name)).text()))).toEqual(names)
  })
})

it('sync.getOrSet refuses a response', () => {
  expect(() => new TTLCache().sync.getOrSet('k', READ_ONCE.response!)).toThrow(CacheValueError)
})

it('a TTLCache still holds clients, sockets, and data that only resembles a stream', async () => {
  class Client {
    events = Readable.from([])
  }
  const lazy = Object.defineProperty({}, 'db', { enumerable: true, get: () => expect.unreachable() })
  const anyMethod = new Proxy({}, { get: (_, name) => (name === 'then' ? undefined : () => {}) })
  const page = Object.assign([1], { next: 'cursor' })
  const held = [new Socket(), { socket: new Socket() }, new Client(), lazy, anyMethod, page, { bodyUsed: false }]
  const logger = Object.assign(new PassThrough({ objectMode: true }), { log() {} })
  const selection: object = { next: () => selection, [Symbol.iterator]: () => ['link'].values() }
  const cache = new TTLCache()
  for (const [index, value] of [...held, logger, { logger }, selection, { selection }].entries()) {
    await cache.getOrSet(`${index}`, () => value)
    expect((await cache.get(`${index}`)) === value).toBe(true)
    expect((await memoize(new TTLCache(), async () => value)()) === value).toBe(true)
  }
})
