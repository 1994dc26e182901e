/**
 * An operator restarts, adds, removes, and replaces standalone servers. No session is lost, and no deleted value
 * reappears.
 */

import { ManualClock } from '@mtaio/core/testing'
import { describe, expect, it, vi } from 'vitest'
import { logCommands } from '#kit/clients/command-log.js'
import { serverSetOf } from '#kit/clients/server-set.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import {
  closeAfterTest,
  IN_MEMORY,
  requireRedis,
  startRedisServer,
  temporaryFolder,
} from '#kit/servers/redis-server.js'
import { command } from '#kit/servers/redis-topologies.js'
import { startNodes } from '#kit/servers/started-nodes.js'
import { recordEvents } from '#kit/simulated/events.js'
import { connectionOf } from '../../../../packages/distributed/src/cli/connection.js'
import { checkRedis } from '../../../../packages/distributed/src/cli/doctor/redis.js'
import { DistributedCache, type DistributedCacheOptions } from '../../../../packages/distributed/src/index.js'
import { noteKeysOf, restartNoteFor } from '../../../../packages/distributed/src/redis/format/note.js'
import { Placement } from '../../../../packages/distributed/src/redis/operations/placement.js'
import { storeNote } from '../../../../packages/distributed/src/redis/per-server/documents/store-note.js'

type Cache = DistributedCache<unknown>
type Options = Omit<DistributedCacheOptions, 'nodes'>
type Address = { readonly port: number; readonly id?: string }
type Server = Address & { stop(): Promise<unknown>; start(): Promise<unknown> }

const SESSIONS = Array.from({ length: 300 }, (_, index) => `session ${index}`)
const DELETED = Array.from({ length: 100 }, (_, index) => `deleted ${index}`)
const INTACT = { sessions: 300, deleted: 0 }
const SOON = { timeout: 30_000, interval: 100 }
const CUT = { what: 'cut' } as const

const addressOf = ({ port }: Address): string => `127.0.0.1:${port}`

function open(list: readonly Address[], options: Options = {}): Cache {
  const nodes = list.map(({ id, port }) => (id ? { id, host: '127.0.0.1', port } : addressOf({ port })))
  const cache = new DistributedCache<unknown>({ nodes, operationTimeout: 20, ...options })
  cache.on('error', () => undefined)
  closeAfterTest(() => cache.close())
  return cache
}

/** Runs `work` with a new client and then closes it, like a short-lived process. */
function job<R>(list: readonly Address[], work: (cache: Cache) => Promise<R>, options?: Options): Promise<R> {
  const cache = open(list, options)
  return work(cache).finally(() => cache.close())
}

const fill = (cache: Cache) =>
  cache.setMany(
    [...SESSIONS, ...DELETED].map((key) => [key, 1] as const),
    '1d',
  )
const remove = (cache: Cache) => cache.deleteMany(DELETED)
const repair = (cache: Cache) => cache.repair()

async function count(cache: Cache): Promise<typeof INTACT> {
  const found = await cache.getMany([...DELETED, ...SESSIONS])
  const hits = (keys: string[]): number => keys.filter((key) => found.get(key) !== undefined).length
  return { sessions: hits(SESSIONS), deleted: hits(DELETED) }
}

function startServers(length: number, argsOf = (): readonly string[] => IN_MEMORY): Promise<Server[]> {
  const startOne = async (): Promise<Server> => {
    const args = argsOf()
    let running = await startRedisServer({ args })
    const { port } = running
    const start = async (): Promise<void> => {
      running = await startRedisServer({ args, port })
    }
    return { port, start, stop: () => running.stop() }
  }
  return Promise.all(Array.from({ length }, startOne))
}

/** Returns two populated servers, the first of which has missed a short-lived client's deletes. */
async function afterBlip(): Promise<[FaultProxy, FaultProxy]> {
  const [a, b] = await Promise.all((await startServers(2)).map(({ port }) => FaultProxy.open(port)))
  await job([a!, b!], fill)
  a!.begin(CUT)
  await job([a!, b!], remove)
  a!.end(CUT)
  return [a!, b!]
}

/** Removes what would expire in the next six minutes. */
async function passMinutes(servers: readonly Address[]): Promise<void> {
  const script = `for _, key in ipairs(redis.call('KEYS', '*')) do
    local ttl = redis.call('PTTL', key) if ttl > 0 and ttl < 360000 then redis.call('DEL', key) end end`
  for (const server of servers) await command(server, 'EVAL', script, '0')
}

/** Returns what `mtaio doctor` reports about replication. */
async function doctor(list: readonly Address[]): Promise<string> {
  const findings = await checkRedis(connectionOf({ values: {}, lists: { url: [list.map(addressOf).join()] } }, {}))
  return findings.flatMap(({ check, level, message }) => (check === 'copies' ? `${level}: ${message}` : [])).join('\n')
}

