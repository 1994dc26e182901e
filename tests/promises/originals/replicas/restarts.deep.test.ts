/** Real replicas with append-only files keep sessions through `kill -9`, and never bring a deleted one back. */
import { describe, expect, it } from 'vitest'
import { openCacheWithFixedIds } from '#kit/clients/open-cache.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { requireRedis } from '#kit/servers/redis-server.js'
import { command } from '#kit/servers/redis-topologies.js'
import { type DurableServer, startDurable } from '#kit/servers/restartable-server.js'
import { census, INTACT, KEPT, LOGGED_OUT, logIn, logOut, outcomesOf } from './logins.js'

const SOON = { timeout: 30_000, interval: 100 }

/** Stands in for the five minutes after which tombstones expire. */
async function expireTombstones(servers: readonly DurableServer[]): Promise<void> {
  for (const server of servers) await command(server, 'DEL', ...LOGGED_OUT.map((id) => `mtaio/logins:${id}`))
}

describe.runIf(requireRedis()).each([
  { replicas: 2, nearCache: false },
  { replicas: 3, nearCache: true },
])('on $replicas replicas (near cache: $nearCache)', { timeout: 90_000 }, ({ replicas, nearCache }) => {
  async function start() {
    const servers = await Promise.all(Array.from({ length: replicas }, startDurable))
    const open = (nodes: readonly { port: number }[] = servers) => {
      const cache = openCacheWithFixedIds(nodes, { replicationFactor: replicas, nearCache, operationTimeout: 10 })
      cache.on('error', () => undefined)
      return cache
    }
    const cache = open()
    await logIn(cache)
    await cache.set('reloadable', 'value')
    await cache.repair()
    return { servers, cache, open }
  }

  it('sessions survive when all servers are killed together, and then in turn', async () => {
    const { servers, cache, open } = await start()
    await logOut(cache)
    await cache.repair()
    await Promise.all(servers.map((server) => server.kill()))
    await Promise.all(servers.map((server) => server.start()))
    const reader = open()
    expect([await census(reader), await reader.get('reloadable')]).toEqual([INTACT, undefined])
    for (const server of servers) await server.restart()
    await cache.repair()
    expect(await census(cache)).toEqual(INTACT)
  })

  it('no deleted session returns when one server starts from a backup, and the others restart', async () => {
    const { servers, cache, open } = await start()
    const backup = servers[0]!.backUp()
    await logOut(cache)
    await cache.repair()
    await cache.close()
    await expireTombstones(servers)
    await Promise.all(servers.map((server) => server.kill()))
    await servers[0]!.start(backup)
    const reader = open()
    const alone = reader.namespace('logins', { originals: true }).with({ timeout: 3 })
    await expect.poll(() => alone.get(LOGGED_OUT[0]!).catch(({ code }) => code), SOON).toBe('UNCONFIRMED')
    await Promise.all(servers.slice(1).map((server) => server.start()))
    await reader.repair()
    expect([await census(reader), await command(servers[0]!, 'EXISTS', `mtaio/logins:${LOGGED_OUT[1]}`)]).toEqual([
      INTACT,
      0,
    ])
  })

  it('no deleted session returns from a server that was killed before the logouts', async () => {
    const { servers, cache, open } = await start()
    await servers[0]!.kill()
    await logOut(cache)
    await cache.close()
    await expireTombstones(servers.slice(1))
    await Promise.all([servers[0]!.start(), ...servers.slice(1).map((server) => server.restart())])
    const reader = open()
    await reader.repair()
    expect(await census(reader)).toEqual(INTACT)
  })

  it('a logout that misses one server is never accepted', async () => {
    const { servers, cache, open } = await start()
    const link = await FaultProxy.open(servers[0]!.port)
    const writer = open([link, ...servers.slice(1)])
    await writer.start()
    link.begin({ what: 'cut' })
    expect(await outcomesOf(cache, [...KEPT, ...LOGGED_OUT])).toEqual({ found: 40 })
    await logOut(writer)
    expect(await census(cache)).toEqual(INTACT)
  })
})
