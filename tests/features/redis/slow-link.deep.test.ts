/** Calls work on a link with latency and limited bandwidth, and still end at their own timeouts. */

import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { CacheTimeoutError } from '@mtaio/exceptions'
import { Redis } from 'ioredis'
import { createClient } from 'redis'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import { numbered } from '#kit/clients/cache-files.js'
import { openCache, openCacheWithFixedIds } from '#kit/clients/open-cache.js'
import { useCommand } from '#kit/clients/run-command.js'
import { infoOf } from '#kit/clients/server-keys.js'
import { serverSetOf } from '#kit/clients/server-set.js'
import type { FaultProxy } from '#kit/faults/fault-proxy.js'
import { type LinkSpeed, openLink, setSpeed } from '#kit/faults/slow-link.js'
import {
  closeAfterTest,
  type RedisServer,
  requireRedis,
  startRedisServer,
  temporaryFolder,
} from '#kit/servers/redis-server.js'
import { command, startOneShardCluster } from '#kit/servers/redis-topologies.js'
import { shortForm } from '../../../packages/core/test-support/short-form.js'
import { DistributedCache, type DistributedCacheOptions, migrate } from '../../../packages/distributed/src/index.js'
import { contractCases } from '../../../packages/distributed/test-support/contract.js'

const HOST = '127.0.0.1'
const SOON = { timeout: 30_000, interval: 20 }

type Connect = (link: FaultProxy, speed: LinkSpeed) => Promise<DistributedCacheOptions>

const CONNECTIONS: Record<string, Connect> = {
  'an address': async ({ port }) => ({ nodes: [[HOST, port]] }),
  'a near cache': async ({ port }) => ({ nodes: [[HOST, port]], nearCache: true }),
  Sentinel: async ({ port }, speed) => {
    const file = join(temporaryFolder(), 'sentinel.conf')
    writeFileSync(file, `sentinel monitor cache ${HOST} ${port} 1\n`)
    const sentinel = await openLink(await startRedisServer({ args: [file, '--sentinel'] }), speed)
    return { nodes: `redis+sentinel://${HOST}:${sentinel.port}/cache` }
  },
  ioredis: async ({ port }) => {
    const client = new Redis({ host: HOST, port })
    closeAfterTest(() => client.disconnect())
    return { nodes: [client] }
  },
  'node-redis': async ({ port }) => {
    const client = await createClient({ socket: { host: HOST, port } }).connect()
    closeAfterTest(() => client.destroy())
    return { nodes: [client] }
  },
}

describe.runIf(requireRedis()).each(Object.entries(CONNECTIONS))('a new client that uses %s', (_, connect) => {
  async function open(operationTimeout: number, speed: LinkSpeed): Promise<DistributedCache<unknown>> {
    const server = await startRedisServer()
    await openCache([server], { operationTimeout: 20 }).set('key', 'stored')
    const options = await connect(await openLink(server, speed), speed)
    const cache = new DistributedCache<unknown>({ ...options, operationTimeout: operationTimeout / 1000 })
    closeAfterTest(() => cache.close())
    return cache
  }

  it.each([
    { timeout: 250, roundTrip: 30 },
    { timeout: 50, roundTrip: 5 },
  ])('gets a hit from getOrSet with a $timeout ms timeout, $roundTrip ms away', async ({ timeout, roundTrip }) => {
    const cache = await open(timeout, { roundTrip })
    await vi.waitFor(async () => expect(await cache.getOrSet('key', () => 'loaded')).toBe('stored'), SOON)
  })

  it('becomes ready after one call that timed out, without further calls', async () => {
    const cache = await open(100, { roundTrip: 60 })
    expect(await cache.getOrSet('key', () => 'loaded')).toBe('loaded')
    await vi.waitFor(() => expect(serverSetOf(cache).readiness.isReady).toBe(true), SOON)
  })

  it('starts although connecting takes longer than operationTimeout', async () => {
    const cache = await open(100, { roundTrip: 40 })
    await cache.start()
    expect(await cache.with({ timeout: 20 }).get('key')).toBe('stored')
  })
})

