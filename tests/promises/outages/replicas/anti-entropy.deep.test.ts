/** Another client repairs a server whose missed writes were lost with their writer. */
import { describe, expect, it } from 'vitest'
import { allowUnconfirmed } from '#kit/clients/unconfirmed.js'
import { ALL_BYSTANDERS, countBystanders, storeBystanders } from '#kit/simulated/bystanders.js'
import { delayCommands, interceptCommands, recordCommands, rejectCommands } from '#kit/simulated/commands.js'
import { recordEvents } from '#kit/simulated/events.js'
import {
  entriesOn,
  KEY_READS,
  KEY_WRITES,
  type Layout,
  MAJORITY,
  manyEntries,
  NOTE_POLLS,
  NOTE_WRITES,
  notesOn,
  onStandalone,
  recordOn,
  type SimulatedCache,
  type Standalone,
} from '#kit/simulated/standalone.js'
import type { SimulatedClient, SimulatedNode } from '#kit/simulated/virtual-time.js'
import { createResolvedNote, isRestartNote } from '../../../../packages/distributed/src/redis/format/note.js'
import { storeNote } from '../../../../packages/distributed/src/redis/per-server/documents/store-note.js'
import { repair } from '../../../../packages/distributed/src/redis/replication/repair/repair.js'

type Change = (cache: SimulatedCache) => Promise<unknown>

/** Makes a change while the first server is down, and closes the writer before the server is back. */
async function abandon({ cache, first }: Standalone, change: Change = () => cache.delete('key')): Promise<void> {
  first.goDown()
  await change(cache)
  await cache.close()
  first.comeBack()
}

describe.each<[string, Layout]>([
  ['two replicas', { servers: 2 }],
  ['a strict majority', MAJORITY],
])('with %s', (_, layout) => {
  it.each<[string, Change]>([
    ['delete', (cache) => cache.delete('key')],
    ['a set with a short TTL', (cache) => cache.set('key', 'new', '1m')],
    ['deleteByTag', (cache) => cache.deleteByTag('tag')],
    ['expireByTag', (cache) => cache.expireByTag('tag')],
    ['deleteByPrefix', (cache) => cache.deleteByPrefix('ke').catch(allowUnconfirmed)],
  ])('removes a value that nobody reads from the server that missed %s, even ten minutes later', (_, change) =>
    onStandalone(layout, async (setup) => {
      const { testbed, first, open, openOnly, keepBusy } = setup
      await abandon(setup, change)
      await testbed.sleep(600_000)
      const repairer = open()
      const { errors } = recordEvents(repairer)
      await keepBusy(repairer, 1500)
      expect(errors).toMatchObject([{ code: 'MISSED_CHANGES', node: first.id }])
      expect(testbed.nodes.flatMap(notesOn)).toEqual([])
      const reader = openOnly(first)
      expect([await reader.get('key'), await countBystanders(reader)]).toEqual([undefined, ALL_BYSTANDERS])
    }),
  )

  it("a new client doesn't read the deleted value before the repair, even after its tombstone has expired", () =>
    onStandalone(layout, async (setup) => {
      const { testbed, first, open } = setup
      await abandon(setup)
      await testbed.sleep(600_000)
      rejectCommands(first, /^SCAN.* 256$/, 'ERR try later')
      const reader = open()
      expect([await reader.get('key'), await countBystanders(reader)]).toEqual([undefined, ALL_BYSTANDERS])
    }))
})

it('copies replaced and added values to the server, and leaves tombstones and other servers alone', () =>
  onStandalone({ servers: 3 }, async (setup) => {
    const { cache, first, third, open, keepBusy } = setup
    const large = 'new'.repeat(200)
    await cache.delete('{key}deleted')
    await abandon(setup, () => cache.setMany({ key: large, '{key}added': 'small' }))
    const repairer = open()
    await keepBusy(repairer, 1500)
    expect(['key', '{key}added', '{key}deleted'].map((name) => recordOn(first, name))).toEqual([
      large,
      'small',
      '<tombstone>',
    ])
    expect([recordOn(third), repairer.getStats().repairs]).toEqual(['<none>', 2])
  }))

