/**
 * Tests servers that are slow to connect to, unreachable, or reconfigured, or whose addresses now belong to unrelated
 * servers.
 */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { describe, expect, it, vi } from 'vitest'
import { isNearHit } from '#kit/clients/near-hits.js'
import { openCache } from '#kit/clients/open-cache.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { freePort, IN_MEMORY, requireRedis, startRedisServer, temporaryFolder } from '#kit/servers/redis-server.js'
import {
  command,
  startOneShardCluster,
  startRedisCluster,
  startSentinels,
  until,
} from '#kit/servers/redis-topologies.js'
import { fieldsOf, textOf } from '../../../../packages/distributed/src/redis/transport/protocol/reply.js'
import { openTransport } from '../../../../packages/distributed/test-support/open-transport.js'

const HOST = '127.0.0.1'
const SOON = { timeout: 30_000, interval: 100 }
/** A key in the upper half of the slots, which the second of two masters owns. */
const UPPER = 'a'
/** The Sentinels are asked every two seconds. */
const SOME_POLLS = 7000

describe.runIf(requireRedis())('when connecting is slow, the client', () => {
  it("connects only once, even if the password function outlasts a call's timeout", async () => {
    const server = await startRedisServer({ args: [...IN_MEMORY, '--requirepass', 'secret'] })
    const proxy = await FaultProxy.open(server.port)
    const password = vi.fn(() => pause(1200, 'secret'))
    const cache = openCache([proxy], { password })
    cache.on('error', () => undefined)
    let loads = 0
    await vi.waitFor(async () => {
      const before = loads
      await cache.getOrSet('key', () => ++loads)
      expect(loads).toBe(before)
    }, SOON)
    expect([proxy.accepted, password.mock.calls.length]).toEqual([1, 1])
  })

  it('enables its near cache, even if the password function takes 2.5 seconds', async () => {
    const server = await startRedisServer({ args: [...IN_MEMORY, '--requirepass', 'secret'] })
    const cache = openCache([server], { password: () => pause(2500, 'secret'), nearCache: true })
    cache.on('error', () => undefined)
    await vi.waitFor(() => cache.set('key', {}), SOON)
    await vi.waitFor(async () => expect(await isNearHit(cache, 'key')).toBe(true), SOON)
  })

  it('keeps a connection whose handshake takes over a second', async () => {
    const proxy = await FaultProxy.open((await startRedisServer()).port)
    const { send } = openTransport(`redis://${HOST}:${proxy.port}/1`)
    await send(['SET', 'key', 'value'])
    proxy.firstDelay = 1500
    const before = proxy.accepted
    proxy.reset()
    // Only a waiting call abandons a connection, after a quarter of its timeout, so keep sending calls with short
    // timeouts.
    const calls: Promise<unknown>[] = []
    for (const end = Date.now() + 5000; Date.now() < end; await pause(50)) {
      calls.push(send(['GET', 'key'], { within: 2000 }).catch(() => 'failed'))
    }
    expect((await Promise.all(calls)).at(-1)).toBe('value')
    // The first attempt is abandoned after one second. The second gets two seconds, even after the first has opened.
    expect(proxy.accepted - before).toBeLessThanOrEqual(2)
  })
})

