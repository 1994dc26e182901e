/**
 * Runs code written for release 0.1 on a `DistributedCache`. That release's documented examples run in
 * tests/repository/docs/upgrading.deep.test.ts.
 */
import { randomBytes } from 'node:crypto'
import { deserialize, serialize } from 'node:v8'
import { type Cache, TTLCache } from '@mtaio/core'
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { CacheClient, CacheNode, DistributedCache, type DistributedCacheOptions } from '../../../index.js'
import { SCENARIOS, SimulatedNetwork, simulate } from '../../../testing/deprecated.js'

type Options = Omit<DistributedCacheOptions, 'nodes'>

const nodes = [0, 1, 2].map(() => new CacheNode({ port: 0 }))
const emitWarning = vi.spyOn(process, 'emitWarning').mockImplementation(() => {})
const warnings = () => emitWarning.mock.calls.map(([text]) => text).join('\n')
beforeAll(() => Promise.all(nodes.map((node) => node.start())))
afterAll(() => Promise.all(nodes.map((node) => node.stop())))

/** Clients of one test share a namespace. */
function open(options: Options = {}) {
  const namespace = expect.getState().currentTestName!.replaceAll(/\W/g, '')
  return openCache(nodes.slice(0, 1), { namespace, operationTimeout: 20, ...options })
}

describe.each([
  ['TTLCache', (options: Options = {}): Cache => new TTLCache(options as object)],
  ['DistributedCache', (options: Options = {}): Cache => open(options)],
])('%s', (_, create) => {
  it('a transaction returns the default of an absent key', async () => {
    const cache = create()
    for (const _ of [1, 2]) await cache.transaction(async (txn) => txn.set('n', (await txn.get('n', 0)) + 1))
    expect(await cache.get('n')).toBe(2)
  })
})

describe('encryption with { keys }', () => {
  const [older, newer] = [randomBytes(32), randomBytes(32).toString('base64')]
  const keys = [
    { id: '2026-07', key: newer },
    { id: '2026-01', key: older },
  ]

  it('encrypts with the first key and decrypts with all', async () => {
    const cache = open({ encryption: { keys } })
    await open({ encryption: older }).set('old', 'a')
    await cache.set('new', 'b')
    expect([await cache.get('old'), await open({ encryption: newer }).get('new')]).toEqual(['a', 'b'])
    await expect(open({ encryption: older }).get('new')).rejects.toThrow('a key that this client lacks')
  })

  it('reads plain values with acceptPlain only, and still encrypts', async () => {
    await open().set('plain', 'a')
    await expect(open({ encryption: { keys } }).get('plain')).rejects.toThrow('it is not encrypted')
    const cache = open({ encryption: { keys, acceptPlain: true } })
    expect([await cache.has('plain'), await cache.touch('plain', 60), await cache.get('plain')]).toEqual([
      true,
      true,
      'a',
    ])
    await cache.set('plain', 'b')
    expect(await cache.get('plain')).toBe('b')
    await expect(open().get('plain')).rejects.toThrow('a key that this client lacks')
  })

  it.each([
    [{ keys: [] }, 'encryption has no key'],
    [{ keys: undefined }, 'must be an array of { id, key }'],
    [{ keys: [newer] }, 'must be an array of { id, key }'],
    [{ keys: [{ id: 'a' }] }, 'must be 32 bytes'],
    [{ keys, acceptplain: true }, "has no option 'acceptplain'"],
    [{ keys, acceptPlain: 'maybe' }, 'must be true or false'],
  ])('refuses invalid option %#, and shows no key', (encryption, message) => {
    expect(() => open({ encryption } as Options)).toThrow(message)
    expect(() => open({ encryption } as Options)).not.toThrow(newer)
  })
})

describe('codec as an array', () => {
  const v8 = { id: 8, encode: serialize, decode: deserialize }

  it('rolls a change: the first writes, and all read', async () => {
    const [before, after] = [
      open({ codec: ['msgpack', v8], compression: true }),
      open({ codec: [v8, 'msgpack'], compression: true }),
    ]
    const value = { at: new Date(0), text: 'x'.repeat(2000) }
    await before.set('a', value)
    await after.set('b', value)
    expect([await after.get('a'), await before.get('b'), await open().get('a')]).toEqual([value, value, value])
    await expect(open().get('b')).rejects.toThrow('a `codec` that this one lacks')
  })

  it('refuses two custom codecs, none, and what is no codec', () => {
    expect(() => open({ codec: [v8, { ...v8 }] })).toThrow('a new `namespace`')
    expect(() => open({ codec: [] })).toThrow('empty array')
    expect(() => open({ codec: ['json', 'yaml' as never] })).toThrow("not 'yaml'")
  })
})

