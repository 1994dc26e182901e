import { CacheConnectionError } from '@mtaio/exceptions'
import { expect, it } from 'vitest'
import { at, entryWith, markerWith } from '../../../test-support/records.js'
import { ScriptedNodes, type Sent } from '../../../test-support/scripted-nodes.js'
import { DELETION, encodeRecord, STAMPS_AT } from '../format/envelope.js'
import { KeySpace } from '../format/keys.js'
import { encodeMarker } from '../format/marker.js'
import { instantOf, putWord } from '../format/version.js'
import { readRecord } from './read.js'

const space = new KeySpace('c')
const [ROOT, TAG, KEY] = [space.markers[0]!, space.tagMarkerOf('t'), space.keyOf('k')]

function read({ replicas }: ScriptedNodes, name = 'k') {
  return readRecord(replicas, { space, name, key: space.keyOf(name) }, replicas.call())
}

/** Answers an MGET as a node that holds these keys. */
function answer({ command, onReply }: Sent, keys: Record<string, Uint8Array>): void {
  onReply(command.slice(1).map((key) => keys[key as string] ?? null))
}

async function nextRead(nodes: ScriptedNodes): Promise<Sent> {
  const reads = await nodes.take('MGET')
  expect(reads).toHaveLength(1)
  return reads[0]!
}

const loading = () => new CacheConnectionError('loading', { code: 'LOADING' })

it('asks as few of three nodes as it can for many keys', async () => {
  const nodes = new ScriptedNodes(['a', 'b', 'c'])
  const names = Array.from({ length: 50 }, (_, i) => `k${i}`)
  for (const name of names) void read(nodes, name)
  const reads = await nodes.take('MGET')
  expect(reads).toHaveLength(2)
  const asked = reads.flatMap(({ command }) => command.flatMap((key) => space.nameOf(key as string) ?? []))
  expect(asked.sort()).toEqual(names.sort())
})

it('waits for a slow replica before it relies on a fallback, also after a round in which all failed', async () => {
  const nodes = new ScriptedNodes(['a', 'b', 'c'])
  const deletedAt = (ms: number) => ({ [KEY]: encodeRecord(DELETION, at(ms), space.placeOf(KEY)) })
  const found = read(nodes)
  for (let i = 0; i < 3; i++) (await nextRead(nodes)).onError(loading(), true)
  nodes.clock.advance(100)
  const slow = await nextRead(nodes)
  slow.onSlow!()
  answer(await nextRead(nodes), {})
  answer(await nextRead(nodes), deletedAt(1))
  answer(slow, deletedAt(2))
  expect((await found).version).toEqual(at(2))
})

const tagged = encodeRecord(entryWith({ tags: ['t'] }), at(1), space.placeOf(KEY))
for (const offset of [0, 4]) putWord(tagged, STAMPS_AT + offset, 1)
const valid = { [KEY]: tagged, [ROOT]: encodeMarker(markerWith()), [TAG]: encodeMarker(markerWith()) }
const invalidated = {
  ...valid,
  [TAG]: encodeMarker(markerWith({ invalidated: instantOf(at(2)), deleted: instantOf(at(2)) })),
}

it.each<[string, (second: Sent) => void]>([
  ['fails', (second) => second.onError(loading(), true)],
  ['comes back empty', (second) => answer(second, {})],
])('asks the other replica where a node %s between a record and the markers of its tags', async (_, happen) => {
  for (const [keys, state] of [
    [valid, 'live'],
    [invalidated, 'invalidated'],
  ] as const) {
    const nodes = new ScriptedNodes(['a', 'b'])
    const found = read(nodes)
    const first = await nextRead(nodes)
    answer(first, keys)
    const second = await nextRead(nodes)
    expect([second.node, second.command]).toEqual([first.node, ['MGET', TAG]])
    happen(second)
    for (let i = 0; i < 2; i++) {
      const other = await nextRead(nodes)
      expect(other.node).not.toBe(first.node)
      answer(other, keys)
    }
    expect((await found).state).toBe(state)
  }
})
