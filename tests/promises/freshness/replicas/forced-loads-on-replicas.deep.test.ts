/** Replicas can receive concurrent writes in different orders. That must not let an older value outlast a forced load. */

import { describe, expect, it } from 'vitest'
import { delayCommands, interceptCommands, recordCommands } from '#kit/simulated/commands.js'
import { beginLoad } from '#kit/simulated/scenario.js'
import { carries, interceptSends } from '#kit/simulated/sends.js'
import {
  failOnlyAtDeadlines,
  KEY_READS,
  KEY_WRITES,
  MAJORITY,
  onStandalone,
  recordOn,
  type SimulatedCache,
  type Standalone,
} from '#kit/simulated/standalone.js'
import type { SimulatedNode } from '#kit/simulated/virtual-time.js'

const FORCE = { force: true, tags: ['tag'] }
const PAIR = { servers: 2 }
const fail = (): Promise<never> => Promise.reject(new Error('the database is down'))

const TICKET_WRITES = /^EVALSHA.* mtaio\/\/ticket:key( |$)/

function evictBeforeTicket(node: SimulatedNode): void {
  interceptCommands(
    node,
    TICKET_WRITES,
    (command, execute) => {
      execute(['DEL', 'mtaio:key'])
      return execute(command)
    },
    { times: 1 },
  )
}

describe.each([PAIR, MAJORITY])('a forced load on $servers replicas', (layout) => {
  it.each([
    [150, '2s'],
    [280, '2s'],
    [350, '20s'],
  ])('keeps its result if a failing one reaches the first replica %i ms late, with a timeout of %s', (delay, timeout) =>
    onStandalone({ ...layout, operationTimeout: timeout }, async ({ testbed, cache, first, open }) => {
      failOnlyAtDeadlines(testbed)
      const other = open()
      for (let i = 0; i < 20; i++) await other.get('key')
      const earlier = await beginLoad(cache, 'key', FORCE)
      delayCommands(first, TICKET_WRITES, delay, { times: 1 })
      const later = other.getOrSet('key', fail, FORCE).catch(() => undefined)
      await testbed.sleep(delay - 60)
      await earlier.finish('new')
      await later
      expect(await other.with({ consistency: 'all' }).get('key')).toBe('new')
    }),
  )

  it.each(['500ms', '1s', '2s'])('stores its result if the first replica hangs, with a timeout of %s', (timeout) =>
    onStandalone({ ...layout, operationTimeout: timeout }, async ({ testbed, cache, first, second }) => {
      failOnlyAtDeadlines(testbed)
      const load = await beginLoad(cache, 'key', FORCE)
      testbed.network.isolate(first.id)
      await load.finish('new')
      expect(recordOn(second)).toBe('new')
    }),
  )

  it.each([40, 80])('stores its result if the first replica hangs, and the others are %i ms away', (distance) =>
    onStandalone(layout, async ({ testbed, first, second, open }) => {
      failOnlyAtDeadlines(testbed)
      for (const node of testbed.nodes) if (node !== first) delayCommands(node, /./, distance)
      const other = open()
      for (let i = 0; i < 20; i++) await other.get('key')
      delayCommands(first, KEY_WRITES, Number.POSITIVE_INFINITY)
      await other.getOrSet('key', () => 'new', FORCE)
      await testbed.sleep(500)
      expect(recordOn(second)).toBe('new')
    }),
  )

  it('keeps the latest result of calls less than a round trip apart, if the timeout is 25 round trips', () =>
    onStandalone({ ...layout, operationTimeout: '1s' }, async ({ testbed, cache, open }) => {
      testbed.network.useLink({ roundTrip: 40, operationTimeout: 1000 })
      const clients = ['a', 'b', 'c', 'd'].map((name) => open(name))
      for (let i = 0; i < 10; i++) await Promise.all(clients.map((each) => each.get('key')))
      let row = 0
      for (let gap = 0; gap < 40; gap++) {
        const refresh = async (client: SimulatedCache, index: number) => {
          await testbed.sleep(index * gap)
          row++
          await client.getOrSet('key', () => `row ${row}`, { force: true })
        }
        await Promise.all(clients.map(refresh))
        expect(await cache.get('key'), `${gap} ms apart`).toBe(`row ${row}`)
      }
    }))

  it('loses to a later one, even if its entry is evicted as it starts', () =>
    onStandalone(layout, async ({ testbed, cache, open }) => {
      for (const node of testbed.nodes) evictBeforeTicket(node)
      const earlier = await beginLoad(cache, 'key', FORCE)
      await open().getOrSet('key', () => 'later', FORCE)
      await earlier.finish('earlier')
      expect(await cache.get('key')).toBe('later')
    }))

  it('wins just after deleteByTag, even if a read repair finds the load that it canceled', () =>
    onStandalone({ ...layout, operationTimeout: '20s' }, async ({ testbed, cache, second, third, open }) => {
      failOnlyAtDeadlines(testbed)
      const { servers, ...settings } = layout
      const last = servers === 3 ? third : second
      const visitor = testbed.client('visitor', { ...settings, operationTimeout: '20s' })
      const reader = open('reader').with({ consistency: 'all' })
      await reader.get('key')
      await cache.delete('key')
      await cache.deleteByTag('tag')
      const canceled = await beginLoad(visitor.cache, 'key', { tags: ['tag'] })
      const forced = await beginLoad(cache, 'key', FORCE)

      // The last replica accepts the canceled load before the forced load's result, and gets its rollback late.
      const result = delayCommands(last, KEY_WRITES, 40, { times: 1 })
      const refreshing = forced.finish('refreshed')
      while (result.count === 0) await testbed.sleep(1)
      interceptSends(visitor, ({ server, command, send }) => {
        if (server === last.id && !carries(command, 'canceled')) void testbed.sleep(300).then(send)
        else send()
      })
      const finishing = canceled.finish('canceled')
      while (recordOn(last) !== 'canceled') await testbed.sleep(1)
      await reader.get('key')
      await testbed.sleep(20)

      await Promise.all([finishing, refreshing])
      expect(await reader.get('key')).toBe('refreshed')
    }))

  it.each([
    ['stale fallback', false],
    ['originals entry', true],
  ])('keeps the %s if it fails after its start has crossed a background refresh', (_, originals) =>
    onStandalone(layout, async ({ testbed, cache, first, open }) => {
      const [webhook, page] = [cache, open()].map((each) => each.namespace('app', { originals }))
      const options = { ttl: '2s', refreshAhead: '1s', staleIfError: '1h' }
      await page!.getOrSet('key', () => 'old', { ...options, force: true })
      await testbed.sleep(1500)
      await page!.getOrSet('key', () => testbed.sleep(20).then(() => 'new'), options)
      const start = delayCommands(first, /^EVALSHA.*ticket:key( |$)/, 40, { times: 1 })
      await testbed.sleep(25)
      await webhook!.getOrSet('key', fail, { force: true }).catch(() => undefined)
      await testbed.sleep(100)
      expect(start.count).toBe(1)
      expect(await webhook!.get('key')).toBeDefined()
    }),
  )
})

