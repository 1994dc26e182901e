/** A `cachePut` notices another client's changes while its function runs, and makes no needless reads to do so. */
import type { Cache } from '@mtaio/core'
import { cachePut, memoize } from '@mtaio/decorators'
import { describe, expect, it } from 'vitest'
import { recordCommands } from '#kit/simulated/commands.js'
import { inScenario, ONE_SERVER, REDIS_CLUSTER, TWO_REPLICAS } from '#kit/simulated/scenario.js'

const KEY = { namespace: 'find', key: (id: string) => id }

type Change = (cache: Cache, key: string) => Promise<unknown>

const CHANGES: [string, Change, 'loaded' | 'saved'][] = [
  ['delete', (cache, key) => cache.delete(key), 'loaded'],
  ['deleteByTag', (cache) => cache.deleteByTag('users'), 'loaded'],
  ['expireByTag', (cache) => cache.expireByTag('users'), 'loaded'],
  ['deleteByTag of a tag that only the writer adds', (cache) => cache.deleteByTag('added'), 'loaded'],
  ['deleteByPrefix', (cache) => cache.deleteByPrefix('find:'), 'loaded'],
  ['clear', (cache) => cache.clear(), 'loaded'],
  ['deleteByTag of another tag', (cache) => cache.deleteByTag('orders'), 'saved'],
  ['deleteByPrefix of another prefix', (cache) => cache.deleteByPrefix('order:'), 'saved'],
]

describe.each([ONE_SERVER, TWO_REPLICAS, REDIS_CLUSTER])('on $name', (deployment) => {
  describe.each([
    ['a cached', true],
    ['an uncached', false],
  ])('a cachePut of %s row', (_state, isCached) => {
    it.each(CHANGES)("overlaps another client's %s", (name, change, expected) =>
      inScenario(deployment, async ({ cache, other }) => {
        const rows = cache.namespace('rows')
        const find = memoize(rows, async (_id: string) => 'loaded', { namespace: 'find', tags: ['users'] })
        const tags = name.includes('only the writer') ? ['added'] : []
        const save = cachePut(rows, { ...KEY, tags })(async (id: string) => {
          await change(other.namespace('rows'), find.keyOf(id))
          return 'saved'
        })
        if (isCached) await find('7')
        await save('7')
        expect(await find('7')).toBe(expected)
      }),
    )
  })
})

it('a cachePut of a cached row reads once, and then only writes', () =>
  inScenario(ONE_SERVER, async ({ cache, node }) => {
    const find = memoize(cache, async (_id: string) => 'loaded', { namespace: 'find', tags: ['users'] })
    const save = cachePut(cache, KEY)(async (_id: string) => 'saved')
    await find('7')
    const commands = recordCommands(node, /find:/)
    await save('7')
    expect(commands.map((line) => line.split(' ')[0])).toEqual(['MGET', 'EVALSHA', 'EVALSHA'])
    expect(await find('7')).toBe('saved')
  }))
