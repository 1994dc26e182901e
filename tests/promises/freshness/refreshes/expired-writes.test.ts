/** A write must stop a slow forced load, even if its record has left the server by the time that load ends. */
import { describe, expect, it } from 'vitest'
import { beginLoad, inScenario, ONE_SERVER, REDIS_CLUSTER, TWO_REPLICAS } from '#kit/simulated/scenario.js'

const FORCE = { force: true } as const
/** Servers keep every record for 30 seconds, however short its TTL. */
const LONGER_THAN_A_RECORD = 33_000

describe.each([ONE_SERVER, REDIS_CLUSTER, TWO_REPLICAS])('on $name, a slow forced load', (deployment) => {
  it("doesn't undo an expired set after an earlier forced load has removed the key", () =>
    inScenario(deployment, async ({ testbed, cache, other }) => {
      const earlier = cache.getOrSet(
        'key',
        async ({ noStore }) => {
          await testbed.sleep(LONGER_THAN_A_RECORD)
          noStore()
          return 'private'
        },
        FORCE,
      )
      await testbed.sleep(100)
      const later = await beginLoad(cache, 'key', FORCE)
      await other.set('key', 'new', { ttl: 1 })
      await earlier
      await later.finish('old')
      expect(await other.get('key')).toBeUndefined()
    }))

  it("doesn't replace a value that was loaded after an expired set", () =>
    inScenario(deployment, async ({ testbed, cache, other }) => {
      const slow = await beginLoad(cache, 'key', FORCE)
      await other.set('key', 'new', { ttl: 1 })
      await testbed.sleep(LONGER_THAN_A_RECORD)
      await other.getOrSet('key', () => 'new')
      await slow.finish('old')
      expect(['new', undefined]).toContain(await other.get('key'))
    }))

  it('replaces a value that was loaded meanwhile if nothing else has changed the key', () =>
    inScenario(deployment, async ({ testbed, cache, other }) => {
      const slow = await beginLoad(cache, 'key', FORCE)
      await other.getOrSet('key', () => 'loaded')
      await testbed.sleep(LONGER_THAN_A_RECORD)
      await slow.finish('refreshed')
      expect(await other.get('key')).toBe('refreshed')
    }))
})
