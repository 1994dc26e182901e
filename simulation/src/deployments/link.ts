/** Generates the `operationTimeout` and the constant latency of a history on a slow link. */
import type { SeededRandom } from '../seeded-random.js'

/** Times are in ms. */
export interface Link {
  readonly operationTimeout: number
  /** What the link adds to every round trip. */
  readonly roundTrip: number
}

const TIMEOUTS = [50, 100, 250, 1000, 2000, 5000]
/** About halfway around the world and back, in ms. */
const MAX_ROUND_TRIP = 400

/** @param fractions - The choices for the round trip, as fractions of the timeout. */
export function drawLink(random: SeededRandom, fractions: readonly number[], maxRoundTrip = MAX_ROUND_TRIP): Link {
  const operationTimeout = random.pick(TIMEOUTS)
  return { operationTimeout, roundTrip: Math.min(maxRoundTrip, operationTimeout * random.pick(fractions)) }
}