describe.runIf(requireRedis())('a rolling restart', () => {
  it('loses no data if repair() runs between restarts, even when short-lived clients delete meanwhile', async () => {
    const servers = await startServers(2)
    const application = open(servers)
    await fill(application)
    for (const server of servers) {
      await server.stop()
      await job(servers, remove)
      expect(await job(servers, count)).toEqual(INTACT)
      expect(await count(application)).toEqual(INTACT)
      await server.start()
      // The application still considers the server down.
      await (server === servers[0] ? repair(application) : job(servers, repair))
    }
    await servers[0]!.stop()
    expect(await count(application)).toEqual(INTACT)
  })

  it.each<[string, () => Promise<Server[]>]>([
    ['empty', () => startServers(2)],
    ['with appendonly', () => startServers(2, () => ['--save', '', '--appendonly', 'yes', '--dir', temporaryFolder()])],
    ['embedded', () => startNodes(2)],
  ])('loses no data without repair() if running clients resync each server first: %s', async (_, start) => {
    const servers = (await start()).map((each) => ({ port: each.port, process: each }))
    const clients = [open(servers), open(servers)]
    await fill(clients[0]!)
    await remove(clients[1]!)
    for (const { process } of servers) {
      await process.stop()
      await process.start()
      await vi.waitFor(async () => {
        await Promise.all(clients.map((cache) => cache.set('busy', 1)))
        expect(await doctor(servers)).toMatch(/^ok/)
      }, SOON)
    }
    expect(await job(servers, count)).toEqual(INTACT)
  })

  it('triggers only one full resync scan, even if another client reports the same restart again', async () => {
    const [a, b] = await startServers(2)
    const log = await logCommands(b!)
    const cache = open([a!, log])
    await fill(cache)
    await command(b!, 'EVAL', "for i = 1, 10000 do redis.call('SET', i, '') end", '0')
    const servers = serverSetOf(cache)
    const now = servers.time.now()
    log.commands.length = 0
    for (const at of [now, now + 1]) {
      await storeNote(servers.byId(addressOf(a!))!, restartNoteFor(addressOf(a!), at))
      await servers.notes.pollNow()
    }
    await vi.waitFor(async () => {
      await servers.notes.pollNow()
      expect(servers.notes.restarts).toEqual([])
    }, SOON)
    const cursors = log.commands.flatMap(([name, cursor]) => (name === 'SCAN' ? [cursor] : []))
    expect(cursors.length).toBeLessThan(1.5 * new Set(cursors).size)
  })

  it("isn't falsely detected in a new cache, even if one server has no entries", async () => {
    const logs = await Promise.all((await startServers(3)).map((server) => logCommands(server)))
    await job(logs, repair)
    for (let round = 0; round < 2; round++) await job(logs, (cache) => cache.set('only', round))
    for (const log of logs) expect(await command(log, 'EXISTS', ...noteKeysOf('mtaio'))).toBe(0)
  })

  it("can't proceed while a server is down, because repair() rejects", async () => {
    const servers = await startServers(2)
    await job(servers, fill)
    await servers[0]!.stop()
    await expect(job(servers, repair, { operationTimeout: 1 })).rejects.toThrow('repair() could not finish')
    expect((await job(servers, count)).sessions).toBe(300)
  })
})

describe.runIf(requireRedis())('mtaio doctor', () => {
  it('distinguishes a healthy server from one that lost its entries, despite 120,000 unrelated keys', async () => {
    const servers = await startServers(2, () => [...IN_MEMORY, '--dir', temporaryFolder()])
    const a = servers[0]!
    for (const server of servers)
      await command(server, 'EVAL', "for i = 1, 120000 do redis.call('SET', i, '') end", '0')
    await command(a, 'SAVE')
    await job(servers, (cache) => cache.set('only', 1))
    expect(await doctor(servers)).toMatch(/^ok/)
    await job(servers, fill)
    expect(await doctor(servers)).toMatch(/^ok/)
    await a.stop()
    await a.start()
    expect(await doctor(servers)).toMatch(/^problem: .* has not been resynced yet\nwarning: .* is nearly empty/)
  })

  it.each([
    ['{notes}', /^problem: .* did not report whether/],
    ['SCAN', /^warning: .* may be nearly empty/],
    ['INFO', /^problem: .* does not report a run ID/],
  ])("doesn't report replication as ok if a server rejects commands containing %s", async (refused, finding) => {
    const lines = await Promise.all((await startServers(2)).map(({ port }) => FaultProxy.open(port)))
    await job(lines, fill)
    lines[0]!.refuse = (words) => (words.some((word) => word.includes(refused)) ? 'NOPERM no permissions' : undefined)
    expect(await doctor(lines)).toMatch(finding)
  })

  it("doesn't report replication as ok if the cache doesn't exist or the server list is incomplete", async () => {
    const servers = await startServers(3)
    expect(await doctor(servers)).toMatch(/^note: no server has data/)
    await job(servers, (cache) => cache.set('only', 1))
    expect([await doctor(servers), await doctor(servers.slice(1))]).toEqual([expect.stringMatching(/^ok/), ''])
  })
})