describe.runIf(requireRedis())('a Redis Cluster client', () => {
  it("doesn't read from or write to another cluster that takes over a master's address", async () => {
    const [ours, theirs] = await Promise.all([
      startRedisCluster({ masters: 2, replicas: false }),
      startOneShardCluster(),
    ])
    const second = ours.masters[1]!
    const address = await FaultProxy.open(second.port)
    await command(second, 'CONFIG', 'SET', 'cluster-announce-port', address.port)
    await until(async () => textOf(await command(ours.masters[0]!, 'CLUSTER', 'NODES')).includes(`:${address.port}@`))
    const { send } = openTransport(ours.url)
    await send(['SET', UPPER, 'ours'])
    await command(theirs.masters[0]!, 'SET', UPPER, 'theirs')

    address.target = theirs.masters[0]!.port
    address.reset()
    await expect(send(['GET', UPPER])).rejects.toThrow(/no longer belongs to this Redis Cluster/)
    await expect(send(['SET', UPPER, 'written'])).rejects.toThrow()
    await command(second, 'CONFIG', 'SET', 'cluster-announce-port', 0)
    await vi.waitFor(async () => expect(await send(['GET', UPPER])).toBe('ours'), SOON)
    expect(textOf(await command(theirs.masters[0]!, 'GET', UPPER))).toBe('theirs')
  })

  it("doesn't write to an empty server that takes a master's address and forms its own cluster", async () => {
    const ours = await startRedisCluster({ masters: 2, replicas: false })
    const { send } = openTransport(ours.url)
    await send(['SET', UPPER, 'ours'])
    const settings = ['--dir', temporaryFolder(), '--cluster-enabled', 'yes', '--cluster-port', `${await freePort()}`]
    await ours.masters[1]!.kill()
    const stranger = await startRedisServer({ port: ours.masters[1]!.port, args: [...IN_MEMORY, ...settings] })
    await expect(send(['GET', UPPER])).rejects.toThrow()

    await command(stranger, 'CLUSTER', 'ADDSLOTSRANGE', 0, 16383)
    await until(async () => textOf(await command(stranger, 'CLUSTER', 'INFO')).includes('cluster_state:ok'))
    await expect(send(['SET', UPPER, 'written'])).rejects.toThrow()
    expect(await command(stranger, 'DBSIZE')).toBe(0)
  })

  it('names the server that announced an unreachable address, and suggests cluster-announce-ip', async () => {
    const cluster = await startRedisCluster({ masters: 2, replicas: false })
    const port = await freePort()
    await command(cluster.masters[1]!, 'CONFIG', 'SET', 'cluster-announce-port', port)
    await until(async () => textOf(await command(cluster.masters[0]!, 'CLUSTER', 'NODES')).includes(`:${port}@`))
    await expect(openTransport(cluster.url).send(['GET', UPPER])).rejects.toThrow(
      new RegExp(`${port}: .* Cluster at ${HOST}:${cluster.masters[0]!.port} has announced .*cluster-announce-ip`),
    )
  })

  it('keeps using masters that have moved, but still list their own former addresses', async () => {
    const cluster = await startRedisCluster({ masters: 2, replicas: false })
    const proxies = await Promise.all(cluster.masters.map(({ port }) => FaultProxy.open(port)))
    for (const [i, master] of cluster.masters.entries()) {
      await command(master, 'CONFIG', 'SET', 'cluster-announce-port', proxies[i]!.port)
      const other = cluster.masters[1 - i]!
      await until(async () => textOf(await command(other, 'CLUSTER', 'NODES')).includes(`:${proxies[i]!.port}@`))
    }
    const { send, track } = openTransport(cluster.url)
    const { ask, closed } = await track('key')
    await send(['SET', UPPER, 'value'])
    let maps = 0
    for (const proxy of proxies) {
      const former = await freePort()
      proxy.rewriteReplies = (data) => {
        const text = data.toString('latin1')
        if (text.includes(`:${proxy.port}\r\n`)) maps++
        return Buffer.from(text.replaceAll(`:${proxy.port}\r\n`, `:${former}\r\n`), 'latin1')
      }
    }
    // A push connection's checks refresh the slot map.
    await until(async () => {
      await ask(['PING'])
      return maps >= 3
    })
    expect([await send(['GET', UPPER]), closed]).toEqual(['value', []])
  })

  it('follows a master that has moved, even if another member now answers at the given address', async () => {
    const cluster = await startOneShardCluster({ replicas: true })
    const [master, replica] = [cluster.masters[0]!, cluster.replicas[0]!]
    const [name, moved] = await Promise.all([FaultProxy.open(master.port), FaultProxy.open(master.port)])
    const announce = async (server: typeof master, other: typeof master, port: number) => {
      await command(server, 'CONFIG', 'SET', 'cluster-announce-port', port)
      await until(async () => textOf(await command(other, 'CLUSTER', 'NODES')).includes(`:${port}@`))
    }
    // The replica can only be reached through the given address, so every slot map comes from there.
    await announce(replica, master, await freePort())
    const { send, transport, node, optionsOf } = openTransport(`${HOST}:${name.port}`)
    await send(['SET', 'key', 'value'])
    await announce(master, replica, moved.port)
    name.target = replica.port
    name.reset()
    await vi.waitFor(async () => {
      await send(['GET', 'key'])
      const { servers } = await transport.describe(node, optionsOf())
      expect(servers.find(({ role }) => role === 'master')?.address).toBe(`${HOST}:${moved.port}`)
    }, SOON)
  })

  it('keeps its near cache up to date when a second shard is added behind the same address', async () => {
    const cluster = await startOneShardCluster()
    const name = await FaultProxy.open(cluster.masters[0]!.port)
    const reader = openCache([name], { nearCache: true })
    reader.on('error', () => undefined)
    const writer = openCache([cluster.masters[0]!])
    const isSeenNear = async (version: number) => {
      await writer.set('key', { version })
      await vi.waitFor(async () => {
        expect(await reader.get('key')).toEqual({ version })
        expect(await isNearHit(reader, 'key')).toBe(true)
      }, SOON)
    }
    await isSeenNear(1)
    const added = await cluster.addMaster()
    name.target = added.port
    await cluster.moveSlot(0, added)
    for (const version of [2, 3, 4]) {
      await pause(1000)
      await isSeenNear(version)
    }
  })

  it('refuses to track invalidations on a master that has no slots yet', async () => {
    const cluster = await startOneShardCluster()
    const name = await FaultProxy.open(cluster.masters[0]!.port)
    const { send, track } = openTransport(`${HOST}:${name.port}`)
    await send(['SET', 'key', 'value'])
    name.target = (await cluster.addMaster()).port
    await expect(track('key')).rejects.toThrow(/master without slots/)
  })
})