it("starts only after a killed writer's note hasn't been renewed for 3.5 seconds", () =>
  onStandalone({ servers: 2 }, async ({ client, cache, first, open, openOnly, keepBusy }) => {
    first.goDown()
    await cache.delete('key')
    client.process.die()
    first.comeBack()
    const repairer = open()
    await keepBusy(repairer, 2900)
    expect(recordOn(first)).toBe('old')
    await keepBusy(repairer, 2500)
    expect(await openOnly(first).get('key')).toBeUndefined()
  }))

it('waits until all servers are up', () =>
  onStandalone({ servers: 3 }, async (setup) => {
    const { first, second, third, open, openOnly, keepBusy } = setup
    await abandon(setup)
    third.goDown()
    const scans = recordCommands(first, /^SCAN/)
    const repairer = open()
    await keepBusy(repairer, 3000)
    expect(scans).toEqual([])
    third.comeBack()
    await keepBusy(repairer, 4000)
    expect([await openOnly(first).get('key'), notesOn(second)]).toEqual([undefined, []])
  }))

it.each<[string, (setup: Standalone) => { stop(): void }]>([
  ['the stale value cannot be removed', ({ first }) => rejectCommands(first, KEY_WRITES, 'ERR try later')],
  ['the stale value cannot be read', ({ first }) => rejectCommands(first, KEY_READS, 'ERR try later')],
  [
    'the progress cannot be stored',
    ({ testbed }) => rejectCommands(testbed.node('n1:1'), /^EVALSHA.*catch-up/, 'ERR try later'),
  ],
])('keeps the note while %s, and finishes afterward', (_, disturb) =>
  onStandalone({ servers: 2 }, async (setup) => {
    const { first, second, open, openOnly, keepBusy } = setup
    await abandon(setup)
    const fault = disturb(setup)
    const repairer = open()
    const { codes } = recordEvents(repairer)
    await keepBusy(repairer, 8000)
    expect([notesOn(second).length, codes]).toEqual([1, ['CATCHING_UP']])
    fault.stop()
    await keepBusy(repairer, 4000)
    expect([await openOnly(first).get('key'), notesOn(second)]).toEqual([undefined, []])
  }),
)

it('runs on only one of several clients', () =>
  onStandalone({ servers: 2 }, async (setup) => {
    const { first, second, open, keepBusy } = setup
    await abandon(setup)
    const scans = [first, second].map((node) => delayCommands(node, /^SCAN/, 100))
    const clients = ['a', 'b', 'c'].map((name) => open(name))
    const recorded = clients.map(recordEvents)
    await Promise.all(clients.map((each) => keepBusy(each, 4000)))
    expect(recorded.flatMap(({ codes }) => codes)).toEqual(['MISSED_CHANGES'])
    expect(scans.map(({ count }) => count)).toEqual([1, 1])
  }))

it('continues on another client after the repairing one is killed', () =>
  onStandalone({ servers: 2 }, async (setup) => {
    const { testbed, first, second, open, openOnly, keepBusy } = setup
    await abandon(setup)
    const killed = testbed.client('killed')
    interceptCommands(first, /^SCAN/, (command, execute) => {
      killed.process.die()
      return execute(command)
    })
    await killed.cache.get('traffic')
    await testbed.sleep(200)
    expect([killed.process.isDead, recordOn(first)]).toEqual([true, 'old'])
    await keepBusy(open(), 8000)
    expect([await openOnly(first).get('key'), notesOn(second)]).toEqual([undefined, []])
  }))

it.each<[string, (client: SimulatedClient, first: SimulatedNode) => unknown]>([
  ['closes', ({ cache }) => cache.close()],
  ['is killed', ({ process }) => process.die()],
  ['loses its connection', (_, first) => first.goDown()],
])('finishes copying the added values if the repairing client %s after removing the stale ones', (_, interrupt) =>
  onStandalone({ servers: 2 }, async (setup) => {
    const { testbed, cache, first, second, open, keepBusy } = setup
    await abandon(setup, () => cache.setMany(manyEntries(300)))
    const copying = delayCommands(second, /^SCAN/, 700, { times: 1 })
    const repairer = testbed.client('repairer')
    await keepBusy(repairer.cache, 500)
    // `doctor` relies on a note to learn that the server isn't complete yet.
    expect([copying.count, notesOn(second).length]).toEqual([1, 1])
    await interrupt(repairer, first)
    await testbed.sleep(3000)
    first.comeBack()
    await keepBusy(open(), 8000)
    expect([entriesOn(first).length, testbed.nodes.flatMap(notesOn)]).toEqual([300, []])
  }),
)