describe.runIf(requireRedis())('a Redis Cluster that has not loaded the scripts', () => {
  it('caches loaded values, although a miss has no time to load a script', async () => {
    const [master] = (await startOneShardCluster()).masters
    const link = await openLink(master!)
    await command(master!, 'CONFIG', 'SET', 'cluster-announce-port', link.port)
    const cache = openCache([link], { operationTimeout: '750ms' })
    await cache.start()
    await command(master!, 'SCRIPT', 'FLUSH')
    setSpeed(link, { roundTrip: 100 })
    await vi.waitFor(async () => {
      const load = vi.fn(() => 'loaded')
      await cache.getOrSet('key', load)
      expect(load).not.toHaveBeenCalled()
    }, SOON)
  })
})

describe.runIf(requireRedis())('reading large replies over a slow link', () => {
  /** Stores the entries, and returns a connected client whose links have then slowed down. */
  async function open(
    servers: readonly RedisServer[],
    entries: readonly (readonly [string, string])[],
    speed: LinkSpeed,
    operationTimeout: number,
  ) {
    const links = await Promise.all(servers.map((server) => openLink(server)))
    const cache = openCacheWithFixedIds(links, { operationTimeout, compression: false, writeQuorum: servers.length })
    await cache.start()
    await cache.with({ timeout: 20 }).setMany(entries)
    await cache.repair()
    for (const link of links) setSpeed(link, speed)
    return cache
  }

  const bytesSentBy = (server: RedisServer): Promise<number> => infoOf(server, 'total_net_output_bytes')

  // Each transfer takes just over a quarter of the timeout, which is when a congested connection is replaced.
  it.each([
    { title: 'two standalone servers', roundTrip: 0 },
    { title: 'two high-latency standalone servers', roundTrip: 300 },
  ])('get returns 1 MB from $title', async ({ roundTrip }) => {
    const servers = await Promise.all([startRedisServer(), startRedisServer()])
    const cache = await open(servers, [['large', 'x'.repeat(1_000_000)]], { megabits: 5, roundTrip }, 5)
    expect(await cache.get('large')).toHaveLength(1_000_000)
  })

  it('getMany transfers 750 values of 2 kB only once', async () => {
    const server = await startRedisServer()
    const keys = numbered('key', 750)
    const value = 'x'.repeat(2000)
    const entries = keys.map((key) => [key, value] as const)
    const cache = await open([server], entries, { megabits: 6 }, 6)
    const before = await bytesSentBy(server)
    expect([...(await cache.getMany(keys))]).toEqual(entries)
    expect((await bytesSentBy(server)) - before).toBeLessThan(1.2 * 750 * 2000)
  })

  it.each([
    { length: 1, bytes: 1_500_000 },
    { length: 750, bytes: 2000 },
  ])('only one of two servers transfers $length values of $bytes bytes', async ({ length, bytes }) => {
    const servers = await Promise.all([startRedisServer(), startRedisServer()])
    const keys = numbered('key', length)
    const entries = keys.map((key) => [key, 'x'.repeat(bytes)] as const)
    await openCacheWithFixedIds(servers, { operationTimeout: 20, compression: false, writeQuorum: 2 }).setMany(entries)
    // With this round trip, a pause of the test machine doesn't look like a hung server.
    const links = await Promise.all(servers.map((server) => openLink(server, { roundTrip: 80, megabits: 5 })))
    const cache = openCacheWithFixedIds(links, { operationTimeout: 20 })
    await cache.start()
    for (let i = 0; i < 10; i++) await cache.get('missing')
    const sent = async () => (await Promise.all(servers.map(bytesSentBy))).reduce((a, b) => a + b)
    const before = await sent()
    expect([...(await cache.getMany(keys))]).toEqual(entries)
    expect((await sent()) - before).toBeLessThan(1.2 * length * bytes)
  })

  it.each(['hangs', 'is too slow to finish'])('get bypasses a server that begins to reply, but %s', async (trouble) => {
    const servers = await Promise.all([startRedisServer(), startRedisServer()])
    const links = await Promise.all(servers.map((server) => openLink(server)))
    const cache = openCacheWithFixedIds(links, { operationTimeout: 4, compression: false, writeQuorum: 2 })
    await cache.with({ timeout: 20 }).set('large', 'x'.repeat(3_000_000))
    await cache.repair()
    // The read starts at one of the two servers.
    for (const link of links) {
      setSpeed(link, { megabits: 4 })
      const silence = { what: 'silence', direction: 'replies' } as const
      const reading = cache.get('large')
      if (trouble === 'hangs') await sleep(200).then(() => link.begin(silence))
      expect(await reading).toHaveLength(3_000_000)
      if (trouble === 'hangs') link.end(silence)
      setSpeed(link, {})
    }
  })

  it.each([1, 2])('a small read overtakes a 5 MB reply (servers: %i)', async (count) => {
    const servers = await Promise.all(Array.from({ length: count }, () => startRedisServer()))
    const entries = [
      ['large', 'x'.repeat(5_000_000)],
      ['small', 'value'],
    ] as const
    // The large reply would take ten seconds.
    const cache = await open(servers, entries, { megabits: 4 }, 4)
    cache.get('large').catch(() => undefined)
    expect(await cache.get('small')).toBe('value')
  })
})

