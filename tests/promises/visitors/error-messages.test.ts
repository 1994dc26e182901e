/** A framework may send an error's message to a visitor, so it must not contain a memoized call's arguments. */
import { type Cache, TTLCache } from '@mtaio/core'
import { cachePut, memoize } from '@mtaio/decorators'
import { createCache } from '@mtaio/distributed'
import { describe, expect, it, onTestFinished } from 'vitest'
import { BACKENDS } from '#kit/clients/backends.js'

const namespace = 'getJson'
const hang = (_url?: unknown) => new Promise<string>(() => {})
const find = async (_url: string) => 'row'
const schema = {
  '~standard': { version: 1, vendor: 'test', validate: () => ({ issues: [{ message: 'no' }] }) },
} as const

const FAILURES: [string, (cache: Cache<any>) => (url: string) => Promise<unknown>][] = [
  ['times out', (cache) => memoize(cache, hang, { namespace, timeout: '1ms' })],
  ['times out in refresh', (cache) => memoize(cache, hang, { namespace, timeout: '1ms' }).refresh],
  ['fails its schema', (cache) => memoize(cache, find, { namespace, schema })],
  [
    'fails its schema in cachePut',
    (cache) =>
      cachePut(cache.namespace('n', { schema }) as Cache<any>, {
        namespace,
        key: (url: string) => url,
        ttl: 60,
        tags: [],
      })(find),
  ],
  [
    'times out inside another',
    (cache) => {
      const inner = memoize(cache, hang, { namespace, timeout: '1ms' })
      return memoize(cache, (url: string) => inner(url), { namespace: 'outer' })
    },
  ],
]

describe.each(BACKENDS)('in %s', (_, urlOf) => {
  it.each(FAILURES)('names only the function if a call %s, and keeps the whole key in `key`', async (_, wrap) => {
    const cache = createCache(await urlOf(), { operationTimeout: '30s' })
    onTestFinished(() => cache.close())
    const call = wrap(cache)
    for (const url of ['https://api.example/s3cret?k=s3cret', `s3cret's $& ${'long'.repeat(50)}`]) {
      const error: any = await call(url).catch((thrown) => thrown)
      expect(error.message).toContain("'getJson:…'")
      expect(error.message + error.stack).not.toContain('s3cret')
      expect(error.key).toBe(`getJson:${url}`)
    }
  })
})

it("leaves the message of the function's own error alone", async () => {
  const failing = memoize(new TTLCache(), (id: string) => Promise.reject(new Error(`'getJson:${id}'`)), { namespace })
  await expect(failing('7')).rejects.toThrow("'getJson:7'")
})

it.each([
  ['user:7', "'user:7'"],
  ['https://api.example/rates?appid=s3cret', "'https://api.example/rates?…"],
  ['rates:https://user:s3cret@api.example/?appid=s3cret', "'rates:https://…@api.example/?…"],
  ['https://api.example/?to=a@example.com&appid=s3cret', "'https://…"],
])('shows the getOrSet key %s as %s', async (key, shown) => {
  await expect(new TTLCache().getOrSet(key, hang, { timeout: '1ms' })).rejects.toMatchObject({
    key,
    message: `loading ${shown} took over 1 ms`,
  })
})
