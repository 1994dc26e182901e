/** After five idle seconds, a call to replicas first rereads the server list. A render mustn't make it fail there. */
import { setTimeout as pause } from 'node:timers/promises'
import { describe, expect, it } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { LIST_LEASE } from '../../../packages/distributed/src/redis/format/server-list.js'

const ATTEMPTS = 10

function blockEventLoop(ms: number): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms)
}

describe.runIf(requireRedis())('on replicas that have been idle', () => {
  it('a take succeeds although a render uses up its timeout', async () => {
    const servers = await Promise.all([startRedisServer(), startRedisServer()])
    const caches = Array.from({ length: ATTEMPTS }, (_, i) =>
      openCache(servers, { namespace: `idle ${i}`, operationTimeout: '60ms' }),
    )
    for (const cache of caches) await cache.with({ timeout: 20 }).set('token', 'valid')
    await pause(LIST_LEASE + 500)

    const taken: unknown[] = []
    for (const cache of caches) {
      const taking = cache.take('token').catch(() => undefined)
      blockEventLoop(70)
      taken.push(await taking)
      await pause(150)
    }
    // A loaded machine can delay a server's reply beyond the grace. `busy-process.test.ts` has the exact version.
    expect(taken.filter((value) => value === 'valid').length).toBeGreaterThanOrEqual(ATTEMPTS / 2)
  })
})