it('maxValueBytes refuses a larger value, and removes the one that it was to replace', async () => {
  const cache = open({ maxValueBytes: 10 })
  await cache.set('k', 'x'.repeat(10))
  expect(await cache.get('k')).toBe('x'.repeat(10))
  await expect(cache.set('k', 'y'.repeat(11))).rejects.toThrow('raise maxValueBytes')
  expect(await cache.get('k')).toBeUndefined()
})

it('compression as an object compresses', async () => {
  const cache = open({ compression: { algorithm: 'brotli', threshold: 100 } })
  const before = nodes[0].getStats().memory
  await cache.set('k', 'x'.repeat(4_000_000))
  expect(nodes[0].getStats().memory - before).toBeLessThan(2_000_000)
  expect(warnings()).toContain('compression.algorithm has no effect')
  expect(() => open({ compression: { levle: 1 } as never })).toThrow("no option 'levle'")
})

it('CacheClient ignores the tuning options of removed features, with a warning for each', async () => {
  const options = {
    ...{ tombstoneTtl: 60, maxHints: 1, maxHintBytes: 1, hintTtl: 1, backgroundRate: 1, membershipLease: 1 },
    ...{ repairOnReturn: true, name: 'users', keyTemplate: () => '*', wallClock: Date.now },
  }
  const nearCache = { negativeTtl: 1 }
  await using client = new CacheClient(
    Object.freeze({ ...options, operationTimeout: 20, nearCache: { ...nearCache, maxStaleness: '2s' } }),
  )
  await client.connect(nodes[0].address)
  await client.set('k', 'v')
  expect(await client.get('k')).toBe('v')
  for (const name of Object.keys({ ...options, ...nearCache })) expect(warnings()).toContain(`${name} has no effect`)
  expect(warnings()).toMatch(/wallClock has no effect.*`clock: \{ now \}`/)
})

it('accepts the clock that the warning about wallClock suggests', async () => {
  const cache = open({ clock: { now: Date.now } })
  await cache.set('k', 'v')
  expect(await cache.get('k')).toBe('v')
})

it('deleteByTags and CacheClient warn about the arguments that they ignore', async () => {
  await using client = new CacheClient({ namespace: 'ignored-arguments', operationTimeout: 20 })
  await client.connect(nodes[0].address)
  await Object(client).delete('a', 'b')
  await Object(client).clear('user:')
  await Object(open()).deleteByTags(['a'], ['b'])
  expect(warnings()).toContain('delete(a, b) ignores a second argument: use two calls')
  expect(warnings()).toContain('clear() removes all keys and ignores its argument')
  expect(warnings()).toContain('deleteByTag(a, b) ignores a second argument')
})

it('ignores deprecated node weights with a warning', async () => {
  const [a, b, c] = nodes.map(({ address }) => address)
  const weighted = [{ host: '127.0.0.1', port: nodes[0].port, weight: 2 }, `redis://${b}?weight=0.5`, c]
  await using cache = new DistributedCache({ nodes: weighted })
  expect(cache.nodes).toEqual([a, b, c].sort())
  expect(cache.members).toEqual({ epoch: 0, nodes: cache.nodes.map((id) => ({ id, weight: 1 })), moving: false })
  expect(warnings()).toContain("a node's weight has no effect")
})

it('accepts an options object whose properties are class getters', async () => {
  class Settings {
    readonly #ttl = 70
    readonly operationTimeout = 20
    readonly nodes = nodes[0].address
    get defaultTtl() {
      return this.#ttl
    }
  }
  const cache = new DistributedCache(new Settings())
  onTestFinished(() => cache.close())
  await cache.set('getter', 'v')
  expect(await cache.ttl('getter')).toBeLessThanOrEqual(70)
})

it('what a program cannot do without is an error with the way out', async () => {
  expect(() => open({ consistency: 'linearizable' } as Options)).toThrow("cache.with({ consistency: 'quorum' })")
  expect(() => open({ nearCache: { maxStaleness: '100ms' } })).toThrow('nearCache.ttl')
  await expect(open().rebalanced()).rejects.toThrow('in every process, then repair()')
  for (const use of [() => simulate(), () => Reflect.construct(SimulatedNetwork, []), () => SCENARIOS.find(Boolean)]) {
    expect(use).toThrow('npm run simulate')
  }
})
