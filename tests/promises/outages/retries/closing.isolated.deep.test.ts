/** `close()` delivers the removals that an outage has queued, or says how many it loses. */
import type { Cache } from '@mtaio/core'
import { describe, expect, it, vi } from 'vitest'
import { openFile, openRaw, tempPath } from '#kit/clients/cache-files.js'
import { openCache } from '#kit/clients/open-cache.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { ALL_BYSTANDERS, countBystanders, storeBystanders } from '#kit/simulated/bystanders.js'
import { recordEvents } from '#kit/simulated/events.js'

const CUT = { what: 'cut' } as const
const KEYS = ['key', 'tagged', 'prefix:1']
const LOST = { code: 'REMOVALS_LOST', message: expect.stringContaining(' 3 queued ') }

async function store(cache: Cache<any>): Promise<void> {
  await storeBystanders(cache)
  for (const key of KEYS) await cache.set(key, 'stale', { tags: [key] })
}

async function failToRemove(cache: Cache<any>): Promise<void> {
  const removals = [cache.delete('key'), cache.deleteByTag('tagged'), cache.deleteByPrefix('prefix:')]
  for (const { status } of await Promise.allSettled(removals)) expect(status).toBe('rejected')
}

async function expectRemoved(reader: Cache<any>): Promise<void> {
  expect([...(await reader.getMany(KEYS)).values()]).toEqual([undefined, undefined, undefined])
  expect(await countBystanders(reader)).toEqual(ALL_BYSTANDERS)
}

describe.runIf(requireRedis())('on Redis, close()', () => {
  async function deploy(count: number) {
    const servers = await Promise.all(Array.from({ length: count }, () => startRedisServer()))
    const links = await Promise.all(servers.map(({ port }) => FaultProxy.open(port)))
    const cache = openCache(links, { operationTimeout: '300ms' })
    await store(cache.with({ timeout: 20 }))
    return { links, cache, events: recordEvents(cache), newClient: () => openCache(links, { operationTimeout: 20 }) }
  }

  it.each([1, 2])('delivers them if %i server(s) have just come back', async (count) => {
    const { links, cache, events, newClient } = await deploy(count)
    for (const link of links) link.begin(CUT)
    await failToRemove(cache)
    await vi.waitUntil(() => events.nodes.length === count)
    for (const link of links) link.end(CUT)
    await cache.close()
    await expectRemoved(newClient())
    expect(events.codes).not.toContain('REMOVALS_LOST')
  })

  it.each([1, 2])('reports their number if %i server(s) stay down', async (count) => {
    const { links, cache, events } = await deploy(count)
    for (const link of links) link.begin(CUT)
    await failToRemove(cache)
    await cache.close()
    expect(events.errors).toMatchObject([LOST])
  })

  it('reports them if the server hangs', async () => {
    const { links, cache, events } = await deploy(1)
    links[0]!.begin({ what: 'silence', direction: 'both' })
    await failToRemove(cache)
    await cache.close()
    expect(events.errors).toMatchObject([LOST])
  })

  it('reports nothing for a removal that one of two replicas has received', async () => {
    const { links, cache, events } = await deploy(2)
    links[0]!.begin(CUT)
    await cache.with({ timeout: 20 }).delete('key')
    await cache.with({ timeout: 20 }).deleteByTag('tagged')
    await cache.close()
    expect(events.codes).not.toContain('REMOVALS_LOST')
  })
})

describe('in SQLite, close()', () => {
  async function deploy() {
    const path = tempPath()
    const cache = openFile(path, { operationTimeout: '50ms' })
    await store(cache.with({ timeout: 20 }))
    const other = openRaw(path)
    other.exec('BEGIN IMMEDIATE')
    await failToRemove(cache)
    return { path, cache, unlock: () => other.exec('ROLLBACK') }
  }

  it('delivers them if the file is unlocked soon', async () => {
    const { path, cache, unlock } = await deploy()
    setTimeout(unlock, 200)
    await cache.close()
    await expectRemoved(openFile(path))
  })

  it('reports them if the file stays locked', async () => {
    const { cache, unlock } = await deploy()
    await cache.close()
    unlock()
    expect(cache.errors.at(-1)).toMatchObject({ code: 'REMOVALS_LOST' })
  })
})
