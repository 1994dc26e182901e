/** Generates the events of a history whose servers restart or fail over without losing a write. */
import type { Cache } from '@mtaio/core'
import type { SeededRandom } from '../seeded-random.js'

export const KEYS = ['{t}a', '{t}b'] as const
const TAG = 'tag'
const MINUTE = 60_000
/** In ms. These outlast, in turn, nothing, a receipt's delay, a short-lived record, a tombstone, and a receipt. */
const PAUSES = [0, 8000, 40_000, 6 * MINUTE, 6 * MINUTE, 70 * MINUTE]
const DOWNTIMES = [10, 2000, 20_000, 6 * MINUTE]

type Call = (cache: Cache<number>, key: string, value: number) => Promise<unknown>

const REMOVALS = {
  delete: (cache, key) => cache.delete(key),
  deleteMany: (cache) => cache.deleteMany(KEYS),
  deleteByTag: (cache) => cache.deleteByTag(TAG),
  expireByTag: (cache) => cache.expireByTag(TAG),
} satisfies Record<string, Call>

const WRITES = {
  getOrSet: (cache, key, value) => cache.getOrSet(key, () => value),
  'getOrSet with a tag': (cache, key, value) => cache.getOrSet(key, () => value, { tags: [TAG] }),
  'set with a short TTL': (cache, key, value) => cache.set(key, value, { ttl: 2 }),
  set: (cache, key, value) => cache.set(key, value),
  increment: (cache, key) => cache.increment(key),
  transaction: (cache, key) => cache.transaction(async (txn) => txn.set(key, ((await txn.get(key)) ?? 0) + 1)),
} satisfies Record<string, Call>

export const CALLS = { ...REMOVALS, ...WRITES }

export type Incident = 'restart from a snapshot' | 'restart from an append-only file' | 'failover' | 'disconnect'

/** Durations are in ms, and `place` is a client's index. */
export type Event =
  | { kind: 'call'; place: number; name: keyof typeof CALLS; key: string; isOriginal: boolean }
  | { kind: 'login' | 'logout'; place: number; key: string }
  /** The process stays frozen until its next call, as between the requests of a serverless function. */
  | { kind: 'freeze'; place: number }
  | { kind: 'pause'; duration: number; isFull: boolean }
  | { kind: 'incident'; incident: Incident; downtime: number }

/** Each round removes entries, writes them again some time later, and ends with an incident. */
export function drawEvents(random: SeededRandom, clients: number): Event[] {
  const events: Event[] = []
  const isOriginal = random.chance(0.15)
  const addCall = (names: readonly string[], ofSession: 'login' | 'logout'): void => {
    const [place, key] = [random.integer(clients), random.pick(KEYS)]
    const name = random.pick(names) as keyof typeof CALLS
    events.push(random.chance(0.15) ? { kind: ofSession, place, key } : { kind: 'call', place, name, key, isOriginal })
    if (random.chance(0.2)) events.push({ kind: 'freeze', place })
  }
  const addPause = (): unknown =>
    events.push({ kind: 'pause', duration: random.pick(PAUSES), isFull: random.chance(0.15) })

  for (let rounds = 1 + random.integer(4); rounds > 0; rounds--) {
    for (let more = random.integer(3); more > 0; more--) addCall(Object.keys(REMOVALS), 'logout')
    if (random.chance(0.3)) addCall(['set with a short TTL'], 'login')
    addPause()
    for (let more = random.integer(3); more > 0; more--) addCall(['getOrSet', 'getOrSet with a tag'], 'login')
    for (let more = random.integer(3); more > 0; more--) addCall(Object.keys(WRITES), 'login')
    if (random.chance(0.3)) addPause()
    events.push(drawIncident(random))
  }
  return events
}

function drawIncident(random: SeededRandom): Event {
  const incident = random.weighted<Incident>({
    'restart from a snapshot': 3,
    'restart from an append-only file': 1,
    failover: 3,
    disconnect: 1,
  })
  return { kind: 'incident', incident, downtime: incident === 'failover' ? 0 : random.pick(DOWNTIMES) }
}
