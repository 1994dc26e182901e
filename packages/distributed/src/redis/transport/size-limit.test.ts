import { once } from 'node:events'
import { type AddressInfo, createServer, type Socket } from 'node:net'
import { ManualClock } from '@mtaio/core/testing'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { parseNodes } from './addresses/node-address.js'
import { CommandTracker } from './command-tracker.js'
import { SizeLimit } from './size-limit.js'

const MB = 1_000_000

/** Starts a server that sends these replies, and hangs up on the next command. */
async function open(...replies: string[]) {
  const sockets = new Set<Socket>()
  const received: string[] = []
  const server = createServer((socket) => {
    sockets.add(socket)
    socket.on('close', () => sockets.delete(socket)).on('error', () => undefined)
    socket.on('data', (data) => {
      const reply = replies[received.length]
      received.push(String(data).split('\r\n')[2])
      if (reply === undefined) socket.destroy()
      else socket.write(`${reply}\r\n`)
    })
  }).listen(0, '127.0.0.1')
  onTestFinished(() => void server.close())
  await once(server, 'listening')
  const [address] = parseNodes([['127.0.0.1', (server.address() as AddressInfo).port]])
  const clock = new ManualClock()
  // Connections call `now` without its clock.
  clock.now = clock.now.bind(clock)
  const tracker = new CommandTracker(clock)
  const commandOf = (...sizes: number[]) =>
    tracker.track(address.id, ['SET', ...sizes.map((size) => 'x'.repeat(size))], tracker.within(60_000), {
      onReply: vi.fn(),
      onError: vi.fn(),
    })
  return { limit: new SizeLimit(address, tracker), clock, commandOf, sockets, received }
}

describe('after a server rejects a command as too large', () => {
  it('commands that are at least as large fail without being sent, for ten seconds', async () => {
    const { limit, clock, commandOf } = await open()
    const refusalOf = (...sizes: number[]) => limit.knownRefusalOf(commandOf(...sizes))?.code
    expect(refusalOf(2 * MB, MB)).toBeUndefined()
    const rejected = commandOf(2 * MB, MB)
    limit.refuse(rejected)
    expect(rejected.handler.onError).toHaveBeenCalledWith(expect.objectContaining({ code: 'TOO_LARGE' }), false)

    clock.advance(10_000)
    expect(refusalOf(2 * MB, MB)).toBe('TOO_LARGE')
    expect(refusalOf(2 * MB), 'a smaller command').toBeUndefined()
    expect(refusalOf(MB, MB, MB), 'smaller arguments').toBeUndefined()
    clock.advance(1)
    expect(refusalOf(2 * MB, MB)).toBeUndefined()
  })

  it("other commands are still sent if it was below Redis's lowest possible limit", async () => {
    const { limit, commandOf } = await open()
    limit.refuse(commandOf(MB))
    expect(limit.knownRefusalOf(commandOf(MB))).toBeUndefined()
  })
})

it.each([
  ['hangs up on a request of that size', true, ['+PONG']],
  ['reports its limit', true, ['+PONG', '-ERR Protocol error: invalid bulk length']],
  ['reads the request', false, ['+PONG', "-ERR wrong number of arguments for 'time' command"]],
  ['hangs up on every request', false, []],
])(
  'a harmless probe decides whether a command is too large for a server that %s (%s)',
  async (_, isExceeded, replies) => {
    const { limit, commandOf, sockets, received } = await open(...replies)
    expect(await limit.isExceededBy(commandOf(10))).toBe(isExceeded)
    expect(received).toEqual(replies.length === 0 ? ['PING'] : ['PING', 'TIME'])
    await vi.waitUntil(() => sockets.size === 0, { timeout: 20_000, interval: 5 })
  },
)
