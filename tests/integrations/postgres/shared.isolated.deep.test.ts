/** Followers of one shared cache: who polls, what becomes of the cursor, and what readers see under concurrent writes. */
import { randomBytes, randomUUID } from 'node:crypto'
import { join } from 'node:path'
import { setImmediate, setTimeout } from 'node:timers/promises'
import { aroundTransaction, type Cache, CacheConfigError, TTLCache } from '@mtaio/core'
import { memoize, withCache } from '@mtaio/decorators'
import { DistributedCache, type DistributedCacheOptions } from '@mtaio/distributed'
import { SqliteCache } from '@mtaio/distributed/sqlite'
import { CacheConnectionError } from '@mtaio/exceptions'
import { describe, expect, it, onTestFinished } from 'vitest'
import { logCommands } from '#kit/clients/command-log.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { IN_MEMORY, requireRedis, startRedisServer, temporaryFolder } from '#kit/servers/redis-server.js'
import { command, startRedisCluster } from '#kit/servers/redis-topologies.js'
import { MAX_RECENT_REMOVALS } from '../../../packages/distributed/src/redis/per-server/recent-removals.js'
import { Gate } from '../adapters/listen.js'
import { sharedCaches, twoReplicas } from '../adapters/shared-cache.js'
import {
  ALL_FOLLOWED,
  ALL_POSTS,
  BY_SYNC,
  eventually,
  type Following,
  HAS_POSTGRES,
  probe,
  probeBlog,
  readName,
  usePostgres,
} from './database.js'

const postgres = usePostgres()
const caches = sharedCaches()
const CAN_RUN = HAS_POSTGRES && requireRedis()

function closedAfterTest<C extends Cache>(cache: C): C {
  onTestFinished(() => cache.close())
  return cache
}

function connect(port: number, options: Partial<DistributedCacheOptions> = {}): DistributedCache {
  return closedAfterTest(new DistributedCache({ nodes: [`127.0.0.1:${port}`], operationTimeout: '20s', ...options }))
}

/** Returns one cache as two processes see it. */
async function openPair(kind: string): Promise<Cache[]> {
  const options = { inheritTags: true }
  if (kind === 'memory') return [new TTLCache(options), new TTLCache(options)]
  if (kind !== 'a file') return caches.open('Redis', { ...options, nearCache: kind === 'a near cache' })
  const path = join(temporaryFolder(), 'cache.db')
  return [1, 2].map(() => closedAfterTest(new SqliteCache({ path, ...options })))
}

/** Keeps the client from resending its earlier invalidations after a restart, so that the follower must repeat them. */
async function displaceRecentRemovals(cache: Cache): Promise<void> {
  await cache.deleteByTag(Array.from({ length: MAX_RECENT_REMOVALS }, (_, index) => `unused ${index}`))
}

