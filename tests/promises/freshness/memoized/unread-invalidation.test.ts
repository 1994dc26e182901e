/** `invalidate` and `cacheEvict` delete without reading first, and must still do everything that the read was for. */
import { aroundTransaction, type Cache } from '@mtaio/core'
import { cacheEvict, cachePut, entryOf, memoize } from '@mtaio/decorators'
import { describe, expect, it, vi } from 'vitest'
import { BACKENDS, startBackend } from '#kit/clients/every-backend.js'
import { loseReplies, recordCommands } from '#kit/simulated/commands.js'
import { inScenario, ONE_SERVER, REDIS_CLUSTER, TWO_REPLICAS } from '#kit/simulated/scenario.js'
import { interceptSends } from '#kit/simulated/sends.js'
import { MAJORITY_QUORUMS } from '#kit/simulated/virtual-time.js'

const MAJORITY = { name: 'a majority of three replicas', servers: 3, settings: MAJORITY_QUORUMS }
const BY_KEY = { namespace: 'find', key: (id: string) => id }
const READS = /^(MGET|GET|GETRANGE)\b.*:find:7( |$)/
const FOREVER = Number.POSITIVE_INFINITY

const write = async (_id: string) => undefined

/** Returns a memoized function that stands for one process's copy of `find`. */
function findIn(cache: Cache, load: () => unknown, options: object = {}) {
  return memoize(cache, async (_id: string) => load(), {
    namespace: 'find',
    tags: ['users'],
    keyThis: null,
    ...options,
  })
}

type Removal = (cache: Cache, find: ReturnType<typeof findIn>) => Promise<unknown>

const REMOVALS: [string, Removal][] = [
  ['invalidate', (_, find) => find.invalidate('7')],
  ['cacheEvict with entryOf', (_, find) => cacheEvict((_self, id: string) => entryOf(find, id))(write)('7')],
  ['cacheEvict with a key', (cache) => cacheEvict(cache, BY_KEY)(write)('7')],
  ['invalidate in aroundTransaction', (cache, find) => aroundTransaction(cache, () => find.invalidate('7'))],
]

describe.each([ONE_SERVER, TWO_REPLICAS, MAJORITY, REDIS_CLUSTER])('on $name', (deployment) => {
  it.each(REMOVALS)('%s removes only its result, without a read', (_, remove) =>
    inScenario(deployment, async ({ testbed, cache, other }) => {
      let row = 'old'
      const [mine, theirs] = [findIn(cache, () => row), findIn(other, () => row)]
      await Promise.all([theirs('7'), theirs('8')])
      await testbed.sleep(100)
      row = 'new'
      const reads = testbed.nodes.map((node) => recordCommands(node, READS))
      await remove(cache, mine)
      expect(reads.flat()).toEqual([])
      expect([await theirs('7'), await theirs('8')]).toEqual(['new', 'old'])
    }),
  )

  it("invalidate stops another client's load, even if its reply is lost", () =>
    inScenario(deployment, async ({ testbed, node, cache, other }) => {
      const query = Promise.withResolvers<string>()
      const loading = findIn(other, () => query.promise)('7')
      await testbed.sleep(100)
      loseReplies(node, /^EVALSHA.*:find:7( |$)/, { by: 'hang-up', times: 1 })
      const find = findIn(cache, () => 'new')
      await find.invalidate('7')
      query.resolve('old')
      await loading
      expect(await find('7')).toBe('new')
    }))

  it('invalidate beats a closer client that keeps carrying the result over to a newer version', () =>
    inScenario(deployment, async ({ testbed, client, cache, other }) => {
      const find = findIn(cache, () => 'old', { tags: undefined })
      await find('7')
      interceptSends(client, ({ send }) => void testbed.time.schedule(send, 100))
      let isRemoved = false
      const removal = find.invalidate('7').finally(() => (isRemoved = true))
      for (let round = 0; !isRemoved; round++) {
        const addTag = other.transaction(async (txn) => {
          const value = await txn.get('find:7')
          if (value !== undefined) await txn.set('find:7', value, { tags: [`round ${round}`] })
        })
        await Promise.allSettled([addTag, testbed.sleep(20)])
      }
      await removal
      expect(await other.get('find:7')).toBeUndefined()
    }))

  it('invalidate rejects during an outage, and takes effect afterward', () =>
    inScenario(deployment, async ({ cache, other, disconnect, recover }) => {
      const find = findIn(cache, () => 'old')
      await find('7')
      disconnect()
      await expect(find.invalidate('7')).rejects.toThrow()
      await recover()
      expect(await other.get('find:7')).toBeUndefined()
    }))

  it('invalidate removes a result from a full server', () =>
    inScenario(deployment, async ({ testbed, cache, other }) => {
      const find = findIn(cache, () => 'old')
      await Promise.all([find('7'), find('8')])
      for (const node of testbed.nodes) node.refusal = 'OOM'
      await find.invalidate('7')
      expect([await other.get('find:7'), await other.get('find:8')]).toEqual([undefined, 'old'])
    }))

  it("invalidate reaches its own and other clients' near caches", () =>
    inScenario(deployment, async ({ testbed, newClient }) => {
      let row = 'old'
      const caches = [newClient({ nearCache: true }), newClient({ nearCache: true })]
      const [mine, theirs] = caches.map((cache) => findIn(cache, () => row))
      await Promise.all(caches.map((cache) => cache.start()))
      for (let round = 0; round < 3; round++) await Promise.all([mine!('7'), theirs!('7'), testbed.sleep(300)])
      expect(caches.map((cache) => cache.getStats().near!.items)).toEqual([1, 1])
      row = 'new'
      await mine!.invalidate('7')
      expect(await caches[0]!.get('find:7')).toBeUndefined()
      await testbed.sleep(100)
      expect(await theirs!('7')).toBe('new')
    }))
})

