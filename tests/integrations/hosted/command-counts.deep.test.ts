/** Counts a cache's overhead in Redis commands, because some services bill for each one. */
import { ManualClock } from '@mtaio/core/testing'
import { describe, expect, it, vi } from 'vitest'
import { logCommands } from '#kit/clients/command-log.js'
import { openCache } from '#kit/clients/open-cache.js'
import { addForeignKeys, infoOf } from '#kit/clients/server-keys.js'
import { IN_MEMORY, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { command, startOneShardCluster, startRedisCluster } from '#kit/servers/redis-topologies.js'
import { textOf } from '../../../packages/distributed/src/redis/transport/protocol/reply.js'

type Server = { readonly port: number }

const PATIENT = { operationTimeout: 30 }
const SOON = { timeout: 30_000, interval: 50 }
const NO_TRACKING = [...IN_MEMORY, '--rename-command', 'CLIENT', '']

const stateOn = async (server: Server) => textOf(await command(server, 'GET', 'mtaio#//format'))

/** Uses the cache once, as an earlier process would have. */
async function useBefore(server: Server): Promise<void> {
  const cache = openCache([server], PATIENT)
  await cache.set('key', 1)
  await vi.waitFor(async () => expect(await stateOn(server)).toMatch(/^current/), SOON)
  await cache.close()
}

describe.runIf(requireRedis())("a process's first cache operation", () => {
  it.for([
    ['one server', startRedisServer, 'getOrSet'],
    ['one server', startRedisServer, 'set'],
    ['a Redis Cluster', async () => (await startOneShardCluster()).masters[0]!, 'get'],
  ] as const)('sends at most 12 Redis commands on $0 for $2', async ([, start, call]) => {
    const log = await logCommands(await start())
    await useBefore(log)
    log.commands.length = 0
    // With a frozen clock, a slow response to TIME doesn't trigger another measurement.
    const cache = openCache([log], { ...PATIENT, clock: new ManualClock() })
    if (call === 'getOrSet') expect(await cache.getOrSet('absent', async () => 2)).toBe(2)
    else if (call === 'set') await cache.set('absent', 2)
    else expect(await cache.get('key')).toBe(1)
    await cache.close()
    expect(log.commands.length, log.commands.map(([name]) => name).join(' ')).toBeLessThanOrEqual(12)
  })
})

describe.runIf(requireRedis())('on a Redis that holds many keys of other applications', () => {
  it('clear() of 50 entries in a Redis Cluster takes fewer than 300 commands', async () => {
    const cluster = await startRedisCluster({ replicas: false })
    const cache = openCache([cluster.masters[0]!], PATIENT)
    const names = Array.from({ length: 50 }, (_, i) => `key${i}`)
    for (const name of names) await cache.set(name, 1, { ttl: '1h' })
    // One hash tag for each master.
    await Promise.all(['{b}', '{c}', '{a}'].map((tag, i) => addForeignKeys(cluster.masters[i]!, 50_000, tag)))
    const total = async (field: string) =>
      (await Promise.all(cluster.masters.map((master) => infoOf(master, field)))).reduce((a, b) => a + b)
    const before = await total('total_commands_processed')
    await cache.clear()
    expect((await total('total_commands_processed')) - before).toBeLessThan(300)
    expect(await total('cmdstat_del')).toBeLessThan(150)
    expect(await Promise.all(names.map((name) => cache.has(name)))).not.toContain(true)
  }, 60_000)

  it('clear() scans the whole keyspace for a small namespace only if its entries never expire', async () => {
    const server = await startRedisServer()
    const log = await logCommands(server)
    await useBefore(log)
    await addForeignKeys(server, 300_000)
    const cache = openCache([log], PATIENT)
    const [expiring, immortal] = [cache.namespace('expiring'), cache.namespace('immortal')]
    await Promise.all([
      expiring.set('key', 1, { ttl: '1h' }),
      immortal.set('key', 1, { ttl: Number.POSITIVE_INFINITY }),
    ])
    log.commands.length = 0
    await expiring.clear()
    await immortal.clear()
    // Sweeps run one after another, so once this key is gone, the sweep of `expiring` has finished too.
    await vi.waitFor(async () => expect(await command(server, 'EXISTS', 'mtaio/immortal:key')).toBe(0), SOON)
    const scans = log.commands.filter(([name]) => name === 'SCAN')
    expect(scans.filter((scan) => scan[3]!.includes('expiring'))).toHaveLength(1)
    expect(scans.length).toBeLessThan(120)
    expect(await expiring.get('key')).toBeUndefined()
  }, 60_000)

  it('deleteByPrefix sends fewer than 40 SCAN commands for 300,000 keys', async () => {
    const server = await startRedisServer()
    const log = await logCommands(server)
    await useBefore(log)
    await addForeignKeys(server, 300_000)
    const cache = openCache([log], PATIENT)
    await cache.set('user:1', 1)
    log.commands.length = 0
    await cache.deleteByPrefix('user:')
    expect(log.count('SCAN')).toBeLessThan(40)
    expect([await cache.get('user:1'), await cache.get('key')]).toEqual([undefined, 1])
  }, 60_000)
})

describe.runIf(requireRedis())('an idle near cache without client tracking', () => {
  it('sends at most two commands per second, and still receives invalidations', async () => {
    const server = await startRedisServer({ args: NO_TRACKING })
    await useBefore(server)
    const log = await logCommands(server)
    const clock = new ManualClock()
    const cache = openCache([log], { ...PATIENT, nearCache: true, clock })
    const advance = async (seconds: number) => {
      for (let step = 0; step < seconds * 4; step++) {
        clock.advance(250)
        // Two round trips through the proxy let the commands of this step end.
        for (let trip = 0; trip < 2; trip++) await command(log, 'ECHO', '')
      }
    }
    await cache.get('key')
    await advance(3)
    await cache.get('key')
    log.commands.length = 0
    await advance(30)
    const sent = log.commands.length - log.count('ECHO')
    expect(sent).toBeLessThanOrEqual(60)
    expect(await cache.get('key')).toBe(1)
    expect(log.commands.filter((each) => each.includes('mtaio:key'))).toEqual([])
    await openCache([server], PATIENT).delete('key')
    await vi.waitFor(async () => expect(await cache.get('key')).toBeUndefined(), SOON)
  }, 60_000)
})
