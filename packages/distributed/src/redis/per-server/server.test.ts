import { CacheConnectionError, CacheTimeoutError } from '@mtaio/exceptions'
import { expect, it, vi } from 'vitest'
import { at, entryWith, storeOperation } from '../../../test-support/records.js'
import { ScriptedNodes } from '../../../test-support/scripted-nodes.js'
import { DELETION } from '../format/envelope.js'
import { markSetupError } from '../transport/errors.js'
import type { Fetch } from './commands/fetch.js'

function setUp(isSlotted = false) {
  const nodes = new ScriptedNodes(['n1:1'], { isSlotted })
  return { nodes, sent: nodes.sent, server: nodes.servers.all[0]! }
}

it('keeps the in-flight command count correct after a malformed reply', () => {
  const { server, sent } = setUp()
  const refuse = () => {
    throw new TypeError('no reply to this command')
  }
  server.send(['MGET', 'a'], { deadline: 1000 }, { onReply: refuse, onError: () => undefined })
  void server.request(['PING'], { deadline: 1000 })
  // Like the transport, report an error when a handler rejects a reply.
  expect(() => sent[0]!.onReply('PONG')).toThrow(TypeError)
  sent[0]!.onError(new CacheConnectionError('damaged'), true)
  expect(server.inFlight).toBe(1)
})

it('handles each reply without a linear-time operation on the list of pending commands', async () => {
  const { server, sent } = setUp()
  const replies = Array.from({ length: 1000 }, () => server.request(['PING'], { deadline: 1000 }))
  const spies = (['indexOf', 'splice', 'shift'] as const).map((name) => vi.spyOn(Array.prototype, name))
  for (const { onReply } of sent) onReply('PONG')
  const calls = spies.map((spy) => spy.mock.calls.length)
  for (const spy of spies) spy.mockRestore()
  await Promise.all(replies)
  expect([calls, server.inFlight]).toEqual([[0, 0, 0], 0])
})

it('batches sets and deletes from the same tick into one command', async () => {
  const { nodes, server } = setUp()
  const keys = Array.from({ length: 10 }, (_, i) => `k${i}`)
  for (const [i, key] of keys.entries())
    void server.store(() => storeOperation(key, i % 2 ? DELETION : entryWith(), at(i)))
  const scripts = await nodes.take('EVALSHA')
  expect(scripts.map(({ command }) => command.slice(3, 13))).toEqual([keys])
})

it('sends the first 32 reads to an idle server immediately, and the rest in one batch', async () => {
  const { nodes, server } = setUp()
  const keys = Array.from({ length: 100 }, (_, i) => `k${i}`)
  const fetch = { headerBytes: 0, markerKeys: ['marker'], moreKeys: [], deadline: 1000 } as unknown as Fetch
  for (const key of keys) server.read({ ...fetch, key })
  expect(nodes.earlyWrites).toEqual([1])
  expect((await nodes.take('MGET')).map(({ command }) => command)).toEqual([
    ['MGET', 'marker', ...keys.slice(0, 32)],
    ['MGET', 'marker', ...keys.slice(32)],
  ])
})

it('sends the first 32 writes to an idle server immediately, and the rest in one batch', async () => {
  const { nodes, server } = setUp()
  const keys = Array.from({ length: 100 }, (_, i) => `k${i}`)
  for (const [i, key] of keys.entries()) void server.store(() => storeOperation(key, entryWith(), at(i)))
  expect(nodes.earlyWrites).toHaveLength(1)
  const batches = (await nodes.take('EVALSHA')).map(({ command }) => command.slice(3, 3 + Number(command[2])))
  expect(batches).toEqual([keys.slice(0, 32), keys.slice(32)])
})

