/** During a deploy, clients of two releases compete for the same lock. */
import { type Cache, withLock } from '@mtaio/core'
import { expect, it, onTestFinished } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { oldBuild } from '../old-build.js'

const { core, distributed } = await oldBuild('1.4.0')

it.runIf(requireRedis())('a lock is exclusive between a 1.4.0 client and a current client', async () => {
  const server = await startRedisServer()
  const cache = openCache([server], { operationTimeout: 20, nearCache: true })
  const old: Cache = distributed.createCache(`redis://127.0.0.1:${server.port}`, { operationTimeout: 20 })
  onTestFinished(() => old.close())
  const increment = (lock: typeof withLock, client: Cache): Promise<void> =>
    lock(client, 'k', async () => client.set('count', Number(await client.get('count', 0)) + 1), { timeout: '25s' })
  const pairs = Array.from({ length: 10 }, () => [increment(withLock, cache), increment(core.withLock, old)])
  await Promise.all(pairs.flat())
  expect(await old.get('count')).toBe(20)
})
