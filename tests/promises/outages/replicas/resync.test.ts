/** A server that has restarted gets its entries back from the other replicas. */
import type { Cache } from '@mtaio/core'
import { describe, expect, it } from 'vitest'
import { ALL_BYSTANDERS, countBystanders } from '#kit/simulated/bystanders.js'
import { delayCommands, loseReplies, recordCommands, rejectCommands } from '#kit/simulated/commands.js'
import {
  entriesOn,
  failOnlyAtDeadlines,
  KEY_WRITES,
  manyEntries,
  NOTE_WRITES,
  notesOn,
  onStandalone,
  recordOn,
  type SimulatedCache,
  type Standalone,
} from '#kit/simulated/standalone.js'
import { inVirtualTime } from '#kit/simulated/virtual-time.js'

/** Too long for a header read to return it in full. */
const LARGE = 'x'.repeat(400)

const entriesIn = (commands: readonly string[]): string[] =>
  commands.flatMap((line) => line.match(/mtaio:entry \d+/g) ?? []).sort()

it.each([2, 3])(
  'reads each lost entry only once with two replicas on %i servers, even if the client falls idle',
  (servers) =>
    onStandalone({ servers }, async ({ testbed, cache, events, first }) => {
      await cache.setMany(manyEntries(30, LARGE))
      const lost = entriesOn(first)
      const reads = testbed.nodes.filter((node) => node !== first).map((node) => recordCommands(node, /^M?GET/))
      first.restartEmpty()
      await cache.get('{key}absent')
      await testbed.sleep(3000)
      expect([entriesOn(first), entriesIn(reads.flat())]).toEqual([lost, lost])
      expect([testbed.nodes.flatMap(notesOn), events.codes]).toEqual([[], []])
    }),
)

it('reads each value only once per source with three replicas', () =>
  onStandalone({ servers: 3, replicationFactor: 3 }, async ({ cache, first, second, third, keepBusy }) => {
    await cache.setMany(manyEntries(10, LARGE))
    const lost = entriesOn(first)
    const reads = [second, third].map((node) => recordCommands(node, /^MGET/))
    first.restartEmpty()
    await keepBusy(cache, 2000)
    expect([entriesOn(first), ...reads.map(entriesIn)]).toEqual([lost, lost, lost])
  }))

it('copies several pages of entries without comparing their headers first', () =>
  onStandalone({ servers: 2 }, async ({ cache, first, second, keepBusy }) => {
    await cache.setMany(manyEntries(300))
    const headerReads = recordCommands(second, /^GETRANGE \S.* 0 255$/)
    first.restartEmpty()
    await keepBusy(cache, 2000)
    expect([entriesOn(first).length, headerReads]).toEqual([300, []])
  }))

it('new clients keep every entry through a rolling restart', () =>
  onStandalone({ servers: 2 }, async ({ cache, first, second, open, openOnly, keepBusy }) => {
    await cache.close()
    for (const node of [first, second]) {
      node.restartEmpty()
      const other = open()
      await keepBusy(other, 1500)
      await other.close()
    }
    expect(await countBystanders(openOnly(second))).toEqual(ALL_BYSTANDERS)
  }))

it('replaces the contents of an old snapshot', () =>
  onStandalone({ servers: 2 }, async ({ testbed, cache, first, open, openOnly, keepBusy }) => {
    first.takeSnapshot()
    await cache.delete('key')
    await cache.set('late', 'value')
    await cache.close()
    await testbed.sleep(600_000)
    first.restartFromSnapshot()
    await keepBusy(open(), 2000)
    const reader = openOnly(first)
    expect([await reader.get('key'), await reader.get('late'), await countBystanders(reader)]).toEqual([
      undefined,
      'value',
      ALL_BYSTANDERS,
    ])
  }))

it('a short-lived client records the restart even while a third server hangs', () =>
  onStandalone({ servers: 3 }, async ({ testbed, cache, first, third, open, keepBusy }) => {
    await cache.close()
    first.restartEmpty()
    third.process.stop()
    const visitor = testbed.client('visitor')
    void visitor.cache.get('absent')
    await testbed.sleep(50)
    visitor.process.die()
    expect(notesOn(first)).toMatchObject([{ servers: [first.id] }])
    third.process.resume()
    await keepBusy(open(), 2000)
    expect(recordOn(first)).toBe('old')
  }))

it("doesn't run in a new cache, or for a server that other clients don't use yet", () =>
  inVirtualTime({ servers: 3 }, async (testbed) => {
    const notes = testbed.nodes.map((node) => recordCommands(node, NOTE_WRITES))
    await testbed.client('old', {}, { nodes: ['n1:1', 'n2:1'] }).cache.setMany(manyEntries(10))
    await testbed.client('new').cache.get('absent')
    await testbed.sleep(3000)
    expect([notes.flat(), entriesOn(testbed.node('n3:1'))]).toEqual([[], []])
  }))

it('reports each stall once, after three attempts, and finishes when it can', () =>
  onStandalone({ servers: 2 }, async ({ cache, events, first, second, openOnly, keepBusy }) => {
    for (const stalls of [1, 2]) {
      const scans = rejectCommands(second, /^SCAN/, 'ERR try later')
      const attemptsAtReport: number[] = []
      const stopListening = cache.on('error', () => attemptsAtReport.push(scans.count))
      first.restartEmpty()
      await keepBusy(cache, 12_000)
      expect(attemptsAtReport).toEqual([3])
      expect(scans.count).toBeLessThanOrEqual(6)
      stopListening()

      scans.stop()
      await keepBusy(cache, 5000)
      expect(await countBystanders(openOnly(first))).toEqual(ALL_BYSTANDERS)
      expect(events.errors).toMatchObject(
        Array(stalls).fill({ code: 'CATCHING_UP', message: expect.stringContaining('without making progress') }),
      )
    }
  }))