describe("after a forced load's value is rolled back on the first replica", () => {
  /**
   * Lets the second replica reject a forced load's value because of `change`, which the first receives late. Returns
   * what another client reads from the first replica afterward, while the load has yet to read the key again.
   */
  async function readAfterRollback(setup: Standalone, change: (cache: SimulatedCache) => Promise<unknown>) {
    const { testbed, client, cache, first, open } = setup
    failOnlyAtDeadlines(testbed)
    const [writer, reader] = [open('writer'), open('reader')]
    await Promise.all([writer.get('key'), reader.get('key')])
    const load = await beginLoad(cache, 'key', { force: true, tags: ['added'] })
    interceptSends(client, ({ command, send }) => (command[0] === 'MGET' ? void testbed.sleep(100).then(send) : send()))

    const lateWrite = delayCommands(first, (command) => carries(command, 'new'), 20, { times: 1 })
    const finishing = load.finish('new')
    while (lateWrite.count === 0) await testbed.sleep(0.1)
    delayCommands(first, /^EVALSHA.* mtaio(:key|#\/\/tag:added)( |$)/, 200, { times: 1 })
    const changing = change(writer)
    while (recordOn(first) !== 'new') await testbed.sleep(0.1)
    await testbed.sleep(30)
    const value = await reader.get('key')
    await Promise.all([changing, finishing])
    return value
  }

  it("the value that it had replaced doesn't return", () =>
    onStandalone({ ...PAIR, operationTimeout: '20s' }, async (setup) => {
      expect(await readAfterRollback(setup, (writer) => writer.deleteByTag('added'))).toBeUndefined()
    }))

  it('reads find the newer value on the second replica', () =>
    onStandalone({ ...PAIR, operationTimeout: '20s' }, async (setup) => {
      expect(await readAfterRollback(setup, (writer) => writer.set('key', 'newer'))).toBe('newer')
    }))
})

describe('with majority quorums', () => {
  const TICKET_READS = /^MGET .*ticket:key/

  describe.each([20, 300])('a write that reaches the first replica %i ms late', (delay) => {
    it.each<[string, (cache: SimulatedCache) => Promise<unknown>, unknown]>([
      ['set', (cache) => cache.set('key', 'newer'), 'newer'],
      ['delete', (cache) => cache.delete('key'), undefined],
    ])("outranks the result of an earlier forced load that's dated ahead, if it's a %s", (_, write, left) =>
      onStandalone({ ...MAJORITY, operationTimeout: '20s' }, async ({ testbed, client, cache, first, open }) => {
        failOnlyAtDeadlines(testbed)
        const [writer, reader] = [open('writer'), open('reader').with({ consistency: 'all' })]
        await Promise.all([writer.get('key'), reader.get('key')])
        client.set.time.versionAhead(1000)
        const load = await beginLoad(cache, 'key', FORCE)

        // Only the first replica gets the result in time, so nothing rolls it back before the reads.
        interceptSends(client, ({ server, send }) =>
          server === first.id ? send() : void testbed.sleep(600).then(send),
        )
        const lateWrite = delayCommands(first, KEY_WRITES, delay, { times: 1 })
        const writing = write(writer)
        while (lateWrite.count === 0) await testbed.sleep(0.1)
        const finishing = load.finish('loaded')
        await writing
        expect(await reader.get('key')).toBe(left)
        await finishing
        expect(await reader.get('key')).toBe(left)
      }),
    )
  })

  it("a write that the first replica accepts doesn't read the ticket", () =>
    onStandalone(MAJORITY, async ({ testbed, cache }) => {
      const reads = testbed.nodes.map((node) => recordCommands(node, TICKET_READS))
      for (let i = 0; i < 20; i++) await cache.set('key', `value ${i}`)
      await cache.delete('key')
      expect(reads.flat()).toEqual([])
    }))

  it('a write takes one round trip while the first replica is down', () =>
    onStandalone(MAJORITY, async ({ testbed, cache, first, keepBusy }) => {
      testbed.network.useLink({ roundTrip: 20, operationTimeout: 2000 })
      first.goDown()
      await keepBusy(cache, 3000)
      await cache.set('key', 'leaves a note')
      expect(await testbed.durationOf(cache.set('key', 'newer'))).toBeLessThan(30)
    }))
})

it('orders two forced loads that both start by reading a lagging replica', () =>
  onStandalone({ ...PAIR, operationTimeout: '20s' }, async ({ testbed, cache, first, second, open }) => {
    failOnlyAtDeadlines(testbed)
    const others = [open('earlier'), open('later')]
    for (let i = 0; i < 20; i++) for (const other of others) await other.get('key')
    const load = await beginLoad(cache, 'key', FORCE)
    delayCommands(second, KEY_WRITES, 300, { times: 1 })
    const finishing = load.finish('first')
    const loads = []
    for (const other of others) {
      // A slow response sends the read on to the second replica.
      delayCommands(first, KEY_READS, 100, { times: 1 })
      loads.push(await beginLoad(other, 'key', FORCE))
    }
    await finishing
    await loads[0]!.finish('second')
    await loads[1]!.finish('third')
    expect(await cache.get('key')).toBe('third')
  }))

it('on one server, a forced load starts with one read and one write, even if its entry is evicted in between', () =>
  onStandalone({ servers: 1 }, async ({ cache, first }) => {
    evictBeforeTicket(first)
    const commands = recordCommands(first, /:key( |$)/)
    const load = await beginLoad(cache, 'key', FORCE)
    expect(commands.map((line) => line.split(' ')[0])).toEqual(['MGET', 'EVALSHA'])
    await load.finish('new')
    expect(await cache.get('key')).toBe('new')
  }))

it('on one server, an untagged forced load stores its result if a tagged one fails meanwhile', () =>
  onStandalone({ servers: 1 }, async ({ cache, open }) => {
    await cache.deleteByTag('tag')
    const load = await beginLoad(cache, 'empty', { force: true })
    await expect(open().getOrSet('empty', fail, FORCE)).rejects.toThrow('the database is down')
    await load.finish('new')
    expect(await cache.get('empty')).toBe('new')
  }))

describe.each([1, 2])("with replicationFactor: %i, a forced load that can't reach a key's only copy", (copies) => {
  const layout = { servers: 2, replicationFactor: copies }

  it.each([
    ['deletes the old value once its server is back', false, undefined, undefined],
    ['keeps a value that was set after the recovery', false, 'later', 'later'],
    ['keeps an original', true, undefined, 'old'],
  ])('%s', (_, originals, meanwhile, left) =>
    onStandalone(layout, async ({ testbed, cache, first, second, open }) => {
      const other = open().namespace('n')
      await other.set('key', 'old')
      second.execute(['DEL', 'mtaio/n:key'])
      first.goDown()
      const load = await beginLoad(cache.namespace('n', { originals }), 'key', FORCE)
      first.comeBack()
      await testbed.sleep(3000)
      if (meanwhile) await other.set('key', meanwhile)
      expect([await load.finish('new'), await other.get('key')]).toEqual(['new', left])
    }),
  )

  it("keeps a later load's result while that server stays down", () =>
    onStandalone(layout, async ({ cache, first, second, open }) => {
      second.execute(['DEL', 'mtaio:key'])
      first.goDown()
      const earlier = await beginLoad(cache, 'key', FORCE)
      await open().getOrSet('key', () => 'later', FORCE)
      await earlier.finish('earlier')
      expect(await cache.get('key')).toBe('later')
    }))
})
