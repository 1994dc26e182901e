/** On every kind of cache, a lock has one holder at a time, and the holder is notified if it loses the lock. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { pathToFileURL } from 'node:url'
import { aroundTransaction, type Cache, type StandardSchema, TTLCache, withLock } from '@mtaio/core'
import { ManualClock } from '@mtaio/core/testing'
import { CacheConnectionError, CacheQuorumError, createCache, type SharedCacheOptions } from '@mtaio/distributed'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { buildDistributed } from '#kit/clients/build-distributed.js'
import { openFile, tempFolder, tempPath } from '#kit/clients/cache-files.js'
import { openCache } from '#kit/clients/open-cache.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { fillMemory, stall } from '#kit/faults/server-trouble.js'
import { type RedisServer, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { command, startOneShardCluster, startSentinels } from '#kit/servers/redis-topologies.js'
import { holdLock } from '../../../packages/core/test-support/hold-lock.js'
import { errorsOf, turn, until } from '../freshness/scopes/fixture.js'

type Options = Pick<SharedCacheOptions, 'clock' | 'defaultTtl' | 'loading' | 'inheritTags' | 'nearCache'>
type OpenPair = (options?: Options) => Promise<[Cache, Cache]>

const PATIENT = { operationTimeout: 20 }
const NEAR = { ...PATIENT, nearCache: true }
/** This lock is renewed after one second, so a busy machine has almost two seconds to spare. */
const SHORT = { ttl: '3s' }
const REMOVED = { code: 'LOCK_LOST', message: expect.stringContaining('removed') }

const tryOnce = (cache: Cache): Promise<string> =>
  withLock(cache, 'k', () => 'ran', { timeout: 0 }).catch((error) => error.code)
const startServers = (length: number): Promise<RedisServer[]> =>
  Promise.all(Array.from({ length }, () => startRedisServer()))
const twice = (open: () => Cache): [Cache, Cache] => [open(), open()]

function openUrl(url: string, options?: Options): Cache {
  const cache = createCache(url, { ...PATIENT, ...options })
  errorsOf(cache)
  onTestFinished(() => cache.close())
  return cache
}

/** Resolves when the holder of `k` has renewed the lock once more. Each commit counts its read as a hit. */
async function nextRenewal(cache: Cache): Promise<void> {
  const locks = cache.namespace('lock')
  const { hits } = locks.getStats()
  await until(() => expect(locks.getStats().hits).toBeGreaterThan(hits))
}

const inMemory: OpenPair = async (options) => {
  const cache = new TTLCache(options)
  return [cache, cache]
}
const inFile: OpenPair = async (options) => {
  const path = tempPath()
  return twice(() => openFile(path, { ...NEAR, ...options }))
}
const onServers =
  (count: number): OpenPair =>
  async (options) => {
    const proxies = await Promise.all((await startServers(count)).map(({ port }) => FaultProxy.open(port)))
    for (const proxy of proxies) proxy.begin({ what: 'latency', direction: 'both', ms: 1 })
    return twice(() => openCache(proxies, { ...NEAR, replicationFactor: count, ...options }))
  }
const inCluster: OpenPair = async (options) => {
  const cluster = await startOneShardCluster()
  onTestFinished(() => cluster.stop())
  return twice(() => openUrl(cluster.url, options))
}
const STORES = Object.entries({
  'in memory': inMemory,
  'in a file': inFile,
  ...(requireRedis() && { 'on Redis': onServers(1) }),
})
const TOPOLOGIES = requireRedis()
  ? Object.entries({
      'on two servers': onServers(2),
      'on three servers': onServers(3),
      'in a Redis Cluster': inCluster,
    })
  : []

/** Runs 20 concurrent read-modify-write calls, which would lose updates without the lock. */
async function expectExclusion(clients: readonly Cache[]): Promise<void> {
  let count = 0
  const increment = async (cache: Cache): Promise<void> => {
    const before = count
    await Promise.all([cache.has('other'), turn()])
    count = before + 1
  }
  const callers = Array.from({ length: 20 }, (_, index) => clients[index % clients.length]!)
  await Promise.all(callers.map((cache) => withLock(cache, 'k', () => increment(cache), { timeout: '25s' })))
  expect(count).toBe(20)
}

