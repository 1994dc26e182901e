/** The calls of all clients in one history and their times, drawn from its seed. */
import { KEYS } from './keys.js'
import type { RecordedClient } from './recorder.js'
import type { Operation, Scenario } from './scenarios.js'
import type { SeededRandom } from './seeded-random.js'

const TAGS = ['red', 'blue'] as const

export interface PlannedCall {
  readonly at: number
  /** Whose, by place. */
  readonly client: number
  make(client: RecordedClient, sleep: (ms: number) => Promise<void>): Promise<void>
}

const PREFIXES = ['{t}', '{t}b', 'a'] as const
/** How long loads take, ms. Callers of one client share them, so that any may take the longest. */
const LOADS = [0, 5, 100, 1000] as const

/** Half of what is usually between two calls, ms. */
const PACES = [3, 30, 300]
/** So many calls are a history. */
const FEWEST = 6
const MOST = 20

export function drawCalls(
  random: SeededRandom,
  scenario: Scenario,
  clients: number,
): { calls: PlannedCall[]; span: number } {
  const calls: PlannedCall[] = []
  const pace = random.pick(PACES)
  // With one key, calls conflict all the time.
  const keys = random.chance(0.6) ? KEYS.slice(0, 1) : KEYS
  let at = 0
  for (let left = FEWEST + random.integer(MOST - FEWEST); left > 0; left--) {
    calls.push({ at, client: random.integer(clients), make: drawCall(random, scenario, keys, `v${calls.length}`) })
    at += random.chance(0.05) ? random.between(500, 4000) : random.between(0, 2 * pace)
  }
  return { calls, span: Math.max(at, 1) }
}

function drawCall(
  random: SeededRandom,
  { operations }: Scenario,
  keys: readonly string[],
  value: string,
): PlannedCall['make'] {
  const key = random.pick(keys)
  const operation = random.weighted(operations as Record<Operation, number>)
  const tag = random.chance(0.7) ? TAGS[0] : TAGS[1]
  const tagged = (operations.deleteByTag ?? 0) / (operations.set ?? 1)
  const tags = tagged > 0 && random.chance(Math.min(0.8, 0.3 + tagged)) ? (random.chance(0.2) ? TAGS : [tag]) : []
  switch (operation) {
    case 'get':
      return (client) => client.get(key)
    case 'getMany':
      return (client) => client.getMany(KEYS)
    case 'set':
      return (client) => client.set(key, value, tags)
    case 'add':
      return (client) => client.add(key, value)
    case 'delete':
      return (client) => client.delete(key)
    case 'clear':
      return (client) => client.clear()
    case 'deleteByTag':
      return (client) => client.deleteByTag(tag)
    case 'expireByTag':
      return (client) => client.expireByTag(tag)
    case 'deleteByPrefix': {
      const prefix = random.pick(PREFIXES)
      return (client) => client.deleteByPrefix(prefix)
    }
    case 'touch':
      return (client) => client.touch(key)
    case 'getOrSet':
    case 'getOrSetForAll': {
      const ms = random.pick(LOADS)
      const how = { isShared: operation === 'getOrSetForAll', tags, namesTagsLate: random.chance(0.5) }
      return (client, sleep) => client.getOrSet(key, value, () => sleep(ms), LOADS.at(-1)!, how)
    }
    case 'commit':
      return (client) => client.commit(new Map([KEYS[1], KEYS[2]].map((each) => [each, value])))
  }
}
