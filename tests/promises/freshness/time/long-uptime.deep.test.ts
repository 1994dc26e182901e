/** Processes that outlive mtaio's own bookkeeping. With nothing broken, users must not notice any of it lapse. */
import { type Cache, TTLCache, withLock } from '@mtaio/core'
import { ManualClock } from '@mtaio/core/testing'
import { expect, it } from 'vitest'
import { numbered, openFile, openRaw, passSeconds, tempPath } from '#kit/clients/cache-files.js'
import { withFollowers } from '#kit/simulated/followers.js'
import { inVirtualTime } from '#kit/simulated/virtual-time.js'
import { deferred } from '../../../../packages/core/src/testing/contract/assert.js'
import { holdLock } from '../../../../packages/core/test-support/hold-lock.js'

const HOUR = 3_600_000
const DAY = 24 * HOUR
/** It divides neither an hour nor a day, so that TTLs don't always end between two polls. */
const SLOW_INTERVAL = 1.7 * HOUR
const KEY = '{t}key'

interface Deployment {
  /** Starts another client of the same cache. */
  connect(name: string): Cache
  sleep(ms: number): Promise<void>
}

interface Setup {
  readonly where: string
  run(test: (deployment: Deployment) => Promise<void>): Promise<void>
}

const IN_MEMORY: Setup = {
  where: 'in memory',
  run(test) {
    const clock = new ManualClock()
    const cache = new TTLCache({ clock, maxSize: 10_000, cleanupInterval: '1h' })
    return test({ connect: () => cache, sleep: async (ms) => clock.advance(ms) })
  },
}

/** A file whose clock jumps, because housekeeping would otherwise run 86,400 times a day. */
function sqliteFile() {
  const [path, clock] = [tempPath(), new ManualClock()]
  return {
    path,
    // A background call can be in flight during a jump, and must not time out.
    open: (options = {}) => openFile(path, { clock, operationTimeout: '1d', ...options }),
    sleep(ms: number): Promise<void> {
      clock.advance(ms - 2000)
      return passSeconds(clock, 2)
    },
  }
}

const IN_SQLITE: Setup = {
  where: 'in SQLite',
  run(test) {
    const { open, sleep } = sqliteFile()
    return test({ connect: () => open(), sleep })
  },
}

const ON_ONE_SERVER = { where: 'on one server', servers: 1 }
const ON_REDIS = [
  ON_ONE_SERVER,
  { where: 'on three standalone servers', servers: 3 },
  { where: 'on a Redis Cluster', servers: 1, isSlotted: true },
]

const simulated = (servers: (typeof ON_REDIS)[number]): Setup => ({
  where: servers.where,
  run: (test) =>
    inVirtualTime(servers, (testbed) =>
      test({ connect: (name) => testbed.client(name).cache, sleep: (ms) => testbed.sleep(ms) }),
    ),
})

function errorsOf(cache: Cache): unknown[] {
  const errors: unknown[] = []
  cache.on('error', (error) => errors.push(error))
  return errors
}

it.each([IN_MEMORY, IN_SQLITE, ...ON_REDIS.map(simulated)])(
  'after 60 days $where, entries are still there and removed ones are still gone',
  ({ run }) =>
    run(async ({ connect, sleep }) => {
      const cache = connect('tested')
      const errors = errorsOf(cache)
      const at = (name: string) => cache.namespace('app').namespace(name)
      const tags = ['tag']
      for (const name of ['unread', 'counted', 'invalidated', 'cleared']) {
        await at(name).set(KEY, 0, { ttl: '90d', tags })
      }
      await at('sliding').set(KEY, 0, { sliding: '1d', tags })
      await at('touched').set(KEY, 0, { ttl: '1d', tags })
      await at('invalidated').deleteByTag(tags)
      await at('cleared').clear()

      for (let count = 1; count * 17 * HOUR < 60 * DAY; count++) {
        await sleep(17 * HOUR)
        await Promise.all([at('sliding').get(KEY), at('touched').touch(KEY, '1d')])
        expect(await at('counted').increment(KEY)).toBe(count)
      }

      const newcomer = connect('newcomer').namespace('app')
      const have = (...names: string[]) => Promise.all(names.map((name) => newcomer.namespace(name).has(KEY)))
      const kept = ['unread', 'counted', 'sliding', 'touched']
      expect(await have(...kept)).toEqual(kept.map(() => true))
      expect(await have('invalidated', 'cleared')).toEqual([false, false])
      for (const name of kept) await at(name).deleteByTag(tags)
      expect([await have(...kept), errors]).toEqual([kept.map(() => false), []])
    }),
)

