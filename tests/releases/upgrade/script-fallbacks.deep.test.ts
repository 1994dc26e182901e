/** Tests the unmodified current scripts with clients and embedded servers of recent releases. */
import { CacheNode, DistributedCache } from '@mtaio/distributed'
import { expect, it, onTestFinished } from 'vitest'
import { logCommands } from '#kit/clients/command-log.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { startOneShardCluster } from '#kit/servers/redis-topologies.js'
import { INCREMENT } from '../../../packages/distributed/src/redis/format/scripts.js'
import { oldBuild } from '../old-build.js'

interface Server {
  readonly port: number
}

const releases = { '1.2.0': (await oldBuild('1.2.0')).distributed, '1.3.0': (await oldBuild('1.3.0')).distributed }

async function start(Node: typeof CacheNode): Promise<Server> {
  const node = new Node({ port: 0 })
  await node.start()
  onTestFinished(() => node.stop())
  return node
}

function connect({ port }: Server, Cache = DistributedCache): DistributedCache {
  const cache = new Cache({ nodes: `127.0.0.1:${port}`, operationTimeout: 30 })
  onTestFinished(() => cache.close())
  return cache
}

/** A client that has fallen back for `APPLY`, and the scripts that it sends for the key `n` from then on. */
async function afterFallback(version: keyof typeof releases) {
  const log = await logCommands(await start(releases[version].CacheNode))
  const cache = connect(log)
  await cache.set('n', 0, 100)
  log.commands.length = 0
  const scripts = () =>
    log.commands.filter((each) => each[0]!.startsWith('EVAL') && each.includes('mtaio:n')).map((each) => each[1])
  return { cache, scripts }
}

it.for(['1.2.0', '1.3.0'] as const)(
  "once a client has fallen back to a %s server's scripts, an increment takes one script call",
  async (version) => {
    const { cache, scripts } = await afterFallback(version)
    expect(await cache.increment('n')).toBe(1)
    expect(scripts()).toHaveLength(1)
  },
)

it.for([
  ['1.2.0', false],
  ['1.3.0', true],
] as const)(
  'concurrent increments and a touch all apply on a %s server (combined in one script: %s)',
  async ([version, isFolded]) => {
    const { cache, scripts } = await afterFallback(version)
    await Promise.all([cache.increment('n'), cache.increment('n'), cache.touch('n', 900), cache.increment('n')])
    expect(new Set(scripts().map((digest) => digest === INCREMENT.sha1))).toEqual(new Set([isFolded]))
    expect(await cache.get('n')).toBe(3)
    expect(await cache.ttl('n')).toBeGreaterThan(100)
  },
)

it.runIf(requireRedis()).for<[string, () => Promise<Server>]>([
  ['Redis', () => startRedisServer()],
  ['a Redis Cluster', async () => (await startOneShardCluster()).servers[0]!],
  ['a 1.3.0 embedded server', () => start(releases['1.3.0'].CacheNode)],
  ['a current embedded server', () => start(CacheNode)],
])("on %s, 1.3.0 and current clients read and invalidate each other's tagged entries", async ([, startServer]) => {
  const server = await startServer()
  const [today, old] = [connect(server), connect(server, releases['1.3.0'].DistributedCache)]
  const keys = Array.from({ length: 80 }, (_, id) => `user:${id}`)
  const values = keys.map((key, id) => key.padEnd(id % 3 === 0 ? 2000 : 10))
  for (const [writer, other] of [
    [today, old],
    [old, today],
    [today, old],
  ] as const) {
    await Promise.all(
      keys.map((key, id) => {
        const options = { tags: [key, `team:${id % 2}`] }
        return id < 40 ? writer.set(key, values[id], options) : writer.getOrSet(key, () => values[id], options)
      }),
    )
    expect(await Promise.all(keys.map((key) => other.get(key)))).toEqual(values)
    const overtakenLoad = () => other.deleteByTag('team:0').then(() => 'outdated')
    await writer.getOrSet('page', overtakenLoad, { tags: ['team:0'] })
    expect(await other.get('page')).toBeUndefined()
    const bystanders = values.map((value, id) => (id % 2 === 1 ? value : undefined))
    expect(await Promise.all(keys.map((key) => writer.get(key)))).toEqual(bystanders)
  }
})