describe.runIf(requireRedis())("work that a caller awaits doesn't get the longer timeout of background work", () => {
  const mtaio = useCommand()

  /** Opens a link that stalls for three seconds after the first command, which background work would outlast. */
  async function openLateLink(): Promise<FaultProxy> {
    const link = await openLink(await startRedisServer())
    const stall = { what: 'silence', direction: 'replies' } as const
    link.begin(stall)
    let timer: NodeJS.Timeout | undefined
    link.refuse = () => {
      timer ??= setTimeout(() => link.end(stall), 3000)
      return undefined
    }
    closeAfterTest(() => clearTimeout(timer))
    return link
  }

  it.each<[string, (cache: DistributedCache<unknown>) => Promise<unknown>]>([
    ['get', (cache) => cache.get('key')],
    ['repair', (cache) => cache.repair()],
    ['migrate', (cache) => migrate(cache)],
    ["start with a handle's timeout", (cache) => cache.with({ timeout: '200ms' }).start()],
  ])('%s times out', async (_, call) => {
    const cache = openCache([await openLateLink()], { operationTimeout: '200ms' })
    await expect(call(cache)).rejects.toThrow(CacheTimeoutError)
  })

  it.each([['keys'], ['del', '--prefix', 'key']])('mtaio %s times out', async (...words) => {
    const { port } = await openLateLink()
    const { code, errors } = await mtaio.run([...words, '--nodes', `${HOST}:${port}`, '--timeout', '200ms'])
    expect(code).not.toBe(0)
    expect(errors).toMatch(/has waited|did not answer|not responding/)
  })
})

describe.runIf(requireRedis())('the short contract holds 10 ms away, on 100 Mbit/s', () => {
  let server: RedisServer
  let link: FaultProxy
  beforeAll(async () => {
    server = await startRedisServer()
    link = await openLink(server, { roundTrip: 10, megabits: 100 })
  })
  afterAll(() => link.close().then(() => server.stop()))

  // These cases keep the contract's long timeout. With a short one, a stall of the machine makes `getOrSet` bypass the
  // cache without counting the miss that a case waits for.
  const cases = contractCases(() => ({ nodes: [[HOST, link.port]] }))
  for (const { name, run } of shortForm(cases)) it(name, run)
})
