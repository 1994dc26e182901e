/** The SQL and the follower of release 1.1.0 beside those of today. */
import { postgresSetup } from '@mtaio/core/postgres'
import { DistributedCache } from '@mtaio/distributed'
import { describe, expect, it, onTestFinished } from 'vitest'
import { requireRedis, startRedisServer } from '../../packages/distributed/test-support/redis-server.js'
import { oldBuild } from '../releases/old-build.js'
import {
  ALL_POSTS,
  BLOG,
  BLOG_TABLES,
  BY_SYNC,
  type Database,
  type Following,
  HAS_POSTGRES,
  openPool,
  probe,
  probeBlog,
  SCHEMA_1,
  usePostgres,
} from './database.js'

const postgres = usePostgres()
const OPTIONS = { ...BY_SYNC, tables: BLOG_TABLES }

async function followWithRelease({ query }: Database, cache?: any): Promise<Following> {
  const release = await oldBuild('1.1.0')
  const own = cache ?? new release.core.TTLCache()
  const errors: unknown[] = []
  own.on('error', (error: unknown) => errors.push(error))
  const db = await (await release.load('@mtaio/core/postgres')).followPostgres(own, { ...OPTIONS, query })
  onTestFinished(() => db.close())
  return { cache: own, db, errors }
}

const FOLLOWERS = { today: (database: Database) => database.follow(OPTIONS), '1.1.0': followWithRelease }

describe.runIf(HAS_POSTGRES).each(['today', '1.1.0'] as const)('a follower of %s', (version) => {
  it.each([
    ['1.1.0', SCHEMA_1],
    ['today', postgresSetup(BLOG_TABLES)],
    ['1.1.0 that has run over that of today', postgresSetup(BLOG_TABLES) + SCHEMA_1],
    ['today that has run over both', postgresSetup(BLOG_TABLES) + SCHEMA_1 + postgresSetup(BLOG_TABLES)],
  ])(
    'works with the SQL of %s',
    async (_name, sql) => {
      const database = await postgres.open(BLOG + sql, {})
      const following = await FOLLOWERS[version](database)
      const gone = await probeBlog(following)
      await database.query("update users set name = 'Augusta' where id = 1; select mtaio.prune(10)")
      expect(await gone()).toEqual(['user 1'])
      await database.query('alter table posts add views integer')
      expect([await gone(), await gone(), following.errors]).toEqual([ALL_POSTS, [], []])
    },
    120_000,
  )

  it('loses no change and no other entry while the new SQL runs under writers', async () => {
    const database = await postgres.open(`${BLOG} ${SCHEMA_1}`, {})
    const following = await FOLLOWERS[version](database)
    const ids = Array.from({ length: 899 }, (_, index) => index + 100)
    const tags = Object.fromEntries([1, ...ids].map((id) => [`user ${id}`, following.db.rows('users', { id })]))
    const { cache, db } = following
    const stored = Object.keys(tags)
    await probe(following, tags)
    const open = await database.begin("insert into users values (100, 'open during the migration')")
    const pool = openPool(database.url)
    const written = [100]
    let isMigrated = false
    const write = async () => {
      for (let more = 5; more > 0 && written.length < 800; more -= isMigrated ? 1 : 0) {
        const id = 100 + written.length
        written.push(id)
        await pool.query("insert into users select $1, 'new' from pg_sleep(0.005)", [id])
        await db.sync()
      }
    }
    const writers = Promise.all([write(), write(), write()])
    // It names one table, and brings the other up to date, too.
    await database.query(postgresSetup({ posts: ['id'] }))
    isMigrated = true
    await Promise.all([writers, open('commit')])
    await db.sync()
    const found = await cache.getMany(stored)
    expect(stored.filter((name) => found.get(name) === undefined)).toEqual(written.map((id) => `user ${id}`))
    expect([following.errors, db.getStats().resets]).toEqual([[], 1])
    expect(
      await database.value(
        "select bool_and(prosrc ~ 'prune_some_pages') from pg_proc where proname like 'record\\_%' and prosecdef",
      ),
    ).toBe(true)
  })
})

describe.runIf(HAS_POSTGRES && requireRedis())('on one Redis', () => {
  it('a follower of today goes on from the cursor of 1.1.0, and the other way round', async () => {
    const database = await postgres.open(BLOG + SCHEMA_1, {})
    const options = { nodes: [`127.0.0.1:${(await startRedisServer()).port}`], operationTimeout: '20s' }
    const one = new DistributedCache(options)
    onTestFinished(() => one.close())
    const { distributed } = await oldBuild('1.1.0')
    const oldCache = new distributed.DistributedCache(options)
    onTestFinished(() => oldCache.close())
    const earlier = await followWithRelease(database, oldCache)
    const gone = await probeBlog(earlier)
    await database.query(`${postgresSetup(BLOG_TABLES)}; update users set name = 'Augusta' where id = 1`)
    const later = await database.follow(OPTIONS, one)
    expect([await one.get('user 1'), await one.get('user 2')]).toEqual([undefined, 'user 2'])
    expect([await gone(), later.db.getStats().resets, earlier.db.getStats().resets]).toEqual([['user 1'], 0, 1])
  })
})
