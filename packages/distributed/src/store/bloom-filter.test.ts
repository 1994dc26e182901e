import { expect, it } from 'vitest'
import { BloomFilter } from './bloom-filter.js'

it('BloomFilter matches all 50,000 added keys and none of 50,000 similar keys', () => {
  const filter = new BloomFilter()
  const keys = Array.from({ length: 100_000 }, (_, i) => `mtaio:${i % 101 === 0 ? 'größe' : 'user'}:${i}`)
  for (let i = 0; i < keys.length; i += 2) filter.add(keys[i]!)
  expect(keys.filter((key, i) => filter.mayHave(key) !== (i % 2 === 0))).toEqual([])
})
