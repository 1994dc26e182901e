/**
 * Contract: one client's changes are visible to another. Client A is the fixture's `cache`, and client B is its
 * `second`.
 */
import { CacheTransactionError } from '@mtaio/exceptions'
import type { Cache } from '../../api/cache.js'
import { collect, deferred, equal, rejects, sorted, valuesOf } from './assert.js'
import type { Checks } from './checks.js'
import { renewed } from './entries/sliding.js'
import { arrive, gatedSource, valuesFor } from './loads/loads-and-tags.js'

type Call = (cache: Cache) => Promise<unknown>

/** Operations that remove the key `k`, which has the tag `t`. */
const removals: readonly Call[] = [
  (cache) => cache.delete('k'),
  (cache) => cache.deleteMany(['k', 'absent']),
  (cache) => cache.take('k'),
  (cache) => cache.transaction((txn) => txn.delete('k')),
  (cache) => cache.deleteByTag(['u', 't']),
  (cache) => cache.deleteByPrefix('k'),
  (cache) => cache.clear(),
]
const expiries: readonly Call[] = [(cache) => cache.expire('k'), (cache) => cache.expireByTag('t')]
const invalidations = [...removals, ...expiries]

/** Operations that don't invalidate the key `k` or the tag `t`. */
const unrelated: readonly Call[] = [
  (cache) => cache.set('other', 1, { tags: ['t', 'u'] }),
  (cache) => cache.expire('other'),
  (cache) => cache.delete('other'),
  (cache) => cache.deleteByTag(['u', 'tt']),
  (cache) => cache.expireByTag('u'),
  (cache) => cache.deleteByPrefix('other'),
  (cache) => cache.deleteByPrefix('kk'),
  (cache) => cache.namespace('n').deleteByTag('t'),
  (cache) => cache.namespace('n').deleteByPrefix('k'),
  (cache) => cache.namespace('n').clear(),
]

/** The two ways to give a load the tag `t`: in the call's options (early), or just before the loader returns (late). */
const TAGGINGS = [
  { name: 'early', early: ['t'], late: undefined },
  { name: 'late', early: undefined, late: ['t'] },
] as const

const down = new Error('down')

