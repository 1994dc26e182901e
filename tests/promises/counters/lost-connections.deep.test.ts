/** Tests counters on real servers when connections stall, close, or are silently dropped. */

import { setTimeout as sleep } from 'node:timers/promises'
import { ManualClock } from '@mtaio/core/testing'
import { describe, expect, it, vi } from 'vitest'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { open, redis, server, useSharedServer } from '#kit/servers/shared-server.js'

describe.runIf(requireRedis())('a cache on Redis', () => {
  useSharedServer()

  it("extends a counter's TTL with touch while another client keeps incrementing it", async () => {
    const [counting, cache] = [open(), open(server.port, { operationTimeout: 60 })]
    await counting.increment('n', 1, { ttl: 60 })
    let isOver = false
    const count = async () => {
      while (!isOver) await counting.increment('n')
    }
    const counts = [count(), count(), count()]
    expect(await cache.touch('n', '1h')).toBe(true)
    isOver = true
    await Promise.all(counts)
    expect(await cache.ttl('n')).toBeGreaterThan(60)
  })

  it('applies every increment exactly once when several clients increment concurrently', async () => {
    const clients = [open(), open(), open()]
    const callers = clients.flatMap((cache) => Array.from({ length: 20 }, () => cache))
    const sums = await Promise.all(
      callers.map(async (cache) => {
        const own: number[] = []
        for (let i = 0; i < 20; i++) own.push(await cache.increment('n'))
        return own
      }),
    )
    const all = sums.flat().sort((a, b) => a - b)
    expect(all).toEqual(Array.from({ length: 1200 }, (_, i) => i + 1))
    expect(await clients[0]!.get('n')).toBe(1200)
  })

  it("keeps a counter's value when one replica loses it", async () => {
    const second = await startRedisServer()
    const cache = open(server.port, { nodes: [`127.0.0.1:${server.port}`, `127.0.0.1:${second.port}`] })
    const keys = Array.from({ length: 10 }, (_, i) => `n${i}`)
    const count = () => Promise.all(keys.map((key) => cache.increment(key)))
    await count()
    await redis.flushall()
    expect(await count()).toEqual(keys.map(() => 2))
  })

  it("rejects an increment with UNKNOWN_OUTCOME and doesn't retry it if its response is lost", async () => {
    const proxy = await FaultProxy.open(server.port)
    const cache = open(proxy.port, { operationTimeout: 1 })
    await cache.increment('n')
    proxy.forget('replies')
    await expect(cache.increment('n')).rejects.toMatchObject({ code: 'UNKNOWN_OUTCOME', key: 'n' })
    expect(await cache.get('n')).toBe(2)
  })

  it('increments successfully after a load balancer silently drops the idle connection', async () => {
    const proxy = await FaultProxy.open(server.port)
    const clock = new ManualClock()
    const cache = open(proxy.port, { clock })
    await cache.increment('n')
    clock.advance(60_000)
    proxy.forget()
    const moving = setInterval(() => clock.advance(100), 1)
    expect(await cache.increment('n').finally(() => clearInterval(moving))).toBe(2)
  })

  it('increments successfully if the server closed the connection while the process was frozen', async () => {
    const cache = open()
    await cache.increment('n')
    const closed = redis.call('CLIENT', 'KILL', 'TYPE', 'normal')
    const end = performance.now() + 100
    while (performance.now() < end);
    // Make the call in the first event loop iteration after the freeze.
    await new Promise(setImmediate)
    expect(await cache.increment('n')).toBe(2)
    await closed
  })

  it('increments successfully if a load balancer dropped the connection while the process was frozen', async () => {
    const proxy = await FaultProxy.open(server.port)
    const cache = open(proxy.port)
    await cache.increment('n')
    const now = performance.now.bind(performance)
    vi.spyOn(performance, 'now').mockImplementation(() => now() + 60_000)
    await sleep(100)
    proxy.forget()
    expect(await cache.increment('n')).toBe(2)
  })
})