// A holder renews its lock every ten seconds, which takes too long to simulate on more than one server.
it.each([IN_MEMORY, IN_SQLITE, simulated(ON_ONE_SERVER)])(
  'a lock $where excludes other callers for two days, while entries come and go',
  ({ run }) =>
    run(async ({ connect, sleep }) => {
      // The clock passes 2 ** 31 ms while the lock is held.
      await sleep(24 * DAY)
      const [cache, rival] = [connect('holder'), connect('rival')]
      const errors = errorsOf(cache)
      const tryLock = () => withLock(rival, 'k', () => 'ran', { timeout: 0 }).catch(({ code }) => code)
      const holder = await holdLock(cache, { ttl: '1h' })
      // A store frees its memory after this many entries have expired.
      await cache.setMany(Object.fromEntries(numbered('burst ', 5000).map((key) => [key, 1])), '5h')

      for (let time = 0; time < 2 * DAY; time += HOUR / 3) {
        await sleep(HOUR / 3)
        expect(await tryLock(), `after ${time / HOUR} hours`).toBe('LOCKED')
      }
      await holder.finish()
      expect([holder.signal.aborted, await tryLock(), errors]).toEqual([false, 'ran', []])
    }),
)

it("for two days, SQLite's change log stays small, and pruning it never brings back an old value", async () => {
  const { path, open, sleep } = sqliteFile()
  const [writer, loader, reader] = [open(), open(), open({ nearCache: { ttl: '30d' } })]
  await writer.set('bystander', 'kept', '30d')
  const raw = openRaw(path)

  for (let round = 0; round * 7 * HOUR < 2 * DAY; round++) {
    const [deleted, tagged, rewritten, loading] = [`a${round}`, `b${round}`, `c${round}`, `d${round}`]
    const read = () => Promise.all([deleted, tagged, rewritten, loading, 'bystander'].map((key) => reader.get(key)))
    for (const key of [deleted, tagged, rewritten]) await loader.getOrSet(key, () => 'old', { ttl: '1d', tags: [key] })
    await reader.start()
    expect(await read()).toEqual(['old', 'old', 'old', undefined, 'kept'])
    const source = deferred()
    const slowLoad = loader.getOrSet(loading, source.load, { ttl: '1d', timeout: '1d' })
    await source.started
    // The near cache stops polling while it's idle, so these changes leave the log before it sees them.
    await sleep(HOUR)
    await Promise.all([
      writer.deleteMany([deleted, loading]),
      writer.deleteByTag(tagged),
      writer.set(rewritten, 'new', '1d'),
    ])
    await sleep(6 * HOUR)
    expect(raw.rows('changes') + raw.rows('rewrites')).toBe(0)

    source.resolve('old')
    await slowLoad
    await reader.start()
    expect(await read()).toEqual([undefined, undefined, 'new', undefined, 'kept'])
  }
  expect(reader.getStats().near!.hits).toBeGreaterThan(0)
  expect([writer.errors, reader.errors]).toEqual([[], []])
})

it.each(ON_REDIS)('for four days, a follower $where invalidates only what has changed', (deployment) =>
  withFollowers({ ...deployment, interval: SLOW_INTERVAL }, async (fleet) => {
    const { cache, follower } = await fleet.add('only', undefined, ['users', 'posts'])
    const errors = errorsOf(cache)
    await cache.set(KEY, 'post', { ttl: '30d', tags: follower.table('posts') })
    await cache.set('{t}user', 'user', { ttl: '30d', tags: follower.table('users') })
    // Every poll finds a change to `users` and is slow, so whatever lapses is likely to do so in the middle of one.
    fleet.beforeAnswer = () => {
      fleet.commits++
      return fleet.testbed.sleep(SLOW_INTERVAL / 4)
    }

    // A follower polls in one way on its own schedule, and in another for `sync`.
    await fleet.testbed.sleep(2 * DAY)
    while (fleet.testbed.time.now < 4 * DAY) await follower.sync()
    expect([await cache.get(KEY), await cache.get('{t}user'), errors]).toEqual(['post', undefined, []])
  }),
)
