/** An option that does nothing must be refused wherever options are accepted, so that nobody counts on it. */
import { join } from 'node:path'
import { type Cache, TTLCache, TTLLRUCache } from '@mtaio/core'
import { traceCaches } from '@mtaio/core/otel'
import { cacheContract } from '@mtaio/core/testing'
import { describe, expect, it, onTestFinished } from 'vitest'
import { run } from '#kit/clients/command-in-process.js'
import { openCache } from '#kit/clients/open-cache.js'
import { temporaryFolder } from '#kit/servers/redis-server.js'
import { startNodes } from '#kit/servers/started-nodes.js'
import {
  CacheClient,
  CacheConfigError,
  CacheNode,
  createCache,
  DistributedCache,
} from '../../../packages/distributed/src/index.js'
import { SqliteCache } from '../../../packages/distributed/src/sqlite/index.js'
import { makeCertificate } from '../../../packages/distributed/test-support/secure-server.js'

type Create = (options: object) => Promise<Cache>

const KEY = Buffer.alloc(32, 7).toString('base64')
const LOADING = ['negativeTtl', 'earlyRefresh']
const TOP_LEVEL = `maxMemory advise inspectable keyTemplate maxValueBytes tombstoneTtl maxHints maxHintBytes hintTtl
  backgroundRate membershipLease repairOnReturn wallClock consistency`.split(/\s+/)

const address = async (): Promise<string> => (await startNodes(1))[0].address
const path = (): string => join(temporaryFolder(), 'cache.db')
const refusalOf = (name: string): string => `has no option '${name}'`

const LOCAL: Record<string, Create> = {
  TTLCache: async (options) => new TTLCache(options),
  TTLLRUCache: async (options) => new TTLLRUCache(options),
}
const SHARED: Record<string, Create> = {
  DistributedCache: async (options) => new DistributedCache({ ...options, nodes: await address() }),
  async CacheClient(options) {
    const client = new CacheClient(options)
    await client.connect(await address())
    return client as never
  },
  SqliteCache: async (options) => new SqliteCache({ ...options, path: path() }),
  'createCache in memory': async (options) => createCache('memory:', options),
  'createCache on Redis': async (options) => createCache(`redis://${await address()}`, options),
}

describe.each(Object.entries({ ...LOCAL, ...SHARED }))('%s', (_, create) => {
  it('refuses unknown options of its constructor', async () => {
    for (const name of TOP_LEVEL) await expect(create({ [name]: 1 })).rejects.toThrow(refusalOf(name))
    for (const name of LOADING) await expect(create({ loading: { [name]: 1 } })).rejects.toThrow(refusalOf(name))
  })
})

describe.each(Object.entries(SHARED))('%s', (_, create) => {
  it.each<[object, string]>([
    [{ name: 'users' }, refusalOf('name')],
    [{ nearCache: { negativeTtl: 1 } }, refusalOf('negativeTtl')],
    [{ nearCache: { negativeTtl: 1 } }, 'leave it out'],
    [{ nearCache: { maxStaleness: '2s' } }, refusalOf('maxStaleness')],
    [{ codec: { id: 8, encode: String, decode: String } }, refusalOf('id')],
    [{ codec: ['json', 'msgpack'] }, 'not a list: pass the first'],
    [{ compression: { threshold: 100 } }, 'compression must be true or false'],
    [{ encryption: { keys: [{ id: 'a', key: KEY }], acceptPlain: true } }, 'write [newKey, oldKey]'],
    [{ encryption: { keys: [{ id: 'a', key: KEY }], acceptPlain: true } }, 'first rewrite your entries'],
  ])('refuses invalid setting %#, and shows no key', async (options, message) => {
    const error = await create(options).catch((error) => error)
    expect(error).toBeInstanceOf(CacheConfigError)
    expect(error.message).toContain(message)
    expect(error.message).not.toContain(KEY)
  })
})

