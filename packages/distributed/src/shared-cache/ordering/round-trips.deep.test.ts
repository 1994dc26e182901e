// @vitest-environment-options { "needsSqlite": true }
/** How many round trips a call of a busy key waits for. The store answers only when the test lets a round trip pass. */
import { promisify } from 'node:util'
import { SessionStore } from '@mtaio/core/express-session'
import { RateLimitStore } from '@mtaio/core/rate-limit'
import { ManualClock } from '@mtaio/core/testing'
import { describe, expect, it } from 'vitest'
import { tempPath } from '#kit/clients/cache-files.js'
import { openGatedCache, turnsOfTheLoop } from '#kit/faults/gated-store.js'

type Call = (cache: any, index: number) => Promise<unknown>

/** A line on which the store calls that are made together take one round trip. */
class Line {
  #trips = 0
  #waiting: (() => void)[] = []
  readonly gate = () => new Promise<void>((resolve) => void this.#waiting.push(resolve))

  /** Begins `perTrip` requests in each round trip. Returns the most round trips that one has taken. */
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
/** A chain in which each pair waits for the one before takes more than 60. */
const MAX_TRIPS = 20

describe('a call waits for a few round trips, at any rate:', () => {
  it.each(Object.keys(CALLS))('%s with each other call of its key', async (name) => {
    const line = new Line()
    const { cache } = openGatedCache(line.gate)
    const tooSlow: string[] = []
    // Calls that keep coming meet in both orders, so each pair is tried once.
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
    '%s of many keys with each invalidation',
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
  ])('%s takes at most %i', async (_, most, call) => {
    const line = new Line()
    const { cache } = openGatedCache(line.gate)
    expect(await line.slowest(300, 10, (i) => call(cache, i))).toBeLessThanOrEqual(most)
  })

  it('of 300 commits that also write keys of their own, the last one leaves its value', async () => {
    const line = new Line()
    const { cache } = openGatedCache(line.gate)
    const commit = (i: number) => cache.transaction((txn) => txn.setMany({ k: i, [`own${i}`]: i }))
    expect(await line.slowest(300, 300, commit)).toBeLessThanOrEqual(6)
    await line.slowest(1, 1, async () =>
      expect(await cache.getMany(['k', 'own7'])).toEqual(new Map(Object.entries({ k: 299, own7: 7 }))),
    )
  })
})

describe('a rate limit with one key', () => {
  it('takes 2 round trips, and 5 if the counter is also read', async () => {
    const line = new Line()
    const store = new RateLimitStore(openGatedCache(line.gate).cache)
    const hits: number[] = []
    const count = async () => hits.push((await store.increment('everyone')).totalHits)
    expect(await line.slowest(300, 10, count)).toBeLessThanOrEqual(2)
    expect(await line.slowest(300, 10, () => count().then(() => store.get('everyone')))).toBeLessThanOrEqual(5)
    expect(hits).toEqual(Array.from({ length: 600 }, (_, i) => i + 1))
  })
})

describe('one session', () => {
  const cookie = () => ({ originalMaxAge: 60_000, expires: new Date(Date.now() + 60_000) })
  function openSessions(line: { gate: any }, path = tempPath(), clock?: ManualClock) {
    const { cache, calls } = openGatedCache(line.gate, { path, clock })
    const store: any = new SessionStore(cache)
    const [get, set, touch, destroy] = ['get', 'set', 'touch', 'destroy'].map((name) =>
      promisify(store[name].bind(store)),
    )
    return { get, set, touch, destroy, calls } as any
  }

  it.each([50, 3])('that %i requests change in each round trip has its waiting saves merged', async (perTrip) => {
    const line = new Line()
    const { get, set } = openSessions(line)
    await line.slowest(1, 1, () => set('id', { cookie: cookie() }))
    const request = async (i: number) => set('id', Object.assign(await get('id'), { i }))
    expect(await line.slowest(50, perTrip, request)).toBeLessThanOrEqual(perTrip === 50 ? 5 : 9)
    await line.slowest(1, 1, async () => expect(await get('id')).toMatchObject({ i: 49 }))
  })

  it('stays destroyed, wherever the logout stands among the waiting saves', async () => {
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

  it('that eight processes only read is renewed once, and no process waits for the others', async () => {
    const [line, path] = [new Line(), tempPath()]
    const processes = Array.from({ length: 8 }, () => openSessions(line, path))
    await line.slowest(1, 1, () =>
      processes[0].set('id', { cookie: { ...cookie(), expires: new Date(Date.now() + 9000) } }),
    )
    expect(await line.slowest(8, 8, (i) => processes[i].touch('id', { cookie: cookie() }))).toBeLessThanOrEqual(3)
    expect(await line.slowest(240, 8, (i) => processes[i % 8].touch('id', { cookie: cookie() }))).toBeLessThanOrEqual(8)
  })

  it('is not written for a renewal of less than a second or a hundredth of its lifetime', async () => {
    const line = new Line()
    const { set, touch, calls } = openSessions(line, tempPath(), new ManualClock())
    const writesFor = async (before: number, after: number) => {
      await line.slowest(1, 1, () => set('id', { cookie: { maxAge: before } }))
      calls.length = 0
      await line.slowest(1, 1, () => touch('id', { cookie: { maxAge: after } }))
      return calls.filter(({ method }: any) => method === 'touch').length
    }
    expect(await writesFor(600_000, 600_999)).toBe(0)
    expect(await writesFor(600_000, 601_001)).toBe(1)
    expect(await writesFor(10_000, 10_200)).toBe(1)
  })

  it('whose save keeps losing to another process has the waiting saves join it', async () => {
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

it('processes that all increment and touch one key lose no count, and none of them starves', async () => {
  const [line, path] = [new Line(), tempPath()]
  // While the clock stands still, no client pauses after a conflict.
  const clock = new ManualClock()
  const caches = Array.from({ length: 4 }, () => openGatedCache(line.gate, { path, clock }).cache)
  const pair = (i: number) => Promise.all([caches[i % 4]!.increment('k'), caches[i % 4]!.touch('k', 600 + i / 1000)])
  expect(await line.slowest(400, 8, pair)).toBeLessThanOrEqual(MAX_TRIPS)
  await line.slowest(1, 1, async () => expect(await caches[0]!.get('k')).toBe(400))
})
