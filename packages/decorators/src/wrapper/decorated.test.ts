import { TTLCache } from '@mtaio/core'
import { expect, it } from 'vitest'
import { sha256 } from '../keys/sha256.js'
import { withCache } from '../reads/with-cache.js'

const KEYS: [argument: string | number, key: string][] = [
  ['7', '7'],
  ['a(#{😀}', 'a(#{😀}'],
  ['', '("")'],
  ['(7)', '("(7)")'],
  ['#a', '("#a")'],
  ['a\ud800', '("a\\ud800")'],
  ['\udc00\ud800', '("\\udc00\\ud800")'],
  ['a'.repeat(512), 'a'.repeat(512)],
  ['a'.repeat(513), `#${sha256('a'.repeat(513))}`],
  [7, '7'],
  [-0, '0'],
  [Number.NaN, 'NaN'],
]

it('keeps the key format for a single string or number argument', () => {
  const find = withCache(new TTLCache(), { namespace: 'n' })(async (id: string | number) => id)
  expect(KEYS.map(([id]) => find.keyOf(id))).toEqual(KEYS.map(([, key]) => `n:${key}`))
})

it.each([
  ['no option', {}, async (_id: unknown): Promise<number> => 1],
  ['key', { key: (id: unknown) => [id] }, async (_id: unknown): Promise<number> => 1],
  ['keyThis', { keyThis: () => 'tenant' }, async (_id: unknown): Promise<number> => 1],
  ['no parameter', {}, async (): Promise<number> => 1],
])('stores a call with one string or number argument under the key from keyOf: %s', async (_name, options, load) => {
  for (const [id] of KEYS) {
    const cache = new TTLCache<number>()
    const find = withCache(cache, { namespace: 'n', ...options })(load as (id: unknown) => Promise<number>)
    await find(id)
    expect([...cache.sync.keys()]).toEqual([find.keyOf(id)])
  }
})
