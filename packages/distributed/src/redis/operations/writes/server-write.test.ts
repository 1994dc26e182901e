import { CacheConnectionError } from '@mtaio/exceptions'
import { expect, it } from 'vitest'
import { at, entryWith, NOW, storeOperation } from '../../../../test-support/records.js'
import { ScriptedNodes } from '../../../../test-support/scripted-nodes.js'
import { outcomeOf } from '../../../store/outcome.js'
import { DELETION, VERSION_AT } from '../../format/envelope.js'
import { spaceAt } from '../../format/keys.js'
import { Opcode } from '../../format/script-arguments.js'
import { copyVersion, makeVersion, NO_VERSION, timeOf, type Version } from '../../format/version.js'
import type { WriteHandler } from '../../per-server/server.js'
import { DONE, type WriteOutcome } from '../../per-server/write.js'
import { writeRecord } from './write-record.js'
import type { WriteRequest } from './write-request.js'

const space = spaceAt('c', '')
const FIRST = at(1)
const store = (version: Version) => storeOperation(space.keyOf('k'), entryWith(), version)
const versionOf = ({ write }: WriteHandler) => copyVersion(write.envelope, VERSION_AT)

/** Starts a write to a cache's only server, and lets the test respond to it in order. */
function write(kind: WriteRequest['kind'], make: WriteRequest['make'] = store) {
  const { servers, clock } = new ScriptedNodes(['a'])
  servers.time.measured('a', NOW, 0)
  const server = servers.all[0]!
  const waiting: WriteHandler[] = []
  server.write = (handler) => void waiting.push(handler)
  const result = writeRecord(servers, { kind, space, name: 'k', version: FIRST, make }, servers.call())
  const answer = (outcome: WriteOutcome) => {
    const handler = waiting.shift()!
    handler.onOutcome(server, outcome)
    return { action: handler.write.action, version: versionOf(handler) }
  }
  return { result, answer, waiting, server, clock }
}

/** Has a fill's second attempt find the record of its first, as after a resend. */
function refillOverOwnRecord() {
  const fill = write('fill', (version) => ({ ...store(version), expected: NO_VERSION }))
  fill.answer({ kind: 'older', version: at(2) })
  return { ...fill, retried: fill.answer({ kind: 'newer', version: FIRST }) }
}

it('a retried fill replaces the record from its own first attempt', async () => {
  const { result, answer, retried } = refillOverOwnRecord()
  expect(answer(DONE)).toEqual({ action: Opcode.remove, version: FIRST })
  expect(answer(DONE)).toEqual(retried)
  expect(await result).toMatchObject({ kind: 'stored', version: retried.version })
})

it("a retried fill has an unknown outcome if its first attempt's record can't be removed", async () => {
  const { result, waiting, server } = refillOverOwnRecord()
  const removal = waiting.shift()!
  removal.onSlow(server)
  removal.onWriteError(server, new CacheConnectionError('no permission', { code: 'NOPERM' }), false)
  const error = await result.catch((error) => error)
  expect([error.code, outcomeOf(error), waiting]).toEqual(['NOPERM', 'unknown', []])
})

it('a change is partial if the server lacks its record', async () => {
  const { result, answer } = write('change')
  answer({ kind: 'missing' })
  expect(await result).toMatchObject({ kind: 'stored', isPartial: true, copies: 1 })
})

it('a deletion rejects if updates keep overtaking it on a slow server', async () => {
  const { result, answer, waiting, clock } = write('set', (version) =>
    storeOperation(space.keyOf('k'), DELETION, version),
  )
  const failure = result.catch((error) => error)
  while (waiting.length > 0) {
    await clock.advance(5000)
    answer({ kind: 'newer', version: makeVersion(timeOf(versionOf(waiting[0]!)) + 1, 0, 2) })
  }
  expect(await failure).toMatchObject({ name: 'CacheTransactionError', code: 'CONFLICT' })
})

it("a write rejects if its retry can't be built", async () => {
  const error = new Error('too large')
  const { result, answer } = write('set', (version) => {
    if (version !== FIRST) throw error
    return store(version)
  })
  answer({ kind: 'newer', version: at(2) })
  await expect(result).rejects.toBe(error)
})
