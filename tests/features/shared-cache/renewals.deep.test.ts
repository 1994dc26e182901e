/** Renewing a TTL or starting a forced load doesn't change the value, so neither causes a transaction conflict. */
import type { Cache } from '@mtaio/core'
import { ManualClock } from '@mtaio/core/testing'
import { describe, expect, it } from 'vitest'
import { cachePairs } from '#kit/clients/cache-pairs.js'
import { deferred } from '../../../packages/core/src/testing/contract/assert.js'

const KINDS = cachePairs()
const SLIDING = { sliding: 10, ttl: 3600, tags: ['t'] }

/** Resolves once the loader has been called, with a function that completes the load. */
async function beginForcedLoad(cache: Cache<any>, key: string) {
  const source = deferred()
  const call = cache.getOrSet(key, source.load, { force: true })
  await source.started
  return (value: unknown) => {
    source.resolve(value)
    return call
  }
}

describe.each(KINDS)('a transaction %s', (_, open) => {
  /** Adds 1 to the value of `from`, and writes the result to `to`. Doesn't retry after a conflict. */
  async function addAround(cache: Cache<any>, from: string, to: string, meanwhile: () => Promise<unknown>) {
    let runs = 0
    await cache.transaction(async (txn) => {
      if (++runs > 1) throw new Error('it has met a conflict')
      const value = await txn.get(from, 0)
      await meanwhile()
      await txn.set(to, value + 1)
    })
  }

  it('commits even if a key that it read has its TTL renewed or starts a forced load', async () => {
    const clock = new ManualClock()
    const [a, b] = await open({ clock })
    for (const to of ['{k}', '{k}other']) {
      const starts = [
        () => a.set('{k}', 1, SLIDING),
        () => a.delete('{k}').then(() => a.getOrSet('{k}', () => 1, SLIDING)),
        () => a.getOrSet('{k}', () => 1, { ...SLIDING, force: true }),
      ]
      for (const start of starts) {
        await start()
        await addAround(a, '{k}', to, async () => {
          await clock.advance(3000)
          expect([await b.get('{k}'), await b.ttl('{k}')]).toEqual([1, expect.closeTo(10, 0)])
          await b.touch('{k}', 100)
        })
        expect(await b.get(to), `${start}`).toBe(2)
      }

      for (const [key, before] of [
        ['{k}', 1],
        [`{k}absent for ${to}`, 0],
      ] as const) {
        if (before > 0) await a.set(key, before)
        const written = to === '{k}' ? key : to
        const ends: ((value: unknown) => Promise<unknown>)[] = []
        await addAround(a, key, written, async () =>
          ends.push(await beginForcedLoad(b, key), await beginForcedLoad(a, key)),
        )
        for (const end of ends) await end('loaded')
        expect(await b.get(written)).toBe(before + 1)
      }
    }
  })

  it('still conflicts if the value changes between two TTL renewals', async () => {
    const [a, b] = await open()
    const ends: ((value: unknown) => Promise<unknown>)[] = []
    const changes = [
      () => b.increment('k'),
      () => b.set('k', 7),
      () => b.expire('k'),
      () => b.clear(),
      async () => {
        const end = await beginForcedLoad(b, 'k')
        ends.push(await beginForcedLoad(b, 'k'))
        await end(7)
      },
    ]
    for (const change of changes) {
      await a.set('k', 1)
      const meanwhile = async () => [await b.touch('k', 100), await change(), await b.touch('k', 100)]
      await expect(addAround(a, 'k', 'k', meanwhile), `${change}`).rejects.toThrow(/conflict|changed/)
    }
    for (const end of ends) await end(8)
  })
})
