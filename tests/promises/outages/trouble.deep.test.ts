/** Tests that a Redis server that's full, can't save, or stalls affects the application as little as possible. */
import { setTimeout as sleep } from 'node:timers/promises'
import { promisify } from 'node:util'
import type { Cache } from '@mtaio/core'
import { SessionStore } from '@mtaio/core/express-session'
import { describe, expect, it } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { keysOn } from '#kit/clients/server-keys.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { breakSnapshots, fillMemory, stall } from '#kit/faults/server-trouble.js'
import { IN_MEMORY, requireRedis, startRedisServer, temporaryFolder } from '#kit/servers/redis-server.js'
import { command, startOneShardCluster, until } from '#kit/servers/redis-topologies.js'

/** Only the injected failure should make a call fail, not a busy machine. */
const PATIENT = { operationTimeout: 30 }
const LONG = 'x'.repeat(500)
const numbered = (count: number) => Array.from({ length: count }, (_, i) => `k${i}`)
const sessionOf = (more = {}) => ({ cookie: { originalMaxAge: null }, user: 'ada', ...more })

function sessionsIn(cache: Cache) {
  const store: any = new SessionStore(cache)
  const [get, set, touch, destroy] = ['get', 'set', 'touch', 'destroy'].map((name) =>
    promisify(store[name].bind(store)),
  )
  return { get, set, touch, destroy } as any
}

function downsOf(cache: ReturnType<typeof openCache>) {
  const downs: unknown[] = []
  cache.on('node-down', (node) => downs.push(node))
  return downs
}

/** Returns once the client has delivered all that it has queued for the key. */
const caughtUp = (cache: Cache, key: string) =>
  until(() =>
    cache.has(key).then(
      () => true,
      () => false,
    ),
  )

const transfer = (cache: Cache<any>) =>
  cache.transaction(async (txn) => {
    await txn.set('{a}alice', (await txn.get('{a}alice', 0)) - 30)
    await txn.set('{a}bob', (await txn.get('{a}bob', 0)) + 30)
  })

const REFUSING = {
  'a full server': async () => {
    const server = await startRedisServer()
    return { server, code: 'OOM', begin: () => fillMemory(server) }
  },
  'a full Redis Cluster': async () => {
    const [server] = (await startOneShardCluster()).servers
    return { server: server!, code: 'OOM', begin: () => fillMemory(server!) }
  },
  'a server that cannot save': async () => {
    const folder = temporaryFolder()
    const server = await startRedisServer({ args: [...IN_MEMORY, '--dir', folder] })
    return { server, code: 'MISCONF', begin: () => breakSnapshots(server, folder) }
  },
}

