/** A brief outage doesn't leave a lock held or make a waiter fail. No TTL expires during these tests. */
import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { promisify } from 'node:util'
import { type Cache, withLock } from '@mtaio/core'
import { CacheConnectionError, DistributedCache, type SharedCache } from '@mtaio/distributed'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { buildDistributed } from '#kit/clients/build-distributed.js'
import { openFile, openRaw, tempFolder, tempPath } from '#kit/clients/cache-files.js'
import { openCache } from '#kit/clients/open-cache.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { breakSnapshots, stall } from '#kit/faults/server-trouble.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { command, startOneShardCluster, startSentinels } from '#kit/servers/redis-topologies.js'
import { holdLock } from '../../../packages/core/test-support/hold-lock.js'
import { errorsOf, until } from '../freshness/scopes/fixture.js'

interface Deployment {
  open(): SharedCache
  /** Starts the outage, and returns a function that ends it. */
  fail(): Promise<() => unknown>
}

const BRIEF = { operationTimeout: '1s' }
const LONG = { ttl: '10m', timeout: '25s' }

const run = (cache: Cache): Promise<string> => withLock(cache, 'k', () => 'ran', LONG).catch(String)

function openUrl(url: string): SharedCache {
  const cache = new DistributedCache({ nodes: url, ...BRIEF })
  onTestFinished(() => cache.close())
  return cache
}

async function lockedFile(): Promise<Deployment> {
  const path = tempPath()
  return {
    open: () => openFile(path, BRIEF),
    async fail() {
      const otherProgram = openRaw(path)
      otherProgram.exec('BEGIN IMMEDIATE')
      return otherProgram.close
    },
  }
}

async function stalledServers(length: number): Promise<Deployment> {
  const servers = await Promise.all(Array.from({ length }, () => startRedisServer()))
  return {
    open: () => openCache(servers, BRIEF),
    async fail() {
      const resumes = servers.map(stall)
      return () => resumes.map((resume) => resume())
    },
  }
}

async function restart(): Promise<Deployment> {
  const args = ['--dir', tempFolder(), '--save', '']
  const server = await startRedisServer({ args })
  return {
    open: () => openCache([server], BRIEF),
    async fail() {
      await command(server, 'SAVE')
      await server.kill()
      return () => startRedisServer({ args, port: server.port })
    },
  }
}

async function stalledCluster(): Promise<Deployment> {
  const cluster = await startOneShardCluster()
  onTestFinished(() => cluster.stop())
  return { open: () => openUrl(cluster.url), fail: async () => stall(cluster.servers[0]!) }
}

async function failover(): Promise<Deployment> {
  const group = await startSentinels()
  onTestFinished(() => group.stop())
  return {
    open: () => openUrl(group.url),
    async fail() {
      await until(async () =>
        expect(await command(group.replica, 'DBSIZE')).toBe(await command(group.master, 'DBSIZE')),
      )
      const setDownAfter = (ms: number): Promise<unknown> =>
        Promise.all(
          group.sentinels.map((each) => command(each, 'SENTINEL', 'SET', group.name, 'down-after-milliseconds', ms)),
        )
      // Delay the failover, so that the outage outlasts the calls.
      await setDownAfter(60_000)
      await group.master.kill()
      return () => setDownAfter(1000)
    },
  }
}

const BLIPS = Object.entries({
  'a locked file': lockedFile,
  ...(requireRedis() && {
    'a stall of Redis': () => stalledServers(1),
    'a stall of two servers': () => stalledServers(2),
    'a restart': restart,
    'a stall of a Redis Cluster': stalledCluster,
    'a failover': failover,
  }),
})

it.each(BLIPS)('a lock whose release failed during %s is freed afterward, and its waiters run', async (_, deploy) => {
  const { open, fail } = await deploy()
  const clients = [open(), open()]
  const [errors] = clients.map(errorsOf)
  for (const client of clients) await client.with({ timeout: 20 }).set('bystander', 1)
  const [cache, other] = clients.map((client): Cache => client.namespace('jobs')) as [Cache, Cache]
  const holder = await holdLock(cache, LONG)
  const waiters = [cache, cache, other, other, other].map(run)
  for (const each of [cache, other])
    await expect(holdLock(each, { timeout: 0 })).rejects.toMatchObject({ code: 'LOCKED' })
  const end = await fail()
  await Promise.all([
    expect(holder.finish()).resolves.toBe('finished'),
    expect(withLock(other, 'free', vi.fn(), { timeout: '1h' })).rejects.toThrow(CacheConnectionError),
  ])
  expect(errors).not.toEqual([])
  await end()
  expect(await Promise.all(waiters)).toEqual(Array(5).fill('ran'))
  expect(await clients[1]!.get('bystander')).toBe(1)
})