it.each([...STORES, ...TOPOLOGIES])('only one caller holds a lock at a time across two clients %s', async (_, open) => {
  const clients = await open()
  await expectExclusion(clients)
  const attempts = await Promise.allSettled([...clients, ...clients].map((cache) => holdLock(cache, { timeout: 0 })))
  const winners = attempts.filter((attempt) => attempt.status === 'fulfilled')
  expect(winners).toHaveLength(1)
  await winners[0]!.value.finish()
})

it.each([...STORES.slice(1), ...TOPOLOGIES])(
  "a lock holder with a near cache reads the previous holder's write %s",
  async (_, open) => {
    const clients = await open({ nearCache: true })
    for (let round = 0; round < 20; round++) {
      const cache = clients[round % 2]!
      await withLock(cache.namespace('jobs'), 'k', async () =>
        cache.set('count', Number(await cache.get('count', 0)) + 1),
      )
      // This read puts the number into the near cache.
      expect(await cache.get('count')).toBe(round + 1)
    }
  },
)

it.each([...STORES.slice(1), ...TOPOLOGIES])(
  "a client isn't starved when another client keeps reacquiring the lock %s",
  async (_, open) => {
    const [cache, other] = await open()
    const holder = await holdLock(cache)
    let isOver = false
    const keepBusy = async (): Promise<void> => {
      while (!isOver) await withLock(cache, 'k', () => isOver || sleep(300), { timeout: '1m' })
    }
    const callers = [keepBusy(), keepBusy()]
    await holder.finish()
    const result = await withLock(other, 'k', () => 'ran', { timeout: '15s' }).catch(String)
    isOver = true
    await Promise.all(callers)
    expect(result).toBe('ran')
  },
)

it.runIf(requireRedis())(
  "a read inside withLock is fresh even if the near cache's invalidations are delayed",
  async () => {
    const server = await startRedisServer()
    let lot = 0.9
    const proxy = await FaultProxy.open(server.port, { random: () => lot })
    const [cache, other] = [openCache([proxy], NEAR), openCache([server], PATIENT)]
    await cache.set('count', 1)
    // The subscription connects at the first read, so the fault below hits that connection alone.
    lot = 0
    const expectNearHit = async (): Promise<void> => {
      cache.resetStats()
      await cache.get('count')
      expect(cache.getStats().near?.hits).toBe(1)
    }
    await until(expectNearHit)
    const silence = { what: 'silence', direction: 'replies' } as const
    proxy.begin(silence, 0.5)
    await withLock(other, 'k', () => other.set('count', 2))
    expect(await withLock(cache, 'k', () => cache.get('count'))).toBe(2)
    proxy.end(silence)
    await until(expectNearHit)
  },
)

describe.each(STORES)('a lock %s', (_, open) => {
  it('passes to the next waiter even if a manual clock never advances', async () => {
    const [cache] = await open({ clock: new ManualClock() })
    await expectExclusion([cache])
  })

  it('passes to the next waiter after a holder advances a manual clock', async () => {
    const clock = new ManualClock()
    const [cache] = await open({ clock })
    const calls = [1, 2, 3].map(() => withLock(cache, 'k', () => clock.advance(600)))
    expect(await Promise.all(calls)).toHaveLength(3)
  })

  it("emits LOCK_LOST on release if it was cleared unnoticed, and still returns the function's result", async () => {
    const [cache, other] = await open()
    const errors = errorsOf(cache)
    const first = await holdLock(cache.namespace('jobs'))
    await other.clear()
    expect([await tryOnce(other.namespace('jobs')), await first.finish()]).toEqual(['ran', 'finished'])
    expect(errors).toMatchObject([{ code: 'LOCK_LOST', key: 'k' }])
  })

  it('is unaffected by schemas, defaults, enclosing loads or transactions, and an entry with the same key', async () => {
    const loading = { staleIfError: '1h', staleWhileRevalidate: '1h', jitter: 0.9 }
    const [root, otherRoot] = await open({ defaultTtl: '1ms', loading, inheritTags: true })
    const schema: StandardSchema = { '~standard': { version: 1, validate: () => ({ issues: [{ message: 'no' }] }) } }
    const [cache, other] = [root.namespace('n', { schema }), otherRoot.namespace('n')]
    await other.set('k', 'entry', '1h')
    const probe = async (): Promise<string[]> => [
      await withLock(cache, 'k', () => tryOnce(other)),
      await tryOnce(other),
      await withLock(cache, 'k', () => tryOnce(otherRoot)),
    ]
    const expected = ['LOCKED', 'ran', 'ran']
    expect(await aroundTransaction(root, probe)).toEqual(expected)
    expect(await root.transaction(probe)).toEqual(expected)
    expect(await root.getOrSet('k', probe)).toEqual(expected)
    expect(await other.get('k')).toBe('entry')
  })

  it("is lost after clear(), and the old holder doesn't renew or release the new holder's lock", async () => {
    const [cache, other] = await open()
    const first = await holdLock(cache, SHORT)
    await other.clear()
    const second = await holdLock(other, { timeout: 0 })
    await until(() => expect(first.signal.reason).toMatchObject(REMOVED))
    expect([await first.finish(), await tryOnce(cache)]).toEqual(['finished', 'LOCKED'])
    await second.finish()
  })
})

