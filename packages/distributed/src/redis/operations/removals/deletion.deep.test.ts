/** A delete reads its key first. This test delays that read. */
import { setTimeout as sleep } from 'node:timers/promises'
import { describe, expect, it, vi } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { stall } from '#kit/faults/server-trouble.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'

describe.runIf(requireRedis())('a delete whose initial read is slow', () => {
  it("rejects if it has removed an entry that it couldn't read, and keeps the key's next value", async () => {
    const server = await startRedisServer()
    const proxy = await FaultProxy.open(server.port)
    let isFailing = false
    proxy.refuse = ([name]) => (isFailing && name === 'GETRANGE' ? 'ERR no reads for now' : undefined)
    const [cache, other] = [proxy, server].map((each) => openCache([each], { operationTimeout: 5 }))
    await cache.set('token', 'valid')
    isFailing = true
    await expect(cache.delete('token')).rejects.toMatchObject({ code: 'UNKNOWN_OUTCOME' })
    isFailing = false
    expect(await other.get('token')).toBeUndefined()
    await other.set('token', 'next')
    expect(await cache.get('token')).toBe('next')
  })

  it('never reports that an entry was missing, no matter how long it waited for a stalled server', async () => {
    const server = await startRedisServer()
    const cache = openCache([server], { operationTimeout: 1 })
    const keys = Array.from({ length: 60 }, (_, i) => `token:${i}`)
    await cache.with({ timeout: 30 }).setMany(new Map(keys.map((key) => [key, 'valid'])))
    const resume = stall(server)
    const results: Promise<unknown>[] = []
    for (const key of keys) {
      results.push(cache.delete(key).catch(() => 'rejected'))
      await sleep(20)
    }
    resume()
    expect(await Promise.all(results)).not.toContain(false)
  })

  it('never reports that a missing key existed, no matter how long it waited for a stalled server', async () => {
    const server = await startRedisServer()
    const [cache, other] = [openCache([server], { operationTimeout: 1 }), openCache([server], { operationTimeout: 30 })]
    await other.set('bystander', 1)
    await vi.waitFor(() => cache.start(), 20_000)
    const resume = stall(server)
    const results: Promise<unknown>[] = []
    for (let i = 0; i < 60; i++) {
      const calls = [
        cache.delete(`a${i}`),
        cache.deleteMany([`b${i}`]),
        cache.take(`c${i}`),
        cache.expire(`d${i}`),
        cache.touch(`e${i}`, 9),
      ]
      results.push(...calls.map((call) => call.catch(() => false)))
      await sleep(20)
    }
    resume()
    expect((await Promise.all(results)).filter(Boolean)).toEqual([])
    expect(await other.get('bystander')).toBe(1)
  })
})
