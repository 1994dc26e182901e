import { describe, expect, it, vi } from 'vitest'
import { logCommands } from '#kit/clients/command-log.js'
import { asVisitor, openCacheWithFixedIds } from '#kit/clients/open-cache.js'
import { serverSetOf } from '#kit/clients/server-set.js'
import { FaultProxy, type LinkFault } from '#kit/faults/fault-proxy.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { command } from '#kit/servers/redis-topologies.js'
import type { DistributedCache } from '../../cache/distributed-cache.js'
import { stringsOf, textOf } from '../../transport/protocol/reply.js'
import { requestResync } from '../missed-write-notes/resync.js'

type Server = { readonly port: number }
type Cache = DistributedCache<unknown>

const SOON = { timeout: 60_000, interval: 20 }
/** Too long for a header read to return it in full. */
const VALUE = 'x'.repeat(400)

const startRedis = (length: number): Promise<Server[]> => Promise.all(Array.from({ length }, () => startRedisServer()))
const namesOf = (length: number): string[] => Array.from({ length }, (_, index) => `entry${index}`)

function open(servers: readonly Server[]): Cache {
  const replicationFactor = servers.length
  const options = { replicationFactor, writeQuorum: replicationFactor, operationTimeout: 30, compression: false }
  const cache = openCacheWithFixedIds(servers, { ...options, defaultTtl: '1d' })
  cache.on('error', () => undefined)
  return cache
}

async function fill(cache: Cache, names: readonly string[]): Promise<Cache> {
  // If the first write overtook a restart check, the server that's still empty would get a resync of its own.
  await Promise.all(serverSetOf(cache).all.map((server) => server.restartCheck.run()))
  await cache.setMany(names.map((name) => [name, VALUE] as const))
  return cache
}

/** Fills the servers through a separate client, so that any reads that follow its writes aren't counted. */
async function openFilled(servers: readonly Server[], count: number): Promise<Cache> {
  const writer = await fill(open(servers), namesOf(count))
  await writer.close()
  const cache = open(servers)
  await Promise.all(serverSetOf(cache).all.map((server) => server.restartCheck.run()))
  await cache.get('absent')
  return cache
}

/** Resyncs the last server, as after a restart. */
async function resync(cache: Cache): Promise<void> {
  const servers = serverSetOf(cache)
  const { settledAt } = servers.notes
  expect(await requestResync(servers, servers.all.at(-1)!)).toBeUndefined()
  await vi.waitFor(async () => {
    await servers.notes.pollNow()
    expect(servers.notes.settledAt).toBeGreaterThan(settledAt)
    expect(servers.notes.restarts).toEqual([])
  }, SOON)
}

/** Lists the Redis keys of a server's entries, in scan order. */
async function entriesOn(server: Server): Promise<string[]> {
  const reply = await command(server, 'SCAN', '0', 'MATCH', 'mtaio:entry*', 'COUNT', '100000')
  return stringsOf((reply as Parameters<typeof stringsOf>[0][])[1]!).map(textOf)
}

/**
 * Records which entries a client reads from all servers but the last. Counting commands would be flaky, because the
 * transport repeats slow reads on another connection.
 */
function recordReads(cache: Cache): { readonly headers: string[]; readonly values: string[] } {
  const reads = { headers: [] as string[], values: [] as string[] }
  for (const server of serverSetOf(cache).all.slice(0, -1)) {
    const read = server.read.bind(server)
    server.read = (fetch) => {
      if (fetch.key !== undefined) reads[fetch.headerBytes > 0 ? 'headers' : 'values'].push(fetch.key)
      read(fetch)
    }
  }
  return reads
}

describe.runIf(requireRedis())('a resync', () => {
  it('reads only the missing values after the first page if the server has lost few entries', async () => {
    const [source, target] = await startRedis(2)
    const cache = await openFilled([source!, target!], 1000)
    await command(target!, 'DEL', ...namesOf(20).map((name) => `mtaio:${name}`))
    const reads = recordReads(cache)
    await resync(cache)
    expect(await entriesOn(target!)).toHaveLength(1000)
    expect(reads.values.length).toBeLessThan(320)
  })

  it('reads at most 2 MiB at a time when large values follow many small ones', async () => {
    const [first, target] = await startRedis(2)
    const source = await logCommands(first!)
    const cache = await fill(open([source, target!]), namesOf(1500))
    const large = (await entriesOn(first!)).slice(-20)
    for (const key of large) await cache.set(key.replace('mtaio:', ''), 'x'.repeat(500_000))
    await command(target!, 'FLUSHALL')
    await resync(cache)
    expect(await entriesOn(target!)).toHaveLength(1500)
    const reads = source.commands.filter(([name]) => name === 'MGET')
    const largePerRead = reads.map((keys) => keys.filter((key) => large.includes(key)).length)
    expect(Math.max(...largePerRead)).toBeGreaterThan(0)
    expect(Math.max(...largePerRead) * 500_000).toBeLessThanOrEqual(2 * 1024 * 1024)
  })

  describe('with Redis running the Lua scripts', () => {
    it.each<
      [
        string,
        (cache: Pick<Cache, 'set' | 'delete' | 'deleteByTag' | 'deleteByPrefix' | 'clear'>) => Promise<unknown>,
        string | undefined,
      ]
    >([
      ['set', (cache) => cache.set('raced', 'new'), 'new'],
      ['delete', (cache) => cache.delete('raced'), undefined],
      ['deleteByTag', (cache) => cache.deleteByTag('tag'), undefined],
      ['deleteByPrefix', (cache) => cache.deleteByPrefix('race'), undefined],
      ['clear', (cache) => cache.clear(), undefined],
    ])("doesn't undo another client's %s that happens while the entry is being copied", async (_, change, expected) => {
      const [source, target] = await startRedis(2)
      const link = await FaultProxy.open(target!.port)
      const hold: LinkFault = { what: 'silence', direction: 'requests' }
      let state: 'filling' | 'resyncing' | 'held' = 'filling'
      link.refuse = (words) => {
        if (state !== 'resyncing' || !words.some((word) => word.includes('the old value'))) return undefined
        state = 'held'
        link.begin(hold)
        return undefined
      }
      const unrelated = namesOf(20)
      const cache = await fill(open([source!, link]), unrelated)
      await cache.namespace('inner').set('raced', 'the old value', { tags: ['tag'] })
      await command(target!, 'FLUSHALL')

      state = 'resyncing'
      const resyncing = resync(cache)
      await vi.waitFor(() => expect(state).toBe('held'), SOON)
      await change(open([source!, target!]).namespace('inner'))
      link.end(hold)
      await resyncing

      // Read only the resynced server, because the other one would hide a stale copy.
      const reader = asVisitor(open([target!]))
      expect(await reader.namespace('inner').get('raced')).toBe(expected)
      expect([...(await reader.getMany(unrelated)).values()]).toEqual(unrelated.map(() => VALUE))
    })
  })
})
