/** One replica decides each increment and conditional write, so it must be up to date first. */

import type { Cache } from '@mtaio/core'
import { describe, expect, it } from 'vitest'
import { isAtomicPlan } from '#kit/simulated/atomic-plan.js'
import { delayCommands, loseReplies, recordCommands, rejectCommands } from '#kit/simulated/commands.js'
import {
  KEY_WRITES,
  MAJORITY,
  NOTE_POLLS,
  onStandalone,
  recordOn,
  type SimulatedCache,
} from '#kit/simulated/standalone.js'
import type { SimulatedNode } from '#kit/simulated/virtual-time.js'
import { INCREMENT } from '../../../packages/distributed/src/redis/format/scripts.js'
import type { Command } from '../../../packages/distributed/src/redis/transport/protocol/reply.js'

const increment = (cache: SimulatedCache): Promise<number> =>
  (cache as unknown as Cache<number>).increment('{key}count')

const incrementAnywhere = (cache: SimulatedCache): Promise<number> => increment(cache.with({ consistency: 'one' }))

const UNCONFIRMED = { code: 'UNCONFIRMED', message: expect.stringContaining("consistency: 'one'") }

const isIncrement = (command: Command): boolean => command[1] === INCREMENT.sha1

const COUNTER_WRITES = /^EVALSHA.*\{key\}count/

it('an increment sends one command to each replica, and both have the sum when it returns', () =>
  onStandalone({ servers: 2 }, async ({ cache, first, second, openOnly }) => {
    await increment(cache)
    delayCommands(second, COUNTER_WRITES, 40)
    const commands = [first, second].map((node) => recordCommands(node))
    expect(await increment(cache)).toBe(2)
    expect(commands.map(({ length }) => length)).toEqual([1, 1])
    expect(await openOnly(second).get('{key}count')).toBe(2)
  }))

it.each([{ servers: 2 }, { servers: 3, replicationFactor: 1 }, MAJORITY])(
  'an increment rejects while its first replica is down, and changes nothing (%o)',
  (layout) =>
    onStandalone(layout, async ({ testbed, cache, first, open }) => {
      await increment(cache)
      first.goDown()
      await expect(increment(cache)).rejects.toMatchObject({ ...UNCONFIRMED, node: first.id })
      expect(await testbed.durationOf(increment(cache).catch(() => undefined))).toBeLessThan(200)
      first.comeBack()
      await testbed.sleep(3000)
      expect([await increment(open()), await increment(cache)]).toEqual([2, 3])
    }),
)

it('an increment waits out a brief outage of its first replica', () =>
  onStandalone({ servers: 2 }, async ({ testbed, cache, first }) => {
    await increment(cache)
    first.goDown()
    testbed.time.schedule(() => first.comeBack(), 300)
    expect(await increment(cache)).toBe(2)
  }))

it('a counter continues while its second replica is down, even for a new client', () =>
  onStandalone({ servers: 2 }, async ({ cache, second, open }) => {
    await increment(cache)
    second.goDown()
    expect([await increment(cache), await increment(open())]).toEqual([2, 3])
  }))

it('an increment rejects if its first replica has restarted, until the other one can be asked', () =>
  onStandalone({ servers: 2 }, async ({ testbed, cache, first, second }) => {
    await increment(cache)
    second.goDown()
    first.restartEmpty()
    await expect(increment(cache)).rejects.toMatchObject(UNCONFIRMED)
    second.comeBack()
    await testbed.sleep(3000)
    expect(await increment(cache)).toBe(2)
  }))

it("an increment rejects if its first replica has missed a write, and the other one can't be asked", () =>
  onStandalone({ servers: 2 }, async ({ testbed, cache, first, second, open }) => {
    const other = open()
    await increment(other)
    testbed.network.cut('main', first.id, 'both')
    await (cache as unknown as Cache<number>).set('{key}count', 100)
    await testbed.sleep(2000)
    await other.get('key')
    testbed.network.cut('other', second.id, 'both')
    await expect(increment(other)).rejects.toMatchObject(UNCONFIRMED)
    testbed.network.heal()
    await testbed.sleep(3000)
    expect(await increment(other)).toBe(101)
  }))

it("with consistency: 'one', a counter continues through an outage of its first replica, even with a strict quorum", () =>
  onStandalone({ servers: 2, quorum: 'strict' }, async ({ testbed, cache, first, open }) => {
    await increment(cache)
    first.goDown()
    expect(await incrementAnywhere(cache)).toBe(2)
    first.comeBack()
    await testbed.sleep(3000)
    expect(await increment(open())).toBe(3)
  }))

