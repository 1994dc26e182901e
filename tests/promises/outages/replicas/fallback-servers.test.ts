/** While a key's only replica is down, the next server holds it for a short time. Replicated keys don't do that. */
import { CacheConnectionError } from '@mtaio/exceptions'
import { expect, it } from 'vitest'
import { delayCommands, interceptCommands } from '#kit/simulated/commands.js'
import { recordEvents } from '#kit/simulated/events.js'
import {
  failOnlyAtDeadlines,
  manyEntries,
  onStandalone,
  recordOn,
  type SimulatedCache,
} from '#kit/simulated/standalone.js'
import { Placement } from '../../../../packages/distributed/src/redis/operations/placement.js'

it.each(['set', 'add'] as const)(
  "a value that %s stores on a fallback server expires soon, and moves to the key's server when that's back",
  (method) =>
    onStandalone({ servers: 2, replicationFactor: 1 }, async ({ testbed, cache, first, second, open }) => {
      first.goDown()
      await (method === 'add' ? cache.with({ consistency: 'one' }) : cache)[method]('{key}added', 'value')
      expect(await open().get('{key}added')).toBe('value')
      expect(Number(second.execute(['PTTL', 'mtaio:{key}added'])) / 1000).toBeCloseTo(290, 0)
      testbed.network.heal()
      await testbed.sleep(5000)
      expect([first, second].map((node) => recordOn(node, '{key}added'))).toEqual(['value', '<none>'])
    }),
)

it.each<[string, (cache: SimulatedCache) => Promise<unknown>]>([
  ['set', (cache) => cache.set('key', 'new')],
  ['delete', (cache) => cache.delete('key')],
  ['increment', (cache) => cache.with({ consistency: 'one' }).increment('{key}counter')],
  ['deleteByTag', (cache) => cache.deleteByTag('tag')],
  ['expireByTag', (cache) => cache.expireByTag('tag')],
  ['deleteByPrefix', (cache) => cache.deleteByPrefix('ke')],
  ['clear', (cache) => cache.namespace('other').clear()],
])('%s rejects if both replicas are down, and their other entries survive when its writer exits', (_, change) =>
  onStandalone({ servers: 3 }, async ({ testbed, cache, first, second, third, open, repair }) => {
    const entries = manyEntries(30)
    await cache.setMany(entries)
    first.goDown()
    second.goDown()
    await expect(change(cache)).rejects.toBeInstanceOf(CacheConnectionError)
    await cache.close()
    await testbed.sleep(60_000)
    testbed.endFailures()
    await repair()
    expect([await open().getMany(entries.keys()), recordOn(third)]).toEqual([entries, '<none>'])
  }),
)

it('an invalidation that was rejected with two of three servers down reaches them if its writer keeps running', () =>
  onStandalone({ servers: 3 }, async ({ testbed, cache, first, second, open }) => {
    first.goDown()
    second.goDown()
    await expect(cache.deleteByTag('tag')).rejects.toMatchObject({ code: 'QUORUM', required: 2, acknowledged: 1 })
    testbed.endFailures()
    await testbed.sleep(3000)
    expect(await open().get('key')).toBeUndefined()
  }))

it.each([
  { servers: 3, replicationFactor: 1 },
  { servers: 4, replicationFactor: 3 },
])('an invalidation succeeds with two of $servers servers down and $replicationFactor replicas', (layout) =>
  onStandalone(layout, async ({ testbed, cache, first, second, open }) => {
    first.goDown()
    second.goDown()
    await cache.deleteByTag('tag')
    testbed.endFailures()
    await testbed.sleep(3000)
    expect(await open().get('key')).toBeUndefined()
  }),
)

it('a value that has been on a fallback server for over 25 seconds is dropped instead of moved', () =>
  onStandalone({ servers: 2, replicationFactor: 1 }, async ({ testbed, cache, first, second, open }) => {
    first.goDown()
    await cache.set('key', 'new')
    await testbed.sleep(26_000)
    first.comeBack()
    await testbed.sleep(3000)
    expect([await open().get('key'), recordOn(second)]).toEqual([undefined, '<none>'])
  }))

it("a value that's expired by tag on a fallback server isn't moved", () =>
  onStandalone({ servers: 2, replicationFactor: 1 }, async ({ testbed, cache, first, second, open, openOnly }) => {
    first.goDown()
    await cache.set('key', 'new', { tags: ['new tag'] })
    await openOnly(second).expireByTag('new tag')
    first.comeBack()
    await testbed.sleep(3000)
    expect(await open().get('key')).toBeUndefined()
  }))

