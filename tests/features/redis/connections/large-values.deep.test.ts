/** Tests values that are too large for a server, or for its connection's bandwidth. */
import { CacheTimeoutError, CacheValueError } from '@mtaio/exceptions'
import { describe, expect, it, vi } from 'vitest'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { IN_MEMORY, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { command } from '#kit/servers/redis-topologies.js'
import type { Command, Reply } from '../../../../packages/distributed/src/redis/transport/protocol/reply.js'
import type { ReplyHandler } from '../../../../packages/distributed/src/redis/transport/transport.js'
import { openTransport, readable } from '../../../../packages/distributed/test-support/open-transport.js'

const MB = 1_000_000
const isTooLarge = {
  name: CacheValueError.name,
  code: 'TOO_LARGE',
  message: expect.stringMatching(/proto-max-bulk-len/),
}

describe.runIf(requireRedis()).each(['proto-max-bulk-len', 'client-query-buffer-limit'])(
  'a value above %s',
  (limit) => {
    const start = () => startRedisServer({ args: [...IN_MEMORY, `--${limit}`, '2mb'] })

    it.each([
      [3 * MB, false],
      [3 * MB, true],
      [30 * MB, false],
    ])(
      'is rejected with TOO_LARGE without failing other commands (%i bytes, at-most-once: %s)',
      async (bytes, once) => {
        const { send } = openTransport(['127.0.0.1', (await start()).port])
        await send(['SET', 'small', 'value'])
        const options = { within: 60_000 }
        const before = send(['SET', 'allowed', new Uint8Array(1.5 * MB)], options)
        const large = [1, 2, 3, 4].map((i) =>
          send(['SET', 'large', new Uint8Array(bytes - i)], { ...options, once: once && i === 1 }),
        )
        const after = send(['GET', 'small'], options)
        await Promise.all(large.map((each) => expect(each).rejects.toMatchObject(isTooLarge)))
        expect([await before, await after, await send(['GET', 'large'])]).toEqual(['OK', 'value', null])
      },
    )

    it("is rejected without losing another connection when it's written again soon after", async () => {
      const proxy = await FaultProxy.open((await start()).port)
      const { send } = openTransport(['127.0.0.1', proxy.port])
      const write = () => expect(send(['SET', 'large', new Uint8Array(3 * MB)])).rejects.toMatchObject(isTooLarge)
      await write()
      await send(['PING'])
      const { accepted } = proxy
      await write()
      await send(['PING'])
      expect(proxy.accepted).toBe(accepted)
    })
  },
)

describe.runIf(requireRedis())('a large value within the limits', () => {
  it('is retried, not reported as too large, if its connection is reset', async () => {
    const proxy = await FaultProxy.open((await startRedisServer()).port)
    const { send } = openTransport(['127.0.0.1', proxy.port])
    await send(['PING'])
    proxy.forget('requests')
    const write = send(['SET', 'large', new Uint8Array(3 * MB)], { within: 60_000 })
    setImmediate(() => proxy.reset())
    expect(await write).toBe('OK')
  })
})

describe.runIf(requireRedis())('on a 3 MB/s connection', () => {
  const largeKeys = Array.from({ length: 10 }, (_, i) => `large${i}`)

  async function openSlowLine() {
    const server = await startRedisServer()
    for (const key of largeKeys) await command(server, 'SET', key, 'x'.repeat(MB))
    const proxy = await FaultProxy.open(server.port)
    const opened = openTransport(['127.0.0.1', proxy.port])
    await opened.send(['SET', 'small', 'value'])
    proxy.bytesPerSecond = 3 * MB
    const observe = (command: Command, handler: Partial<ReplyHandler>) =>
      new Promise<Reply>((onReply, onError) => {
        const options = opened.optionsOf({ within: 2000 })
        opened.transport.send(opened.node, command, options, {
          onReply,
          onError,
          slowAt: options.deadline - 1700,
          ...handler,
        })
      })
    return { ...opened, proxy, observe }
  }

  it("small commands aren't blocked by ten 1 MB reads", async () => {
    const { send } = await openSlowLine()
    const within = 2000
    const large = Promise.allSettled(largeKeys.map((key) => send(['GET', key], { within })))
    const small = [['GET', 'small'], ['MGET', 'absent', 'small'], ['SET', 'other', '1'], ['PING']]
    expect(await Promise.all(small.map((each) => send(each, { within })))).toEqual([
      'value',
      [null, 'value'],
      'OK',
      'PONG',
    ])
    const [first] = await large
    expect(first?.status === 'fulfilled' && first.value.length).toBe(MB)
  })

  it("a bulk read of short values isn't blocked by a large read", async () => {
    const { send } = await openSlowLine()
    await send(['SET', 'short', 'x'.repeat(8000)])
    const large = send(['MGET', ...largeKeys], { within: 2000 }).catch(() => undefined)
    expect(await send(['MGET', ...Array(40).fill('short')], { within: 2000 })).toHaveLength(40)
    await large
  })

  it("a bulk read of short values that congests the connection isn't sent again", async () => {
    const { send } = await openSlowLine()
    await send(['SET', 'short', 'x'.repeat(15_000)])
    await send(['MGET', ...Array(250).fill('short')], { within: 3000 })
    expect(await send(['INFO', 'commandstats'], { within: 10_000 })).toContain('cmdstat_mget:calls=1,')
  })

  it('an MGET with large values delivers its small values early, then times out with CONGESTED', async () => {
    const { observe } = await openSlowLine()
    const [onSlow, onShortValues] = [vi.fn(), vi.fn()]
    const read = observe(['MGET', 'absent', ...largeKeys, 'small'], { onSlow, onShortValues })
    await expect(read).rejects.toMatchObject({ name: CacheTimeoutError.name, code: 'CONGESTED' })
    expect(onSlow.mock.calls).toEqual([[true, undefined]])
    expect(onShortValues.mock.calls.map(readable)).toEqual([[[null, ...largeKeys.map(() => undefined), 'value']]])
  })

  it("a slow large write counts as congestion, not a dead connection, so it isn't resent", async () => {
    const { observe, proxy } = await openSlowLine()
    const onSlow = vi.fn()
    expect(await observe(['SET', 'key', new Uint8Array(3 * MB)], { onSlow })).toBe('OK')
    expect([onSlow.mock.calls, proxy.accepted]).toEqual([[[true, undefined]], 1])
  })

  it('a command that gets no response at all fails with TIMEOUT, not CONGESTED', async () => {
    const { observe, proxy } = await openSlowLine()
    proxy.lost = 'all'
    proxy.forget()
    const onSlow = vi.fn()
    await expect(observe(['GET', 'small'], { onSlow })).rejects.toMatchObject({ code: 'TIMEOUT' })
    expect(onSlow.mock.calls).toEqual([[false, undefined]])
  })
})
