/** Background work finishes on a link that's too slow to do a step of it within `operationTimeout`. */
import type { CacheError, DistributedCache, DistributedCacheOptions } from '@mtaio/distributed'
import { describe, expect, it, vi } from 'vitest'
import { numbered } from '#kit/clients/cache-files.js'
import { openCacheWithFixedIds } from '#kit/clients/open-cache.js'
import { keysOn } from '#kit/clients/server-keys.js'
import { type LinkSpeed, openLink, setSpeed } from '#kit/faults/slow-link.js'
import { requireRedis } from '#kit/servers/redis-server.js'
import { command } from '#kit/servers/redis-topologies.js'
import { startRestartable } from '#kit/servers/restartable-server.js'
import { MAX_MISSED_WRITES } from '../../../../packages/distributed/src/store/overflow.js'

// A small limit keeps the overflow short.
vi.mock('../../../../packages/distributed/src/store/overflow.js', async (original) => ({
  ...(await original<object>()),
  MAX_MISSED_WRITES: 1000,
}))

type Cache = DistributedCache<unknown>
type Timeout = DistributedCacheOptions['operationTimeout']

const CUT = { what: 'cut' } as const
const PATIENT = { timeout: 20 }
const SOON = { timeout: 40_000, interval: 100 }

const entriesOf = (keys: readonly string[], value: string) => keys.map((key) => [key, value] as const)
const sessionsIn = (cache: Cache) => cache.namespace('sessions', { originals: true }).with(PATIENT)

async function count(cache: Pick<Cache, 'getMany'>, keys: readonly string[], value: string): Promise<number> {
  return [...(await cache.getMany(keys)).values()].filter((each) => each === value).length
}

/** Starts servers behind links that are fast until `slowDown` is called. */
async function deploy(length: number) {
  const servers = await Promise.all(Array.from({ length }, startRestartable))
  const links = await Promise.all(servers.map((server) => openLink(server)))
  const errors: CacheError[] = []
  const open = (operationTimeout: Timeout, nodes: readonly { readonly port: number }[] = links): Cache => {
    const cache = openCacheWithFixedIds(nodes, {
      operationTimeout,
      compression: false,
      defaultTtl: Number.POSITIVE_INFINITY,
    })
    cache.on('error', (error) => errors.push(error as CacheError))
    return cache
  }
  return {
    servers,
    links,
    errors,
    open,
    /** Runs `work` with a client that then exits, so that it can't do the background work under test. */
    async visit(work: (cache: Cache) => Promise<unknown>): Promise<void> {
      const cache = open(20)
      await cache.repair()
      await work(cache)
      await cache.close()
    },
    slowDown(speed: LinkSpeed): void {
      for (const link of links) setSpeed(link, speed)
    },
  }
}

/** Repeats `check` until it passes, while the cache gets the light traffic that background work depends on. */
function eventually(cache: Cache, check: () => unknown): Promise<unknown> {
  return vi.waitFor(() => {
    cache.get('traffic').catch(() => undefined)
    return check()
  }, SOON)
}

describe.runIf(requireRedis())('a resync over a slow link', () => {
  it.each([
    { length: 100, bytes: 16_000, megabits: 100, roundTrip: 10, timeout: 0.25 },
    { length: 100, bytes: 16_000, megabits: 10, roundTrip: 0, timeout: 2 },
    { length: 600, bytes: 10_000, megabits: 48, roundTrip: 0, timeout: 1 },
  ])('restores $length sessions of $bytes bytes on $megabits Mbit/s with a $timeout s timeout', async (row) => {
    const { servers, links, open, visit, slowDown } = await deploy(2)
    const [keys, value] = [numbered('user', row.length), 'x'.repeat(row.bytes)]
    await visit((cache) => sessionsIn(cache).setMany(entriesOf(keys, value)))
    slowDown(row)
    const cache = open(row.timeout)
    await cache.with(PATIENT).get('traffic')
    await servers[1]!.restart()
    await eventually(cache, async () => expect(await keysOn(servers[1]!, '*:user*')).toHaveLength(row.length))

    links[0]!.begin(CUT)
    slowDown({})
    expect(await count(sessionsIn(cache), keys, value)).toBe(row.length)
  })
})

