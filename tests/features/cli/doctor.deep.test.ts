/** Runs the `mtaio doctor` checks against real servers that have each problem. */
import { DistributedCache } from '@mtaio/distributed'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { useCommand } from '#kit/clients/run-command.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import {
  fillUpstash,
  HASH_TAGS,
  startRedisEnterprise,
  startStandIn,
  startWithoutLuaLibraries,
} from '#kit/servers/hosted-services.js'
import { startKvrocks } from '#kit/servers/kvrocks.js'
import { freePort, requireRedis, startRedisServer, temporaryFolder } from '#kit/servers/redis-server.js'
import { command, startRedisCluster, startSentinels, until } from '#kit/servers/redis-topologies.js'
import { startNodes } from '#kit/servers/started-nodes.js'
import { connectionOf } from '../../../packages/distributed/src/cli/connection.js'
import { checkRedis } from '../../../packages/distributed/src/cli/doctor/redis.js'
import { textOf } from '../../../packages/distributed/src/redis/transport/protocol/reply.js'
import { ENOUGH } from '../../../packages/distributed/test-support/secure-server.js'

const mtaio = useCommand()
const urlOf = (...servers: { port: number }[]) => servers.map(({ port }) => `127.0.0.1:${port}`).join()

/** The findings of each check as `level: message → fix`. */
async function doctor(url: string, namespace?: string) {
  const findings = await checkRedis(
    connectionOf({ values: { ...(namespace && { namespace }) }, lists: { url: [url] } }, {}),
  )
  for (const { level, fix } of findings) expect(fix === undefined).toBe(level === 'ok')
  const checks: Record<string, string> = {}
  for (const { check, level, message, fix } of findings)
    checks[check] = `${checks[check] ?? ''}${level}: ${message} → ${fix}\n`
  return checks
}

async function healthyServer() {
  const settings = [
    '--save',
    '',
    '--dir',
    temporaryFolder(),
    '--maxmemory',
    '50mb',
    '--maxmemory-policy',
    'allkeys-lru',
  ]
  const server = await startRedisServer({ args: settings })
  const cache = openCache([server])
  await cache.set('a', 1)
  return { server, cache, url: urlOf(server), set: (...words: string[]) => command(server, 'CONFIG', 'SET', ...words) }
}