describe.runIf(CAN_RUN).each(['memory', 'a file', 'Redis', 'a near cache'])('followPostgres with %s', (kind) => {
  it('a parent entry reflects every commit made before sync(), under concurrent writers', async () => {
    const database = await postgres.open(
      'create table counters (id integer primary key, count integer); insert into counters values (0, 0), (1, 0), (2, 0)',
      { counters: ['id'] },
    )
    const processes = await Promise.all((await openPair(kind)).map((cache) => database.follow({}, cache)))
    const committed = [0, 0, 0]
    let isWriting = true
    const write = async (id: number) => {
      for (let round = 1; round <= 20; round++) {
        const isKept = round % 4 !== 0
        await database.query(`begin; update counters set count = count + 1 where id = ${id};
          select pg_sleep(0.0${id + 2}); ${isKept ? 'commit' : 'rollback'}`)
        if (isKept) committed[id]!++
      }
    }
    const read = async ({ cache, db }: Following) => {
      const count = withCache(cache, { namespace: randomUUID(), tags: (id: number) => db.rows('counters', { id }) })(
        (id: number): Promise<number> => database.value('select count from counters where id = $1', [id]),
      )
      const page = () => cache.getOrSet('page', () => Promise.all([0, 1, 2].map((id) => count(id))))
      do {
        const before = [...committed]
        await db.sync()
        for (const [id, seen] of (await page()).entries()) expect(seen).toBeGreaterThanOrEqual(before[id]!)
      } while (isWriting)
      await db.sync()
      expect(await page()).toEqual([15, 15, 15])
      await eventually(() => page().then(() => cache.get('page'))).toEqual([15, 15, 15])
    }
    const writers = Promise.all([0, 1, 2].map(write)).finally(() => {
      isWriting = false
    })
    await Promise.all([writers, ...[...processes, ...processes].map(read)])
    expect(processes.flatMap(({ errors }) => errors)).toEqual([])
  })

  it('row tags are rejected in a namespace without a follower, and work once it has one', async () => {
    const database = await postgres.open()
    const [cache] = await openPair(kind)
    const { db } = await database.follow(BY_SYNC, cache)
    const tenant = cache!.namespace('tenant')
    const tags = db.rows('users', { id: 1 })
    await expect(readName({ cache: tenant, db, errors: [] }, database)).rejects.toThrow(
      /no follower invalidates.*use one namespace.*tenant's ID in every key/,
    )
    await expect(tenant.set('name', 'Ada', { tags })).rejects.toThrow(CacheConfigError)
    await expect(tenant.transaction((staged) => staged.set('name', 'Ada', { tags }))).rejects.toThrow(CacheConfigError)
    await expect(new TTLCache().getOrSet('name', () => 'Ada', { tags })).rejects.toThrow(CacheConfigError)
    await tenant.set('own', 'tags of the application stay free', { tags: ['pg:13'] })
    const gone = await probeBlog(await database.follow(BY_SYNC, tenant))
    await database.query("update users set name = 'Augusta' where id = 1")
    expect(await gone()).toEqual(['user 1'])
  })

  it('tenants in one namespace keep their own results, and one follower invalidates their shared row', async () => {
    const database = await postgres.open()
    const [cache] = await openPair(kind)
    const { db } = await database.follow(BY_SYNC, cache)
    const load = async (tenant: string) => `${tenant}: ${await database.value('select name from users where id = 1')}`
    const greet = memoize(cache!, load, { namespace: 'greet', tags: () => db.rows('users', { id: 1 }) })
    expect([await greet('acme'), await greet('globex')]).toEqual(['acme: Ada', 'globex: Ada'])
    await database.query("update users set name = 'Augusta' where id = 1")
    await db.sync()
    expect([await greet('acme'), await greet('globex')]).toEqual(['acme: Augusta', 'globex: Augusta'])
  })

  it('sync() inside aroundTransaction invalidates immediately without losing the cursor', async () => {
    const database = await postgres.open()
    const following = await database.follow(BY_SYNC, (await openPair(kind))[0])
    const { cache, db } = following
    const gone = await probeBlog(following)
    await database.query("update users set name = 'Augusta' where id = 1")
    const gate = new Gate()
    const transaction = aroundTransaction(cache, () => db.sync().then(() => gate.pass()))
    await gate.reached
    expect(await cache.get('user 1')).toBeUndefined()
    gate.open()
    await transaction
    expect(await gone()).toEqual(['user 1'])
  })
})

