/** Runs fault injection rounds on one set of real servers, cycling through profiles and attacks until time runs out. */

import { SeededRandom } from './history.js'
import { type Engine, Member } from './member.js'
import { PROFILES, type Profile } from './profile.js'
import { type Round, runRound } from './round.js'
import type { TimedTrouble } from './trouble.js'

export interface CampaignOptions {
  readonly engine: Engine
  readonly nodes: number
  readonly seconds: number
  readonly seed: number
  /** @defaultValue all, in turn */
  readonly profiles?: readonly Profile[] | undefined
  /** The load of one round, ms. @defaultValue 6000 */
  readonly span?: number | undefined
  /** The faults of every round. @defaultValue drawn anew for each */
  readonly troubles?: readonly TimedTrouble[] | undefined
  readonly onRound?: ((round: Round) => void) | undefined
}

/** How long the repair of all replicas may take, ms: probes wait up to 10 s, and the repair follows. */
const HEALING = 40_000

/** No round begins after the time is up; the last one is brought to its end. */
export async function runCampaign(options: CampaignOptions): Promise<Round[]> {
  const { engine, nodes, seconds, seed, profiles = PROFILES, span = 6000, troubles, onRound } = options
  const end = performance.now() + seconds * 1000
  const random = new SeededRandom(seed)
  const ofProxies = random.fork()
  const members = await Promise.all(Array.from({ length: nodes }, () => Member.start(engine, () => ofProxies.next())))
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
        healing: HEALING,
        troubles,
      })
      rounds.push(round)
      onRound?.(round)
    }
  } finally {
    await Promise.all(members.map((member) => member.stop()))
  }
  return rounds
}
