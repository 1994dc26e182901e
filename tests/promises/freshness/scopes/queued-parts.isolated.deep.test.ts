/**
 * With `inheritTags`, one client's invalidations of child entries wait in the retry queue, while another client keeps
 * building parent entries.
 */
import type { Cache } from '@mtaio/core'
import { cacheEvict, withCache } from '@mtaio/decorators'
import { DistributedCache } from '@mtaio/distributed'
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { openFile, openRaw, tempPath } from '#kit/clients/cache-files.js'
import { openCache } from '#kit/clients/open-cache.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { type RedisServer, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { startRedisCluster } from '#kit/servers/redis-topologies.js'
import { SqliteRetryQueue } from '../../../../packages/distributed/src/sqlite/entries/retries/retry-queue.js'
import { errorsOf, until } from './fixture.js'

const range = (length: number): number[] => Array.from({ length }, (_, n) => n)
const nothing = async (..._: unknown[]) => undefined
const evictOne = (cache: Cache) =>
  cacheEvict(cache, { namespace: 'user', key: (id: number) => id })(async (_id: number) => {})

function siteOn(cache: Cache, count: number) {
  const source = { name: 'old' }
  const user = withCache(cache, { namespace: 'user', tags: () => ['users'] })(async (_: number) => source.name)
  const page = (id: number) => cache.getOrSet(`page:${id}`, () => user(id))
  const visit = async () => new Set(await Promise.all(range(count).map(page)))
  return { source, visit }
}

describe.runIf(requireRedis())('inheritTags with the retry queue on Redis', () => {
  const CUT = { what: 'cut' } as const
  const COUNT = 300
  let servers: RedisServer[]
  beforeAll(async () => {
    servers = await Promise.all([startRedisServer(), startRedisServer()])
  })
  afterAll(() => Promise.all(servers.map((server) => server.stop())))

  const WRITERS: Record<string, (cache: Cache) => Promise<unknown>[]> = {
    'each result': (cache) => range(COUNT).map((id) => evictOne(cache)(id)),
    'a namespace': (cache) => [cacheEvict(cache, { namespace: 'user', all: true })(nothing)()],
    'a tag': (cache) => [cache.deleteByTag('users')],
    'the cache': (cache) => [cache.clear()],
  }

  /** The writer reaches the first server through a proxy. */
  async function open(namespace: string, nodes: RedisServer[], more = {}) {
    const proxy = await FaultProxy.open(nodes[0]!.port)
    onTestFinished(() => proxy.close())
    proxy.begin({ what: 'latency', direction: 'both', ms: 5 })
    const options = { namespace, inheritTags: true, ...more }
    // The IDs make both clients assign keys to the same servers.
    const routes = nodes.map(({ port }, at) => ({
      host: '127.0.0.1',
      port: at === 0 ? proxy.port : port,
      id: `127.0.0.1:${port}`,
    }))
    const writer = new DistributedCache({ ...options, nodes: routes, operationTimeout: 0.5 })
    onTestFinished(() => writer.close())
    errorsOf(writer)
    await writer.with({ timeout: 20 }).start()
    const reader = openCache(nodes, { ...options, operationTimeout: 20 })
    errorsOf(reader)
    return { proxy, writer, reader, ...siteOn(reader, COUNT) }
  }

  const isQueueEmpty = (cache: DistributedCache) => cache.getStats().nodes.every(({ hints }) => hints === 0)

  it.each(Object.keys(WRITERS))(
    "no parent entry stays stale if it's read while the invalidation of %s is being replayed",
    async (name) => {
      const { proxy, writer, source, visit } = await open(`during ${name}`, servers.slice(0, 1))
      await visit()
      proxy.begin(CUT)
      source.name = 'new'
      await Promise.allSettled(WRITERS[name]!(writer))
      expect(isQueueEmpty(writer)).toBe(false)
      proxy.end(CUT)
      while (!isQueueEmpty(writer)) await visit()
      expect(await visit()).toEqual(new Set(['new']))
    },
  )

  /** A queued invalidation always covers about one second of server time after its failure. */
  const outlastTheMargin = () => new Promise((resolve) => setTimeout(resolve, 1500))

  it.each(['each result', 'a namespace', 'a tag'])(
    'no parent entry stays stale if it was built while the invalidation of %s was queued',
    async (name) => {
      const { proxy, writer, reader, source, visit } = await open(`before ${name}`, servers.slice(0, 1))
      await visit()
      proxy.begin(CUT)
      source.name = 'new'
      await Promise.allSettled(WRITERS[name]!(writer))
      await outlastTheMargin()
      await reader.deleteMany(range(COUNT).map((id) => `page:${id}`))
      expect(await visit()).toEqual(new Set(['old']))
      proxy.end(CUT)
      await until(() => expect(isQueueEmpty(writer)).toBe(true))
      expect(await visit()).toEqual(new Set(['new']))
    },
  )

  it.each(['each result', 'a namespace'])(
    'parent entries on a healthy server are also removed once the invalidation of %s is replayed',
    async (name) => {
      const { proxy, writer, source, visit } = await open(`two servers ${name}`, servers, { replicationFactor: 1 })
      await visit()
      proxy.begin(CUT)
      source.name = 'new'
      await Promise.allSettled(WRITERS[name]!(writer))
      expect(await visit()).toContain('old')
      proxy.end(CUT)
      await until(() => expect(isQueueEmpty(writer)).toBe(true))
      expect(await visit()).toEqual(new Set(['new']))
    },
  )

  it('a replayed clear keeps the entries that another client stored after the clear failed', async () => {
    const { proxy, writer, reader } = await open('sessions', servers.slice(0, 1))
    const sessions = reader.namespace('session')
    await sessions.set('before', 1)
    proxy.begin(CUT)
    await expect(writer.clear()).rejects.toThrow()
    await outlastTheMargin()
    await sessions.set('since', 2)
    proxy.end(CUT)
    await until(() => expect(isQueueEmpty(writer)).toBe(true))
    expect([await sessions.get('before'), await sessions.get('since')]).toEqual([undefined, 2])
  })

  it('a deleteByTag replayed late on a second server keeps entries stored after it reached the first', async () => {
    const second = await FaultProxy.open(servers[1]!.port)
    onTestFinished(() => second.close())
    const options = { namespace: 'late', replicationFactor: 1, inheritTags: true }
    const first = await FaultProxy.open(servers[0]!.port)
    onTestFinished(() => first.close())
    const writer = openCache([first, second], options)
    errorsOf(writer)
    await writer.with({ timeout: 20 }).start()
    const reader = openCache(servers, { ...options, operationTimeout: 20 })
    const store = (name: string) => Promise.all(range(20).map((id) => reader.set(name + id, name, { tags: ['user'] })))
    const valuesOf = async (name: string) => new Set(await Promise.all(range(20).map((id) => reader.get(name + id))))
    await store('before')
    for (const proxy of [first, second]) proxy.begin(CUT)
    await expect(writer.deleteByTag('user')).rejects.toThrow()
    first.end(CUT)
    await until(() => expect(writer.getStats().nodes.map(({ hints }) => hints)).toContain(0))
    await outlastTheMargin()
    await store('since')
    second.end(CUT)
    await until(() => expect(isQueueEmpty(writer)).toBe(true))
    expect([await valuesOf('before'), await valuesOf('since')]).toEqual([new Set([undefined]), new Set(['since'])])
  })

  it('with one shard down, the queue holds at most two items per failed cacheEvict, plus one shared tag', async () => {
    const cluster = await startRedisCluster({ replicas: false })
    onTestFinished(() => cluster.stop())
    const cache = openCache([cluster.masters[0]!], { inheritTags: true })
    errorsOf(cache)
    const patient = cache.with({ timeout: 20 })
    await siteOn(patient, 30).visit()
    await cluster.masters[2]!.stop()
    const queued = () => cache.getStats().nodes[0]!.hints
    const evict = (ids: number[]) => Promise.allSettled(ids.map((id) => evictOne(cache)(id)))
    const outcomes = await evict(range(30))
    const failed = outcomes.filter(({ status }) => status === 'rejected').length
    expect(failed).toBeGreaterThan(0)
    // Each failed call may queue its key and its tag. All calls share one more tag.
    expect(queued()).toBeLessThanOrEqual(2 * failed + 1)
  })
})