describe.runIf(requireRedis()).each(Object.entries(REFUSING))('%s', (_, start) => {
  it('keeps the old values when it rejects a session save, a transaction, or a take', async () => {
    const { server, code, begin } = await start()
    const [cache, other] = [openCache([server], PATIENT), openCache([server], PATIENT)]
    const sessions = sessionsIn(cache)
    await Promise.all(['loaded', 'replaced'].map((id) => sessions.set(id, sessionOf())))
    await cache.setMany({ '{a}alice': 100, '{a}bob': 0, token: 'once' })
    const loaded = await sessions.get('loaded')
    const end = await begin()
    await expect(sessions.set('loaded', Object.assign(loaded, { cart: LONG }))).rejects.toMatchObject({ code })
    await expect(sessions.set('replaced', sessionOf({ cart: LONG }))).rejects.toMatchObject({ code })
    await expect(transfer(cache)).rejects.toMatchObject({ code })
    if (code === 'MISCONF') await expect(cache.take('token')).rejects.toMatchObject({ code })
    await end()
    for (const each of [cache, other]) {
      expect([...(await each.getMany(['{a}alice', '{a}bob', 'token'])).values()]).toEqual([100, 0, 'once'])
      for (const id of ['loaded', 'replaced']) expect(await sessionsIn(each).get(id)).toEqual(sessionOf())
    }
  })

  it('gains no keys from rejected writes, and keeps serving hits, even to a new client', async () => {
    const { server, code, begin } = await start()
    const cache = openCache([server], PATIENT)
    const downs = downsOf(cache)
    await cache.setMany({ hit: 'cached', outdated: 'old' })
    const before = await keysOn(server, 'mtaio:*')
    const end = await begin()
    await expect(cache.set('outdated', LONG)).rejects.toMatchObject({ code })
    for (const key of numbered(20)) {
      await expect(cache.set(key, LONG, { tags: [key] })).rejects.toMatchObject({ code })
      expect(await cache.getOrSet(key, () => 'loaded', { force: true })).toBe('loaded')
      expect(await cache.getOrSet('hit', () => 'loaded')).toBe('cached')
    }
    await expect(cache.setMany(numbered(300).map((key) => [key, LONG] as const))).rejects.toThrow()
    expect(await cache.getOrSet('outdated', () => LONG)).toBe(LONG)
    expect(await openCache([server], PATIENT).get('hit')).toBe('cached')
    expect(before).toEqual(expect.arrayContaining(await keysOn(server, 'mtaio:[a-z]*')))
    await end()
    await caughtUp(cache, 'outdated')
    expect([await openCache([server], PATIENT).get('outdated'), downs]).toEqual([undefined, []])
  })

  it('applies deletes and invalidations, at the latest once it accepts writes again', async () => {
    const { server, begin } = await start()
    const [cache, other] = [openCache([server], PATIENT), openCache([server], PATIENT)]
    const keys = ['deleted', 'tagged', 'prefix:1']
    await cache.setMany([...keys, 'kept'].map((key) => [key, 'old', { tags: [key] }] as const))
    await cache.namespace('n').set('k', 'old')
    const end = await begin()
    await Promise.allSettled([
      cache.delete('deleted'),
      cache.deleteByTag('tagged'),
      cache.deleteByPrefix('prefix:'),
      cache.namespace('n').clear(),
    ])
    expect(await cache.get('kept')).toBe('old')
    await end()
    for (const key of keys) await caughtUp(cache, key)
    await caughtUp(cache.namespace('n'), 'k')
    expect([...(await other.getMany(keys)).values(), await other.namespace('n').get('k')].filter(Boolean)).toEqual([])
  })
})

it.runIf(requireRedis())(
  'when one of two replicas is full, writes succeed, add no keys to it, and remove its stale values',
  async () => {
    const [full, free] = [await startRedisServer(), await startRedisServer()]
    const cache = openCache([full, free], PATIENT)
    await cache.with({ consistency: 'all' }).set('outdated', 'old')
    await fillMemory(full)
    for (const key of numbered(20)) {
      await cache.set(key, LONG)
      await cache.with({ consistency: 'one' }).increment(`n${key}`)
    }
    await cache.set('outdated', LONG)
    await cache.with({ consistency: 'all' }).getMany([...numbered(20), 'outdated'])
    expect(await keysOn(full, 'mtaio:[a-z]*')).toEqual([])
    expect(await openCache([full, free], PATIENT).get('outdated')).toBe(LONG)
  },
)

it.runIf(requireRedis())(
  "take keeps its key and doesn't report UNKNOWN_OUTCOME if the server rejects writes until the timeout",
  async () => {
    const server = await startRedisServer()
    const proxy = await FaultProxy.open(server.port)
    const cache = openCache([proxy], PATIENT)
    const keys = numbered(20)
    await cache.setMany(keys.map((key) => [key, 'once'] as const))
    // Calls are retried after this error. On a slow connection, an attempt just before the deadline wouldn't get a
    // response in time.
    await command(server, 'CONFIG', 'SET', 'min-replicas-to-write', '1')
    proxy.delay = 50
    const hurried = cache.with({ timeout: 3 })
    const calls = keys.flatMap((key, i) => [sleep(10 * i).then(() => hurried.take(key)), hurried.increment(`n${key}`)])
    const codes = await Promise.all(calls.map((call) => call.catch(({ code }) => code)))
    expect(codes).toContain('NOREPLICAS')
    expect(codes).not.toContain('UNKNOWN_OUTCOME')
    await command(server, 'CONFIG', 'SET', 'min-replicas-to-write', '0')
    expect([...(await cache.getMany(keys)).values()]).toEqual(keys.map(() => 'once'))
  },
)

