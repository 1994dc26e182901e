/** A follower's tags and cursors in a shared cache survive an upgrade. */
import { DistributedCache } from '@mtaio/distributed'
import mysql from 'mysql2/promise'
import { expect, it, onTestFinished } from 'vitest'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { oldBuild } from '../../releases/old-build.js'
import { BLOG_TABLES } from '../postgres/database.js'
import { BY_SYNC, onBothServers, probeBlog, RENAME_ADA } from './database.js'

onBothServers(({ open }) => {
  it.runIf(requireRedis())("resumes from release 1.5.0's cursor, and invalidates only changed entries", async () => {
    const [database, release] = [await open(), await oldBuild('1.5.0')]
    const options = { nodes: [`127.0.0.1:${(await startRedisServer()).port}`], operationTimeout: '20s' }
    const [oldCache, cache] = [new release.distributed.DistributedCache(options), new DistributedCache(options)]
    onTestFinished(async () => void (await Promise.all([oldCache.close(), cache.close()])))
    const { followMysql } = await release.load('@mtaio/core/mysql')
    const connect = () => mysql.createConnection(database.url)
    const old = await followMysql(oldCache, { tables: BLOG_TABLES, connect, ...BY_SYNC })
    await probeBlog({ cache: oldCache, db: old, errors: [] })
    await old.close()

    await database.query(RENAME_ADA)
    const { db } = await database.follow({}, cache)
    expect(db.getStats().resets).toBe(0)
    const kept = await cache.getMany(['user 1', 'user 2', 'posts of 1', 'all posts', 'session'])
    expect([...kept.values()].filter(Boolean)).toEqual(['user 2', 'posts of 1', 'all posts', 'session'])
  })
})
