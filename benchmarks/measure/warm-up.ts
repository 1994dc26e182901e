/**
 * Plans a warm-up by calls. V8 compiles a function after it has run often enough, so a warm-up of a fixed duration
 * would leave the slower library less compiled.
 */

/** A miss is still getting faster after 24,000 calls. */
export const WARM_UP_CALLS = 40_000

export interface WarmUp {
  /** The number of small calls that compile an operation. */
  readonly calls: number
  /** The concurrency levels that will be measured. */
  readonly levels: readonly number[]
  /** The most calls that the workload can have in flight. */
  readonly maxInFlight?: number
  readonly keysPerCall?: number | undefined
  readonly bytesPerCall?: number | undefined
}

export interface WarmUpStep {
  readonly inFlight: number
  readonly calls: number
}

/** Concurrent calls run nearly the same code as single ones, in a fraction of the time. */
const CONCURRENT = 64
/** The further calls for each other level, which only has a few paths of its own left to compile. */
const FRACTION_PER_LEVEL = 1 / 8
/** A larger value spends its time in loops, which are compiled after fewer calls. */
const MAX_SMALL_BYTES = 10_000

/** Returns the steps to run, in order. A large call counts once for each of its keys, or for every 10 kB. */
export function warmUpSteps({
  calls,
  levels,
  maxInFlight = CONCURRENT,
  keysPerCall = 1,
  bytesPerCall = 0,
}: WarmUp): WarmUpStep[] {
  const weight = Math.max(keysPerCall, bytesPerCall / MAX_SMALL_BYTES)
  const first = { inFlight: Math.min(CONCURRENT, maxInFlight), calls: Math.ceil(calls / weight) }
  const otherLevels = levels.filter((inFlight) => inFlight !== first.inFlight)
  return [first, ...otherLevels.map((inFlight) => ({ inFlight, calls: Math.ceil(first.calls * FRACTION_PER_LEVEL) }))]
}
