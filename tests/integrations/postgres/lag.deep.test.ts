/**
 * The effects of follower lag: the cache recovers under constant traffic, and other processes and tables keep their
 * entries.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { aroundTransaction, type Cache, TTLCache } from '@mtaio/core'
import { postgresSetup } from '@mtaio/core/postgres'
import { withCache } from '@mtaio/decorators'
import { describe, expect, it, onTestFinished } from 'vitest'
import { requireRedis } from '#kit/servers/redis-server.js'
import { Gate } from '../adapters/listen.js'
import { sharedCaches } from '../adapters/shared-cache.js'
import {
  BLOG,
  BLOG_TABLES,
  BY_SYNC,
  type Database,
  eventually,
  type Following,
  HAS_POSTGRES,
  openPool,
  probe,
  probeBlog,
  readName,
  usePostgres,
} from './database.js'

const postgres = usePostgres()
const caches = sharedCaches()
const CAN_RUN = HAS_POSTGRES && requireRedis()
const QUICK = { interval: '50ms', maxLag: '1s' }
const KINDS = ['memory', 'Redis', 'a near cache']

async function openCache(kind: string, options = {}): Promise<Cache> {
  if (kind === 'memory') return new TTLCache({ maxSize: 10_000, ...options })
  return (await caches.open('Redis', { ...options, nearCache: kind === 'a near cache' }))[0]
}

/** Follows with a `query` that can be made to hang. */
async function followWithPause(database: Database, cache: Cache, options = {}) {
  let paused: Promise<void> | undefined
  let resume = () => {}
  const query = async (text: string, values: string[]) => {
    await paused
    return database.query(text, values)
  }
  const following = await database.follow({ ...QUICK, query, ...options }, cache)
  onTestFinished(() => resume())
  const pause = () => {
    paused = new Promise((resolve) => {
      resume = () => {
        paused = undefined
        resolve()
      }
    })
  }
  return { ...following, pause, resume: () => resume() }
}

const lagReported = ({ errors }: Following) =>
  eventually(() => errors.map(({ code }) => code)).toContain('POSTGRES_LAG')

describe.runIf(CAN_RUN).each(['memory', 'Redis'])('when loads and polls share an overloaded pool, with %s', (kind) => {
  const KEYS = 1000

  /** Simulates 500 requests per second against a pool that can load only 200 rows per second. */
  async function openShop() {
    const database = await postgres.open(`create table items as select generate_series(1, ${KEYS}) id`, {
      items: ['id'],
    })
    const pool = openPool(database.url)
    const query = (text: string, values: string[]) => pool.query(text, values)
    const { cache, db, errors } = await database.follow({ ...QUICK, query }, await openCache(kind))
    const counts = { requests: 0, open: 0, queries: 0, failures: 0 }
    const request = async () => {
      const id = ((counts.requests++ * 7) % KEYS) + 1
      const load = async () => {
        counts.queries++
        return (await pool.query('select id, pg_sleep(0.05) from items where id = $1', [id])).rows[0].id
      }
      counts.open++
      const value = await cache.getOrSet(`item:${id}`, load, { tags: db.rows('items', { id }) }).catch(String)
      if (value !== id) counts.failures++
      counts.open--
    }
    const startTraffic = () => {
      const timer = setInterval(() => Array.from({ length: 10 }, request), 20)
      onTestFinished(() => clearInterval(timer))
    }
    /** Resolves when each key has been requested once more without a query. */
    const allHits = () =>
      eventually(async () => {
        const before = { ...counts }
        while (counts.requests < before.requests + KEYS && counts.queries === before.queries) await sleep(20)
        return counts.queries - before.queries + pool.waitingCount + counts.failures
      }).toBe(0)
    return { pool, cache, db, errors, startTraffic, allHits }
  }

  it('every request eventually hits after a cold start', async () => {
    const { startTraffic, allHits } = await openShop()
    startTraffic()
    await allHits()
  }, 90_000)

  it('every request eventually hits after slow queries exhaust the pool and cause POSTGRES_LAG', async () => {
    const { pool, cache, db, errors, startTraffic, allHits } = await openShop()
    const ids = Array.from({ length: KEYS }, (_, index) => index + 1)
    await cache.setMany(ids.map((id) => [`item:${id}`, id, { tags: db.rows('items', { id }) }]))
    startTraffic()
    await Promise.all(Array.from({ length: 10 }, () => pool.query('select pg_sleep(3)')))
    await allHits()
    expect(errors.map(({ code }) => code)).toContain('POSTGRES_LAG')
  }, 90_000)
})

