/** A full Redis Cluster keeps active sessions alive, as one server does. */
import { expect, it } from 'vitest'
import { inScenario, REDIS_CLUSTER } from '#kit/simulated/scenario.js'

it('touch renews a tagged entry on a full cluster', () =>
  inScenario(REDIS_CLUSTER, async ({ testbed, node, cache, other }) => {
    await cache.set('{t}key', 'session', { ttl: '1m', tags: ['user'] })
    node.refusal = 'OOM'
    expect(await cache.touch('{t}key', '1h')).toBe(true)
    await testbed.sleep(120_000)
    expect(await other.get('{t}key')).toBe('session')
  }))
