/** A running client repeats its recent removals on a server that may have lost them. */
import { setTimeout as delay } from 'node:timers/promises'
import type { Cache } from '@mtaio/core'
import { systemClock } from '@mtaio/core/engine'
import { DistributedCache } from '@mtaio/distributed'
import { describe, expect, it, vi } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { closeAfterTest, freePort, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { command, startSentinels } from '#kit/servers/redis-topologies.js'
import { startRestartable } from '#kit/servers/restartable-server.js'
import { ALL_BYSTANDERS, countBystanders, storeBystanders } from '#kit/simulated/bystanders.js'
import { MAX_RECENT_REMOVALS } from '../../../../packages/distributed/src/redis/per-server/recent-removals.js'
import { textOf } from '../../../../packages/distributed/src/redis/transport/protocol/reply.js'

const PATIENT = { timeout: 20_000, interval: 20 }
const OPTIONS = { operationTimeout: 20 }
const KEYS = ['deleted', 'one of many', 'tagged', 'expired']
const GONE = KEYS.map(() => undefined)

async function store(cache: Cache<any>, value = 'stale'): Promise<void> {
  await storeBystanders(cache)
  for (const key of KEYS) await cache.set(key, value, { tags: [key] })
}

async function remove(cache: Cache<any>): Promise<void> {
  await cache.delete('deleted')
  await cache.deleteMany(['one of many'])
  await cache.deleteByTag('tagged')
  await cache.expireByTag('expired')
}

const read = (cache: Cache<any>) => Promise.all(KEYS.map((key) => cache.get(key)))

/** Returns a clock whose one-second timers, which start background reconnects, only fire when `skip` is called. */
function skippingClock() {
  const held = new Set<() => void>()
  const setTimer: typeof systemClock.setTimer = (run, ms) => {
    if (ms !== 1000) return systemClock.setTimer(run, ms)
    held.add(run)
    return () => void held.delete(run)
  }
  const skip = (): void => {
    for (const run of [...held]) if (held.delete(run)) run()
  }
  return { clock: { now: () => systemClock.now(), setTimer }, skip }
}

describe.runIf(requireRedis())('after a crash to a snapshot', () => {
  async function deploy(options = {}) {
    const server = await startRestartable()
    const cache: Cache<any> = openCache([server], { ...OPTIONS, ...options })
    await store(cache)
    const newClient = (): Cache<any> => openCache([server], OPTIONS)
    return { server, cache, newClient, save: () => command(server, 'SAVE') }
  }

  it.each([false, true])("the client's first reads miss the removed entries (near cache: %s)", async (nearCache) => {
    const { server, cache, newClient, save } = await deploy({ nearCache })
    await save()
    await remove(cache)
    await server.restart()
    expect(await read(cache)).toEqual(GONE)
    expect([await read(newClient()), await countBystanders(newClient())]).toEqual([GONE, ALL_BYSTANDERS])
  })

  it('an idle client removes them for the others, also after a second crash', async () => {
    const { server, cache, newClient, save } = await deploy()
    await save()
    await remove(cache)
    for (let crash = 0; crash < 2; crash++) {
      await server.restart()
      const reader = newClient()
      await vi.waitFor(async () => expect(await read(reader)).toEqual(GONE), PATIENT)
    }
  })

  it('later writes to the same keys and tags survive', async () => {
    const { server, cache, newClient, save } = await deploy()
    await remove(cache)
    await store(newClient(), 'fresh')
    await save()
    await server.restart()
    expect(await read(cache)).toEqual(KEYS.map(() => 'fresh'))
  })

  it.each([
    ['NOREPLICAS', async () => ['--min-replicas-to-write', '1'], ['CONFIG', 'SET', 'min-replicas-to-write', '0']],
    ['READONLY', async () => ['--replicaof', '127.0.0.1', String(await freePort())], ['REPLICAOF', 'NO', 'ONE']],
    ['OOM', async () => ['--maxmemory', '1'], ['CONFIG', 'SET', 'maxmemory', '0']],
  ])('while writes get %s, only the removed entries are misses', async (_, refusing, repair) => {
    const { server, cache, newClient, save } = await deploy({ operationTimeout: 3 })
    await cache.delete('rewritten')
    await cache.deleteByTag('broad')
    await cache.set('rewritten', 'fresh')
    await cache.set('retagged', 'fresh', { tags: ['broad'] })
    await save()
    await remove(cache)
    await server.restart(...(await refusing()))

    expect([await cache.get('rewritten'), await cache.get('retagged')]).toEqual(['fresh', 'fresh'])
    expect([await read(cache), await countBystanders(cache)]).toEqual([GONE, ALL_BYSTANDERS])
    await command(server, ...repair)
    const reader = newClient()
    await vi.waitFor(async () => expect(await read(reader)).toEqual(GONE), PATIENT)
  })

  it('a deleted counter starts over as soon as the server accepts writes again', async () => {
    const { server, cache, newClient, save } = await deploy()
    await cache.increment('visits', 100)
    await save()
    await cache.delete('visits')
    await server.restart('--min-replicas-to-write', '1')
    expect(await cache.get('visits')).toBeUndefined()
    await command(server, 'CONFIG', 'SET', 'min-replicas-to-write', '0')
    expect(await cache.increment('visits')).toBe(1)
    await cache.close()
    expect(await newClient().get('visits')).toBe(1)
  })

  it('close() repeats them if it comes before the reconnect', async () => {
    const { server, cache, newClient, save } = await deploy({ clock: skippingClock().clock })
    await save()
    await remove(cache)
    await server.restart()
    await cache.close()
    expect(await read(newClient())).toEqual(GONE)
  })

  it('originals and cleared namespaces are left alone', async () => {
    const { server, cache, save } = await deploy()
    const sessions = cache.namespace('logins', { originals: true })
    const pages = cache.namespace('pages')
    await Promise.all([store(sessions), store(pages)])
    await save()
    await Promise.all([remove(cache), remove(sessions), pages.clear()])
    await server.restart()
    expect(await read(cache)).toEqual(GONE)
    expect([...(await read(sessions)), ...(await read(pages))]).not.toContain(undefined)
  })

  it('the latest removals are repeated, however many keys a prefix has deleted since', async () => {
    const { server, cache, save } = await deploy()
    const keysWith = (prefix: string) => Array.from({ length: MAX_RECENT_REMOVALS + 1 }, (_, i) => prefix + i)
    const [oldest, ...latest] = keysWith('key ')
    await cache.setMany([...keysWith('key '), ...keysWith('scanned ')].map((key) => [key, 'stale'] as const))
    await save()
    await cache.delete(oldest!)
    await cache.deleteMany(latest)
    await cache.deleteByPrefix('scanned ')
    await server.restart()
    expect(new Set((await cache.getMany(latest)).values())).toEqual(new Set([undefined]))
    expect(await cache.get(oldest!)).toBe('stale')
  })

  it('removals are repeated even if INFO is forbidden', async () => {
    const server = await startRestartable()
    const link = await FaultProxy.open(server.port)
    link.refuse = ([name]) => (name === 'INFO' ? 'NOPERM no permission' : undefined)
    const cache = openCache([link], OPTIONS)
    await store(cache)
    await command(server, 'SAVE')
    await remove(cache)
    await server.restart()
    expect(await read(cache)).toEqual(GONE)
  })
})

describe.runIf(requireRedis())('a new connection', () => {
  it('to the same server process repeats nothing', async () => {
    const server = await startRedisServer()
    const cache = openCache([server], OPTIONS)
    await store(cache)
    await remove(cache)
    await command(server, 'CLIENT', 'KILL', 'TYPE', 'normal')
    await command(server, 'DEL', 'mtaio:deleted')
    expect(await read(cache)).toEqual(GONE)
    expect(await command(server, 'EXISTS', 'mtaio:one of many', 'mtaio:deleted')).toBe(1)
  })

  it.each(['reset', 'forget'] as const)("doesn't make getOrSet reload once removed entries (%s)", async (drop) => {
    const link = await FaultProxy.open((await startRedisServer()).port)
    const cache = openCache([link], OPTIONS)
    await remove(cache)
    await store(cache, 'stored')
    const connections = link.accepted
    link[drop]()
    const values = await Promise.all(KEYS.map((key) => cache.getOrSet(key, () => 'loaded', { tags: [key] })))
    expect(values).toEqual(KEYS.map(() => 'stored'))
    expect(link.accepted).toBeGreaterThan(connections)
  })

  it.each([
    ['closes idle connections', 'old'],
    ['has a new password', 'new'],
  ])("isn't tried again if the server %s", async (_, password) => {
    const server = await startRedisServer()
    await command(server, 'ACL', 'SETUSER', 'app', 'on', '>old', '~*', '&*', '+@all')
    const link = await FaultProxy.open(server.port)
    const { clock, skip } = skippingClock()
    const cache = openCache([link], { ...OPTIONS, clock, username: 'app', password: 'old' })
    await remove(cache)
    await command(server, 'ACL', 'SETUSER', 'app', 'resetpass', `>${password}`)
    const triedToLogIn: boolean[] = []
    link.refuse = ([name]) => {
      if (name === 'AUTH') triedToLogIn[triedToLogIn.length - 1] = true
      return undefined
    }
    for (let second = 0; second < 4; second++) {
      triedToLogIn.push(false)
      link.reset()
      await delay(150)
      skip()
      await delay(150)
    }
    expect(triedToLogIn).toEqual([true, false, false, false])
  })

  it('to a replica that Sentinel has promoted repeats the removals that it missed', async () => {
    const group = await startSentinels()
    const open = (nodes: string) => {
      const cache = new DistributedCache<string>({ nodes, ...OPTIONS })
      closeAfterTest(() => cache.close())
      return cache
    }
    const cache = open(group.url)
    const onReplica = async (key: string) => textOf(await command(group.replica, 'GET', `mtaio:${key}`))
    await store(cache)
    await vi.waitFor(async () => expect(await onReplica('expired')).toContain('stale'), PATIENT)
    // A wrong user keeps the replica from reconnecting, so it misses everything from now on.
    await command(group.replica, 'CONFIG', 'SET', 'masteruser', 'nobody', 'masterauth', 'wrong')
    await command(group.master, 'CLIENT', 'KILL', 'TYPE', 'replica')
    await remove(cache)
    expect(await onReplica('deleted')).toContain('stale')

    await group.master.kill()
    const reader = open(group.url)
    await vi.waitFor(async () => expect(await read(reader)).toEqual(GONE), PATIENT)
    expect(await countBystanders(reader)).toEqual(ALL_BYSTANDERS)
  })
})