describe.runIf(requireRedis())('doctor on a hosted service', () => {
  it('lists the Lua libraries that the service lacks', async () => {
    const { scripts } = await doctor(urlOf(await startWithoutLuaLibraries('struct', 'bit')))
    expect(scripts).toMatch(/^problem: the server's Lua lacks struct.pack, struct.unpack, bit.bxor, .*writes fail/)
    expect((await doctor(urlOf(await startWithoutLuaLibraries('bit')))).scripts).not.toMatch(/struct/)
  })

  it("reports a problem that quotes the server's error if Lua scripting is disabled", async () => {
    const service = await startStandIn()
    service.refuse = ([name]) => (name!.startsWith('EVAL') ? 'ERR Lua scripting support disabled' : undefined)
    const { scripts, placement } = await doctor(urlOf(service))
    expect(scripts).toMatch(/^problem: .*scripting support disabled/)
    expect(placement).toMatch(/^note: /)
  })

  it('accepts the supported Redis Enterprise hashing policies, without writing any keys', async () => {
    for (const hashTagOf of [HASH_TAGS.standard, HASH_TAGS.standardByExamples, HASH_TAGS.redis]) {
      const service = await startRedisEnterprise(hashTagOf)
      const changes = async () => textOf(await command(service.redis, 'INFO', 'persistence'))
      const { scripts, placement } = await doctor(urlOf(service))
      expect([scripts, placement]).toEqual([expect.stringMatching(/^ok: /), expect.stringMatching(/^ok: /)])
      expect(await changes()).toContain('rdb_changes_since_last_save:0')
    }
  })

  it('reports which writes will fail under an incompatible hashing policy', async () => {
    const custom = await doctor(urlOf(await startRedisEnterprise(HASH_TAGS.wholeKey)))
    expect(custom.placement).toMatch(/^problem: all writes fail: .*hashing policy.*can delete all.* → .*new database/)
    const withHashTag = await doctor(urlOf(await startRedisEnterprise()), '{shop}')
    expect(withHashTag.placement).toMatch(/^problem: writes of keys such as .*query\{user\{id\}\}.* avoid braces/)
  })

  it('finds no problems with Kvrocks, even though it reports itself as Redis 4', async () => {
    const checks = await doctor(urlOf(await startKvrocks()))
    expect(checks.topology).toMatch(/^ok: one server \(kvrocks 2\./)
    expect(Object.values(checks).join()).not.toContain('problem')
  })

  it('recommends enabling eviction if the database is full', async () => {
    const service = await startStandIn()
    fillUpstash(service)
    const { memory, scripts } = await doctor(urlOf(service))
    expect([memory, scripts]).toEqual([
      expect.stringMatching(/^problem: .*enable eviction/),
      expect.stringMatching(/^ok/),
    ])
  })
})

describe.runIf(requireRedis())('doctor', () => {
  it('exits with 2 for a problem or for a warning with --strict, and with 0 otherwise', async () => {
    const { server, url, set } = await healthyServer()
    const { isHealthy, findings } = await mtaio.json(['doctor', '--url', url])
    const checks = [
      'topology',
      'latency',
      'rights',
      'scripts',
      'placement',
      'tracking',
      'memory',
      'snapshots',
      'clocks',
      'formats',
    ]
    expect([isHealthy, findings.map(({ check }: any) => check)]).toEqual([true, checks])
    expect(findings.filter(({ check, level }: any) => level !== 'ok' && check !== 'latency')).toEqual([])
    await set('save', '3600 1')
    const output = expect.stringMatching(/\nwarning +snapshots +after a crash .*\n +fix: CONFIG SET appendonly yes/)
    expect(await mtaio.run(['doctor', '--url', url])).toEqual({ code: 0, output, errors: '' })
    expect((await mtaio.run(['doctor', '--url', url, '--strict'])).code).toBe(2)
    await server.kill()
    expect(await mtaio.run(['doctor', '--url', url])).toMatchObject({
      code: 2,
      output: expect.stringMatching(/^problem +topology +cannot connect/),
    })
  })

  it('warns about memory settings only if they can let the server run out of memory', async () => {
    const { cache, url, set } = await healthyServer()
    await set('maxmemory-policy', 'volatile-ttl')
    expect((await doctor(url)).memory).toMatch(/^ok/)
    await cache.set('forever', 1, Number.POSITIVE_INFINITY)
    expect((await doctor(url)).memory).toMatch(/^warning: .*1 entry has no TTL/)
    await set('maxmemory-policy', 'allkeys-random')
    expect((await doctor(url)).memory).toMatch(/^ok/)
    await set('maxmemory-policy', 'noeviction')
    expect((await doctor(url)).memory).toMatch(/^warning: .*rejects writes → .*allkeys-lru/)
    await set('maxmemory', '1')
    expect((await doctor(url)).memory).toMatch(/^problem: the server is full/)
    await set('maxmemory', '0')
    expect((await doctor(url)).memory).toMatch(/^warning: there is no maxmemory/)
  })

  it("doesn't warn about snapshots with a second server, and only adds a note with AOF enabled", async () => {
    const [one, other] = await Promise.all([healthyServer(), healthyServer()])
    await one.set('save', '3600 1')
    expect((await doctor(urlOf(one.server, other.server))).snapshots).not.toContain('warning')
    await one.set('appendonly', 'yes')
    expect((await doctor(one.url)).snapshots).toMatch(/^note: a power failure/)
  })

  it('reports that clients of standalone replicas need INFO', async () => {
    const [one, other] = await Promise.all([healthyServer(), healthyServer()])
    await command(one.server, 'ACL', 'SETUSER', 'default', '-info')
    const { rights, copies } = await doctor(urlOf(one.server, other.server))
    expect(rights).toMatch(/require: INFO → ACL SETUSER default \+info/)
    expect(copies).toMatch(/^problem: .*refuse to start.* → allow INFO/)
  })

  it('lists each missing ACL permission, and suggests commands that resolve them all', async () => {
    const { server, url } = await healthyServer()
    const setUser = (rules: string) => command(server, 'ACL', 'SETUSER', 'app', ...rules.replaceAll("'", '').split(' '))
    await setUser('on >secret resetchannels ~mtaio:* +get +set')
    const app = `redis://app:secret@${url}`
    const { rights, tracking } = await doctor(app)
    expect(rights).toMatch(
      /problem: .*keys.*\nproblem: .*: MGET, GETRANGE, DEL, EVAL, EVALSHA, SCAN, PING, TIME .*\nnote: .*\nnote: .*INFO/,
    )
    expect(tracking).toMatch(/^warning/)
    for (const [, rules] of rights.matchAll(/→ ACL SETUSER app (.*)/g)) await setUser(rules)
    expect((await doctor(app)).rights).toMatch(/^ok/)
    await setUser(/Sub, run ACL SETUSER app (.*) and, .* app (\S+)/.exec(tracking)!.slice(1).join(' '))
    expect((await doctor(app)).tracking).toMatch(/^note: .*PUBLISH and SUBSCRIBE/)
    await setUser(ENOUGH)
    expect(Object.values(await doctor(app)).join()).not.toContain('problem')
  })

  it('detects a renamed command, a replica, high latency, a duplicate address, and too few replicas', async () => {
    const { server, url, set } = await healthyServer()
    const replica = await startRedisServer({
      args: [
        '--save',
        '',
        '--dir',
        temporaryFolder(),
        '--replicaof',
        '127.0.0.1',
        String(await freePort()),
        '--rename-command',
        'SCAN',
        '',
      ],
    })
    expect(await doctor(urlOf(replica))).toMatchObject({
      topology: expect.stringContaining('problem: this is a replica'),
      rights: expect.stringMatching(/^problem: .*SCAN → remove their rename-command/),
    })
    const proxy = await FaultProxy.open(server.port)
    proxy.delay = 8
    expect((await doctor(urlOf(proxy))).latency).toMatch(/^warning/)
    expect((await doctor(urlOf(proxy, server))).topology).toContain('warning: two addresses lead to this server')
    await set('min-replicas-to-write', '1')
    expect((await doctor(url)).topology).toMatch(/problem: .*too few replicas/)
  })

  it("reports clock skew, and a server list that differs from the application's", async () => {
    const { server, url } = await healthyServer()
    // This process, and with it the embedded node, is an hour ahead.
    const { now } = Date
    const ahead = vi.spyOn(Date, 'now').mockImplementation(() => now() + 3_600_000)
    onTestFinished(() => ahead.mockRestore())
    const [node] = await startNodes(1)
    expect((await doctor(url)).clocks).toMatch(/^note: this machine's clock is 1h ahead of the servers'/)
    const { clocks, topology } = await doctor(urlOf(server, node))
    expect(clocks).toContain(`warning: the clock of ${node.address} is 1h ahead of the clock of ${url}`)
    expect(topology).toContain(
      `problem: the application uses the nodes ${url}, so the list with ${node.address} is not`,
    )
  })

  it('accepts the address of a server that has the ID of a dead one', async () => {
    const [kept, replacement] = await startNodes(2)
    const id = `127.0.0.1:${await freePort()}`
    await using cache = new DistributedCache({
      nodes: [kept.address, { id, host: '127.0.0.1', port: replacement.port }],
    })
    await cache.set('a', 1)
    await cache.repair()
    const { topology } = await doctor(urlOf(kept, replacement))
    expect(topology).toContain(`note: the application knows ${replacement.address} by the ID ${id}`)
    expect(topology).not.toMatch(/warning:|problem:|--url/)
  })

  it('checks every server in a Redis Cluster or Sentinel deployment', async () => {
    const [cluster, sentinels] = await Promise.all([startRedisCluster({ replicas: false }), startSentinels()])
    await command(cluster.masters[2]!, 'ACL', 'SETUSER', 'default', '-asking', '-del')
    await cluster.masters[1]!.kill()
    const { topology, rights } = await doctor(`${cluster.url},redis://${urlOf(cluster.masters[2]!)}`)
    expect(topology).toMatch(
      /^ok: a Redis Cluster of 3 masters and 0 replicas.*\nnote: no replica.*\nproblem: this master does not respond/,
    )
    expect(rights).toMatch(/^ok.*\nproblem: .*DEL.*\nwarning: .*ASKING/)
    expect((await doctor(cluster.url, 'a{b')).namespace).toMatch(/^problem: .*hash tag/)

    expect((await doctor(sentinels.url)).topology).toMatch(/^ok: a master with 1 replica and 3 Sentinels[^\n]*\n$/)
    await sentinels.servers.at(-1)!.kill()
    await until(async () => (await doctor(sentinels.url)).topology.includes('warning: this sentinel does not respond'))
  })

  it('finds no problems with embedded servers, and suggests existing namespaces for an empty one', async () => {
    const nodes = await startNodes(2)
    await openCache(nodes, { namespace: 'shop' }).set('a', 1)
    const { namespace, copies, latency: _latency, ...others } = await doctor(urlOf(...nodes))
    expect(copies).toMatch(/^note: no server has data for the cache 'mtaio'/)
    expect(Object.values(others).join()).not.toMatch(/(note|warning|problem):/)
    expect(namespace).toContain('choose with --namespace: shop')
  })
})
