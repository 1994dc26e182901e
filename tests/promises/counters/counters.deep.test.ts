/** Tests counters and other conditional writes with several clients, including on servers that are full or down. */
import { setTimeout as sleep } from 'node:timers/promises'
import { internalsOf, type SharedInternals } from '@mtaio/core/engine'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { logCommands } from '#kit/clients/command-log.js'
import { openCache } from '#kit/clients/open-cache.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { fillMemory } from '#kit/faults/server-trouble.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { startOneShardCluster, startRedisCluster } from '#kit/servers/redis-topologies.js'
import { APPLY, INCREMENT } from '../../../packages/distributed/src/redis/format/scripts.js'
import { slotOf } from '../../../packages/distributed/src/redis/format/slot.js'
import { outcomeOf } from '../../../packages/distributed/src/store/outcome.js'

type Server = { readonly port: number }

const PATIENT = { operationTimeout: 30 }
const times = <R>(count: number, make: (index: number) => R): R[] => Array.from({ length: count }, (_, i) => make(i))

/** Opens clients that derive the same version from the same read. The latency makes their reads overlap. */
async function openRivals(servers: readonly Server[], count: number, options = {}) {
  const random = vi.spyOn(Math, 'random').mockReturnValue(0.5)
  onTestFinished(() => random.mockRestore())
  const proxies = await Promise.all(servers.map(({ port }) => FaultProxy.open(port)))
  for (const proxy of proxies) proxy.delay = 2
  const clients = times(count, () => openCache(proxies, { ...PATIENT, ...options }))
  await Promise.all(clients.map((cache) => cache.start()))
  return clients
}

const oneServer = async (): Promise<Server[]> => [await startRedisServer()]
const twoServers = (): Promise<Server[]> => Promise.all([startRedisServer(), startRedisServer()])
const cluster = async (): Promise<readonly Server[]> => (await startOneShardCluster()).masters

describe.runIf(requireRedis())('concurrent clients that generate identical write versions', () => {
  it.for([
    ['a plain counter', oneServer, {}, {}],
    ['a plain counter on two servers', twoServers, {}, {}],
    ['a tagged number', oneServer, { tags: ['t'] }, {}],
    ['a tagged number in a Redis Cluster', cluster, { tags: ['t'] }, {}],
    ['an encrypted number', oneServer, {}, { encryption: Buffer.alloc(32, 1) }],
  ] as const)(
    'get a unique result from every increment while also calling touch: $0',
    { timeout: 120_000 },
    async ([, start, entry, options]) => {
      const clients = await openRivals(await start(), 4, options)
      await clients[0]!.set('n', 0, { ttl: 60, ...entry })
      const sums: number[] = []
      for (let round = 1; round <= 5; round++) {
        const calls = clients.map((cache) => Promise.all([cache.touch('n', 600 * round), cache.increment('n')]))
        for (const [isThere, sum] of await Promise.all(calls)) sums.push(isThere ? sum : Number.NaN)
      }
      expect(sums.sort((a, b) => a - b)).toEqual(times(20, (i) => i + 1))
      expect(await clients[0]!.with({ consistency: 'all' }).ttl('n')).toBeGreaterThan(2800)
    },
  )

  it("don't lose concurrent updates to a session", async () => {
    const clients: any[] = await openRivals(await oneServer(), 4)
    await clients[0].set('s', '')
    await Promise.all(
      clients.map((cache, i) =>
        (internalsOf(cache) as SharedInternals).updates<string>().replace('s', (stored: string) => stored + i, 600),
      ),
    )
    expect([...(await clients[0].get('s'))].sort().join('')).toBe('0123')
  })

  it("report UNKNOWN_OUTCOME for a lost increment instead of returning another client's result", async () => {
    const server = await startRedisServer()
    const [other] = await openRivals([server], 1)
    await other!.set('n', 0, { tags: ['t'] })
    const proxy = await FaultProxy.open(server.port)
    let onWrite: (() => void) | undefined
    proxy.refuse = (command) => {
      if (command[1] !== APPLY.sha1 || !command.includes('mtaio:n') || onWrite === undefined) return undefined
      proxy.forget()
      onWrite()
      onWrite = undefined
      return 'ERR lost'
    }
    const sum = openCache([proxy], PATIENT)
      .increment('n')
      .catch((error) => error.code)
    await new Promise<void>((resolve) => (onWrite = resolve))
    expect(await other!.increment('n')).toBe(1)
    proxy.reset()
    expect([await sum, await other!.get('n')]).toEqual(['UNKNOWN_OUTCOME', 1])
  })
})

describe.runIf(requireRedis())('increments that run concurrently with touch', () => {
  it('are batched into at most two script calls, and each returns the TTL as of its own call', async () => {
    const log = await logCommands(await startRedisServer())
    const cache = openCache([log], PATIENT)
    await cache.set('n', 0, 100)
    await cache.increment('n', 0)
    const increment = () => cache.increment('n', 1, { entry: true })
    log.commands.length = 0
    // The first call may be sent immediately. The others wait for it as one batch.
    const [, before, , after] = await Promise.all([increment(), increment(), cache.touch('n', 900), increment()])
    expect([before.value, before.ttl <= 100, after.value, after.ttl > 800]).toEqual([2, true, 3, true])
    const digests = log.commands
      .filter((each) => each[0] === 'EVALSHA' && each.includes('mtaio:n'))
      .map((each) => each[1])
    expect([digests.length <= 2, new Set(digests)]).toEqual([true, new Set([INCREMENT.sha1])])
    expect(await cache.ttl('n')).toBeGreaterThan(800)
  })

  it.each([
    { isCluster: false, tags: [] },
    { isCluster: false, tags: ['t'] },
    { isCluster: true, tags: ['t'] },
  ])('succeed when the server is out of memory (%j)', async ({ isCluster, tags }) => {
    const server = isCluster ? (await startOneShardCluster()).masters[0]! : await startRedisServer()
    const cache = openCache([server], PATIENT)
    await cache.set('n', 0, { ttl: 60, tags })
    await fillMemory(server)
    await Promise.all(times(50, (i) => [cache.increment('n'), cache.touch('n', 600 + i)]).flat())
    expect([await cache.get('n'), (await cache.ttl('n'))! > 600]).toEqual([50, true])
  })
})

describe.runIf(requireRedis())('increments on a Redis Cluster shard that is down', () => {
  it('reject with ECONNREFUSED or CLUSTERDOWN, even if they were queued behind other increments', async () => {
    const { masters } = await startRedisCluster({ replicas: false })
    const cache = openCache([masters[0]!], { operationTimeout: 2 })
    cache.on('error', () => {})
    const key = times(99, (i) => `n${i}`).find((name) => slotOf(`mtaio:${name}`) > 12_000)!
    await cache.with({ timeout: 30 }).increment(key)
    await masters[2]!.kill()
    // This call may still use the old connection.
    await cache.increment(key).catch(() => undefined)
    const calls: Promise<any>[] = []
    for (let i = 0; i < 60; i++) {
      calls.push(cache.increment(key).catch((error) => error))
      await sleep(50)
    }
    const errors = await Promise.all(calls)
    // On a busy machine, a call can time out while it's queued or while the client is connecting.
    const hasCause = (error: any) =>
      ['ECONNREFUSED', 'CLUSTERDOWN'].includes(error.code) && outcomeOf(error) === 'refused'
    expect(errors.filter(hasCause).length, errors.map(({ code }) => code).join()).toBeGreaterThan(40)
  }, 60_000)
})
