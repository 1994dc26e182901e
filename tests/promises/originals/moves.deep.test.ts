/** Moves to and from Redis Cluster, with several processes, interruptions, the CLI, and data of release 3.0.0. */
import type { Cache } from '@mtaio/core'
import { DistributedCache, migrate } from '@mtaio/distributed'
import { Redis } from 'ioredis'
import { beforeAll, describe, expect, it, vi } from 'vitest'
import { json, run } from '#kit/clients/command-in-process.js'
import { logCommands } from '#kit/clients/command-log.js'
import { openCache } from '#kit/clients/open-cache.js'
import { keysOn } from '#kit/clients/server-keys.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { exportFrom, importInto, startSwitchable } from '#kit/servers/moved-data.js'
import { closeAfterTest, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { command, startRedisCluster } from '#kit/servers/redis-topologies.js'
import { backupMarkerKey, KeySpace } from '../../../packages/distributed/src/redis/format/keys.js'
import { slotOf } from '../../../packages/distributed/src/redis/format/slot.js'
import { textOf } from '../../../packages/distributed/src/redis/transport/protocol/reply.js'
import { type OldBuild, oldBuild } from '../../releases/old-build.js'
import { expectEra, PATIENT, removeFromEra, sessionsOf, storeEra, usersOf } from './moved-data.js'

type Server = { readonly port: number }
type Use = (cache: Cache) => Promise<unknown>

const SOON = { timeout: 30_000, interval: 50 }
const urlOf = ({ port }: Server) => `redis://127.0.0.1:${port}`
const stateOn = async (server: Server) => textOf(await command(server, 'GET', 'mtaio#//format'))

async function use(server: Server, work: Use): Promise<void> {
  await using cache = openCache([server], PATIENT)
  await work(cache)
}

const beginEra =
  (era: string): Use =>
  async (cache) => {
    await storeEra(cache, era)
    await removeFromEra(cache, era)
  }

/** Returns a server whose data has just moved, with one era. */
async function startMoved(to: 'toCluster' | 'toSingle') {
  const server = await startSwitchable()
  if (to === 'toSingle') await server.toCluster()
  await use(server, beginEra('a'))
  await server[to]()
  return server
}

describe.runIf(requireRedis())('data that moves between one server and three shards', () => {
  it('survives three moves, each followed by six clients that start together', async () => {
    const [single, cluster] = await Promise.all([startRedisServer(), startRedisCluster({ replicas: false })])
    const startTogether = (servers: readonly Server[], removed: number) =>
      Promise.all(
        Array.from({ length: 6 }, async () => {
          await using cache = openCache(servers, PATIENT)
          const count = await sessionsOf(cache).increment('starts')
          await expectEra(cache, 'a', removed)
          return count
        }),
      ).then((counts) => Math.max(...counts))
    await use(single, beginEra('a'))
    await use(single, (cache) => sessionsOf(cache).increment('starts'))

    await importInto(cluster.masters[0]!, single)
    expect(await startTogether(cluster.masters, 4)).toBe(7)
    await use(cluster.masters[0]!, (cache) => removeFromEra(cache, 'a', 4))
    await use(cluster.masters[0]!, beginEra('b'))

    await exportFrom(cluster.masters, single)
    expect(await startTogether([single], 8)).toBe(13)
    await use(single, (cache) => removeFromEra(cache, 'a', 8))
    await use(single, (cache) => removeFromEra(cache, 'b', 4))

    await importInto(cluster.masters[0]!, single)
    expect(await startTogether(cluster.masters, 12)).toBe(19)
    await use(cluster.masters[1]!, (cache) => expectEra(cache, 'b', 8))
  }, 120_000)

  it("waits for a slow check before it increments a counter, and keeps the entries beside an early write's", async () => {
    const [single, cluster] = await Promise.all([startRedisServer(), startRedisCluster({ replicas: false })])
    await use(single, beginEra('a'))
    await importInto(cluster.masters[0]!, single)
    const slow = await cluster.ownerOf(slotOf('mtaio#//format'))
    const seed = cluster.masters.find((master) => master !== slow)!
    const keys = (await keysOn(seed, 'mtaio/sessions:a:1?')).map((key) => key.slice('mtaio/sessions:'.length))

    slow.process.kill('SIGSTOP')
    closeAfterTest(() => slow.process.kill('SIGCONT'))
    const cache = openCache([seed], { operationTimeout: 0.5 })
    cache.on('error', () => undefined)
    // The hash tag puts this entry in a session's slot, whose markers then have new stamps.
    await vi.waitFor(() => cache.set(`{mtaio/sessions:${keys[0]}}`, 'early'), SOON)
    await expect(sessionsOf(cache).get(keys[0]!)).rejects.toMatchObject({ name: 'CacheTimeoutError' })
    slow.process.kill('SIGCONT')

    await use(seed, async (later) => {
      await expectEra(later, 'a', 4)
      expect(await later.get(`{mtaio/sessions:${keys[0]}}`)).toBe('early')
    })
  }, 120_000)
})

describe.runIf(requireRedis()).each(['toCluster', 'toSingle'] as const)('after a restart %s', (to) => {
  const back = to === 'toCluster' ? 'toSingle' : 'toCluster'

  it('caches loads under a tag that was invalidated before, and invalidates moved entries', async () => {
    const cache = openCache([await startMoved(to)], PATIENT)
    const sessions = sessionsOf(cache)
    const load = vi.fn(async () => 'loaded')
    for (let i = 0; i < 2; i++) await sessions.getOrSet('new', load, { tags: ['a user 1'] })
    expect(load).toHaveBeenCalledTimes(1)
    await sessions.clear()
    expect([await usersOf(cache, 'a'), await cache.has('a large')]).toEqual([[], true])
  })

  it.each([
    ['makes entries valid', false],
    ['makes entries valid', true],
    ['deletes markers', false],
    ['deletes markers', true],
  ])(
    'finishes for a client that was cut off while it %s (moved back: %s)',
    { timeout: 60_000 },
    async (step, movesBack) => {
      const server = await startMoved(to)
      const stop = new AbortController()
      let writes = 0
      let isMoving = false
      const client = new Redis(server.port, '127.0.0.1')
      const send = client.sendCommand.bind(client)
      vi.spyOn(client, 'sendCommand').mockImplementation((each) => {
        const name = each.name.toUpperCase()
        const isCopy = name === 'EVALSHA' || (name === 'SET' && /space|tag/.test(String(each.args[0])))
        const isCounted = step === 'deletes markers' ? name === 'DEL' : isCopy
        isMoving ||= String(each.args[1]).endsWith('moving')
        if (isMoving && isCounted && ++writes > (name === 'EVALSHA' ? 0 : 10)) stop.abort()
        return stop.signal.aborted ? each.promise : send(each)
      })
      const first = new DistributedCache({ nodes: [client], operationTimeout: 0.5 })
      first.on('error', () => undefined)
      void first.get('key').catch(() => undefined)
      await vi.waitUntil(() => stop.signal.aborted, SOON)
      await first.close()
      client.disconnect()
      expect(await stateOn(server)).toContain('moving')

      if (movesBack) await server[back]()
      await use(server, (cache) => expectEra(cache, 'a', 4))
    },
  )

  it('rejects calls, but runs loaders and queues removals, while another client is converting', async () => {
    const server = await startMoved(to)
    await command(server, 'SET', 'mtaio#//mover', '')
    const cache = openCache([server], { operationTimeout: 1 })
    cache.on('error', () => undefined)
    await vi.waitFor(() => expect(sessionsOf(cache).get('a:9')).rejects.toMatchObject({ code: 'CATCHING_UP' }), SOON)
    expect(await cache.getOrSet('page', async () => 'loaded')).toBe('loaded')
    await Promise.allSettled([sessionsOf(cache).delete('a:4'), sessionsOf(cache).deleteByTag('a user 5')])
    await command(server, 'DEL', 'mtaio#//mover')
    await use(server, (other) => vi.waitFor(() => expectEra(other, 'a', 6), SOON))
  }, 60_000)

  it('names a missing permission, loses nothing, and starts once it is granted', async () => {
    const server = await startMoved(to)
    await command(server, 'ACL', 'SETUSER', 'default', '-scan')
    const cache = openCache([server], PATIENT)
    await expect(cache.get('key')).rejects.toMatchObject({ code: 'MOVED_DATA', cause: { code: 'NOPERM' } })
    await command(server, 'ACL', 'SETUSER', 'default', '+scan')
    await expectEra(cache, 'a', 4)
  })

  it('leaves the data alone in doctor and explain, whose advice converts it', async () => {
    const server = await startMoved(to)
    const url = ['--url', urlOf(server)]
    const explain = ['explain', 'a:9', '--namespace', 'mtaio/sessions', ...url]
    const before = await keysOn(server, 'mtaio#//*space*')
    expect((await run(['doctor', ...url])).output).toContain('mtaio migrate')
    expect(await run(explain)).toMatchObject({ code: 1, errors: expect.stringContaining('mtaio migrate') })
    expect(await keysOn(server, 'mtaio#//*space*')).toEqual(before)

    expect(await json(['migrate', ...url])).toMatchObject({ isDone: true, cleaned: expect.toSatisfy((n) => n > 20) })
    expect((await run(['doctor', ...url])).output).not.toContain('mtaio migrate')
    expect(await json(explain)).toMatchObject({ state: 'live' })
    await use(server, (cache) => expectEra(cache, 'a', 4))
  }, 60_000)

  it.each([{ keyPrefix: 'app:' }, { namespace: '{shop}' }])('converts a cache with %o in migrate()', async (names) => {
    const server = await startSwitchable()
    const useNamed = async (work: Use) => {
      const client = new Redis(server.port, '127.0.0.1', { keyPrefix: names.keyPrefix ?? '' })
      closeAfterTest(() => client.disconnect())
      const nodes = names.keyPrefix === undefined ? urlOf(server) : [client]
      const cache = new DistributedCache({ nodes, namespace: names.namespace ?? 'mtaio', ...PATIENT })
      await work(cache).finally(() => cache.close())
      client.disconnect()
    }
    if (to === 'toSingle') await server.toCluster()
    await useNamed(beginEra('a'))
    await server[to]()
    await useNamed(async (cache) => {
      expect((await migrate(cache)).cleaned).toBeGreaterThan(20)
      await expectEra(cache, 'a', 4)
    })
  })
})

describe.runIf(requireRedis()).each(['toCluster', 'toSingle'] as const)('an evicting server, moved %s', (to) => {
  const ids = Array.from({ length: 3000 }, (_, i) => String(i))
  const infoOf = async (server: Server, field: string) =>
    Number(new RegExp(`^${field}:(\\d+)`, 'm').exec(textOf(await command(server, 'INFO')))![1])
  const countIn = async (cache: Cache) => (await Promise.all(ids.map((id) => cache.has(id)))).filter(Boolean).length

  async function startWithRoom(bytes: number, namespaceOf: (cache: Cache) => Cache) {
    const server = await startSwitchable()
    if (to === 'toSingle') await server.toCluster()
    await use(server, (cache) => Promise.all(ids.map((id) => namespaceOf(cache).set(id, id, { ttl: '1h' }))))
    await server[to]()
    // Otherwise, the first use of each command takes memory for a histogram, whichever client sends it.
    await command(server, 'CONFIG', 'SET', 'latency-tracking', 'no')
    const limit = (await infoOf(server, 'used_memory')) + bytes
    await command(server, 'CONFIG', 'SET', 'maxmemory', limit, 'maxmemory-policy', 'volatile-lru')
    return server
  }

  it('keeps every session until it has room, whoever asks', async () => {
    const server = await startWithRoom(300_000, sessionsOf)
    const refusal = { code: 'MOVED_DATA', cause: { code: 'SERVER_FULL' } }
    expect(await json(['migrate', '--url', urlOf(server)])).toMatchObject({ error: { code: 'SERVER_FULL' } })
    const cache = openCache([server], PATIENT)
    const sessions = sessionsOf(cache)
    await expect(cache.get('page')).rejects.toMatchObject(refusal)
    await expect(sessions.get('1')).rejects.toMatchObject(refusal)
    await use(server, (worker) => expect(worker.get('page')).rejects.toMatchObject(refusal))
    expect(await infoOf(server, 'evicted_keys')).toBe(0)

    await command(server, 'CONFIG', 'SET', 'maxmemory', '64mb')
    expect(await countIn(sessions)).toBe(ids.length)
  }, 60_000)

  it.runIf(to === 'toCluster')('stops between steps once the room is used up', { timeout: 60_000 }, async () => {
    const server = await startWithRoom(2 ** 21 + 250_000, sessionsOf)
    const sessions = sessionsOf(openCache([server], PATIENT))
    await expect(sessions.get('1')).rejects.toMatchObject({ code: 'MOVED_DATA' })
    expect(await stateOn(server)).toContain('moving')
    await command(server, 'CONFIG', 'SET', 'maxmemory', '64mb')
    expect(await countIn(sessions)).toBe(ids.length)
  })

  it('starts without a step if its data can be reloaded', async () => {
    const cache = openCache([await startWithRoom(300_000, (root) => root)], PATIENT)
    await vi.waitFor(() => cache.set('page', 'new'), SOON)
    expect(await cache.get('page')).toBe('new')
  }, 60_000)

  it('is converted by migrate --discard', async () => {
    const server = await startWithRoom(1_500_000, sessionsOf)
    expect(await json(['migrate', '--discard', '--url', urlOf(server)])).toMatchObject({ isDone: true })
  }, 60_000)
})

describe.runIf(requireRedis())('a process that keeps running while its server leaves Redis Cluster', () => {
  it("is refused instead of undoing a newer client's conversion", async () => {
    const server = await startSwitchable()
    await server.toCluster()
    const proxy = await FaultProxy.open(server.port)
    const client = new Redis(proxy.port, '127.0.0.1').on('error', () => undefined)
    closeAfterTest(() => client.disconnect())
    const running = new DistributedCache({ nodes: [client], ...PATIENT })
    running.on('error', () => undefined)
    closeAfterTest(() => running.close())
    await beginEra('a')(running)
    await server.toSingle()
    await use(server, (cache) => expectEra(cache, 'a', 4))
    await server.toSingle()

    await vi.waitFor(() => expect(running.get('key')).rejects.toMatchObject({ code: 'MOVED_DATA' }), SOON)
    expect(await stateOn(server)).toContain('single')
  }, 90_000)
})

describe.runIf(requireRedis())('data of release 3.0.0', () => {
  let release: OldBuild
  beforeAll(async () => {
    release = await oldBuild('3.0.0')
  }, 300_000)
  const useOld = async (server: Server, work: Use): Promise<void> => {
    const cache = new release.distributed.DistributedCache({ nodes: urlOf(server), ...PATIENT })
    await work(cache).finally(() => cache.close())
  }
  /** Stands for the five minutes after which invalidations have left no trace in a Redis Cluster. */
  const expireTraces = async (server: Server): Promise<void> => {
    for (const key of await keysOn(server, 'mtaio#//{*}tag*:a user*')) await command(server, 'DEL', key)
    await command(server, 'DEL', 'mtaio#//scans')
  }
  /** Returns a cluster on which 3.0.0 has missed era `a`, removed more of it, and stored era `b`. */
  const startMovedByOld = async () => {
    const server = await startSwitchable()
    await useOld(server, beginEra('a'))
    await server.toCluster()
    await useOld(server, async (cache) => {
      await removeFromEra(cache, 'a', 4)
      await beginEra('b')(cache)
    })
    await expireTraces(server)
    return server
  }

  it.each(['toCluster', 'toSingle'] as const)('survives a restart %s, and 3.0.0 can read it again', async (to) => {
    const server = await startSwitchable()
    if (to === 'toSingle') await server.toCluster()
    await useOld(server, beginEra('a'))
    await server[to]()
    await use(server, (cache) => expectEra(cache, 'a', 4))
    await useOld(server, (cache) => expectEra(cache, 'a', 4))
  })

  it.each([false, true])('revives nothing after 3.0.0 has used the cluster (moved back: %s)', async (movesBack) => {
    const server = await startMovedByOld()
    if (movesBack) await server.toSingle()
    await use(server, async (cache) => {
      expect(await usersOf(cache, 'a')).toEqual([])
      await expectEra(cache, 'b', 4)
    })
  })

  it('revives nothing if all that 3.0.0 did on the cluster was a clear', async () => {
    const server = await startSwitchable()
    await useOld(server, beginEra('a'))
    await server.toCluster()
    await useOld(server, (cache) => sessionsOf(cache).clear())
    await use(server, async (cache) => expect(await usersOf(cache, 'a')).toEqual([]))
  })

  it.each([false, true])(
    'keeps what 3.0.0 stored after its own rollback (moved again: %s)',
    async (movesAgain) => {
      const server = await startMovedByOld()
      await server.toSingle()
      await useOld(server, async (cache) => {
        await beginEra('c')(cache)
        await removeFromEra(cache, 'b', 4)
      })
      if (movesAgain) await server.toCluster()
      await use(server, async (cache) => {
        expect(await usersOf(cache, 'b')).toEqual([])
        await expectEra(cache, 'c', 4)
      })
    },
    60_000,
  )

  it("keeps a cluster's entries if only their versions show that it was used last", async () => {
    const server = await startSwitchable()
    await server.toCluster()
    await useOld(server, (cache) => sessionsOf(cache).set('key', 'first'))
    await server.toSingle()
    await useOld(server, (cache) => cache.set('other', 1))
    await server.toCluster()
    await useOld(server, (cache) => sessionsOf(cache).set('key', 'second'))
    await use(server, async (cache) => expect(await sessionsOf(cache).get('key')).toBe('second'))
  }, 60_000)

  it('keeps moved data if tags are invalidated while the shard that shows the move hangs', async () => {
    const [single, cluster] = await Promise.all([startRedisServer(), startRedisCluster({ replicas: false })])
    await useOld(single, beginEra('a'))
    await importInto(cluster.masters[0]!, single)
    const seed = await cluster.ownerOf(slotOf('mtaio#//format'))
    const marker = new KeySpace('mtaio').markers[0]!
    const owners = await Promise.all([marker, backupMarkerKey(marker)].map((key) => cluster.ownerOf(slotOf(key))))
    expect(owners).not.toContain(seed)

    for (const owner of owners) owner.process.kill('SIGSTOP')
    const cache = new DistributedCache({ nodes: urlOf(seed), operationTimeout: 2 })
    cache.on('error', () => undefined)
    const outcomes = await Promise.allSettled(Array.from({ length: 12 }, (_, i) => cache.deleteByTag(`unrelated ${i}`)))
    await cache.close().catch(() => undefined)
    for (const owner of owners) owner.process.kill('SIGCONT')

    expect(outcomes.filter(({ status }) => status === 'fulfilled')).toEqual([])
    await vi.waitFor(() => use(seed, (restarted) => expectEra(restarted, 'a', 4)), SOON)
  }, 90_000)

  it.each(['one server', 'a cluster'])('costs only the first start on %s more commands', async (kind) => {
    const server = await startSwitchable()
    if (kind === 'a cluster') await server.toCluster()
    await useOld(server, beginEra('a'))
    const log = await logCommands(server)
    const commandsOf = async (start: typeof use): Promise<string[]> => {
      await start(log, (cache) => cache.get('a large'))
      return log.commands.splice(0).flatMap(([name]) => (name === 'TIME' ? [] : [name!]))
    }
    const [old, first, second] = [await commandsOf(useOld), await commandsOf(use), await commandsOf(use)]
    expect(first.length).toBeLessThanOrEqual(old.length + 3)
    expect(second).toEqual(old)
  })
})
