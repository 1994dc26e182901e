/** Contract: removal by tag, prefix and namespace. */
import { CacheClosedError, CacheConfigError, CacheKeyError } from '@mtaio/exceptions'
import { equal, refuses, rejects, throws, valuesOf } from './assert.js'
import type { Checks } from './checks.js'

export const invalidation: Checks = {
  'deleteByTag removes the entries that carry any of the tags': async (cache) => {
    const fill = () =>
      cache.setMany([
        ['red', 1, { tags: ['red'] }],
        ['blue', 2, { tags: ['blue'] }],
        ['both', 3, { tags: ['red', 'blue'] }],
        ['none', 4],
      ])
    const values = () => valuesOf(cache, 'red', 'blue', 'both', 'none')
    await fill()
    await cache.deleteByTag('red')
    equal(
      [await values(), await cache.has('both'), await cache.delete('red')],
      [[undefined, 2, undefined, 4], false, false],
    )
    await fill()
    await cache.deleteByTag([])
    await cache.deleteByTag('of nothing')
    equal(await values(), [1, 2, 3, 4])
    await cache.deleteByTag(new Set(['red', 'blue', 'of nothing']))
    equal(await values(), [undefined, undefined, undefined, 4])
    await fill()
    equal(await values(), [1, 2, 3, 4])
  },

  'an entry has the tags of its last write, as they were then': async (cache) => {
    const tags = ['new']
    await cache.setMany({ retagged: 1, untagged: 1 }, { tags: ['old'] })
    await cache.set('retagged', 2, { tags })
    await cache.set('untagged', 2)
    tags[0] = 'changed'
    await cache.deleteByTag(['old', 'changed'])
    equal(await valuesOf(cache, 'retagged', 'untagged'), [2, 2])
    await cache.deleteByTag('new')
    equal(await valuesOf(cache, 'retagged', 'untagged'), [undefined, 2])
  },

  'tags and prefixes are any text, not patterns': async (cache) => {
    for (const text of ['*x', '?', '[a', '{t}', 'a/', 'a:b', ' ', '😀', '.', '\\', '%', '__proto__', 'constructor']) {
      await cache.setMany([
        ['tagged', 1, { tags: [text, text] }],
        ['other', 2, { tags: [`${text}x`] }],
      ])
      await cache.setMany({ [`${text}1`]: 3, [`x${text}`]: 4 })
      await cache.deleteByTag(text)
      await cache.deleteByPrefix(text)
      equal(await valuesOf(cache, 'tagged', 'other', `${text}1`, `x${text}`), [undefined, 2, undefined, 4], text)
    }
  },

  'expireByTag ends the TTL: no call finds the entry': async (cache) => {
    await cache.set('k', 'old', { tags: ['t', 'u'] })
    await cache.set('other', 'kept', { tags: ['u'] })
    await cache.expireByTag(['t', 'v'])
    equal([await cache.get('k', 'none'), await cache.peek('k'), await cache.has('k')], ['none', undefined, false])
    equal(
      [await cache.ttl('k'), await cache.touch('k'), await valuesOf(cache, 'k', 'other')],
      [undefined, false, [undefined, 'kept']],
    )
    await cache.set('k', 'new', { tags: ['t'] })
    equal(await cache.get('k'), 'new')
    await cache.expireByTag('t')
    equal(await cache.getOrSet('k', () => 'loaded'), 'loaded')
  },

  'deleteByPrefix removes the keys that start with it': async (cache) => {
    const keys = ['user:1', 'user:2', 'user:', 'users', 'a user:', 'User:1']
    for (let round = 0; round < 3; round++) {
      await cache.setMany(keys.map((key) => [key, round] as const))
      await cache.deleteByPrefix('user:')
      equal(await valuesOf(cache, ...keys), [undefined, undefined, undefined, round, round, round])
      await cache.set('user:1', 'new')
      await cache.deleteByPrefix('a')
      equal(await valuesOf(cache, 'user:1', 'users', 'a user:'), ['new', round, undefined])
      if (round === 1) await cache.clear()
    }
  },

  'other tags and prefixes are refused and change nothing': async (cache) => {
    await cache.set('k', 'kept', { tags: ['t'] })
    const tags = ['', ['t', ''], ['t', 1], [null], null, undefined, 5, {}]
    await refuses(
      CacheConfigError,
      tags,
      (tag) => cache.deleteByTag(tag),
      (tag) => cache.expireByTag(tag),
    )
    await refuses(CacheKeyError, ['', 1, null, undefined, ['k']], (prefix) => cache.deleteByPrefix(prefix))
    equal(await cache.get('k'), 'kept')
  },
}

