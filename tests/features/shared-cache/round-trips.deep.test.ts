/**
 * Counts the round trips that a call on a hot key waits for. The store responds only when the test completes a round
 * trip.
 */
import { promisify } from 'node:util'
import { SessionStore } from '@mtaio/core/express-session'
import { RateLimitStore } from '@mtaio/core/rate-limit'
import { ManualClock } from '@mtaio/core/testing'
import { describe, expect, it } from 'vitest'
import { tempPath } from '#kit/clients/cache-files.js'
import { openGatedCache, turnsOfTheLoop } from '#kit/faults/gated-store.js'

type Call = (cache: any, index: number) => Promise<unknown>

/** A simulated connection on which concurrent store calls share one round trip. */
class Line {
  #trips = 0
  #waiting: (() => void)[] = []
  readonly gate = () => new Promise<void>((resolve) => void this.#waiting.push(resolve))

  /** Starts `perTrip` requests per round trip, and returns how many round trips the slowest one took. */
  async slowest(count: number, perTrip: number, request: (index: number) => Promise<unknown>): Promise<number> {
    const took: number[] = []
    const failures: unknown[] = []
    for (let begun = 0; took.length < count; this.#trips++) {
      for (const end = Math.min(count, begun + perTrip); begun < end; begun++) {
        const start = this.#trips
        const ended = request(begun).catch((error) => failures.push(error))
        void ended.then(() => took.push(this.#trips - start))
      }
      await turnsOfTheLoop(1)
      for (const answer of this.#waiting.splice(0)) answer()
      await turnsOfTheLoop(3)
    }
    expect(failures).toEqual([])
    return Math.max(...took) + 1
  }
}

const TAGGED = { tags: ['t'] }
const ignoreConflict = (error: any) => (error.code === 'CONFLICT' ? undefined : Promise.reject(error))
const CALLS: Record<string, Call> = {
  set: (cache, i) => cache.set('k', i),
  'set with a tag': (cache, i) => cache.set('k', i, TAGGED),
  setMany: (cache, i) => cache.setMany({ k: i, l: i }),
  delete: (cache) => cache.delete('k'),
  add: (cache, i) => cache.add('k', i, TAGGED),
  increment: (cache) => cache.increment('k'),
  touch: (cache, i) => cache.touch('k', 600 + i),
  take: (cache) => cache.take('k'),
  expire: (cache) => cache.expire('k'),
  get: (cache) => cache.get('k'),
  getOrSet: (cache, i) => cache.getOrSet('k', () => i),
  'a forced load': (cache, i) => cache.getOrSet('k', () => i, { force: true }),
  'a commit that only writes': (cache, i) => cache.transaction((txn: any) => txn.set('k', i)),
  'a commit that has read': (cache) =>
    cache.transaction(async (txn: any) => txn.set('k', (await txn.get('k', 0)) + 1)).catch(ignoreConflict),
  deleteByTag: (cache) => cache.deleteByTag('t'),
  expireByTag: (cache) => cache.expireByTag('t'),
  deleteByPrefix: (cache) => cache.deleteByPrefix('k'),
  clear: (cache) => cache.clear(),
}
/** If each pair waited for the previous one, it would take more than 60 round trips. */
const MAX_TRIPS = 20

describe('concurrent calls finish in a bounded number of round trips:', () => {
  it.each(Object.keys(CALLS))('%s mixed with any other operation on the same key', async (name) => {
    const line = new Line()
    const { cache } = openGatedCache(line.gate)
    const tooSlow: string[] = []
    // In a continuous stream, two calls occur in both orders, so each pair is tested only once.
    for (const [other, call] of Object.entries(CALLS).slice(Object.keys(CALLS).indexOf(name))) {
      for (const perTrip of [3, 90]) {
        const space = cache.namespace(`${Object.keys(CALLS).indexOf(other)}-${perTrip}`)
        const trips = await line.slowest(90, perTrip, (i) => Promise.all([CALLS[name]!(space, i), call(space, i)]))
        if (trips > MAX_TRIPS) tooSlow.push(`${other}, ${perTrip} per round trip: ${trips}`)
      }
    }
    expect(tooSlow).toEqual([])
  })

  it.each(['set with a tag', 'add', 'increment', 'delete', 'take'])(
    '%s on many keys, mixed with each kind of invalidation',
    async (name) => {
      const line = new Line()
      const { cache } = openGatedCache(line.gate)
      for (const invalidation of ['deleteByTag', 'expireByTag', 'deleteByPrefix', 'clear']) {
        const ofKey = (i: number) =>
          new Proxy(cache as any, {
            get:
              (_, method) =>
              (key: string, ...rest: unknown[]) =>
                (cache as any)[method](key + i, ...rest),
          })
        await line.slowest(90, 90, (i) => CALLS['set with a tag']!(ofKey(i), i))
        const pair = (i: number) => Promise.all([CALLS[name]!(ofKey(i), i), CALLS[invalidation]!(cache, i)])
        expect(await line.slowest(90, 3, pair), invalidation).toBeLessThanOrEqual(MAX_TRIPS)
      }
    },
  )

  it.each<[string, number, Call]>([
    ['increment', 2, CALLS.increment!],
    ['increments with differing timeouts', 2, (cache, i) => cache.with({ timeout: 30 + (i % 7) }).increment('k')],
    ['increment with touch', 4, (cache, i) => Promise.all([cache.increment('k'), cache.touch('k', 60 + i)])],
    ['set with increment', 4, (cache, i) => Promise.all([cache.set('k', i), cache.increment('k')])],
    ['commits that only write one key', 2, CALLS['a commit that only writes']!],
  ])('%s, in at most %i round trips', async (_, most, call) => {
    const line = new Line()
    const { cache } = openGatedCache(line.gate)
    expect(await line.slowest(300, 10, (i) => call(cache, i))).toBeLessThanOrEqual(most)
  })

  it('300 commits that each write a shared and a unique key, where the last commit wins', async () => {
    const line = new Line()
    const { cache } = openGatedCache(line.gate)
    const commit = (i: number) => cache.transaction((txn) => txn.setMany({ k: i, [`own${i}`]: i }))
    expect(await line.slowest(300, 300, commit)).toBeLessThanOrEqual(6)
    await line.slowest(1, 1, async () =>
      expect(await cache.getMany(['k', 'own7'])).toEqual(new Map(Object.entries({ k: 299, own7: 7 }))),
    )
  })
})

describe('a rate limiter with one hot key', () => {
  it('counts each hit within 2 round trips, or 5 if the counter is also read', async () => {
    const line = new Line()
    const store = new RateLimitStore(openGatedCache(line.gate).cache, { prefix: 'rl:' })
    const hits: number[] = []
    const count = async () => hits.push((await store.increment('everyone')).totalHits)
    expect(await line.slowest(300, 10, count)).toBeLessThanOrEqual(2)
    expect(await line.slowest(300, 10, () => count().then(() => store.get('everyone')))).toBeLessThanOrEqual(5)
    expect(hits).toEqual(Array.from({ length: 600 }, (_, i) => i + 1))
  })
})

describe('a session under concurrent requests', () => {
  const cookie = () => ({ originalMaxAge: 60_000, expires: new Date(Date.now() + 60_000) })
  function openSessions(line: { gate: any }, path = tempPath()) {
    const { cache } = openGatedCache(line.gate, { path })
    const store: any = new SessionStore(cache)
    const [get, set, touch, destroy] = ['get', 'set', 'touch', 'destroy'].map((name) =>
      promisify(store[name].bind(store)),
    )
    return { get, set, touch, destroy } as any
  }

  it.each([50, 3])('has its pending saves coalesced when %i requests change it per round trip', async (perTrip) => {
    const line = new Line()
    const { get, set } = openSessions(line)
    await line.slowest(1, 1, () => set('id', { cookie: cookie() }))
    const request = async (i: number) => set('id', Object.assign(await get('id'), { i }))
    expect(await line.slowest(50, perTrip, request)).toBeLessThanOrEqual(perTrip === 50 ? 5 : 9)
    await line.slowest(1, 1, async () => expect(await get('id')).toMatchObject({ i: 49 }))
  })

  it('stays destroyed, wherever the logout falls among the pending saves', async () => {
    const line = new Line()
    const { get, set, destroy } = openSessions(line)
    for (const logout of [0, 1, 5, 9]) {
      await line.slowest(1, 1, () => set('id', { cookie: cookie() }))
      const request = async (i: number) => {
        const session = await get('id')
        await (i === logout ? destroy('id') : set('id', Object.assign(session, { i })))
      }
      await line.slowest(10, 10, request)
      await line.slowest(1, 1, async () => expect(await get('id')).toBeNull())
    }
  })

  it('is renewed within a few round trips when eight processes touch it', async () => {
    const [line, path] = [new Line(), tempPath()]
    const processes = Array.from({ length: 8 }, () => openSessions(line, path))
    await line.slowest(1, 1, () =>
      processes[0].set('id', { cookie: { ...cookie(), expires: new Date(Date.now() + 9000) } }),
    )
    expect(await line.slowest(8, 8, (i) => processes[i].touch('id', { cookie: cookie() }))).toBeLessThanOrEqual(3)
    expect(await line.slowest(240, 8, (i) => processes[i % 8].touch('id', { cookie: cookie() }))).toBeLessThanOrEqual(8)
  })

  it('gets the latest value with no extra write if it is saved again during conflict retries', async () => {
    const path = tempPath()
    const other = openGatedCache(() => undefined, { path }).cache.namespace('session')
    const session = JSON.stringify({ cookie: cookie() })
    await other.set('id', session)
    let writes = 0
    let later: Promise<unknown> | undefined
    const { get, set } = openSessions(
      {
        gate: ({ method }: any) => {
          if (method !== 'replace' || ++writes > 3) return undefined
          later ??= Promise.resolve().then(() => set('id', Object.assign(second, { i: 2 })))
          return other.set('id', session)
        },
      },
      path,
    )
    const [first, second] = [await get('id'), await get('id')]
    await set('id', Object.assign(first, { i: 1 }))
    await later
    expect([writes, (await get('id')).i]).toEqual([4, 2])
  })
})

it('processes that increment and touch the same key lose no increments, and none is starved', async () => {
  const [line, path] = [new Line(), tempPath()]
  // With a frozen clock, clients don't back off after a conflict.
  const clock = new ManualClock()
  const caches = Array.from({ length: 4 }, () => openGatedCache(line.gate, { path, clock }).cache)
  const pair = (i: number) => Promise.all([caches[i % 4]!.increment('k'), caches[i % 4]!.touch('k', 600 + i / 1000)])
  expect(await line.slowest(400, 8, pair)).toBeLessThanOrEqual(MAX_TRIPS)
  await line.slowest(1, 1, async () => expect(await caches[0]!.get('k')).toBe(400))
})
