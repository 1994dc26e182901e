import { CacheConfigError, CacheConnectionError } from '@mtaio/exceptions'
import { expect, it, vi } from 'vitest'
import { ScriptedNodes } from '../../../test-support/scripted-nodes.js'

const twoNodes = () => new ScriptedNodes(['a', 'b'], { replicationFactor: 1 })

it('leaves no timer behind once it is closed, also of nodes that were removed while they were down', () => {
  const { replicas, sent, clock } = twoNodes()
  void replicas.byId('b')!.request(['PING'], { deadline: 1000 })
  sent[0]!.onError(new CacheConnectionError('refused'), false)
  replicas.removeNode('b')
  expect(clock.pendingTimers).toBeGreaterThan(0)
  replicas.close()
  expect(clock.pendingTimers).toBe(0)
})

it('no longer counts the clock of a node that was removed', () => {
  const { replicas, clock } = twoNodes()
  replicas.time.measured('a', 1_000_000, 0)
  replicas.time.measured('b', 5_000_000, 0)
  replicas.removeNode('a')
  clock.advance(60_001)
  replicas.time.measured('b', 5_060_001, clock.now())
  expect(replicas.time.now()).toBe(5_060_001)
})

it('asks for the time once for calls that begin together, and in half of the time that short ones have', async () => {
  const nodes = twoNodes()
  const ready = () => nodes.replicas.readiness.wait(nodes.replicas.call(20, undefined, 20))
  const waits = Array.from({ length: 1000 }, ready)
  expect(new Set(waits).size).toBe(1)
  // The first answer may include the time to connect, so each node is asked twice.
  for (let round = 0; round < 2; round++) {
    const questions = await nodes.take('TIME')
    expect(questions.map(({ options }) => options.deadline)).toEqual([10, 10])
    for (const { onReply } of questions) onReply(['1000', '0'])
  }
  await Promise.all(waits)
  expect([ready(), nodes.replicas.time.now()]).toEqual([undefined, 1_000_000])
})

it.each([
  ['WRONGPASS', CacheConnectionError, 1],
  ['CERTIFICATE', CacheConnectionError, 1],
  ['MIXED_NODES', CacheConfigError, 1],
  // A server that only forbids TIME can be used.
  ['NOPERM', CacheConnectionError, 0],
])('reports once that one of two servers cannot be used: %s', async (code, ErrorClass, reports) => {
  const nodes = twoNodes()
  const { replicas } = nodes
  const onError = vi.spyOn(replicas.deps.events, 'onError')
  const error = new ErrorClass('refused', { code })
  const answer = async () => {
    for (const question of await nodes.take('TIME')) {
      if (question.node === 'a') question.onReply(['1000', '0'])
      else question.onError(error, false)
    }
  }
  const ready = replicas.readiness.wait(replicas.call(1000, undefined, 1000))
  await answer()
  await answer()
  await ready
  expect(onError.mock.calls).toEqual(Array(reports).fill([error]))

  replicas.readiness.checkIn(replicas.byId('b')!)
  await answer()
  await answer()
  expect(onError).toHaveBeenCalledTimes(reports)
})
