import { describe, expect, it, vi } from 'vitest'
import { storeOf } from '#kit/clients/cache-files.js'
import { openCache } from '#kit/clients/open-cache.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { PASSING_REFUSALS } from '#kit/servers/hosted-services.js'
import { IN_MEMORY, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { command } from '#kit/servers/redis-topologies.js'
import { startRestartable } from '#kit/servers/restartable-server.js'
import { KeySpace } from '../format/keys.js'
import type { RedisStore } from '../store/redis-store.js'
import { stringsOf, textOf } from '../transport/protocol/reply.js'
import type { Fetch, Fetched } from './commands/fetch.js'

const SOON = { timeout: 20_000, interval: 20 }
const FETCHED: Fetched = { bytes: null, markers: new Map(), isAtomic: true }

/** Opens a cache on two servers. `info.isAllowed` controls whether the first one reports its `run_id`. */
async function open(isAllowed: boolean) {
  const servers = await Promise.all([startRestartable(), startRestartable()])
  const links = await Promise.all(servers.map(({ port }) => FaultProxy.open(port)))
  const info = { isAllowed }
  links[0]!.refuse = ([name]) => (name === 'INFO' && !info.isAllowed ? "ERR unknown command 'INFO'" : undefined)
  const cache = openCache(links, { operationTimeout: 20, writeQuorum: 2 })
  cache.on('error', () => undefined)
  await cache.repair()
  const replica = (storeOf(cache) as RedisStore).replicas.byId(`127.0.0.1:${links[0]!.port}`)!
  return { server: servers[0], links, info, cache, replica }
}

describe.runIf(requireRedis())('a reply that arrives over a new connection, after its restart check', () => {
  it.each([
    { title: 'counts if the run_id is unchanged', restarts: false, hadInfo: true, hasInfo: true },
    { title: 'is rejected if the run_id has changed', restarts: true, hadInfo: true, hasInfo: true },
    { title: 'is rejected if the server restarted without INFO', restarts: true, hadInfo: true, hasInfo: false },
    { title: 'is rejected if the server never allowed INFO', restarts: true, hadInfo: false, hasInfo: false },
  ])('$title', async ({ restarts, hadInfo, hasInfo }) => {
    const { server, links, info, replica } = await open(hadInfo)
    const { restartCheck } = replica
    const { connection } = restartCheck
    const deliver = vi.fn()
    const gated = restartCheck.gate(deliver)
    info.isAllowed = hasInfo
    if (restarts) await server.restart()
    else links[0]!.reset()
    await vi.waitFor(async () => {
      await replica.request(['PING'], { deadline: replica.probeDeadline })
      await restartCheck.run()
      expect([restartCheck.connection > connection, restartCheck.isDone]).toEqual([true, true])
    }, SOON)
    gated({} as Fetch, FETCHED)
    expect(deliver.mock.calls[0]![1]).toMatchObject(restarts ? { code: 'CATCHING_UP' } : FETCHED)
  })
})

describe.runIf(requireRedis())('a read that is resent to a restarted server', () => {
  it.each([true, false])("doesn't return a value from its snapshot (INFO allowed: %s)", async (isAllowed) => {
    const { server, links, cache, replica } = await open(isAllowed)
    await cache.set('key', 'deleted')
    await command(server, 'SAVE')
    await cache.delete('key')
    // A second process loads the snapshot, so that the client's first attempt to reconnect succeeds.
    const [, folder] = stringsOf(await command(server, 'CONFIG', 'GET', 'dir')).map(textOf)
    const restarted = await startRedisServer({ args: [...IN_MEMORY, '--dir', folder!] })
    expect(textOf(await command(restarted, 'GET', 'mtaio:key'))).toContain('deleted')

    links[1]!.begin({ what: 'cut' })
    links[0]!.forget()
    const read = vi.spyOn(replica, 'read')
    const reading = cache.get('key')
    await vi.waitFor(() => expect(read).toHaveBeenCalled(), SOON)
    links[0]!.target = restarted.port
    links[0]!.reset()
    expect(await reading).toBeUndefined()
  })
})

describe.runIf(requireRedis())('a client whose INFO is rejected, unlike those before it', () => {
  const NO_PERMISSION = "NOPERM this user has no permissions to run the 'info' command"

  async function openOnReplicas() {
    const servers = await Promise.all([startRestartable(), startRestartable()])
    const links = await Promise.all(servers.map(({ port }) => FaultProxy.open(port)))
    const connect = () => {
      const cache = openCache(links, { operationTimeout: 20, writeQuorum: 2 })
      cache.on('error', () => undefined)
      return cache
    }
    const rejectInfo = (error: string | undefined): void => {
      for (const link of links) link.refuse = ([name]) => (name === 'INFO' ? error : undefined)
    }
    return { servers, links, connect, rejectInfo }
  }

  it.each([PASSING_REFUSALS.elastiCacheServerless, NO_PERMISSION])('keeps their entries after %j', async (error) => {
    const { connect, rejectInfo } = await openOnReplicas()
    const first = connect()
    await first.repair()
    await first.namespace('sessions', { originals: true }).set('ada', 1)
    rejectInfo(error)
    expect(await connect().namespace('sessions', { originals: true }).get('ada')).toBe(1)
  })

  it('still detects a restart', async () => {
    const { servers, links, connect, rejectInfo } = await openOnReplicas()
    const first = connect()
    await first.repair()
    await first.set('key', 'deleted')
    await command(servers[0], 'SAVE')
    await first.delete('key')
    await first.close()
    await servers[0].restart()
    rejectInfo(PASSING_REFUSALS.elastiCacheServerless)
    links[1]!.begin({ what: 'cut' })
    expect(await connect().get('key')).toBeUndefined()
  })

  it.each([
    ['the marker', []],
    ["an evicted marker's backup", new KeySpace('mtaio').markers],
  ])('still detects a restart that clients with INFO have missed, because %s has no run_id', async (_, evicted) => {
    const { servers, links, connect, rejectInfo } = await openOnReplicas()
    rejectInfo(NO_PERMISSION)
    const first = connect()
    await first.repair()
    await first.set('key', 'deleted')
    for (const key of evicted) expect(await command(servers[0], 'DEL', key)).toBe(1)
    await command(servers[0], 'SAVE')
    await first.delete('key')
    await first.close()
    await servers[0].restart()
    links[1]!.begin({ what: 'cut' })
    rejectInfo(undefined)
    // The first one saves the current run_id, which the second one then finds.
    for (let i = 0; i < 2; i++) await connect().get('other')
    rejectInfo(NO_PERMISSION)
    expect(await connect().get('key')).toBeUndefined()
  })
})
