import { CacheConfigError, CacheConnectionError } from '@mtaio/exceptions'
import { expect, it, vi } from 'vitest'
import { ScriptedNodes } from '../../../test-support/scripted-nodes.js'
import type { ServerSet } from './server-set.js'

const twoNodes = () => new ScriptedNodes(['a', 'b'], { replicationFactor: 1 })

/** Removes a server, which stays connected until the stored list lacks it. */
function remove(servers: ServerSet, id: string): void {
  servers.removeNode(id)
  expect(servers.byId(id)).toBeDefined()
  // Scripted nodes never switch lists.
  servers.lists.hasOwnChange = false
  servers.place(new Map(servers.wanted.map((server) => [server.id, server])), 1)
}

it('closing a replica set cancels all timers, even for a server that is down', () => {
  const { servers, sent, clock } = twoNodes()
  void servers.byId('b')!.request(['PING'], { deadline: 1000 })
  sent[0]!.onError(new CacheConnectionError('refused'), false)
  expect(clock.pendingTimers).toBeGreaterThan(0)
  servers.disconnectAll()
  expect(clock.pendingTimers).toBe(0)
})

it('closing a replica set leaves no timer of a server that was removed while down', () => {
  const { servers, sent, clock } = twoNodes()
  void servers.byId('b')!.request(['PING'], { deadline: 1000 })
  sent[0]!.onError(new CacheConnectionError('refused'), false)
  expect(clock.pendingTimers).toBeGreaterThan(0)
  remove(servers, 'b')
  servers.disconnectAll()
  expect(clock.pendingTimers).toBe(0)
})

it("a replica set stops using a removed server's clock", () => {
  const { servers, clock } = twoNodes()
  servers.time.measured('a', 1_000_000, 0)
  servers.time.measured('b', 5_000_000, 0)
  remove(servers, 'a')
  clock.advance(60_001)
  servers.time.measured('b', 5_060_001, clock.now())
  expect(servers.time.now()).toBe(5_060_001)
})

it('concurrent first calls share one clock sync, which is limited to half of their timeout', async () => {
  const nodes = twoNodes()
  const ready = () => nodes.servers.readiness.wait({ ...nodes.servers.call(20), maxWaitWhileDown: 20 })
  const waits = Array.from({ length: 1000 }, ready)
  expect(new Set(waits).size).toBe(1)
  // The first response may include the connection time, so each server is queried twice.
  for (let round = 0; round < 2; round++) {
    const questions = await nodes.take('TIME')
    expect(questions.map(({ options }) => options.deadline)).toEqual([10, 10])
    for (const { onReply } of questions) onReply(['1000', '0'])
  }
  await Promise.all(waits)
  expect([ready(), nodes.servers.time.now()]).toEqual([undefined, 1_000_000])
})

it("a first call reports its attempt's error, even if a timer fires just before the deadline", async () => {
  const nodes = new ScriptedNodes(['a'])
  const { servers, clock } = nodes
  const setTimer = clock.setTimer.bind(clock)
  vi.spyOn(clock, 'setTimer').mockImplementation((fire, delay) => setTimer(fire, delay - 0.5))
  const outcome = servers.readiness.wait({ ...servers.call(20), maxWaitWhileDown: 1000 })!.catch((error) => error)
  for (const message of ['the first attempt', 'an attempt without time']) {
    for (const { onError } of await nodes.take('TIME')) onError(new CacheConnectionError(message), false)
    await new Promise(setImmediate)
    clock.advance(19.5)
  }
  expect((await outcome).message).toBe('the first attempt')
})

it.each([
  ['WRONGPASS', CacheConnectionError, 1],
  ['CERTIFICATE', CacheConnectionError, 1],
  ['MIXED_NODES', CacheConfigError, 1],
  // A server that only forbids TIME can be used.
  ['NOPERM', CacheConnectionError, 0],
])(
  "emits one error if a server's failure makes it unusable, and none otherwise: %s",
  async (code, ErrorClass, reports) => {
    const nodes = twoNodes()
    const { servers } = nodes
    const onError = vi.spyOn(servers.deps.events, 'onError')
    const error = new ErrorClass('refused', { code })
    const answer = async () => {
      for (const question of await nodes.take('TIME')) {
        if (question.node === 'a') question.onReply(['1000', '0'])
        else question.onError(error, false)
      }
    }
    const ready = servers.readiness.wait({ ...servers.call(1000), maxWaitWhileDown: 1000 })
    await answer()
    await answer()
    await ready
    expect(onError.mock.calls).toEqual(Array(reports).fill([error]))

    servers.readiness.checkIn(servers.byId('b')!)
    await answer()
    await answer()
    expect(onError).toHaveBeenCalledTimes(reports)
  },
)
