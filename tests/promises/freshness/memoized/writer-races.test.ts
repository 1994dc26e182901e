/** Writers and memoized functions in two processes. */
import { aroundTransaction, type Cache, TTLCache, verifyHits } from '@mtaio/core'
import { cacheEvict, cachePut, entryOf, invalidateAll, memoize } from '@mtaio/decorators'
import { describe, expect, it } from 'vitest'
import { inScenario, ONE_SERVER, REDIS_CLUSTER, TWO_REPLICAS } from '#kit/simulated/scenario.js'

type Test = (one: Cache, other: Cache) => Promise<void>

const SHARED = [ONE_SERVER, TWO_REPLICAS, REDIS_CLUSTER].map((deployment) => ({
  name: deployment.name,
  on: (test: Test) =>
    inScenario(deployment, ({ cache, other }) => test(cache.namespace('rows'), other.namespace('rows'))),
}))
const inOneProcess = async (test: Test) => ((cache) => test(cache, cache))(new TTLCache())
const options = { namespace: 'find', keyThis: null }

/** A database with one row, whose next query can be held after it has read that row. */
function database() {
  const db = {
    row: 'v0',
    hold: undefined as { started: PromiseWithResolvers<void>; released: PromiseWithResolvers<void> } | undefined,
    holdNext() {
      db.hold = { started: Promise.withResolvers(), released: Promise.withResolvers() }
      return db.hold
    },
    async query(_id: string) {
      const { row, hold } = db
      db.hold = undefined
      hold?.started.resolve()
      await hold?.released.promise
      return row
    },
  }
  return db
}

describe.each([{ name: 'a TTLCache', on: inOneProcess }, ...SHARED])('on $name', ({ on }) => {
  it.each([true, false])(
    'a cachePut of v1 does not outlast an overlapping refresh that loads v2 (cached: %s)',
    (isCached) =>
      on(async (one, other) => {
        const db = database()
        const [find, findElsewhere] = [memoize(one, db.query, options), memoize(other, db.query, options)]
        const save = cachePut(() => entryOf(find, '7'))(async () => {
          db.row = 'v1'
          return db.query('7')
        })
        if (isCached) await find('7')
        const ofPut = db.holdNext()
        const saving = save()
        await ofPut.started.promise
        db.row = 'v2'
        const ofRefresh = db.holdNext()
        const refreshing = findElsewhere.refresh('7')
        await ofRefresh.started.promise
        ofPut.released.resolve()
        await saving
        ofRefresh.released.resolve()
        await refreshing
        expect([await find('7'), await findElsewhere('7')]).toEqual(['v2', 'v2'])
      }),
  )

  it("a refresh that ends after a later one leaves that one's result", () =>
    on(async (one, other) => {
      const db = database()
      const [find, findElsewhere] = [memoize(one, db.query, options), memoize(other, db.query, options)]
      const ofFirst = db.holdNext()
      const first = find.refresh('7')
      await ofFirst.started.promise
      db.row = 'v1'
      await findElsewhere.refresh('7')
      ofFirst.released.resolve()
      await first
      db.row = 'not cached'
      expect(await find('7')).toBe('v1')
    }))

  it("an `all: true` writer that commits and throws stops another process's load", () =>
    on(async (one, other) => {
      const db = database()
      const [find, findElsewhere] = [memoize(one, db.query, options), memoize(other, db.query, options)]
      const wipe = cacheEvict(one, { namespace: 'find', all: true })(async () => {
        db.row = 'v1'
        throw new Error('lost reply')
      })
      const ofLoad = db.holdNext()
      const loading = findElsewhere('7')
      await ofLoad.started.promise
      await expect(wipe()).rejects.toThrow('lost reply')
      ofLoad.released.resolve()
      await loading
      expect(await find('7')).toBe('v1')
    }))

  it('counts the hits, misses, loads, and failures of each function', () =>
    on(async (cache) => {
      // Otherwise, the slowest of the first three reads could find the fastest one's result.
      const allHaveMissed = Promise.withResolvers<void>()
      let misses = 0
      cache.on('miss', () => ++misses === 3 && allHaveMissed.resolve())
      const query = async (id: string) => {
        await allHaveMissed.promise
        return id === 'bad' ? Promise.reject(new Error('down')) : id
      }
      const find = memoize(cache, query, { namespace: 'find', when: (id) => id !== 'bypassed' })
      const list = memoize(cache, async (_page: number) => [], { namespace: 'list' })
      await Promise.all([find('7'), find('7'), find('7')])
      await Promise.allSettled([find('7'), find('bad'), find('bypassed'), find.refresh('8')])
      for (let call = 0; call < 4; call++) await list(1)
      expect(find.getStats()).toEqual({ hits: 1, misses: 4, hitRate: 0.2, loads: 2, loadFailures: 1 })
      expect(list.getStats()).toEqual({ hits: 3, misses: 1, hitRate: 0.75, loads: 1, loadFailures: 0 })
    }))

  it("counts a call in a database transaction as a load but not a miss, like the cache's statistics", () =>
    on(async (cache) => {
      const find = memoize(cache, async (id: string) => id, { namespace: 'find' })
      await find('7')
      await find('7')
      await aroundTransaction(cache, () => Promise.all([find('7'), find('8')]))
      const counts = { hits: 1, misses: 1, loads: 3 }
      expect([find.getStats(), cache.getStats()]).toMatchObject([counts, counts])
    }))

  it("doesn't count the calls that verifyHits makes to check a parent entry", () =>
    on(async (cache) => {
      const checked = Promise.withResolvers<void>()
      const find = memoize(cache, async (id: string) => id, { namespace: 'find' })
      let renders = 0
      const render = async () => {
        const row = await find('7')
        if (++renders === 2) checked.resolve()
        return row
      }
      await cache.getOrSet('page', render)
      const stop = verifyHits(cache, { share: 1 })
      await cache.getOrSet('page', render)
      await checked.promise
      stop()
      expect(find.getStats()).toMatchObject({ hits: 0, misses: 1, loads: 1 })
    }))
})