describe.each(['the same', 'a new'])('for %s client', (which) => {
  it.each<[string, (node: SimulatedNode) => unknown]>([
    ['evicts it', (node) => node.execute(['DEL', 'mtaio:{key}count'])],
    ['restarts empty', (node) => node.restartEmpty()],
    ['restarts from a snapshot', (node) => node.restartFromSnapshot()],
  ])('a counter continues after its first replica %s', (_, fail) =>
    onStandalone({ servers: 2 }, async ({ cache, first, second, open }) => {
      await cache.delete('{key}count')
      first.takeSnapshot()
      await increment(cache)
      await increment(cache)
      // The simulated network may reorder commands, but a connection delivers the repair before the increment.
      delayCommands(first, isIncrement, 5)
      delayCommands(second, /^SCAN/, 1000)
      fail(first)
      expect(await increment(which === 'a new' ? open() : cache)).toBe(3)
    }),
  )
})

it.each(['readable', 'unreadable'])(
  'a counter continues from an increment that its first replica missed, if the notes are %s',
  (notes) =>
    onStandalone({ servers: 2 }, async ({ testbed, client, cache, first, second, open }) => {
      const other = open()
      await increment(other)
      first.goDown()
      await incrementAnywhere(cache)
      client.process.die()
      first.comeBack()
      await testbed.sleep(2000)
      delayCommands(first, isIncrement, 5)
      if (notes === 'unreadable') rejectCommands(second, NOTE_POLLS, 'ERR try later')
      expect(await increment(other)).toBe(3)
    }),
)

it("an increment whose response is lost rejects, and isn't repeated on the other replica", () =>
  onStandalone({ servers: 2 }, async ({ cache, first, second, openOnly }) => {
    await increment(cache)
    loseReplies(first, COUNTER_WRITES, { by: 'hang-up', times: 1 })
    await expect(increment(cache)).rejects.toMatchObject({ code: 'UNKNOWN_OUTCOME', node: first.id })
    expect(await openOnly(second).get('{key}count')).toBe(1)
  }))

it("an increment doesn't build on a counter whose deletion is still queued", () =>
  onStandalone({ servers: 1 }, async ({ cache, first }) => {
    await increment(cache)
    first.goDown()
    await expect(cache.with({ timeout: '100ms' }).delete('{key}count')).rejects.toThrow('refuses connections')
    first.comeBack()
    expect(await increment(cache)).toBe(1)
  }))

it('an increment first tests a connection that has been idle for over 30 seconds', () =>
  onStandalone({ servers: 1 }, async ({ testbed, cache, first }) => {
    const pings = recordCommands(first, /^PING/)
    for (const idle of [20_000, 20_000]) await testbed.sleep(idle).then(() => increment(cache))
    expect(pings).toHaveLength(0)
    await testbed.sleep(31_000)
    expect([await increment(cache), pings.length]).toEqual([3, 1])
  }))

it("with consistency: 'one', an increment moves on if the idle connection to the first replica is dead", () =>
  onStandalone({ servers: 2 }, async ({ testbed, cache, first }) => {
    await increment(cache)
    await testbed.sleep(31_000)
    testbed.network.cut('main', first.id, 'both')
    expect(await incrementAnywhere(cache)).toBe(2)
  }))

it('a commit conflicts with a change that its first replica lost in a restart', () =>
  onStandalone({ servers: 2 }, async ({ cache, first, second, open }) => {
    const txn = cache.transaction()
    await txn.set('key', `${await txn.get('key')}, changed`)
    first.takeSnapshot()
    await open().set('key', 'new')
    delayCommands(first, (command) => isAtomicPlan(command, 'mtaio:key') === true, 5)
    delayCommands(second, /^SCAN/, 1000)
    first.restartFromSnapshot()
    await expect(txn.commit()).rejects.toMatchObject({ code: 'CONFLICT' })
    expect(await open().get('key')).toBe('new')
  }))

it('a commit conflicts if the entry that it read was replaced, and the replacement is gone', () =>
  onStandalone({ servers: 2 }, async ({ testbed, cache, open }) => {
    const txn = cache.transaction()
    await txn.set('key', `${await txn.get('key')}, changed`)
    await open().set('key', 'new')
    for (const node of testbed.nodes) node.execute(['DEL', 'mtaio:key'])
    await expect(txn.commit()).rejects.toMatchObject({ code: 'CONFLICT' })
  }))

it('a commit and a take succeed if only their first replica has evicted the entry', () =>
  onStandalone({ servers: 2 }, async ({ cache, first }) => {
    const txn = cache.transaction()
    await txn.set('key', `${await txn.get('key')}, changed`)
    first.execute(['DEL', 'mtaio:key'])
    await txn.commit()
    first.mishapOf = (command) => {
      if (isAtomicPlan(command, 'mtaio:key')) first.execute(['DEL', 'mtaio:key'])
      return undefined
    }
    expect(await cache.take('key')).toBe('old, changed')
  }))