it("doesn't reread the values that both servers have if another client takes over the copying", () =>
  onStandalone({ servers: 2 }, async (setup) => {
    const { testbed, cache, second, open, keepBusy } = setup
    await cache.setMany(manyEntries(100))
    await abandon(setup)
    rejectCommands(second, /^SCAN/, 'ERR try later', { times: 1 })
    const repairer = open()
    await keepBusy(repairer, 500)
    await repairer.close()
    const valueReads = recordCommands(second, /^M?GET .*mtaio:entry/)
    await keepBusy(open(), 6000)
    expect([valueReads, testbed.nodes.flatMap(notesOn)]).toEqual([[], []])
  }))

it('keeps the only copies while their server is waiting for the writes of a running client', () =>
  onStandalone({ servers: 2 }, async (setup) => {
    const { testbed, cache, first, second, open, keepBusy } = setup
    await abandon(setup, () => cache.setMany(manyEntries(300)))
    const copying = rejectCommands(second, /^SCAN/, 'ERR try later')
    const [repairer, writer] = [open(), open('writer')]
    await keepBusy(repairer, 1000)
    testbed.network.cut('writer', second.id, 'both')
    await writer.delete('key')
    // Unconfirmed values become possibly stale once a write has been undelivered for 25 seconds.
    await testbed.sleep(30_000)
    copying.stop()
    await keepBusy(repairer, 3000)
    testbed.network.heal()
    await keepBusy(repairer, 8000)
    expect([entriesOn(first).length, testbed.nodes.flatMap(notesOn)]).toEqual([300, []])
  }))

describe('while the server with the only copies always lacks the latest writes of running clients', () => {
  /** It takes two writers, because the one that copies the entries ignores its own note. */
  async function keepWriting({ testbed, open }: Standalone, ms: number): Promise<void> {
    const writers = [open(), open()]
    for (const end = testbed.time.now + ms; testbed.time.now < end; await testbed.sleep(100)) {
      for (const writer of writers) writer.set(`traffic ${testbed.time.now}`, 'value').catch(() => undefined)
    }
    await testbed.sleep(3000)
  }

  it.each<[string, (setup: Standalone) => Promise<unknown>]>([
    [
      'an outage',
      (setup) => abandon(setup, () => setup.cache.setMany(manyEntries(300)).then(() => setup.testbed.sleep(6000))),
    ],
    [
      'a restart',
      async ({ testbed, cache, first }) => {
        await cache.setMany(manyEntries(300))
        await testbed.sleep(6000)
        first.restartEmpty()
      },
    ],
  ])('copies them after %s if that server is distant', (_, incident) =>
    onStandalone({ servers: 2, readQuorum: 2 }, async (setup) => {
      const { testbed, first, second } = setup
      delayCommands(second, () => true, 70)
      await Promise.all([keepWriting(setup, 20_000), incident(setup)])
      expect([entriesOn(first).length, testbed.nodes.flatMap(notesOn)]).toEqual([300, []])
    }),
  )

  it('keeps them for as long as that server is full, even if repair() runs', () =>
    onStandalone({ servers: 2 }, async (setup) => {
      const { testbed, client, cache, first, second } = setup
      await cache.setMany(manyEntries(300))
      second.refusal = 'OOM'
      const writing = keepWriting(setup, 25_000)
      await testbed.sleep(6000)
      first.restartEmpty()
      await expect(repair(client.set)).rejects.toMatchObject({ code: 'CATCHING_UP' })
      second.heal()
      await writing
      expect([entriesOn(first).length, testbed.nodes.flatMap(notesOn)]).toEqual([300, []])
    }))
})