describe.each(SHARED)('on $name', ({ on }) => {
  const findUser = async (_id: string) => 'user'
  const findOrder = async (_id: string) => 'order'

  it("two processes' functions with one namespace each load once, and get their own results", () =>
    on(async (one, other) => {
      const [user, order] = [memoize(one, findUser, options), memoize(other, findOrder, options)]
      for (let call = 0; call < 5; call++) expect([await user('7'), await order('7')]).toEqual(['user', 'order'])
      expect([user.getStats().loads, order.getStats().loads]).toEqual([1, 1])
      await user.invalidate('7')
      await order('7')
      expect(order.getStats().loads).toBe(2)
    }))

  it('a result without a label is a hit, also under a second key', () =>
    on(async (one, other) => {
      const unlabeled = memoize(one, async (id: unknown) => typeof id, { namespace: 'find' })
      const labeled = memoize(other, async (_id: unknown) => 'loaded', options)
      for (const id of ['7', 7]) await unlabeled(id)
      expect([await labeled('7'), await labeled(7)]).toEqual(['string', 'number'])
    }))

  it('an original outlives the name of its function', () =>
    on(async (one, other) => {
      const [before, after] = [one, other].map((cache) => cache.namespace('tokens', { originals: true }))
      await memoize(before!, findUser, options)('7')
      expect(await memoize(after!, findOrder, options)('7')).toBe('user')
    }))
})

it('invalidateAll in a worker without inheritTags removes the parents of its results', () =>
  inScenario(ONE_SERVER, async ({ cache, newClient }) => {
    const db = database()
    const web = newClient({ inheritTags: true }).namespace('rows')
    const find = memoize(web, db.query, options)
    const page = () => web.getOrSet('page', () => find('7'))
    await page()
    db.row = 'v1'
    await invalidateAll(memoize(cache.namespace('rows'), db.query, options))
    expect(await page()).toBe('v1')
  }))

it('cachePut deletes its result while one of two replicas is down', () =>
  inScenario(TWO_REPLICAS, async ({ cache, node, recover, testbed }) => {
    const db = database()
    const find = memoize(cache, db.query, options)
    const save = cachePut((_self, id: string) => entryOf(find, id))(async (_id: string) => db.row)
    const ids = Array.from({ length: 30 }, (_, id) => `${id}`)
    await Promise.all(ids.map((id) => find(id)))
    node.goDown()
    db.row = 'v1'
    for (const id of ids) expect([await save(id), await find(id)]).toEqual(['v1', 'v1'])
    testbed.endFailures()
    await recover()
    expect(await Promise.all(ids.map((id) => find(id)))).toEqual(ids.map(() => 'v1'))
  }))

it("a cachePut whose handle's signal has aborted resolves without leaving an unhandled rejection", () =>
  inScenario(TWO_REPLICAS, async ({ cache, testbed }) => {
    const find = memoize(cache.with({ signal: AbortSignal.abort() }), async (id: string) => id, options)
    expect(await cachePut(() => entryOf(find, '7'))(async () => 'saved')()).toBe('saved')
    await testbed.sleep(100)
  }))