describe.runIf(CAN_RUN).each(KINDS)('when a poll hangs past maxLag, with %s', (kind) => {
  it('withCache reloads instead of returning a result that depends on a followed row', async () => {
    const database = await postgres.open()
    const following = await followWithPause(database, await openCache(kind))
    const tags = () => following.db.rows('users', { id: 1 })
    const load = () => database.value('select name from users where id = 1')
    const name = withCache(following.cache, { namespace: 'name', tags })(load)
    expect([await name(), await name()]).toEqual(['Ada', 'Ada'])
    following.pause()
    await database.query("update users set name = 'Augusta' where id = 1")
    await lagReported(following)
    expect(await name()).toBe('Augusta')
  })

  it('followed entries are misses, and the unchanged ones are hits again after recovery', async () => {
    const database = await postgres.open()
    const following = await followWithPause(database, await openCache(kind))
    const { cache, db } = following
    const gone = await probeBlog(following)
    await cache.get('user 2')
    following.pause()
    await database.query("update users set name = 'Augusta' where id = 1")
    await lagReported(following)
    const reads = [cache.get('user 2'), cache.peek('user 2'), cache.getEntry('user 2'), cache.get('session')]
    expect(await Promise.all(reads)).toEqual([undefined, undefined, undefined, 'session'])
    expect(await cache.getOrSet('post 10', () => 'loaded', { tags: db.rows('posts', { id: 10 }) })).toBe('loaded')
    expect(await cache.get('post 10')).toBeUndefined()
    // These entries must stay invalid when the others become readable again.
    await cache.expire('posts of 1')
    await cache.delete('posts of 2')
    expect(await cache.take('all posts')).toBeUndefined()
    following.resume()
    await db.sync()
    await eventually(() => cache.get('post 10')).toBe('loaded')
    expect(await gone()).toEqual(['user 1', 'posts of 1', 'posts of 2', 'all posts'])
  })

  it('queued loads are served from the cache once the follower catches up', async () => {
    const database = await postgres.open()
    const following = await followWithPause(database, await openCache(kind))
    const { cache, db } = following
    const keys = Array.from({ length: 300 }, (_, id) => `user:${id}`)
    const optionsOf = (id: number) => ({ tags: db.rows('users', { id }) })
    await cache.setMany(keys.map((key, id) => [key, 'cached', optionsOf(id)]))
    following.pause()
    await database.query("insert into users values (299, 'new')")
    await lagReported(following)
    const gate = new Gate()
    const values = Promise.all(
      keys.map((key, id) => cache.getOrSet(key, () => gate.pass().then(() => 'loaded'), optionsOf(id))),
    )
    await eventually(() => cache.getStats().misses).toBe(300)
    following.resume()
    await db.sync()
    gate.open()
    const loaded = (await values).flatMap((value, id) => (value === 'loaded' ? id : []))
    expect(loaded).toContain(299)
    expect(loaded.length).toBeLessThan(150)
    expect(await cache.get('user:298')).toBe('cached')
  })

  it('loads are throttled without deadlocking nested loads, splitting batches, or delaying transactions', async () => {
    const database = await postgres.open()
    const following = await followWithPause(database, await openCache(kind))
    const { cache, db } = following
    const options = { tags: db.table('users') }
    following.pause()
    await lagReported(following)
    let [running, most] = [0, 0]
    const loadPart = async () => {
      most = Math.max(most, ++running)
      await sleep(20)
      running--
      return 'part'
    }
    const page = (id: number) =>
      cache.getOrSet(`page:${id}`, () => sleep(1).then(() => cache.getOrSet(`part:${id}`, loadPart, options)), options)
    const ids = Array.from({ length: 200 }, (_, id) => id)
    const pages = Promise.all(ids.map(page))
    const batches: number[] = []
    const loadMany = (keys: readonly string[]) => {
      batches.push(keys.length)
      return new Map(keys.map((key) => [key, key]))
    }
    const many = cache.getOrSetMany(ids.map(String), loadMany, options)
    const first = await Promise.race([
      aroundTransaction(cache, () => cache.getOrSet('own', () => 'own', options)),
      pages,
    ])
    expect([first, new Set(await pages), (await many).size, batches]).toEqual(['own', new Set(['part']), 200, [200]])
    expect(most).toBeLessThan(200)
  })
})

