import { CacheConnectionError } from '@mtaio/exceptions'
import { expect, it } from 'vitest'
import { at, entryWith, markerWith, NOW } from '../../../../test-support/records.js'
import { ScriptedNodes, type Sent } from '../../../../test-support/scripted-nodes.js'
import { DELETION, encodeRecord, GAP, STAMPS_AT } from '../../format/envelope.js'
import { KeySpace } from '../../format/keys.js'
import { encodeMarker } from '../../format/marker.js'
import { instantOf, putWord } from '../../format/version.js'
import { readRecord } from '../../operations/reads/read-record.js'

const space = new KeySpace('c')
const [ROOT, TAG, KEY] = [space.markers[0]!, space.tagMarkerOf('t'), space.keyOf('k')]

function read({ servers }: ScriptedNodes, name = 'k') {
  return readRecord(servers, { space, name, key: space.keyOf(name) }, servers.call())
}

/** Responds to an MGET as a server that holds these keys. */
function answer({ command, onReply }: Sent, keys: Record<string, Uint8Array>): void {
  onReply(command.slice(1).map((key) => keys[key as string] ?? null))
}

async function nextRead(nodes: ScriptedNodes): Promise<Sent> {
  const reads = await nodes.take('MGET')
  expect(reads).toHaveLength(1)
  return reads[0]!
}

const loading = () => new CacheConnectionError('loading', { code: 'LOADING' })

it('batches concurrent reads of many keys into MGETs to only two of three servers', async () => {
  const nodes = new ScriptedNodes(['a', 'b', 'c'])
  const names = Array.from({ length: 50 }, (_, i) => `k${i}`)
  for (const name of names) void read(nodes, name)
  const reads = await nodes.take('MGET')
  expect(reads).toHaveLength(2)
  const asked = reads.flatMap(({ command }) => command.flatMap((key) => space.nameOf(key as string) ?? []))
  expect(asked.sort()).toEqual(names.sort())
})

it('a retried read waits for a slow replica instead of using a fallback server', async () => {
  const nodes = new ScriptedNodes(['a', 'b', 'c'])
  const found = read(nodes)
  for (let i = 0; i < 2; i++) (await nextRead(nodes)).onError(loading(), true)
  nodes.clock.advance(100)
  const slow = await nextRead(nodes)
  slow.onSlow!()
  answer(await nextRead(nodes), {})
  expect(await nodes.take('MGET')).toEqual([])
  answer(slow, { [KEY]: encodeRecord(DELETION, at(2), space.placeOf(KEY)) })
  expect((await found).version).toEqual(at(2))
})

it("a read uses a fallback server once the key's only replica is down", async () => {
  const nodes = new ScriptedNodes(['a', 'b', 'c'], { replicationFactor: 1 })
  const found = read(nodes)
  const firstRead = await nextRead(nodes)
  firstRead.onError(loading(), false)
  const fallbackRead = await nextRead(nodes)
  expect(fallbackRead.node).toBe(nodes.servers.routing.routeOf('k').all[1]!.id)
  answer(fallbackRead, { [KEY]: encodeRecord(DELETION, at(1), space.placeOf(KEY)) })
  expect((await found).version).toEqual(at(1))
})

it('a read waits for a replica with queued retries if the other replica missed the write', async () => {
  const nodes = new ScriptedNodes(['a', 'b', 'c'])
  const behind = nodes.servers.routing.routeOf('k').owners[0]!
  nodes.servers.time.measured(behind.id, NOW, 0)
  behind.retryQueue.add({ id: KEY, send: async () => undefined })
  const found = read(nodes)
  answer(await nextRead(nodes), { [KEY]: encodeRecord(GAP, at(1), space.placeOf(KEY)) })
  await nodes.take('MGET')
  nodes.clock.advance(100)
  const again = await nextRead(nodes)
  expect(again.node).toBe(behind.id)
  answer(again, { [KEY]: encodeRecord(DELETION, at(2), space.placeOf(KEY)) })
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
])('a read switches replicas if one %s between fetching a record and its tag markers', async (_, happen) => {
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
