/** Tests lost connections on real sockets. The clock only moves when a test advances it, so nothing times out by chance. */
import { setImmediate } from 'node:timers/promises'
import { ManualClock } from '@mtaio/core/testing'
import { expect, it, vi } from 'vitest'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { startNodes } from '#kit/servers/started-nodes.js'
import { openTransport } from '../../../../packages/distributed/test-support/open-transport.js'

const PATIENT = { timeout: 20_000, interval: 5 }

async function beforeConnecting() {
  const [node] = await startNodes(1)
  const proxy = await FaultProxy.open(node.port)
  const received: string[] = []
  proxy.refuse = ([name]) => void received.push(name)
  const clock = new ManualClock()
  // Connections call `now` without its clock.
  clock.now = clock.now.bind(clock)
  const client = openTransport(['127.0.0.1', proxy.port], { clock })
  const countOf = (name: string) => received.filter((each) => each === name).length
  return { ...client, proxy, clock, received, countOf }
}

async function behindProxy() {
  const client = await beforeConnecting()
  await client.send(['SET', 'key', 'value'])
  return client
}

it('commands are resent in order when their connection is reset, except for at-most-once commands', async () => {
  const { proxy, send, countOf } = await behindProxy()
  proxy.forget('replies')
  const increment = send(['INCR', 'count'], { once: true }).catch((error) => error.code)
  const others = [send(['SET', 'key', 'new']), send(['MGET', 'key'])]
  await vi.waitUntil(() => countOf('INCR') === 1, PATIENT)
  proxy.reset()
  expect(await Promise.all([increment, ...others])).toEqual(['HANG_UP', 'OK', ['new']])
  expect([countOf('INCR'), proxy.accepted]).toEqual([1, 2])
})

it.each([false, true])(
  'a command is resent if a load balancer silently dropped its connection (background: %s)',
  async (background) => {
    const { proxy, clock, send, countOf } = await behindProxy()
    proxy.forget('replies')
    const echo = send(['ECHO', 'text'], { background })
    await vi.waitUntil(() => countOf('ECHO') === 1, PATIENT)
    clock.advance(2500)
    expect([await echo, await send(['GET', 'key']), proxy.accepted]).toEqual(['text', 'value', 2])
  },
)

it('a stalled server gets two new connections, and then one per second', async () => {
  const { proxy, clock, send, countOf } = await behindProxy()
  proxy.lost = 'replies'
  proxy.forget('replies')
  const echo = send(['ECHO', 'text'])
  // These reads have as little time as those of `getOrSet`.
  for (let i = 0; i < 12; i++) {
    const before = countOf('GET')
    send(['GET', 'key'], { within: 500 }).catch(() => undefined)
    await vi.waitUntil(() => countOf('GET') > before, PATIENT)
    clock.advance(130)
    await setImmediate()
  }
  const whileStalled = [proxy.accepted, countOf('ECHO')]
  proxy.lost = 'nothing'
  clock.advance(1500)
  expect([await echo, whileStalled]).toEqual(['text', [4, 4]])
})

it("a process's first command succeeds within a second if its first connection is dead", async () => {
  const { proxy, clock, send, received } = await beforeConnecting()
  proxy.lost = 'replies'
  const echo = send(['ECHO', 'text'], { within: 1000 })
  await vi.waitUntil(() => received.length > 0, PATIENT)
  proxy.lost = 'nothing'
  // The command waits for topology detection, which allows 500 ms of silence.
  clock.advance(510)
  await vi.waitUntil(() => proxy.accepted === 2, PATIENT)
  expect(await echo).toBe('text')
})

it.each([
  [100, 'value'],
  [300, null],
])('a connection that waited out a stall is replaced unless it is new (%i ms)', async (waited, expected) => {
  const { proxy, clock, send, countOf } = await behindProxy()
  const [newMaster] = await startNodes(1)
  const stall = { what: 'silence', direction: 'replies' } as const
  proxy.begin(stall)
  const read = send(['GET', 'key'], { within: 2000 })
  for (const [i, silence] of [510, 510, waited].entries()) {
    await vi.waitUntil(() => countOf('GET') > i, PATIENT)
    clock.advance(silence)
  }
  proxy.target = newMaster.port
  proxy.end(stall)
  expect([await read, await send(['GET', 'key'])]).toEqual(['value', expected])
})