describe.runIf(CAN_RUN)('loads in two namespaces that are queued during follower lag', () => {
  it("each return their own namespace's entry, even with the same key and loader", async () => {
    const database = await postgres.open()
    const root = new TTLCache()
    const tenants = await Promise.all(['a', 'b'].map((name) => followWithPause(database, root.namespace(name))))
    for (const [index, { cache, db, pause }] of tenants.entries()) {
      await cache.set('name', index, { tags: db.table('users') })
      pause()
    }
    await Promise.all(tenants.map(lagReported))
    const gate = new Gate()
    const loadSlowly = () => gate.pass().then(() => 'slow')
    const others = tenants.flatMap(({ cache, db }) =>
      Array.from({ length: 200 }, (_, id) => cache.getOrSet(`other:${id}`, loadSlowly, { tags: db.table('users') })),
    )
    const load = () => 'loaded'
    const names = Promise.all(tenants.map(({ cache }) => cache.getOrSet('name', load)))
    for (const { resume } of tenants) resume()
    await Promise.all(tenants.map(({ db }) => db.sync()))
    gate.open()
    await Promise.all(others)
    expect(await names).toEqual([0, 1])
  })
})

describe.runIf(CAN_RUN)('a follower that is closed while its poll hangs', () => {
  it('keeps followed entries unreadable during and after close()', async () => {
    const database = await postgres.open()
    const following = await followWithPause(database, new TTLCache())
    await readName(following, database)
    following.pause()
    await lagReported(following)
    const closed = following.db.close()
    expect(await following.cache.get('name')).toBeUndefined()
    following.resume()
    await closed
    expect(await following.cache.get('name')).toBeUndefined()
  })
})

describe.runIf(CAN_RUN)('when processes that follow PostgreSQL share a cache', () => {
  it("a process whose poll hangs stays current through another's polls, and no unchanged entry is lost", async () => {
    const database = await postgres.open()
    const [one, two] = await caches.open('Redis')
    const hanging = await followWithPause(database, one)
    const healthy = await database.follow(QUICK, two)
    const gone = await probeBlog(healthy)
    hanging.pause()
    const sync = hanging.db.sync()
    await sleep(1500)
    await database.query("update users set name = 'Augusta' where id = 1")
    await eventually(() => one.getMany(['user 1', 'user 2']).then((found) => [...found.values()])).toEqual([
      undefined,
      'user 2',
    ])
    expect(await gone()).toEqual(['user 1'])
    hanging.resume()
    await sync.catch(() => undefined)
  })

  it('an entry loaded during follower lag soon expires, even for a process without a follower', async () => {
    const database = await postgres.open()
    const [one, reader] = await caches.open('Redis')
    const following = await followWithPause(database, one, { interval: '50ms', maxLag: '200ms' })
    following.pause()
    await lagReported(following)
    await readName(following, database)
    expect(await reader.get('name')).toBe('Ada')
    await eventually(() => reader.get('name')).toBeUndefined()
  })

  it('a follower that adds a table fully invalidates only that table', async () => {
    const database = await postgres.open(BLOG, { users: ['id'] })
    const [one, two] = await caches.open('Redis')
    const earlier = await database.follow(BY_SYNC, one)
    await probe(earlier, Object.fromEntries([1, 2].map((id) => [`user ${id}`, earlier.db.rows('users', { id })])))
    await earlier.db.close()
    await database.query(`update users set name = 'Augusta' where id = 1; ${postgresSetup(BLOG_TABLES)}`)
    const later = await database.follow({ ...BY_SYNC, tables: BLOG_TABLES }, two)
    const found = await two.getMany(['user 1', 'user 2'])
    expect([[...found.values()], later.db.getStats().resets]).toEqual([[undefined, 'user 2'], 0])
    // Two tags for the changed user, and two for all posts.
    expect(later.db.getStats().invalidations).toBe(4)
  })
})
