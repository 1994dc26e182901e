/** Calls that are not awaited, on a real server. */

import { describe, expect, it } from 'vitest'
import { cases } from '#kit/random-cases.js'
import { requireRedis } from '#kit/servers/redis-server.js'
import { open, server, useSharedServer } from '#kit/servers/shared-server.js'

describe.runIf(requireRedis())('a cache on Redis', () => {
  useSharedServer()

  it("applies calls in call order even if they aren't awaited", async () => {
    const cache = open()
    await cache.set('k', 'old', { tags: ['t'] })
    const answers = [cache.set('k', 1), cache.get('k'), cache.getOrSet('k', () => 'loaded'), cache.delete('k')]
    expect(await Promise.all([...answers, cache.has('k')])).toEqual([undefined, 1, 1, true, false])
    await Promise.all([cache.set('k', 1), cache.increment('k'), cache.set('gone', 1), cache.delete('gone')])
    expect(await cache.getMany(['k', 'gone'])).toEqual(
      new Map([
        ['k', 2],
        ['gone', undefined],
      ]),
    )
    for (const remove of [() => cache.delete('k'), () => cache.clear(), () => cache.deleteByTag('t')]) {
      await Promise.all([cache.set('k', 'old', { tags: ['t'] }), remove(), cache.set('k', 'new', { tags: ['t'] })])
      expect(await cache.get('k')).toBe('new')
    }
    const [clear, get] = [() => cache.clear(), () => cache.get('k')]
    const between = [clear(), cache.set('k', 'between'), get(), clear(), get()]
    expect(await Promise.all([...between, get()])).toEqual([
      undefined,
      undefined,
      'between',
      undefined,
      undefined,
      undefined,
    ])
  })

  it("completes in-flight writes when it's closed", async () => {
    const [cache, other] = [open(), open()]
    await other.set('old', 1)
    const txn = cache.transaction()
    await txn.set('{t}', 1)
    const changes = [cache.set('new', 1), cache.delete('old'), cache.increment('count'), txn.commit()]
    await Promise.all([cache.close(), cache.close()])
    await Promise.all(changes)
    expect([...(await other.getMany(['new', 'old', 'count', '{t}'])).values()]).toEqual([1, undefined, 1, 1])
  })

  it('handles tens of thousands of concurrent sets and deletes', async () => {
    const cache = open(server.port, { operationTimeout: 30 })
    const keys = Array.from({ length: cases(100_000) }, (_, i) => `k${i}`)
    await Promise.all(keys.map((key) => cache.set(key, key)))
    expect(await cache.get('k9999')).toBe('k9999')
    const deleted = await Promise.all(keys.map((key) => cache.delete(key)))
    expect(deleted.every(Boolean)).toBe(true)
  })
})
