import { ManualClock } from '@mtaio/core/testing'
import { expect, it } from 'vitest'
import { openFile, tempPath } from '#kit/clients/cache-files.js'

it("a read doesn't renew a sliding entry after touch has shortened its TTL", async () => {
  const clock = new ManualClock()
  const cache = openFile(tempPath(), { clock })
  await cache.set('k', 1, { sliding: 100, ttl: 1000 })
  await cache.touch('k', 50)
  expect(await cache.get('k')).toBe(1)
  expect(await cache.ttl('k')).toBeCloseTo(50, 1)
})