export const namespaces: Checks = {
  'a namespace has its own keys, and the same name gives the same entries': async (cache) => {
    const [a, b, below] = [cache.namespace('a'), cache.namespace('b'), cache.namespace('a').namespace('b')]
    for (const [value, each] of [cache, a, b, below].entries()) await each.set('k', value)
    equal([await cache.get('k'), await a.get('k'), await b.get('k'), await below.get('k')], [0, 1, 2, 3])
    equal([await a.delete('k'), await cache.get('k'), await cache.namespace('a').namespace('b').get('k')], [true, 0, 3])
    for (const key of ['a:k', 'a/k', '/a:k', 'a/b:k', ':a:k', '/a/b:k', 'b:k']) {
      equal([await cache.get(key), await a.get(key)], [undefined, undefined], key)
    }
  },

  'clear removes the entries of the namespaces below, and no others': async (cache) => {
    const [a, b, below] = [cache.namespace('a'), cache.namespace('b'), cache.namespace('a').namespace('below')]
    const fill = () => Promise.all([cache, a, b, below].map((each) => each.set('k', 1)))
    const values = () => Promise.all([cache, a, b, below].map((each) => each.get('k')))
    await fill()
    await a.clear()
    equal(await values(), [1, undefined, 1, undefined])
    await fill()
    await cache.clear()
    equal(await values(), Array(4).fill(undefined))
    await fill()
    equal(await values(), [1, 1, 1, 1])
  },

  'tags, prefixes, statistics, loads and transactions are those of one namespace': async (cache) => {
    const view = cache.namespace('n')
    const both = () => Promise.all([cache.get('k:1'), view.get('k:1')])
    for (const call of [
      (each: typeof cache) => each.deleteByTag('t'),
      (each: typeof cache) => each.expireByTag('t'),
      (each: typeof cache) => each.deleteByPrefix('k'),
    ]) {
      for (const [each, left] of [
        [cache, [undefined, 1]],
        [view, [1, undefined]],
      ] as const) {
        for (const one of [cache, view]) await one.set('k:1', 1, { tags: ['t'] })
        await call(each)
        equal(await both(), left, `${call}`)
      }
    }
    const loads = [view.getOrSet('l', () => 'inside'), cache.getOrSet('l', () => 'outside')]
    equal(await Promise.all(loads), ['inside', 'outside'])
    await view.transaction((txn) => txn.set('l', 'committed'))
    equal([await view.get('l'), await cache.get('l')], ['committed', 'outside'])
    cache.resetStats()
    view.resetStats()
    await view.get('l')
    await cache.get('absent')
    equal([view.getStats().hits, view.getStats().misses, cache.getStats().hits, cache.getStats().misses], [1, 0, 0, 1])
  },

  'closing a namespace keeps its entries and the parent; closing the parent closes it': async (cache) => {
    const view = cache.namespace('a')
    await view.set('k', 'value')
    await view.close()
    await rejects(() => view.get('k'), CacheClosedError)
    const again = cache.namespace('a')
    const below = again.namespace('b')
    equal(await again.get('k'), 'value')
    await cache.close()
    for (const each of [again, below]) await rejects(() => each.get('k'), CacheClosedError)
  },

  "a name is a non-empty string without '/' and ':'": async (cache) => {
    for (const name of ['', 'a/b', 'a:b', ':', '/', 1, null, undefined, {}])
      throws(() => cache.namespace(name as string), CacheConfigError)
    for (const name of ['a b', '__proto__', 'constructor', 'ü😀', '{t}', '*', '.']) {
      await cache.namespace(name).set('k', name)
      equal(await cache.namespace(name).get('k'), name)
    }
  },
}
