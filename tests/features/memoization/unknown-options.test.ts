import { TTLCache } from '@mtaio/core'
import { CacheConfigError } from '@mtaio/exceptions'
import { expect, it } from 'vitest'
import { cacheEvict, cachePut, withCache } from '../../../packages/decorators/src/index.js'

const cache = new TTLCache()

it.each([
  ['keys', cacheEvict],
  ['before', cacheEvict],
  ['unless', cacheEvict],
  ['negativeTtl', withCache],
])('refuses the unknown option %s', (name, decorator) => {
  const define = () => (decorator as typeof withCache)(cache, { namespace: 'user', [name]: () => true })
  expect(define).toThrow(CacheConfigError)
  expect(define).toThrow(name)
})

it('refuses a cachePut without a namespace', () => {
  expect(() => cachePut(cache, { key: () => 'user:7' } as never)).toThrow(/needs the `namespace`/)
})
