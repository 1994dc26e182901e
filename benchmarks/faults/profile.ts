/**
 * A profile combines cache settings, the failures to inject, and the guarantees that must hold. The limits match the
 * simulator's (`SCENARIOS` in `simulation/`), for clients that share one machine and therefore one clock.
 */
import type { DistributedCacheOptions } from '@mtaio/distributed'

/**
 * The types of fault schedule:
 *
 * - `'storm'`: random, overlapping faults on any server, without data loss.
 * - `'loss'`: one server restarts empty once or twice, with no other faults.
 * - `'storm-and-loss'`: a storm in which one server also restarts empty.
 * - `'corruption'`: bits are flipped in the traffic to or from one server, which then restarts empty.
 */
export const ATTACKS = ['storm', 'loss', 'storm-and-loss', 'corruption'] as const
export type Attack = (typeof ATTACKS)[number]

/**
 * The consistency guarantee, as in the simulator. With `'regular'`, a read sees the latest acknowledged write or a
 * newer one. With `'converging'`, clients agree once all faults have ended, and only read values that were written.
 */
export type Guarantee = 'regular' | 'converging'

export interface Profile {
  readonly name: string
  readonly settings: Omit<DistributedCacheOptions, 'nodes'>
  /** Whether clients use only the first server. */
  readonly isOneServer?: boolean
  readonly guarantee: Guarantee
  /** The attacks to cycle through. List one several times to run it more often. */
  readonly attacks: readonly Attack[]
}

/** The timeout for one operation, in ms. */
export const OPERATION_TIMEOUT = 1000

const COMMON = { operationTimeout: `${OPERATION_TIMEOUT}ms`, defaultTtl: '1d' } as const
const MAJORITY = { ...COMMON, replicationFactor: 3, readQuorum: 2, quorum: 'strict' } as const

export const PROFILES: readonly Profile[] = [
  {
    name: 'majority',
    settings: MAJORITY,
    guarantee: 'regular',
    attacks: ['storm', 'storm', 'storm', 'loss', 'loss', 'corruption'],
  },
  {
    name: 'defaults',
    settings: COMMON,
    guarantee: 'converging',
    attacks: ['storm', 'loss', 'storm-and-loss', 'corruption'],
  },
  { name: 'one-server', settings: COMMON, isOneServer: true, guarantee: 'regular', attacks: ['storm'] },
  { name: 'near-cache', settings: { ...MAJORITY, nearCache: true }, guarantee: 'regular', attacks: ['storm', 'loss'] },
]

/** Settings without a majority: the checkers must find violations. */
export const WEAK: Profile = {
  name: 'one writes, one reads',
  settings: { ...COMMON, replicationFactor: 3, readQuorum: 1, writeQuorum: 1 },
  guarantee: 'regular',
  attacks: ['storm'],
}