describe.runIf(requireRedis())('a Sentinel client', () => {
  it('switches to the new master after all Sentinels are reconfigured from scratch', async () => {
    const [group, next] = await Promise.all([startSentinels(), startRedisServer()])
    await group.failover()
    const { send } = openTransport(group.url)
    await send(['SET', 'key', 'old'])
    await command(next, 'SET', 'key', 'new')
    for (const sentinel of group.sentinels) await command(sentinel, 'SENTINEL', 'REMOVE', group.name)
    for (const sentinel of group.sentinels)
      await command(sentinel, 'SENTINEL', 'MONITOR', group.name, HOST, next.port, 2)
    await vi.waitFor(async () => expect(await send(['GET', 'key'])).toBe('new'), SOON)
  })

  it("doesn't return to a former master when the only running Sentinel has lost its state", async () => {
    const [group, former] = await Promise.all([startSentinels(), startRedisServer()])
    await group.failover()
    const { send } = openTransport(group.url)
    await send(['SET', 'key', 'current'])
    for (const sentinel of group.servers.slice(-2)) await sentinel.kill()
    await command(group.sentinels[0]!, 'SENTINEL', 'REMOVE', group.name)
    await command(group.sentinels[0]!, 'SENTINEL', 'MONITOR', group.name, HOST, former.port, 2)
    await pause(SOME_POLLS)
    expect(await send(['GET', 'key'])).toBe('current')
  })

  it.each(['dead', 'a replica'])(
    "doesn't return to a former master that's %s when all Sentinels restart with an old config",
    async (state) => {
      const group = await startSentinels()
      await group.failover()
      const { send } = openTransport(group.url)
      await send(['SET', 'key', 'current'])
      await Promise.all(group.servers.slice(-3).map((sentinel) => sentinel.kill()))
      // Replicating from a nonexistent server keeps the Sentinels from discovering the working master through it.
      await (state === 'dead' ? group.master.kill() : command(group.master, 'REPLICAOF', HOST, await freePort()))
      for (const { port } of group.sentinels) {
        const file = join(temporaryFolder(), 'sentinel.conf')
        writeFileSync(file, `sentinel monitor ${group.name} ${HOST} ${group.master.port} 2\n`)
        await startRedisServer({ port, args: [file, '--sentinel'] })
      }
      for (const end = Date.now() + SOME_POLLS; Date.now() < end; await pause(100)) {
        expect(await send(['GET', 'key'])).toBe('current')
      }
      await command(group.replica, 'CLIENT', 'KILL', 'TYPE', 'normal')
      expect(await send(['GET', 'key'])).toBe('current')
    },
  )

  it('ignores a discovered Sentinel address that now belongs to another deployment', async () => {
    const [ours, theirs] = await Promise.all([startSentinels(), startSentinels()])
    // This failover raises the other deployment's epoch above ours.
    await theirs.failover()
    const [given, , former] = ours.sentinels
    const address = await FaultProxy.open(former!.port)
    await command(former!, 'SENTINEL', 'CONFIG', 'SET', 'announce-port', address.port)
    const listed = async () => (await command(given!, 'SENTINEL', 'SENTINELS', ours.name)) as never[]
    await until(async () => (await listed()).some((other) => fieldsOf(other).get('port') === String(address.port)))
    const { send } = openTransport(`redis+sentinel://${HOST}:${given!.port}/${ours.name}`)
    await send(['SET', 'key', 'ours'])

    await ours.servers.at(-1)!.kill()
    // Make our remaining Sentinels forget the killed one, or they would introduce the two deployments to each other.
    for (const sentinel of ours.sentinels.slice(0, 2)) await command(sentinel, 'SENTINEL', 'RESET', ours.name)
    const before = address.accepted
    address.target = theirs.sentinels[0]!.port
    await pause(SOME_POLLS)
    expect(address.accepted).toBeGreaterThan(before)
    expect(await send(['GET', 'key'])).toBe('ours')
  })

  it('keeps its connection when one Sentinel reports the master by hostname and another by IP', async () => {
    const group = await startSentinels()
    const [first, second] = group.sentinels
    for (const setting of ['resolve-hostnames', 'announce-hostnames']) {
      await command(first!, 'SENTINEL', 'CONFIG', 'SET', setting, 'yes')
    }
    await command(first!, 'SENTINEL', 'REMOVE', group.name)
    await command(first!, 'SENTINEL', 'MONITOR', group.name, 'localhost', group.master.port, 2)
    await until(async () => Boolean(fieldsOf(await command(first!, 'SENTINEL', 'MASTER', group.name)).get('runid')))
    const proxies = await Promise.all([first!, second!].map(({ port }) => FaultProxy.open(port)))
    const { send } = openTransport(`redis+sentinel://${proxies.map(({ port }) => `${HOST}:${port}`)}/${group.name}`)
    const client = await send(['CLIENT', 'ID'])
    for (const slow of [0, 1, 0]) {
      for (const [i, proxy] of proxies.entries()) proxy.delay = i === slow ? 20 : 0
      await pause(2200)
      expect(await send(['CLIENT', 'ID'])).toBe(client)
    }
  })
})
