/** Tests a Redis Cluster, both by address and through user-provided Cluster clients. */
import { setTimeout as pause } from 'node:timers/promises'
import { CacheConfigError } from '@mtaio/exceptions'
import { Cluster } from 'ioredis'
import { Cluster as ValkeyCluster } from 'iovalkey'
import { createCluster } from 'redis'
import { afterAll, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest'
import { ProxiedTopology } from '#kit/faults/proxied-topology.js'
import {
  closeAfterTest,
  freePort,
  type RedisServer,
  requireRedis,
  startRedisServer,
} from '#kit/servers/redis-server.js'
import {
  type ClusterTopology,
  command,
  startOneShardCluster,
  startRedisCluster,
  until,
} from '#kit/servers/redis-topologies.js'
import { openTransport } from '../../../../../test-support/open-transport.js'
import { CLUSTER, ENOUGH, makeCertificate } from '../../../../../test-support/secure-server.js'
import { slotOf } from '../../../format/slot.js'
import { parseNodes } from '../../addresses/node-address.js'
import { connect } from '../../connect.js'
import { isTransient } from '../../errors.js'
import { textOf } from '../../protocol/reply.js'
import { request } from '../../transport.js'

const HOST = '127.0.0.1'
const at = ({ port }: { port: number }) => `${HOST}:${port}`
const keysOf = (count: number, prefix = 'key') => Array.from({ length: count }, (_, i) => `${prefix}${i}`).sort()
const succeeds = (call: Promise<unknown>) =>
  call.then(
    () => true,
    () => false,
  )
const afterPause = (error: unknown) => pause(50, isTransient(error))

type Opened = ReturnType<typeof openTransport>

const fill = ({ send }: Opened, keys: readonly string[]) => Promise.all(keys.map((key) => send(['SET', key, key])))

/** A hash tag whose slot a master owns. */
async function tagOn(cluster: ClusterTopology, master: RedisServer): Promise<{ tag: string; slot: number }> {
  for (let i = 0; ; i++) {
    const tag = `{tag${i}}`
    if ((await cluster.ownerOf(slotOf(tag))) === master) return { tag, slot: slotOf(tag) }
  }
}

function quiet<C extends { on(event: 'error', ignore: () => void): unknown; disconnect(): unknown }>(client: C): C {
  client.on('error', () => undefined)
  closeAfterTest(() => client.disconnect())
  return client
}

const WAYS: Record<string, (cluster: ClusterTopology) => Promise<unknown>> = {
  'its address': async ({ url }) => url,
  ioredis: async ({ url }) => quiet(new Cluster([url])),
  'iovalkey with a keyPrefix': async ({ url }) => quiet(new ValkeyCluster([url], { keyPrefix: 'app[1]:' })),
  'node-redis': ({ url }) => quiet(createCluster({ rootNodes: [{ url }] })).connect(),
}
const ways = Object.keys(WAYS)
const openBy = async (way: string, cluster: ClusterTopology) => openTransport([await WAYS[way]!(cluster)])
const prefixOf = (way: string) => (way.includes('keyPrefix') ? 'app[1]:' : '')

describe.runIf(requireRedis())('connected to a three-master Redis Cluster, the transport', () => {
  let cluster: ClusterTopology
  beforeAll(async () => {
    cluster = await startRedisCluster({ replicas: false })
  })
  beforeEach(async () => {
    for (const server of cluster.servers) await command(server, 'FLUSHALL')
  })
  afterAll(() => cluster.stop())

  const errorCount = async (code: string) => {
    const texts = await Promise.all(cluster.servers.map((server) => command(server, 'INFO', 'errorstats')))
    return texts.reduce(
      (sum: number, text) => sum + Number(new RegExp(`errorstat_${code}:count=(\\d+)`).exec(textOf(text))?.[1] ?? 0),
      0,
    )
  }

  it('discovers all masters from one address, and routes commands without MOVED redirects', async () => {
    const opened = openTransport(cluster.url)
    const { send, transport } = opened
    expect([await send(['TIME']), transport.isSlotted]).toEqual([expect.any(Array), true])
    const moved = await errorCount('MOVED')
    const keys = keysOf(200, 'schlüssel')
    await fill(opened, keys)
    expect(await Promise.all(keys.map((key) => send(['EVAL', "return redis.call('GET', KEYS[1])", '1', key])))).toEqual(
      keys,
    )
    expect(await send(['MGET', keys[0]!, `{${keys[0]}}`])).toEqual([keys[0], null])
    await expect(send(['EVALSHA', '0'.repeat(40), '1', 'key'])).rejects.toMatchObject({ code: 'NOSCRIPT' })
    expect(await errorCount('MOVED')).toBe(moved)
  })

  it("detects cluster mode even if all of the namespace's keys share a slot", async () => {
    const { tag } = await tagOn(cluster, cluster.masters[0]!)
    const { send, transport } = openTransport(cluster.url, { namespace: tag })
    await send(['TIME'])
    expect(transport.isSlotted).toBe(true)
  })

  it('treats several seed addresses as one node, even if one is unreachable', async () => {
    const ids = [at({ port: await freePort() }), ...cluster.masters.map(at)]
    const { transport, optionsOf } = openTransport(ids.join())
    expect(transport.distinctNodes).toEqual(ids)
    await request(transport, ids[2]!, ['TIME'], optionsOf())
    expect(transport.distinctNodes).toEqual([ids[0]])
    await request(transport, ids[0]!, ['SET', 'key', 'value'], optionsOf())
    transport.removeNode(ids[1]!)
    expect(textOf(await request(transport, ids[3]!, ['GET', 'key'], optionsOf()))).toBe('value')
  })

  it('skips cluster discovery for addresses marked isDirect', async () => {
    const addresses = parseNodes(cluster.masters.map(at)).map((address) => ({ ...address, isDirect: true }))
    const { transport, clock } = connect(addresses)
    closeAfterTest(() => transport.close())
    for (const { id, port } of addresses) {
      const info = await request(transport, id, ['INFO', 'server'], { deadline: clock.now() + 5000 })
      expect(textOf(info)).toContain(`tcp_port:${port}`)
    }
  })

  it('rejects an additional standalone server or second cluster with MIXED_NODES', async () => {
    for (const other of [at(await startRedisServer()), (await startOneShardCluster()).url]) {
      const { send } = openTransport([cluster.url, other])
      await expect(send(['TIME'])).rejects.toMatchObject({ name: CacheConfigError.name, code: 'MIXED_NODES' })
    }
  })

  it("names missing ACL permissions, and works during a slot migration once they're granted", async () => {
    const allow = async (permissions: string) => {
      for (const server of cluster.servers)
        await command(server, 'ACL', 'SETUSER', 'app', 'on', '>pw', ...permissions.split(' '))
    }
    const open = () => openTransport(cluster.url, { username: 'app', password: 'pw' })
    await allow(ENOUGH)
    await expect(open().send(['TIME'])).rejects.toThrow(CLUSTER)
    const { tag, slot } = await tagOn(cluster, cluster.masters[0]!)
    const migration = await cluster.beginMigration(slot, cluster.masters[1]!)
    await allow('+cluster|slots')
    await expect(open().send(['SET', `mtaio${tag}`, '1'])).rejects.toMatchObject({ code: 'NOPERM' })
    await allow(CLUSTER)
    const { send, scan } = open()
    await send(['SET', `mtaio${tag}`, '1'])
    expect(await scan()).toEqual([`mtaio${tag}`])
    await migration.finish()
  })

  it('follows ASK redirects, and retries after TRYAGAIN without reordering commands', async () => {
    const opened = openTransport(cluster.url)
    const { send } = opened
    const { tag, slot } = await tagOn(cluster, cluster.masters[0]!)
    const [moved, stays] = [`${tag}moved`, `${tag}stays`]
    await fill(opened, [moved, stays])
    const migration = await cluster.beginMigration(slot, cluster.masters[1]!)
    await migration.moveKeys([moved])
    expect(await send(['INCR', `${tag}count`], { once: true })).toBe(1)
    expect([await send(['GET', moved]), await send(['GET', stays])]).toEqual([moved, stays])

    const refusals = await errorCount('TRYAGAIN')
    const both = send(['MGET', moved, stays], { within: 60_000 })
    await until(async () => (await errorCount('TRYAGAIN')) > refusals + 1)
    const later = send(['SET', stays, 'later'], { within: 60_000 })
    await until(async () => (await errorCount('TRYAGAIN')) > refusals + 4)
    await migration.finish()
    expect([await both, await later]).toEqual([[moved, stays], 'OK'])
  })

  it('retries a script that deleted its key in a migrating slot, unless it must run at most once', async () => {
    const opened = openTransport(cluster.url)
    const { send, transport, node, optionsOf } = opened
    const { tag, slot } = await tagOn(cluster, cluster.masters[0]!)
    await fill(opened, [`${tag}a`, `${tag}b`])
    const migration = await cluster.beginMigration(slot, cluster.masters[1]!)
    const replace = (key: string) => [
      'EVAL',
      "redis.call('DEL', KEYS[1]) return redis.call('SET', KEYS[1], 'new')",
      '1',
      key,
    ]
    expect([await send(replace(`${tag}a`)), await send(['GET', `${tag}a`])]).toEqual(['OK', 'new'])
    const outcome = new Promise((resolve) => {
      const handler = { onReply: resolve, onError: (...failure: unknown[]) => resolve(failure) }
      transport.send(node, replace(`${tag}b`), optionsOf({ once: true }), handler)
    })
    expect(await outcome).toMatchObject([{ code: 'TRYAGAIN' }, true])
    await migration.finish()
  })

  it("serves a slot's other commands while one waits on a stuck migration", async () => {
    const opened = openTransport(cluster.url)
    const { tag, slot } = await tagOn(cluster, cluster.masters[0]!)
    await fill(opened, [`${tag}a`])
    const migration = await cluster.beginMigration(slot, cluster.masters[1]!)
    const both = expect(opened.send(['MGET', `${tag}a`, `${tag}b`], { within: 2000 })).rejects.toMatchObject({
      code: 'TRYAGAIN',
    })
    await pause(100)
    expect(await opened.send(['GET', `${tag}a`], { within: 1900 })).toBe(`${tag}a`)
    await both
    await migration.finish()
  })

  it('runs each command exactly once and in order while its slot migrates back and forth', async () => {
    const { send } = openTransport(cluster.url)
    const tags = ['{a}', '{b}', '{c}']
    const counts: Promise<number>[][] = tags.map(() => [])
    let isMoving = true
    const load = (async () => {
      while (isMoving) {
        for (const [i, tag] of tags.entries()) {
          for (let n = 0; n < 5; n++) counts[i]!.push(send(['INCR', tag], { once: true, within: 60_000 }))
        }
        await pause(1)
      }
    })()
    for (let round = 0; round < 30; round++) {
      const slot = slotOf(tags[round % 3]!)
      const owner = await cluster.ownerOf(slot)
      await cluster.moveSlot(slot, cluster.masters.filter((master) => master !== owner)[round % 2]!)
    }
    isMoving = false
    await load
    for (const calls of counts) expect(await Promise.all(calls)).toEqual(calls.map((_, i) => i + 1))
  })

  it('scans every key without CLUSTER NODES, even if keys move to an already scanned master', async () => {
    for (const server of cluster.servers)
      await command(server, 'ACL', 'SETUSER', 'blind', 'on', '>pw', '~*', '+@all', '-cluster|nodes')
    const opened = openTransport(cluster.url, { username: 'blind', password: 'pw' })
    const { tag, slot } = await tagOn(cluster, cluster.masters[0]!)
    const keys = keysOf(20, tag)
    await fill(opened, keys)
    const migration = await cluster.beginMigration(slot, cluster.masters[2]!)
    expect(await opened.scan(['COUNT', '1000'], (page) => page === 0 && migration.moveKeys())).toEqual(keys)
    await migration.finish()
  })

  it.each([1, 6])('adds a round to only one scan if CLUSTER NODES number %i gets a generic ERR', async (failing) => {
    const proxies = await ProxiedTopology.open(cluster.masters)
    closeAfterTest(() => proxies.close())
    let lookups = 0
    let pages = 0
    // Each of the three masters is asked for its slots before its only page, and again with it.
    proxies.intercept = ([name, subcommand]) => {
      if (name === 'SCAN') pages++
      return subcommand === 'NODES' && ++lookups === failing ? { error: 'ERR internal error' } : undefined
    }
    const opened = openTransport(proxies.addresses[0])
    const countPages = async () => {
      pages = 0
      await opened.scan(['COUNT', '1000'])
      return pages
    }
    expect([await countPages(), await countPages()]).toEqual([6, 3])
  })

  it.each([2, 3])('scans a migrating slot if one in %i CLUSTER NODES gets a generic ERR', async (period) => {
    const proxies = await ProxiedTopology.open(cluster.masters)
    closeAfterTest(() => proxies.close())
    let lookups = 0
    proxies.intercept = ([, subcommand]) =>
      subcommand === 'NODES' && ++lookups % period === 0 ? { error: 'ERR internal error' } : undefined
    const opened = openTransport(proxies.addresses[0])
    const { tag, slot } = await tagOn(cluster, cluster.masters[0]!)
    const keys = keysOf(100, tag)
    await fill(opened, keys)
    const migration = await cluster.beginMigration(slot, cluster.masters[2]!)
    try {
      expect(await opened.scan(['COUNT', '20'])).toEqual(keys)
    } finally {
      await migration.moveKeys()
      await migration.finish()
    }
  })

  it('scans every key even if no connection lasts for a whole pass', async () => {
    const opened = openTransport(cluster.url)
    const keys = keysOf(300)
    await fill(opened, keys)
    const found = await opened.scan(['COUNT', '30'], async () => {
      // Connections that last under 50 ms would make the transport back off.
      await pause(60)
      for (const master of cluster.masters) await command(master, 'CLIENT', 'KILL', 'TYPE', 'normal')
    })
    expect(found).toEqual(keys)
  })

  it("doesn't let an unanswered INFO use up a page's timeout", async () => {
    const client = quiet(new Cluster([cluster.url]))
    const opened = openTransport([client])
    const keys = keysOf(300)
    await fill(opened, keys)
    for (const node of client.nodes()) {
      const send = node.sendCommand.bind(node)
      node.sendCommand = (sent, stream) => (sent.name === 'info' ? sent.promise : send(sent, stream))
    }
    const reconnectOnce = (page: number) => page === 0 && client.nodes()[0]!.emit('ready')
    expect(await opened.scan(['COUNT', '30'], reconnectOnce)).toEqual(keys)
  })

  describe.each(ways)('through %s', (way) => {
    it('scans every key while slots migrate between masters', async () => {
      const opened = await openBy(way, cluster)
      const keys = keysOf(30, '{tag')
        .flatMap((tag) => keysOf(30, `${tag}}`))
        .sort()
      await fill(opened, [...keys, 'other'])
      let moves = 0
      const found = await opened.scan(['MATCH', '{*', 'COUNT', '60'], async () => {
        for (const end = Math.min(moves + 3, 45); moves < end; moves++) {
          const slot = slotOf(`{tag${moves % 30}}`)
          const owner = await cluster.ownerOf(slot)
          await cluster.moveSlot(slot, cluster.masters.filter((master) => master !== owner)[moves % 2]!)
        }
      })
      expect(found).toEqual(keys)
    })

    it('scans every key even if a slot moves away and back during the scan', async () => {
      const opened = await openBy(way, cluster)
      const last = await cluster.ownerOf(16_383)
      const { tag, slot } = await tagOn(cluster, last)
      const keys = keysOf(300, tag)
      await fill(opened, keys)
      const other = cluster.masters.find((master) => master !== last)!
      const migration = await cluster.beginMigration(slot, other)
      await migration.moveKeys()
      // Filler keys keep the scan going while these keys are on the other master.
      await fill(opened, keysOf(900, 'filler'))
      const found = await opened.scan(['MATCH', '{*', 'COUNT', '100'], async (page) => {
        if (page === 1) await migration.finish()
        // Later the slot leaves and comes back between two pages.
        if (page === 3) await cluster.moveSlot(slot, other)
        if (page === 1 || page === 3) await cluster.moveSlot(slot, last)
      })
      expect(found).toEqual(keys)
    })

    it('receives invalidations from all masters, and ends tracking when a slot moves', async () => {
      const opened = await openBy(way, cluster)
      const { invalidated, ask, closed } = await opened.track('key')
      const keys = keysOf(20)
      await fill(opened, [...keys, 'other'])
      expect(await invalidated()).toEqual(keys)
      expect(closed).toEqual([])
      const slot = opened.transport.slotOf('key0')
      expect(slot).toBe(slotOf(`${prefixOf(way)}key0`))
      const owner = await cluster.ownerOf(slot)
      await cluster.moveSlot(slot, cluster.masters.find((master) => master !== owner)!)
      await until(async () => !(await succeeds(ask(['PING']))))
      expect(closed).toMatchObject([{ code: 'TOPOLOGY_CHANGED' }])
    })

    it('delivers messages published on any master before the reply to a later PING', async () => {
      const { listen } = await openBy(way, cluster)
      const { ask, pushes } = await listen(['SUBSCRIBE', 'channel'])
      for (const [i, master] of cluster.masters.entries()) await command(master, 'PUBLISH', 'channel', i)
      expect(await ask(['PING'])).toBe('PONG')
      // The other masters also forward each message.
      expect(new Set(pushes.map(String))).toEqual(new Set(['0', '1', '2'].map((text) => `message,channel,${text}`)))
    })

    it("lists the cluster's servers, and can send commands to each", async () => {
      const { transport, node, optionsOf } = await openBy(way, cluster)
      const { kind, servers } = await transport.describe(node, optionsOf())
      expect([kind, servers.map(({ address }) => address).sort()]).toEqual(['cluster', cluster.masters.map(at).sort()])
      expect(servers.flatMap(({ slots }) => slots).reduce((sum, [first, last]) => sum + last - first + 1, 0)).toBe(
        16_384,
      )
      for (const { address, request } of servers) {
        expect(textOf(await request(['INFO', 'server'], optionsOf()))).toContain(`tcp_port:${address.split(':')[1]}`)
      }
    })
  })

  describe('while a new master imports its first slot', () => {
    let added: RedisServer
    beforeAll(async () => {
      added = await cluster.addMaster()
    })

    it('scans and tracks the keys that have already moved', async () => {
      const { tag, slot } = await tagOn(cluster, cluster.masters[0]!)
      const keys = keysOf(40, tag)
      const all = await Promise.all(ways.map((way) => openBy(way, cluster)))
      for (const opened of all) await fill(opened, keys)
      const migration = await cluster.beginMigration(slot, added)
      await migration.moveKeys(['', 'app[1]:'].flatMap((prefix) => keys.slice(0, 20).map((key) => prefix + key)))
      for (const opened of all) expect(await opened.scan(['MATCH', '{*'])).toEqual(keys)

      // node-redis cannot follow ASK to a server without slots.
      for (const { track, send } of all.slice(0, 3)) {
        const before = await track(tag)
        expect(await send(['GET', keys[0]!])).not.toBeNull()
        expect(before.closed).toHaveLength(1)
        const after = await track(tag)
        await send(['SET', keys[0]!, 'new'])
        expect(await after.invalidated()).toEqual([keys[0]])
      }
    })
  })
})

describe.runIf(requireRedis())('when a Redis Cluster shard is down, the transport', () => {
  it("fails fast for that shard's keys, keeps serving the others, and uses it again once it recovers", async () => {
    const cluster = await startRedisCluster({ replicas: false, args: ['--cluster-node-timeout', '60000'] })
    const [seed, living] = cluster.masters as [RedisServer, RedisServer]
    const [lost, kept] = [(await tagOn(cluster, seed)).tag, (await tagOn(cluster, living)).tag]
    const { send, track, scan } = openTransport(cluster.url)
    const clients = await Promise.all(ways.slice(1).map((way) => openBy(way, cluster)))
    for (const each of [send, ...clients.map((client) => client.send)]) await each(['PING'])
    await send(['SET', lost, 'value'])

    seed.process.kill('SIGSTOP')
    for (const each of [send, ...clients.map((client) => client.send)])
      expect(await each(['TIME'], { within: 2000 })).toHaveLength(2)
    const whileHanging = await track('{')
    await vi.waitFor(
      () => expect(send(['GET', lost], { within: 1000 })).rejects.toMatchObject({ code: 'SHARD_DOWN' }),
      20_000,
    )
    await send(['SET', kept, 'value'])
    expect(await whileHanging.invalidated()).toEqual([kept])

    seed.process.kill('SIGCONT')
    await until(() => succeeds(send(['GET', lost])))
    expect(whileHanging.closed).toHaveLength(1)

    const whole = await track('{')
    await seed.kill()
    await expect(send(['GET', lost], { within: 60_000 })).rejects.toMatchObject({ code: 'ECONNREFUSED' })
    await expect(scan()).rejects.toMatchObject({ code: 'ECONNREFUSED' })
    expect(whole.closed).toHaveLength(1)
    for (const opened of [{ send, track }, ...clients]) {
      expect(await opened.send(['PING'])).toBe('PONG')
      const { invalidated } = await opened.track('{')
      await expect(opened.send(['GET', lost], { within: 300 })).rejects.toThrow()
      await opened.send(['SET', kept, 'new'])
      expect(await invalidated()).toEqual([kept])
    }
  })
})

describe.runIf(requireRedis())('connected to a Redis Cluster with replicas, the transport', () => {
  let cluster: ClusterTopology
  beforeAll(async () => {
    cluster = await startRedisCluster()
  })
  afterAll(() => cluster.stop())
  const replicated = (master: RedisServer) => command(master, 'WAIT', 1, 10_000)

  it("discovers the cluster from a replica's address, and lists the replicas", async () => {
    const { send, transport, node, optionsOf } = openTransport(at(cluster.replicas[0]!))
    expect(await send(['SET', 'key0', 'key0'])).toBe('OK')
    await until(async () => (await transport.describe(node, optionsOf())).servers.length === 6)
    const { servers } = await transport.describe(node, optionsOf())
    expect(servers).toContainEqual(expect.objectContaining({ address: node, role: 'replica', slots: [[0, 5460]] }))
  })

  it("doesn't lose or repeat commands during a planned failover, and reports the reconnection", async () => {
    const { send, transport, track } = openTransport(cluster.url)
    const { tag } = await tagOn(cluster, cluster.masters[1]!)
    const { closed } = await track('key')
    const counts = [send(['INCR', tag], { once: true })]
    await counts[0]
    const onConnected = vi.fn()
    transport.watch(onConnected)
    const load = setInterval(() => counts.push(send(['INCR', tag], { once: true, within: 60_000 })), 1)
    await cluster.promote(cluster.replicas[1]!)
    await until(async () => closed.length > 0)
    clearInterval(load)
    // The failover may have finished after the interval sent its last command.
    counts.push(send(['INCR', tag], { once: true, within: 60_000 }))
    expect(await Promise.all(counts)).toEqual(counts.map((_, i) => i + 1))
    expect(onConnected).toHaveBeenCalled()
    await send(['DEL', tag])
  })

  it.each([
    ['is killed', 2, 'SIGKILL'],
    ['hangs', 0, 'SIGSTOP'],
  ] as const)('fails over, without missing keys in a running scan, when a master %s', async (_, shard, signal) => {
    const master = cluster.masters[shard]!
    // node-redis never abandons a hung master, and ioredis does so only with `socketTimeout`.
    const usable = signal === 'SIGKILL' ? ways : ways.slice(0, 1)
    const seeded = { ...cluster, url: `redis://${at(cluster.replicas[1]!)}` }
    const all = await Promise.all(usable.map((way) => openBy(way, seeded)))
    const keys = keysOf(1500)
    for (const opened of all) await fill(opened, keys)
    // The page numbers below count on the keys of the client with a prefix, even if that client isn't used.
    await fill(all[0]!, keysOf(keys.length, `${prefixOf('keyPrefix')}key`))
    await replicated(master)
    await pause(200)
    const connections = all.map(({ transport }) => {
      const onConnected = vi.fn()
      transport.watch(onConnected)
      return onConnected
    })
    // This transport only sends commands that must not run twice.
    const counter = openTransport(seeded.url)
    const { tag } = await tagOn(cluster, master)
    const count = () => counter.send(['INCR', tag], { once: true, within: 500 })
    await count()
    // Each scan pauses partway through the master's keys.
    const stopAt = shard === 2 ? 2 : 12
    let waiting = all.length
    const scans = all.map(({ scan }) =>
      scan(
        ['MATCH', 'key*', 'COUNT', '200'],
        async (page) => {
          if (page !== stopAt) return
          if (--waiting === 0) {
            master.process.kill(signal)
            for (const onConnected of connections) onConnected.mockClear()
          }
          await until(async () => waiting === 0)
        },
        afterPause,
      ),
    )
    for (const found of await Promise.all(scans)) expect(found).toEqual(keys)
    expect(waiting).toBe(0)
    await until(() => succeeds(count()))
    for (const opened of all) await until(() => succeeds(fill(opened, keys.slice(0, 50))))
    for (const onConnected of connections) expect(onConnected).toHaveBeenCalled()
  })
})

describe.runIf(requireRedis())('a Redis Cluster with TLS', () => {
  it("is reachable by announced hostnames, or by announced IPs verified against the seed's hostname", async () => {
    const certificate = await makeCertificate({ namesIp: false })
    const cluster = await startRedisCluster({ replicas: false, certificate })
    const tls = { ca: certificate.cert }
    const keys = keysOf(30)
    const hostsAfterUse = async (node: unknown) => {
      const opened = openTransport([node], { tls })
      const { invalidated } = await opened.track('key')
      await fill(opened, keys)
      expect([await opened.scan(), await invalidated()]).toEqual([keys, keys])
      const { servers } = await opened.transport.describe(opened.node, opened.optionsOf())
      return servers.map(({ address }) => address.split(':')[0])
    }
    expect(await hostsAfterUse(cluster.url)).toEqual([HOST, HOST, HOST])

    for (const server of cluster.servers) {
      await command(
        server,
        'CONFIG',
        'SET',
        'cluster-announce-hostname',
        'localhost',
        'cluster-preferred-endpoint-type',
        'hostname',
      )
    }
    for (const server of cluster.servers) {
      await until(async () => textOf(await command(server, 'CLUSTER', 'NODES')).split(',localhost').length === 4)
    }
    const port = Number(new URL(cluster.url).port)
    const nodeRedis = createCluster({ rootNodes: [{ url: cluster.url }], defaults: { socket: { tls: true, ...tls } } })
    const ioredis = new Cluster([{ host: 'localhost', port }], {
      redisOptions: { tls },
      dnsLookup: (host, done) => done(null, host),
    })
    for (const node of [cluster.url, await quiet(nodeRedis).connect(), quiet(ioredis)]) {
      expect(await hostsAfterUse(node)).toEqual(['localhost', 'localhost', 'localhost'])
    }
    const byIp = openTransport(`rediss://${HOST}:${port}`, { tls })
    await expect(byIp.send(['PING'])).rejects.toMatchObject({ code: 'CERTIFICATE' })
  })
})

describe.runIf(requireRedis())("a transport that's already connected to a Redis Cluster replica", () => {
  it("reports that replica's promotion before returning its first reply as master", async () => {
    const cluster = await startRedisCluster({ masters: 1 })
    closeAfterTest(() => cluster.stop())
    const [master, replica] = [cluster.masters[0]!, cluster.replicas[0]!]
    const { send, transport, node, optionsOf } = openTransport(cluster.url)
    await send(['SET', 'key', 'value'])
    const servers = async () => (await transport.describe(node, optionsOf())).servers
    await until(async () => (await servers()).length === 2)
    for (const server of await servers()) await server.request(['PING'], optionsOf())
    await cluster.promote(replica)
    await until(async () => textOf(await command(master, 'INFO', 'replication')).includes('role:slave'))
    const onConnected = vi.fn()
    transport.watch(onConnected)
    // Forbid CLUSTER, so that the client can't learn of the failover from the slot map.
    for (const server of cluster.servers) await command(server, 'ACL', 'SETUSER', 'default', '-cluster')
    expect(await send(['GET', 'key'])).toBe('value')
    expect(onConnected).toHaveBeenCalled()
  })
})

describe.runIf(requireRedis())('a scan of a Redis Cluster shard that keeps dropping connections', () => {
  it('starts over if the shard then restarts with its data', async () => {
    const cluster = await startOneShardCluster()
    closeAfterTest(() => cluster.stop())
    const master = cluster.masters[0]!
    const opened = openTransport(cluster.url)
    const keys = keysOf(600)
    await fill(opened, keys)
    await command(master, 'SAVE')
    const disturb = async (page: number) => {
      if (page > 12) return
      await pause(60)
      if (page < 12) return command(master, 'CLIENT', 'KILL', 'TYPE', 'normal')
      await master.kill()
      return startRedisServer({ port: master.port, args: master.process.spawnargs.slice(1) })
    }
    expect(await opened.scan(['COUNT', '30'], disturb, afterPause)).toEqual(keys)
  })
})
