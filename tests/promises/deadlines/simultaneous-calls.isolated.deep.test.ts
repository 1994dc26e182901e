/**
 * After a broadcast, a deploy, or a cron tick, every process makes the same call on the same key at the same moment.
 * Unless its row says why, such a call doesn't reject, and its cost doesn't grow with the number of processes.
 */
import { promisify } from 'node:util'
import { type Cache, type GetOrSetOptions, type SetOptions, withLock } from '@mtaio/core'
import { SessionStore } from '@mtaio/core/express-session'
import { cachePut, memoize } from '@mtaio/decorators'
import { describe, expect, it } from 'vitest'
import { interceptCommands } from '#kit/simulated/commands.js'
import { type Deployment, ONE_SERVER, REDIS_CLUSTER } from '#kit/simulated/scenario.js'
import { inVirtualTime } from '#kit/simulated/virtual-time.js'

const [FEW, MANY] = [4, 32]
const REPLICAS: Deployment = { name: 'three replicas', servers: 3, settings: { replicationFactor: 3 } }

/** How many times as many commands and bytes one call may cost among `MANY` clients as among `FEW`. */
type Growth = readonly [commands: number, bytes: number]
const FLAT: Growth = [1.5, 1.5]
/** A write that arrives after a newer one is sent again, which happens a few more times in a crowd. */
const RESENT: Growth = [2.2, 3]
/**
 * On three replicas, a tag invalidation takes about 12 commands among `FEW` clients, and 28 among `MANY`. Every write to a
 * memoized result includes one, for the results of other spellings.
 */
const TAG_ON_REPLICAS: Limits = { onReplicas: [2.6, RESENT[1]] }
/** Each client needs a turn of its own, and retries or polls until it gets one. */
const IN_TURN: Growth = [5, 5]
/**
 * `take` and `expire` write even after losing a race, so they take turns too. If they skipped the write, a load that
 * started before them could store its old value.
 */
const REWRITTEN: Growth = [3, 3.5]

const VALUE = 'x'.repeat(10_000)
const TAGS = { tags: ['tag'] }
const STALE = { staleIfError: '1h' }
const SWR = { staleWhileRevalidate: '1h' }
const AHEAD = { ttl: '1h', refreshAhead: '3599s' }
const LEASE = { singleFlight: 'cluster' } as const

/** One process. `value` is large and its own, and `load` returns it after 100 ms. */
type Caller = { cache: Cache; id: number; value: string; load(id?: unknown): Promise<string>; connect(): Promise<void> }
type Step = (caller: Caller) => Promise<unknown>

const nothing: Step = async () => undefined
const set = (options?: SetOptions) => (c: Caller) => c.cache.set('key', c.value, options)
const load = (options?: GetOrSetOptions) => (c: Caller) => c.cache.getOrSet('key', c.load, options)
const stale = (options: GetOrSetOptions) => (c: Caller) => load(options)(c).then(() => c.cache.expire('key'))
const increment = (ttl?: string) => (c: Caller) => c.cache.increment('key', 1, { ttl })
const touch = (ttl: number) => (c: Caller) => c.cache.touch('key', ttl)
const memoized = (c: Caller) => memoize(c.cache, (_id: string) => c.load(), { namespace: 'find' })
const find: Step = (c) => memoized(c)('key')
const put: Step = (c) => cachePut(c.cache, { namespace: 'find', key: (id: unknown) => id })(c.load)('key')
const loadMany: Step = (c) => c.cache.getOrSetMany(['a', 'b'], async (keys) => keys.map((key) => [key, c.value]))
const publish: Step = (c) => c.cache.transaction((txn) => Promise.all([txn.set('{a}1', c.value), txn.set('{a}2', 1)]))
const update: Step = (c) =>
  c.cache.transaction((txn) => txn.get('key').then(() => txn.set('key', c.value)), { retries: MANY })
