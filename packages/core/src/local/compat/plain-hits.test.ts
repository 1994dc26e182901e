import { expect, it } from 'vitest'
import { plainHitsOf } from '../../engine.js'
import { TTLCache } from '../../index.js'

it('plainHitsOf reads hits from a local cache, and returns undefined if it uses refreshAhead', async () => {
  const cache = new TTLCache<number>()
  await cache.set('a', 1)
  const hits = plainHitsOf(cache)!
  expect([hits.hasPlainHits(), hits.plainHit('a'), hits.plainHit('b')]).toEqual([true, 1, undefined])
  expect(plainHitsOf(new TTLCache({ loading: { refreshAhead: 5 } }))).toBeUndefined()
})
