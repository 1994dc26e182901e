/** A note tells other clients that a server has missed writes, even if their writer exits. */
import { describe, expect, it } from 'vitest'
import { ALL_BYSTANDERS, countBystanders } from '#kit/simulated/bystanders.js'
import { delayCommands, recordCommands, rejectCommands } from '#kit/simulated/commands.js'
import {
  KEY_READS,
  MAJORITY,
  NOTE_POLLS,
  NOTE_WRITES,
  notesOn,
  onStandalone,
  recordOn,
} from '#kit/simulated/standalone.js'

describe('the writer', () => {
  it('stores one note for many missed writes, renews it every second, and resolves it after delivery', () =>
    onStandalone({ servers: 3 }, async ({ testbed, cache, first, second, third }) => {
      first.goDown()
      const writes = recordCommands(second, NOTE_WRITES)
      for (const value of ['a', 'b', 'c']) await cache.set('key', value)
      const [note] = notesOn(second)
      expect([note!.servers, writes.length]).toEqual([[first.id], 1])
      await testbed.sleep(3500)
      expect(writes).toHaveLength(4)
      expect(notesOn(third)).toMatchObject([{ servers: [first.id], since: note!.since }])

      first.comeBack()
      await testbed.sleep(3000)
      expect(testbed.nodes.flatMap(notesOn)).toEqual([])
      const commands = testbed.nodes.map((node) => recordCommands(node))
      await testbed.sleep(60_000)
      expect(commands.flat()).toEqual([])
    }))

  it('adds a second server to its note immediately, and still renews it once per second', () =>
    onStandalone({ servers: 3, replicationFactor: 3 }, async ({ testbed, cache, first, second, third }) => {
      first.goDown()
      await cache.set('key', 'new')
      second.goDown()
      expect(await testbed.durationOf(cache.set('key', 'newer'))).toBeLessThan(50)
      expect(notesOn(third)).toMatchObject([{ servers: [first.id, second.id] }])
      const writes = recordCommands(third, NOTE_WRITES)
      await testbed.sleep(3500)
      expect(writes).toHaveLength(3)
    }))

  it('dates its note from the current outage, not from an earlier one', () =>
    onStandalone({ servers: 2 }, async ({ testbed, cache, first, second }) => {
      first.goDown()
      await cache.set('key', 'new')
      first.comeBack()
      await testbed.sleep(10_000)
      first.goDown()
      await cache.set('key', 'newer')
      const [note] = notesOn(second)
      expect(note!.since).toBe(note!.at)
    }))

  it("rejects a write whose note can't be stored, and stores the note later", () =>
    onStandalone({ servers: 2 }, async ({ testbed, cache, first, second }) => {
      first.goDown()
      const failing = rejectCommands(second, NOTE_WRITES, 'ERR try later')
      await expect(cache.deleteByTag('tag')).rejects.toMatchObject({
        name: 'CacheQuorumError',
        message: expect.stringContaining(
          `${second.id} stored a change but could not record that ${first.id} missed it`,
        ),
        cause: { code: 'ERR' },
      })
      expect(failing.count).toBeLessThan(200)
      failing.stop()
      await testbed.sleep(1500)
      expect(notesOn(second)).toMatchObject([{ servers: [first.id] }])
    }))

  it('retries its note after a temporary error', () =>
    onStandalone({ servers: 2 }, async ({ testbed, cache, first, second }) => {
      first.goDown()
      rejectCommands(second, NOTE_WRITES, 'ERR try later', { times: 2 })
      expect(await testbed.durationOf(cache.set('key', 'new'))).toBeLessThan(200)
      expect(notesOn(second)).toHaveLength(1)
    }))

  it("completes a write if it isn't permitted to store notes", () =>
    onStandalone({ servers: 2 }, async ({ testbed, cache, first, second }) => {
      first.goDown()
      rejectCommands(second, NOTE_WRITES, 'NOPERM no permission')
      expect(await testbed.durationOf(cache.set('key', 'new'))).toBeLessThan(50)
    }))

  it.each([
    ['sloppy', 1],
    ['strict', 2],
  ] as const)('with a %s quorum, waits until %i of the servers have the note', (quorum, count) =>
    onStandalone({ ...MAJORITY, quorum }, async ({ testbed, cache, first, third }) => {
      first.goDown()
      delayCommands(third, NOTE_WRITES, 200)
      await cache.set('key', 'new')
      expect(testbed.nodes.flatMap(notesOn)).toHaveLength(count)
    }),
  )

  it.each([
    ['sloppy', 'fulfilled'],
    ['strict', 'rejected'],
  ] as const)(
    "with a %s quorum, has a write %s at its deadline if the note's renewals keep failing",
    (quorum, status) =>
      onStandalone(
        { ...MAJORITY, quorum, operationTimeout: '200ms' },
        async ({ testbed, cache, first, second, third }) => {
          first.goDown()
          await cache.set('key', 'new')
          for (const node of [second, third]) rejectCommands(node, NOTE_WRITES, 'ERR try later')
          await testbed.sleep(2500)
          const writing = Promise.allSettled([cache.set('key', 'newer')])
          expect(await testbed.durationOf(writing)).toBeCloseTo(200, -1)
          expect(await writing).toMatchObject([{ status }])
        },
      ),
  )

  it.each([0, 1500])(
    'resolves its note on a server that was down for %i ms when the writes were delivered',
    (downFor) =>
      onStandalone({ servers: 3 }, async ({ testbed, cache, first, second, third }) => {
        first.goDown()
        await cache.set('key', 'new')
        await testbed.sleep(20)
        third.goDown()
        await testbed.sleep(downFor)
        first.comeBack()
        await testbed.sleep(3000)
        expect([notesOn(second).length, notesOn(third).length]).toEqual([0, 1])
        third.comeBack()
        await testbed.sleep(2000)
        expect(notesOn(third)).toEqual([])
      }),
  )

  it('delivers its queue and resolves its note when it closes just after the server is back', () =>
    onStandalone({ servers: 2 }, async ({ testbed, cache, first, second, openOnly }) => {
      first.goDown()
      await cache.delete('key')
      await testbed.sleep(5000)
      first.comeBack()
      await cache.close()
      expect([notesOn(second), await openOnly(first).get('key')]).toEqual([[], undefined])
    }))

  it('marks its note as abandoned when it closes, even while a renewal is in flight', () =>
    onStandalone({ servers: 2 }, async ({ testbed, cache, first, second }) => {
      first.goDown()
      await cache.delete('key')
      const renewal = delayCommands(second, NOTE_WRITES, 100, { times: 1 })
      while (renewal.count === 0) await testbed.sleep(10)
      await cache.close()
      expect(notesOn(second)).toMatchObject([{ servers: [first.id], isAbandoned: true }])
    }))

  it("closes without waiting for a hanging server that another client can't reach either", () =>
    onStandalone({ servers: 2 }, async ({ testbed, cache, first, open }) => {
      testbed.network.isolate(first.id)
      await cache.delete('key')
      const other = open()
      await other.delete('absent')
      await testbed.sleep(2000)
      expect(await testbed.durationOf(other.close())).toBeLessThan(50)
    }))
})