const session = (method: 'set' | 'touch') => async (c: Caller) => {
  const store = new SessionStore(c.cache)
  const found = (await promisify(store.get).call(store, 'key')) ?? { cookie: { maxAge: 3_600_000 } }
  await promisify(store[method]).call(store, 'key', Object.assign(found, { value: c.value }))
}

interface Limits {
  /** The code with which up to a third of the calls among `MANY` clients may reject. */
  mayReject?: string
  /** The growth on standalone replicas, if it's higher. */
  onReplicas?: Growth
  /** How many runs among `FEW` clients to average, if one random retry can change their cost by a tenth. */
  runs?: number
}

/** One client runs `prepare`, and then all others run `call`. */
const CALLS: [name: string, prepare: Step, call: Step, growth: Growth, limits?: Limits][] = [
  ['start', nothing, (c) => c.connect(), FLAT],
  ['get', set(), (c) => c.cache.get('key'), FLAT],
  ['get with a sliding TTL', set({ sliding: '10s' }), (c) => c.cache.get('key'), FLAT],
  ['set', set(TAGS), set(TAGS), RESENT],
  ['setMany', set(), (c) => c.cache.setMany({ key: c.value, other: 1 }), RESENT],
  ['add', nothing, (c) => c.cache.add('key', c.value), FLAT],
  ['delete', set(), (c) => c.cache.delete('key'), RESENT],
  // On three replicas, each `take` also needs its own turn at the commit lock.
  ['take', set(), (c) => c.cache.take('key'), [REWRITTEN[0], FLAT[1]], { onReplicas: [IN_TURN[0], 2] }],
  ['expire', load(STALE), (c) => c.cache.expire('key'), REWRITTEN, { runs: 4 }],
  ['deleteByTag', set(TAGS), (c) => c.cache.deleteByTag('tag'), RESENT, { ...TAG_ON_REPLICAS, runs: 8 }],
  ['expireByTag', load({ ...STALE, ...TAGS }), (c) => c.cache.expireByTag('tag'), RESENT, TAG_ON_REPLICAS],
  ['deleteByPrefix', set(), (c) => c.cache.deleteByPrefix('k'), RESENT],
  ['clear', set(), (c) => c.cache.clear(), RESENT],
  ['touch', set(), touch(7200), FLAT],
  ['touch with no expiry', set(), touch(Number.POSITIVE_INFINITY), FLAT],
  ['touch with no expiry, repeated', set({ ttl: 'Infinity' }), touch(Number.POSITIVE_INFINITY), FLAT],
  ['touch with different TTLs', set(), (c) => touch(7200 + 10 * c.id)(c), [MANY / FEW, MANY / FEW]],
  ['increment', nothing, increment(), FLAT],
  ['increment with a TTL', nothing, increment('1m'), FLAT],
  ['increment and touch', nothing, (c) => Promise.all([increment()(c), touch(60)(c)]), FLAT],
  ['increment of a tagged number', (c) => c.cache.set('key', 0, TAGS), increment(), IN_TURN],
  ['getOrSet on a miss', nothing, load(TAGS), FLAT],
  ['getOrSet on a stale value', stale(STALE), load(STALE), FLAT],
  ['getOrSet with staleWhileRevalidate', stale(SWR), load(SWR), FLAT],
  ['getOrSet with refreshAhead', load(AHEAD), load(AHEAD), FLAT],
  ['getOrSet with force', load(), load({ force: true }), FLAT, { runs: 16 }],
  ['getOrSet with a lease', nothing, load(LEASE), FLAT],
  ['getOrSet with a lease on a stale value', stale(STALE), load({ ...STALE, ...LEASE }), FLAT],
  ['getOrSet with a lease and force', load(), load({ ...LEASE, force: true }), [IN_TURN[0], FLAT[1]]],
  ['getOrSetMany', nothing, loadMany, FLAT],
  ['invalidate', find, (c) => memoized(c).invalidate('key'), RESENT, TAG_ON_REPLICAS],
  // A ticket that arrives after a higher one is taken again, so a refresh takes about 6 commands among few, and 9 among many.
  ['refresh', find, (c) => memoized(c).refresh('key'), [1.6, FLAT[1]], { onReplicas: [RESENT[0], FLAT[1]], runs: 16 }],
  ['cachePut without its reader', find, put, RESENT, TAG_ON_REPLICAS],
  // A commit retries a limited number of times when it meets a newer version.
  ['a transaction that only writes', nothing, publish, [3.5, 2.5], { mayReject: 'CONFLICT', runs: 12 }],
  ['a transaction that updates', set(), update, IN_TURN],
  // On replicas, the waiters' attempts also get in each other's way.
  ['withLock', nothing, (c) => withLock(c.cache, 'key', c.load), IN_TURN, { onReplicas: [10, 8.5] }],
  ['saving a session', session('set'), session('set'), IN_TURN],
  ['renewing a session', session('set'), session('touch'), FLAT],
]

