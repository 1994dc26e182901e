/** A cache that's already in use on simulated standalone servers, and ways to inspect each server's copy of it. */
import { expect } from 'vitest'
import { decodeRecord, isGap } from '../../../packages/distributed/src/redis/format/envelope.js'
import { type MissedWriteNote, noteKeysOf, notesIn } from '../../../packages/distributed/src/redis/format/note.js'
import { Placement } from '../../../packages/distributed/src/redis/operations/placement.js'
import { contentOf } from '../../../packages/distributed/src/redis/per-server/documents/documents.js'
import { repair } from '../../../packages/distributed/src/redis/replication/repair/repair.js'
import { ALL_BYSTANDERS, countBystanders, storeBystanders } from './bystanders.js'
import { type RecordedEvents, recordEvents } from './events.js'
import {
  inVirtualTime,
  MAJORITY_QUORUMS,
  type Settings,
  type SimulatedClient,
  type SimulatedNode,
  type Testbed,
} from './virtual-time.js'

export type SimulatedCache = SimulatedClient['cache']

export interface Layout extends Settings {
  readonly servers: number
  /** Why the test is expected to lose unrelated entries. Giving a reason skips the final count. */
  readonly losesBystanders?: string
}

export const MAJORITY: Layout = { servers: 3, ...MAJORITY_QUORUMS }

/** Patterns for the helpers in `commands.ts`. The first two match the entry named `key`. */
export const KEY_READS = /^(MGET|GET|GETRANGE)\b.* mtaio:key( |$)/
export const KEY_WRITES = /^EVALSHA.* mtaio:key( |$)/
export const NOTE_POLLS = /^MGET.*\{notes\}stand-in/
export const NOTE_WRITES = /^EVALSHA.*\{notes\}\d/

export interface Standalone {
  readonly testbed: Testbed
  /** A client named `main`, which has stored the bystanders, and the value `old` under `key` with the tag `tag`. */
  readonly client: SimulatedClient
  readonly cache: SimulatedCache
  /** The events of `cache`. */
  readonly events: RecordedEvents
  /** The servers, in the order in which `key` and all keys with the hash tag `{key}` prefer them. */
  readonly first: SimulatedNode
  readonly second: SimulatedNode
  readonly third: SimulatedNode
  /** Starts another client with the same settings. */
  open(name?: string): SimulatedCache
  /** Starts a client that knows only one server, so that the others can't hide what's stale or missing there. */
  openOnly(node: SimulatedNode): SimulatedCache
  /** Runs `repair()` in a new process. A simulated cache lacks the method. */
  repair(): Promise<unknown>
  /** Reads an absent key twice a second for `ms`, because an idle client doesn't poll the notes. */
  keepBusy(cache: SimulatedCache, ms: number): Promise<void>
}

/** Runs `test` in virtual time, and then checks that a new client still finds all unrelated entries and sessions. */
export function onStandalone(layout: Layout, test: (setup: Standalone) => Promise<void>): Promise<void> {
  const { servers, losesBystanders, ...given } = layout
  return inVirtualTime({ servers }, async (testbed) => {
    const settings: Settings = { defaultTtl: '1d', ...given }
    const client = testbed.client('main', settings)
    const { cache } = client
    const events = recordEvents(cache)
    await cache.start()
    await storeBystanders(cache)
    await cache.set('key', 'old', { tags: ['tag'] })
    await testbed.sleep(100)
    const [first, second, third] = new Placement(testbed.nodes.map(({ id }) => id))
      .order('key')
      .map((id) => testbed.node(id))
    await test({
      testbed,
      client,
      cache,
      events,
      first: first!,
      second: second!,
      third: third!,
      open: (name = 'other') => testbed.client(name, settings).cache,
      openOnly: ({ id }) => testbed.client(`only ${id}`, {}, { nodes: [id], isVisitor: true }).cache,
      repair: () => repair(testbed.client('repair', settings).set),
      async keepBusy(busy, ms) {
        const end = testbed.time.now + ms
        while (testbed.time.now < end) {
          busy.get(`traffic ${testbed.time.now}`).catch(() => undefined)
          await testbed.sleep(500)
        }
      },
    })

    if (losesBystanders !== undefined) return
    testbed.endFailures()
    const survivors = await countBystanders(testbed.client('final count', settings).cache)
    expect(survivors, 'the unrelated entries that survived').toEqual(ALL_BYSTANDERS)
  })
}

/** By default, the network fails an unanswered command after a quarter of its time, which hides needless waits. */
export function failOnlyAtDeadlines({ network }: Testbed): void {
  network.conditions = { ...network.conditions, hasLateErrors: true }
}

/** Returns the text in a server's record, even if it's invalidated, or else `<tombstone>`, `<gap>`, or `<none>`. */
export function recordOn({ engine }: SimulatedNode, name = 'key'): string {
  const bytes = engine.peek(`mtaio:${name}`)
  if (bytes === undefined) return '<none>'
  const { isTombstone, payload } = decodeRecord(bytes, `mtaio:${name}`)
  if (isTombstone) return isGap(bytes) ? '<gap>' : '<tombstone>'
  return Buffer.from(payload).toString()
}

/** Returns the unresolved notes about missed writes and restarts that a server holds. */
export function notesOn({ engine }: SimulatedNode): MissedWriteNote[] {
  const notes = noteKeysOf('mtaio').flatMap((key) => notesIn(contentOf(engine.peek(key))))
  return notes.filter(({ servers }) => servers.length > 0)
}

/** Returns the entries `entry 0`, `entry 1`, and so on, which spread over all servers. */
export function manyEntries(length: number, value = 'value'): Map<string, string> {
  return new Map(Array.from({ length }, (_, i) => [`entry ${i}`, value]))
}

/** Returns the sorted Redis keys of the `manyEntries` that a server holds. */
export function entriesOn({ engine }: SimulatedNode): string[] {
  return engine
    .keys()
    .filter((key) => key.startsWith('mtaio:entry '))
    .sort()
}
