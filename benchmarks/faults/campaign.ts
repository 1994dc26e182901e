/** Runs fault injection rounds on one set of real servers, cycling through profiles and attacks until time runs out. */

import type { TimedFault } from './fault.js'
import { SeededRandom } from './history.js'
import { type Engine, Member } from './member.js'
import { PROFILES, type Profile } from './profile.js'
import { type Round, runRound } from './round.js'

export interface CampaignOptions {
  readonly engine: Engine
  readonly nodes: number
  readonly seconds: number
  readonly seed: number
  /** @defaultValue all profiles, in rotation */
  readonly profiles?: readonly Profile[] | undefined
  /** How long each round's traffic runs, in ms. @defaultValue 6000 */
  readonly span?: number | undefined
  /** A fixed fault schedule for every round. @defaultValue a new random schedule for each round */
  readonly faults?: readonly TimedFault[] | undefined
  readonly onRound?: ((round: Round) => void) | undefined
}

/** The time limit for repairing all replicas, in ms. A client can take 10 s to probe a server before repair starts. */
const REPAIR_TIMEOUT_MS = 40_000

/** Starts rounds until the time is up, and lets the last one finish. */
export async function runCampaign(options: CampaignOptions): Promise<Round[]> {
  const { engine, nodes, seconds, seed, profiles = PROFILES, span = 6000, faults, onRound } = options
  const end = performance.now() + seconds * 1000
  const random = new SeededRandom(seed)
  const proxyRandom = random.fork()
  const members = await Promise.all(Array.from({ length: nodes }, () => Member.start(engine, () => proxyRandom.next())))
  const rounds: Round[] = []
  try {
    for (let number = 1; performance.now() < end; number++) {
      const profile = profiles[(number - 1) % profiles.length]!
      const attack = profile.attacks[Math.floor((number - 1) / profiles.length) % profile.attacks.length]!
      const used = profile.isOneServer ? members.slice(0, 1) : members
      const round = await runRound({
        number,
        profile,
        attack,
        members: used,
        random: random.fork(),
        span,
        repairTimeout: REPAIR_TIMEOUT_MS,
        faults,
      })
      rounds.push(round)
      onRound?.(round)
    }
  } finally {
    await Promise.all(members.map((member) => member.stop()))
  }
  return rounds
}
