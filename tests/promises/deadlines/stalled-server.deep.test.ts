/** Each caller keeps its own deadline while a real server stalls. */

import { setTimeout as sleep } from 'node:timers/promises'
import { describe, expect, it } from 'vitest'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { open, server, useSharedServer } from '#kit/servers/shared-server.js'

describe.runIf(requireRedis())('a cache on Redis', () => {
  useSharedServer()

  it('completes a queued increment if the server resumes in time, even though an earlier one timed out', async () => {
    const stalled = await startRedisServer()
    const cache = open(stalled.port, { operationTimeout: 1 })
    await cache.increment('k')
    stalled.process.kill('SIGSTOP')
    const calls: Promise<unknown>[] = []
    for (const pause of [300, 600, 500]) {
      calls.push(cache.increment('k').catch((error) => error.code))
      await sleep(pause)
    }
    stalled.process.kill('SIGCONT')
    expect(await calls[0]).toBe('UNKNOWN_OUTCOME')
    expect(await calls[2]).toBeTypeOf('number')
  })

  it('completes concurrent increments when one of them has a short timeout that expires', async () => {
    const proxy = await FaultProxy.open(server.port)
    const cache = open(proxy.port)
    await cache.increment('k')
    proxy.delay = 80
    const impatient = cache.with({ timeout: '20ms' })
    const calls = [cache, impatient, cache].map((each) => each.increment('k').catch((error) => error.name))
    expect(await Promise.all(calls)).toEqual([2, 'CacheTimeoutError', expect.any(Number)])
  })

  it('returns the cached value from a slow server if the loader hangs or fails', async () => {
    const proxy = await FaultProxy.open(server.port)
    const cache = open(proxy.port)
    await cache.set('k', 'cached')
    proxy.delay = 300
    const never = () => new Promise<string>(() => undefined)
    expect(await cache.getOrSet('k', never)).toBe('cached')
    expect(await cache.getOrSetMany(['k'], () => Promise.reject(new Error('down')))).toEqual(new Map([['k', 'cached']]))
    expect(await cache.getOrSet('absent', () => 'source')).toBe('source')
  })

  it("doesn't make every getOrSet wait for a hung server that the write quorum needs", async () => {
    const hung = await startRedisServer()
    const nodes = [server.port, hung.port].map((port) => `127.0.0.1:${port}`)
    const cache = open(0, { nodes, quorum: 'strict', operationTimeout: 4 })
    await cache.set('k', 1)
    hung.process.kill('SIGSTOP')
    await cache.getOrSet('first', () => 1)
    const timeouts = () => cache.getStats().nodes.reduce((sum, node) => sum + node.timeouts, 0)
    const before = timeouts()
    for (let i = 0; i < 4; i++) expect(await cache.getOrSet(`later${i}`, () => i)).toBe(i)
    // Each load that waited would end in a timeout. A ping in the background may end in one, too.
    expect(timeouts() - before).toBeLessThan(4)
  })
})
