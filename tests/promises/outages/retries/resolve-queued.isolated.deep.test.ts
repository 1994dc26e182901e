/** With `resolveQueuedInvalidations`, an invalidation resolves if an outage has queued it, and only then. */
import type { Cache } from '@mtaio/core'
import { cacheEvict, cachePut, invalidateAll, memoize } from '@mtaio/decorators'
import { createCache } from '@mtaio/distributed'
import { CacheConnectionError } from '@mtaio/exceptions'
import { describe, expect, it, vi } from 'vitest'
import { openFile, openRaw, tempPath } from '#kit/clients/cache-files.js'
import { openCache } from '#kit/clients/open-cache.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { freePort, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { command } from '#kit/servers/redis-topologies.js'
import { ALL_BYSTANDERS, countBystanders, storeBystanders } from '#kit/simulated/bystanders.js'
import { rejectCommands } from '#kit/simulated/commands.js'
import { recordEvents } from '#kit/simulated/events.js'
import { withFollowers } from '#kit/simulated/followers.js'

const PATIENT = { timeout: 20_000, interval: 20 }
const CUT = { what: 'cut' } as const
const ON = { resolveQueuedInvalidations: true, operationTimeout: '300ms' } as const
const NAMES = ['invalidate', 'invalidateAll', 'cacheEvict', 'cachePut', 'deleteByTag', 'expireByTag', 'deleteByPrefix']
const each = <T>(value: T): T[] => NAMES.map(() => value)

/** Gives each kind of invalidation its own memoized function, so that none can hide another's failure. */
function applicationOn(cache: Cache, row: { value: string }) {
  const readerOf = (namespace: string) =>
    memoize(cache, async (_id: number) => row.value, { namespace, tags: [namespace] })
  const readers = NAMES.map(readerOf)
  const writer = (namespace: string) => ({ namespace, key: (id: number) => id })
  const evict = cacheEvict(cache, writer('cacheEvict'))(async (_id: number) => row.value)
  const put = cachePut(cache, writer('cachePut'))(async (_id: number) => row.value)
  const invalidate = () =>
    Promise.allSettled([
      readers[0]!.invalidate(7),
      invalidateAll(readers[1]!),
      evict(7),
      put(7),
      cache.deleteByTag('deleteByTag'),
      cache.expireByTag('expireByTag'),
      cache.deleteByPrefix('deleteByPrefix:'),
    ])
  return { read: () => Promise.all(readers.map((reader) => reader(7))), invalidate }
}

const statusesOf = (outcomes: PromiseSettledResult<unknown>[]) => outcomes.map(({ status }) => status)

