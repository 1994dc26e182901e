/** A read that sees replicas disagree updates those that are behind. */
import { expect, it } from 'vitest'
import { recordCommands } from '#kit/simulated/commands.js'
import { KEY_WRITES, onStandalone, recordOn, type SimulatedCache, type Standalone } from '#kit/simulated/standalone.js'

/** Makes a change that the first replica misses without anybody knowing, and then reads all replicas. */
async function diverge(
  { testbed, cache, second, openOnly }: Standalone,
  change: (cache: SimulatedCache) => Promise<unknown>,
): Promise<string | undefined> {
  await change(openOnly(second))
  const value = await cache.with({ consistency: 'all' }).get('key')
  await testbed.sleep(100)
  return value
}

it.each(['mtaio:key', 'mtaio#//tag:tag'])(
  'restores an entry with its TTL and tags on a replica that has evicted %s',
  (evicted) =>
    onStandalone({ servers: 2 }, async ({ testbed, cache, first, openOnly }) => {
      first.execute(['DEL', evicted])
      expect(await cache.get('key')).toBe('old')
      await testbed.sleep(100)
      expect(cache.getStats().repairs).toBe(1)
      expect(Number(first.execute(['PTTL', 'mtaio:key'])) / 3_600_000).toBeCloseTo(24)
      const reader = openOnly(first)
      expect(await reader.get('key')).toBe('old')
      await cache.deleteByTag('tag')
      expect(await reader.get('key')).toBeUndefined()
    }),
)

it.each<[string, (cache: SimulatedCache) => Promise<unknown>]>([
  ['set', (cache) => cache.set('key', 'new')],
  ['delete', (cache) => cache.delete('key')],
  ['deleteByTag', (cache) => cache.deleteByTag('tag')],
  ['expireByTag', (cache) => cache.expireByTag('tag')],
])('writes nothing if the replicas agree after %s', (_, change) =>
  onStandalone({ servers: 2 }, async ({ testbed, cache }) => {
    await change(cache)
    const writes = testbed.nodes.map((node) => recordCommands(node, KEY_WRITES))
    await cache.with({ consistency: 'all' }).get('key')
    await testbed.sleep(100)
    expect([writes.flat(), cache.getStats().repairs]).toEqual([[], 0])
  }),
)

it('replaces an older value with the newer one', () =>
  onStandalone({ servers: 2 }, async (setup) => {
    const { cache, first, openOnly } = setup
    expect(await diverge(setup, (other) => other.set('key', 'new'))).toBe('new')
    expect([await openOnly(first).get('key'), cache.getStats().repairs]).toEqual(['new', 1])
  }))

it('replaces a tombstone with a newer value', () =>
  onStandalone({ servers: 2 }, async (setup) => {
    const { cache, first, openOnly } = setup
    await cache.delete('key')
    expect(await diverge(setup, (other) => other.set('key', 'new'))).toBe('new')
    expect(await openOnly(first).get('key')).toBe('new')
  }))

it('replaces a deleted value with a tombstone', () =>
  onStandalone({ servers: 2 }, async (setup) => {
    const { cache, first } = setup
    expect(await diverge(setup, (other) => other.delete('key'))).toBeUndefined()
    expect([recordOn(first), cache.getStats().repairs]).toEqual(['<tombstone>', 1])
  }))

it.each(['deleteByTag', 'expireByTag'] as const)('removes a value only from the replica that missed %s', (method) =>
  onStandalone({ servers: 2 }, async (setup) => {
    const { first, second } = setup
    expect(await diverge(setup, (other) => other[method]('tag'))).toBeUndefined()
    expect([recordOn(first), recordOn(second)]).toEqual(['<none>', 'old'])
  }),
)

it("removes a value that's merely expired on a replica that missed the deletion of its tag", () =>
  onStandalone({ servers: 2 }, async (setup) => {
    const { cache, first } = setup
    await cache.expireByTag('tag')
    await diverge(setup, (other) => other.deleteByTag('tag'))
    expect(recordOn(first)).toBe('<none>')
  }))

it.each(['deleteByTag', 'expireByTag'] as const)(
  'hides the older value without copying a newer one that %s has invalidated',
  (method) =>
    onStandalone({ servers: 2 }, async (setup) => {
      const { first } = setup
      await diverge(setup, async (other) => {
        await other.set('key', 'new', { tags: ['new tag'] })
        await other[method]('new tag')
      })
      expect(recordOn(first)).toBe('<gap>')
    }),
)

it('a header read hides the older value, and a later full read copies the newer one', () =>
  onStandalone({ servers: 2 }, async ({ testbed, cache, first, second, openOnly }) => {
    const large = 'new'.repeat(200)
    await openOnly(second).set('key', large)
    expect(await cache.with({ consistency: 'all' }).has('key')).toBe(true)
    await testbed.sleep(100)
    expect(recordOn(first)).toBe('<gap>')
    expect(await cache.get('key')).toBe(large)
    await testbed.sleep(100)
    expect(recordOn(first)).toBe(large)
  }))
