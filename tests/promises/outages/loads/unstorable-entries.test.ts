/** If only the store objects to a loaded value, its error still leads to the function that loaded it. */
import { inspect } from 'node:util'
import { CacheValueError } from '@mtaio/exceptions'
import { expect, it } from 'vitest'
import { onOneServer } from '#kit/simulated/one-server.js'

const tags = Array.from({ length: 1001 }, (_, id) => `row:${id}`)

it('the event has the key and a remedy, and a batch is still reported once', () =>
  onOneServer({}, async ({ cache, store, errors }) => {
    await cache.getOrSetMany(['a', 'b', 'c'], (keys) => keys.map((key) => [key, 1] as const), { tags })
    store.fail(/fill/, new CacheValueError('a value is too large'))
    await cache.getOrSet('large', () => 1)
    expect(errors.map(({ key, message }) => [key, message])).toEqual([
      ['a', expect.stringMatching(/^an entry has 1001 tags; at most 1000 are allowed: give a long list one tag/)],
      ['large', 'a value is too large'],
    ])
  }))

it("logging the event doesn't show the key", () =>
  onOneServer({}, async ({ cache, errors }) => {
    await cache.getOrSet('f81d4fae', () => 1, { tags })
    expect(errors.map(({ key }) => key)).toEqual(['f81d4fae'])
    expect(inspect(errors)).not.toContain('f81d4fae')
  }))
