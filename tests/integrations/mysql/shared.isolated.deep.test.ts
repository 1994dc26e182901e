/** Covers each kind of cache, several followers of one cache, and a PostgreSQL follower alongside them. */
import { join } from 'node:path'
import { aroundTransaction, type Cache, CacheConfigError, TTLCache } from '@mtaio/core'
import { DistributedCache } from '@mtaio/distributed'
import { CacheNode } from '@mtaio/distributed/node'
import { SqliteCache } from '@mtaio/distributed/sqlite'
import { describe, expect, it, onTestFinished } from 'vitest'
import { requireRedis, temporaryFolder } from '#kit/servers/redis-server.js'
import { Gate } from '../adapters/listen.js'
import { sharedCaches } from '../adapters/shared-cache.js'
import { HAS_POSTGRES, usePostgres } from '../postgres/database.js'
import { ALL_POSTS, BY_SYNC, eventually, onBothServers, probe, probeBlog, RENAME_ADA, readName } from './database.js'

const postgres = usePostgres()
const caches = sharedCaches()

/** Returns one cache as two processes see it. */
async function openPair(kind: string): Promise<[Cache, Cache]> {
  const twice = (open: () => Cache): [Cache, Cache] => {
    const pair: [Cache, Cache] = [open(), open()]
    for (const cache of pair) onTestFinished(() => cache.close())
    return pair
  }
  if (kind === 'memory') return twice(() => new TTLCache())
  if (kind === 'a file') {
    const path = join(temporaryFolder(), 'cache.db')
    return twice(() => new SqliteCache({ path }))
  }
  if (kind !== 'replicas') return caches.open('Redis', { nearCache: kind === 'a near cache' })
  const nodes = [1, 2, 3].map(() => new CacheNode({ port: 0 }))
  for (const node of nodes) {
    await node.start()
    onTestFinished(() => node.stop())
  }
  return twice(() => new DistributedCache({ nodes: nodes.map(({ address }) => address), operationTimeout: '20s' }))
}