describe.runIf(CAN_RUN)('when PostgreSQL followers share a cache', () => {
  it('only one polls, and another takes over when it closes', async () => {
    const database = await postgres.open()
    const all = await Promise.all(
      (await caches.open('Redis')).map((cache) => database.follow({ interval: '250ms' }, cache)),
    )
    const [leader, other] = all as [Following, Following]
    const polls = () => all.map(({ db }) => db.getStats().polls)
    await eventually(async () => {
      await leader.db.sync()
      const before = polls()
      await eventually(() => polls()[0]! + polls()[1]!).toBeGreaterThan(before[0]! + before[1]! + 3)
      return polls()[1]! - before[1]!
    }).toBe(0)
    expect(await readName(other, database)).toBe('Ada')
    await leader.db.close()
    await database.query("update users set name = 'Augusta' where id = 1")
    await eventually(() => readName(other, database)).toBe('Augusta')
    expect(other.errors).toEqual([])
  })

  it('an idle follower sends two Redis commands per poll, and still invalidates the next change', async () => {
    const database = await postgres.open()
    const log = await logCommands(await startRedisServer())
    const sentBeforePoll: number[] = []
    const query = (text: string, values: string[]) => {
      const polls = following?.db.getStats().polls
      if (polls !== undefined)
        sentBeforePoll[polls] ??= log.commands.filter((each) => /cursor:|steps:/.test(each.join())).length
      return database.query(text, values)
    }
    let following: Following | undefined
    following = await database.follow({ interval: '30ms', query }, connect(log.port))
    expect(await readName(following, database)).toBe('Ada')
    // A poll that is slow, or comes after a commit, stores a whole cursor.
    const perPoll = () => sentBeforePoll.slice(1).map((sent, index) => sent - sentBeforePoll[index]!)
    await eventually(() => perPoll().join(' ')).toContain(' 2 2 2 2 2')
    await database.query("update users set name = 'Augusta' where id = 1")
    await eventually(() => readName(following, database)).toBe('Augusta')
    expect([following.errors, following.db.getStats().resets]).toEqual([[], 1])
  })

  it('an idle follower repeats a lost invalidation when Redis is restored from a snapshot mid-poll', async () => {
    const database = await postgres.open()
    const args = [...IN_MEMORY, '--dir', temporaryFolder()]
    const redis = await startRedisServer({ args })
    const cache = connect(redis.port)
    let duringPoll: (() => Promise<void>) | undefined
    const query = async (text: string, values: string[]) => {
      await duringPoll?.()
      return database.query(text, values)
    }
    const following = await database.follow({ interval: '30ms', maxLag: '1m', query }, cache)
    await readName(following, database)
    await command(redis, 'SAVE')
    await database.query("update users set name = 'Augusta' where id = 1")
    await following.db.sync()
    await displaceRecentRemovals(cache)
    await new Promise<void>((restored) => {
      duringPoll = async () => {
        duringPoll = undefined
        await redis.kill()
        await startRedisServer({ port: redis.port, args })
        await eventually(() => cache.get('name').catch(String)).toBe('Ada')
        restored()
      }
    })
    await eventually(() => readName(following, database)).toBe('Augusta')
  })

  it('a new follower resumes from the stored cursor, and invalidates only the changed entries', async () => {
    const database = await postgres.open()
    const [one, two] = await caches.open('Redis')
    const first = await database.follow(BY_SYNC, one)
    await probeBlog(first)
    await first.db.close()
    await database.query("update users set name = 'while none ran' where id = 1")
    await database.query('alter table posts add views integer')
    await database.follow(BY_SYNC, two)
    expect([...(await two.getMany(['user 1', 'user 2', 'post 10'])).values()]).toEqual([undefined, 'user 2', undefined])
  })

  it('followers of different tables or databases keep separate cursors', async () => {
    const [blog, other] = [await postgres.open(), await postgres.open()]
    const [one, two] = await caches.open('Redis')
    const users = await blog.follow({ ...BY_SYNC, tables: { users: ['id'] } }, one)
    const posts = await blog.follow({ ...BY_SYNC, tables: { posts: [] } }, two)
    const elsewhere = await other.follow({ ...BY_SYNC, tables: { posts: [] } }, two)
    const goneUsers = await probe(users, { user: users.db.rows('users', { id: 1 }) })
    const gonePosts = await probe(posts, { posts: posts.db.table('posts') })
    await blog.query('delete from users where id = 1')
    expect([await goneUsers(), await gonePosts()]).toEqual([['user'], ['posts']])
    await elsewhere.db.sync()
    expect([await goneUsers(), await gonePosts()]).toEqual([[], []])
  })

  it("sync() makes the near cache fresh even if another process's invalidation message is delayed", async () => {
    const database = await postgres.open()
    const redis = await startRedisServer()
    // The process with the near cache opens two connections, and the second is its subscriber.
    const lots = [0.9, 0.1]
    const proxy = await FaultProxy.open(redis.port, { random: () => lots.shift() ?? 0.5 })
    const near = await database.follow(BY_SYNC, connect(proxy.port, { nearCache: true }))
    const other = await database.follow(BY_SYNC, connect(redis.port))
    const nearHits = () => (near.cache as DistributedCache).getStats().near!.hits
    await eventually(() => readName(near, database).then(nearHits)).toBeGreaterThan(0)
    proxy.begin({ what: 'latency', direction: 'replies', ms: 400 }, 0.5)
    await database.query("update users set name = 'Augusta' where id = 1")
    await other.db.sync()
    await near.db.sync()
    expect(await readName(near, database)).toBe('Augusta')
  })
})