describe("a tag's marker gets a TTL once its only result, which had none, is removed", () => {
  const markerTtlAfter = (defaultTtl: number, options: object, remove: Removal) =>
    inScenario({ ...ONE_SERVER, settings: { defaultTtl } }, async ({ testbed, node, cache, other }) => {
      const markerTtl = () => node.engine.execute(['PTTL', 'mtaio#//tag:users'])
      await findIn(other, () => 'row', options)('7')
      expect(markerTtl()).toBe(-1)
      await remove(
        cache,
        findIn(cache, () => 'row', options),
      )
      await testbed.sleep(60_000)
      expect(markerTtl()).toBeGreaterThan(0)
    })

  it.each(REMOVALS)('by %s', (_, remove) => markerTtlAfter(300, { ttl: FOREVER }, remove))

  it.each<[string, number, object]>([
    ["the cache's default TTL", FOREVER, {}],
    ['a `ttl` callback', 300, { ttl: () => FOREVER }],
    ['`resultTags`', 300, { ttl: FOREVER, tags: undefined, resultTags: () => ['users'] }],
  ])('with %s', (_, defaultTtl, options) => markerTtlAfter(defaultTtl, options, (_cache, find) => find.invalidate('7')))

  it("by a cachePut that can't store its result", () =>
    markerTtlAfter(300, { ttl: FOREVER }, (cache) => cachePut(cache, BY_KEY)(write)('7')))

  it.each<[string, (cache: Cache, other: Cache) => Promise<unknown>]>([
    ['its cachePut', (cache) => cachePut(cache, { ...BY_KEY, ttl: FOREVER })(async (_id: string) => 'row')('7')],
    ['its touch', (cache) => cache.touch('find:7', FOREVER)],
    ['its set', (cache) => cache.set('find:7', 'row', { ttl: FOREVER, tags: ['users'] })],
    [
      "a read after another client's touch",
      (cache, other) => other.touch('find:7', FOREVER).then(() => cache.get('find:7')),
    ],
  ])('if the function has a TTL, but the client knows better from %s', (_, dropTtl) =>
    inScenario(ONE_SERVER, async ({ testbed, node, cache, other }) => {
      const markerTtl = () => node.engine.execute(['PTTL', 'mtaio#//tag:users'])
      const find = findIn(cache, () => 'row', { ttl: 300 })
      await find('7')
      await dropTtl(cache, other)
      expect(markerTtl()).toBe(-1)
      await find.invalidate('7')
      await testbed.sleep(60_000)
      expect(markerTtl()).toBeGreaterThan(0)

      await find('7')
      const reads = recordCommands(node, READS)
      await find.invalidate('7')
      expect(reads).toEqual([])
    }),
  )
})

it("a scan frees the markers that an uninformed client's deletion left, once another deletion has read its entry", () =>
  inScenario(ONE_SERVER, async ({ testbed, node, cache, other }) => {
    const markerTtl = () => node.engine.execute(['PTTL', 'mtaio#//tag:users'])
    await other.set('far:7', 'row', { ttl: FOREVER, tags: ['users'] })
    await other.set('far:8', 'row', { ttl: FOREVER, tags: ['others'] })
    const evict = cacheEvict(cache, { ...BY_KEY, namespace: 'far' })(write)
    await evict('7')
    await testbed.sleep(60_000)
    expect(markerTtl()).toBe(-1)
    cache.on('delete', () => undefined)
    await evict('8')
    await testbed.sleep(60_000)
    expect(markerTtl()).toBeGreaterThan(0)
  }))

describe.each(BACKENDS)('on %s', (backend) => {
  it("invalidate resolves to nothing, and gives a 'delete' listener only the results that existed", async () => {
    const cache = (await startBackend(backend))()
    const find = findIn(cache, () => 'row')
    await Promise.all([find('7'), find('8')])
    expect(await find.invalidate('7')).toBeUndefined()
    expect(await cache.has('find:7')).toBe(false)
    expect(cache.getStats().deletes).toBe(backend.includes('Redis') ? 0 : 1)

    cache.resetStats()
    const listener = vi.fn()
    cache.on('delete', listener)
    await Promise.all(['7', '8', '9'].map((id) => find.invalidate(id)))
    expect([listener.mock.calls, cache.getStats().deletes]).toEqual([[['find:8']], 1])
  })

  it("invalidate in aroundTransaction gives a 'delete' listener its result after the commit", async () => {
    const cache = (await startBackend(backend))()
    const find = findIn(cache, () => 'row')
    await find('7')
    const listener = vi.fn()
    cache.on('delete', listener)
    await aroundTransaction(cache, async () => {
      await Promise.all(['7', '8'].map((id) => find.invalidate(id)))
      expect(listener).not.toHaveBeenCalled()
    })
    expect(listener.mock.calls).toEqual([['find:7']])
  })

  it('invalidate calls a replacement of delete', async () => {
    const cache = (await startBackend(backend))()
    const remove = vi.spyOn(cache, 'delete')
    await findIn(cache, () => 'row').invalidate('7')
    expect(remove.mock.calls).toEqual([['find:7']])
  })
})
