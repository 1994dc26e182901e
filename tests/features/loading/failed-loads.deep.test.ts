/** During an outage, loads fail for many keys. The cache must keep protecting the source after the first 10,000. */
import { expect, it } from 'vitest'
import { TTLCache } from '../../../packages/core/src/index.js'
import { ManualClock } from '../../../packages/core/src/testing/manual-clock.js'

it('errorTtl still caches the most recent errors after 12,000 keys have failed to load', async () => {
  const cache = new TTLCache<string>({ clock: new ManualClock() })
  const down = new Error('down')
  let loads = 0
  const fails = () => {
    loads++
    return Promise.reject(down)
  }
  const keys = Array.from({ length: 12_000 }, (_, index) => `key ${index}`)
  for (const key of keys) await cache.getOrSet(key, fails, { errorTtl: 60 }).catch(() => undefined)
  for (const key of keys.slice(-1_000)) expect(await cache.getOrSet(key, fails).catch((error) => error)).toBe(down)
  expect(loads).toBe(12_000)
})