onBothServers(({ open }) => {
  describe.runIf(requireRedis()).each(['memory', 'a file', 'Redis', 'a near cache', 'replicas'])('in %s', (kind) => {
    it('each of two followers reads the latest commit after sync(), and other rows stay cached', async () => {
      const database = await open()
      const [first, second] = await openPair(kind)
      const both = [await database.follow({}, first), await database.follow({}, second)]
      const gone = await probeBlog(both[0]!)
      for (const name of ['Augusta', 'Countess', 'Lovelace']) {
        await database.query(`update users set name = '${name}' where id = 1`)
        for (const following of both.reverse()) {
          await following.db.sync()
          expect(await readName(following, database)).toBe(name)
        }
      }
      expect([await gone(), both.flatMap(({ errors }) => errors)]).toEqual([['user 1'], []])
    })

    it("a load's result isn't cached if its row changes while the load is in flight", async () => {
      const database = await open()
      const following = await database.follow({}, (await openPair(kind))[0])
      const gate = new Gate()
      const slow = readName(following, { value: (sql) => database.value(sql).finally(() => gate.pass()) })
      await gate.reached
      await database.query(RENAME_ADA)
      await following.db.sync()
      gate.open()
      await slow
      expect(await readName(following, database)).toBe('Augusta')
    })

    it.runIf(HAS_POSTGRES)('same-named MySQL and PostgreSQL tables are invalidated independently', async () => {
      const [inMysql, inPostgres] = [await open(), await postgres.open()]
      const [cache] = await openPair(kind)
      const [my, pg] = [await inMysql.follow({}, cache), await inPostgres.follow(BY_SYNC, cache)]
      const [myTags, pgTags] = [my.db.rows('users', { id: 1 }), pg.db.rows('users', { id: 1 })]
      const gone = await probe(my, { my: myTags, pg: pgTags, both: [...myTags, ...pgTags] })
      await inMysql.query(RENAME_ADA)
      expect(await pg.db.sync().then(gone)).toEqual(['my', 'both'])
      await inPostgres.query(RENAME_ADA)
      expect(await pg.db.sync().then(gone)).toEqual(['pg', 'both'])
    })
  })

  describe.runIf(requireRedis())('with several followers of one shared cache', () => {
    it('one takes over polling when the other closes', async () => {
      const database = await open()
      const [first, second] = await openPair('Redis')
      const timing = { interval: '100ms', maxLag: '10m' }
      const [leader, other] = [await database.follow(timing, first), await database.follow(timing, second)]
      const gone = await probeBlog(other)
      await readName(other, database)
      await leader.db.sync()
      await leader.db.close()
      await database.query(RENAME_ADA)
      await eventually(() => readName(other, database)).toBe('Augusta')
      expect(await gone()).toEqual(['user 1'])
    })

    it('a new follower invalidates only the rows that changed while none was running', async () => {
      const database = await open()
      const [first, second] = await openPair('Redis')
      const earlier = await database.follow({}, first)
      await probeBlog(earlier)
      await earlier.db.close()
      await database.query(RENAME_ADA)
      await database.follow({}, second)
      expect([await second.get('user 1'), await second.get('user 2')]).toEqual([undefined, 'user 2'])
    })

    it('a follower invalidates the right rows after the other one consumed an ALTER TABLE', async () => {
      const database = await open()
      const [first, second] = await openPair('Redis')
      const goneByFirst = await probeBlog(await database.follow({}, first))
      const goneBySecond = await probeBlog(await database.follow({}, second))
      await database.query('alter table posts modify author_id int first')
      expect(await goneByFirst()).toEqual(ALL_POSTS)
      await database.query('delete from posts where id = 10')
      const gone = await goneBySecond()
      expect(gone).toEqual(expect.arrayContaining(['post 10', 'posts of 1']))
      expect(gone).not.toContain('user 1')
    })

    it('a follower honors a new cascading foreign key whose ALTER TABLE the other one consumed', async () => {
      const database = await open()
      const [first, second] = await openPair('Redis')
      const goneByFirst = await probeBlog(await database.follow({}, first))
      const goneBySecond = await probeBlog(await database.follow({}, second))
      await database.query(`insert into visits (id) values (1), (2);
        alter table posts add foreign key (author_id) references visits (id) on delete cascade`)
      await goneByFirst()
      await database.query('delete from visits where id = 1')
      expect(await goneBySecond()).toEqual(ALL_POSTS)
    })

    it('entries tagged by a column are invalidated even if a follower without that column polls first', async () => {
      const database = await open()
      const [first, second] = await openPair('Redis')
      const earlier = await database.follow({ tables: { users: ['id'], posts: ['id'] } }, first)
      const gone = await probeBlog(await database.follow({}, second))
      await database.query("insert into posts values (30, 2, 'New')")
      await earlier.db.sync()
      // The other follower has no keys for that column.
      expect(await gone()).toEqual(['posts of 1', 'posts of 2', 'all posts'])
    })

    it('a follower invalidates entries tagged by a column that only a closed follower tracked', async () => {
      const database = await open()
      const [first, second] = await openPair('Redis')
      const { db } = await database.follow({ tables: { users: ['id'], posts: ['id'] } }, first)
      const rolledBack = await database.follow({}, second)
      await probeBlog(rolledBack)
      await rolledBack.db.close()
      expect(await first.get('posts of 2')).toBe('posts of 2')
      await database.query("insert into posts values (30, 2, 'New')")
      await db.sync()
      const found = await first.getMany(['posts of 2', 'post 10', 'user 2'])
      expect([...found.values()]).toEqual([undefined, 'post 10', 'user 2'])
    })
  })

  it('set rejects table tags in a namespace that has no follower', async () => {
    const { cache, db } = await (await open()).follow()
    const stored = cache.namespace('tenant').set('users', [], { tags: db.table('users') })
    await expect(stored).rejects.toThrow(CacheConfigError)
    await expect(stored).rejects.toThrow('followMysql')
  })

  it("aroundTransaction doesn't cache a row read from a transaction's stale snapshot", async () => {
    const database = await open()
    const following = await database.follow()
    await aroundTransaction(following.cache, async () => {
      const report = await database.begin('select * from users')
      await database.query(RENAME_ADA)
      await following.db.sync()
      expect(await readName(following, { value: async (sql) => (await report(sql))[0].name })).toBe('Ada')
      await report('commit')
    })
    expect(await readName(following, database)).toBe('Augusta')
  })
})
