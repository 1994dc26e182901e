/** A busy event loop says nothing about the server. The simulator has no event loop phases, so these use real ones. */
import { once } from 'node:events'
import { setImmediate as checkPhase, setTimeout as timersPhase } from 'node:timers/promises'
import { MessageChannel } from 'node:worker_threads'
import { expect, it, onTestFinished } from 'vitest'
import { Congestion } from './congestion.js'

const MAX_WAIT = 25

/** Starts a read whose reply, like a socket's, is only noticed when the event loop polls for I/O. */
function startRead() {
  let now = 0
  const timers = new Map<() => void, number>()
  const setTimer = (callback: () => void, delay: number) => {
    timers.set(callback, now + delay)
    return () => void timers.delete(callback)
  }
  const { port1: client, port2: server } = new MessageChannel()
  onTestFinished(() => client.close())
  const congestion = new Congestion({ now: () => now, setTimer }, () => 'Redis')
  const read = () =>
    congestion.readOnce(
      () => once(client, 'message').then(([hit]) => ({ hit })),
      MAX_WAIT,
      () => ({ hit: 'late' }),
    )
  return {
    result: read(),
    read,
    discardTimers: () => timers.clear(),
    reply: () => server.postMessage('cached'),
    /** Runs the timers that became due during an event loop iteration of `ms`. */
    iterate(ms: number) {
      now += ms
      for (const [callback, due] of [...timers]) if (due <= now && timers.delete(callback)) callback()
    },
  }
}

it("a read isn't late if its reply arrived while the event loop was busy", async () => {
  const { result, reply, iterate } = startRead()
  iterate(1)
  iterate(1)
  await timersPhase()
  reply()
  iterate(MAX_WAIT + 5)
  expect(await result).toEqual({ hit: 'cached' })
})

it("a read isn't late if the event loop was busy before it could be sent", async () => {
  const { result, reply, iterate } = startRead()
  iterate(MAX_WAIT + 5)
  await checkPhase()
  iterate(5)
  reply()
  expect(await result).toEqual({ hit: 'cached' })
})

it("a read isn't late if it started in setImmediate, and the next iteration was busy", async () => {
  const { result, reply, iterate } = startRead()
  iterate(1)
  iterate(MAX_WAIT + 5)
  await checkPhase()
  reply()
  expect(await result).toEqual({ hit: 'cached' })
})

it('reads can still be late after a test has discarded its fake timers', async () => {
  const { read, discardTimers, iterate } = startRead()
  discardTimers()
  await checkPhase()
  const result = read()
  iterate(1)
  iterate(1)
  iterate(MAX_WAIT)
  expect(await result).toEqual({ hit: 'late' })
})

it('a read without a reply is late', async () => {
  const { result, iterate } = startRead()
  iterate(1)
  iterate(1)
  iterate(MAX_WAIT)
  expect(await result).toEqual({ hit: 'late' })
})
