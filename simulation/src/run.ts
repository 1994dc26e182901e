/** The interface through which `simulate.ts` runs each kind of history. */
import type { Deployment } from './deployments/deployment.js'
import type { Mutation } from './mutations.js'
import type { Violation } from './rules/violation.js'
import type { Scenario } from './scenarios.js'
import type { Trace } from './trace.js'
import type { VirtualTime } from './virtual-time.js'

export interface RunOptions {
  readonly mutation?: Mutation | undefined
  readonly isTraced?: boolean
  /** The indexes of the calls and faults to skip when shrinking a history. */
  readonly omitted?: ReadonlySet<number>
}

export interface Run {
  readonly seed: number
  readonly scenario: Scenario
  readonly time: VirtualTime
  readonly deployment: Deployment
  readonly violations: Violation[]
  readonly trace: Trace | undefined
  /** How many calls and faults were drawn. */
  readonly parts: number
  /** How many calls were made, and how many faults have happened. */
  readonly calls: number
  readonly faults: number
  readonly isOver: boolean
  /** Runs the next event. After the last one, checks the history. */
  step(): void
}
