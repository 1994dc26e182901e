import { CacheConfigError } from '@mtaio/exceptions'
import { expect, it } from 'vitest'
import { type GetOrSetOptions, TTLCache } from '../../index.js'
import { checkKnownOptions, checkOptions } from '../../input/option-checks.js'
import { isForMissOnly } from './options.js'

async function callOnCachedKey(options: object): Promise<unknown> {
  const cache = new TTLCache()
  await cache.set('key', 'cached')
  return cache.getOrSet('key', () => 'loaded', options as GetOrSetOptions)
}

it.for<[string, unknown]>([
  ['force', true],
  ['fingerprint', 'other'],
])(
  'getOrSet honors `%s` for a cached key, even if the option is inherited or non-enumerable',
  async ([name, value]) => {
    const forms = [{ [name]: value }, Object.create({ [name]: value }), Object.defineProperty({}, name, { value })]
    expect(await Promise.all(forms.map(callOnCachedKey))).toEqual(['loaded', 'loaded', 'loaded'])
  },
)

it('isForMissOnly returns false for options with a signal, which a near cache must check on hits', () => {
  expect(isForMissOnly({ ttl: 60, tags: ['users'] })).toBe(true)
  expect(isForMissOnly({ ttl: 60, signal: AbortSignal.abort() })).toBe(false)
})

it("an option validator doesn't compile if its list omits an option that the type declares", () => {
  const options: { ttl?: number; added?: boolean } = { added: true }
  // @ts-expect-error The list lacks `added`.
  expect(() => checkKnownOptions(options, ['ttl'], 'the call')).toThrow(CacheConfigError)
  // @ts-expect-error The defaults lack `added`.
  expect(() => checkOptions(options, { ttl: 1 }, {}, 'the call')).toThrow(CacheConfigError)
})

it.for<object>([{ ttl: 0 }, { ttl: null }, { waitUntil: 1 }, { schema: null }, { toString: 1 }, { tll: 5 }])(
  'rejects the invalid options %j even on a hit',
  (options) => expect(callOnCachedKey(options)).rejects.toThrow(CacheConfigError),
)

it('rejects an empty tag even on a hit', async () => {
  await expect(callOnCachedKey({ tags: [''] })).rejects.toThrow(CacheConfigError)
})
