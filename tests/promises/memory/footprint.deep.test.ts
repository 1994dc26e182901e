/**
 * Checks what each kind of write leaves on a real server, whether it wins or loses: only the listed kinds of key, which
 * all expire, and at most 1.25 times the value's size plus 300 bytes per key. Add a row for each new kind of write.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { withLock } from '@mtaio/core'
import { Redis } from 'ioredis'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { infoOf } from '#kit/clients/server-keys.js'
import { closeAfterTest, type RedisServer, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { startOneShardCluster } from '#kit/servers/redis-topologies.js'
import type { DistributedCache } from '../../../packages/distributed/src/index.js'
import { formatKeyOf } from '../../../packages/distributed/src/redis/format/keys.js'

type Cache = DistributedCache<unknown>
/** Changes the key `k` with the client `a`. The client `b` is its rival. */
type Write = (a: Cache, value: string, b: Cache) => Promise<unknown>

const PATIENT = { timeout: 8000, interval: 10 }
const FORCE = { force: true }
const TAGGED = { tags: ['t'] }
const set: Write = (a, v) => a.set('k', v)
const remove: Write = (a) => a.delete('k')
const invalidate: Write = (a) => a.deleteByTag('t')

function racing(write: Write): Write {
  return (a, v, b) => Promise.all([write(a, v, b), write(b, v, a)])
}

function onEntry(write: Write, options = {}): Write {
  return (a, v, b) => a.set('k', v, options).then(() => write(a, v, b))
}

/** Returns a load during which the other client runs `rival`. */
function load(options = {}, rival: Write = async () => undefined): Write {
  return (a, v, b) => a.getOrSet('k', () => rival(b, v, a).then(() => v), options)
}

async function loseRefresh(a: Cache, value: string, b: Cache): Promise<void> {
  const refreshes: Promise<unknown>[] = []
  const options = { staleWhileRevalidate: '10s', waitUntil: (each: Promise<unknown>) => void refreshes.push(each) }
  await load(options)(a, value, b)
  await a.expire('k')
  await load(options, set)(a, value, b)
  expect(await Promise.all(refreshes)).not.toEqual([])
}

async function loseCommit(a: Cache, value: string, b: Cache): Promise<void> {
  const txn = a.transaction()
  await txn.get('k')
  await b.set('k', value)
  await txn.set('k', value)
  await expect(txn.commit()).rejects.toMatchObject({ code: 'CONFLICT' })
}

/** Each write may leave one key of each listed kind. If `entry` is listed, it must be there. */
const WRITES: [name: string, kinds: string[], write: Write][] = [
  ['racing sets', ['entry'], racing(set)],
  ['racing setMany calls', ['entry', 'tag'], racing((a, v) => a.setMany([['k', v, TAGGED]]))],
  ['a load that loses to a load', ['entry'], load({}, load())],
  ['a load that loses to a set', ['entry'], load({}, set)],
  ['a load that loses to a delete', ['tombstone'], load({}, remove)],
  ['a load that loses to an invalidation', ['tombstone', 'tag'], load(TAGGED, invalidate)],
  ['a batch that loses', ['entry'], (a, v, b) => a.getOrSetMany(['k'], () => b.set('k', v).then(() => ({ k: v })))],
  ['a forced load', ['entry', 'ticket'], onEntry(load(FORCE))],
  ['a forced load that loses', ['entry', 'ticket'], onEntry(load(FORCE, load(FORCE)))],
  ['a background refresh that loses', ['entry'], loseRefresh],
  ['loads under a lease', ['entry'], racing(load({ singleFlight: 'cluster' }))],
  ['racing adds', ['entry'], racing((a, v) => a.add('k', v))],
  ['racing increments', ['entry'], racing((a) => a.increment('k'))],
  ['racing takes', ['tombstone'], onEntry(racing((a) => a.take('k')))],
  ['racing touches', ['entry'], onEntry(racing((a) => a.touch('k', '1m')))],
  ['sliding renewals', ['entry'], onEntry((a) => sleep(1100).then(() => a.get('k')), { sliding: '10s' })],
  ['a commit', ['entry'], (a, v) => a.transaction((txn) => txn.set('k', v))],
  ['a commit that conflicts', ['entry'], onEntry(loseCommit)],
  ['a contended lock', ['tombstone'], racing((a) => withLock(a, 'k', () => sleep(10)))],
  ['racing deletes', ['tombstone'], onEntry(racing(remove))],
  ['a delete of a missing key', ['tombstone'], remove],
  ['invalidations of an unused tag', ['tag'], racing(invalidate)],
  ['deleteByPrefix', ['tombstone', 'prefixes', 'scans'], onEntry((a) => a.deleteByPrefix('k'))],
  // In a Redis Cluster, a recent entry leaves a brief tombstone.
  ['clear', ['tombstone', 'scans'], onEntry((a) => a.clear())],
]

