/**
 * When the retry queue overflows, the dropped deletes still take effect. Only the dropped keys, or the namespaces of
 * dropped tags, are removed.
 */

import { DistributedCache, type DistributedCacheOptions } from '@mtaio/distributed'
import { describe, expect, it, vi } from 'vitest'
import { numbered } from '#kit/clients/cache-files.js'
import { asVisitor } from '#kit/clients/open-cache.js'
import { serverSetOf } from '#kit/clients/server-set.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { stall } from '#kit/faults/server-trouble.js'
import { closeAfterTest, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { command, startRedisCluster, startSentinels, type Topology } from '#kit/servers/redis-topologies.js'
import { connectionOf } from '../../../../packages/distributed/src/cli/connection.js'
import { checkRedis } from '../../../../packages/distributed/src/cli/doctor/redis.js'
import { MAX_LOST_NAMESPACES, MAX_MISSED_WRITES } from '../../../../packages/distributed/src/store/overflow.js'

// Small limits keep the floods short. `lost-server.deep.test.ts` and the simulator overflow a queue of the real size.
vi.mock('../../../../packages/distributed/src/store/overflow.js', async (original) => ({
  ...(await original<object>()),
  MAX_MISSED_WRITES: 1000,
  MAX_LOST_NAMESPACES: 300,
}))

type Namespace = ReturnType<DistributedCache<unknown>['with']>

interface Deployment {
  /** The addresses for the client that has the outage, and for another one. */
  readonly nodes: string[]
  readonly direct: string[]
  /** Starts the outage, and returns a function that ends it. */
  fail(): () => void
}

/** In a Cluster, the sessions share their slot with the first key of the flood. */
const USERS = numbered('{k0}user ', 20)
/** Each name serves as a key, a tag and a prefix. */
const FLOOD = numbered('k', MAX_MISSED_WRITES + 1)
const STORED = FLOOD.slice(0, 100)
/** Entries in the flood's own namespace. In a Cluster, each shares its slot with a key of the flood. */
const BYSTANDERS = FLOOD.map((key) => `{${key}}bystander`)
const eventually = <R>(call: () => R | Promise<R>) => vi.waitFor(call, { timeout: 100_000, interval: 20 })
const addressOf = ({ port }: { readonly port: number }): string => `127.0.0.1:${port}`

async function behindProxies(count: number, failing = count, refusesScan = false) {
  const servers = await Promise.all(Array.from({ length: count }, () => startRedisServer()))
  const proxies = await Promise.all(servers.map(({ port }) => FaultProxy.open(port)))
  for (const proxy of proxies) proxy.delay = 1
  if (refusesScan) await command(servers[0]!, 'ACL', 'SETUSER', 'default', '-scan')
  const cut = { what: 'cut' } as const
  const fail = () => {
    for (const proxy of proxies.slice(0, failing)) proxy.begin(cut)
    return () => {
      for (const proxy of proxies.slice(0, failing)) proxy.end(cut)
    }
  }
  // Notes identify standalone servers by address, so all clients need the same addresses.
  return {
    nodes: proxies.map(addressOf),
    direct: (count === 1 ? servers : proxies).map(addressOf),
    fail,
    servers,
    proxies,
  }
}

function stalling({ url, servers }: Topology): Deployment {
  const fail = () => {
    const resumes = servers.map(stall)
    return () => {
      for (const resume of resumes) resume()
    }
  }
  return { nodes: [url], direct: [url], fail }
}

async function countIn(cache: Namespace, keys: readonly string[]): Promise<number> {
  return [...(await eventually(() => cache.getMany(keys))).values()].filter((value) => value !== undefined).length
}

/**
 * Opens two clients, and stores entries and twenty sessions. The sessions are in a child namespace. `outage` resolves
 * once the retry queues have overflowed and then been delivered.
 */
async function open({ nodes, direct, fail }: Deployment, options: Partial<DistributedCacheOptions> = {}) {
  const writer = new DistributedCache<unknown>({ nodes, operationTimeout: 20, ...options })
  const reader = new DistributedCache<unknown>({ nodes: direct, operationTimeout: 20, ...options })
  closeAfterTest(() => Promise.all([writer.close(), reader.close()]))
  const codes = new Set<unknown>()
  writer.on('error', (error) => codes.add((error as { code?: string }).code))
  reader.on('error', () => undefined)
  await writer.namespace('sessions').setMany(
    USERS.map((user) => [user, 'session'] as const),
    '1h',
  )
  await writer.setMany(STORED.map((key) => [key, 'old', { tags: [key], ttl: '1h' }] as const))
  const { all } = serverSetOf(writer)
  const outage = async (change: (impatient: Namespace) => Promise<unknown>, meanwhile?: () => Promise<unknown>) => {
    codes.clear()
    const restore = fail()
    await change(writer.with({ timeout: '200ms' })).catch(() => undefined)
    await eventually(() => expect(codes).toContain('QUEUE_FULL'))
    await meanwhile?.()
    restore()
    await eventually(() => expect(all.filter(({ retryQueue }) => retryQueue.size > 0).length).toBe(0))
  }
  const survivors = async () => ({
    sessions: await countIn(reader.namespace('sessions'), USERS),
    entries: await countIn(reader, STORED),
  })
  return { writer, reader, outage, survivors }
}

/** Returns what `mtaio doctor` reports about replication. */
async function doctor(nodes: readonly string[]): Promise<string> {
  const findings = await checkRedis(connectionOf({ values: {}, lists: { url: [nodes.join()] } }, {}))
  return findings.flatMap(({ check, level, message }) => (check === 'copies' ? `${level}: ${message}` : [])).join('\n')
}

/** Blocks scans of a server until the returned function is called. */
function refuseScans(proxy: FaultProxy, onRefused?: () => void): () => void {
  proxy.refuse = ([name]) => {
    if (name !== 'SCAN') return undefined
    onRefused?.()
    return 'ERR max requests limit exceeded'
  }
  // The proxy reads the commands of new connections only.
  proxy.reset()
  return () => {
    proxy.refuse = undefined
  }
}

const FLOODS = {
  keys: (cache: Namespace) => cache.deleteMany(FLOOD),
  tags: (cache: Namespace) => cache.deleteByTag(FLOOD),
  prefixes: (cache: Namespace) => Promise.allSettled(FLOOD.map((prefix) => cache.deleteByPrefix(prefix))),
}

describe.runIf(requireRedis())('a retry queue overflow', { timeout: 240_000 }, () => {
  it.each([
    ['prefixes', 'one server', () => behindProxies(1)],
    ['tags', 'two servers', () => behindProxies(2)],
    ['tags', 'Sentinel', async () => stalling(await startSentinels())],
  ] as const)(
    'caused by %s in the root namespace on %s keeps nested sessions, except a deleted one',
    async (flood, _, deploy) => {
      const { outage, survivors } = await open(await deploy())
      await outage(async (cache) => {
        await cache
          .namespace('sessions')
          .delete(USERS[0]!)
          .catch(() => undefined)
        await FLOODS[flood](cache)
      })
      expect(await survivors()).toEqual({ sessions: 19, entries: 0 })
    },
  )

  it.each([
    ['one server', () => behindProxies(1)],
    ['two servers', () => behindProxies(2)],
    ['a Cluster', async () => stalling(await startRedisCluster({ replicas: false }))],
  ])('caused by key deletes on %s removes only the deleted keys', async (_, deploy) => {
    const { writer, reader, outage, survivors } = await open(await deploy())
    await writer.setMany(BYSTANDERS.map((key) => [key, 1] as const))
    await outage(async (cache) => {
      await Promise.allSettled([cache.namespace('sessions').delete(USERS[0]!)])
      await FLOODS.keys(cache)
    })
    expect(await survivors()).toEqual({ sessions: 19, entries: 0 })
    expect(await countIn(reader, BYSTANDERS)).toBe(BYSTANDERS.length)
  })

  it('caused by key deletes blocks reads of only those keys until the cleanup scan finishes', async () => {
    const deployment = await behindProxies(1)
    const { writer, outage, survivors } = await open(deployment)
    await writer.set('earlier', 1)
    let scans = 0
    const allowScans = refuseScans(deployment.proxies[0]!, () => scans++)
    const ended = outage(FLOODS.keys)
    await eventually(() => expect(scans).toBeGreaterThan(0))
    await writer.set('later', 2)
    expect([await writer.get('earlier'), await writer.get('later')]).toEqual([1, 2])
    await expect(writer.with({ timeout: '200ms' }).get(STORED[0]!)).rejects.toThrow()
    allowScans()
    await ended
    expect(await survivors()).toEqual({ sessions: 20, entries: 0 })
  })

  it("doesn't remove keys that were rewritten after an earlier overflow", async () => {
    const { writer, outage, survivors } = await open(await behindProxies(1))
    await outage(FLOODS.keys)
    await writer.setMany(STORED.map((key) => [key, 'new'] as const))
    await outage((cache) => cache.deleteMany(BYSTANDERS))
    expect(await survivors()).toEqual({ sessions: 20, entries: 100 })
  })

  it('caused by tags and then by keys still removes the entries with those tags', async () => {
    const { outage, survivors } = await open(await behindProxies(1))
    await outage((cache) => FLOODS.tags(cache).catch(() => cache.deleteMany(BYSTANDERS)))
    expect(await survivors()).toEqual({ sessions: 20, entries: 0 })
  })

  it.each([
    ['writes', (cache: Namespace) => cache.setMany(FLOOD.map((key) => [key, 'new'] as const)), FLOOD.length],
    ['tags', FLOODS.tags, 0],
  ])('caused by %s triggers a resync, and doctor reports a problem until it finishes', async (_, flood, entries) => {
    const deployment = await behindProxies(2, 1)
    const { nodes, proxies, servers } = deployment
    const { writer, reader, outage } = await open(deployment)
    await writer.setMany(USERS.map((key) => [key, 'bystander'] as const))
    let scans = 0
    const [allowRemoval, allowResync] = [refuseScans(proxies[0]!, () => scans++), refuseScans(proxies[1]!)]
    const delivered = outage(() => flood(writer))
    await eventually(() => expect(scans).toBeGreaterThan(0))
    expect(await doctor(nodes)).toContain(`problem: ${nodes[0]} missed writes that a running process`)
    allowRemoval()
    await delivered
    expect(await doctor(nodes)).toContain(`problem: ${nodes[0]} has lost entries`)
    allowResync()
    await eventually(async () => {
      await writer.get('traffic')
      expect(await doctor(nodes)).toMatch(/^ok/)
    })
    await servers[1]!.kill()
    await startRedisServer({ port: servers[1]!.port })
    expect([await countIn(reader, USERS), await countIn(reader, FLOOD)]).toEqual([20, entries])
    expect([...(await reader.getMany(STORED)).values()]).not.toContain('old')
  })

  it("caused by clears doesn't request a resync while another server still has the cleared entries", async () => {
    const deployment = await behindProxies(2)
    const { nodes, proxies } = deployment
    const { writer, reader, outage, survivors } = await open(deployment)
    const tenants = numbered('tenant ', MAX_MISSED_WRITES + 1)
    await writer.namespace(tenants[0]!).set('k', 'old')
    const longer = { what: 'cut' } as const
    const delivered = outage(
      (cache) => Promise.allSettled(tenants.map((name) => cache.namespace(name).clear())),
      async () => proxies[1]!.begin(longer),
    )
    const { all } = serverSetOf(writer)
    const queued = () => nodes.map((node) => all.find(({ id }) => id === node)!.retryQueue.size > 0)
    await eventually(() => expect(queued()).toEqual([false, true]))
    expect(await doctor(nodes)).not.toContain('has lost entries')
    for (const proxy of proxies) refuseScans(proxy)
    proxies[1]!.end(longer)
    await delivered
    expect((await doctor(nodes)).match(/has lost entries/g)).toHaveLength(2)
    expect(await reader.namespace(tenants[0]!).has('k')).toBe(false)
    expect(await survivors()).toEqual({ sessions: 20, entries: 100 })
  })

  it('for one of two replicas applies the deletes there without losing unrelated entries', async () => {
    const deployment = await behindProxies(2, 1)
    const { writer, reader, outage, survivors } = await open(deployment)
    const kept = numbered('kept ', 20)
    await writer.setMany(kept.map((key) => [key, 1] as const))
    await outage(() => writer.deleteMany(FLOOD))
    const alone = asVisitor(
      new DistributedCache<unknown>({ nodes: deployment.nodes.slice(0, 1), operationTimeout: 20 }),
    )
    closeAfterTest(() => alone.close())
    alone.on('error', () => undefined)
    expect([await countIn(alone, STORED), await countIn(alone.namespace('sessions'), USERS)]).toEqual([0, 20])
    expect([await survivors(), await countIn(reader, kept)]).toEqual([{ sessions: 20, entries: 0 }, 20])
  })

  it.each([
    ['allows', false],
    ['forbids', true],
  ])(
    "still applies a namespace's dropped deleteByTag and keeps root entries if the server %s SCAN",
    async (_, refusesScan) => {
      const { writer, reader, outage, survivors } = await open(await behindProxies(1, 1, refusesScan))
      await writer.namespace('sessions').set(USERS[0]!, 'session', { tags: [FLOOD[0]!] })
      await outage((cache) => FLOODS.tags(cache.namespace('sessions')))
      expect([await reader.namespace('sessions').has(USERS[0]!), (await survivors()).entries]).toEqual([false, 100])
    },
  )

  it.each([
    ['the scan', FLOOD],
    ['a queue that has not overflowed', FLOOD.slice(0, 900).reverse()],
  ])('makes close() wait for %s once the server is back, so no invalidation is lost', async (_, tags) => {
    const deployment = await behindProxies(1)
    const { writer, survivors } = await open(deployment)
    const restore = deployment.fail()
    await expect(writer.with({ timeout: '200ms' }).deleteByTag(tags)).rejects.toThrow()
    const [server] = serverSetOf(writer).all
    await eventually(() => expect(server!.isUp).toBe(false))
    restore()
    await eventually(() => writer.namespace('other').set('key', 1))
    await writer.close()
    expect(await survivors()).toEqual({ sessions: 20, entries: 0 })
  })

  it('prevents an in-flight load from being cached, but keeps a value that another client set later', async () => {
    const { reader, outage } = await open(await behindProxies(1))
    let finish: ((value: string) => void) | undefined
    const loading = reader.getOrSet('slow', () => new Promise((resolve) => (finish = resolve)), { tags: [FLOOD[500]!] })
    await eventually(() => expect(finish).toBeDefined())
    await outage(FLOODS.tags, async () => {
      // Wait long enough that both clients order the next write after the invalidations.
      await new Promise((resolve) => setTimeout(resolve, 1200))
      await reader.set('later', 'new')
    })
    finish!('old')
    await loading
    expect([await reader.get('slow'), await reader.get('later')]).toEqual([undefined, 'new'])
  })

  it('removes parent entries that another client built from stale children during the outage', async () => {
    const { reader, outage, survivors } = await open(await behindProxies(1), { inheritTags: true })
    await outage(FLOODS.tags, () => reader.getOrSet('page', () => reader.get(STORED[0]!), { force: true }))
    expect([await reader.get('page'), await survivors()]).toEqual([undefined, { sessions: 20, entries: 0 }])
  })

  it.each([
    ['keeps the others', 1, { sessions: 20, entries: 100 }],
    ['costs the whole cache beyond the limit', 2 * MAX_LOST_NAMESPACES, { sessions: 0, entries: 0 }],
  ])('caused by clears empties those namespaces and their nested ones, and %s', async (_, excess, expected) => {
    const { writer, reader, outage, survivors } = await open(await behindProxies(1))
    const tenants = numbered('tenant ', MAX_MISSED_WRITES + excess)
    const sample = tenants.filter((_, index) => index % 20 === 0)
    const within = (cache: Namespace) => sample.map((name) => cache.namespace(name).namespace('inner'))
    await Promise.all(within(writer).map((inner) => inner.set('k', 'old')))
    await outage((cache) => Promise.allSettled(tenants.map((name) => cache.namespace(name).clear())))
    expect(await Promise.all(within(reader).map((inner) => inner.has('k')))).not.toContain(true)
    expect(await survivors()).toEqual(expected)
  })

  it('caused by tags in 301 namespaces removes the tagged entries, and keeps other namespaces intact', async () => {
    const { writer, reader, outage, survivors } = await open(await behindProxies(1))
    const tenants = numbered('tenant ', 301)
    await Promise.all(tenants.map((name) => writer.namespace(name).set('k', 'old', { tags: STORED.slice(0, 1) })))
    await outage((cache) =>
      Promise.allSettled(tenants.map((name) => cache.namespace(name).deleteByTag(STORED.slice(0, 4)))),
    )
    expect(await Promise.all(tenants.map((name) => reader.namespace(name).has('k')))).not.toContain(true)
    expect(await survivors()).toEqual({ sessions: 20, entries: 100 })
  })
})