it('a new connection that has answered can be replaced within its first second', async () => {
  const { proxy, clock, send, countOf } = await behindProxy()
  // The first late reply raises the expected latency, so the second silence has to last three times as long.
  for (const [i, silence] of [130, 400].entries()) {
    proxy.forget('replies')
    const echo = send(['ECHO', 'text'], { within: 500 })
    await vi.waitUntil(() => countOf('ECHO') > 2 * i, PATIENT)
    clock.advance(silence)
    await vi.waitUntil(() => proxy.accepted === i + 2, PATIENT)
    expect(await echo).toBe('text')
  }
})

it('a read succeeds in time if a proxy also loses the first replacement, in each of two outages', async () => {
  const { proxy, clock, send, countOf } = await behindProxy()
  for (const before of [0, 3]) {
    proxy.lost = 'replies'
    proxy.forget('replies')
    const echo = send(['ECHO', 'text'], { within: 500 })
    await vi.waitUntil(() => countOf('ECHO') === before + 1, PATIENT)
    clock.advance(130)
    await vi.waitUntil(() => countOf('ECHO') === before + 2, PATIENT)
    proxy.lost = 'nothing'
    clock.advance(260)
    await vi.waitUntil(() => countOf('ECHO') === before + 3, PATIENT)
    expect(await echo).toBe('text')
    // Quick replies bring the expected latency back down.
    await Promise.all(Array.from({ length: 50 }, () => send(['PING'])))
  }
})

it.runIf(requireRedis())(
  'an at-most-once command that waits for a lost handshake runs once, over the next connection',
  async () => {
    const proxy = await FaultProxy.open((await startRedisServer()).port)
    const clock = new ManualClock()
    clock.now = clock.now.bind(clock)
    const { send, transport, node } = openTransport(`redis://127.0.0.1:${proxy.port}/1`, { clock })
    await send(['SET', 'count', '0'])
    const before = proxy.accepted
    proxy.lost = 'all'
    proxy.reset()
    await vi.waitUntil(() => !transport.isConnected!(node), PATIENT)
    const increment = send(['INCR', 'count'], { once: true }).catch((error) => error.code)
    await vi.waitUntil(() => proxy.accepted > before, PATIENT)
    proxy.lost = 'nothing'
    const read = send(['GET', 'other'])
    clock.advance(1300)
    await read
    const count = await send(['GET', 'count'])
    clock.advance(5000)
    expect([await increment, count]).toEqual([1, '1'])
  },
)

it("commands fail without a reconnect storm while the server is unreachable, and succeed 500 ms after it's back", async () => {
  const { proxy, clock, send } = await behindProxy()
  const cut = { what: 'cut' } as const
  proxy.begin(cut)
  for (let i = 0; i < 20; i++) await expect(send(['PING'])).rejects.toMatchObject({ name: 'CacheConnectionError' })
  expect(proxy.accepted).toBeLessThanOrEqual(3)
  proxy.end(cut)
  clock.advance(500)
  expect(await send(['GET', 'key'])).toBe('value')
})

it('a push connection reports that it was reset, and a new one receives invalidations', async () => {
  const { proxy, send, track } = await behindProxy()
  const first = await track('key')
  proxy.reset()
  await vi.waitUntil(() => first.closed.length > 0, PATIENT)
  await expect(first.ask(['PING'])).rejects.toBe(first.closed[0])
  const second = await track('key')
  await send(['DEL', 'key'])
  expect(await second.invalidated()).toEqual(['key'])
})

it("a resent command's reply doesn't count as coming over an open connection, even if the clock steps back", async () => {
  const { transport, node, optionsOf, proxy, clock, countOf } = await behindProxy()
  const read = () =>
    new Promise((resolve, onError) => {
      const onReply = (_: unknown, wasConnected?: boolean) => resolve(wasConnected)
      transport.send(node, ['MGET', 'key'], optionsOf(), { onReply, onError })
    })
  clock.advance(100)
  expect(await read()).toBe(true)

  proxy.forget('replies')
  const resent = read()
  await vi.waitUntil(() => countOf('MGET') === 2, PATIENT)
  // `LoopClock` does this when a delay turns out to be a blocked event loop.
  const { now } = clock
  clock.now = () => now() - 40
  proxy.reset()
  expect(await resent).toBe(false)
})
