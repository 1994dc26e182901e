/** A TTL renewal replaces only a record's header. That must not cost the entry when one of its replicas restarts. */
import { describe, expect, it } from 'vitest'
import { delayCommands } from '#kit/simulated/commands.js'
import {
  KEY_WRITES,
  type Layout,
  MAJORITY,
  onStandalone,
  type SimulatedCache,
  type Standalone,
} from '#kit/simulated/standalone.js'
import type { SimulatedNode } from '#kit/simulated/virtual-time.js'

/** Too long for a header read to return it in full. */
const LARGE = 'x'.repeat(400)
const TWO: Layout = { servers: 2 }

type Call = (cache: SimulatedCache) => Promise<unknown>

function restart(node: SimulatedNode): void {
  node.takeSnapshot()
  node.restartFromSnapshot()
}

describe.each<[string, Layout]>([
  ['two replicas', TWO],
  ['three replicas', { servers: 3, replicationFactor: 3 }],
  ['majority quorums', MAJORITY],
])('with %s', (_, layout) => {
  describe.each<[string, Call]>([
    ['a touch', (cache) => cache.touch('key', '1h')],
    ['a sliding read', (cache) => cache.get('key')],
    ["a transaction's touch", (cache) => cache.transaction((txn) => txn.touch('key', '1h'))],
    ['a failed refresh', (cache) => cache.getOrSet('key', () => Promise.reject(), { force: true }).catch(() => {})],
  ])('if only the restarted replica has %s', (_, renew) => {
    it.each<[string, Call]>([
      ['the resync', (cache) => cache.get('{key}absent')],
      ['a read', async (cache) => expect(await cache.with({ consistency: 'all' }).get('key')).toBe(LARGE)],
      ['a header read', async (cache) => expect(await cache.with({ consistency: 'all' }).has('key')).toBe(true)],
    ])('the entry survives %s', (_, compare) =>
      onStandalone(layout, async ({ testbed, cache, first, openOnly, keepBusy }) => {
        await cache.set('key', LARGE, { sliding: 60, tags: ['tag'] })
        await testbed.sleep(20_000)
        await renew(openOnly(first))
        restart(first)
        await compare(cache)
        await keepBusy(cache, 2000)
        for (const node of testbed.nodes) expect(await openOnly(node).peek('key')).toBe(LARGE)
      }),
    )
  })

  it.each<[string, Call]>([
    ['delete', (cache) => cache.delete('key')],
    ['take', (cache) => cache.take('key')],
    ['expire', (cache) => cache.expire('key')],
    ['deleteByTag', (cache) => cache.deleteByTag('tag')],
    ['expireByTag', (cache) => cache.expireByTag('tag')],
  ])("a renewal in a snapshot doesn't undo a later %s", (_, remove) =>
    onStandalone(layout, async ({ cache, first, openOnly, keepBusy }) => {
      await openOnly(first).touch('key', '1h')
      first.takeSnapshot()
      await remove(cache)
      first.restartFromSnapshot()
      expect(await cache.with({ consistency: 'all' }).get('key')).toBeUndefined()
      await keepBusy(cache, 2000)
      expect(await cache.get('key')).toBeUndefined()
    }),
  )

  it("a renewal in a snapshot doesn't undo a TTL that was shortened during the outage", () =>
    onStandalone(layout, async ({ cache, first, openOnly, keepBusy }) => {
      const keys = Array.from({ length: 10 }, (_, i) => `{key}${i}`)
      const ahead = openOnly(first)
      for (const key of keys) await cache.set(key, LARGE, '1h')
      for (const [i, key] of keys.entries()) await ahead.touch(key, 7200 + i)
      first.takeSnapshot()
      first.goDown()
      for (const [i, key] of keys.entries()) await cache.touch(key, 60 - i)
      first.restartFromSnapshot()
      first.comeBack()
      await keepBusy(cache, 5000)
      for (const key of keys) expect(await cache.ttl(key)).toBeLessThan(60)
    }))
})

it("doesn't mistake a snapshot's loaded value for a renewal of a later one", () =>
  onStandalone(TWO, async ({ testbed, cache, first }) => {
    const keys = Array.from({ length: 10 }, (_, i) => `{key}${i}`)
    const load = (value: string) => Promise.all(keys.map((key) => cache.getOrSet(key, () => value)))
    await load('old')
    first.takeSnapshot()
    await cache.deleteMany(keys)
    await testbed.sleep(310_000)
    await load('new')
    first.restartFromSnapshot()
    expect([...(await cache.with({ consistency: 'all' }).getMany(keys)).values()]).not.toContain('old')
  }))

it('a resync copies an entry again if a renewal has overtaken the copy', () =>
  onStandalone(TWO, async ({ testbed, cache, first, second, openOnly, keepBusy }) => {
    restart(second)
    const copies = delayCommands(second, KEY_WRITES, 40, { times: 1 })
    await cache.get('{key}absent')
    while (copies.count === 0) await testbed.sleep(1)
    await cache.touch('key', '1h')
    await keepBusy(cache, 2000)
    expect([await openOnly(first).get('key'), await openOnly(second).get('key')]).toEqual(['old', 'old'])
  }))

/** Lets two clients touch a key so that each wins on a different replica. */
async function splitTouches({ testbed, cache, second }: Standalone, other: SimulatedCache, key: string): Promise<void> {
  // Start early in a second, so that both calls fall within it.
  await testbed.sleep(1100 - (testbed.time.now % 1000))
  delayCommands(second, /^EVALSHA/, 30, { times: 1 })
  await Promise.all([cache.touch(key, '1h'), testbed.sleep(1).then(() => other.touch(key, '1h'))])
  await testbed.sleep(100)
}

it('a touch that follows concurrent ones reaches every replica', () =>
  onStandalone(TWO, async (setup) => {
    const { testbed, cache, second, open, openOnly } = setup
    const [other, reader] = [open(), openOnly(second)]
    await other.start()
    for (let i = 0; i < 20; i++) {
      const key = `{key}${i}`
      await cache.set(key, 'value')
      await splitTouches(setup, other, key)
      await cache.touch(key, 60)
      await testbed.sleep(10)
      expect(await reader.ttl(key)).toBeLessThan(61)
    }
  }))

it.each<[string, Layout, number, (touch: number) => number]>([
  ['shorten the TTL on one server', { servers: 1 }, 1, (touch) => 3600 - 2 * touch],
  ['repeat one TTL on two replicas', TWO, 6, () => 7200],
])('a forced load is cached after 200 touches that %s', (_, layout, keys, ttlOf) =>
  onStandalone(layout, async ({ cache, open }) => {
    const other = open()
    const refresh = async (key: string, offset: number) => {
      await cache.set(key, 'old', '2h')
      const load = async () => {
        for (let i = 0; i < 200; i++) await other.touch(key, ttlOf(i) + offset)
        return 'new'
      }
      await cache.getOrSet(key, load, { force: true })
      return cache.get(key)
    }
    const values = await Promise.all(Array.from({ length: keys }, (_, i) => refresh(`{key}${i}`, 10 * i)))
    expect(values).toEqual(Array(keys).fill('new'))
  }),
)
