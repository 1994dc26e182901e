/** The rows of `retention.isolated.deep.test.ts` that need Redis Cluster, PostgreSQL, or MySQL. */
import { randomUUID } from 'node:crypto'
import { memoryLimit, TTLCache } from '@mtaio/core'
import { followMysql } from '@mtaio/core/mysql'
import { cachedDriver } from '@mtaio/core/pg'
import { ManualClock } from '@mtaio/core/testing'
import { type CreateCacheOptions, createCache } from '@mtaio/distributed'
import mysql from 'mysql2/promise'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { requireRedis } from '#kit/servers/redis-server.js'
import { startRedisCluster, type Topology } from '#kit/servers/redis-topologies.js'
import { onBothServers } from '../../integrations/mysql/database.js'
import { pg } from '../../integrations/pg/cached-pool.js'
import { BY_SYNC, eventually, HAS_POSTGRES, usePostgres } from '../../integrations/postgres/database.js'
import {
  besideLargeRead,
  expectWithinTwice,
  fail,
  failWhenStale,
  LIMIT,
  NEAR,
  pooled,
  type Row,
  read,
  SLOW,
  tagged,
  user,
} from './retention.js'

const MASTERS = 3

describe.runIf(requireRedis())('on Redis Cluster', () => {
  let cluster: Topology
  beforeAll(async () => {
    cluster = await startRedisCluster({ masters: MASTERS, replicas: false })
  })
  afterAll(() => cluster?.stop())

  const redis = (options?: CreateCacheOptions<unknown>) =>
    createCache(cluster.url, { namespace: randomUUID(), operationTimeout: '1m', ...options })
  const near = () => redis(NEAR)
  const manual = () => redis({ clock: new ManualClock() })

  it.each<Row>([
    ['near copies of objects', 800, near, read(user)],
    ['near copies of Buffers', 300, near, read(() => pooled(1500))],
    ['remembered tags', 500, redis, tagged],
    ['errors', 150, manual, besideLargeRead(fail(RangeError))],
    ['errors with a stale value', 150, manual, failWhenStale],
  ])('%s use at most twice the limit', SLOW, (_, ...holder) => expectWithinTwice(LIMIT, ...holder, MASTERS))
})

describe.runIf(HAS_POSTGRES)('on PostgreSQL', () => {
  const postgres = usePostgres()

  it('cached query results use at most twice the limit', SLOW, async () => {
    const { url } = await postgres.open()
    const sql = 'select name, repeat($1, 50) as notes from users where id = 1'
    const open = async () => {
      const cache = new TTLCache({ ...memoryLimit(LIMIT), defaultTtl: '1h' })
      const driver = cachedDriver<any>(pg, { connectionString: url, cache, timeout: '1m', ...BY_SYNC })
      const { ReadClient, getStats } = driver
      const client = new ReadClient({ connectionString: url })
      await client.connect()
      await eventually(() => client.query(sql, ['first']).then(() => getStats().hits)).toBeGreaterThan(0)
      const close = async () => {
        await client.end()
        await driver.close()
        expect(cache.getStats().evictions).toBeGreaterThan(0)
        await cache.close()
      }
      return { client, [Symbol.asyncDispose]: close }
    }
    await expectWithinTwice(LIMIT, 400, open, ({ client }) => client.query(sql, [randomUUID()]))
  })
})

onBothServers((shared) => {
  // A follower's changed values are limited by count, so this adds only as many as should fit in `LIMIT`.
  it.each([36, 3600])('changed values of %i characters use at most twice the limit', SLOW, async (length) => {
    const tables = { links: ['url'] }
    const { url, query } = await shared.open('create table links (id int auto_increment primary key, url text)', tables)
    const open = async () => {
      const follower = await followMysql(new TTLCache(), {
        tables,
        connect: () => mysql.createConnection(url),
        ...BY_SYNC,
      })
      return { follower, [Symbol.asyncDispose]: () => follower.close() }
    }
    const rows = Array(2000).fill(`(repeat(uuid(), ${length / 36}))`)
    await expectWithinTwice(LIMIT, 1, open, async ({ follower }) => {
      await query(`insert into links (url) values ${rows}`)
      await follower.sync()
    })
  })
})