it('a SQLite lock is renewed past its TTL, even after the signal passed to cache.with aborts', async () => {
  const clock = new ManualClock()
  const cache = openFile(tempPath(), { clock })
  const controller = new AbortController()
  const holder = await holdLock(cache.with({ signal: controller.signal }))
  controller.abort()
  for (let round = 0; round < 6; round++) await Promise.all([nextRenewal(cache), clock.advance(10_000)])
  expect([holder.signal.aborted, await tryOnce(cache)]).toEqual([false, 'LOCKED'])
  await holder.finish()
  expect(await tryOnce(cache)).toBe('ran')
})

it('a SQLite lock is renewed and passed to the next waiter under fake timers', async () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const cache = openFile(tempPath())
  const holder = await holdLock(cache)
  await vi.advanceTimersByTimeAsync(100_000)
  expect([holder.signal.aborted, await tryOnce(cache)]).toEqual([false, 'LOCKED'])
  expect(await Promise.all([withLock(cache, 'k', () => 'ran'), holder.finish()])).toEqual(['ran', 'finished'])
})

it('withLock rejects with LOCK_LOST if acquiring the lock takes its entire TTL', async () => {
  const clock = new ManualClock()
  const cache = openFile(tempPath(), { clock })
  cache.namespace('lock').on('set', () => clock.advance(30_000))
  expect(await tryOnce(cache)).toBe('LOCK_LOST')
})

