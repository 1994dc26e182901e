/**
 * Generates maintenance on standalone servers, such as restarts and resizing, while short-lived jobs run. Maintenance
 * must not lose a replicated entry.
 */
import type { SeededRandom } from '../seeded-random.js'
import { type Call, DAY, drawVisit, MINUTE, type PhaseFault, type Visit } from './plan.js'

/** One server stops, a job runs, and the server or its replacement starts. */
export interface Restart {
  readonly fault: PhaseFault
  readonly job: Visit
  /**
   * How the server is resynced before the next one stops. A newly started application never saw the server before its
   * restart.
   */
  readonly resync: 'a script repairs' | 'the application runs' | 'the application starts'
}

/**
 * An operator changes the server list while jobs with both lists run. That script is interrupted after the last job, and
 * another one then switches to the final list.
 */
export interface Resize {
  /** The indexes of the servers in the new list. */
  readonly list: readonly number[]
  readonly jobs: readonly DeployJob[]
  /** Whether the old list is the final one. */
  readonly isRolledBack: boolean
}

interface DeployJob {
  readonly hasNewList: boolean
  readonly job: Visit
  /** The pause after the job, in ms. */
  readonly pause: number
}

export interface Maintenance {
  /** The index of the phase after which the maintenance runs. */
  readonly after: number
  readonly steps: readonly (Restart | Resize)[]
}

/** Entries that are written before the maintenance, and that nobody reads until the history ends. */
export const BYSTANDERS = Array.from({ length: 6 }, (_, number) => `idle ${number}`)
export const WRITE_BYSTANDERS = BYSTANDERS.map((key): Call => ({ kind: 'set', key, tag: 'idle', ttl: 30 * DAY }))
export const READ_BYSTANDERS = BYSTANDERS.map((key): Call => ({ kind: 'get', key }))

/** The fraction of multi-server histories that include maintenance. */
const SHARE = 0.4

/** Generates a history's maintenance, if any. An added server gets the index `count`. */
export function drawMaintenance(
  random: SeededRandom,
  count: number,
  copies: number,
  phases: number,
): Maintenance | undefined {
  if (count === 1 || !random.chance(SHARE)) return undefined
  const after = random.integer(phases)
  const servers = Array.from({ length: count }, (_, number) => number)
  const drawJob = (): Visit => ({ ...drawVisit(random), end: random.pick(['closes', 'dies']) })
  const work = copies === 1 ? 'resize' : random.weighted({ restart: 3, replace: 1, resize: 2 })
  if (work === 'resize') {
    const removed = count > Math.max(2, copies) && random.chance(0.5) ? random.pick(servers) : undefined
    const kept = servers.filter((each) => each !== removed)
    const list = removed === undefined || random.chance(0.3) ? [...kept, count] : kept
    const jobs = Array.from({ length: 2 + random.integer(6) }, (): DeployJob => {
      // Only some keys get another owner, so a job deletes several.
      const deletions = BYSTANDERS.filter(() => random.chance(0.15)).map((key): Call => ({ kind: 'delete', key }))
      const { calls, end } = drawJob()
      const pause = random.pick([0, 5000, 7000, 35_000, 6 * MINUTE])
      return { hasNewList: random.chance(0.7), job: { calls: [...deletions, ...calls], end }, pause }
    })
    return { after, steps: [{ list, jobs, isRolledBack: random.chance(0.3) }] }
  }
  // A replacement takes the id of the dead server, so clients see a long outage after which that server is empty.
  const isReplaced = work === 'replace'
  const kind = isReplaced || random.chance(0.5) ? 'restarts empty' : 'restarts from a snapshot'
  const resync = random.pick([
    'a script repairs',
    isReplaced ? 'the application starts' : 'the application runs',
  ] as const)
  const drawOutage = (): number => (isReplaced ? 6 * MINUTE : random.pick([0, 0, 2000, 40_000]))
  return {
    after,
    steps: servers.map((each) => ({ fault: { kind, servers: [each], lasts: drawOutage() }, job: drawJob(), resync })),
  }
}
