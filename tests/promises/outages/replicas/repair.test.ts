/** Once `repair()` resolves, any one server can be stopped. A simulated cache lacks the method, so these call its body. */
import { describe, expect, it } from 'vitest'
import { ALL_BYSTANDERS, countBystanders } from '#kit/simulated/bystanders.js'
import { delayCommands, interceptCommands, recordCommands, rejectCommands } from '#kit/simulated/commands.js'
import {
  entriesOn,
  KEY_READS,
  KEY_WRITES,
  manyEntries,
  NOTE_POLLS,
  onStandalone,
  recordOn,
} from '#kit/simulated/standalone.js'
import { repair } from '../../../../packages/distributed/src/redis/replication/repair/repair.js'

/** The bystanders and `key`. */
const ENTRIES = 21

it.each([1, 2])('compares each entry once and changes nothing on %i healthy servers', (servers) =>
  onStandalone({ servers }, async ({ testbed, client, first }) => {
    const reads = recordCommands(first, KEY_READS)
    const repairing = repair(client.set)
    expect(await testbed.durationOf(repairing)).toBeLessThan(200)
    expect([await repairing, reads.length]).toEqual([{ compared: ENTRIES, copied: 0, removed: 0 }, 1])
  }),
)

it('has restored evicted entries and deleted stale ones by the time it resolves', () =>
  onStandalone({ servers: 2 }, async ({ testbed, cache, first, second, openOnly }) => {
    await cache.set('evicted', 'value')
    first.execute(['DEL', 'mtaio:evicted'])
    await openOnly(second).delete('key')
    expect(await repair(testbed.client('new').set)).toEqual({ compared: ENTRIES + 1, copied: 2, removed: 0 })
    expect([recordOn(first), recordOn(first, 'evicted')]).toEqual(['<tombstone>', 'value'])
  }))

it('waits for the repair of missed writes, and until other clients trust the server again', () =>
  onStandalone({ servers: 2 }, async ({ testbed, cache, first, second, open, keepBusy }) => {
    first.goDown()
    await cache.delete('key')
    await cache.close()
    const reader = open()
    await keepBusy(reader, 1000)
    first.comeBack()
    expect(await testbed.durationOf(repair(testbed.client('new').set))).toBeGreaterThan(2000)
    second.goDown()
    expect([await reader.get('key'), await countBystanders(reader)]).toEqual([undefined, ALL_BYSTANDERS])
  }))

it('waits for the resync of a server that restarts during its scan', () =>
  onStandalone({ servers: 2 }, async ({ testbed, client, openOnly }) => {
    interceptCommands(
      testbed.node('n2:1'),
      /^SCAN/,
      (command, execute) => {
        testbed.node('n1:1').restartEmpty()
        return execute(command)
      },
      { times: 1 },
    )
    await repair(client.set)
    expect(await countBystanders(openOnly(testbed.node('n1:1')))).toEqual(ALL_BYSTANDERS)
  }))

it('repairs the other servers and then rejects while one is down', () =>
  onStandalone({ servers: 3 }, async ({ client, first, third }) => {
    first.execute(['DEL', 'mtaio:key'])
    third.goDown()
    await expect(repair(client.set)).rejects.toMatchObject({
      node: third.id,
      message: expect.stringMatching(/^repair\(\) could not finish, so do not stop any server.*refuses connections/),
    })
    expect(recordOn(first)).toBe('old')
  }))

it.each<[string, RegExp, string]>([
  ['scans', /^SCAN/, 'has not listed all its keys'],
  ['reads', KEY_READS, 'did not respond while replicas were being compared'],
  ['writes', KEY_WRITES, 'try later'],
  ['polls', NOTE_POLLS, 'has not yet reported'],
])('rejects if a server fails its %s', (_, commands, message) =>
  onStandalone({ servers: 2 }, async ({ testbed, first }) => {
    first.execute(['DEL', 'mtaio:key'])
    rejectCommands(first, commands, 'ERR try later')
    await expect(repair(testbed.client('new').set)).rejects.toThrow(message)
  }),
)

it.each(['this client', 'another client'])("rejects after ten seconds if %s can't deliver a delete", (who) =>
  onStandalone({ servers: 2 }, async ({ testbed, client, cache, first }) => {
    rejectCommands(first, KEY_WRITES, 'ERR try later')
    await cache.delete('key')
    const { set } = who === 'this client' ? client : testbed.client('new')
    const rejection = expect(repair(set)).rejects.toThrow(`${first.id} lacks changes that a running process`)
    expect(await testbed.durationOf(rejection)).toBeCloseTo(10_200, -3)
  }),
)