it('a commit is sent again if its response is lost', () =>
  onStandalone({ servers: 1 }, async ({ cache, first, open }) => {
    const lost = loseReplies(first, KEY_WRITES, { times: 1 })
    await cache.transaction(async (txn) => txn.set('key', `${await txn.get('key')}, changed`))
    expect([lost.count, await open().get('key')]).toEqual([1, 'old, changed'])
  }))

it("a commit that's rejected until its deadline reports that error and keeps the old value", () =>
  onStandalone({ servers: 1 }, async ({ testbed, cache, first, open, keepBusy }) => {
    testbed.network.useLink({ operationTimeout: 2000, roundTrip: 150 })
    await keepBusy(cache, 3000)
    const rejection = rejectCommands(first, KEY_WRITES, 'READONLY not a master')
    await expect(cache.transaction((txn) => txn.set('key', 'new'))).rejects.toMatchObject({ code: 'READONLY' })
    expect(rejection.count).toBeLessThan(50)
    rejection.stop()
    await testbed.sleep(3000)
    expect(await open().get('key')).toBe('old')
  }))

it("a commit isn't sent to a hanging server that's marked as down, so the old value stays", () =>
  onStandalone({ servers: 1 }, async ({ testbed, cache, first, open }) => {
    const txn = cache.with({ timeout: 1 }).transaction()
    await txn.set('key', 'new')
    first.process.stop()
    await expect(cache.with({ timeout: 0.6 }).get('absent')).rejects.toThrow()
    await expect(txn.commit()).rejects.toMatchObject({ name: 'CacheTimeoutError' })
    first.process.resume()
    await testbed.sleep(3000)
    expect(await open().get('key')).toBe('old')
  }))

it('with two replicas, a commit takes no lock, and applies nothing while one is down', () =>
  onStandalone({ servers: 2 }, async ({ testbed, cache, first, second, open }) => {
    const locks = recordCommands(first, /\/\/commit\//)
    await cache.transaction((txn) => txn.set('key', 'new'))
    expect(locks).toEqual([])
    second.goDown()
    await cache.get('absent')
    await expect(cache.transaction((txn) => txn.set('key', 'newer'))).rejects.toMatchObject({
      name: 'CacheQuorumError',
      required: 2,
      acknowledged: 1,
      causes: new Map([[second.id, expect.any(Error)]]),
    })
    second.comeBack()
    await testbed.sleep(3000)
    expect(await open().get('key')).toBe('new')
  }))

it('a commit retries its lock after a dropped connection, and releases it everywhere', () =>
  onStandalone(MAJORITY, async ({ testbed, cache, first, second, open }) => {
    first.goDown()
    loseReplies(second, /\/\/commit\//, { by: 'hang-up', times: 1 })
    await cache.transaction((txn) => txn.set('key', 'new'))
    await testbed.sleep(20)
    expect(testbed.nodes.filter(({ engine }) => engine.peek('mtaio//commit/key'))).toEqual([])
    expect(await open().get('key')).toBe('new')
  }))

it("a commit waits for another client's lock, but reports a changed key immediately", () =>
  onStandalone(MAJORITY, async ({ testbed, cache, first, open }) => {
    const other = open()
    const txn = other.transaction()
    await txn.set('key', `${await txn.get('key')}, changed`)
    delayCommands(first, KEY_WRITES, 100, { times: 1 })
    const holding = cache.transaction((each) => each.set('key', 'new'))
    await testbed.sleep(30)
    expect(await testbed.durationOf(other.transaction((each) => each.set('{key}other', 'value')))).toBeGreaterThan(70)
    await holding
    expect(await testbed.durationOf(expect(txn.commit()).rejects.toMatchObject({ code: 'CONFLICT' }))).toBeLessThan(100)
  }))

it('a counter continues while its first replica, restored from a snapshot, still awaits its resync', () =>
  onStandalone({ servers: 2 }, async ({ cache, first, second, keepBusy }) => {
    await cache.delete('{key}count')
    first.takeSnapshot()
    await increment(cache)
    delayCommands(first, isIncrement, 5)
    rejectCommands(second, /^SCAN/, 'ERR try later')
    first.restartFromSnapshot()
    await keepBusy(cache, 2000)
    expect(await increment(cache)).toBe(2)
  }))

it('deleting a counter waits for a slow first replica, which runs the increments', () =>
  onStandalone(MAJORITY, async ({ cache, first }) => {
    await increment(cache)
    delayCommands(first, COUNTER_WRITES, 200)
    await cache.delete('{key}count')
    expect(recordOn(first, '{key}count')).toBe('<tombstone>')
  }))