describe('while a replica has restarted empty, and the other is behind a writer that has fallen silent', () => {
  /** Returns that writer, which has deleted `key` on the first server only. */
  async function pauseWriter({ testbed, cache, first, second, keepBusy }: Standalone): Promise<SimulatedClient> {
    const writer = testbed.client('writer')
    await writer.cache.start()
    const deletes = rejectCommands(second, KEY_WRITES, 'ERR try later')
    await writer.cache.delete('key')
    await keepBusy(cache, 6000)
    writer.process.stop()
    first.restartEmpty()
    deletes.stop()
    return writer
  }

  it.each([5000, 25_000])('keeps the only copies if the writer resumes after %i ms, even if they are read', (pause) =>
    onStandalone({ servers: 2 }, async (setup) => {
      const { cache, open, keepBusy } = setup
      const writer = await pauseWriter(setup)
      await keepBusy(cache, pause)
      await cache.get('{t}bystander 0')
      const session = cache.namespace('sessions', { originals: true }).get('{t}bystander 0')
      await expect(session).rejects.toMatchObject({ code: 'UNCONFIRMED' })
      writer.process.resume()
      await keepBusy(cache, 8000)
      expect(await open().get('key')).toBeUndefined()
    }),
  )

  it("repair() removes the copies if the writer doesn't resume, because it may have deleted any of them", () =>
    onStandalone({ servers: 2, losesBystanders: 'no replica can confirm them' }, async (setup) => {
      const { testbed, second, repair } = setup
      const writer = await pauseWriter(setup)
      writer.process.die()
      await repair()
      expect([recordOn(second), testbed.nodes.flatMap(notesOn)]).toEqual(['<none>', []])
    }))
})

it("doesn't let a load undo a set whose tag was invalidated just before the scan", () =>
  onStandalone({ servers: 2 }, async (setup) => {
    const { testbed, open, keepBusy } = setup
    const other = open()
    const loading = open('loader').getOrSet('raced', () => testbed.sleep(3000).then(() => 'old'))
    await testbed.sleep(100)
    await other.set('raced', 'new', { tags: ['raced'] })
    await other.deleteByTag('raced')
    await abandon(setup)
    await Promise.all([keepBusy(other, 3000), loading])
    expect([await other.get('raced'), testbed.nodes.flatMap(notesOn)]).toEqual([undefined, []])
  }))

it('advances by one page with each short-lived client', () =>
  onStandalone({ servers: 2 }, async (setup) => {
    const { cache, first, second, open, openOnly } = setup
    await cache.setMany(manyEntries(300))
    await abandon(setup)
    const scans = recordCommands(first, /^SCAN/)
    for (let visits = 1; !notesOn(second).every(isRestartNote); visits++) {
      const visitor = open()
      await visitor.get('entry 0')
      await visitor.close()
      expect(new Set(scans).size).toBe(visits)
    }
    expect(scans.length).toBeGreaterThan(1)
    expect([await openOnly(first).get('key'), entriesOn(first).length]).toEqual([undefined, 300])
  }))

it('delays close() by half a second at most', () =>
  onStandalone({ servers: 2 }, async (setup) => {
    const { testbed, first, open } = setup
    await abandon(setup)
    delayCommands(first, /^SCAN/, 1200)
    const visitor = open()
    await visitor.get('key')
    expect(await testbed.durationOf(visitor.close())).toBeCloseTo(500, -2)
  }))

it("doesn't start if only the slower server has the note marked as resolved", () =>
  onStandalone({ servers: 2 }, async ({ client, cache, first, second, keepBusy }) => {
    // This is the state left by a client that was killed after resolving a note on only one of two servers.
    const { set } = client
    const now = set.time.now()
    const note = { writer: 7, at: now, since: now, until: now, servers: [second.id], isAbandoned: true }
    expect(await storeNote(set.byId(first.id)!, note)).toBeUndefined()
    expect(await storeNote(set.byId(second.id)!, createResolvedNote(note, now))).toBeUndefined()
    delayCommands(second, NOTE_POLLS, 50)
    const scans = recordCommands(second, /^SCAN/)
    await keepBusy(cache, 4000)
    expect([scans, await countBystanders(cache)]).toEqual([[], ALL_BYSTANDERS])
  }))

