/**
 * Fails each step of a new client's setup once, on each topology. A client detects most things only once, so it must
 * not mistake a failure for an answer. The steps are the commands of a healthy start, so new ones are covered too.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { DistributedCache, type SharedCache } from '@mtaio/distributed'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import { isNearHit } from '#kit/clients/near-hits.js'
import { type Detected, ProxiedClient } from '#kit/clients/proxied-client.js'
import type { CommandFault } from '#kit/faults/proxied-topology.js'
import { PASSING_REFUSALS } from '#kit/servers/hosted-services.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { command, startRedisCluster, startSentinels, type Topology } from '#kit/servers/redis-topologies.js'
import { ALL_BYSTANDERS, countBystanders, storeBystanders } from '#kit/simulated/bystanders.js'

/** Clients are given the address of the first server, and have to discover the rest. */
type Deployment = Pick<Topology, 'servers' | 'stop'>

const TOPOLOGIES = [
  { kind: 'server', db: 1, start: startOneServer },
  { kind: 'sentinel', db: 0, start: startBehindSentinels },
  { kind: 'cluster', db: 0, start: startCluster },
]

interface Fault {
  readonly title: string
  readonly reply: CommandFault
  /** Whether the fault only affects logins, but repeats until `start` has settled. Invalidations come afterward. */
  readonly outlastsStart?: boolean
}

interface Fallback {
  readonly affects: keyof Detected
  /** When the client must try the command again, in ms. @defaultValue never */
  readonly endsAfter?: number
}

const ERR = { error: PASSING_REFUSALS.elastiCacheServerless }
const FAULTS: readonly Fault[] = [
  { title: 'ERR at each step', reply: ERR },
  { title: 'LOADING at each step', reply: { error: 'LOADING Redis is loading the dataset in memory' } },
  { title: 'WRONGPASS at each step', reply: { error: 'WRONGPASS invalid username-password pair' } },
  { title: 'a reset at each step', reply: 'reset' },
  // After a single rejected login, the next step reconnects and detects a cluster in time, even if that's by accident.
  { title: 'ERR at each login and its retries', reply: ERR, outlastsStart: true },
]

/**
 * Some hosted services forbid these commands with a generic `ERR`, so the client falls back after one. It uses its own
 * clock until the next check, a minute later, or receives changes through pub/sub instead of client tracking.
 */
const FALLBACKS_AFTER_ERR: Record<string, Fallback> = {
  TIME: { affects: 'knowsServerTime', endsAfter: 60_000 },
  HELLO: { affects: 'usesPubSub' },
  'CLIENT TRACKING': { affects: 'usesPubSub' },
  PING: { affects: 'usesPubSub' },
}

const KEYS = Array.from({ length: 6 }, (_, i) => `key ${i}`)
const INVALIDATIONS = Object.entries<(cache: SharedCache<string>) => Promise<unknown>>({
  deleteByTag: (cache) => cache.deleteByTag('tag'),
  clear: (cache) => cache.clear(),
  deleteByPrefix: (cache) => cache.deleteByPrefix('key'),
  deleteMany: (cache) => cache.deleteMany(KEYS),
})

const USER = { username: 'app', password: 'secret' }
const PATIENCE = { timeout: 20_000, interval: 100 }
const CONCURRENT_CASES = 8
/** How long a server may be silent before the others consider it down, in ms. A busy machine must not cause that. */
const MAX_STALL = '60000'

/** The `ordinal`th command with this name that a client sends to any server. */
interface Step {
  readonly name: string
  readonly ordinal: number
  readonly nearCache: boolean
}

async function startOneServer(): Promise<Deployment> {
  const server = await startRedisServer()
  return { servers: [server], stop: server.stop }
}

async function startBehindSentinels(): Promise<Deployment> {
  const { servers, sentinels, name, stop } = await startSentinels()
  await Promise.all(
    sentinels.map((each) => command(each, 'SENTINEL', 'SET', name, 'down-after-milliseconds', MAX_STALL)),
  )
  // The Sentinels are listed last.
  return { servers: [...servers].reverse(), stop }
}

function startCluster(): Promise<Deployment> {
  return startRedisCluster({ replicas: false, args: ['--cluster-node-timeout', MAX_STALL] })
}

