/** What `explain` reports after failures. `shared-cache/explain/explain.test.ts` covers healthy servers. */

import { explain } from '@mtaio/distributed'
import { expect, it } from 'vitest'
import { inScenario, ONE_SERVER, REDIS_CLUSTER, TWO_REPLICAS } from '#kit/simulated/scenario.js'
import { inVirtualTime } from '#kit/simulated/virtual-time.js'

it('names a replica that has missed a write without repairing it, and one that is unreachable', () =>
  inScenario(TWO_REPLICAS, async ({ node, cache, other, disconnect }) => {
    await cache.set('key', 'stale')
    disconnect([node])
    await cache.set('key', 'new')
    for (let i = 0; i < 2; i++) {
      expect((await explain(other, 'key')).replicas).toMatchObject([
        { isBehind: true },
        { state: 'live', isBehind: false },
      ])
    }
    expect((await explain(cache, 'key')).replicas).toMatchObject([
      { state: 'unreachable', error: expect.stringContaining(node.id) },
      { state: 'live' },
    ])
  }))

it("says that a value isn't trusted if its only holder has missed writes", () =>
  inScenario(TWO_REPLICAS, async ({ testbed, node, cache, other, disconnect }) => {
    await cache.set('key', 'stale')
    await testbed.sleep(30_000)
    disconnect([node])
    await cache.delete('key')
    testbed.nodes[1].engine.execute(['DEL', 'mtaio:key'])

    expect(await explain(other, 'key')).toMatchObject({
      state: 'absent',
      reason: expect.stringContaining('Only n1:1 had a value, which may be stale'),
    })
  }))

it('reports a restart from a snapshot that the CLI leaves to other clients', () =>
  inVirtualTime({ servers: 2 }, async (testbed) => {
    await testbed.client('writer').cache.set('key', 'value')
    await testbed.sleep(100)
    for (const node of testbed.nodes) {
      node.takeSnapshot()
      node.restartFromSnapshot()
    }
    const visitor = testbed.client('visitor')
    for (const { deps } of visitor.set.all) Object.assign(deps, { isVisitor: true })
    expect(await explain(visitor.cache, 'key')).toMatchObject({
      state: 'invalidated',
      reason: expect.stringContaining('restarted from a snapshot'),
    })
  }))

it("recognizes another cache's entry", () =>
  inScenario(ONE_SERVER, async ({ cache, newClient }) => {
    await newClient({ namespace: 'mtaio:prod' }).set('key', 'value')
    expect((await explain(cache, 'prod:key')).reason).toContain("an entry of another cache, 'mtaio:prod'")
  }))

it('attributes a deletion to a prefix only if it closely follows a matching deleteByPrefix', () =>
  inScenario(ONE_SERVER, async ({ testbed, cache }) => {
    await cache.delete('user:before')
    await cache.set('user:matched', 1)
    await testbed.sleep(100)
    await cache.deleteByPrefix('user:')
    await cache.delete('unrelated')
    await testbed.sleep(61_000)
    await cache.delete('user:after')
    expect((await explain(cache, 'user:matched')).by).toEqual({ kind: 'prefix', prefix: 'user:' })
    for (const key of ['user:before', 'user:after', 'unrelated']) {
      expect(await explain(cache, key)).toMatchObject({ state: 'deleted', by: undefined })
    }
  }))

it.each([
  { ...ONE_SERVER, evicted: /(space|spare)\/n$/, by: { kind: 'lost-marker', namespace: 'mtaio/n' } },
  { ...REDIS_CLUSTER, evicted: /space\/n$/, by: { kind: 'clear', namespace: 'mtaio/n' } },
  { ...REDIS_CLUSTER, evicted: /tag\/n:tag$/, by: { kind: 'lost-marker', tag: 'tag' } },
])('on $name, attributes an evicted marker to $by', ({ evicted, by, ...deployment }) =>
  inScenario(deployment, async ({ node: { engine }, cache }) => {
    await cache.namespace('n').set('key', 'value', { tags: ['tag'] })
    engine.execute(['DEL', ...engine.keys().filter((key) => evicted.test(key))])
    expect(await explain(cache.namespace('n'), 'key')).toMatchObject({ state: 'invalidated', by })
  }),
)
