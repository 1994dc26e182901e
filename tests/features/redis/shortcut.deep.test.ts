/**
 * `APPLY`'s fast path has the same effect as its general path, so these tests run a copy of the script that counts uses
 * of the fast path.
 */
import { createHash } from 'node:crypto'
import { ManualClock } from '@mtaio/core/testing'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { command } from '#kit/servers/redis-topologies.js'
import { APPLY } from '../../../packages/distributed/src/redis/format/scripts.js'
import { RemoteServer } from '../../../packages/distributed/src/redis/per-server/remote-server.js'
import { textOf } from '../../../packages/distributed/src/redis/transport/protocol/reply.js'

const SHORTCUT = 'if isStored then'
const COUNTING = APPLY.text.replace(SHORTCUT, `${SHORTCUT} call('INCR', 'shortcuts')`)

describe.runIf(requireRedis())("the APPLY script's fast path", () => {
  it.for<[string, (cache: any, key: string) => Promise<unknown>, boolean?]>([
    ['a fill', (cache, key) => cache.getOrSet(key, () => 1, { ttl: 60 })],
    ['a set', (cache, key) => cache.set(key, 1, 60)],
    ['a tagged fill', (cache, key) => cache.getOrSet(key, () => 1, { ttl: 60, tags: ['all', key] })],
    ['a tagged set', (cache, key) => cache.set(key, 1, { ttl: 60, tags: ['all', key] })],
    ['a set with a tag that was expired', (cache, key) => cache.set(key, 1, { ttl: 60, tags: ['expired'] })],
    ['a new session', (cache, key) => cache.set(key, 1, 60), true],
  ])('is used for %s', async ([, call, originals]) => {
    const counting = { text: COUNTING, sha1: createHash('sha1').update(COUNTING).digest('hex') }
    const { runScript } = RemoteServer.prototype
    const spy = vi.spyOn(RemoteServer.prototype, 'runScript').mockImplementation(function (
      this: RemoteServer,
      script,
      ...rest
    ) {
      return runScript.call(this, script === APPLY ? counting : script, ...rest)
    })
    onTestFinished(() => spy.mockRestore())
    const server = await startRedisServer()
    const root = openCache([server], { operationTimeout: 30, clock: new ManualClock() })
    const cache = originals ? root.namespace('session', { originals }) : root
    await cache.expireByTag('expired')
    for (let i = 0; i < 10; i++) await call(cache, `key${i}`)
    expect(textOf(await command(server, 'GET', 'shortcuts'))).toBe('10')
  })
})
