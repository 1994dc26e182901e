/** What the manual advises for an application that is edited, shut down and started again. */
import { EventEmitter, once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import v8 from 'node:v8'
import { type Cache, dump, restore, TTLCache } from '@mtaio/core'
import { withCache } from '@mtaio/decorators'
import { createCache } from '@mtaio/distributed'
import { expect, it, onTestFinished } from 'vitest'
import { KINDS, sharedCaches } from '../../integrations/adapters/shared-cache.js'
import { blockWith, evaluate } from './printed.js'

const caches = sharedCaches()

it.runIf(KINDS.includes('Redis')).each([
  ['development', 'edited'],
  ['production', 'first'],
])('in %s, an edited function returns the %s result', async (NODE_ENV, expected) => {
  const recipe = blockWith('frameworks.md', 'enabled:').replace(/^import.*export const cache =/s, 'return')
  const process = { env: { NODE_ENV, CACHE_URL: caches.redis().address } }
  const run = async (source: () => Promise<string>) => {
    const cache = await evaluate<Cache>(recipe, { createCache, process })
    await cache.start()
    return withCache(cache, { namespace: NODE_ENV })(source)().finally(() => cache.close())
  }
  await run(async () => 'first')
  expect(await run(async () => 'edited')).toBe(expected)
})

it.each(KINDS)('a request that is running at the shutdown can still use its %s', async (kind) => {
  const [cache] = await caches.open(kind)
  const server = createServer().listen(0, '127.0.0.1')
  onTestFinished(() => server.close().closeAllConnections())
  await once(server, 'listening')
  const process = new EventEmitter()
  await evaluate(blockWith('frameworks.md', 'SIGTERM'), { process, server, cache })

  const answer = fetch(`http://127.0.0.1:${(server.address() as AddressInfo).port}`)
  const [, response] = await once(server, 'request')
  const shutdown = process.listeners('SIGTERM')[0]!()
  await cache.set('key', 'value')
  response.setHeader('connection', 'close').end(await cache.get('key'))
  expect(await (await answer).text()).toBe('value')
  await shutdown
  await expect(cache.get('key')).rejects.toThrow('closed')
})

it('a dump through v8.serialize keeps dates, and the results of a withCache with a namespace', async () => {
  const [before, after] = [new TTLCache(), new TTLCache()]
  await withCache(before, { namespace: 'since' })(async () => new Date(0))()
  restore(after, v8.deserialize(v8.serialize(dump(before))))
  expect(await withCache(after, { namespace: 'since' })(async () => new Date())()).toEqual(new Date(0))
})
