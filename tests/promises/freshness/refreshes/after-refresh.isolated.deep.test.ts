/** Once a refresh (a forced load) returns, no client reads the previous value, and unrelated entries are intact. */
import { setTimeout as sleep } from 'node:timers/promises'
import { type Cache, type GetOrSetOptions, systemClock } from '@mtaio/core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { openFile, tempPath } from '#kit/clients/cache-files.js'
import { cachePairs } from '#kit/clients/cache-pairs.js'
import { logCommands } from '#kit/clients/command-log.js'
import { openCache } from '#kit/clients/open-cache.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { openGatedCache, turnsOfTheLoop } from '#kit/faults/gated-store.js'
import { type RedisServer, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { deferred } from '../../../../packages/core/src/testing/contract/assert.js'

const BYSTANDERS = Array.from({ length: 20 }, (_, i) => `user:${i}`)

/** Stores `'old'` under the given keys, and under unrelated keys (the bystanders). */
async function populate(cache: Cache<any>, keys = ['k']): Promise<void> {
  await cache.setMany(
    [...BYSTANDERS, ...keys].map((key) => [key, 'old'] as const),
    { ttl: '1d' },
  )
}

async function expectBystanders(cache: Cache<any>): Promise<void> {
  expect([...(await cache.getMany(BYSTANDERS)).values()]).toEqual(BYSTANDERS.map(() => 'old'))
}

/** Waits until the loader is called. Returns a function that finishes the load and waits for the refresh to return. */
async function beginRefresh(cache: Cache<any>, key = 'k', options: GetOrSetOptions = {}) {
  const source = deferred()
  const call = cache.getOrSet(key, source.load, { force: true, allowUndefined: true, ttl: '1d', ...options })
  await source.started
  return async (value: unknown): Promise<void> => {
    source.resolve(value)
    expect(await call).toBe(value)
  }
}

it.each(cachePairs())(
  'a forced load leaves no stale value even if it takes six minutes or overlaps 320 touches %s',
  async (_, open) => {
    // A `ManualClock` would send the loads' background checks and time them out in one step. If that marked the server
    // as down, the client would then wait for timers that never fire. So only the time skips ahead.
    let skipped = 0
    const clock = { now: () => systemClock.now() + skipped, setTimer: systemClock.setTimer }
    const [a, b] = await open({ clock })
    await populate(a, ['renewed', 'slow', 'no row', 'overlapped', 'written'])
    const renewed = await beginRefresh(a, 'renewed')
    for (let i = 0; i < 320; i++) await b.touch('renewed', 86_400 + i)
    await renewed('new')
    expect(await b.get('renewed')).not.toBe('old')

    const [slow, noRow, overlapped, written] = await Promise.all(
      ['slow', 'no row', 'overlapped', 'written'].map((key) => beginRefresh(a, key)),
    )
    await b.set('written', 'later', { ttl: '1d' })
    await b.delete('other')
    skipped = 360_000
    const later = await beginRefresh(b, 'overlapped')
    await Promise.all([slow!('new'), noRow!(undefined), overlapped!('new'), written!('new')])
    expect([...(await b.getMany(['slow', 'no row', 'overlapped'])).values()]).not.toContain('old')
    await later('later')
    expect([await a.get('overlapped'), await a.get('written')]).toEqual(['later', 'later'])
    await expectBystanders(b)
  },
)

it.each(['new', undefined])(
  'a forced load that returns %s leaves no stale value after SQLite trims its change log',
  async (value) => {
    const path = tempPath()
    const [a, b] = [openFile(path, { maxBytes: '1MB' }), openFile(path, { maxBytes: '1MB' })]
    await populate(a)
    const end = await beginRefresh(a)
    await b.deleteMany(Array.from({ length: 500 }, (_, i) => String(i).padEnd(200, '.')))
    await end(value)
    expect(await b.get('k')).not.toBe('old')
    await expectBystanders(b)
  },
)

it('a forced load that the store rejects as superseded deletes the stale value, but not a newer one', async () => {
  const deliver = async (method: string, send: () => Promise<any>) =>
    method === 'read' ? { ...(await send()), isForced: undefined } : send()
  const path = tempPath()
  const [a, b] = [openGatedCache(undefined, { path, deliver }).cache, openFile(path)]
  await populate(a, ['k', 'written'])
  const [earlier, later, written] = [await beginRefresh(a), await beginRefresh(b), await beginRefresh(a, 'written')]
  await b.set('written', 'later')
  await Promise.all([earlier('new'), written('new')])
  expect([await b.get('k'), await b.get('written')]).toEqual([undefined, 'later'])
  await later('later')
  await expectBystanders(b)
})

describe.runIf(requireRedis())('on Redis', () => {
  let server: RedisServer
  let count = 0
  beforeAll(async () => {
    server = await startRedisServer()
  })
  afterAll(() => server.stop())

  /** Returns a populated cache with a client next to the server, and one behind a proxy. */
  async function openClients() {
    const options = { namespace: `c${count++}`, operationTimeout: 60 }
    const proxy = await FaultProxy.open(server.port)
    const [near, far] = [openCache([server], options), openCache([proxy], options)]
    await populate(near)
    return { near, far, proxy, options }
  }

  const slowSchema = {
    '~standard': { version: 1, validate: (value: unknown) => sleep(value === 'later' ? 5 : 0, { value }) },
  } as const
  /** Each entry prepares a call that supersedes an in-flight refresh, and returns a function that makes the call. */
  const OVERTAKERS: Record<
    string,
    (cache: Cache<any>, other: Cache<any>) => Promise<(value: string) => Promise<unknown>>
  > = {
    'a refresh': (cache) => beginRefresh(cache),
    'a refresh with an asynchronous schema': (cache) => beginRefresh(cache, 'k', { schema: slowSchema }),
    'a refresh without a value': (cache) => beginRefresh(cache).then((end) => () => end(undefined)),
    'a refresh that a tag keeps out': async (cache, other) => {
      const end = await beginRefresh(cache, 'k', { tags: ['t'] })
      await other.deleteByTag('t')
      return end
    },
    set: async (cache) => (value) => cache.set('k', value),
    delete: async (cache) => () => cache.delete('k'),
  }

  it.each(Object.keys(OVERTAKERS))(
    'a forced load that is superseded by %s on the same client returns only once the old value is gone',
    async (name) => {
      for (const value of ['new', undefined]) {
        const { near, far, proxy } = await openClients()
        const end = await beginRefresh(far)
        const overtake = await OVERTAKERS[name]!(far, near)
        proxy.delay = 20
        const overtaking = overtake('later')
        await turnsOfTheLoop(1)
        await end(value)
        expect(await near.get('k')).not.toBe('old')
        await overtaking
        await expectBystanders(near)
      }
    },
  )

  /** Blocks the next value that's sent through the proxy. */
  function holdValue(proxy: FaultProxy, namespace: string) {
    const silence = { what: 'silence', direction: 'requests' } as const
    const hold = { isHeld: false, end: () => proxy.end(silence) }
    proxy.refuse = (sent) => {
      if (hold.isHeld || !sent[0].startsWith('EVAL') || !sent.includes(`${namespace}:k`)) return undefined
      hold.isHeld = true
      proxy.begin(silence)
      return undefined
    }
    return hold
  }

  it("a forced load replaces the old value while a later one's client stalls, and doesn't block later loads", async () => {
    const { near, far, proxy, options } = await openClients()
    const hold = holdValue(proxy, options.namespace)
    const [first, second, third] = [await beginRefresh(near), await beginRefresh(far), await beginRefresh(near)]
    const storing = second('second')
    await expect.poll(() => hold.isHeld, { timeout: 20_000 }).toBe(true)
    await first('first')
    expect(await near.get('k')).toBe('first')
    hold.end()
    await storing
    expect(await near.get('k')).toBe('second')
    await third('third')
    expect(await near.get('k')).toBe('third')
    await expectBystanders(near)
  })

  it("a forced load that deleteByTag discards removes an earlier one's value, and doesn't block later loads", async () => {
    const { near, far, proxy, options } = await openClients()
    const hold = holdValue(proxy, options.namespace)
    const [first, second] = [await beginRefresh(far), await beginRefresh(far, 'k', { tags: ['t'] })]
    const third = await beginRefresh(near)
    proxy.delay = 5
    // Queued behind the `add`, both values are sent in the same write group.
    const ending = Promise.all([
      far.add('k', 'refused'),
      first('first'),
      turnsOfTheLoop(1).then(() => second('second')),
    ])
    await expect.poll(() => hold.isHeld, { timeout: 20_000 }).toBe(true)
    const fourth = await beginRefresh(near)
    await near.deleteByTag('t')
    hold.end()
    await ending
    const afterwards = await near.get('k')
    await Promise.all([third('third'), fourth('fourth')])
    expect([afterwards, await far.get('k')]).toEqual([undefined, 'fourth'])
    await expectBystanders(near)
  })

  it('a fresh value is cached after each forced load, even when three clients constantly overlap them', async () => {
    const { near, far, proxy, options } = await openClients()
    proxy.delay = 2
    const clients = [far, openCache([proxy], options), openCache([proxy], options)]
    let source = 0
    const reads: Promise<number>[] = []
    while (source < 120) {
      const changed = ++source
      const refresh = clients[changed % clients.length]!.getOrSet('k', () => sleep(30, source), { force: true })
      reads.push(refresh.then(async () => Number(await near.get('k')) - changed))
      await sleep(5)
    }
    expect((await Promise.all(reads)).filter((lead) => !(lead >= 0))).toEqual([])
    await expectBystanders(near)
  })

  it('a forced load takes three commands if no other load overlaps it', async () => {
    const log = await logCommands(server)
    const cache = openCache([log], { namespace: 'alone', operationTimeout: 60 })
    await populate(cache, ['counted'])
    const commandsOfKey = () => log.commands.filter((sent) => sent.some((word) => word.endsWith(':counted'))).length
    const before = commandsOfKey()
    await cache.getOrSet('counted', () => 'new', { force: true })
    expect(commandsOfKey() - before).toBe(3)
  })
})