it('a process exits even if its lock releases keep failing, whether or not it closes the cache', async () => {
  const program = join(tempFolder(), 'script.mjs')
  await buildDistributed(program, '../../../tests/promises/originals/lock-script.ts')
  const scripts = ['closes', 'ends'].map((ending) =>
    promisify(execFile)(process.execPath, [program, tempPath(), ending], { timeout: 25_000 }),
  )
  for (const { stdout } of await Promise.all(scripts)) expect(stdout).toBe('4 releases have failed\n')
})

it('a process that finishes or closes its cache during a brief outage releases its locks before exiting', async () => {
  const program = join(tempFolder(), 'script.mjs')
  await buildDistributed(program, '../../../tests/promises/originals/lock-script.ts')
  const scripts = ['closes', 'ends'].map(async (ending) => {
    const path = tempPath()
    const { stdout } = await promisify(execFile)(process.execPath, [program, path, ending, 'blip'], { timeout: 25_000 })
    const cache = openFile(path)
    for (const key of ['k0', 'k300', 'k600', 'k900']) await withLock(cache, key, () => {}, { timeout: 0 })
    expect([stdout, await cache.get('bystander')]).toEqual(['4 releases have failed\n', 1])
  })
  await Promise.all(scripts)
})

describe.runIf(requireRedis())('withLock on Redis', () => {
  it.each([
    [1, 'requests'],
    [1, 'replies'],
    [2, 'requests'],
    [2, 'replies'],
  ] as const)(
    "a failed acquisition on %i servers doesn't leave the lock held if the %s arrive late",
    async (length, direction) => {
      const servers = await Promise.all(Array.from({ length }, () => startRedisServer()))
      const proxies = await Promise.all(servers.map(({ port }) => FaultProxy.open(port)))
      const silence = { what: 'silence', direction } as const
      let isArmed = false
      for (const proxy of proxies) {
        proxy.refuse = (words) => {
          const isCommit = words[0] === 'EVALSHA' && words.includes('mtaio/lock:k')
          if (isArmed && isCommit) proxy.begin(silence)
          return undefined
        }
      }
      const cache = openCache(proxies, BRIEF)
      errorsOf(cache)
      const patient = cache.with({ timeout: 20 })
      await patient.set('bystander', 1)
      isArmed = true
      await expect(holdLock(cache, LONG)).rejects.toMatchObject({
        code: 'UNKNOWN_OUTCOME',
        message: expect.stringContaining('lock'),
      })
      // The first release fails during this call.
      await expect(holdLock(cache, { timeout: 0 })).rejects.toThrow()
      isArmed = false
      for (const proxy of proxies) proxy.end(silence)
      const other = openCache(proxies, { operationTimeout: 20 })
      expect([await run(other), await other.get('bystander')]).toEqual(['ran', 1])
    },
  )

  it('retries a release promptly after a seven-second outage, even with a long operationTimeout', async () => {
    const folder = tempFolder()
    const server = await startRedisServer({ args: ['--dir', folder, '--save', ''] })
    const cache = openCache([server], { operationTimeout: '1m' })
    const errors = errorsOf(cache)
    await cache.set('bystander', 1)
    const holder = await holdLock(cache, LONG)
    const end = await breakSnapshots(server, folder)
    await holder.finish()
    expect(errors).not.toEqual([])
    // The outage outlasts the five seconds in which a release is retried quickly.
    await sleep(7000)
    await end()
    const other = openCache([server], { operationTimeout: 20 })
    expect([await run(other), await other.get('bystander')]).toEqual(['ran', 1])
  })

  it('emits LOCK_LOST on release if another client acquired the lock after a server restart', async () => {
    const server = await startRedisServer()
    const cache = openCache([server], { operationTimeout: 20 })
    const errors = errorsOf(cache)
    const first = await holdLock(cache, LONG)
    await server.kill()
    const other = openCache([await startRedisServer({ port: server.port })], { operationTimeout: 20 })
    const second = await holdLock(other, LONG)
    expect(await first.finish()).toBe('finished')
    expect(errors.map(({ code }) => code)).toContain('LOCK_LOST')
    await expect(holdLock(cache, { timeout: 0 })).rejects.toMatchObject({ code: 'LOCKED' })
    await second.finish()
  })
})