function sizeOf(part: unknown): number {
  if (Array.isArray(part)) return part.reduce((sum, each) => sum + sizeOf(each), 0)
  return part instanceof Uint8Array ? part.length : String(part).length
}

/** Returns the average cost of a call, including its background work, and the codes of the calls that rejected. */
function costOf(deployment: Deployment, prepare: Step, call: Step, clients: number, seed = 1) {
  return inVirtualTime({ ...deployment, seed }, async (testbed) => {
    testbed.network.useLink({ roundTrip: 4, operationTimeout: 2000 })
    const open = () => testbed.client('client', { defaultTtl: '1h', ...deployment.settings }).cache
    const callers = Array.from({ length: clients + 1 }, (_, id): Caller => {
      const value = `${VALUE}${id}`
      const load = () => testbed.sleep(100).then(() => value)
      return { cache: open().namespace('app'), id, value, load, connect: () => open().start() }
    })
    await Promise.all(callers.map(({ cache }) => cache.increment('connected')))
    await prepare(callers.pop()!)
    // Long enough for a sliding TTL's renewal and `refreshAhead` to be due.
    await testbed.sleep(1500)

    let [commands, bytes] = [0, 0]
    for (const node of testbed.nodes) {
      interceptCommands(node, /./, (command, execute) => {
        const reply = execute(command)
        commands++
        bytes += sizeOf([command, reply])
        return reply
      })
    }
    const errors: string[] = []
    await Promise.all(callers.map((caller) => call(caller).catch((error) => errors.push(error.code ?? String(error)))))
    await testbed.sleep(500)
    // Less traffic than one copy of the value isn't worth comparing.
    return { commands: commands / clients, bytes: Math.max(VALUE.length, bytes / clients), errors }
  })
}

/** Like `costOf`, but averages runs with different seeds. */
async function averageCostOf(deployment: Deployment, prepare: Step, call: Step, clients: number, runs: number) {
  const total = { commands: 0, bytes: 0, errors: [] as string[] }
  for (let seed = 1; seed <= runs; seed++) {
    const { commands, bytes, errors } = await costOf(deployment, prepare, call, clients, seed)
    total.commands += commands
    total.bytes += bytes
    total.errors.push(...errors)
  }
  return { ...total, commands: total.commands / runs, bytes: total.bytes / runs }
}

describe.each([ONE_SERVER, REDIS_CLUSTER, REPLICAS])('simultaneous calls on $name', (deployment) => {
  it.each(CALLS)('%s', async (_, prepare, call, growth, { mayReject, onReplicas = growth, runs = 1 } = {}) => {
    const [commands, bytes] = deployment === REPLICAS ? onReplicas : growth
    const few = await averageCostOf(deployment, prepare, call, FEW, runs)
    const many = await averageCostOf(deployment, prepare, call, MANY, runs)
    expect([...few.errors, ...many.errors.filter((code) => code !== mayReject)]).toEqual([])
    expect(many.errors.length / runs, 'rejected calls').toBeLessThanOrEqual(MANY / 3)
    expect(many.commands / few.commands, 'growth in commands').toBeLessThanOrEqual(commands)
    expect(many.bytes / few.bytes, 'growth in bytes').toBeLessThanOrEqual(bytes)
  })
})
