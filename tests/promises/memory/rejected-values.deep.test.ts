/** Large values wait under temporary keys. Those copies must not pile up, even for a moment. */
import { describe, expect, it } from 'vitest'
import { numbered } from '#kit/clients/cache-files.js'
import { openCache } from '#kit/clients/open-cache.js'
import { infoOf, keysOn } from '#kit/clients/server-keys.js'
import { closeAfterTest, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { command } from '#kit/servers/redis-topologies.js'
import { CacheNode } from '../../../packages/distributed/src/index.js'

const KEYS = numbered('page', 80)
const PAGE = 'x'.repeat(100_000)
const PAGES = KEYS.map((key) => [key, PAGE] as const)
const PATIENT = { operationTimeout: 60, compression: false }

describe.runIf(requireRedis())('on Redis, a batch of 8 MB', () => {
  it('needs less than 2 MB of extra memory if it loses to another client', async () => {
    const server = await startRedisServer()
    const [a, b] = [openCache([server], PATIENT), openCache([server], PATIENT)]
    let before = 0
    await a.getOrSetMany(KEYS, async () => {
      for (const key of KEYS) await b.set(key, PAGE)
      before = await infoOf(server, 'used_memory')
      return PAGES
    })
    expect((await infoOf(server, 'used_memory_peak')) - before).toBeLessThan(2e6)
  })

  it('is uploaded once, and needs less than 2 MB of extra memory, if a failover has lost the script', async () => {
    const server = await startRedisServer()
    const cache = openCache([server], PATIENT)
    for (const key of KEYS) await cache.set(key, PAGE)
    await command(server, 'SCRIPT', 'FLUSH')
    await command(server, 'CLIENT', 'KILL', 'TYPE', 'normal')
    await command(server, 'CONFIG', 'RESETSTAT')
    const before = await infoOf(server, 'used_memory')
    await cache.setMany(PAGES)
    expect((await infoOf(server, 'used_memory_peak')) - before).toBeLessThan(2e6)
    expect(await infoOf(server, 'total_net_input_bytes')).toBeLessThan(8.2e6)
    expect(await infoOf(server, 'cmdstat_rename')).toBe(KEYS.length)
  })

  it("doesn't include the script's text if the server has already run it on this connection", async () => {
    const server = await startRedisServer()
    await openCache([server], PATIENT).set('first', 1)
    const cache = openCache([server], PATIENT)
    await cache.set('second', 2)
    await command(server, 'CONFIG', 'RESETSTAT')
    await cache.setMany(PAGES)
    expect(await infoOf(server, 'cmdstat_eval')).toBe(0)
  })
})

it('an embedded server deletes the copies that it refuses to move', async () => {
  const node = new CacheNode({ port: 0 })
  await node.start()
  closeAfterTest(() => node.stop())
  const cache = openCache([node], PATIENT)
  await cache.setMany(PAGES)
  expect(await keysOn(node, 'mtaio+*')).toEqual([])
  expect(await cache.get(KEYS[0]!)).toBe(PAGE)
})
