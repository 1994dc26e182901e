/**
 * Contract: transactions apply all of their writes or none. The keys share the hash tag `{t}`, which keeps them on the
 * same server.
 */
import { CacheConfigError, CacheTransactionError } from '@mtaio/exceptions'
import type { Cache } from '../../api/cache.js'
import { equal, refuses, rejects, valuesOf } from './assert.js'
import type { Checks } from './checks.js'

const [A, B, C] = ['{t}a', '{t}b', '{t}c'] as const
const all = (cache: Cache) => valuesOf(cache, A, B, C)
const conflict = { code: 'CONFLICT' }

export const transactions: Checks = {
  'it commits when its body returns, whose answer it returns': async (cache) => {
    await cache.setMany({ [A]: 1, [B]: 2 })
    const answer = await cache.transaction(async (txn) => {
      await txn.set(A, 'changed')
      await txn.delete(B)
      await txn.setMany({ [C]: 'new' })
      equal(await all(cache), [1, 2, undefined])
      return 'answer'
    })
    equal([answer, await all(cache)], ['answer', ['changed', undefined, 'new']])
    equal(await cache.transaction(() => 'at once'), 'at once')
  },

  'it rolls back when its body throws, and rejects with that error': async (cache) => {
    await cache.set(A, 'kept')
    const mine = new Error('mine')
    let runs = 0
    const body = async (txn: { set(key: string, value: unknown): Promise<void> }) => {
      runs++
      await txn.set(A, 'changed')
      throw mine
    }
    await rejects(() => cache.transaction(body, { retries: 5 }), mine)
    equal([runs, await all(cache)], [1, ['kept', undefined, undefined]])
  },

  'its calls take effect in their order, also if they are not awaited': async (cache) => {
    await cache.setMany({ [A]: 1, [B]: 2, [C]: 3 })
    const txn = cache.transaction()
    await txn.get(A)
    await Promise.all([txn.delete(B), txn.set(B, 'new'), txn.touch(C), txn.set(C, 'new')])
    equal(await Promise.all([txn.delete(A), txn.commit()]), [true, undefined])
    equal(await all(cache), [undefined, 'new', 'new'])
  },

  'reads see its own writes': async (cache) => {
    await cache.setMany({ [A]: 'outside', [B]: null })
    await cache.transaction(async (txn) => {
      equal(
        [await txn.get(A), await txn.get(B), await txn.get(C), await txn.has(B), await txn.has(C)],
        ['outside', null, undefined, true, false],
      )
      await txn.set(A, 'inside')
      await txn.set(C, 0)
      equal(
        [await txn.delete(B), await txn.delete(B), await txn.touch(B), await txn.touch(A)],
        [true, false, false, true],
      )
      equal(
        [...(await txn.getMany([C, B, A]))],
        [
          [C, 0],
          [B, undefined],
          [A, 'inside'],
        ],
      )
      equal([await txn.has(A), await txn.has(B), await txn.has(C)], [true, false, true])
      await txn.set(B, 'again')
      equal([await txn.delete(C), await txn.get(B)], [true, 'again'])
    })
    equal(await all(cache), ['inside', 'again', undefined])
  },

  'writes take TTL and tags': async (_, { advance, open }) => {
    const cache = await open({ defaultTtl: 100 })
    await cache.set(C, 1, 10)
    await cache.transaction(async (txn) => {
      await txn.setMany([
        [A, 1, '10s'],
        [B, 1, { tags: ['t'] }],
      ])
      await txn.touch(C, '1000s')
    })
    await advance(10_000)
    equal(await all(cache), [undefined, 1, 1])
    await cache.deleteByTag('t')
    await cache.transaction((txn) => txn.set(A, 2))
    equal(await all(cache), [2, undefined, 1])
    await advance(100_000)
    equal(await all(cache), [undefined, undefined, 1])
  },

  'one that was opened needs its commit; without it nothing happens, and nothing is counted': async (
    cache,
    { advance },
  ) => {
    // Commit first, so that the disposal below doesn't warn about a forgotten commit.
    const first = cache.transaction()
    await first.set(A, 'committed')
    await first.commit()
    await first[Symbol.asyncDispose]()
    equal(await cache.get(A), 'committed')
    await cache.set(A, 'kept', 10)
    cache.resetStats()
    for (const end of ['rollback', Symbol.asyncDispose] as const) {
      const txn = cache.transaction()
      await txn.get(A)
      await txn.get(B)
      await txn.touch(A, '1000s')
      await txn.set(B, 1)
      await txn[end]()
    }
    const { hits, misses, sets } = cache.getStats()
    equal([hits, misses, sets, await cache.peek(A), await cache.has(B)], [0, 0, 0, 'kept', false])
    await advance(10_000)
    equal(await cache.has(A), false)
  },

  'a commit that has begun is applied, also if the transaction is disposed of meanwhile': async (cache) => {
    // Simulates `await using txn = cache.transaction()` followed by `return txn.commit()`.
    const addOne = async (end: 'rollback' | typeof Symbol.asyncDispose): Promise<void> => {
      const txn = cache.transaction()
      try {
        await txn.set(A, (await txn.get(A, 0)) + 1)
        return txn.commit()
      } finally {
        await txn[end]()
      }
    }
    await addOne(Symbol.asyncDispose)
    equal(await cache.get(A), 1)
    await addOne('rollback')
    equal(await cache.get(A), 2)
  },

  'get and getMany return the fallback for absent keys': async (cache) => {
    await cache.setMany({ [A]: null, [B]: 2 })
    await cache.transaction(async (txn) => {
      await txn.delete(B)
      equal([await txn.get(A, 'none'), await txn.get(B, 'none'), await txn.get(C, 0)], [null, 'none', 0])
      equal([...(await txn.getMany([A, B, C], 'none')).values()], [null, 'none', 'none'])
    })
  },

  'after its end it refuses every call': async (cache) => {
    for (const end of ['commit', 'rollback', Symbol.asyncDispose] as const) {
      const txn = cache.transaction()
      await txn[end]()
      const calls = [
        () => txn.get(A),
        () => txn.getMany([A]),
        () => txn.has(A),
        () => txn.set(A, 1),
        () => txn.setMany({ [A]: 1 }),
        () => txn.delete(A),
        () => txn.touch(A),
        () => txn.commit(),
      ]
      for (const call of calls) await rejects(call, CacheTransactionError, { code: 'CLOSED' })
    }
  },

  'invalid options are refused': async (cache) => {
    const options = [-1, 1.5, Number.NaN, '', 'one', null, {}].map((retries) => ({ retries }))
    await refuses(CacheConfigError, [...options, { retry: 1 }, null, 5], (bad) => cache.transaction(() => 1, bad))
    await refuses(CacheConfigError, ['body', { retries: 1 }], (bad) => cache.transaction(bad as never))
  },
}

