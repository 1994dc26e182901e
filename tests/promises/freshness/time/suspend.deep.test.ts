import { Cluster } from 'ioredis'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { SleepingMachine } from '#kit/faults/sleeping-machine.js'
import { closeAfterTest, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { command, startRedisCluster, until } from '#kit/servers/redis-topologies.js'
import { DistributedCache } from '../../../../packages/distributed/src/index.js'
import { textOf } from '../../../../packages/distributed/src/redis/transport/protocol/reply.js'

const OPTIONS = { operationTimeout: '8s' } as const

async function setUp() {
  const machine = new SleepingMachine()
  const redis = await startRedisServer()
  const line = await machine.reach(redis)
  const open = () => openCache([line], OPTIONS)
  const cache = open()
  await cache.set('warm', 'up')
  return { machine, redis, line, cache, open }
}

/** Resolves when the load has begun. `finish` lets it return `'loaded'`, and resolves with the result of the call. */
async function beginLoad(cache: DistributedCache<unknown>, options = {}) {
  let release: ((value: string) => void) | undefined
  const result = cache.getOrSet('k', () => new Promise((resolve) => (release = resolve)), options)
  await vi.waitUntil(() => release, 20_000)
  const finish = () => {
    release!('loaded')
    return result
  }
  return { finish }
}

describe.runIf(requireRedis())('after the machine resumes from sleep', () => {
  it("entries written with set and add aren't treated as already expired by another client", async () => {
    const { machine, cache, open } = await setUp()
    machine.suspend(25)
    expect(await Promise.all([cache.add('lock', 'first', '20s'), cache.set('k', 'v', '20s')])).toContain(true)
    const other = open()
    expect([await other.get('k'), await other.add('lock', 'second', '20s')]).toEqual(['v', false])
  })

  it('an entry that expired during sleep is a miss, even if the connection was silently dropped', async () => {
    const { machine, cache, line } = await setUp()
    await cache.set('k', 'v', '20s')
    machine.suspend(25)
    line.forget()
    expect([await cache.get('k'), await cache.get('warm')]).toEqual([undefined, 'up'])
  })

  it("setting the system clock back and then forward again doesn't expire an entry early", async () => {
    const { machine, cache, line } = await setUp()
    const thereAndBack = async () => {
      machine.setDateAhead(-3600)
      await cache.get('warm')
      machine.setDateAhead(3600)
    }
    await thereAndBack()
    await cache.set('k', 'v', { expiresAt: Date.now() + 100_000 })
    line.refuse = ([name]) => (name === 'TIME' ? 'NOPERM no TIME for this user' : undefined)
    await thereAndBack()
    expect(await cache.get('k')).toBe('v')
  })

  it.each(['NOPERM no TIME for this user', 'ERR internal error'])(
    'expiration falls back to the system clock if TIME fails with %s',
    async (error) => {
      const { machine, cache, line } = await setUp()
      await cache.set('k', 'v', '20s')
      machine.suspend(25)
      line.refuse = ([name]) => (name === 'TIME' ? error : undefined)
      expect(await cache.get('k')).toBeUndefined()
    },
  )

  it.each([{}, { force: true }])(
    "an earlier load with %o isn't cached if the key was deleted and the tombstone has expired",
    async (options) => {
      const { machine, redis, cache, open } = await setUp()
      const load = await beginLoad(cache, options)
      await open().delete('k')
      machine.suspend(360)
      await command(redis, 'DEL', 'mtaio:k')
      expect([await load.finish(), await cache.get('k'), await open().get('k')]).toEqual([
        'loaded',
        undefined,
        undefined,
      ])
      await cache.getOrSet('k', () => 'later')
      expect(await cache.get('k')).toBe('later')
    },
  )

  it("getOrSet doesn't join a load that started before sleep", async () => {
    const { machine, cache } = await setUp()
    const load = await beginLoad(cache)
    machine.suspend(360)
    const later = cache.getOrSet('k', () => 'later')
    await cache.get('warm')
    expect([await load.finish(), await later]).toEqual(['loaded', 'later'])
  })

  it('a replayed delete keeps a value that another client stored during sleep', async () => {
    const { machine, redis, line, cache } = await setUp()
    await cache.setMany({ renewed: 'old', deleted: 'old' })
    line.refuse = ([name]) => (name === 'TIME' ? undefined : 'ERR internal error')
    for (const key of ['renewed', 'deleted']) await expect(cache.delete(key)).rejects.toThrow()
    machine.suspend(100)
    const other = openCache([await machine.reach(redis)], OPTIONS)
    await other.set('renewed', 'new')
    machine.suspend(100)
    line.refuse = () => undefined
    await until(async () => (await cache.get('deleted').catch(String)) === undefined)
    await until(async () => (await cache.get('renewed').catch(() => 'refused')) !== 'refused')
    expect(await other.get('renewed')).toBe('new')
  })
})

it.runIf(requireRedis())(
  "moving the system clock forward without a suspend doesn't affect TTLs or in-flight loads",
  async () => {
    const { machine, cache, open } = await setUp()
    await cache.set('earlier', 'v', '100s')
    const load = await beginLoad(cache, { ttl: '100s' })
    machine.setDateAhead(3600)
    await load.finish()
    await cache.set('later', 'v', '100s')
    const other = open()
    for (const key of ['earlier', 'k', 'later']) {
      for (const each of [cache, other]) expect(Math.abs((await each.ttl(key))! - 100)).toBeLessThan(50)
    }
  },
)

describe.runIf(requireRedis())('a Redis Cluster client after its process was frozen', () => {
  /** Each master announces the port of a proxy. */
  async function startBehindProxies() {
    const cluster = await startRedisCluster({ replicas: false })
    const proxies = await Promise.all(cluster.masters.map(({ port }) => FaultProxy.open(port)))
    for (const [i, master] of cluster.masters.entries()) {
      await command(master, 'CONFIG', 'SET', 'cluster-announce-port', proxies[i]!.port)
    }
    for (const master of cluster.masters) {
      const view = async () => textOf(await command(master, 'CLUSTER', 'NODES'))
      await until(() => view().then((text) => proxies.every(({ port }) => text.includes(`:${port}@`))))
    }
    return proxies
  }

  function freeze(ms: number): void {
    const [monotonic, date] = [performance.now.bind(performance), Date.now]
    vi.spyOn(performance, 'now').mockImplementation(() => monotonic() + ms)
    vi.spyOn(Date, 'now').mockImplementation(() => date() + ms)
    onTestFinished(() => void vi.restoreAllMocks())
  }

  const KEYS = Array.from({ length: 12 }, (_, i) => `counter:${i}`)
  const countAll = (cache: DistributedCache<unknown>) => Promise.all(KEYS.map((key) => cache.increment(key)))

  it.each([
    ['together', countAll],
    [
      'after a read from one master',
      async (cache: DistributedCache<unknown>) => cache.get(KEYS[0]!).then(() => countAll(cache)),
    ],
  ])('applies every increment once even though its connections were silently dropped: %s', async (_, count) => {
    const proxies = await startBehindProxies()
    const cache = openCache(proxies.slice(0, 1), { operationTimeout: '4s' })
    await countAll(cache)
    freeze(32_000)
    for (const proxy of proxies) proxy.forget()
    expect(await count(cache)).toEqual(KEYS.map(() => 2))
  })

  it('probes each master through a user-supplied client before the first increments, but not later ones', async () => {
    const proxies = await startBehindProxies()
    const tested = new Set<FaultProxy>()
    // A probe names the script's first key, which is a marker. Background work may also read records with GETRANGE.
    const isProbe = ([name, key]: readonly string[]) => /getrange/i.test(name!) && key!.startsWith('mtaio#')
    for (const proxy of proxies) proxy.refuse = (words) => void (isProbe(words) && tested.add(proxy))
    const client = new Cluster([{ host: '127.0.0.1', port: proxies[0]!.port }])
    closeAfterTest(() => client.disconnect())
    const cache = new DistributedCache<unknown>({ nodes: [client], ...OPTIONS })
    closeAfterTest(() => cache.close())
    const mastersTested = async () => {
      tested.clear()
      await countAll(cache)
      return tested.size
    }
    await countAll(cache)
    freeze(32_000)
    expect([await mastersTested(), await mastersTested()]).toEqual([3, 0])
  })
})
