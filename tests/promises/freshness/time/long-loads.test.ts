/** Servers forget a short-lived record after 30 seconds and a deletion after five minutes, but a load can take longer. */
import { expect, it } from 'vitest'
import { recordCommands, rejectCommands } from '#kit/simulated/commands.js'
import { beginLoad, inScenario, ONE_SERVER } from '#kit/simulated/scenario.js'

const PATIENT = { timeout: '1h' }
const CHECK = /^GETRANGE mtaio:key/

it('a one-minute load is cached, and its key is polled only while it runs', () =>
  inScenario(ONE_SERVER, async ({ testbed, node, cache, other }) => {
    const checks = recordCommands(node, CHECK)
    const load = await beginLoad(cache, 'key', PATIENT)
    await testbed.sleep(61_000)
    expect(checks.length).toBeGreaterThanOrEqual(6)
    expect(checks.splice(0).length).toBeLessThanOrEqual(12)
    await load.finish('loaded')
    await testbed.sleep(30_000)
    expect(checks).toEqual([])
    expect(await other.get('key')).toBe('loaded')
  }))

it.each([false, true])("a load isn't cached if a newer value has come and expired (force: %s)", (force) =>
  inScenario(ONE_SERVER, async ({ testbed, cache, other }) => {
    const load = await beginLoad(cache, 'key', { ...PATIENT, force })
    await other.set('key', 'newer', 1)
    await testbed.sleep(45_000)
    await load.finish('stale')
    expect(await other.get('key')).toBeUndefined()
  }),
)

it.each([
  { outcome: "isn't cached if the key has no record", hasRecord: false, cached: undefined },
  { outcome: 'is cached if the earlier record shows that nothing was written', hasRecord: true, cached: 'loaded' },
])('a load whose polls fail for 40 seconds $outcome', ({ hasRecord, cached }) =>
  inScenario(ONE_SERVER, async ({ testbed, node, cache, other }) => {
    if (hasRecord) await cache.delete('key')
    const load = await beginLoad(cache, 'key', PATIENT)
    const failure = rejectCommands(node, CHECK, 'ERR try later')
    await testbed.sleep(41_000)
    failure.stop()
    await load.finish('loaded')
    expect(await other.get('key')).toBe(cached)
  }),
)

it('after five minutes, a forced load is no longer polled or cached, but still removes the stale value', () =>
  inScenario(ONE_SERVER, async ({ testbed, node, cache, other }) => {
    await cache.set('key', 'stale', '1h')
    const load = await beginLoad(cache, 'key', { ...PATIENT, force: true })
    await testbed.sleep(301_000)
    const checks = recordCommands(node, CHECK)
    await testbed.sleep(20_000)
    expect(checks).toEqual([])
    await load.finish('too old')
    expect(await other.get('key')).toBeUndefined()
  }))

it('a slow forced load is cached if a later one is still running', () =>
  inScenario(ONE_SERVER, async ({ testbed, cache, other }) => {
    await cache.set('key', 'stale')
    const load = await beginLoad(cache, 'key', { ...PATIENT, force: true })
    await beginLoad(other, 'key', { ...PATIENT, force: true })
    await testbed.sleep(40_000)
    await load.finish('loaded')
    expect(await cache.get('key')).toBe('loaded')
  }))

it("a load is cached although its tag's marker expired with the previous entry", () =>
  inScenario(ONE_SERVER, async ({ testbed, node, cache, other }) => {
    await cache.set('key', 'expired', { ttl: 1, tags: ['tag'] })
    await testbed.sleep(Number(node.engine.execute(['PTTL', 'mtaio#//tag:tag'])) - 1000)
    const load = await beginLoad(cache, 'key', { tags: ['tag'] })
    await testbed.sleep(2000)
    await load.finish('loaded')
    expect(await other.get('key')).toBe('loaded')
  }))
