import { CacheConnectionError, CacheTransactionError } from '@mtaio/exceptions'
import { expect, it } from 'vitest'
import { staleReads } from '../rules/stale-reads.js'
import { RecordedClient } from './recorded-client.js'
import { HistoryRecorder } from './recorder.js'

/** Stores a value, fails to change it, and then reads `answer`. Returns the rules that this breaks. */
async function brokenRules(change: 'commit' | 'set', error: Error, answer: string) {
  const cache = {
    set: async (_key: string, value: string) => (value === 'new' ? Promise.reject(error) : undefined),
    transaction: () => Promise.reject(error),
    get: async () => answer,
  }
  const recorder = new HistoryRecorder(() => 0)
  const client = new RecordedClient(recorder, 'c1', cache as never)
  await client.set('k', 'old')
  await (change === 'set' ? client.set('k', 'new') : client.commit(new Map([['k', 'new']])))
  await client.get('k')
  return staleReads(recorder.calls).map(({ rule }) => rule)
}

const refusal = new CacheConnectionError('cannot connect')
const unknown = new CacheTransactionError('no answer', { code: 'UNKNOWN_OUTCOME' })

it('the checker allows reading the previous value after a rejected commit, but not a failed set', async () => {
  expect(await brokenRules('commit', refusal, 'old')).toEqual([])
  expect(await brokenRules('set', refusal, 'old')).toEqual(['stale-read'])
})

it("the checker allows reading a failed commit's value only if the outcome is unknown", async () => {
  expect(await brokenRules('commit', refusal, 'new')).toEqual(['invention'])
  expect(await brokenRules('commit', unknown, 'new')).toEqual([])
})
