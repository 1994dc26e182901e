/** On standalone servers, a write stays in effect no matter which client exits or how long an outage lasts. */
import { describe, expect, it } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { allowUnconfirmed } from '#kit/clients/unconfirmed.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { breakSnapshots, fillMemory } from '#kit/faults/server-trouble.js'
import {
  closeAfterTest,
  IN_MEMORY,
  type RedisServer,
  requireRedis,
  startRedisServer,
  temporaryFolder,
} from '#kit/servers/redis-server.js'
import { command, until } from '#kit/servers/redis-topologies.js'
import { DistributedCache, type DistributedCacheOptions } from '../../../../packages/distributed/src/index.js'
import { noteKeysOf } from '../../../../packages/distributed/src/redis/format/note.js'
import { MAX_MISSED_WRITES } from '../../../../packages/distributed/src/redis/per-server/health/retry-queue.js'
import { textOf } from '../../../../packages/distributed/src/redis/transport/protocol/reply.js'

type Cache = DistributedCache<unknown>
type Options = Omit<DistributedCacheOptions, 'nodes'>
type Server = Pick<RedisServer, 'port'>

const namesOf = (prefix: string, length: number) => Array.from({ length }, (_, index) => `${prefix}${index}`)
const KEYS = namesOf('key ', 300)
const OTHERS = namesOf('other ', 100)
const MAJORITY: Options = { replicationFactor: 3, readQuorum: 2, quorum: 'strict' }
const all = (keys: readonly string[], value: unknown) => Object.fromEntries(keys.map((key) => [key, value]))

/** How often each value is read. */
async function countsOf(cache: Pick<Cache, 'getMany'>, keys = KEYS): Promise<Record<string, number>> {
  const counts: Record<string, number> = {}
  for (const value of (await cache.getMany(keys)).values()) counts[String(value)] = (counts[String(value)] ?? 0) + 1
  return counts
}

/** Puts servers behind proxies that can cut them off. A server keeps running while it's cut off. */
async function deploy(servers: number | readonly Server[], options: Options = {}) {
  const started =
    typeof servers === 'number' ? await Promise.all(Array.from({ length: servers }, () => startRedisServer())) : servers
  const lines = await Promise.all(started.map(({ port }) => FaultProxy.open(port)))
  const errors: { code?: string }[] = []
  const open = (more: Options = {}): Cache => {
    const cache = openCache(lines, { operationTimeout: 20, ...options, ...more })
    cache.on('error', (error) => errors.push(error as { code?: string }))
    return cache
  }
  const isSettled = async (): Promise<boolean> => {
    const notes = await Promise.all(started.map((server) => command(server, 'MGET', ...noteKeysOf('mtaio'))))
    return !(notes as Uint8Array[][]).flat().some((note) => note !== null && textOf(note).includes('"servers":["'))
  }
  return {
    isSettled,
    servers: started as RedisServer[],
    lines,
    errors,
    open,
    /** Runs `work` with a new client and then closes it, like a short-lived process. */
    async visit<R>(work: (cache: Cache) => Promise<R>): Promise<R> {
      const cache = open()
      return work(cache).finally(() => cache.close())
    },
    /** Returns a function that ends the failure. `'silence'` drops packets, and `'cut'` resets connections. */
    cutOff(index: number, how: 'cut' | 'silence' = 'cut'): () => void {
      const line = lines[index]!
      const fault = { what: 'cut' } as const
      if (how === 'cut') line.begin(fault)
      else line.forget()
      if (how === 'silence') line.lost = 'all'
      return () => {
        line.end(fault)
        line.lost = 'nothing'
        line.reset()
      }
    },
    /** Removes what would expire in the next six minutes: tombstones, markers without entries, and short-lived values. */
    async passMinutes(): Promise<void> {
      const script = `for _, key in ipairs(redis.call('KEYS', '*')) do
        local ttl = redis.call('PTTL', key) if ttl > 0 and ttl < 360000 then redis.call('DEL', key) end end`
      for (const server of started) await command(server, 'EVAL', script, '0')
    },
    /** Keeps a client in use until no server has a note that names another. */
    async settle(cache: Cache): Promise<void> {
      await until(async () => {
        await cache.get('anything')
        return isSettled()
      })
    },
  }
}

const CHANGES: Record<string, (cache: Cache) => Promise<unknown>> = {
  delete: (cache) => cache.deleteMany(KEYS),
  'set with a TTL of a minute': (cache) => cache.setMany(all(KEYS, 'new'), '1m'),
  deleteByTag: (cache) => cache.deleteByTag('t'),
  deleteByPrefix: (cache) => cache.deleteByPrefix('key ').catch(allowUnconfirmed),
  clear: (cache) => cache.clear(),
}