it("in SQLite, no parent entry stays stale if it's read while the retry queue is partly replayed", async () => {
  const path = tempPath()
  const writer = openFile(path, { inheritTags: true, operationTimeout: 0.05 })
  errorsOf(writer)
  const { source, visit } = siteOn(openFile(path, { inheritTags: true, operationTimeout: 20 }), 1)
  await Promise.all([visit(), writer.with({ timeout: 20 }).start()])

  // Each attempt commits one transaction, and the next one finds the file locked.
  let allowed = 0
  const { write } = SqliteRetryQueue.prototype
  const spy = vi.spyOn(SqliteRetryQueue.prototype, 'write').mockImplementation(function (
    this: SqliteRetryQueue,
    database,
    now,
    commit,
  ) {
    write.call(this, database, now, () => {
      if (allowed === 0) throw Object.assign(new Error('database is locked'), { errcode: 5, code: 'ERR_SQLITE_ERROR' })
      allowed--
      commit()
    })
  })
  onTestFinished(() => spy.mockRestore())
  const raw = openRaw(path)
  raw.exec('BEGIN IMMEDIATE')
  source.name = 'new'
  await expect(evictOne(writer)(0)).rejects.toThrow()
  raw.exec('COMMIT')
  allowed = 1
  await until(() => expect(allowed).toBe(0))
  await visit()
  spy.mockRestore()
  await writer.with({ timeout: 20 }).set('any', 1)
  expect(await visit()).toEqual(new Set(['new']))
})
