/** A hit in a near cache equals a read from the store, and belongs to its caller unless `copyOnRead` is `false`. */
import v8 from 'node:v8'
import type { Cache } from '@mtaio/core'
import { memoize } from '@mtaio/decorators'
import { type CreateCacheOptions, createCache, type SharedCache } from '@mtaio/distributed'
import { CacheConfigError, CacheSerializationError } from '@mtaio/exceptions'
import { describe, expect, it } from 'vitest'
import { BACKENDS, startBackend } from '#kit/clients/every-backend.js'
import { keep } from '#kit/clients/near-hits.js'
import { onOneServer } from '#kit/simulated/one-server.js'

const post = () => ({ title: 'Hello '.repeat(300), author: { name: 'Ada' } })
const notLoaded = () => expect.unreachable('the call should have hit')
const anything = { '~standard': { version: 1, vendor: 'test', validate: (value: unknown) => ({ value }) } } as const

const READS: ((cache: Cache) => Promise<any>)[] = [
  (cache) => cache.get('post'),
  (cache) => cache.peek('post'),
  (cache) => cache.getOrThrow('post'),
  async (cache) => (await cache.getMany(['post'])).get('post'),
  (cache) => cache.getOrSet('post', notLoaded),
  (cache) => cache.getOrSet('post', notLoaded, { schema: anything }),
  async (cache) => (await cache.getOrSetMany(['post'], notLoaded)).get('post'),
]

describe.each(BACKENDS.filter((backend) => backend !== 'two Redis servers'))('on %s', (backend) => {
  async function openWithPost(options: CreateCacheOptions, value = post()): Promise<Cache> {
    const cache = (await startBackend(backend, { nearCache: true, ...options }))()
    await cache.set('post', value)
    if (backend !== 'memory') await keep(cache as SharedCache, 'post')
    return cache
  }

  it.each([{}, { compression: true, encryption: Buffer.alloc(32, 1) }, { codec: 'json' } as const])(
    "a visitor's change doesn't reach the next one with options %#",
    async (options) => {
      const cache = await openWithPost(options)
      for (const read of [...READS, ...READS]) {
        const result = await read(cache)
        expect(result).toEqual(post())
        result.author.viewer = 'Bob'
      }
    },
  )

  it("with copyOnRead: false, hits share one object, which isn't the writer's", async () => {
    const written = post()
    const cache = await openWithPost({ copyOnRead: false }, written)
    written.author.name = 'changed'
    const results = await Promise.all(READS.map((read) => read(cache)))
    expect([...new Set(results)]).toEqual([post()])
  })

  it("with copyOnRead: false, a value that can't be serialized is still refused", async () => {
    const cache = await openWithPost({ copyOnRead: false })
    await expect(cache.set('post', { save() {} })).rejects.toThrow(CacheSerializationError)
  })
})

it.each(READS.map((read, index) => ({ read, index })))(
  "the read that fills the near cache doesn't leave its object there: read $index",
  ({ read }) =>
    onOneServer({ nearCache: true }, async ({ cache, other, sleep }) => {
      await other.set('post', post())
      await sleep(100)
      const first = await read(cache)
      first.author.viewer = 'Bob'
      expect([await read(cache), cache.getStats().near!.hits]).toEqual([post(), 1])
    }),
)

it("a memoized function's near hits are copies", () =>
  onOneServer({ nearCache: true }, async ({ cache, sleep }) => {
    const find = memoize(cache, async (_id: number) => post(), { namespace: 'find' })
    for (let visit = 0; visit < 4; visit++) {
      const result = await find(7)
      expect(result).toEqual(post())
      result.author.name = 'changed'
      await sleep(100)
    }
    expect(cache.getStats().near!.hits).toBe(2)
  }))

it('values that a near cache serves during an outage are copies', () =>
  onOneServer({ nearCache: { serveStaleOnOutage: '5m' } }, async ({ cache, other, sleep, disconnect }) => {
    await other.set('post', post())
    await sleep(100)
    await keep(cache, 'post')
    await disconnect()
    await cache.getOrSet('loaded', post)
    for (const key of ['post', 'loaded', 'post', 'loaded']) {
      for (const result of [await cache.get(key), await cache.getOrSet(key, notLoaded)]) {
        expect(result).toEqual(post())
        result.author.viewer = 'Bob'
      }
    }
  }))

it("a near hit keeps a custom codec's cycles", () =>
  onOneServer({ nearCache: true, codec: { encode: v8.serialize, decode: v8.deserialize } }, async ({ cache }) => {
    const ring: { next?: object } = {}
    ring.next = ring
    await cache.set('ring', ring)
    await keep(cache, 'ring')
    const hit = await cache.get('ring')
    expect(hit.next).toBe(hit)
  }))

it("a near hit returns types that only the writer's codec can encode", () =>
  onOneServer({}, async ({ cache, testbed }) => {
    const reader = testbed.client('reader', { nearCache: true, codec: 'json' }).cache.namespace('app')
    await cache.set('ids', new Set([1n]))
    await keep(reader, 'ids')
    expect(await reader.get('ids')).toEqual(new Set([1n]))
  }))

it('copyOnRead must be a boolean', () => {
  expect(() => createCache('memory:', { copyOnRead: 'shallow' })).toThrow(CacheConfigError)
})
