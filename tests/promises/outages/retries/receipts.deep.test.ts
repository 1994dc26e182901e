/** A client repeats only the removals that its server has lost. `receipts.test.ts` covers the cases that take hours. */
import { promisify } from 'node:util'
import type { Cache } from '@mtaio/core'
import { SessionStore } from '@mtaio/core/express-session'
import { DistributedCache, type DistributedCacheOptions } from '@mtaio/distributed'
import { Redis } from 'ioredis'
import { describe, expect, it, vi } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { closeAfterTest, requireRedis } from '#kit/servers/redis-server.js'
import { command, startSentinels } from '#kit/servers/redis-topologies.js'
import { startDurable, startRestartable } from '#kit/servers/restartable-server.js'
import { ALL_BYSTANDERS, countBystanders, storeBystanders } from '#kit/simulated/bystanders.js'
import { RELOADED, readEntries, reloadEntries, removeEntries, TRACES } from '#kit/simulated/reloaded-entries.js'
import { textOf } from '../../../../packages/distributed/src/redis/transport/protocol/reply.js'

const PATIENT = { timeout: 20_000, interval: 50 }
const OPTIONS = { operationTimeout: 20 }

type Server = { readonly port: number }

function open(nodes: DistributedCacheOptions['nodes']): Cache<any> {
  const cache = new DistributedCache({ nodes, ...OPTIONS })
  closeAfterTest(() => cache.close())
  return cache
}

function openWithIoredis({ port }: Server): Cache<any> {
  const client = new Redis(port, '127.0.0.1').on('error', () => undefined)
  closeAfterTest(() => client.disconnect())
  return open([{ id: 'own', client }])
}

async function openWithoutInfo({ port }: Server): Promise<Cache<any>> {
  const link = await FaultProxy.open(port)
  link.refuse = ([name]) => (name === 'INFO' ? 'NOPERM no permission' : undefined)
  return openCache([link], OPTIONS)
}

/** Waits for a client's first receipt, and returns its key. */
function receiptOn(server: Server): Promise<string> {
  return vi.waitFor(async () => {
    const keys = (await command(server, 'KEYS', 'mtaio#//removals*')) as Uint8Array[]
    expect(keys).toHaveLength(1)
    return textOf(keys[0])
  }, PATIENT)
}

/** Stores entries as another process would once the removals' tombstones have expired. */
async function reloadLater(server: Server): Promise<void> {
  await command(server, 'DEL', ...TRACES)
  const cache: Cache<any> = openCache([server], OPTIONS)
  await storeBystanders(cache)
  await reloadEntries(cache)
  await cache.close()
}

async function expectNothingLost(cache: Cache<any>): Promise<void> {
  expect([await readEntries(cache), await countBystanders(cache)]).toEqual([RELOADED, ALL_BYSTANDERS])
}

describe.runIf(requireRedis())('entries that were loaded after a removal', () => {
  it.each([
    ['its own connection', (server: Server): Cache<any> => openCache([server], OPTIONS)],
    ['an ioredis client', openWithIoredis],
    ['INFO forbidden', openWithoutInfo],
  ])('survive a clean restart, and a crash that undoes a later removal, with %s', async (_, connect) => {
    const server = await startRestartable()
    const cache = await connect(server)
    await removeEntries(cache)
    await receiptOn(server)
    await reloadLater(server)
    await cache.set('key', 'stale')
    await command(server, 'SAVE')
    await server.restart()
    await expectNothingLost(cache)

    await cache.delete('key')
    await server.restart()
    expect(await cache.get('key')).toBeUndefined()
    await expectNothingLost(cache)
  })

  it('survive a dropped connection if INFO is forbidden', async () => {
    const server = await startRestartable()
    const cache = await openWithoutInfo(server)
    await removeEntries(cache)
    await receiptOn(server)
    await reloadLater(server)
    await command(server, 'CLIENT', 'KILL', 'TYPE', 'normal')
    await expectNothingLost(cache)
  })

  it('survive a planned Sentinel failover', async () => {
    const group = await startSentinels()
    const cache = open(group.url)
    await removeEntries(cache)
    await receiptOn(group.replica)
    await reloadLater(group.master)
    await vi.waitFor(async () => expect(await command(group.replica, 'EXISTS', 'mtaio:page')).toBe(1), PATIENT)
    await group.failover()
    // The write shows that the client has moved to the new master.
    await vi.waitFor(async () => {
      await command(group.replica, 'DEL', 'mtaio:moved')
      await cache.set('moved', true)
      expect(await command(group.replica, 'EXISTS', 'mtaio:moved')).toBe(1)
    }, PATIENT)
    await expectNothingLost(cache)
  })

  it('survive a clean restart if the server was too full for the receipt', async () => {
    const server = await startRestartable()
    const cache: Cache<any> = openCache([server], OPTIONS)
    const onError = vi.fn()
    cache.on('error', onError)
    await removeEntries(cache)
    await command(server, 'CONFIG', 'SET', 'maxmemory', '1')
    const refusals = async () => textOf(await command(server, 'INFO', 'errorstats'))
    await vi.waitFor(async () => expect(await refusals()).toContain('errorstat_OOM'), PATIENT)
    await command(server, 'CONFIG', 'SET', 'maxmemory', '0')
    await reloadLater(server)
    expect(onError).not.toHaveBeenCalled()
    await command(server, 'SAVE')
    await server.restart()
    await expectNothingLost(cache)
  })

  it('survive a restart from an append-only file if the receipt was evicted', async () => {
    const server = await startDurable()
    const cache: Cache<any> = openCache([server], OPTIONS)
    await removeEntries(cache)
    await command(server, 'DEL', await receiptOn(server))
    await reloadLater(server)
    await server.restart()
    await expectNothingLost(cache)
  })
})

describe.runIf(requireRedis())('a logout', () => {
  async function logIn(cache: Cache) {
    const store = new SessionStore(cache)
    for (const id of ['ada', 'bob']) await promisify(store.set).call(store, id, { cookie: {} } as never)
    return () => promisify(store.destroy).call(store, 'ada')
  }

  async function expectLoggedOut(reader: Cache): Promise<void> {
    const store = new SessionStore(reader)
    await vi.waitFor(async () => expect(await promisify(store.ids).call(store)).toEqual(['bob']), PATIENT)
  }

  it('holds after a crash to a snapshot', async () => {
    const server = await startRestartable()
    const logOut = await logIn(openCache([server], OPTIONS))
    await command(server, 'SAVE')
    await logOut()
    await receiptOn(server)
    await server.restart()
    await expectLoggedOut(openCache([server], OPTIONS))
  })

  it('holds after a failover to a replica that lagged, and entries that it has reloaded survive', async () => {
    const group = await startSentinels()
    const cache = open(group.url)
    await removeEntries(cache)
    await receiptOn(group.replica)
    await reloadLater(group.master)
    const logOut = await logIn(cache)
    await vi.waitFor(async () => expect(await command(group.replica, 'EXISTS', 'mtaio/session:bob')).toBe(1), PATIENT)
    // A wrong user keeps the replica from reconnecting, so it misses everything from now on.
    await command(group.replica, 'CONFIG', 'SET', 'masteruser', 'nobody', 'masterauth', 'wrong')
    await command(group.master, 'CLIENT', 'KILL', 'TYPE', 'replica')
    await logOut()
    await group.master.kill()
    await expectLoggedOut(open(group.url))
    await expectNothingLost(cache)
  })
})