it('retries a page after a temporary error, and then reads only the values that are still missing', () =>
  onStandalone({ servers: 2 }, async ({ cache, first, second, keepBusy }) => {
    await cache.setMany(manyEntries(10, LARGE))
    const reads = recordCommands(second, /^MGET/)
    first.restartEmpty()
    loseReplies(first, KEY_WRITES, { by: 'hang-up', times: 1 })
    await keepBusy(cache, 1000)
    expect(notesOn(first)).toHaveLength(1)
    await keepBusy(cache, 4000)
    expect([notesOn(first), entriesIn(reads).length, entriesOn(first).length]).toEqual([[], 10, 10])
  }))

it('ends without losing entries if the restarted server is full', () =>
  onStandalone({ servers: 2 }, async ({ cache, first, open, keepBusy }) => {
    first.restartEmpty()
    const copies = rejectCommands(first, /^EVALSHA.* mtaio[:/]/, 'OOM command not allowed')
    await keepBusy(cache, 2000)
    expect(copies.count).toBeGreaterThan(0)
    expect([notesOn(first), await countBystanders(open())]).toEqual([[], ALL_BYSTANDERS])
  }))

it('starts over without a pause if the server restarts again during the scan', () =>
  onStandalone({ servers: 2 }, async ({ cache, first, second, keepBusy }) => {
    await cache.setMany(manyEntries(300))
    const laterPage = delayCommands(second, /^SCAN [1-9]/, 1000, { times: 1 })
    first.restartEmpty()
    await keepBusy(cache, 400)
    expect(laterPage.count).toBe(1)
    first.restartEmpty()
    await keepBusy(cache, 1400)
    expect([entriesOn(first).length, notesOn(first)]).toEqual([300, []])
  }))

it('keeps its lock during a page that takes longer than the lock lasts', () =>
  onStandalone({ servers: 2 }, async ({ testbed, cache, first, second, open, keepBusy }) => {
    failOnlyAtDeadlines(testbed)
    const scans = delayCommands(second, /^SCAN/, 3000)
    delayCommands(first, KEY_WRITES, 3000)
    first.restartEmpty()
    await keepBusy(cache, 1000)
    // If the server were still empty, the second client would report the restart again.
    await cache.set('added', 'value')
    await keepBusy(open(), 7000)
    expect([scans.count, recordOn(first), notesOn(first)]).toEqual([1, 'old', []])
  }))

it.each<[string, (cache: SimulatedCache) => Promise<unknown>, string | undefined]>([
  ['set', (cache) => cache.set('raced', 'new'), 'new'],
  ['delete', (cache) => cache.delete('raced'), undefined],
  ['deleteByTag', (cache) => cache.deleteByTag('tag'), undefined],
  ['deleteByPrefix', (cache) => cache.deleteByPrefix('race'), undefined],
  ['clear', (cache) => cache.clear(), undefined],
])("doesn't undo another client's %s that happens while the entry is being copied", (_, change, expected) =>
  onStandalone({ servers: 2 }, async ({ testbed, cache, first, open, openOnly, keepBusy }) => {
    await cache.namespace('inner').set('raced', 'old', { tags: ['tag'] })
    const copy = delayCommands(first, /^EVALSHA.*inner:raced/, 1000, { times: 1 })
    first.restartEmpty()
    await keepBusy(cache, 400)
    expect(copy.count).toBe(1)
    await change(open().namespace('inner'))
    await testbed.sleep(2000)
    const reader = openOnly(first)
    expect([await reader.namespace('inner').get('raced'), await countBystanders(reader)]).toEqual([
      expected,
      ALL_BYSTANDERS,
    ])
  }),
)

describe.each<[string, (cache: Cache, keys: Iterable<string>) => Promise<unknown>]>([
  ['deleteMany', (cache, keys) => cache.deleteMany(keys)],
  ['deleteByTag', (cache) => cache.deleteByTag('first')],
  ['deleteByPrefix', (cache) => cache.deleteByPrefix('entry ')],
])('after %s, a snapshot, new writes, and a restart from that snapshot,', (_, remove) => {
  const entries = manyEntries(100)

  async function restart({ testbed, cache: root, second }: Standalone): Promise<Cache> {
    const cache = root.namespace('app')
    await cache.setMany(entries, { tags: ['first'] })
    await remove(cache, entries.keys())
    await testbed.sleep(2000)
    second.takeSnapshot()
    await cache.setMany(entries, { tags: ['first'] })
    second.restartFromSnapshot()
    // Let the client reconnect, but hold up the resync's scan until the test has read the entries.
    for (const node of testbed.nodes) delayCommands(node, /^SCAN.* mtaio\[/, 1000)
    await cache.getMany(manyEntries(10).keys())
    await testbed.sleep(50)
    return cache
  }

  it('deleteByPrefix leaves none of the new entries', () =>
    onStandalone({ servers: 2 }, async (setup) => {
      const cache = await restart(setup)
      await cache.deleteByPrefix('entry ')
      await setup.testbed.sleep(3000)
      expect([...(await cache.getMany(entries.keys())).values()].filter(Boolean)).toHaveLength(0)
    }))

  it('getMany misses none of them', () =>
    onStandalone({ servers: 2 }, async (setup) => {
      expect(await (await restart(setup)).getMany(entries.keys())).toEqual(entries)
    }))

  it('keys misses none of them', () =>
    onStandalone({ servers: 2 }, async (setup) => {
      const listed = new Set<string>()
      for await (const key of (await restart(setup)).keys()) listed.add(key)
      expect(listed).toEqual(new Set(entries.keys()))
    }))
})
