/** Generates a history of logins and logouts on replicas with append-only files, which fail and restart in any order. */
import type { Scenario } from '../scenarios.js'
import type { SeededRandom } from '../seeded-random.js'

export const SESSIONS = ['a1', 'a2', 'a3', 'b1', 'b2', 'b3']
export const TAGS = ['x', 'y']
export const PROCESSES = 2

export type Call =
  | { readonly kind: 'set' | 'get' | 'touch' | 'delete' | 'take'; readonly key: string }
  | { readonly kind: 'deleteByTag'; readonly tag: string }
  | { readonly kind: 'deleteByPrefix'; readonly prefix: string }
  | { readonly kind: 'clear' }

/** What a killed server finds when it starts. */
export type Disk = 'its file' | 'its backup' | 'nothing'

/** `server` and `process` are indexes. A step that doesn't fit the current state is skipped. */
export type Step =
  | { readonly kind: 'call'; readonly process: number; readonly call: Call }
  | { readonly kind: 'read all' | 'close' | 'die'; readonly process: number }
  | { readonly kind: 'kill' | 'back up'; readonly server: number }
  | { readonly kind: 'start' | 'restart'; readonly server: number; readonly disk: Disk }
  | { readonly kind: 'cut' | 'reconnect'; readonly process: number; readonly server: number }
  | { readonly kind: 'pause'; readonly ms: number }
  | { readonly kind: 'restart all' | 'settle' }

export function drawReplicas(random: SeededRandom, scenario: Scenario): Scenario {
  const store = random.pick([2, 2, 2, 3, 3])
  const replicationFactor = Math.min(store, random.pick([2, 3]))
  const readQuorum = random.chance(0.25) ? 2 : 1
  const quorum = random.chance(readQuorum === 2 && replicationFactor === 3 ? 0.6 : 0.1) ? 'strict' : 'sloppy'
  const nearCache = random.chance(0.1)
  return { ...scenario, store, settings: { replicationFactor, readQuorum, quorum, ...(nearCache && { nearCache }) } }
}

export function drawSteps(random: SeededRandom, servers: number): Step[] {
  return Array.from({ length: 10 + random.integer(20) }, () => drawStep(random, servers))
}

function drawStep(random: SeededRandom, servers: number): Step {
  const kind = random.weighted({
    ...{ call: 12, 'read all': 2, close: 1, die: 1, pause: 4, settle: 1 },
    ...{ kill: 2, start: 3, restart: 3, 'restart all': 1, 'back up': 1, cut: 1, reconnect: 2 },
  })
  const [process, server] = [random.integer(PROCESSES), random.integer(servers)]
  if (kind === 'call') return { kind, process, call: drawCall(random) }
  if (kind === 'pause') return { kind, ms: random.pick([500, 2000, 6000, 6000, 40_000, 360_000]) }
  if (kind === 'start' || kind === 'restart')
    return { kind, server, disk: random.weighted({ 'its file': 6, 'its backup': 3, nothing: 1 }) }
  return { kind, process, server }
}

function drawCall(random: SeededRandom): Call {
  const kind = random.weighted({
    set: 8,
    get: 4,
    touch: 6,
    delete: 10,
    take: 2,
    deleteByTag: 1,
    deleteByPrefix: 1,
    clear: 0.3,
  })
  if (kind === 'deleteByTag') return { kind, tag: random.pick(TAGS) }
  if (kind === 'deleteByPrefix') return { kind, prefix: random.pick(['a', 'b']) }
  return kind === 'clear' ? { kind } : { kind, key: random.pick(SESSIONS) }
}

/** A session keeps its tag, as it would keep its user. */
export function tagOf(key: string): string {
  return TAGS[SESSIONS.indexOf(key) % TAGS.length]!
}
