/** Loads whose servers fail or fill up before the result is stored. */
import { cachePut } from '@mtaio/decorators'
import { describe, expect, it } from 'vitest'
import { beginLoad, inScenario, ONE_SERVER, REDIS_CLUSTER } from '#kit/simulated/scenario.js'
import { inVirtualTime } from '#kit/simulated/virtual-time.js'

const NODES = ['n1:1', 'n2:1', 'n3:1']
const LONGER = 'a value that is longer than the old one'

it('a cluster-wide load counts as degraded if the servers fail between its read and its lease', () =>
  inVirtualTime({ servers: 3 }, async (testbed) => {
    const { cache } = testbed.client('c')
    await cache.start()
    for (const id of NODES) {
      testbed.node(id).intercept = (command, execute) => {
        if (command.includes('mtaio//loading:a')) for (const each of NODES) testbed.node(each).goDown()
        return execute(command)
      }
    }
    expect(await cache.getOrSet('a', () => 'loaded', { singleFlight: 'cluster' })).toBe('loaded')
    expect(cache.getStats().degraded).toBe(1)
  }))

it.each([
  ['deletes the key, as a failed set does', false, undefined],
  ['keeps the value in an `originals` namespace', true, 'newer'],
])("a forced load that ends in an outage after another client's set %s", (_, originals, expected) =>
  inVirtualTime({ servers: 3 }, async (testbed) => {
    const [one, other] = ['one', 'other'].map((name) =>
      testbed.client(name).cache.namespace<string>('n', { originals }),
    )
    await one!.setMany({ a: 'old', bystander: 'idle' })
    const load = async () => {
      await other!.set('a', 'newer')
      for (const id of NODES) testbed.node(id).goDown()
      return 'loaded'
    }
    expect(await one!.getOrSet('a', load, { force: true })).toBe('loaded')
    testbed.network.heal()
    await testbed.sleep(5000)
    expect(await Promise.all([other!.get('a'), other!.get('bystander')])).toEqual([expected, 'idle'])
  }),
)

it('a cachePut rejected with OOM removes the previous result without adding a tombstone', () =>
  inVirtualTime({ servers: 1 }, async (testbed) => {
    const [node, { cache }] = [testbed.node('n1:1'), testbed.client('c')]
    const save = cachePut(cache, { namespace: 'user', key: (id: string) => id, ttl: 60, tags: [] })(
      async (_id: string) => LONGER,
    )
    await cache.set('user:old', 'old')
    node.refusal = 'OOM'
    for (const id of ['new', 'old']) expect(await save(id)).toBe(LONGER)
    expect([node.addedTombstones, await cache.get('user:old')]).toEqual([[], undefined])
  }))

describe.each([ONE_SERVER, REDIS_CLUSTER])('if $name rejects a cachePut of an uncached key with OOM', (deployment) => {
  it.each(['cache', 'other'] as const)("an earlier load by `%s` doesn't store the old row", (loader) =>
    inScenario(deployment, async (scenario) => {
      const { node, cache, other } = scenario
      const save = cachePut(cache, { namespace: 'user', key: (id: string) => id, ttl: 60, tags: [] })(
        async (_id: string) => 'new',
      )
      const load = await beginLoad(scenario[loader], 'user:{7}')
      node.refusal = 'OOM'
      expect(await save('{7}')).toBe('new')
      node.refusal = undefined
      await load.finish('old')
      expect([await other.get('user:{7}'), node.addedTombstones]).toEqual([undefined, []])
    }),
  )
})

it('keeps the cached value if its background refresh is rejected with OOM', () =>
  inVirtualTime({ servers: 1 }, async (testbed) => {
    const { cache } = testbed.client('c')
    const options = { ttl: 60, refreshAhead: 50, jitter: 0 }
    await cache.getOrSet('k', () => 'old', options)
    await testbed.sleep(40_000)
    testbed.node('n1:1').refusal = 'OOM'
    let loads = 0
    await cache.getOrSet('k', () => LONGER + loads++, options)
    await testbed.sleep(1000)
    expect([loads, await cache.get('k')]).toEqual([1, 'old'])
  }))
