/**
 * Runs one mixed workload through every client on every topology, in a process whose event loop has long turns. Calls
 * start at a fixed rate, so a wait that costs a whole turn and adds up makes each call take longer than the last.
 */
import { setImmediate as nextTurn, setTimeout as pause } from 'node:timers/promises'
import type { Cache } from '@mtaio/core'
import { Cluster, Redis } from 'ioredis'
import { createClient, createCluster } from 'redis'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { closeAfterTest, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { startRedisCluster, startSentinels } from '#kit/servers/redis-topologies.js'
import { ALL_BYSTANDERS, countBystanders, storeBystanders } from '#kit/simulated/bystanders.js'
import { DistributedCache, type DistributedCacheOptions } from '../../../../packages/distributed/src/index.js'
import { UNCERTAINTY } from '../../../../packages/distributed/src/redis/per-server/fence.js'

const HOST = '127.0.0.1'
const TURNS = 90
const TURN_MS = 20
const CLIENTS = ['our transport', 'ioredis', 'node-redis'] as const

interface Deployment {
  /** For each client, returns what a user passes in `nodes`. */
  readonly connect: Partial<Record<(typeof CLIENTS)[number], () => unknown>>
  stop(): Promise<unknown>
}

const TOPOLOGIES: Record<string, () => Promise<Deployment>> = {
  async 'one server'() {
    const server = await startRedisServer()
    const url = `redis://${HOST}:${server.port}`
    const connect = {
      'our transport': () => url,
      ioredis: () => ioredis(new Redis(url)),
      'node-redis': () => nodeRedis(createClient({ url })),
    }
    return { connect, stop: () => server.kill() }
  },
  async Sentinel() {
    const { url, name, sentinels, stop } = await startSentinels()
    const connect = {
      'our transport': () => url,
      ioredis: () => ioredis(new Redis({ name, sentinels: [...sentinels] })),
    }
    return { connect, stop }
  },
  async Cluster() {
    // On a loaded machine, the servers must not take a pause for a failure.
    const args = ['--cluster-node-timeout', '30000']
    const { url, servers, stop } = await startRedisCluster({ replicas: false, args })
    const seeds = servers.map(({ port }) => ({ host: HOST, port }))
    const connect = {
      'our transport': () => url,
      ioredis: () => ioredis(new Cluster(seeds, { slotsRefreshTimeout: 30_000 })),
      'node-redis': () => nodeRedis(createCluster({ rootNodes: seeds.map((socket) => ({ socket })) })),
    }
    return { connect, stop }
  },
}

/** Something that the application does once per turn, without awaiting it. */
interface Activity {
  /** Stores what the calls of this turn need. It runs before the process gets busy. */
  prepare?(cache: Cache, turn: number): Promise<unknown>
  start(cache: Cache, turn: number): Promise<unknown>[]
  /** The calls' results, if they take effect in order. */
  results(turn: number): unknown[]
  /** The values that another client must find afterward, by key. */
  leaves(turn: number): Record<string, unknown>
}

/** Large enough to be uploaded by a command of its own, which has to arrive before the script that stores it. */
const LARGE = 'x'.repeat(40_000)
const rowsOf = (turn: number): string[] => [1, 2, 3, 4, 5].map((row) => `row:${turn}:${row}`)
const batchOf = (turn: number): string[] => ['a', 'b', 'c'].map((name) => `batch:${turn}:${name}`)

const WORKLOAD: Record<string, Activity> = {
  'a hit': {
    prepare: (cache, turn) => cache.set(`hit:${turn}`, 'cached'),
    start: (cache, turn) => [cache.getOrSet(`hit:${turn}`, () => 'loaded')],
    results: () => ['cached'],
    leaves: (turn) => ({ [`hit:${turn}`]: 'cached' }),
  },
  'a miss': {
    start: (cache, turn) => [cache.getOrSet(`miss:${turn}`, () => turn)],
    results: (turn) => [turn],
    leaves: (turn) => ({ [`miss:${turn}`]: turn }),
  },
  'a delete and a reload': {
    prepare: (cache, turn) => cache.set(`reloaded:${turn}`, 'old'),
    start: (cache, turn) => [cache.delete(`reloaded:${turn}`), cache.getOrSet(`reloaded:${turn}`, () => 'new')],
    results: () => [true, 'new'],
    leaves: (turn) => ({ [`reloaded:${turn}`]: 'new' }),
  },
  'a load of recently updated rows': {
    async prepare(cache, turn) {
      for (const row of rowsOf(turn)) await cache.deleteByTag(row)
    },
    start: (cache, turn) => [
      cache.getOrSet(`list:${turn}`, ({ setTags }) => {
        setTags(rowsOf(turn).reverse())
        return 'rows'
      }),
    ],
    results: () => ['rows'],
    leaves: (turn) => ({ [`list:${turn}`]: 'rows' }),
  },
  'a large value': {
    start: (cache, turn) => [cache.set(`large:${turn}`, LARGE), cache.has(`large:${turn}`)],
    results: () => [undefined, true],
    leaves: (turn) => ({ [`large:${turn}`]: LARGE }),
  },
  'a hot key': {
    // A read may also see later writes.
    start: (cache, turn) => [cache.set('hot', turn), cache.get('hot').then((value) => (value as number) >= turn)],
    results: () => [undefined, true],
    leaves: () => ({ hot: TURNS - 1 }),
  },
  'a hot counter': {
    start: (cache) => [cache.increment('count'), cache.increment('count')],
    results: (turn) => [2 * turn + 1, 2 * turn + 2],
    leaves: () => ({ count: 2 * TURNS }),
  },
  'two adds': {
    start: (cache, turn) => [cache.add(`job:${turn}`, 'first'), cache.add(`job:${turn}`, 'second')],
    results: () => [true, false],
    leaves: (turn) => ({ [`job:${turn}`]: 'first' }),
  },
  'two takes': {
    prepare: (cache, turn) => cache.set(`token:${turn}`, 'token', { tags: ['tokens'] }),
    start: (cache, turn) => [cache.take(`token:${turn}`), cache.take(`token:${turn}`)],
    results: () => ['token', undefined],
    leaves: (turn) => ({ [`token:${turn}`]: undefined }),
  },
  'a deleteByTag between two writes': {
    start: (cache, turn) => [
      cache.set(`before:${turn}`, 'old', { tags: [`tag:${turn}`] }),
      cache.deleteByTag(`tag:${turn}`),
      cache.set(`after:${turn}`, 'new', { tags: [`tag:${turn}`] }),
      cache.get(`before:${turn}`),
    ],
    results: () => [undefined, undefined, undefined, undefined],
    leaves: (turn) => ({ [`before:${turn}`]: undefined, [`after:${turn}`]: 'new' }),
  },
  'a batch': {
    start: (cache, turn) => [
      cache.setMany(batchOf(turn).map((key) => [key, turn])),
      cache.delete(batchOf(turn)[1]!),
      cache.getMany(batchOf(turn)).then((values) => [...values.values()]),
    ],
    results: (turn) => [undefined, true, [turn, undefined, turn]],
    leaves: (turn) => Object.fromEntries(batchOf(turn).map((key, i) => [key, i === 1 ? undefined : turn])),
  },
  'a write and a transaction': {
    start: (cache, turn) => [
      cache.set(`{cart:${turn}}items`, 'book'),
      cache.transaction(async (txn) => txn.set(`{cart:${turn}}order`, await txn.get(`{cart:${turn}}items`))),
    ],
    results: () => [undefined, undefined],
    leaves: (turn) => ({ [`{cart:${turn}}order`]: 'book' }),
  },
}

describe.runIf(requireRedis()).each(Object.entries(TOPOLOGIES))('in a busy process on %s', (topology, start) => {
  let deployment: Deployment
  beforeAll(async () => {
    deployment = await start()
  })
  afterAll(() => deployment.stop())

  // The cache refuses node-redis's Sentinel client.
  const clients = CLIENTS.filter((client) => topology !== 'Sentinel' || client !== 'node-redis')

  it.each(clients)("calls through %s take effect in order, and don't fall behind", async (client) => {
    const node = await deployment.connect[client]!()
    await using cache = open(node, client)
    await using other = open(deployment.connect['our transport']!(), client)
    const errors: unknown[] = []
    cache.on('error', (error) => errors.push(error))
    await storeBystanders(other as Cache<string>)
    await cache.start()
    await Promise.all(Object.values(WORKLOAD).flatMap(({ prepare }) => everyTurn((turn) => prepare?.(other, turn))))
    // On a Cluster, a load that starts just after a tag's invalidation can't tell which came first, so it isn't stored.
    await pause(2 * UNCERTAINTY)

    const runs = await runWhileBusy(cache)

    expect.soft(errors).toEqual([])
    for (const [name, { results, leaves }] of Object.entries(WORKLOAD)) {
      const own = runs.filter((run) => run.name === name).sort((a, b) => a.startedIn - b.startedIn)
      const actual = own.map((run) => run.results)
      expect.soft(actual, `the results of ${name}`).toEqual(everyTurn(results))
      const left = new Map(everyTurn(leaves).flatMap((values) => Object.entries(values)))
      expect.soft(await other.getMany([...left.keys()]), `the values after ${name}`).toEqual(left)
      const turns = own.map((run) => run.turns)
      expect.soft(growthOf(turns), `the growth in turns for ${name}: ${turns.join(' ')}`).toBeLessThanOrEqual(2)
    }
    expect(await countBystanders(other as Cache<string>)).toEqual(ALL_BYSTANDERS)
  })
})

/** The outcome of the calls that one activity started in one turn. */
interface Run {
  readonly name: string
  readonly startedIn: number
  /** How many turns passed until all of the calls had settled. */
  readonly turns: number
  /** Each call's result or error. */
  readonly results: unknown[]
}

/** Starts every activity in each of `TURNS` long turns, and keeps the process busy until all calls have settled. */
async function runWhileBusy(cache: Cache): Promise<Run[]> {
  const activities = Object.entries(WORKLOAD)
  const runs: Run[] = []
  let turn = 0
  const run = async (name: string, { start }: Activity, startedIn: number): Promise<void> => {
    const results = await Promise.all(start(cache, startedIn).map((call) => call.catch((error) => error)))
    runs.push({ name, startedIn, turns: turn - startedIn, results })
  }
  for (; runs.length < TURNS * activities.length; turn++) {
    if (turn < TURNS) for (const [name, activity] of activities) void run(name, activity, turn)
    // This blocks the event loop as a render would, but leaves the CPU to the servers.
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, TURN_MS)
    await nextTurn()
  }
  return runs
}

/**
 * Returns how many more turns the fastest call of the last third needed than the median call of the first third. A
 * backlog delays every late call, whereas a loaded machine that pauses a server delays only some.
 */
function growthOf(turns: readonly number[]): number {
  const early = turns.slice(0, TURNS / 3).sort((a, b) => a - b)
  return Math.min(...turns.slice(-TURNS / 3)) - early[early.length >> 1]!
}

function everyTurn<T>(make: (turn: number) => T): T[] {
  return Array.from({ length: TURNS }, (_, turn) => make(turn))
}

/** The long timeout keeps the results independent of the machine's load. A backlog shows in the turns instead. */
function open(node: unknown, client: string): DistributedCache {
  const nodes = [node] as DistributedCacheOptions['nodes']
  return new DistributedCache({ nodes, namespace: client.replace(' ', '-'), operationTimeout: 60 })
}

function ioredis<Client extends { disconnect(): void }>(client: Client): Client {
  closeAfterTest(() => client.disconnect())
  return client
}

async function nodeRedis<Client extends { connect(): Promise<unknown>; destroy(): unknown }>(
  client: Client,
): Promise<Client> {
  closeAfterTest(async () => void (await client.destroy()))
  await client.connect()
  return client
}