describe.runIf(requireRedis())('on Redis', () => {
  async function deploy(options: object, count = 1) {
    const servers = await Promise.all(Array.from({ length: count }, () => startRedisServer()))
    const links = await Promise.all(servers.map(({ port }) => FaultProxy.open(port)))
    const row = { value: 'old' }
    const other = openCache(links, { operationTimeout: 20 })
    other.on('error', () => undefined)
    await storeBystanders(other as Cache<any>)
    const elsewhere = applicationOn(other, row)
    await elsewhere.read()
    const cache = openCache(links, options)
    const events = recordEvents(cache)
    await cache.start()
    row.value = 'new'
    const cut = () => links.map((link) => link.begin(CUT))
    return { server: servers[0]!, links, cut, cache, events, other, elsewhere, ...applicationOn(cache, row) }
  }

  it.each([1, 2])('they resolve while %i server(s) are down, and are delivered afterward', async (count) => {
    const { links, cut, events, other, elsewhere, read, invalidate } = await deploy(ON, count)
    cut()
    const outcomes = await invalidate()
    expect(statusesOf(outcomes)).toEqual(each('fulfilled'))
    expect(outcomes.slice(2, 4)).toMatchObject([{ value: 'new' }, { value: 'new' }])
    expect(events.errors[0]).toBeInstanceOf(CacheConnectionError)
    for (const link of links) link.end(CUT)
    await vi.waitFor(async () => expect(await countBystanders(other as Cache<any>)).toEqual(ALL_BYSTANDERS), PATIENT)
    await vi.waitFor(async () => expect(await elsewhere.read()).toEqual(each('new')), PATIENT)
    expect(await read()).toEqual(each('new'))
  })

  it("they resolve while the server hangs, also at a handle's own timeout", async () => {
    const { links, cache, invalidate } = await deploy(ON)
    links[0]!.begin({ what: 'silence', direction: 'both' })
    expect(statusesOf(await invalidate())).toEqual(each('fulfilled'))
    await cache.with({ timeout: '20ms' }).deleteByTag('tag')
    links[0]!.begin(CUT)
  })

  it('they reject without the option', async () => {
    const { cut, invalidate } = await deploy({ operationTimeout: '300ms' })
    cut()
    expect(statusesOf(await invalidate())).toEqual(each('rejected'))
  })

  it('other changes, and invalidations of originals, still reject', async () => {
    const { cut, cache } = await deploy(ON)
    const sessions = cache.namespace('logins', { originals: true })
    const token = memoize(sessions, async (_id: number) => 'token', { namespace: 'token' })
    cut()
    const outcomes = await Promise.allSettled([
      ...[cache.delete('a'), cache.deleteMany(['b']), cache.take('c'), cache.set('d', 1), cache.clear()],
      ...[sessions.deleteByTag('user'), sessions.deleteByPrefix('user:'), token.invalidate(7)],
      cache.with({ signal: AbortSignal.abort() }).deleteByTag('tag'),
    ])
    expect(new Set(statusesOf(outcomes))).toEqual(new Set(['rejected']))
  })

  it('they reject if the password is wrong', async () => {
    const server = await startRedisServer()
    await command(server, 'CONFIG', 'SET', 'requirepass', 'right')
    const cache = openCache([server], { ...ON, operationTimeout: 20, password: 'wrong' })
    cache.on('error', () => undefined)
    expect(await applicationOn(cache, { value: 'new' }).invalidate()).toMatchObject(
      each({ reason: { code: 'WRONGPASS' } }),
    )
  })

  it('they reject if the server is a replica', async () => {
    const { server, invalidate } = await deploy({ ...ON, operationTimeout: 1 })
    await command(server, 'REPLICAOF', '127.0.0.1', await freePort())
    expect(statusesOf(await invalidate())).toEqual(each('rejected'))
  })
})

it('they resolve while a SQLite file is locked, and are delivered afterward', async () => {
  const path = tempPath()
  const row = { value: 'old' }
  const elsewhere = applicationOn(openFile(path), row)
  await elsewhere.read()
  const cache = openFile(path, ON)
  await cache.start()
  const other = openRaw(path)
  other.exec('BEGIN IMMEDIATE')
  row.value = 'new'
  expect(statusesOf(await applicationOn(cache, row).invalidate())).toEqual(each('fulfilled'))
  expect(cache.errors[0]).toBeInstanceOf(CacheConnectionError)
  other.exec('ROLLBACK')
  await vi.waitFor(async () => expect(await elsewhere.read()).toEqual(each('new')), PATIENT)
})

it("a follower's sync rejects while its invalidation is only queued", () =>
  withFollowers({ servers: 1 }, async (fleet) => {
    const { testbed } = fleet
    const client = testbed.client.bind(testbed)
    testbed.client = (name) => client(name, { resolveQueuedInvalidations: true })
    await fleet.start(1)
    const { cache, follower } = fleet.processes[0]!
    const [tag] = follower.table('users')
    await cache.set('user', 'stale', { tags: [tag!] })
    const fault = rejectCommands(
      testbed.nodes[0]!,
      (command) => command.some((word) => String(word).includes(tag!)),
      'BUSY',
    )
    fleet.commits++
    await expect(follower.sync()).rejects.toBeInstanceOf(CacheConnectionError)
    fault.stop()
  }))

it('createCache checks the option, even in memory', async () => {
  await createCache(undefined, ON).close()
  expect(() => createCache(undefined, { resolveQueuedInvalidations: 'often' })).toThrow('resolveQueuedInvalidations')
})
