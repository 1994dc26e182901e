/** Server `a` has been missing another client's writes for an hour, and has a newer record than server `b`. */
import { expect, it } from 'vitest'
import { at, entryWith, markerWith, NOW } from '../../../../test-support/records.js'
import { ScriptedNodes } from '../../../../test-support/scripted-nodes.js'
import { DELETION, encodeRecord, STAMPS_AT } from '../../format/envelope.js'
import { KeySpace } from '../../format/keys.js'
import { encodeMarker } from '../../format/marker.js'
import { instantOf, makeVersion, NO_VERSION, putWord, successorOf, type Version } from '../../format/version.js'
import { readAllReplicas } from '../../operations/reads/all-replicas.js'

const HOUR = 3_600_000
const space = new KeySpace('c')
const [ROOT, KEY] = [space.markers[0]!, space.keyOf('k')]
const STORED = at(-2 * HOUR)
const CLEARED = at(-3 * HOUR)
/** A note about a third server, left by a client that has exited. */
const ABANDONED = {
  writer: 3,
  at: NOW,
  servers: ['c'],
  since: NOW - 5 * HOUR,
  until: NOW - 4 * HOUR,
  isAbandoned: true,
}

const committed = (version: Version): Version => successorOf(version, 0.5, 'commit')
const loaded = (version: Version): Version => successorOf(version, 0.5, 'fill')

function valueAt(version: Version): Uint8Array {
  const record = encodeRecord(entryWith(), version, space.placeOf(KEY))
  putWord(record, STAMPS_AT, markerWith().stamp)
  return record
}

async function stateOf(records: Record<'a' | 'b', Uint8Array | undefined>, cleared = NO_VERSION): Promise<string> {
  const nodes = new ScriptedNodes(['a', 'b'])
  const { servers } = nodes
  const marker = encodeMarker(markerWith({ invalidated: instantOf(cleared), deleted: instantOf(cleared) }))
  const found = readAllReplicas(servers, space, 'k', servers.call())
  const reads = await nodes.take('MGET')
  servers.notes.standing = [{ writer: 2, at: NOW, servers: ['a'], since: NOW - HOUR, until: NOW + 2000 }, ABANDONED]
  for (const { node, command, onReply } of reads) {
    const keys = { [ROOT]: marker, [KEY]: records[node as 'a' | 'b'] }
    onReply(command.slice(1).map((key) => keys[key as string] ?? null))
  }
  return (await found).state
}

it("trusts a commit that hasn't reached the other replica yet", async () => {
  expect(await stateOf({ a: valueAt(committed(STORED)), b: valueAt(STORED) })).toBe('live')
})

it.each([
  ['no record', undefined],
  ['a tombstone', encodeRecord(DELETION, STORED, space.placeOf(KEY))],
  ['a value that was loaded after a deletion', valueAt(loaded(NO_VERSION))],
])('distrusts an old commit if the other replica has %s', async (_, b) => {
  expect(await stateOf({ a: valueAt(committed(STORED)), b })).toBe('unvouched')
})

it.each([
  ['zero', NO_VERSION],
  ['a clear', CLEARED],
])(
  'distrusts a commit to a loaded value if the other replica has a load that also started from %s',
  async (_, start) => {
    expect(await stateOf({ a: valueAt(committed(loaded(start))), b: valueAt(loaded(start)) }, start)).toBe('unvouched')
  },
)

it("distrusts a commit to a loaded value if the other replica has a load that also started from an exited client's note", async () => {
  const start = makeVersion(ABANDONED.until + 1, 0, 0)
  expect(await stateOf({ a: valueAt(committed(loaded(start))), b: valueAt(loaded(start)) })).toBe('unvouched')
})