it("rejects while a lagging replica has an entry's only copy, and copies it once the writes pause", () =>
  onStandalone({ servers: 2, readQuorum: 2 }, async ({ testbed, cache, first, second, open, repair }) => {
    const entries = manyEntries(30)
    await cache.setMany(entries)
    await cache.close()
    await testbed.sleep(6000)
    delayCommands(second, () => true, 70)
    first.execute(['DEL', 'mtaio:entry 0'])
    const writer = open('writer')
    let isWriting = true
    const keepWriting = async (): Promise<void> => {
      for (; isWriting; await testbed.sleep(100)) writer.set('{key}traffic', 'value').catch(() => undefined)
    }
    const writing = keepWriting()
    await testbed.sleep(2000)

    await expect(repair()).rejects.toMatchObject({
      code: 'CATCHING_UP',
      message: expect.stringContaining('pause their writes'),
    })
    expect(entriesOn(second)).toHaveLength(30)
    isWriting = false
    await writing
    await repair()
    expect([entriesOn(first).length, await open().getMany(entries.keys())]).toEqual([30, entries])
  }))

it('rejects if a resync makes no progress', () =>
  onStandalone({ servers: 2 }, async ({ client, first, second }) => {
    first.restartEmpty()
    rejectCommands(second, /^SCAN/, 'ERR try later')
    await expect(repair(client.set)).rejects.toThrow(`${first.id} has not caught up`)
  }))

it('waits longer than ten seconds for a resync that makes progress', () =>
  onStandalone({ servers: 3, operationTimeout: 60 }, async ({ testbed, client, first, second, third }) => {
    first.restartEmpty()
    for (const node of [second, third]) delayCommands(node, /^SCAN/, 6000, { times: 1 })
    expect(await testbed.durationOf(repair(client.set))).toBeGreaterThan(12_000)
    expect(recordOn(first)).toBe('old')
  }))

it.each<[string, RegExp]>([
  ['waiting', /^PING/],
  ['scanning', /^SCAN/],
])("stops with the signal's reason if it aborts while %s", (phase, commands) =>
  onStandalone({ servers: 2 }, async ({ testbed, cache, first, second }) => {
    if (phase === 'waiting') {
      testbed.network.cut('main', first.id, 'both')
      await cache.delete('absent')
    }
    const controller = new AbortController()
    interceptCommands(testbed.node('n1:1'), commands, (command, execute) => {
      controller.abort('stopped')
      return execute(command)
    })
    const reads = recordCommands(second, KEY_READS)
    const repairing = repair(testbed.client('new').set, controller.signal)
    expect(await testbed.durationOf(expect(repairing).rejects.toBe('stopped'))).toBeLessThan(500)
    expect(reads).toEqual([])
  }),
)

describe("a record on a server that doesn't own its key", () => {
  it.each([
    ['moved', 20, 'misplaced'],
    ['dropped', 30, 'old'],
  ])("is %s if it's %i seconds old", (_, age, expected) =>
    onStandalone({ servers: 3 }, async ({ testbed, client, first, second, third, openOnly }) => {
      await openOnly(third).set('key', 'misplaced')
      await testbed.sleep(age * 1000)
      expect(await repair(client.set)).toMatchObject({ removed: 1 })
      expect([first, second, third].map((node) => recordOn(node))).toEqual([expected, expected, '<none>'])
    }),
  )

  it('is kept if a replica rejects the copy', () =>
    onStandalone({ servers: 3 }, async ({ client, first, third, openOnly }) => {
      await openOnly(third).set('{key}added', 'misplaced')
      first.refusal = 'OOM'
      await expect(repair(client.set)).rejects.toMatchObject({ code: 'OOM' })
      expect(recordOn(third, '{key}added')).toBe('misplaced')
    }))

  it('is kept if another application wrote it', () =>
    onStandalone({ servers: 3 }, async ({ client, third }) => {
      third.execute(['SET', 'mtaio:key', 'foreign'])
      expect(await repair(client.set)).toMatchObject({ removed: 0 })
      expect(third.engine.keys()).toContain('mtaio:key')
    }))
})
