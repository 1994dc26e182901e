/** Scanning entries of mixed sizes uses less than 4 MB on a server, so a nearly full server doesn't evict anything. */
import { describe, expect, it, vi } from 'vitest'
import { logCommands } from '#kit/clients/command-log.js'
import { openCache } from '#kit/clients/open-cache.js'
import { useCommand } from '#kit/clients/run-command.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { command } from '#kit/servers/redis-topologies.js'
import { startRestartable } from '#kit/servers/restartable-server.js'
import { startNodes } from '#kit/servers/started-nodes.js'
import { type DistributedCache, migrate } from '../../../packages/distributed/src/index.js'
import { repairProgressKey } from '../../../packages/distributed/src/redis/format/note.js'
import { FIND_LONGER } from '../../../packages/distributed/src/redis/format/size-script.js'
import { contentOf } from '../../../packages/distributed/src/redis/per-server/documents/documents.js'
import { textOf } from '../../../packages/distributed/src/redis/transport/protocol/reply.js'
import { oldBuild } from '../../releases/old-build.js'

type Server = { readonly port: number }
type Cache = DistributedCache<unknown>

const SESSIONS = Array.from({ length: 300 }, (_, index) => `session ${index}`)
const PAGES = Array.from({ length: 30 }, (_, index) => `page ${index}`)
const ALL = SESSIONS.length + PAGES.length
const PAGE = 'x'.repeat(500_000)
const SOON = { timeout: 60_000, interval: 100 }
const PATIENT = { operationTimeout: 30, compression: false }
const mtaio = useCommand()

function open(servers: readonly Server[]): Cache {
  const cache = openCache(servers, { ...PATIENT, writeQuorum: Math.min(2, servers.length) })
  cache.on('error', () => undefined)
  return cache
}

async function fill(cache: Cache, page = PAGE): Promise<Cache> {
  await Promise.all(SESSIONS.map((key) => cache.set(key, 1, '1d')))
  for (const key of PAGES) await cache.set(key, page, '1d')
  return cache
}

async function countOf(items: AsyncIterable<unknown>): Promise<number> {
  let count = 0
  for await (const _ of items) count++
  return count
}

async function expectNoPeak(...servers: Server[]): Promise<void> {
  for (const server of servers) {
    const info = textOf(await command(server, 'INFO', 'memory'))
    const bytesOf = (field: string): number => Number(new RegExp(`^${field}:(\\d+)`, 'm').exec(info)![1])
    expect(bytesOf('used_memory_peak') - bytesOf('used_memory')).toBeLessThan(4e6)
  }
}

function resynced(server: Server, cache: Cache): Promise<void> {
  return vi.waitFor(async () => {
    await cache.get('busy')
    expect(await command(server, 'KEYS', 'mtaio:*')).toHaveLength(ALL)
  }, SOON)
}

describe.runIf(requireRedis())('scanning a mix of small and 500 KB values', () => {
  it('a resync uses less than 4 MB of extra memory on each server', async () => {
    const [a, b] = [await startRestartable(), await startRedisServer()]
    const cache = await fill(open([a, b]))
    await a.restart()
    await resynced(a, cache)
    await expectNoPeak(a, b)
  })

  it("a resync renews its lease while it's still copying a slow page of keys", async () => {
    const a = await startRestartable()
    const lines = await Promise.all([a, await startRedisServer()].map(({ port }) => FaultProxy.open(port)))
    const cache = await fill(open(lines))
    await a.restart()
    lines[1]!.delay = 100
    await vi.waitFor(async () => {
      await cache.get('busy')
      const stored = await Promise.all(
        lines.map(({ target }) => command({ port: target }, 'GET', repairProgressKey('mtaio'))),
      )
      expect(stored.map(contentOf)).toContainEqual(expect.objectContaining({ renewals: expect.any(Number) }))
    }, SOON)
    lines[1]!.delay = 0
    await resynced(a, cache)
  })

  it('repair() uses less than 4 MB of extra server memory, even if one replica has a smaller, older value', async () => {
    const servers = await Promise.all([startRedisServer(), startRedisServer()])
    const cache = await fill(open(servers), 'small')
    const [first] = servers.toSorted((x, y) => x.port - y.port)
    for (const key of PAGES) await command(first!, 'RENAME', `mtaio:${key}`, key)
    await fill(cache)
    for (const key of PAGES) await command(first!, 'RENAME', key, `mtaio:${key}`)
    expect(await cache.repair()).toMatchObject({ compared: ALL, copied: PAGES.length })
    await expectNoPeak(...servers)
  })

  it.each([
    ['one server', 1, '-strlen'],
    ['three servers', 3, '-strlen'],
    ['a server that forbids scripts', 1, '-eval'],
  ])('entries() uses less than 4 MB of extra memory on %s', async (_, length, rule) => {
    const servers = await Promise.all(Array.from({ length }, () => startRedisServer()))
    const cache = await fill(open(servers))
    for (const server of servers) await command(server, 'ACL', 'SETUSER', 'default', rule)
    await command(servers[0]!, 'HSET', 'mtaio:of another type', 'field', '1')
    expect(await countOf(cache.entries())).toBe(ALL)
    await expectNoPeak(...servers)
  })

  it('`mtaio keys --long` uses less than 4 MB of extra server memory', async () => {
    const server = await startRedisServer()
    await fill(open([server]))
    expect(await mtaio.json(['keys', 'page', '--long', '--url', `127.0.0.1:${server.port}`])).toHaveLength(PAGES.length)
    await expectNoPeak(server)
  })

  it('migrate uses less than 4 MB of extra server memory with format 1 records', async () => {
    const server = await startRedisServer()
    const { distributed } = await oldBuild('0.2')
    const old = await fill(new distributed.DistributedCache({ nodes: [`127.0.0.1:${server.port}`], ...PATIENT }))
    await old[Symbol.asyncDispose]()
    await command(server, 'DEL', 'mtaio//nodes', 'mtaio//latest')
    const cache = open([server])
    expect(await migrate(cache, { force: true })).toMatchObject({ converted: ALL })
    expect(await countOf(cache.keys())).toBe(ALL)
    await expectNoPeak(server)
  })

  it.each<[string, () => Promise<Server>]>([
    ['Redis', () => startRedisServer()],
    ['an embedded server', async () => (await startNodes(1))[0]!],
  ])('values() batches small values, but reads at most two large ones per MGET from %s', async (_, start) => {
    const log = await logCommands(await start())
    const cache = await fill(open([log]))
    log.commands.length = 0
    expect(await countOf(cache.values())).toBe(ALL)
    const reads = log.commands.filter(([name]) => name === 'MGET')
    expect(Math.max(...reads.map((keys) => keys.filter((key) => key.includes('page')).length))).toBeLessThanOrEqual(2)
    expect(reads.length).toBeLessThan(2 * PAGES.length)
    expect(log.count('GETRANGE')).toBeLessThan(SESSIONS.length)
  })
})

it.runIf(requireRedis())(
  'entries() still reads in batches if one server fails during the value size lookup',
  async () => {
    const line = await FaultProxy.open((await startRedisServer()).port)
    const log = await logCommands(await startRedisServer())
    let hasFailed = false
    line.refuse = ([, script]) => {
      if (script !== FIND_LONGER.text) return undefined
      hasFailed = true
      line.begin({ what: 'cut' })
      return undefined
    }
    const cache = await fill(open([line, log]), 'small')
    log.commands.length = 0
    expect([await countOf(cache.entries()), hasFailed]).toEqual([ALL, true])
    expect(log.count('MGET')).toBeLessThan(ALL / 3)
  },
)
