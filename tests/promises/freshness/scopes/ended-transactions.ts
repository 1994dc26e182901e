/** Calls that outlive their `aroundTransaction`. */
import { aroundTransaction, type Cache } from '@mtaio/core'
import { cachePut, withCache } from '@mtaio/decorators'
import { describe, expect, it } from 'vitest'
import { gate, type Open } from './fixture.js'

const failure = new Error('rolled back')

/** Each would store `'uncommitted'` under `k`. */
const writes: Record<string, (cache: Cache) => Promise<unknown>> = {
  set: (cache) => cache.set('k', 'uncommitted'),
  setMany: (cache) => cache.setMany({ k: 'uncommitted' }),
  'a forced load': (cache) => cache.getOrSet('k', () => 'uncommitted', { force: true }),
  'a transaction of the cache': (cache) => cache.transaction((txn) => txn.set('k', 'uncommitted')),
}

/** Runs a transaction that leaves `late` pending. Returns a function that resumes `late` and returns its result. */
export async function outlived<R>(cache: Cache, outcome: 'commit' | 'rollback', late: () => Promise<R>) {
  const held = gate()
  let branch!: Promise<R>
  await aroundTransaction(cache, async () => {
    branch = held.wait().then(late)
    if (outcome === 'rollback') throw failure
  }).catch(() => undefined)
  return (): Promise<R> => {
    held.open()
    return branch
  }
}

export function testEndedTransactions(open: Open): void {
  describe('in async work that continues after aroundTransaction rolls back', () => {
    it("cachePut doesn't cache uncommitted rows", async () => {
      const { cache } = await open()
      const ids = [0, 1, 2, 3, 4, 5, 6, 7]
      const held = gate()
      const find = withCache(cache, { namespace: 'user' })(async (_id: number) => 'committed')
      const save = cachePut(cache, { namespace: 'user', key: (id: number) => id })(async (id: number) => {
        if (id === 3) throw failure
        if (id > 3) await held.wait()
        return 'uncommitted'
      })
      await Promise.all(ids.map(find))
      let branches: Promise<string>[] = []
      const saveAll = () => {
        branches = ids.map(save)
        return Promise.all(branches)
      }
      await expect(aroundTransaction(cache, saveAll)).rejects.toBe(failure)
      held.open()
      await Promise.allSettled(branches)
      expect(new Set(await Promise.all(ids.map(find)))).toEqual(new Set(['committed']))
    })

    it.each(Object.keys(writes))('%s deletes the key instead of caching the uncommitted value', async (name) => {
      const { cache } = await open()
      await cache.set('k', 'old')
      await (await outlived(cache, 'rollback', () => writes[name]!(cache)))()
      expect(await cache.get('k')).toBeUndefined()
    })

    it("loaded values aren't cached, and invalidations apply immediately", async () => {
      const { cache, other } = await open()
      await cache.setMany([
        ['a', 1],
        ['b', 1, { tags: ['t'] }],
      ])
      const goOn = await outlived(cache, 'rollback', async () => {
        await cache.deleteByTag('t')
        return [await cache.getOrSet('k', () => 'uncommitted'), await cache.delete('a')]
      })
      expect(await goOn()).toEqual(['uncommitted', true])
      expect(await Promise.all(['k', 'a', 'b'].map((key) => other.has(key)))).toEqual([false, false, false])
    })

    it("a set outside the transaction's namespace stores its value", async () => {
      const { cache } = await open()
      await (await outlived(cache.namespace('rows'), 'rollback', () => cache.set('k', 1)))()
      expect(await cache.get('k')).toBe(1)
    })

    it("a set from a nested transaction isn't cached, even though that transaction succeeded", async () => {
      const { cache } = await open()
      let goOn!: () => Promise<void>
      const outer = aroundTransaction(cache, async () => {
        goOn = await outlived(cache, 'commit', () => cache.set('k', 'uncommitted'))
        throw failure
      })
      await expect(outer).rejects.toBe(failure)
      await goOn()
      expect(await cache.has('k')).toBe(false)
    })

    it('a set deletes the key only when the enclosing transaction ends', async () => {
      const { cache } = await open()
      await cache.set('k', 'old')
      await aroundTransaction(cache, async () => {
        await (await outlived(cache, 'rollback', () => cache.set('k', 'uncommitted')))()
        expect(await cache.get('k')).toBe('old')
      })
      expect(await cache.has('k')).toBe(false)
    })

    it('a new transaction is independent of the failed one', async () => {
      const { cache } = await open()
      const next = async () => (await outlived(cache, 'commit', () => cache.set('k', 'committed')))()
      await (await outlived(cache, 'rollback', next))()
      expect(await cache.get('k')).toBe('committed')
    })
  })

  it.each(['after', 'before'])(
    'a chain of 20,000 transactions completes when each starts the next %s it ends',
    async (when) => {
      const { cache } = await open()
      const jobs = cache.namespace('jobs')
      await cache.set('k', 'old')
      // A running load keeps scopes tracked between two transactions, as the traffic of a real server does.
      const work = () =>
        new Promise((resolve, reject) => {
          const next = (left: number): void => {
            const job = async () => {
              await null
              if (left === 0) resolve(cache.delete('k'))
              else if (when === 'after') setImmediate(next, left - 1)
              else next(left - 1)
            }
            aroundTransaction(jobs, job).catch(reject)
          }
          next(20_000)
        })
      expect(await cache.getOrSet('work', work)).toBe(true)
    },
  )
}