describe('a reader', () => {
  it.each([
    [1, 0],
    [2, 5],
  ])('with %i healthy servers, polls %i times in five busy seconds, and never while idle', (servers, polls) =>
    onStandalone({ servers }, async ({ testbed, cache, first }) => {
      const commands = recordCommands(first, /\{notes\}/)
      await testbed.sleep(10_000)
      for (let i = 0; i < 30; i++) await Promise.all([cache.set('a', 'value'), cache.get('key'), testbed.sleep(170)])
      expect(commands).toEqual(Array(polls).fill(expect.stringMatching(NOTE_POLLS)))
    }),
  )

  it('repeats a failing poll at most ten times per second', () =>
    onStandalone({ servers: 2 }, async ({ testbed, cache, second }) => {
      await testbed.sleep(2000)
      const polls = rejectCommands(second, NOTE_POLLS, 'ERR try later')
      for (let i = 0; i < 20; i++) await Promise.all([cache.get('key'), testbed.sleep(26)])
      expect(polls.count).toBe(5)
    }))

  it.each(['slow', 'very slow', 'unreadable'])(
    "doesn't return a deleted value after being idle if the notes are %s",
    (trouble) =>
      onStandalone({ servers: 2 }, async ({ testbed, cache, first, second, open }) => {
        const reader = open()
        await reader.get('key')
        testbed.network.cut('main', first.id, 'both')
        await cache.delete('key')
        await testbed.sleep(2000)
        if (trouble === 'unreadable') rejectCommands(second, NOTE_POLLS, 'ERR try later')
        else delayCommands(second, NOTE_POLLS, trouble === 'slow' ? 30 : 480)
        expect(await reader.get('key')).toBeUndefined()
      }),
  )

  it("doesn't wait for a poll while the previous one is recent", () =>
    onStandalone({ servers: 2 }, async ({ testbed, cache, second }) => {
      await testbed.sleep(1100)
      const polls = delayCommands(second, NOTE_POLLS, 300)
      expect(await testbed.durationOf(cache.get('key'))).toBeLessThan(10)
      expect(polls.count).toBe(1)
    }))

  it.each([
    ['2s', 400],
    ['200ms', 100],
  ] as const)('with a timeout of %s, waits %i ms for the notes of a hanging server', (timeout, wait) =>
    onStandalone({ servers: 2 }, async ({ testbed, cache, second }) => {
      await testbed.sleep(2000)
      second.process.stop()
      expect(await testbed.durationOf(cache.with({ timeout }).get('key'))).toBeCloseTo(wait, -1)
    }),
  )

  it('waits only 50 ms for the notes of a server that another client keeps failing to reach', () =>
    onStandalone({ servers: 2 }, async ({ testbed, cache, second, open }) => {
      const reader = open()
      await reader.get('key')
      testbed.network.isolate(second.id)
      await cache.set('other', 'value')
      await testbed.sleep(2500)
      expect(await testbed.durationOf(reader.get('key'))).toBeCloseTo(50, -1)
    }))

  it("avoids a server while a running writer's note names it, without scanning it", () =>
    onStandalone({ servers: 2 }, async ({ testbed, cache, first, open, keepBusy }) => {
      testbed.network.cut('main', first.id, 'both')
      await cache.set('key', 'new')
      const [reads, scans] = [recordCommands(first, KEY_READS), recordCommands(first, /^SCAN/)]
      const reader = open()
      await keepBusy(reader, 5000)
      expect([await reader.get('key'), reads.length]).toEqual(['new', 0])
      testbed.network.heal()
      await testbed.sleep(4000)
      await keepBusy(reader, 500)
      reads.length = 0
      expect([await reader.get('key'), reads.length, scans]).toEqual(['new', 1, []])
    }))

  it("forgets a note from a server that stays down, so that it isn't revived once its resolution expires", () =>
    onStandalone({ servers: 2 }, async ({ testbed, client, cache, first, second, keepBusy }) => {
      testbed.network.cut('main', first.id, 'both')
      await cache.delete('absent')
      const { cache: reader, process } = testbed.client('reader')
      await reader.get('key')
      testbed.network.heal()
      second.goDown()
      await keepBusy(reader, 3000)
      client.process.die()
      process.stop()
      await testbed.sleep(400_000)
      process.resume()
      await keepBusy(reader, 1500)
      expect([await reader.get('key'), notesOn(first)]).toEqual(['old', []])
    }))

  it('distrusts older values, but caches loads, while only a server that an exited writer missed is up', () =>
    onStandalone({ servers: 2 }, async ({ cache, first, second, open, openOnly, keepBusy }) => {
      first.goDown()
      await cache.delete('key')
      await cache.close()
      const reader = open()
      await keepBusy(reader, 2000)
      second.goDown()
      first.comeBack()
      await keepBusy(reader, 2000)
      expect(await reader.get('key')).toBeUndefined()
      await expect(countBystanders(reader)).rejects.toMatchObject({ cause: { code: 'UNCONFIRMED' } })
      expect(await reader.get('{t}bystander 0')).toBeUndefined()
      await reader.getOrSet('absent', () => 'loaded')
      expect(await reader.get('absent')).toBe('loaded')
      // The other replica could still confirm the distrusted values, so they aren't removed.
      expect(await countBystanders(openOnly(first))).toEqual(ALL_BYSTANDERS)
    }))

  it('removes a value that only the named server holds', () =>
    onStandalone({ servers: 2 }, async ({ testbed, cache, first, second, open }) => {
      testbed.network.cut('main', first.id, 'both')
      await cache.delete('key')
      await testbed.sleep(6000)
      second.execute(['DEL', 'mtaio:key'])
      expect(await open().get('key')).toBeUndefined()
      await testbed.sleep(100)
      expect(recordOn(first)).toBe('<none>')
    }))

  it('replaces a value that only an unreachable replica holds when it forces a load', () =>
    onStandalone({ servers: 2 }, async ({ testbed, cache, first, second, openOnly, keepBusy }) => {
      await openOnly(second).set('key', 'unseen')
      second.goDown()
      await keepBusy(cache, 3000)
      await cache.getOrSet('key', () => 'forced', { force: true })
      second.comeBack()
      await testbed.sleep(3000)
      expect([recordOn(first), recordOn(second)]).toEqual(['forced', 'forced'])
    }))
})