/** The keys that belong to the cache or a namespace, rather than to a write. See `redis/format/keys.ts`. */
const SHARED = ['space', 'spare', 'format', 'nodes', 'servers', 'hits', 'latest', 'invalidated']
/** The entries' TTL of one minute, the five minutes for which invalidations are remembered, and a margin. */
const MAX_TTL = 7 * 60_000

async function measure(redis: Redis, key: string) {
  const isTombstone = (await redis.getrangeBuffer(key, 1, 1))[0]! % 2 === 1
  const record = key.startsWith('mtaio+') ? 'temporary' : isTombstone ? 'tombstone' : 'entry'
  const kind = /\/\/(?:\{\w+\})?([a-z]*)/.exec(key)?.[1] ?? record
  return { kind, bytes: (await redis.memory('USAGE', key))!, ttl: await redis.pttl(key) }
}

async function expectFootprint(redis: Redis, kinds: string[], size: number): Promise<void> {
  // Unlike KEYS, SCAN removes expired keys, so `expired_keys` counts every key that has disappeared that way.
  const [, names] = await redis.scan(0, 'COUNT', 10_000)
  const all = await Promise.all(names.map((key) => measure(redis, key)))
  const own = all.filter(({ kind }) => !SHARED.includes(kind))
  const found = own.map(({ kind }) => kind).sort()
  expect(found).toEqual(kinds.filter((kind) => kind === 'entry' || found.includes(kind)).sort())
  expect(own.filter(({ ttl }) => ttl < 0 || ttl > MAX_TTL)).toEqual([])
  const limit = (kinds.includes('entry') ? 1.25 * size : 0) + 300 * all.length
  expect(all.reduce((sum, { bytes }) => sum + bytes, 0)).toBeLessThanOrEqual(limit)
}

describe.runIf(requireRedis()).each<[string, () => Promise<readonly RedisServer[]>]>([
  ['one server', async () => [await startRedisServer()]],
  ['three replicas', () => Promise.all([1, 2, 3].map(() => startRedisServer()))],
  ['a Redis Cluster', async () => (await startOneShardCluster()).servers],
])('on %s', (_, start) => {
  let servers: readonly RedisServer[]
  beforeAll(async () => {
    servers = await start()
  })
  afterAll(() => Promise.all(servers.map((server) => server.stop())))

  describe.each([200, 100_000])('with a value of %d bytes', (size) => {
    it.each(WRITES)('after %s, each server holds only %j', async (_, kinds, write) => {
      const clients = servers.map(({ port }) => new Redis(port, '127.0.0.1'))
      for (const redis of clients) closeAfterTest(() => redis.disconnect())
      for (const redis of clients) await redis.pipeline().flushall().config('RESETSTAT').exec()
      const quorums = { replicationFactor: servers.length, writeQuorum: servers.length }
      const open = () => openCache(servers, { ...quorums, operationTimeout: 60, defaultTtl: '1m', compression: false })
      // A client that finds another's keys on only some replicas takes the rest for restarted, and leaves resync notes.
      const first = open()
      await first.start()
      for (const redis of clients) await vi.waitUntil(() => redis.exists(formatKeyOf('mtaio')), PATIENT)
      await write(first, 'x'.repeat(size), open())

      for (const redis of clients) await vi.waitFor(() => expectFootprint(redis, kinds, size), PATIENT)
      for (const server of servers) expect(await infoOf(server, 'expired_keys'), 'keys left to expire').toBe(0)
    })
  })
})