it("marks a Redis Cluster as down when PINGs time out, but not when only one key's commands do", () => {
  const { nodes, server, sent } = setUp(true)
  const isUpAfterTimeouts = (...command: string[]) => {
    for (let i = 0; i < 10; i++) {
      void server.request(command, { deadline: nodes.clock.now() + 1000 })
      const request = sent.pop()!
      nodes.clock.advance(1000)
      request.onError(new CacheTimeoutError('no answer'), true)
    }
    return server.isUp
  }
  expect([isUpAfterTimeouts('GET', 'key'), isUpAfterTimeouts('PING')]).toEqual([true, false])
})

it.each([
  { roundTrip: 500, timeout: 450, isUp: true },
  { roundTrip: 500, timeout: 2000, isUp: false },
  { roundTrip: 300, timeout: 500, isUp: false },
  { roundTrip: 1, timeout: 450, isUp: false },
  // After a stall, the latency statistics contain only very slow responses.
  { roundTrip: 5000, timeout: 2000, isUp: false },
])(
  "a server's isUp is $isUp after repeated $timeout ms timeouts if its latency is $roundTrip ms",
  ({ roundTrip, timeout, isUp }) => {
    const { nodes, server, sent } = setUp()
    server.latency.record(roundTrip)
    for (let i = 0; i < 10; i++) {
      void server.request(['GET', 'key'], { deadline: nodes.clock.now() + timeout })
      const request = sent.pop()!
      nodes.clock.advance(timeout)
      request.onError(new CacheTimeoutError('no answer'), true)
    }
    expect(server.isUp).toBe(isUp)
  },
)

it('backs off when queued writes are rejected, but retries immediately when a read needs them', async () => {
  const { nodes, server } = setUp()
  server.deps.time.measured('n1:1', 1000, 0)
  const send = vi.fn(async () => new CacheConnectionError('ERR internal error', { code: 'ERR' }))
  for (let i = 0; i < 100; i++) server.retryQueue.add({ id: `k${i}`, send })
  const attemptsIn = async (seconds: number) => {
    send.mockClear()
    for (let i = 0; i < seconds; i++) {
      nodes.clock.advance(1000)
      for (const { onReply } of await nodes.take('PING')) onReply('PONG')
      await new Promise(setImmediate)
    }
    return send.mock.calls.length
  }
  expect([await attemptsIn(1), await attemptsIn(5)]).toEqual([100, 5])
  await attemptsIn(300)
  expect(await attemptsIn(92)).toBe(4)
  // The last rejection may be half a minute old, so the read waits for a new attempt.
  expect(server.refusalOf('k0', [])?.code).toBe('CATCHING_UP')
  await new Promise(setImmediate)
  expect(server.refusalOf('k0', [])?.code).toBe('ERR')
  expect([send.mock.calls.length, await attemptsIn(1)]).toEqual([5, 1])
})

it("waits for the server's time before delivering writes queued before the first connection", async () => {
  const { nodes, server } = setUp()
  const sentAt: number[] = []
  server.retryQueue.add({ id: 'k', send: async () => void sentAt.push(server.deps.time.now()) })
  server.retryQueue.deliver()
  for (let round = 0; round < 2; round++) for (const { onReply } of await nodes.take('TIME')) onReply(['1000', '0'])
  await nodes.take('TIME')
  expect(sentAt).toEqual([1_000_000])
})

it.each([
  { title: "dates queued writes by this machine's clock if TIME is rejected", isLogin: false },
  { title: "holds queued writes until it knows the server's time if the login is rejected", isLogin: true },
])('$title with a generic ERR', async ({ isLogin }) => {
  const { nodes, server } = setUp()
  const error = new CacheConnectionError('internal error', { code: 'ERR' })
  const send = vi.fn(async () => undefined)
  server.retryQueue.add({ id: 'key', send })
  const delivery = server.retryQueue.flush()
  const [time] = await nodes.take('TIME')
  time!.onError(isLogin ? markSetupError(error) : error, false)
  await delivery
  expect([send.mock.calls.length, server.retryQueue.size]).toEqual(isLogin ? [0, 1] : [1, 0])
})
