import type { Cache } from '@mtaio/core'
import { describe, expect, it, onTestFinished } from 'vitest'
import { tempPath } from '#kit/clients/cache-files.js'
import { errorOf } from '#kit/simulated/one-server.js'
import { createCache } from '../../../packages/distributed/src/index.js'

const WITH_KEY = ['get', 'getOrThrow', 'getEntry', 'peek', 'has', 'ttl', 'take', 'touch', 'expire', 'delete'] as const

function callsWith(cache: Cache, key: string): Promise<unknown>[] {
  return [
    ...WITH_KEY.map((method) => (cache[method] as Cache['has'])(key)),
    cache.increment(key),
    cache.set(key, 1),
    cache.add(key, 1),
    cache.setMany([[key, 1]]),
    cache.getMany([key]),
    cache.deleteMany([key]),
    cache.getOrSet(key, () => 1),
    cache.getOrSetMany([key], () => []),
    cache.transaction((transaction) => transaction.get(key)),
    cache.transaction((transaction) => transaction.set(key, 1)),
  ]
}

describe.each([
  ['in memory', () => createCache(), [undefined, '']],
  ['on SQLite', () => createCache(tempPath()), [undefined, '', 'half \ud800']],
])('%s', (_, open, keys) => {
  it("an invalid key's error has the caller in its stack, at Node.js's default limit", async () => {
    const before = Error.stackTraceLimit
    onTestFinished(() => void Object.assign(Error, { stackTraceLimit: before }))
    Error.stackTraceLimit = 10
    await using cache = open()
    const sessions = cache.namespace('sessions', { originals: true })
    for (const handle of [cache, sessions, sessions.with({ timeout: '20s' })]) {
      const errors = await Promise.all(keys.flatMap((key) => callsWith(handle, key as string)).map(errorOf))
      expect(new Set(errors.map(({ code }) => code))).toEqual(new Set(['INVALID_KEY']))
      expect(errors.filter(({ stack }) => !stack?.includes('stack-traces.test.ts'))).toEqual([])
    }
    expect(Error.stackTraceLimit).toBe(10)
  })
})