it.each(Object.entries({ TTLCache: LOCAL.TTLCache!, DistributedCache: SHARED.DistributedCache! }))(
  '%s refuses unknown options of a call, on a hit and on a miss',
  async (_, create) => {
    const cache = await create({})
    onTestFinished(() => cache.close())
    await cache.set('hit', 1)
    for (const name of LOADING) {
      const options: object = { [name]: 1 }
      expect(() => cache.namespace('n', options)).toThrow(refusalOf(name))
      for (const key of ['hit', 'miss']) {
        await expect(cache.getOrSet(key, () => 1, options)).rejects.toThrow(refusalOf(name))
        await expect(cache.getOrSetMany([key], () => ({}), options)).rejects.toThrow(refusalOf(name))
      }
    }
  },
)

it("resize, cache.sync, traceCaches, and the contract's supports refuse unknown options", () => {
  const cache = new TTLCache()
  expect(() => cache.resize({ maxMemory: '1mb' } as object)).toThrow(refusalOf('maxMemory'))
  for (const name of LOADING) {
    expect(() => cache.sync.getOrSet('k', () => 1, { [name]: 1 })).toThrow(refusalOf(name))
  }
  expect(() => traceCaches({ cache }, { requireParent: false } as object)).toThrow(refusalOf('requireParent'))
  expect(() => traceCaches({ calls: ['load'] } as never)).toThrow('an object of caches')
  for (const name of ['staleValues', 'removals']) {
    const create = () => ({ cache, advance() {} })
    expect(() => cacheContract({ create, supports: { [name]: false } })).toThrow(refusalOf(name))
  }
})

it("cache.with refuses unknown options, and DistributedCache refuses a server's weight", async () => {
  const [node] = await startNodes(1)
  const cache = openCache([node])
  expect(() => cache.with({ negativeTtl: 1 } as object)).toThrow(refusalOf('negativeTtl'))
  expect(() => cache.with({ consistency: 'linearizable' as never })).toThrow(CacheConfigError)
  for (const nodes of [{ host: '127.0.0.1', port: node.port, weight: 2 }, `redis://${node.address}?weight=2`]) {
    expect(() => new DistributedCache({ nodes })).toThrow(/no option 'weight'|an unknown option/)
  }
})

it('DistributedCache accepts an options object whose properties are class getters', async () => {
  const nodes = await address()
  class Settings {
    readonly #ttl = 70
    readonly operationTimeout = 20
    readonly nodes = nodes
    get defaultTtl(): number {
      return this.#ttl
    }
  }
  await using cache = new DistributedCache(new Settings())
  await cache.set('k', 'v')
  expect(await cache.ttl('k')).toBeLessThanOrEqual(70)
})

it('CacheNode refuses unknown options, and tls.clientCa, which Node.js would ignore', async () => {
  for (const name of 'maxClients maxTracked idleTimeout logger workers users snapshot http clock'.split(' ')) {
    expect(() => new CacheNode({ [name]: 0 })).toThrow(refusalOf(name))
  }
  const { cert, private: key } = await makeCertificate()
  expect(() => new CacheNode({ tls: { key, cert, clientCa: cert } as object })).toThrow(refusalOf('clientCa'))
})

const SERVER_FLAGS = `workers max-clients idle-timeout http-port http-host http-token dashboard dashboard-token snapshot
  snapshot-every on-damaged log-level`.split(/\s+/)

it.each([
  ['node', SERVER_FLAGS],
  ['cluster', SERVER_FLAGS],
  ['top', ['no-hot-keys']],
  ['dashboard', ['no-hot-keys', 'replication-factor', 'advise']],
])('mtaio %s refuses unknown flags', async (command, flags) => {
  for (const flag of flags) {
    const { code, errors } = await run([command, `--${flag}`])
    expect([code, errors]).toEqual([1, expect.stringContaining(`Unknown option '--${flag}'`)])
  }
})
