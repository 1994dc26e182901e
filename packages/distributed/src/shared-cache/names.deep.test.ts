/** Stores that can represent any string accept the names that Redis rejects. */
import { type Cache, TTLCache } from '@mtaio/core'
import { describe, expect, it } from 'vitest'
import { openFile, tempPath } from '#kit/clients/cache-files.js'

const [HALF, OTHER_HALF] = ['\ud800', '\ud801']

describe('a namespace, tag, or fingerprint with a lone surrogate', () => {
  it.each<[string, () => Cache]>([
    ['in memory', () => new TTLCache()],
    ['in a file', () => openFile(tempPath())],
    ['in a file with a near cache', () => openFile(tempPath(), { nearCache: true })],
  ])('stays distinct from other lone surrogates %s', async (_, open) => {
    const cache = open()
    await cache.namespace(HALF).set('k', 1)
    expect([await cache.namespace(HALF).get('k'), await cache.namespace(OTHER_HALF).get('k')]).toEqual([1, undefined])
    await cache.set('k', 'kept', { tags: [HALF], fingerprint: HALF })
    await cache.deleteByTag(OTHER_HALF)
    expect(await cache.getOrSet('k', () => 'loaded', { fingerprint: HALF })).toBe('kept')
    expect(await cache.getOrSet('k', () => 'loaded', { fingerprint: OTHER_HALF })).toBe('loaded')
  })
})