describe.runIf(requireRedis())('a server that comes back over a slow link', () => {
  it('gets the values that it missed, even if they take longer than one background step to copy', async () => {
    const { servers, links, open, slowDown } = await deploy(2)
    const [keys, value] = [numbered('user', 250), 'x'.repeat(16_000)]
    const cache = open('250ms')
    await vi.waitFor(() => cache.repair(), SOON)
    links[1]!.begin(CUT)
    await sessionsIn(cache).setMany(entriesOf(keys, value))
    // Reading all of the values takes over five seconds.
    setSpeed(links[0]!, { megabits: 6 })
    links[1]!.end(CUT)
    const stored =
      "local n = 0 for _, key in ipairs(redis.call('KEYS', '*:user*')) do if redis.call('STRLEN', key) > 16000 then n = n + 1 end end return n"
    await eventually(cache, async () => expect(await command(servers[1]!, 'EVAL', stored, 0)).toBe(250))

    links[0]!.begin(CUT)
    slowDown({})
    expect(await count(sessionsIn(cache), keys, value)).toBe(250)
  })
})

describe.runIf(requireRedis())('when the round trip is over half of the timeout', () => {
  const [TIMEOUT, FAR] = ['100ms', { roundTrip: 70 }] as const
  const [KEYS, USERS] = [numbered('old', 20), numbered('user', 20)]

  async function deployFilled(length: number) {
    const deployment = await deploy(length)
    await deployment.visit(async (cache) => {
      await cache.namespace('data').setMany(entriesOf(KEYS, 'stale'), { tags: ['tag'] })
      await sessionsIn(cache).setMany(entriesOf(USERS, 'session'))
    })
    return deployment
  }

  it.each<[string, (cache: Cache) => Promise<unknown>]>([
    ['a queued deleteByPrefix', (cache) => cache.namespace('data').deleteByPrefix('old')],
    [
      'the cleanup after a retry queue overflow',
      (cache) => cache.namespace('data').deleteMany([...KEYS, ...numbered('flood', 2 * MAX_MISSED_WRITES)]),
    ],
  ])('%s removes the stale values', async (_, remove) => {
    const { servers, links, open, slowDown } = await deployFilled(1)
    const [cache, reader] = [open(TIMEOUT), open(20, servers)]
    await cache.with(PATIENT).get('traffic')
    links[0]!.begin(CUT)
    await expect(remove(cache)).rejects.toThrow()
    slowDown(FAR)
    links[0]!.end(CUT)
    await eventually(cache, async () => expect(await count(reader.namespace('data'), KEYS, 'stale')).toBe(0))
    // Reads are refused until the retry queue is empty.
    await eventually(cache, async () => expect(await cache.namespace('data').get(KEYS[0]!)).toBeUndefined())
    expect(await count(sessionsIn(reader), USERS, 'session')).toBe(20)
  })

  it('the repair after a client exits with undelivered writes removes the stale values', async () => {
    const { servers, links, errors, open, visit, slowDown } = await deployFilled(2)
    await visit(async (cache) => {
      links[1]!.begin(CUT)
      await cache.namespace('data').deleteByTag('tag')
    })
    slowDown(FAR)
    links[1]!.end(CUT)
    await eventually(open(TIMEOUT), () => expect(errors.map(({ code }) => code)).toContain('MISSED_CHANGES'))
    expect(await keysOn(servers[1]!, '*:old*')).toEqual([])
    expect(await keysOn(servers[1]!, '*:user*')).toHaveLength(20)
  })

  it('the sweep after clear frees entries that never expire', async () => {
    const { servers, open, slowDown } = await deployFilled(1)
    slowDown(FAR)
    const cache = open(TIMEOUT)
    await cache.namespace('data').with(PATIENT).clear()
    await eventually(cache, async () => expect(await keysOn(servers[0]!, '*:old*')).toEqual([]))
    expect(await keysOn(servers[0]!, '*:user*')).toHaveLength(20)
  })
})