async function fill(cache: Cache): Promise<void> {
  await cache.setMany(all(KEYS, 'old'), { ttl: '1d', tags: ['t'] })
  await cache.setMany(all(OTHERS, 'kept'), '1d')
}

describe.runIf(requireRedis())('after a server misses writes from a client that then exits', () => {
  describe.each([
    ['two servers', 2, {}, 'cut'],
    ['a strict majority', 3, MAJORITY, 'silence'],
  ] as const)('%s', (_, count, options, how) => {
    it.each(Object.keys(CHANGES))(
      "old values don't reappear after %s, even once the tombstones expire",
      async (name) => {
        const { visit, open, cutOff, passMinutes, settle } = await deploy(count, options)
        await visit(fill)
        const heal = cutOff(0, how)
        await visit(CHANGES[name]!)
        await passMinutes()
        heal()

        const reader = open()
        const others = { [name === 'clear' ? 'undefined' : 'kept']: OTHERS.length }
        expect([await countsOf(reader), await countsOf(reader, OTHERS)]).toEqual([{ undefined: 300 }, others])
        // After the repair, the recovered server must give the same results without the last server.
        await settle(reader)
        cutOff(count - 1)
        const later = open()
        expect([await countsOf(later), await countsOf(later, OTHERS)]).toEqual([{ undefined: 300 }, others])
      },
    )
  })

  it('a retried deleteByPrefix keeps the batch of sessions that another client stored after it', async () => {
    const { servers, lines, visit, open, cutOff, settle } = await deploy(2)
    const direct = servers.map(({ port }, i) => ({ id: `127.0.0.1:${lines[i]!.port}`, host: '127.0.0.1', port }))
    const writer = new DistributedCache<unknown>({ nodes: direct, operationTimeout: 20 })
    closeAfterTest(() => writer.close())
    writer.on('error', () => undefined)
    await fill(writer)
    const heal = cutOff(0)
    const deleter = open()
    await expect(deleter.deleteByPrefix('key ')).rejects.toMatchObject({ code: 'UNCONFIRMED' })
    await writer.setMany(all(KEYS.slice(100), 'new'), '1d')
    heal()
    await settle(deleter)
    expect(await visit(countsOf)).toEqual({ undefined: 100, new: 200 })
  })

  it('clients read the new values immediately, and the server is repaired even for unread keys', async () => {
    const { servers, errors, visit, open, cutOff, settle } = await deploy(2)
    await visit(fill)
    const heal = cutOff(0)
    await visit((cache) => cache.setMany(all([...KEYS, 'added'], 'new'), '1d'))
    heal()
    expect(await visit((cache) => countsOf(cache, KEYS.slice(0, 100)))).toEqual({ new: 100 })

    await settle(open())
    await until(async () => (await command(servers[0]!, 'EXISTS', 'mtaio:added')) === 1)
    expect(errors.map(({ code }) => code)).toContain('MISSED_CHANGES')
    cutOff(1)
    expect(await countsOf(open())).toEqual({ new: 300 })
  })

  it('deletes stay in effect even if the writer was killed and the other server was full', async () => {
    const { servers, lines, visit, open, cutOff, settle } = await deploy(2)
    await visit(fill)
    await fillMemory(servers[1]!)
    const heal = cutOff(0)
    const writer = open()
    await writer.deleteMany(KEYS)
    // Drop the writer's connections, and keep it from reconnecting.
    for (const line of lines) line.target = 1
    for (const line of lines) line.reset()
    await writer.close()
    for (const [index, line] of lines.entries()) line.target = servers[index]!.port
    heal()

    const reader = open()
    expect(await countsOf(reader)).toEqual({ undefined: 300 })
    await settle(reader)
    cutOff(1)
    expect([await countsOf(open()), await countsOf(open(), OTHERS)]).toEqual([{ undefined: 300 }, { kept: 100 }])
  })

  it('writes and unrelated entries survive if the same then happens to the other server', async () => {
    const { visit, open, cutOff, passMinutes, settle } = await deploy(2)
    await visit(fill)
    let heal = cutOff(0)
    await visit((cache) => cache.deleteMany(KEYS.slice(0, 150)))
    const healSecond = cutOff(1)
    heal()
    heal = healSecond
    await visit((cache) => cache.setMany(all(KEYS.slice(150), 'new'), '1d'))
    heal()

    const reader = open()
    await settle(reader)
    await passMinutes()
    expect([await countsOf(reader), await countsOf(reader, OTHERS)]).toEqual([
      { undefined: 150, new: 150 },
      { kept: 100 },
    ])
  })

  it('a deleted counter restarts from zero', async () => {
    const { visit, cutOff, passMinutes } = await deploy(2)
    const counters = KEYS.slice(0, 20)
    const increment = (cache: Cache) => Promise.all(counters.map((key) => cache.increment(key)))
    await visit(increment)
    const heal = cutOff(0)
    await visit((cache) => cache.deleteMany(counters))
    await passMinutes()
    heal()
    expect(await visit(increment)).toEqual(counters.map(() => 1))
  })

  it('with replicationFactor 1, old values are gone, new ones move to their owner, and loads are cached', async () => {
    const { visit, open, cutOff, settle } = await deploy(2, { replicationFactor: 1 })
    await visit(fill)
    const heal = cutOff(0)
    await visit(async (cache) => [
      await cache.deleteMany(KEYS.slice(0, 150)),
      await cache.setMany(all(KEYS.slice(150), 'new')),
    ])
    heal()

    const reader = open()
    expect(await countsOf(reader)).not.toHaveProperty('old')
    await settle(reader)
    await until(async () => (await countsOf(reader)).new === 150)
    for (const key of KEYS.slice(0, 20)) await reader.getOrSet(key, () => 'loaded')
    expect(await countsOf(reader)).toEqual({ loaded: 20, undefined: 130, new: 150 })
  })
})

