/**
 * A fill is retried because replica `b` rejected it, and the retry reaches `a` before the first attempt's rollback
 * does.
 */
import { expect, it, vi } from 'vitest'
import { at, entryWith, storeOperation } from '../../../../test-support/records.js'
import { ScriptedNodes } from '../../../../test-support/scripted-nodes.js'
import { DELETION, VERSION_AT } from '../../format/envelope.js'
import { spaceAt } from '../../format/keys.js'
import { Opcode } from '../../format/script-arguments.js'
import { copyVersion, NO_VERSION, type Version } from '../../format/version.js'
import { writeRecord } from '../../operations/writes/write-record.js'
import type { Server, WriteHandler } from '../../per-server/server.js'
import { DONE, type WriteOutcome } from '../../per-server/write.js'
import { STRAGGLER_WAIT } from '../missed-write-notes/note-publisher.js'

const FIRST = at(1)

/** Lets the test respond to a replica's writes in order. Background writes never arrive. */
function scripted(replica: Server) {
  const waiting: WriteHandler[] = []
  vi.spyOn(replica, 'write').mockImplementation((handler) => {
    if (!handler.isBackground) waiting.push(handler)
  })
  const answer = (outcome: WriteOutcome) => {
    expect(waiting).not.toHaveLength(0)
    const handler = waiting.shift()!
    handler.onOutcome(replica, outcome)
    return { action: handler.write.action, version: copyVersion(handler.write.envelope, VERSION_AT) }
  }
  return { waiting, answer }
}

function beginRetry(faster = 'a') {
  const { servers } = new ScriptedNodes(['a', 'b'])
  const a = scripted(servers.byId('a')!)
  const b = scripted(servers.byId('b')!)
  const space = spaceAt('c', '')
  const make = (version: Version) => ({
    ...storeOperation(space.keyOf('k'), entryWith(), version),
    expected: NO_VERSION,
  })
  const request = { kind: 'fill', space, name: 'k', version: FIRST, make, isNew: true } as const
  const result = writeRecord(servers, request, servers.call())
  if (faster === 'a') a.answer(DONE)
  b.answer({ kind: 'older', version: at(2) })
  if (faster === 'b') a.answer(DONE)
  return { a, b, result }
}

it.each(['a', 'b'])(
  'a retried fill replaces the record from its own first attempt (replica %s responds first)',
  async (faster) => {
    const { a, b, result } = beginRetry(faster)
    const { version } = b.answer(DONE)
    a.answer({ kind: 'newer', version: FIRST })
    expect(a.answer(DONE)).toEqual({ action: Opcode.remove, version: FIRST })
    expect(a.answer(DONE)).toEqual({ action: Opcode.store, version })
    expect(await result).toMatchObject({ kind: 'stored', version })
  },
)

it("a retried fill doesn't overwrite another client's newer record", async () => {
  const { a, result } = beginRetry()
  a.answer({ kind: 'newer', version: at(3) })
  expect(a.waiting).toHaveLength(0)
  expect((await result).kind).toBe('changed')
})

it('a fill stops retrying if one replica reports an invalidation while the other rolls it back', async () => {
  const { a, b, result } = beginRetry()
  a.answer({ kind: 'newer', version: FIRST })
  b.answer({ kind: 'invalidated' })
  expect(a.answer(DONE).action).toBe(Opcode.remove)
  expect(a.waiting).toHaveLength(0)
  expect((await result).kind).toBe('invalidated')
})

it("a fill waits half its timeout for a slow replica, then adds to that replica's retry queue", async () => {
  const { servers, clock } = new ScriptedNodes(['a', 'b'])
  const slow = servers.byId('b')!
  const [a, b] = [scripted(servers.byId('a')!), scripted(slow)]
  const space = spaceAt('c', '')
  const make = (version: Version) => ({
    ...storeOperation(space.keyOf('k'), entryWith(), version),
    expected: NO_VERSION,
  })
  const call = servers.call()
  const result = writeRecord(servers, { kind: 'fill', space, name: 'k', version: FIRST, make, isNew: true }, call)
  a.answer(DONE)
  b.waiting[0]!.onSlow!(slow)
  await clock.advance((call.deadline - clock.now()) / 2 - 1)
  expect(slow.retryQueue.size).toBe(0)
  await clock.advance(1)
  expect(slow.retryQueue.size).toBe(1)
  expect((await result).kind).toBe('stored')
})

it.each([
  [0, true],
  [1, false],
  [2, false],
])(
  "with awaitsFirstReplica, a quorum's wait for slow replica %i of three is prolonged: %s",
  async (index, isAwaited) => {
    const { servers, clock } = new ScriptedNodes(['a', 'b', 'c'], { replicationFactor: 3, readQuorum: 2 })
    vi.spyOn(servers.notePublisher, 'leave').mockReturnValue(undefined)
    const owners = servers.routing.routeOf('k').owners.map(scripted)
    const space = spaceAt('c', '')
    const make = (version: Version) => storeOperation(space.keyOf('k'), DELETION, version)
    const request = { kind: 'change', space, name: 'k', version: FIRST, make, awaitsFirstReplica: true } as const
    const result = writeRecord(servers, request, servers.call())
    for (const owner of owners) if (owner !== owners[index]) owner.answer(DONE)
    await clock.advance(2 * STRAGGLER_WAIT)
    await new Promise(setImmediate)
    owners[index]!.answer({ kind: 'newer', version: at(2) })
    expect((await result).isOvertaken).toBe(isAwaited)
  },
)

it('a copy gets time for its replies even if its call has none left', () => {
  const { servers, clock } = new ScriptedNodes(['a', 'b'])
  const { waiting } = scripted(servers.byId('b')!)
  const space = spaceAt('c', '')
  const make = (version: Version) => storeOperation(space.keyOf('k'), entryWith(), version)
  const call = { ...servers.call(), deadline: clock.now() }
  void writeRecord(servers, { kind: 'copy', space, name: 'k', version: FIRST, make }, call)
  expect(waiting[0]!.deadline).toBeGreaterThan(clock.now())
})