export const conflicts: Checks = {
  'a key that was read and has changed is a conflict, and nothing is applied': async (cache, { advance }) => {
    const changes = [
      () => cache.set(A, 'changed'),
      () => cache.set(A, 1),
      () => cache.setMany({ [A]: 'changed' }),
      () => cache.increment(A),
      () => cache.delete(A),
      () => cache.take(A),
      () => cache.expire(A),
      () => cache.deleteByTag(['u', 't']),
      () => cache.expireByTag('t'),
      () => cache.deleteByPrefix(A),
      () => cache.clear(),
      () => cache.touch(A, { expiresAt: new Date(0) }),
      () => cache.transaction((txn) => txn.set(A, 'changed')),
      () => advance(10_000),
    ]
    for (const change of changes) {
      await cache.set(A, 1, { ttl: 10, tags: ['t'] })
      const txn = cache.transaction()
      await txn.get(A)
      await txn.set(B, 'never')
      await change()
      const before = await all(cache)
      await rejects(() => txn.commit(), CacheTransactionError, { ...conflict, keys: [A] }, `${change}`)
      equal([await all(cache), before[1]], [before, undefined], `${change}`)
    }
  },

  'a key that was absent when it was read and is present now is a conflict, too': async (cache) => {
    for (const read of ['get', 'has', 'touch', 'delete'] as const) {
      const txn = cache.transaction()
      await txn[read](A)
      await txn.set(B, 'never')
      await cache.set(A, 'came')
      await rejects(() => txn.commit(), CacheTransactionError, { ...conflict, keys: [A] }, read)
      equal(await all(cache), ['came', undefined, undefined], read)
      await cache.delete(A)
    }
  },

  'changes of other keys, tags and namespaces are no conflicts': async (cache) => {
    await cache.set(A, 1, { tags: ['t'] })
    const txn = cache.transaction()
    equal([await txn.get(A), await txn.get(B)], [1, undefined])
    await cache.set(C, 1, { tags: ['u'] })
    await cache.deleteByTag('u')
    await cache.expireByTag('v')
    await cache.deleteByPrefix(C)
    await cache.namespace('n').set(A, 2)
    await cache.namespace('n').clear()
    await txn.set(B, 2)
    await txn.commit()
    equal(await all(cache), [1, 2, undefined])
  },

  'a key that was only written is no conflict: the last commit wins': async (cache) => {
    const [first, second] = [cache.transaction(), cache.transaction()]
    await first.set(A, 'first')
    await second.set(A, 'second')
    await cache.set(A, 'outside')
    await first.commit()
    await second.commit()
    equal(await cache.get(A), 'second')
  },

  'retries run the body again, as often as they say': async (cache) => {
    const run = async (conflicts: number, options?: { retries: number }) => {
      await cache.set(A, 0)
      let runs = 0
      const body = async (txn: ReturnType<Cache['transaction']>) => {
        const value = await txn.get<number>(A)
        if (runs++ < conflicts) await cache.set(A, runs * 10)
        await txn.set(A, value! + 1)
      }
      const outcome = await cache.transaction(body, options).then(
        () => 'committed',
        ({ code }) => code,
      )
      return [outcome, runs, await cache.get(A)]
    }
    equal(
      [await run(1), await run(1, { retries: 0 })],
      [
        ['CONFLICT', 1, 10],
        ['CONFLICT', 1, 10],
      ],
    )
    equal(
      [await run(2, { retries: 2 }), await run(3, { retries: 2 })],
      [
        ['committed', 3, 21],
        ['CONFLICT', 3, 30],
      ],
    )
  },
}