describe.runIf(requireRedis())('changing the server list', () => {
  it('places keys alike in a client that knows the servers by other addresses, and reports that', async () => {
    const servers = await startServers(3)
    await job(servers, (cache) => fill(cache).then(() => repair(cache)))
    const aliased = open(await Promise.all(servers.map(({ port }) => FaultProxy.open(port))))
    const { codes } = recordEvents(aliased)
    await remove(aliased)
    expect([await count(aliased), await job(servers, count), codes]).toEqual([INTACT, INTACT, ['OTHER_NODES']])
  })

  it("loses no data if a replacement server reuses the dead server's ID", async () => {
    const servers = await startServers(3)
    const [dead, other, replacement] = servers.map(({ port }, index) => ({ port, id: index === 1 ? 'b' : 'a' }))
    const [before, after] = [
      [dead!, other!],
      [replacement!, other!],
    ]
    await job(before, fill)
    await servers[0]!.stop()
    await job(after, count)
    await job(before, remove)
    await passMinutes(after)
    await job(after, repair)
    await servers[1]!.stop()
    expect(await job(after, count)).toEqual(INTACT)
  })
})

describe.runIf(requireRedis())('after one of two servers misses deletes from a client that then exits', () => {
  it('a new client reads no deleted values even if its event loop is blocked at startup', async () => {
    const lines = await afterBlip()
    // The event loop is blocked while the first poll is in flight, and the notes arrive after the other server's
    // values.
    const block = vi.fn().mockImplementationOnce(() => {
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 600)
      lines[1].delay = 50
    })
    lines[1].refuse = (words) => void (words.some((word) => word.includes('{notes}')) && block())
    const cache = open(lines)
    // Reads in the same tick go to one server, which is determined by the first key.
    const placement = new Placement(lines.map(addressOf))
    const reads = DELETED.filter((key) => placement.order(key)[0] === addressOf(lines[0])).map((key) => cache.get(key))
    expect((await Promise.all(reads)).filter(Boolean)).toEqual([])
    expect(await count(cache)).toEqual(INTACT)
  })

  it("reads succeed while the stale server hangs, even if the healthy server's connection is reset", async () => {
    const [a, b] = await afterBlip()
    a.lost = 'all'
    const cache = open([a, b], { operationTimeout: 5 })
    await cache.set('finds the server down', 1)
    for (const key of SESSIONS.slice(0, 3)) {
      b.reset()
      expect(await cache.get(key)).toBe(1)
    }
    expect(await count(cache)).toEqual(INTACT)
  })

  it("a new client's reads finish within 400 ms while the stale server hangs and misses more writes", async () => {
    const [a, b] = await afterBlip()
    a.lost = 'all'
    await open([a, b]).set('missed', 1)
    await job([a, b], remove)
    const clock = new ManualClock()
    const cache = open([a, b], { clock })
    const reading = vi.fn(count)
    void reading(cache)
    // The clock stops before the usual wait for a silent server is over.
    const end = clock.now() + 390
    await vi.waitFor(
      () => {
        clock.advance(Math.min(10, end - clock.now()))
        expect(reading).toHaveResolvedWith(INTACT)
      },
      { ...SOON, interval: 50 },
    )
  })

  it('the healthy server can be stopped without data loss once doctor reports ok', async () => {
    const lines = await afterBlip()
    const application = open(lines)
    const onError = vi.fn()
    application.on('error', onError)
    await vi.waitFor(async () => {
      await application.get('busy')
      expect(onError).toHaveBeenCalledWith(expect.objectContaining({ code: 'MISSED_CHANGES' }))
      // That event can come before the entries have been copied back.
      expect(await doctor(lines)).toMatch(/^ok/)
    }, SOON)
    lines[1].begin(CUT)
    expect(await count(application)).toEqual(INTACT)
  })

  it('doctor reports the missed changes, or that the server is nearly empty, until repair() runs', async () => {
    const lines = await afterBlip()
    expect(await doctor(lines)).toContain(`problem: ${addressOf(lines[0])} missed writes from a process`)
    await command(lines[0], 'FLUSHALL')
    expect(await doctor(lines)).toContain(`warning: ${addressOf(lines[0])} is nearly empty`)
    await job(lines, repair)
    expect([await doctor(lines), await job(lines, count)]).toEqual([expect.stringMatching(/^ok/), INTACT])
  })
})
