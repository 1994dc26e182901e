/** `originals: true` protects a namespace through all of its handles, whichever was opened first. */
import type { SharedCache } from '@mtaio/distributed'
import { describe, expect, it } from 'vitest'
import { numbered, openFile, openRaw, tempPath } from '#kit/clients/cache-files.js'
import { openCache } from '#kit/clients/open-cache.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { fillMemory } from '#kit/faults/server-trouble.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { errorsOf } from '../freshness/scopes/fixture.js'

const ORIGINALS = { originals: true }
const SILENCE = { what: 'silence', direction: 'replies' } as const

/** Each returns a handle that was opened without the option. */
const HANDLES: Record<string, (cache: SharedCache) => SharedCache> = {
  'opened later': (cache) => {
    cache.namespace('auth', ORIGINALS)
    return cache.namespace('auth')
  },
  'opened earlier': (cache) => {
    const earlier = cache.namespace('auth')
    cache.namespace('auth', ORIGINALS)
    return earlier
  },
  'that is an earlier view of a nested namespace': (cache) => {
    const earlier = cache.namespace('auth').namespace('nested').with({})
    cache.namespace('auth', ORIGINALS)
    return earlier
  },
  'opened after the idle namespace was discarded': (cache) => {
    void cache.namespace('auth', ORIGINALS).close()
    for (const name of numbered('tenant ', 1100)) void cache.namespace(name).close()
    return cache.namespace('auth')
  },
}

describe.each(Object.entries(HANDLES))('through a handle %s', (_name, handleOf) => {
  it.runIf(requireRedis())('a write that a full server rejects keeps the session', async () => {
    const server = await startRedisServer()
    const sessions = handleOf(openCache([server], { operationTimeout: 20 }))
    await sessions.set('ada', 'in')
    const end = await fillMemory(server)
    await expect(sessions.set('ada', 'item'.repeat(200))).rejects.toMatchObject({ code: 'OOM' })
    await end()
    expect(await sessions.get('ada')).toBe('in')
  })

  it('a write to a locked file keeps the session', async () => {
    const path = tempPath()
    const cache = openFile(path)
    const sessions = handleOf(cache)
    await sessions.set('ada', 'in')
    const raw = openRaw(path)
    raw.exec('BEGIN IMMEDIATE')
    await expect(sessions.with({ timeout: '50ms' }).set('ada', 'changed')).rejects.toMatchObject({ code: 'TIMEOUT' })
    // The read waits until the write has failed in the store, too.
    expect(await sessions.get('ada')).toBe('in')
    raw.exec('COMMIT')
    await cache.set('later', 1)
    expect(await sessions.get('ada')).toBe('in')
  })

  it.runIf(requireRedis())("serveStaleOnOutage doesn't accept a revoked session", async () => {
    const server = await startRedisServer()
    const proxy = await FaultProxy.open(server.port)
    const cache = openCache([proxy], { operationTimeout: 2, nearCache: { serveStaleOnOutage: '10m' } })
    errorsOf(cache)
    const sessions = handleOf(cache)
    await cache.start()
    await Promise.all([sessions.set('ada', 'in'), cache.set('page', 1)])
    await expect.poll(() => cache.get('page').then(() => cache.getStats().near!.hits)).toBeGreaterThan(0)
    for (let read = 0; read < 3; read++) await sessions.get('ada')
    proxy.begin(SILENCE, 1)
    await handleOf(openCache([server])).delete('ada')
    const impatient = sessions.with({ timeout: '100ms' })
    await expect(impatient.get('ada')).rejects.toMatchObject({ code: 'TIMEOUT' })
    expect(await impatient.getOrSet('ada', () => 'out')).toBe('out')
    expect(await cache.get('page')).toBe(1)
    proxy.end(SILENCE)
  })
})
