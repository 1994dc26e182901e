import { CacheConfigError } from '@mtaio/exceptions'
import { expect, it } from 'vitest'
import { TTLCache } from '../../../../packages/core/src/index.js'

function loadToken(cache: TTLCache, expiresIn: number): Promise<unknown> {
  return cache.getOrSet('token', ({ setTtl }) => {
    setTtl(expiresIn)
    return 'token'
  })
}

it.each([366, 367])('caches a token that lasts %d days', async (days) => {
  const cache = new TTLCache()
  await loadToken(cache, days * 86_400)
  expect((await cache.ttl('token'))! / 86_400).toBeCloseTo(days)
})

it('rejects a TTL that is a day in milliseconds', async () => {
  await expect(loadToken(new TTLCache(), 86_400_000)).rejects.toThrow(CacheConfigError)
})
