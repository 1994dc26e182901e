import { CacheConnectionError } from '@mtaio/exceptions'
import { expect, it } from 'vitest'
import { at, entryWith, storeOperation } from '../../../../test-support/records.js'
import { ScriptedNodes } from '../../../../test-support/scripted-nodes.js'
import { NO_MARKERS, ScriptStatus } from '../../format/script-arguments.js'
import { applyMovingLarge, LARGE_RECORD } from './apply.js'

it.each([
  [0, false],
  [1, true],
])('after a failed move, a batch with %d accepted writes has mayHaveRun: %s', async (accepted, mayHaveRun) => {
  const nodes = new ScriptedNodes(['a'])
  const { servers } = nodes
  const entry = entryWith({ payload: new Uint8Array(LARGE_RECORD) })
  const writes = ['c:1', 'c:2'].map((key) => storeOperation(key, entry, at(1), NO_MARKERS))
  const rules = servers.slotStrategy.scriptRules()
  const applied = applyMovingLarge(servers.all[0]!, writes, servers.call(), rules)
  for (const listenersCheck of await nodes.take('GET')) listenersCheck.onReply(null)
  const error = new CacheConnectionError('cannot save', { code: 'MISCONF' })
  for (const { onError } of await nodes.take('EVAL')) onError(error, false)
  for (const [i, { onReply, onError }] of (await nodes.take('EVALSHA')).entries()) {
    if (i < accepted) onReply(ScriptStatus.done)
    else onError(error, false)
  }
  expect(await applied).toEqual({ error, mayHaveRun })
})