describe.runIf(requireRedis())('removing a server that still has missed deletes', () => {
  it("doesn't resurrect deleted values", { timeout: 120_000 }, async () => {
    const { lines, visit, open, cutOff, passMinutes } = await deploy(3)
    await visit(fill)
    const heal = cutOff(0)
    await visit(CHANGES.delete!)
    await passMinutes()
    heal()

    const cache = open()
    cache.removeNode(`127.0.0.1:${lines[0]!.port}`)
    expect(await countsOf(cache, KEYS.slice(0, 100))).toEqual({ undefined: 100 })
    await cache.repair()
    expect([await countsOf(cache), await countsOf(cache, OTHERS)]).toEqual([{ undefined: 300 }, { kept: 100 }])
  })
})

describe.runIf(requireRedis())("servers that aren't a key's replicas", () => {
  it.each([
    ['three servers and a writer that exits', 3, {}, 0],
    ['three servers and a queue that overflows', 3, {}, MAX_MISSED_WRITES],
    ['three copies on five servers', 5, { replicationFactor: 3 }, 0],
  ] as const)("don't resurrect deleted values: %s", async (_, count, options, more) => {
    const { visit, cutOff, passMinutes, settle } = await deploy(count, options)
    // A new cache would wait for the server that's cut off.
    await visit((cache) => cache.start())
    const heal = cutOff(0)
    await visit(async (cache) => {
      await fill(cache)
      for (let from = 0; from < more * 1.6; from += 4000) await cache.setMany(all(namesOf(`${from} `, 4000), 1), '5s')
    })
    await passMinutes()
    heal()
    // A client that's still resyncing the server could have a write in flight throughout the skipped minutes.
    await visit(settle)
    await visit(CHANGES.delete!)
    await passMinutes()

    expect(await visit(countsOf)).toEqual({ undefined: 300 })
    cutOff(1)
    expect(await visit(countsOf)).toEqual({ undefined: 300 })
  })
})

describe.runIf(requireRedis())('standalone servers with long-running clients', () => {
  it('a delete that one server rejects with MISCONF emits an error, but takes effect for all clients', async () => {
    const folder = temporaryFolder()
    const servers = [await startRedisServer({ args: [...IN_MEMORY, '--dir', folder] }), await startRedisServer()]
    const { open, errors } = await deploy(servers)
    const [writer, reader, near] = [open(), open(), open({ nearCache: true })]
    await fill(writer)
    for (const cache of [reader, near]) expect(await countsOf(cache)).toEqual({ old: 300 })
    await breakSnapshots(servers[0]!, folder)

    await writer.deleteMany(KEYS)
    expect(errors.filter(({ code }) => code === 'MISCONF')).toHaveLength(1)
    expect(await countsOf(open())).toEqual({ undefined: 300 })
    for (const cache of [reader, near]) await until(async () => (await countsOf(cache)).undefined === 300)
    expect(await countsOf(reader, OTHERS)).toEqual({ kept: 100 })
  })

  it('the retry queue repairs a brief outage without errors or the loss of other entries', async () => {
    const { open, cutOff, settle, errors } = await deploy(2, { replicationFactor: 1 })
    const [writer, reader] = [open(), open()]
    await fill(writer)
    const heal = cutOff(0)
    await writer.deleteMany(KEYS)
    heal()
    await settle(reader)
    expect([await countsOf(reader), await countsOf(reader, OTHERS)]).toEqual([{ undefined: 300 }, { kept: 100 }])
    expect(errors).toEqual([])
  })
})