describe.runIf(CAN_RUN)("a PostgreSQL follower's cursor in Redis", () => {
  const refusesCursors = {
    '~standard': {
      version: 1,
      validate: (value: unknown) => (String(value).startsWith('{') ? { issues: [] } : { value }),
    },
  } as const

  it.each([
    ['encryption and compression', { encryption: randomBytes(32), compression: true }],
    ['JSON', { codec: 'json' as const }],
    ['a near cache', { nearCache: true }],
  ])("works with %s and schema validation, and doesn't appear in keys() or statistics", async (_name, options) => {
    const database = await postgres.open()
    const [root] = await caches.open('Redis', options)
    const following = await database.follow(BY_SYNC, root.namespace('app', { schema: refusesCursors }))
    const { cache, db } = following
    await db.sync()
    expect(cache.getStats()).toMatchObject({ hits: 0, misses: 0, sets: 0 })
    expect(await cache.keys().next()).toMatchObject({ done: true })
    const gone = await probeBlog(following)
    await database.query("update users set name = 'Augusta' where id = 1")
    expect([await gone(), db.getStats().resets]).toEqual([['user 1'], 1])
  })

  it("makes a new follower invalidate all followed entries, but no others, if it's missing or unreadable", async () => {
    const database = await postgres.open()
    const { port } = await startRedisServer()
    const following = await database.follow(BY_SYNC, connect(port))
    const gone = await probeBlog(following)
    const cursors = following.cache.namespace('mtaio-postgres')
    const key = (await cursors.keys({ prefix: 'cursor:' }).next()).value
    const stored = `mtaio/mtaio-postgres:${key}`
    for (const damage of [
      () => command({ port }, 'DEL', stored),
      () => command({ port }, 'SET', stored, 'no record'),
      () => cursors.set(key, '{"snapshot":"nonsense"}'),
      () =>
        connect(port, { encryption: randomBytes(32) })
          .namespace('mtaio-postgres')
          .set(key, 'secret'),
    ]) {
      await damage()
      expect(await gone(), String(damage)).toEqual([])
      await damage()
      await database.follow(BY_SYNC, connect(port))
      expect([await gone(), await gone()], String(damage)).toEqual([ALL_FOLLOWED, []])
    }
    await following.cache.clear()
    await gone()
    await database.query("update users set name = 'Augusta' where id = 1")
    expect(await gone()).toEqual(['user 1'])
  })

  it.each(['between two polls', 'in the middle of a poll'])(
    'rewinds to repeat lost invalidations when Redis is restored from a snapshot %s',
    async (when) => {
      const database = await postgres.open()
      const args = [...IN_MEMORY, '--dir', temporaryFolder()]
      const redis = await startRedisServer({ args })
      const cache = connect(redis.port)
      let duringPoll: (() => Promise<void>) | undefined
      const query = async (text: string, values: string[]) => {
        await duringPoll?.()
        return database.query(text, values)
      }
      const following = await database.follow({ ...BY_SYNC, query }, cache)
      const restore = async () => {
        duringPoll = undefined
        await redis.kill()
        await startRedisServer({ port: redis.port, args })
        await eventually(() => cache.get('name').catch(String)).toBe('Ada')
      }
      await readName(following, database)
      await command(redis, 'SAVE')
      await database.query("update users set name = 'Augusta' where id = 1")
      await following.db.sync()
      await displaceRecentRemovals(cache)
      if (when === 'between two polls') await restore()
      else duringPoll = restore
      await following.db.sync()
      expect(await readName(following, database)).toBe('Augusta')
    },
  )

  it("doesn't mistake the end of the step counter's TTL for a restore", async () => {
    const database = await postgres.open()
    let duringPoll: (() => Promise<void>) | undefined
    const query = async (text: string, values: string[]) => {
      await duringPoll?.()
      duringPoll = undefined
      return database.query(text, values)
    }
    const following = await database.follow({ ...BY_SYNC, query }, connect((await startRedisServer()).port))
    const gone = await probeBlog(following)
    const cursors = following.cache.namespace('mtaio-postgres')
    await cursors.touch((await cursors.keys({ prefix: 'steps:' }).next()).value, '1s')
    duringPoll = () => setTimeout(1100)
    expect([await gone(), following.db.getStats().resets]).toEqual([[], 1])
  })

  it('keeps its position through a Redis outage, during which a new follower can still start', async () => {
    const database = await postgres.open()
    const proxy = await FaultProxy.open((await startRedisServer()).port)
    const following = await database.follow(BY_SYNC, connect(proxy.port, { operationTimeout: '2s' }))
    const gone = await probeBlog(following)
    const cut = { what: 'cut' } as const
    proxy.begin(cut)
    await database.query("update users set name = 'Augusta' where id = 1")
    await expect(following.db.sync()).rejects.toThrow()
    const started = await database.follow(BY_SYNC, connect(proxy.port, { operationTimeout: '200ms', namespace: 'new' }))
    expect([await readName(started, database), started.db.getStats().lag]).toEqual([
      'Augusta',
      Number.POSITIVE_INFINITY,
    ])
    proxy.end(cut)
    await eventually(() => gone().catch(String)).toEqual(['user 1'])
  })

  it('makes a queued sync() reject after one operationTimeout, not two, when Redis hangs', async () => {
    const database = await postgres.open()
    const redis = await startRedisServer()
    const following = await database.follow(BY_SYNC, connect(redis.port, { operationTimeout: '3s' }))
    const gone = await probeBlog(following)
    const other = connect(redis.port, { operationTimeout: '5s' })
    await other.get('connected')
    await database.query("update users set name = 'Augusta' where id = 1")

    redis.process.kill('SIGSTOP')
    const ahead = following.db.sync().catch(() => 'the step ahead')
    // Let the first `sync()` start its work, so that the second call can't share it.
    await setImmediate()
    const behind = following.db.sync().catch((error) => error)
    const slowerRead = other.get('key').catch(() => 'a read with less than twice the timeout')
    expect(await Promise.race([behind, slowerRead])).toBeInstanceOf(CacheConnectionError)
    expect(await ahead).toBe('the step ahead')

    redis.process.kill('SIGCONT')
    await eventually(() => gone().catch(String)).toEqual(['user 1'])
  })

  it('advances past a new commit before sync() resolves, even if it was queued behind a slow poll', async () => {
    const database = await postgres.open()
    let gate: Gate | undefined
    const query = async (text: string, values?: unknown[]) => {
      const result = await database.query(text, values)
      await gate?.pass()
      return result
    }
    const following = await database.follow(
      { ...BY_SYNC, maxLag: '3h', query },
      connect((await startRedisServer()).port),
    )
    expect(await readName(following, database)).toBe('Ada')
    gate = new Gate()
    const ahead = following.db.sync()
    await gate.reached

    await database.query("update users set name = 'Augusta' where id = 1")
    const name = following.db.sync().then(() => readName(following, database))
    // A check of the cache starts after 100 ms. The queued `sync()` must keep waiting even though that check succeeds.
    await setTimeout(300)
    gate.open()
    await ahead
    expect(await name).toBe('Augusta')
  })

  it('is kept in the memory of each process while Redis is full', async () => {
    const database = await postgres.open()
    const { port } = await startRedisServer()
    const processes = [await database.follow(BY_SYNC, connect(port)), await database.follow(BY_SYNC, connect(port))]
    const [one, two] = processes as [Following, Following]
    await probeBlog(one)
    const usersAfterSync = async ({ cache, db }: Following) => {
      await db.sync()
      return [...(await cache.getMany(['user 1', 'user 2'])).values()]
    }
    await command({ port }, 'CONFIG', 'SET', 'maxmemory-policy', 'noeviction')
    await command({ port }, 'CONFIG', 'SET', 'maxmemory', '1')
    // Open transactions make the cursor longer, and a full server rejects a longer value.
    for (let count = 0; count < 10; count++) await database.begin('select pg_current_xact_id()')
    await database.query("update users set name = 'Augusta' where id = 1")
    for (const each of [one, two, one]) expect(await usersAfterSync(each)).toEqual([undefined, 'user 2'])
    expect(await one.cache.namespace('mtaio-postgres').keys({ prefix: 'cursor:' }).next()).toMatchObject({ done: true })
    await command({ port }, 'CONFIG', 'SET', 'maxmemory', '0')
    for (const each of [one, two]) expect(await usersAfterSync(each)).toEqual([undefined, 'user 2'])
  })

  it.each([
    ['still full', '1'],
    ['with more room', '0'],
  ])('skips no change after Redis restarts from a snapshot taken while it was full, %s', async (_name, maxmemory) => {
    const database = await postgres.open()
    const args = [...IN_MEMORY, '--dir', temporaryFolder(), '--maxmemory-policy', 'noeviction']
    const redis = await startRedisServer({ args })
    const following = await database.follow(BY_SYNC, connect(redis.port))
    const { cache, db } = following
    await readName(following, database)
    await command(redis, 'CONFIG', 'SET', 'maxmemory', '1')
    for (let count = 0; count < 10; count++) await database.begin('select pg_current_xact_id()')
    await database.query("update users set name = 'Hopper' where id = 2")
    await db.sync()
    await command(redis, 'SAVE')
    await database.query("update users set name = 'Augusta' where id = 1")
    await db.sync()
    await displaceRecentRemovals(cache)
    await redis.kill()
    await startRedisServer({ port: redis.port, args })
    await eventually(() => cache.get('name').catch(String)).toBe('Ada')
    await command(redis, 'CONFIG', 'SET', 'maxmemory', maxmemory)
    await db.sync()
    expect(await readName(following, database)).toBe('Augusta')
  })

  it("advances in a Redis Cluster, where it's on a different shard than most tags", async () => {
    const database = await postgres.open()
    const { url } = await startRedisCluster({ replicas: false })
    const gone = await probeBlog(
      await database.follow(BY_SYNC, closedAfterTest(new DistributedCache({ nodes: [url] }))),
    )
    await database.query('update posts set author_id = 2')
    expect([await gone(), await gone()]).toEqual([ALL_POSTS, []])
  })

  it('advances while one of two replicas is down', async () => {
    const database = await postgres.open()
    const { cache, stopOne } = await twoReplicas()
    const gone = await probeBlog(await database.follow(BY_SYNC, cache))
    await stopOne()
    await database.query("update users set name = 'Augusta' where id = 1")
    expect([await gone(), await gone()]).toEqual([['user 1'], []])
  })
})
