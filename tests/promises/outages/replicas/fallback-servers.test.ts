/** While all of a key's replicas are down, the next server holds it for a short time. */
import { expect, it } from 'vitest'
import { delayCommands, interceptCommands } from '#kit/simulated/commands.js'
import { recordEvents } from '#kit/simulated/events.js'
import { failOnlyAtDeadlines, manyEntries, onStandalone, recordOn } from '#kit/simulated/standalone.js'
import { Placement } from '../../../../packages/distributed/src/redis/replicas/placement.js'
import { repair } from '../../../../packages/distributed/src/redis/replicas/repair/repair.js'

it.each(['set', 'add'] as const)(
  "a value that %s stores on a fallback server expires soon, and moves to the replicas when they're back",
  (method) =>
    onStandalone({ servers: 3 }, async ({ testbed, cache, first, second, third, open }) => {
      first.goDown()
      second.goDown()
      await (method === 'add' ? cache.with({ consistency: 'one' }) : cache)[method]('{key}added', 'value')
      expect(await open().get('{key}added')).toBe('value')
      expect(Number(third.execute(['PTTL', 'mtaio:{key}added'])) / 1000).toBeCloseTo(290, 0)
      testbed.network.heal()
      await testbed.sleep(5000)
      expect([first, second, third].map((node) => recordOn(node, '{key}added'))).toEqual(['value', 'value', '<none>'])
    }),
)

it('a value on a fallback server stays there until every replica has it', () =>
  onStandalone({ servers: 3 }, async ({ testbed, cache, first, second, third }) => {
    first.goDown()
    second.goDown()
    await cache.set('key', 'new')
    first.comeBack()
    await testbed.sleep(3000)
    expect([recordOn(first), recordOn(third)]).toEqual(['new', 'new'])
  }))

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
  onStandalone({ servers: 3, losesBystanders: 'the writer could reach none of their replicas' }, async (setup) => {
    const { testbed, cache, first, second, third } = setup
    first.goDown()
    second.goDown()
    await cache.set('{key}added', 'value')
    await cache.close()
    for (let i = 0; i < 60; i++) third.execute(['SET', `another program's ${i}`, ''])
    testbed.network.heal()
    // The scan of this server takes about 20 seconds.
    interceptCommands(third, /^SCAN/, (command, execute) => execute([...command.slice(0, -1), '1']))
    delayCommands(third, /^SCAN/, 300)
    await repair(testbed.client('operator').set)
    expect([first, second, third].map((node) => recordOn(node, '{key}added'))).toEqual(['value', 'value', '<none>'])
  }))

// The scan visits the servers in order, so it finds the copy before, between, or after the replicas' tombstones.
it.each(['n1:1', 'n2:1', 'n3:1'])(
  "a value on the fallback server %s doesn't return after deleteByPrefix, although its replicas have older tombstones",
  (fallback) =>
    onStandalone({ servers: 3 }, async ({ testbed, cache, open, keepBusy }) => {
      const placement = new Placement(testbed.nodes.map(({ id }) => id))
      const key = [...manyEntries(20).keys()].find((name) => placement.order(name)[2] === fallback)!
      await cache.set(key, 'old')
      await cache.delete(key)
      const writer = open('writer')
      await writer.start()
      for (const id of placement.order(key, 2)) testbed.network.cut('writer', id, 'both')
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
  onStandalone({ servers: 3, quorum: 'strict' }, async ({ cache, first, second, third }) => {
    first.goDown()
    second.goDown()
    await expect(cache.set('key', 'new')).rejects.toThrow('none of 2 nodes could answer')
    expect(recordOn(third)).toBe('<none>')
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