describe.runIf(requireRedis()).each(TOPOLOGIES)('a new client on the $kind topology', ({ kind, db, start }) => {
  let deployment: Deployment
  /** A healthy client, which stores the entries and checks the results. */
  let other: DistributedCache<string>
  let healthy: Detected
  const steps = new Map<string, Step>()

  const open = (nearCache: boolean): Promise<ProxiedClient> =>
    ProxiedClient.open(deployment.servers, db, { ...USER, nearCache, operationTimeout: '20s' })

  beforeAll(async () => {
    deployment = await start()
    const { servers } = deployment
    const rules = ['on', `>${USER.password}`, '~*', '&*', '+@all']
    await Promise.all(servers.map((server) => command(server, 'ACL', 'SETUSER', USER.username, ...rules)))
    other = new DistributedCache({ nodes: `redis://127.0.0.1:${servers[0]!.port}/${db}`, operationTimeout: '1m' })
    await storeBystanders(other)
    await other.set('near', 'value', '1h')
    // A near cache's background commands could hide a mistake, so only the steps that it adds are tested with one.
    for (const nearCache of [true, false]) {
      await using client = await open(nearCache)
      client.intercept = (name, ordinal) => void steps.set(`${name} #${ordinal}`, { name, ordinal, nearCache })
      await client.cache.start()
      client.intercept = () => undefined
      healthy = await client.detected()
    }
    expect(healthy).toMatchObject({ topology: kind, knowsServerTime: true, usesPubSub: false })
    // Otherwise, the client would have bypassed a proxy.
    expect(healthy.servers.map(({ index }) => index)).toEqual([...servers.keys()])
  })

  afterAll(async () => {
    await other?.close()
    await deployment?.stop()
  })

  /** Returns whether the client reached the step. */
  async function recoverFrom(fault: Fault, step: Step): Promise<boolean> {
    const spaceOf = (cache: SharedCache<string>, method: string): SharedCache<string> =>
      cache.namespace(`${fault.title} ${step.name} ${step.ordinal} ${method}`)
    const entries = KEYS.map((key) => [key, 'stale'] as const)
    await Promise.all(INVALIDATIONS.map(([method]) => spaceOf(other, method).setMany(entries, { tags: ['tag'] })))

    await using client = await open(step.nearCache)
    let hasFailed = false
    client.intercept = (name, ordinal) => {
      const isDue = fault.outlastsStart ? ordinal >= step.ordinal : ordinal === step.ordinal
      if (name !== step.name || !isDue) return undefined
      hasFailed = true
      return fault.reply
    }
    const started = client.cache.start().catch(() => undefined)
    if (fault.outlastsStart) {
      await started
      client.intercept = () => undefined
      // Until the reconnect backoff ends, after at most 500 ms, calls repeat the rejection without connecting.
      await sleep(600)
    }
    const invalidations = INVALIDATIONS.map(async ([method, invalidate]) => {
      const [{ status }] = await Promise.allSettled([invalidate(spaceOf(client.cache, method))])
      const check = async (): Promise<void> => {
        const values = await spaceOf(other, method).getMany(KEYS)
        expect([...values.values()], `${method} was ${status}`).not.toContain('stale')
      }
      // An invalidation that rejects is queued.
      await (status === 'fulfilled' ? check() : vi.waitFor(check, PATIENCE))
    })
    await Promise.all([started, ...invalidations])

    const worksWith = (expected: Detected): Promise<void> =>
      vi.waitFor(async () => {
        expect(await countBystanders(client.cache)).toEqual(ALL_BYSTANDERS)
        if (step.nearCache) expect(await isNearHit(client.cache, 'near'), 'near hit').toBe(true)
        expect(await client.detected()).toEqual(expected)
      }, PATIENCE)
    const fallback = fault.reply === ERR ? FALLBACKS_AFTER_ERR[step.name] : undefined
    await worksWith({ ...healthy, ...(fallback && { [fallback.affects]: expect.any(Boolean) }) })
    if (fallback?.endsAfter) {
      client.skip(fallback.endsAfter)
      await worksWith(healthy)
    }
    return hasFailed
  }

  it.each(FAULTS.map((fault) => [fault.title, fault] as const))('recovers from %s', async (_, fault) => {
    const cases = [...steps].filter(([, { name }]) => !fault.outlastsStart || name === 'AUTH')
    const failures: Record<string, unknown> = {}
    const unreached: string[] = []
    const left = cases.values()
    const work = async (): Promise<void> => {
      for (const [label, step] of left) {
        try {
          if (!(await recoverFrom(fault, step))) unreached.push(label)
        } catch (error) {
          const { message, actual } = error as Error & { actual?: unknown }
          failures[label] = { message, actual }
        }
      }
    }
    await Promise.all(Array.from({ length: CONCURRENT_CASES }, work))
    expect(failures).toEqual({})
    expect(await countBystanders(other)).toEqual(ALL_BYSTANDERS)
    // A slow machine repeats a few commands, such as TIME, so the healthy start may have had steps that others lack.
    expect(unreached.length, `never sent: ${unreached}`).toBeLessThan(cases.length / 2)
  })
})