export const twoClients: Checks = {
  'B reads what A wrote, also after it has read an older value': async (a, { second: b, settle }) => {
    const writes: readonly ((value: number) => Promise<unknown>)[] = [
      (value) => a.add('k', value, { ttl: 100, tags: ['t'] }),
      (value) => a.set('k', value, { ttl: 100, tags: ['t'] }),
      () => a.increment('k'),
      (value) => a.setMany({ k: value }, { ttl: 100, tags: ['t'] }),
      (value) => a.transaction((txn) => txn.set('k', value, { ttl: 100, tags: ['t'] })),
      (value) => a.getOrSet('k', () => value, { ttl: 100, tags: ['t'], force: true }),
    ]
    equal(await b.get('k'), undefined)
    for (const [value, write] of writes.entries()) {
      await write(value)
      await settle()
      const entry = await b.getEntry('k')
      equal([await b.get('k'), await b.getOrSet('k', () => -1), entry?.tags], [value, value, ['t']], `${write}`)
      equal([Math.round(entry!.ttl / 50), await collect(b.keys())], [2, ['k']], `${write}`)
    }
  },

  'what B invalidates is gone for A, and can be written again': async (a, { second: b, settle }) => {
    for (const call of invalidations) {
      equal([await a.add('k', 'old', { tags: ['t'] }), await a.get('k')], [true, 'old'], `${call}`)
      await call(b)
      await settle()
      equal([await a.get('k'), await a.has('k'), await collect(a.keys())], [undefined, false, []], `${call}`)
    }
  },

  'what B expires is a stale value for A, and what it removes is none': async (a, { second: b, settle }) => {
    for (const call of invalidations) {
      await a.set('k', 'old', { tags: ['t'] })
      await a.get('k')
      await call(b)
      await settle()
      const outcome = await a.getOrSet('k', () => Promise.reject(down), { staleIfError: 60 }).catch(() => 'failed')
      equal(outcome, expiries.includes(call) ? 'old' : 'failed', `${call}`)
    }
  },

  'a load of A is not stored if B invalidates or writes it meanwhile': async (a, { second: b, settle }) => {
    const write: Call = (cache) => cache.set('k', 'written')
    for (const { name, early, late } of TAGGINGS) {
      for (const call of [...invalidations, write]) {
        await a.delete('k')
        const source = gatedSource(late)
        const caller = a.getOrSet('k', source.load, { tags: early })
        await source.started
        await call(b)
        source.open()
        equal(await caller, 'load 1')
        await settle()
        const left = call === write ? 'written' : undefined
        equal([await a.get('k'), await b.get('k')], [left, left], `${call}, tags ${name}`)
      }
    }
  },

  'callers on A after an invalidation by B do not get the older load': async (a, { second: b, settle }) => {
    for (const { name, early, late } of TAGGINGS) {
      for (const call of invalidations) {
        await a.delete('k')
        const source = gatedSource(late)
        const callers = [await arrive(a, source.load, { tags: early })]
        await source.started
        await call(b)
        await settle()
        for (let caller = 0; caller < 3; caller++) callers.push(await arrive(a, source.load, { tags: early }))
        source.open()
        equal(await valuesFor(callers), ['load 1', 'load 2', 'load 2', 'load 2'], `${call}, tags ${name}`)
        await settle()
        equal([await b.get('k'), source.calls()], ['load 2', 2], `${call}, tags ${name}`)
      }
    }
  },

  'a tag of the replaced entry that B invalidates keeps the load of A from being stored': async (
    a,
    { second: b, settle },
  ) => {
    await a.set('k', 'before', { tags: ['t'] })
    const source = deferred()
    const caller = a.getOrSet('k', source.load, { force: true })
    await source.started
    await b.deleteByTag('t')
    source.resolve('old')
    await caller
    await settle()
    equal([await a.get('k'), await b.get('k')], [undefined, undefined])
  },

  'a load of A that begins after an invalidation by B is stored': async (a, { second: b, settle }) => {
    for (const { name, early, late } of TAGGINGS) {
      for (const call of invalidations) {
        await a.set('k', 'old', { tags: ['t'] })
        await call(b)
        await settle()
        const source = gatedSource(late)
        source.open()
        await a.getOrSet('k', source.load, { tags: early })
        await settle()
        equal(await b.get('k'), 'load 1', `${call}, tags ${name}`)
      }
    }
  },

  'unrelated invalidations by B remove nothing': async (a, { second: b, settle }) => {
    const keys = Array.from({ length: 50 }, (_, index) => `k${index}`)
    await a.setMany(keys.map((key) => [key, key, { tags: ['t', `of ${key}`] }]))
    for (const call of unrelated) await call(b)
    await b.deleteByTag(Array.from({ length: 2_000 }, (_, index) => `unrelated ${index}`))
    await settle()
    equal([await valuesOf(a, ...keys), await valuesOf(b, ...keys)], [keys, keys])
  },

  'unrelated invalidations by B leave A with one load, which is stored': async (a, { second: b, settle }) => {
    for (const { name, early, late } of TAGGINGS) {
      await a.delete('k')
      const source = gatedSource(late)
      const callers = [await arrive(a, source.load, { tags: early })]
      for (const call of unrelated) {
        await call(b)
        await settle()
        callers.push(await arrive(a, source.load, { tags: early }))
      }
      source.open()
      equal([new Set(await valuesFor(callers)), source.calls()], [new Set(['load 1']), 1], `tags ${name}`)
      await settle()
      equal(await b.get('k'), 'load 1', `tags ${name}`)
    }
  },

  'of both clients that add one key, one succeeds, also after any invalidation': async (a, { second: b, settle }) => {
    for (const call of invalidations) {
      const added = await Promise.all([a.add('k', 0, { tags: ['t'] }), b.add('k', 1, { tags: ['t'] })])
      await settle()
      equal([sorted(added), await a.get('k'), await b.get('k')], [[false, true], ...Array(2).fill(added.indexOf(true))])
      await call(b)
      equal([await a.add('k', 2, { tags: ['t'] }), await b.add('k', 3, { tags: ['t'] })], [true, false], `${call}`)
      await call(a)
    }
  },

  'of both clients that take one key, one gets the value': async (a, { second: b }) => {
    for (let token = 0; token < 10; token++) {
      await a.set('k', token)
      await Promise.all([a.get('k'), b.get('k')])
      const taken = await Promise.all([a, b, b, a].map((client) => client.take('k')))
      equal(
        taken.filter((value) => value !== undefined),
        [token],
      )
    }
  },

  'each increment of both clients counts once': async (a, { second: b }) => {
    const sums = await Promise.all(Array.from({ length: 40 }, (_, index) => (index % 2 ? a : b).increment('k')))
    equal([new Set(sums).size, Math.min(...sums), Math.max(...sums)], [40, 1, 40])
  },

  'transactions of both clients lose no update': async (a, { second: b, settle }) => {
    const addOne = (client: Cache): Promise<void> =>
      client.transaction(async (txn) => txn.set('k', (await txn.get('k', 0)) + 1), { retries: 100 })
    await Promise.all([a, b, a, b, a, b].map(addOne))
    await settle()
    equal([await a.get('k'), await b.get('k')], [6, 6])
  },

  'what B changes is a conflict for a transaction of A, and nothing else is': async (a, { second: b }) => {
    for (const call of [...unrelated, ...invalidations, (cache: Cache) => cache.set('k', 1)]) {
      await a.set('k', 1, { tags: ['t'] })
      const txn = a.transaction()
      await txn.set('k', (await txn.get('k')) + 1)
      await call(b)
      if (unrelated.includes(call)) await txn.commit()
      else await rejects(() => txn.commit(), CacheTransactionError, { code: 'CONFLICT' }, `${call}`)
    }
  },

  'namespaces are shared by name, and B clears their entries and loads from above': async (
    a,
    { second: b, settle },
  ) => {
    const inner = (client: Cache): Cache => client.namespace('outer').namespace('inner')
    const held = inner(a)
    for (const above of [inner(b), b.namespace('outer'), b]) {
      await held.set('k', 1)
      await settle()
      equal([await held.get('k'), await inner(b).get('k'), await b.get('k')], [1, 1, undefined])
      const source = deferred()
      const caller = held.getOrSet('loaded', source.load)
      await source.started
      await above.clear()
      source.resolve('old')
      await caller
      await settle()
      equal(await valuesOf(held, 'k', 'loaded'), [undefined, undefined])
    }
  },

  'a namespace that A opens again has what B wrote meanwhile': async (a, { second: b, settle }) => {
    const first = a.namespace('n')
    await first.set('k', 'old')
    await first.get('k')
    await first.close()
    await b.namespace('n').set('k', 'new')
    await settle()
    equal(await a.namespace('n').get('k'), 'new')
  },

  'reads of either client renew a sliding entry for both': async (a, { second: b, settle, advance }) => {
    await a.set('k', 1, { sliding: 100 })
    for (const [reader, other] of [
      [b, a],
      [b, a],
      [a, b],
      [a, b],
    ] as const) {
      await advance(60_000)
      equal(await reader.get('k'), 1)
      await renewed(other, 80)
      await settle()
    }
    await advance(101_000)
    equal([await a.get('k'), await b.get('k')], [undefined, undefined])
  },

  'a renewal by A does not undo a write of B': async (a, { second: b, settle, advance }) => {
    await a.set('k', 'old', { sliding: 100 })
    await advance(60_000)
    await Promise.all([a.get('k'), b.set('k', 'new', '1000s')])
    await settle()
    await advance(500_000)
    equal([await a.get('k'), await b.get('k')], ['new', 'new'])
  },

  'fingerprints hold across clients': async (a, { second: b, settle }) => {
    await a.getOrSet('k', () => 'of A', { fingerprint: 'one' })
    await settle()
    equal(await b.getOrSet('k', () => 'of B', { fingerprint: 'one' }), 'of A')
    equal(await b.getOrSet('k', () => 'of B', { fingerprint: 'two' }), 'of B')
  },
}