describe.runIf(requireRedis())('when the server stalls', () => {
  it('a timed-out session save keeps the session, but a timed-out set removes the cached value', async () => {
    const server = await startRedisServer()
    const proxy = await FaultProxy.open(server.port)
    const [cache, other] = [openCache([proxy], PATIENT), openCache([server], PATIENT)]
    const hurried = cache.with({ timeout: 1 })
    const sessions = sessionsIn(hurried)
    await Promise.all(['loaded', 'replaced'].map((id) => sessionsIn(cache).set(id, sessionOf())))
    await cache.set('copy', 'old')
    const loaded = await sessions.get('loaded')
    // Reads still succeed, so that the save gets as far as its write.
    await command(server, 'CLIENT', 'PAUSE', 60_000, 'WRITE')
    const saves = await Promise.allSettled([
      sessions.set('loaded', Object.assign(loaded, { cart: 1 })),
      sleep(100).then(() => sessions.set('replaced', sessionOf({ cart: 1 }))),
      sleep(100).then(() => hurried.set('copy', 'new')),
    ])
    expect(saves.map(({ status }) => status)).toEqual(['rejected', 'rejected', 'rejected'])
    // A caller can time out just before its write does. Keep stalling, or that write could still succeed.
    await expect(hurried.get('copy')).rejects.toThrow()
    await command(server, 'CLIENT', 'UNPAUSE')
    await caughtUp(cache, 'copy')
    for (const id of ['loaded', 'replaced']) expect(await sessionsIn(other).get(id)).toMatchObject({ user: 'ada' })
    expect(await other.get('copy')).toBeUndefined()
  })

  it('calls with a long timeout wait for it and succeed, while calls with the default timeout fail', async () => {
    const server = await startRedisServer()
    const cache = openCache([server], { operationTimeout: 0.5 })
    const patient = cache.with({ timeout: 60 })
    const downs = downsOf(cache)
    await sessionsIn(patient).set('id', sessionOf())
    const resume = stall(server)
    while (downs.length === 0) await cache.get('k').catch(() => undefined)
    await expect(cache.get('k')).rejects.toThrow()
    await expect(cache.get('k')).rejects.toThrow()
    const sessions = sessionsIn(patient)
    const request = sessions.get('id').then((loaded: object) => sessions.set('id', Object.assign(loaded, { cart: 1 })))
    const ended = Promise.allSettled([request, patient.increment('count')])
    await expect(cache.get('k')).rejects.toThrow()
    resume()
    expect((await ended).map(({ status }) => status)).toEqual(['fulfilled', 'fulfilled'])
    expect([await sessions.get('id'), await patient.get('count')]).toEqual([sessionOf({ cart: 1 }), 1])
  })
})

describe.runIf(requireRedis())('a healthy server', () => {
  // A busy machine can keep Redis silent for 50 ms, and the client is then right to reconnect.
  it("isn't marked down or reconnected when call timeouts are shorter than a round trip", { retry: 2 }, async () => {
    const proxy = await FaultProxy.open((await startRedisServer()).port)
    const cache = openCache([proxy], PATIENT)
    const downs = downsOf(cache)
    await cache.set('hit', 'cached')
    proxy.delay = 5
    const { accepted } = proxy
    const hurried = cache.with({ timeout: '2ms' })
    for (let round = 0; round < 10; round++) {
      const calls = numbered(3).flatMap((key) => [hurried.get(key), hurried.set(key, 1), hurried.increment(`n${key}`)])
      await Promise.allSettled(calls)
      expect(await cache.getOrSet('hit', () => 'loaded')).toBe('cached')
    }
    expect([downs, cache.getStats().degraded, proxy.accepted - accepted]).toEqual([[], 0, 0])
  })

  it('still serves hits while a delete of another key is in the retry queue', async () => {
    const proxy = await FaultProxy.open((await startRedisServer()).port)
    let refuses = false
    proxy.refuse = ([name]) => (refuses && name!.startsWith('EVAL') ? 'NOREPLICAS Not enough good replicas' : undefined)
    const cache = openCache([proxy], PATIENT)
    await cache.setMany({ hit: 'cached', deleted: 'old' })
    refuses = true
    await expect(cache.with({ timeout: 0.2 }).delete('deleted')).rejects.toThrow()
    expect(await cache.getOrSet('hit', () => 'loaded')).toBe('cached')
    expect(await cache.with({ timeout: 1 }).getOrSet('deleted', () => 'loaded')).toBe('loaded')
  })
})