describe.runIf(requireRedis())('a lock during process and server failures', () => {
  it.each([
    ['SIGKILL', 'file'],
    ['SIGKILL', 'Redis'],
    ['SIGSTOP', 'Redis'],
  ] as const)("passes to the next caller after the holder's process receives %s (%s)", async (signal, store) => {
    const url =
      store === 'file' ? pathToFileURL(tempPath()).href : `redis://127.0.0.1:${(await startRedisServer()).port}`
    const program = join(tempFolder(), 'holder.mjs')
    await buildDistributed(program, '../../../tests/promises/originals/lock-holder.ts')
    const child = spawn(process.execPath, [program, url], { stdio: ['ignore', 'pipe', 'inherit'] })
    onTestFinished(() => void child.kill('SIGKILL'))
    const closed = once(child, 'close')
    let output = ''
    child.stdout.on('data', (piece) => (output += piece))
    await once(child.stdout, 'data')
    child.kill(signal)
    const cache = openUrl(url)
    const next = await holdLock(cache)
    child.kill('SIGCONT')
    await closed
    expect([output, await tryOnce(cache)]).toEqual([signal === 'SIGSTOP' ? 'held\nLOCK_LOST\n' : 'held\n', 'LOCKED'])
    await next.finish()
  })

  it("aborts the holder's signal if a renewal hangs, and an aborted acquisition doesn't leave a lock held", async () => {
    const server = await startRedisServer()
    const cache = openCache([server], PATIENT)
    const holder = await holdLock(cache, { ttl: '1s' })
    const resume = stall(server)
    const work = vi.fn()
    await expect(withLock(cache, 'free', work, { signal: holder.signal })).rejects.toMatchObject({ code: 'LOCK_LOST' })
    resume()
    await holder.finish()
    expect([await withLock(cache, 'free', () => 'ran'), work.mock.calls]).toEqual(['ran', []])
  })

  it('stays held if the server temporarily rejects a renewal', async () => {
    const server = await startRedisServer()
    const cache = openCache([server], PATIENT)
    const holder = await holdLock(cache, SHORT)
    await command(server, 'ACL', 'SETUSER', 'default', '-@scripting')
    await until(async () => expect(await command(server, 'ACL', 'LOG')).not.toEqual([]))
    await Promise.all([nextRenewal(cache), command(server, 'ACL', 'SETUSER', 'default', '+@all')])
    expect([holder.signal.aborted, await holder.finish()]).toEqual([false, 'finished'])
  })

  it('can be renewed and released when the server is out of memory', async () => {
    const server = await startRedisServer()
    const cache = openCache([server], PATIENT)
    await cache.set('bystander', 1)
    const holder = await holdLock(cache, SHORT)
    const end = await fillMemory(server)
    await nextRenewal(cache)
    await holder.finish()
    await end()
    expect([await tryOnce(cache), await cache.get('bystander')]).toEqual(['ran', 1])
  })

  it("aborts the holder's signal with LOCK_LOST if the server evicts it", async () => {
    const server = await startRedisServer()
    const holder = await holdLock(openCache([server], PATIENT), SHORT)
    await command(server, 'CONFIG', 'SET', 'maxmemory-policy', 'allkeys-lru')
    await fillMemory(server)
    await until(() => expect(holder.signal.reason).toMatchObject(REMOVED))
    await holder.finish()
  })

  it.each([
    [1, 0, CacheConnectionError],
    [2, 0, CacheQuorumError],
    [2, 1, CacheQuorumError],
  ])('lets its holder finish, but rejects new acquisitions (%i servers, server %i down)', async (count, down, Type) => {
    const servers = await startServers(count)
    const cache = openCache(servers, { operationTimeout: '2s' })
    const errors = errorsOf(cache)
    await cache.with({ timeout: 20 }).start()
    const holder = await holdLock(cache)
    await servers[down]!.kill()
    expect(await holder.finish()).toBe('finished')
    // Until the client has noticed the failure, the first server of a key can still commit alone.
    const isFreed = cache.namespace('lock').getStats().deletes === 1
    expect(isFreed || errors.length > 0).toBe(true)
    const work = vi.fn()
    const call = withLock(cache, 'free', work)
    await expect(call).rejects.toThrow(Type)
    if (count > 1) await expect(call).rejects.toThrow('a lock needs 2 of its servers, and 1 can be reached')
    expect(work).not.toHaveBeenCalled()
  })

  it('stays held and exclusive while one of three replicas is down', async () => {
    const servers = await startServers(3)
    const [cache, other] = twice(() => openCache(servers, { ...PATIENT, replicationFactor: 3 }))
    await cache.set('bystander', 1)
    const holder = await holdLock(cache, SHORT)
    await servers[0]!.kill()
    await nextRenewal(cache)
    expect([holder.signal.aborted, await tryOnce(other)]).toEqual([false, 'LOCKED'])
    await holder.finish()
    await expectExclusion([cache, other])
    expect(await other.get('bystander')).toBe(1)
  })

  it('stays held through a Sentinel failover to an up-to-date replica', async () => {
    const group = await startSentinels()
    onTestFinished(() => group.stop())
    const [cache, other] = twice(() => openUrl(group.url))
    await cache.set('bystander', 1)
    const holder = await holdLock(cache)
    await until(async () => expect(await command(group.replica, 'DBSIZE')).toBe(await command(group.master, 'DBSIZE')))
    await group.failover()
    await group.master.kill()
    expect([await tryOnce(other), await cache.get('bystander')]).toEqual(['LOCKED', 1])
    await holder.finish()
    expect(await tryOnce(other)).toBe('ran')
  })
})
