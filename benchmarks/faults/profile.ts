/**
 * A profile combines cache settings, the failures to inject, and the guarantees that must hold. The limits match the
 * simulator's (`SCENARIOS` in `simulation/`), for clients that share one machine and therefore one clock.
 */
import type { DistributedCacheOptions } from '@mtaio/distributed'

/**
 * - `'storm'`: any faults on any nodes at once, without loss of data.
 * - `'loss'`: one node restarts empty, again and again, and nothing else is wrong.
 * - `'storm-and-loss'`: a storm in which one node restarts empty.
 * - `'corruption'`: bits are flipped on the way to and from one node, which ends empty.
 */
export const ATTACKS = ['storm', 'loss', 'storm-and-loss', 'corruption'] as const
export type Attack = (typeof ATTACKS)[number]

/** As in the simulation; `'regular'`: a read sees the latest acknowledged write or a newer one. */
export type Promised = 'regular' | 'converging'

export interface Profile {
  readonly name: string
  readonly settings: Omit<DistributedCacheOptions, 'nodes'>
  /** Whether clients use the first node alone. */
  readonly isOneServer?: boolean
  readonly promise: Promised
  /** Each as often as it stands there. */
  readonly attacks: readonly Attack[]
}

/** The budget of one operation, ms. */
export const OPERATION_TIMEOUT = 1000

const COMMON = { operationTimeout: `${OPERATION_TIMEOUT}ms`, defaultTtl: '1d' } as const
const MAJORITY = { ...COMMON, replicationFactor: 3, readQuorum: 2, quorum: 'strict' } as const

export const PROFILES: readonly Profile[] = [
  {
    name: 'majority',
    settings: MAJORITY,
    promise: 'regular',
    attacks: ['storm', 'storm', 'storm', 'loss', 'loss', 'corruption'],
  },
  {
    name: 'defaults',
    settings: COMMON,
    promise: 'converging',
    attacks: ['storm', 'loss', 'storm-and-loss', 'corruption'],
  },
  { name: 'one-server', settings: COMMON, isOneServer: true, promise: 'regular', attacks: ['storm'] },
  { name: 'near-cache', settings: { ...MAJORITY, nearCache: true }, promise: 'regular', attacks: ['storm', 'loss'] },
]

/** Settings without a majority: the checkers must find violations. */
export const WEAK: Profile = {
  name: 'one writes, one reads',
  settings: { ...COMMON, replicationFactor: 3, readQuorum: 1, writeQuorum: 1 },
  promise: 'regular',
  attacks: ['storm'],
}