it.each(['set', 'getOrSet'])(
  "a later outage doesn't bring back a value that %s stored on a fallback server",
  (method) =>
    onStandalone({ servers: 2, replicationFactor: 1 }, async ({ client, cache, first, open }) => {
      first.goDown()
      await (method === 'set' ? cache.set('key', 'stale') : cache.getOrSet('key', () => 'stale'))
      expect(await open().get('key')).toBe('stale')
      client.process.die()
      first.comeBack()
      await open().set('key', 'new')
      expect(recordOn(first)).toBe('new')
      first.goDown()
      expect(await open().get('key')).toBeUndefined()
    }),
)

it('another client moves the values from a fallback server after their writer has exited', () =>
  onStandalone({ servers: 2, replicationFactor: 1 }, async ({ cache, first, second, open, keepBusy }) => {
    first.goDown()
    await cache.set('{key}added', 'value')
    await cache.delete('key')
    await cache.close()
    first.comeBack()
    const reader = open()
    const { errors } = recordEvents(reader)
    expect(await reader.get('key')).toBeUndefined()
    await keepBusy(reader, 4000)
    expect([recordOn(first, '{key}added'), recordOn(second, '{key}added')]).toEqual(['value', '<none>'])
    expect([recordOn(first), recordOn(second)]).toEqual(['<tombstone>', '<none>'])
    expect(errors).toMatchObject([{ message: expect.stringContaining('that were older than those changes') }])
  }))

it('repair() waits while a slow fallback server hands off the values of a writer that has exited', () =>
  onStandalone({ servers: 2, replicationFactor: 1, losesBystanders: 'their server missed a write' }, async (setup) => {
    const { testbed, cache, first, second, repair } = setup
    first.goDown()
    await cache.set('{key}added', 'value')
    await cache.close()
    for (let i = 0; i < 60; i++) second.execute(['SET', `another program's ${i}`, ''])
    testbed.network.heal()
    // The scan of this server takes about 20 seconds.
    interceptCommands(second, /^SCAN/, (command, execute) => execute([...command.slice(0, -1), '1']))
    delayCommands(second, /^SCAN/, 300)
    await repair()
    expect([first, second].map((node) => recordOn(node, '{key}added'))).toEqual(['value', '<none>'])
  }))

// The scan visits the servers in order, so it finds the copy before or after the tombstone.
it.each(['n1:1', 'n2:1'])(
  "a value on the fallback server %s doesn't return after deleteByPrefix, although its own server has an older tombstone",
  (fallback) =>
    onStandalone({ servers: 2, replicationFactor: 1 }, async ({ testbed, cache, open, keepBusy }) => {
      const placement = new Placement(testbed.nodes.map(({ id }) => id))
      const key = [...manyEntries(20).keys()].find((name) => placement.order(name)[1] === fallback)!
      await cache.set(key, 'old')
      await cache.delete(key)
      const writer = open('writer')
      await writer.start()
      testbed.network.cut('writer', placement.order(key)[0]!, 'both')
      await keepBusy(writer, 3000)
      await writer.set(key, 'new')
      expect(recordOn(testbed.node(fallback), key)).toBe('new')

      await cache.deleteByPrefix('entry ')
      testbed.network.heal()
      await keepBusy(writer, 5000)
      expect([await writer.get(key), await open().get(key)]).toEqual([undefined, undefined])
    }),
)

it('a strict quorum never writes to a fallback server', () =>
  onStandalone({ servers: 2, replicationFactor: 1, quorum: 'strict' }, async ({ cache, first, second }) => {
    first.goDown()
    await expect(cache.set('key', 'new')).rejects.toBeInstanceOf(CacheConnectionError)
    expect(recordOn(second)).toBe('<none>')
  }))

it('a write moves to a fallback server as soon as its hanging replica is marked as down', () =>
  onStandalone({ servers: 2, replicationFactor: 1 }, async ({ testbed, cache, first, second }) => {
    failOnlyAtDeadlines(testbed)
    first.process.stop()
    const writing = testbed.durationOf(cache.set('key', 'new'))
    await testbed.sleep(500)
    await cache.get('{key}absent')
    expect(await writing).toBeLessThan(600)
    expect(recordOn(second)).toBe('new')
  }))
