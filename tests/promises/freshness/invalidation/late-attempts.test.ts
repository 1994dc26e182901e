/** A write that has timed out and been resent may still be on its way. It must not undo a later `clear`. */
import { expect, it } from 'vitest'
import { delayCommands } from '#kit/simulated/commands.js'
import { beginLoad, inScenario, ONE_SERVER, REDIS_CLUSTER } from '#kit/simulated/scenario.js'

it.each([ONE_SERVER, REDIS_CLUSTER])("a set's first attempt that arrives after a clear has no effect on $name", (on) =>
  inScenario(on, async ({ testbed, node, cache, other }) => {
    const firstAttempt = delayCommands(node, /^EVALSHA .*mtaio\/n:key/, 4000, { times: 1 })
    await cache.namespace('n').set('key', 'cleared')
    await other.namespace('n').clear()
    await testbed.sleep(5000)
    expect(firstAttempt.count).toBe(1)
    expect(await other.namespace('n').get('key')).toBeUndefined()
  }),
)

it('in a Redis Cluster, a cleared entry leaves nothing behind after ten seconds', () =>
  inScenario(REDIS_CLUSTER, async ({ testbed, node, cache }) => {
    await cache.namespace('n').set('key', 'cleared', { ttl: Number.POSITIVE_INFINITY })
    await cache.namespace('n').clear()
    await testbed.sleep(10_100)
    expect(node.engine.execute(['EXISTS', 'mtaio/n:key'])).toBe(0)
  }))

it("in a Redis Cluster, a load that has read a cleared entry is stored, although that's swept meanwhile", () =>
  inScenario(REDIS_CLUSTER, async ({ testbed, node, cache, other }) => {
    await cache.namespace('n').set('key', 'cleared')
    delayCommands(node, /^SCAN .*mtaio\/n\[/, 100, { times: 1 })
    await cache.namespace('n').clear()
    const load = await beginLoad(other.namespace('n'), 'key')
    await testbed.sleep(1000)
    await load.finish('loaded')
    expect(await cache.namespace('n').get('key')).toBe('loaded')
  }))
