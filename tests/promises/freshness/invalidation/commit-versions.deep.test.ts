/**
 * A commit derives its version from the one that it read, so that a late removal still applies to it. A fresh version
 * also provided other guarantees, which a derived one must keep.
 */
import type { Cache } from '@mtaio/core'
import { DistributedCache } from '@mtaio/distributed'
import { Redis } from 'ioredis'
import { describe, expect, it, vi } from 'vitest'
import { openCache, openCacheWithFixedIds } from '#kit/clients/open-cache.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { closeAfterTest, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { startNodes } from '#kit/servers/started-nodes.js'
import { Gate } from '../../../integrations/adapters/listen.js'

const PATIENT = { operationTimeout: 20 }
const EVENTUALLY = { timeout: 20_000 }
const CUT = { what: 'cut' } as const

const addOne = (cache: Cache, tags: string[] = []): Promise<void> =>
  cache.transaction(async (txn) => txn.set('key', (await txn.get('key')) + 1, { tags }), { retries: 5 })

it.each<[string, (cache: Cache) => Promise<unknown>]>([
  ['delete', (cache) => cache.delete('key')],
  ['deleteByTag', (cache) => cache.deleteByTag('t')],
  ['expireByTag', (cache) => cache.expireByTag('t')],
  ['deleteByPrefix', (cache) => cache.deleteByPrefix('k')],
])('a queued %s also removes the result of a later commit', async (_, remove) => {
  const [node] = await startNodes(1)
  const line = await FaultProxy.open(node.port)
  const [remover, writer] = [line, node].map((server) => openCache([server], PATIENT))
  remover.on('error', () => {})
  await remover.set('key', 1, { tags: ['t'] })
  await remover.set('bystander', 1)

  line.begin(CUT)
  await expect(remove(remover.with({ timeout: '100ms' }))).rejects.toThrow()
  await expect(remover.with({ timeout: '100ms' }).get('bystander')).rejects.toThrow()
  await addOne(writer, ['t'])
  line.end(CUT)

  // The remover's read waits for its queued removal.
  expect(await vi.waitFor(() => remover.get('key'), EVENTUALLY)).toBeUndefined()
  expect([await writer.get('key'), await writer.get('bystander')]).toEqual([undefined, 1])
})

it.each([
  ['two clients', 1],
  ['one client', 0],
])('two commits of identical bytes from %s conflict, even if Math.random is constant', async (_, index) => {
  const random = vi.spyOn(Math, 'random').mockReturnValue(0.5)
  closeAfterTest(() => random.mockRestore())
  const nodes = await startNodes(1)
  const clients = [openCache(nodes, PATIENT), openCache(nodes, PATIENT)]
  await clients[0].set('stock', 1)
  const [first, second] = [clients[0].transaction(), clients[index].transaction()]
  for (const txn of [first, second])
    await txn.set('stock', Number(await txn.get('stock')) - 1, Number.POSITIVE_INFINITY)
  await first.commit()
  await expect(second.commit()).rejects.toMatchObject({ code: 'CONFLICT' })
})

describe.runIf(requireRedis())('with ioredis', () => {
  it('a commit that is resent after a reconnect is applied once', async () => {
    const server = await startRedisServer()
    const line = await FaultProxy.open(server.port)
    const redis = new Redis({ host: '127.0.0.1', port: line.port }).on('error', () => {})
    closeAfterTest(() => redis.disconnect())
    const [cache, other] = [new DistributedCache({ nodes: redis, ...PATIENT }), openCache([server], PATIENT)]
    closeAfterTest(() => cache.close())
    await cache.set('key', 0)

    let runs = 0
    const committing = cache.transaction(
      async (txn) => {
        await txn.set('key', (await txn.get('key')) + 1)
        if (++runs === 1) line.forget('replies')
      },
      { retries: 5 },
    )
    await vi.waitFor(async () => expect(await other.get('key')).toBe(1), EVENTUALLY)
    line.reset()
    await committing
    expect([runs, await other.get('key')]).toEqual([1, 1])
  })
})

it.each([0, 1, 2])('a commit can add a tag whose earlier invalidation missed server %i of three', async (index) => {
  const nodes = await startNodes(3)
  const lines = await Promise.all(nodes.map(({ port }) => FaultProxy.open(port)))
  const options = { ...PATIENT, replicationFactor: 3, readQuorum: 2, quorum: 'strict' } as const
  const [remover, writer] = [lines, nodes].map((servers) => openCacheWithFixedIds(servers, options))
  remover.on('error', () => {})
  await remover.set('key', 1)
  await remover.set('earlier', 1, { tags: ['new'] })
  lines[index].begin(CUT)
  await remover.deleteByTag('new')
  await addOne(writer, ['new'])
  expect([await writer.get('key'), await writer.get('earlier')]).toEqual([2, undefined])
})

it.each([1, 16, 32])('a refresh that overlaps %i commits keeps their result', async (commits) => {
  const nodes = await startNodes(1)
  const [refresher, writer] = [openCache(nodes, PATIENT), openCache(nodes, PATIENT)]
  await writer.set('key', 0)
  const gate = new Gate()
  const refreshing = refresher.getOrSet('key', () => gate.pass().then(() => -1), { force: true })
  await gate.reached
  for (let i = 0; i < commits; i++) await addOne(writer)
  gate.open()
  await refreshing
  expect(await writer.get('key')).toBe(commits)
})
