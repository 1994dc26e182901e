/** Sessions on real replicas survive two failures that overlap, as long as one server still has them. */
import { setTimeout as sleep } from 'node:timers/promises'
import { describe, expect, it } from 'vitest'
import { openCacheWithFixedIds } from '#kit/clients/open-cache.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { requireRedis } from '#kit/servers/redis-server.js'
import { command } from '#kit/servers/redis-topologies.js'
import { startDurable, startRestartable } from '#kit/servers/restartable-server.js'
import { ABANDONED_AFTER, RENEW_EVERY } from '../../../../packages/distributed/src/redis/format/note.js'
import { Placement } from '../../../../packages/distributed/src/redis/operations/placement.js'
import { census, INTACT, KEPT, logIn, logOut, outcomesOf } from './logins.js'

type Cache = ReturnType<typeof openCacheWithFixedIds>

function open(servers: readonly { readonly port: number }[], operationTimeout = 10): Cache {
  const cache = openCacheWithFixedIds(servers, { operationTimeout })
  cache.on('error', () => undefined)
  return cache
}

describe.runIf(requireRedis())('all sessions stay', { timeout: 90_000 }, () => {
  it('if a process tries to write while two of three servers are stopped, and then closes', async () => {
    const servers = await Promise.all([startDurable(), startDurable(), startDurable()])
    const cache = open(servers)
    await logIn(cache)
    await logOut(cache)
    await cache.close()
    await Promise.all(servers.slice(0, 2).map((server) => server.kill()))

    const placement = new Placement(['server0', 'server1', 'server2'])
    const key = KEPT.find((name) => placement.order(name)[2] === 'server2')!
    const script = open(servers, 2)
    const changes = await Promise.allSettled([script.set(key, 'value'), script.deleteByTag('products')])
    await script.close()

    await Promise.all(servers.slice(0, 2).map((server) => server.start()))
    const reader = open(servers)
    await reader.repair()
    expect(await census(reader)).toEqual(INTACT)
    expect(changes).toMatchObject([{ status: 'rejected' }, { status: 'rejected', reason: { code: 'QUORUM' } }])
  })

  it('if one replica is full, the other restarts empty, and a writer pauses', async () => {
    const [full, restarted] = await Promise.all([startRestartable(), startRestartable()])
    // Rejecting the scans holds up the resync until the full server is known to be behind.
    const link = await FaultProxy.open(full.port)
    let mayScan = true
    link.refuse = ([name]) => (name === 'SCAN' && !mayScan ? 'ERR try later' : undefined)
    const pausingLinks = await Promise.all([FaultProxy.open(link.port), FaultProxy.open(restarted.port)])
    const writers = [open([link, restarted]), open(pausingLinks)]
    await logIn(writers[0]!)
    await logOut(writers[0]!)
    await writers[1]!.start()
    await command(full, 'CONFIG', 'SET', 'maxmemory', 1)

    let serial = 0
    const keepWriting = async (ms: number, active = writers): Promise<void> => {
      for (const end = performance.now() + ms; performance.now() < end; await sleep(20))
        await Promise.allSettled(active.map((writer) => writer.set(`traffic ${serial++}`, 'value')))
    }
    await keepWriting(2 * RENEW_EVERY)
    mayScan = false
    await restarted.restart()
    await keepWriting(2 * RENEW_EVERY)
    // To the servers, a process whose links are silent looks like one that's paused.
    const pause = { what: 'silence', direction: 'both' } as const
    for (const each of pausingLinks) each.begin(pause)
    mayScan = true
    await keepWriting(2 * ABANDONED_AFTER, writers.slice(0, 1))
    const duringIncident = await outcomesOf(writers[0]!, KEPT.slice(10))
    for (const each of pausingLinks) each.end(pause)

    await command(full, 'CONFIG', 'SET', 'maxmemory', 0)
    await writers[0]!.repair()
    expect(await census(open([full, restarted]))).toEqual(INTACT)
    expect(duringIncident).not.toHaveProperty('missing')
  })
})