it('starts on a client that only writes', () =>
  onStandalone({ servers: 2 }, async (setup) => {
    const { testbed, first, second, open, openOnly } = setup
    await abandon(setup)
    await open().set('other', 'value')
    await testbed.sleep(1000)
    expect([notesOn(second), await openOnly(first).get('key')]).toEqual([[], undefined])
  }))

it("examines at most 5,000 keys per second, and doesn't report failures between which it advances", () =>
  onStandalone({ servers: 2 }, async (setup) => {
    const { testbed, cache, first, open, keepBusy } = setup
    await cache.setMany(manyEntries(300))
    await abandon(setup)
    const scannedAt: number[] = []
    for (const page of [/^SCAN 0/, /^SCAN [1-9]/]) rejectCommands(first, page, 'ERR try later', { times: 2 })
    interceptCommands(first, /^SCAN/, (command, execute) => {
      scannedAt.push(testbed.time.now)
      return execute(command)
    })
    const repairer = open()
    const { codes } = recordEvents(repairer)
    await keepBusy(repairer, 16_000)
    expect(codes).toEqual(['MISSED_CHANGES'])
    // The third scan is the first to succeed.
    expect(scannedAt[3]! - scannedAt[2]!).toBeGreaterThan(50)
  }))

it('scans each server once if the server that missed writes has also restarted', () =>
  onStandalone({ servers: 2 }, async (setup) => {
    const { first, second, open, openOnly, keepBusy } = setup
    await abandon(setup)
    first.restartEmpty()
    const scans = recordCommands(second, /^SCAN.* 256$/)
    delayCommands(second, NOTE_POLLS, 100)
    await keepBusy(open(), 6000)
    expect([scans.length, await countBystanders(openOnly(first))]).toEqual([1, ALL_BYSTANDERS])
  }))

it("isn't repeated by another client while the first one is still resolving the note", () =>
  onStandalone({ servers: 2 }, async (setup) => {
    const { testbed, first, open, keepBusy } = setup
    await abandon(setup)
    const scans = recordCommands(first, /^SCAN/)
    const repairing = keepBusy(open('a'), 2000)
    while (scans.length === 0) await testbed.sleep(1)
    for (const node of testbed.nodes) delayCommands(node, NOTE_WRITES, 400)
    await testbed.sleep(100)
    await Promise.all([repairing, keepBusy(open('b'), 2000)])
    expect(scans).toHaveLength(1)
  }))

it('leaves alone foreign values, and the entries of a cache whose keys start with the same prefix', () =>
  onStandalone({ servers: 2, losesBystanders: 'it clears the whole cache' }, async (setup) => {
    const { testbed, cache, first, second, open, keepBusy } = setup
    const neighbor = testbed.client('neighbor', { namespace: 'mtaio:neighbor' }).cache
    await storeBystanders(neighbor)
    first.execute(['SET', 'mtaio:foreign', 'value'])
    await abandon(setup, () => cache.clear())
    await keepBusy(open(), 2000)
    expect([notesOn(second), recordOn(first)]).toEqual([[], '<none>'])
    expect(first.engine.keys()).toContain('mtaio:foreign')
    expect(await countBystanders(neighbor)).toEqual(ALL_BYSTANDERS)
  }))

it('keeps all entries if a hung server resumes while its readers are idle, and the other replica restarts empty', () =>
  onStandalone({ servers: 2 }, async ({ testbed, cache, first, second, open, keepBusy }) => {
    first.process.stop()
    await cache.set('written', 'value')
    await cache.close()
    const reader = testbed.client('reader')
    await keepBusy(reader.cache, 5000)
    expect(reader.set.notes.names(first)).toBe(true)
    await testbed.sleep(5000)

    // If the idle reader copied the note now, it would discredit the only entries that survive the restart.
    second.goDown()
    first.process.resume()
    await testbed.sleep(5000)
    second.restartEmpty()
    second.comeBack()
    await testbed.sleep(5000)
    await keepBusy(open(), 5000)
    expect(await countBystanders(reader.cache)).toEqual(ALL_BYSTANDERS)
  }))
